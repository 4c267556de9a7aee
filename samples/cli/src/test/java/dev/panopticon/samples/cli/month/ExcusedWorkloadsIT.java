package dev.panopticon.samples.cli.month;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.cluster.Cause;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.samples.cli.month.Workload.Pod;
import dev.panopticon.testing.TestSize;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Every fault under every excuse, on Kubernetes and with the rules from {@code init}. Each cell of
 * the table is a workload in a namespace of its own, so that a page to its team is about it alone.
 */
class ExcusedWorkloadsIT {
  private static final Duration AT_ONCE = Duration.ofMinutes(3);

  /** What looks like a slow start pages when its five minutes are over. */
  private static final Duration AFTER_A_START = Duration.ofSeconds(330);

  private static final int SLOW_START_SECONDS = 240;
  private static final int WATCHED_MINUTES = 12;
  private static final int DRAINED_NODE = 4;

  private final Site site = new Site();

  /** The time at which the faults begin. */
  private final long onset = site.now() + Duration.ofMinutes(20).toSeconds();

  @TempDir private Path folder;

  /** What happens to a workload before its fault, or instead of one. */
  private enum Excuse {
    NONE,
    /** Its pods are 90 seconds old, and have been ready. */
    YOUNG,
    RELEASE,
    DRAIN,
    /** It is two minutes old, and has worked. */
    NEW,
    /** An init container has run for a minute since a release. */
    MIGRATION,
    /** Its containers were restarted 30 seconds ago. */
    RESTART;

    boolean isStarting() {
      return this != NONE && this != YOUNG && this != NEW;
    }
  }

  private enum Form {
    UNSCRAPED(Program.WITHOUT_METRICS),
    WORKER(Program.WITHOUT_COUNTER),
    SERVICE(Program.HTTP);

    private final Program program;

    Form(Program program) {
      this.program = program;
    }
  }

  private record Cell(Optional<Death> death, Excuse excuse, Form form, boolean isStateful) {
    String name() {
      return "%s-%s-%s-%s"
          .formatted(
              death.map(Death::name).orElse("sound"), excuse, form, isStateful ? "set" : "app")
          .toLowerCase(Locale.ROOT)
          .replace('_', '-');
    }

    Optional<Duration> due() {
      return death.map(one ->
          one == Death.MOUNT || (one == Death.UNREADY && excuse.isStarting())
              ? AFTER_A_START
              : AT_ONCE);
    }
  }

  @Test
  void eachFaultPagesInTime_andNoExcuseAloneDoes() throws Exception {
    List<Cell> cells = cells();
    // The nodes would be a cause of their own if most pods were down.
    site.deploy("other", "many", Program.WITHOUT_METRICS).replicas(2 * cells.size());
    List<Runnable> steps = cells.stream().map(this::course).toList();
    site.nodes.put(DRAINED_NODE, site.foundedAt);
    site.cordoned.add(DRAINED_NODE); // only the pods that wait for the drain run there
    site.others = () -> steps.forEach(Runnable::run);
    site.run(17);
    Instant calm = site.scrapes.now().minus(Scrapes.INTERVAL);
    site.run(3 + WATCHED_MINUTES);

    try (SiteServer server = new SiteServer(site, folder)) {
      List<Seen> rounds = server.replay(server.init(calm), calm, site.scrapes.now());

      List<String> wrong = cells.stream().flatMap(one -> mistakes(one, rounds)).toList();
      assertThat(String.join("\n", wrong))
          .as("%d of %d cells", wrong.size(), cells.size())
          .isEmpty();
      // A failure that came and went pages once more when it has lasted for four minutes.
      List<Death> deaths = cells.stream().flatMap(one -> one.death.stream()).toList();
      assertThat(rounds.stream().mapToLong(Seen::pages).sum())
          .as("pages")
          .isBetween(
              (long) deaths.size(),
              deaths.size() + deaths.stream().filter(Death::comesAndGoes).count());
    }
  }

