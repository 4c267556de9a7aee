package dev.panopticon.samples.cli.month;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.cluster.ComponentStatus;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.watch.Round;
import dev.panopticon.samples.cli.month.DockerSite.Exporter;
import dev.panopticon.samples.cli.month.DockerSite.Machine;
import dev.panopticon.samples.cli.month.DockerSite.Service;
import dev.panopticon.testing.TestSize;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Every fault under every excuse, on Docker, with the rules from {@code init}. Each service of a
 * site is one cell of that table. With a fault, it pages within three minutes and stays critical.
 * Without one, it stays healthy.
 */
class DockerExcusesIT {
  private static final Duration DEADLINE = Duration.ofMinutes(3);

  /**
   * If only the counters show a restart, lives that are shorter than a scrape look like a few
   * longer ones, which may be deliberate restarts. The manual states this limit.
   */
  private static final Duration DEADLINE_BY_COUNTERS = Duration.ofMinutes(7);

  @TempDir private Path folder;

  /** The ways in which a service dies. */
  private enum Fault {
    NONE(service -> {}),
    /** It was stopped, its image is missing, or no node can take it. */
    GONE(service -> service.runs = false),
    /** It ends so soon that most scrapes miss it. */
    CANNOT_START(service -> service.crashEvery(3)),
    /** Compose does not back off after ten seconds, so every scrape sees a container. */
    CRASHES_SOON(service -> service.crashEvery(13)),
    /** As when it is killed for memory. */
    CRASHES_LATER(service -> service.crashEvery(40));

    private final Consumer<Service> begin;

    Fault(Consumer<Service> begin) {
      this.begin = begin;
    }
  }

  /** What makes us wait or look away. */
  private enum Excuse {
    NONE,
    /** Its container was replaced a minute before. */
    YOUNG,
    /** Its container is replaced after a pause, by one with another image. */
    RELEASE,
    /** Its machine is emptied. Only Swarm can do that. */
    DRAIN,
    /** It was added after {@code init}, six minutes before, and has no health check. */
    NEW,
    /** As a release, but it first waits for a container that is meant to end. */
    MIGRATION,
    /** Its container was started again by hand a minute before. */
    RESTART,
    /** Its container was started again by Docker a minute before. */
    CRASHED_ONCE,
    /** A release follows a minute after such a crash. */
    HOTFIX
  }

  private record Cell(Excuse excuse, Fault fault, Service service) {}

  static Stream<String> engines() {
    return Stream.of("compose", "swarm")
        .flatMap(kind -> Stream.of(Exporter.values()).map(one -> kind + " " + one))
        .flatMap(engine -> Stream.of(engine, engine + " unlabelled"));
  }