  @Test
  void evidenceMustLast_andOnlyEndsTheWaitForAStart() throws Exception {
    fails("lost-race", Death.CRASH, 60);
    fails("failed-pull", Death.IMAGE, 60);
    fails("repaired", Death.CRASH, 150);
    fails("patient", Death.CRASH, Integer.MAX_VALUE);
    fails("rollout", Death.CRASH, Integer.MAX_VALUE).isRollout = true;
    Workload frugal = fails("few-metrics", Death.CRASH, Integer.MAX_VALUE);
    frugal.kubelet = frugal.kubelet.andThen(pod -> pod.hasCondition = false);
    Workload autoscaled = fails("autoscaled", Death.UNSCHEDULABLE, 210);
    Workload installed = fails("installed", Death.CRASH, Integer.MAX_VALUE);
    site.delete(installed);
    Workload unselected = site.deploy("unselected", "unselected", Program.WITHOUT_METRICS);
    // Its release is stuck, and then the old pod is restarted.
    Workload stuck = site.deploy("stuck", "stuck", Program.WITHOUT_METRICS).replicas(1);
    stuck.kubelet =
        pod -> {
          if (pod.version > 1) {
            Death.IMAGE.apply(pod, site.now() - pod.createdAt, site.now());
          } else if (site.now() >= onset) {
            pod.restarts = 1;
            pod.isReady = site.now() >= onset + SLOW_START_SECONDS;
          }
        };
    site.deploy("other", "many", Program.WITHOUT_METRICS).replicas(20);
    site.run(18);
    Instant calm = site.scrapes.now().minus(Scrapes.INTERVAL);
    stuck.version++;
    site.run(2);
    site.workloads.add(installed);
    autoscaled.pods.clear();
    unselected.isSelected = false;
    site.run(1);
    site.nodes.put(4, site.now());
    site.run(6);

    try (SiteServer server = new SiteServer(site, folder)) {
      String rules =
          server
              .init(calm)
              .replace(
                  "\ncomponents:\n",
                  "\ncomponents:\n  patient: { with: { kube_pods_hold: 20m } }\n");
      List<Seen> rounds = server.replay(rules, calm, site.scrapes.now());

      assertThat(List.of("lost-race", "failed-pull", "patient", "autoscaled", "stuck"))
          .allSatisfy(team -> assertThat(paged(team, rounds)).as(team).isEmpty());
      assertThat(List.of("repaired", "rollout", "few-metrics", "unselected"))
          .allSatisfy(team ->
              assertThat(paged(team, rounds))
                  .as(team)
                  .isNotEmpty()
                  .first()
                  .matches(at -> at >= 0 && at <= 120));
      assertThat(paged("repaired", rounds)).allMatch(at -> at < 150 + 120);
      assertThat(paged("installed", rounds)).isNotEmpty().allMatch(at -> at >= 300);
      assertThat(server.lookBack(rules, Instant.ofEpochSecond(onset + 120)).causes())
          .filteredOn(cause -> cause.rating() == Rating.CRITICAL)
          .map(Cause::id)
          .contains("rollout", "unselected");
    }
  }

  /** Adds a workload whose only pod fails for some seconds from the onset. */
  private Workload fails(String name, Death death, int seconds) {
    Workload workload = site.deploy(name, name, Program.WITHOUT_METRICS).replicas(1);
    workload.kubelet =
        pod -> {
          long age = site.now() - onset;
          pod.isScheduled = true;
          if (age >= 0 && age < seconds) {
            pod.restarts = 0;
            death.apply(pod, age, site.now());
          }
        };
    return workload;
  }