  @ParameterizedTest
  @MethodSource("engines")
  void fault_underAnyExcuse_pagesInTime(String engine) throws Exception {
    TestSize.skipUnlessFullOr(engine, "compose ALLOY", "swarm V0_49 unlabelled");
    DockerSite site = new DockerSite(engine);
    Machine drained = site.isSwarm() ? site.addMachine("second:8080") : site.machines.get(0);
    List<Cell> cells = new ArrayList<>();
    for (Excuse excuse : Excuse.values()) {
      if (excuse != Excuse.NEW && (excuse != Excuse.DRAIN || site.isSwarm())) {
        cells.addAll(add(site, excuse));
      }
    }
    with(cells, Excuse.DRAIN).forEach(one -> one.machine = drained);
    site.run(7);
    Instant calm = site.scrapes.now().minus(Scrapes.INTERVAL);

    cells.addAll(add(site, Excuse.NEW));
    site.run(5);
    with(cells, Excuse.YOUNG).forEach(Service::recreate);
    with(cells, Excuse.RESTART).forEach(site.isSwarm() ? Service::recreate : Service::restart);
    with(cells, Excuse.CRASHED_ONCE, Excuse.HOTFIX).forEach(Service::crash);
    List<Service> migrations = new ArrayList<>();
    for (Service one : with(cells, Excuse.MIGRATION)) {
      Service migration = site.add(one.project, one.name + "-schema", "app:2");
      migration.hasHealthCheck = false;
      migrations.add(migration);
    }
    site.run(1);

    Instant onset = site.scrapes.now();
    List<Service> replaced =
        with(cells, Excuse.RELEASE, Excuse.DRAIN, Excuse.MIGRATION, Excuse.HOTFIX);
    replaced.forEach(one -> one.runs = false);
    begin(cells.stream().filter(one -> !replaced.contains(one.service())));
    site.run(1);
    Instant started = site.scrapes.now();
    migrations.forEach(one -> one.runs = false);
    for (Service one : replaced) {
      one.runs = true;
      one.dependsOn = one.name + "-schema:service_completed_successfully:false";
      one.image = one.machine == site.machines.get(0) ? "app:2" : one.image;
      one.machine = site.machines.get(0);
      one.recreate();
    }
    begin(cells.stream().filter(one -> replaced.contains(one.service())));
    site.run(8);

    List<Round> rounds = new ArrayList<>();
    try (SiteServer server = new SiteServer(site.scrapes, folder)) {
      Instant last = site.scrapes.now().minus(Scrapes.INTERVAL);
      server.replay(server.init(calm), calm, last, Scrapes.INTERVAL, rounds::add);
    }
    List<String> mistakes = new ArrayList<>();
    for (Cell cell : cells) {
      String id = site.id(cell.service());
      // A new container cannot crash before it has started.
      boolean isLater = replaced.contains(cell.service()) && cell.fault() != Fault.GONE;
      Instant from = isLater ? started : onset;
      boolean isHidden = site.hidesRestarts() && cell.fault() == Fault.CRASHES_SOON;
      Instant due = from.plus(isHidden ? DEADLINE_BY_COUNTERS : DEADLINE);
      mistake(cell.fault(), id, onset, due, rounds).ifPresent(one -> mistakes.add(id + " " + one));
    }
    assertThat(mistakes).as("%d of %d cells fail", mistakes.size(), cells.size()).isEmpty();
    assertThat(rounds.stream().flatMap(DockerExcusesIT::troubled))
        .isSubsetOf(cells.stream().map(one -> site.id(one.service())).toList());
  }

  private static List<Cell> add(DockerSite site, Excuse excuse) {
    List<Cell> cells = new ArrayList<>();
    for (Fault fault : Fault.values()) {
      String name = (excuse + "-and-" + fault).toLowerCase(Locale.ROOT).replace('_', '-');
      Service service = site.add("p" + site.services.size(), name, "app:1");
      service.hasHealthCheck = excuse != Excuse.NEW;
      cells.add(new Cell(excuse, fault, service));
    }
    return cells;
  }

  private static List<Service> with(List<Cell> cells, Excuse... excuses) {
    return cells.stream()
        .filter(one -> List.of(excuses).contains(one.excuse()))
        .map(Cell::service)
        .toList();
  }

  private static void begin(Stream<Cell> cells) {
    cells.forEach(one -> one.fault().begin.accept(one.service()));
  }

  private static Optional<String> mistake(
      Fault fault, String id, Instant onset, Instant due, List<Round> rounds) {
    for (Round round : rounds) {
      Duration elapsed = Duration.between(onset, round.status().at());
      boolean isSound = fault == Fault.NONE || elapsed.isNegative();
      if (isSound && troubled(round).anyMatch(id::equals)) {
        return Optional.of("raises an alarm at %s: %s".formatted(elapsed, checks(round, id)));
      }
      if (!isSound && !round.status().at().isBefore(due) && !pages(round, id)) {
        return Optional.of("does not page at %s: %s".formatted(elapsed, checks(round, id)));
      }
    }
    return Optional.empty();
  }

  private static List<String> checks(Round round, String id) {
    return round.status().component(id).stream()
        .flatMap(one -> one.troubled().stream())
        .map(one -> one.check().id() + " " + one.rating().word())
        .toList();
  }

  private static Stream<String> troubled(Round round) {
    return round.status().components().stream()
        .filter(one -> !one.rating().isHealthy())
        .map(ComponentStatus::component)
        .map(one -> one.id());
  }

  private static boolean pages(Round round, String id) {
    return round.state().incidents().stream()
        .flatMap(incident -> incident.alerts().stream())
        .anyMatch(alert -> alert.severity() == Rating.CRITICAL && alert.component().equals(id));
  }
}