  /** The quick size has a quarter of the pairs of a fault and an excuse, each in one form. */
  private static List<Cell> cells() {
    List<Optional<Death>> deaths = new ArrayList<>(List.of(Optional.empty()));
    Stream.of(Death.values()).map(Optional::of).forEach(deaths::add);
    List<Cell> cells = new ArrayList<>();
    int turn = Integer.getInteger("seed", 1);
    for (Optional<Death> death : deaths) {
      for (Excuse excuse : Excuse.values()) {
        List<Cell> forms = new ArrayList<>();
        for (Form form : Form.values()) {
          forms.add(new Cell(death, excuse, form, /* isStateful= */ false));
          forms.add(new Cell(death, excuse, form, /* isStateful= */ true));
        }
        if (!TestSize.isQuick()) {
          cells.addAll(forms);
        } else if (++turn % 4 == 0) {
          cells.add(forms.get(turn / 4 % forms.size()));
        }
      }
    }
    return cells;
  }

  /** Returns what happens to the workload of a cell after each scrape. */
  private Runnable course(Cell cell) {
    Workload workload = site.deploy(cell.name(), cell.name(), cell.form.program);
    workload.isStateful = cell.isStateful;
    workload.replicas(1).kubelet = pod -> run(cell, pod);
    if (cell.excuse == Excuse.NEW) {
      site.delete(workload);
    }
    return () -> {
      long next = site.now() + Scrapes.INTERVAL.toSeconds() - onset;
      if (cell.excuse == Excuse.NEW && next == -120) {
        workload.createdAt = site.now();
        site.workloads.add(workload);
      }
      boolean isReleased =
          switch (cell.excuse) {
            case YOUNG -> next == -90;
            case MIGRATION -> next == -60;
            case RELEASE -> next == 0;
            default -> false;
          };
      workload.version += isReleased ? 1 : 0;
      boolean isEvicted =
          next == 0
              && (cell.excuse == Excuse.DRAIN || cell.death.filter(Death::needsNewPod).isPresent());
      if (isReleased || isEvicted) {
        workload.pods.clear();
      }
      workload.isRefused = next >= 0 && cell.death.equals(Optional.of(Death.QUOTA));
    };
  }

  private void run(Cell cell, Pod pod) {
    long seconds = site.now() - onset;
    if (cell.excuse == Excuse.DRAIN && seconds < 0) {
      pod.node = DRAINED_NODE;
    }
    boolean isRestarted =
        cell.excuse == Excuse.RESTART && seconds >= -30 && pod.createdAt < onset - 60;
    pod.restarts = isRestarted ? 1 : 0;
    if (isRestarted) {
      pod.startedAt = onset - 30;
    }
    if (seconds >= 0 && cell.death.isPresent()) {
      cell.death.get().apply(pod, seconds, site.now());
    } else if (cell.excuse == Excuse.MIGRATION && seconds >= -60 && seconds < 150) {
      Death.initialize(pod);
    } else if (cell.excuse.isStarting() && pod.startedAt >= onset - 60) {
      // A service that has users is critical when the scrapes of an old pod fail for a minute.
      boolean isQuick = isRestarted && cell.form == Form.SERVICE;
      pod.isReady = site.now() - pod.startedAt >= (isQuick ? 45 : SLOW_START_SECONDS);
    }
  }

  /** Returns the seconds since the onset at which a team has a critical alert. */
  private List<Long> paged(String team, List<Seen> rounds) {
    return rounds.stream()
        .filter(one -> one.pagedTeams().contains(team))
        .map(one -> one.at().getEpochSecond() - onset)
        .toList();
  }

  private Stream<String> mistakes(Cell cell, List<Seen> rounds) {
    List<Long> paged = paged(cell.name(), rounds);
    String mistake;
    if (paged.isEmpty()) {
      mistake = cell.death.isPresent() ? "never pages" : "";
    } else if (paged.get(0) < 0 || cell.due().isEmpty()) {
      mistake = "pages without a fault";
    } else if (paged.get(0) > cell.due().get().toSeconds()) {
      mistake = "pages after %d s".formatted(paged.get(0));
    } else {
      long due = (60L * WATCHED_MINUTES - paged.get(0)) / Scrapes.INTERVAL.toSeconds();
      mistake = paged.size() < due ? "is resolved while it lasts" : "";
    }
    return mistake.isEmpty() ? Stream.of() : Stream.of(cell.name() + " " + mistake);
  }
}
