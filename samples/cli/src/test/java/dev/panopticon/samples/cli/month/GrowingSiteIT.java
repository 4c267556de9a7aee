package dev.panopticon.samples.cli.month;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.rating.Rating;
import dev.panopticon.testing.Sampled;
import dev.panopticon.testing.TestSize;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A site of plain machines gets its file from {@code init}, and then changes without any edit. What
 * is added or renamed is rated like the rest, and pages no later than plain alerts.
 */
@Sampled
class GrowingSiteIT {
  private static final long SEED = Long.getLong("seed", 135);
  private static final int OUTAGE_MINUTES = 6;
  private static final int REST_MINUTES = 8;

  /** A new job pages once it has worked for about a quarter of an hour. */
  private static final int SETTLING_MINUTES = 22;

  @TempDir private Path folder;
  private final MachineSite site = new MachineSite();

  /** What can go wrong with a service. */
  enum Fault {
    ERRORS(one -> one.failing = 0.6),
    A_FEW_ERRORS(one -> one.failing = 0.03),
    DEATH(one -> one.deadInstances = 2),
    ONE_INSTANCE_DIES(one -> one.deadInstances = 1),
    STALL(one -> one.seconds = 30);

    private final Consumer<MachineSite.Service> start;

    Fault(Consumer<MachineSite.Service> start) {
      this.start = start;
    }
  }

  static LongStream seeds() {
    return LongStream.range(SEED, SEED + (TestSize.isQuick() ? 1 : 6));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void outages_ofWhatIsAddedOrRenamed_pageNoLaterThanPlainAlerts(long seed) throws Exception {
    Random random = new Random(seed);
    site.add("shop");
    MachineSite.Service renamed = site.add("wiki");
    site.probe("probes", "https://shop.example.org/");
    site.host("shop.example.org");
    site.run(30);
    Instant start = site.scrapes.now().minus(Scrapes.INTERVAL);

    renamed.job = "handbook";
    List<Runnable> outages = new ArrayList<>();
    for (MachineSite.Service service : List.of(renamed, site.add("gifts"))) {
      double share = 0.08 + 0.9 * random.nextDouble() * random.nextDouble();
      outages.add(() -> service.failing = share);
      outages.add(() -> service.deadInstances = 2);
    }
    MachineSite.Host host = site.host("gifts.example.org");
    outages.add(() -> host.failing = 0.08 + 0.9 * random.nextDouble() * random.nextDouble());
    for (String job : List.of("probes", "further-probes")) {
      site.probe(job, "https://%s-a.example.org/".formatted(job));
      MachineSite.Probe probe = site.probe(job, "https://%s-b.example.org/".formatted(job));
      outages.add(() -> probe.fails = true);
    }
    MachineSite.Store store = site.store("sessions");
    outages.add(() -> store.isDown = true);
    site.run(SETTLING_MINUTES);
    Instant settled = site.scrapes.now();
    Collections.shuffle(outages, random);
    outages.forEach(this::play);

    try (SiteServer server = new SiteServer(site.scrapes, folder)) {
      List<Seen> rounds = server.replay(server.init(start), start, site.scrapes.now());

      assertThat(server.unpaged()).as(Seen.story(rounds)).isEmpty();
      assertThat(
              rounds.stream().filter(one -> one.at().isAfter(settled)).mapToInt(Seen::pages).sum())
          .as(Seen.story(rounds))
          .isEqualTo(outages.size());
    }
  }

  @ParameterizedTest
  @EnumSource(Fault.class)
  void newService_hasTheRatingsOfOneThatInitHasSeen(Fault fault) throws Exception {
    TestSize.skipUnlessFullOr(fault.name(), "ERRORS", "ONE_INSTANCE_DIES");
    site.add("shop");
    site.run(30);
    Instant before = site.scrapes.now().minus(Scrapes.INTERVAL);
    MachineSite.Service added = site.add("gifts");
    site.run(60);
    Instant after = site.scrapes.now();
    site.run(1);
    play(() -> fault.start.accept(added));

    try (SiteServer server = new SiteServer(site.scrapes, folder)) {
      List<Seen> known = server.replay(server.init(after), after, site.scrapes.now());
      List<Seen> unknown = server.replay(server.init(before), after, site.scrapes.now());

      assertThat(known).anyMatch(one -> !one.rating().isHealthy());
      assertThat(unknown.stream().map(one -> one.rating() + " " + one.pages()))
          .as(Seen.story(known) + "\n" + Seen.story(unknown))
          .containsExactlyElementsOf(
              known.stream().map(one -> one.rating() + " " + one.pages()).toList());
    }
  }

  @Test
  void newService_thatFailsWithAStore_isPartOfItsIncident() throws Exception {
    site.add("shop");
    MachineSite.Store store = site.store("sessions");
    site.run(30);
    Instant start = site.scrapes.now().minus(Scrapes.INTERVAL);
    MachineSite.Service added = site.add("gifts");
    site.run(SETTLING_MINUTES);
    play(() -> {
      store.isDown = true;
      added.failing = 0.6;
    });

    try (SiteServer server = new SiteServer(site.scrapes, folder)) {
      List<Seen> rounds = server.replay(server.init(start), start, site.scrapes.now());

      assertThat(rounds.stream().flatMap(one -> one.causes().stream()).distinct())
          .as(Seen.story(rounds))
          .containsExactly("redis");
      assertThat(rounds.stream().mapToInt(Seen::pages).sum()).isOne();
    }
  }

  @Test
  void newService_thatHasNeverWorked_onlyWarns() throws Exception {
    site.add("shop");
    site.run(30);
    Instant start = site.scrapes.now().minus(Scrapes.INTERVAL);
    site.add("gifts").failing = 1;
    site.add("cards").deadInstances = 2;
    site.run(40);

    try (SiteServer server = new SiteServer(site.scrapes, folder)) {
      List<Seen> rounds = server.replay(server.init(start), start, site.scrapes.now());

      assertThat(rounds).as(Seen.story(rounds)).allMatch(one -> one.pages() == 0);
      assertThat(rounds.get(rounds.size() - 1).faults())
          .containsExactlyInAnyOrder(
              "unrated-jobs/job-cards-up warning", "unrated-job-gifts/job-gifts-requests warning");
      assertThat(server.unpaged()).isEmpty();
    }
  }

  @Test
  void prometheus_thatReachesNoMachine_isOneFaultOfTheSource() throws Exception {
    site.add("shop");
    site.store("sessions");
    site.run(30);
    Instant start = site.scrapes.now().minus(Scrapes.INTERVAL);
    play(() -> site.isOutOfReach = true);

    try (SiteServer server = new SiteServer(site.scrapes, folder)) {
      List<Seen> rounds = server.replay(server.init(start), start, site.scrapes.now());

      assertThat(rounds.subList(1, 2 * OUTAGE_MINUTES))
          .as(Seen.story(rounds))
          .allMatch(one -> one.causes().equals(List.of("source")));
      assertThat(rounds).allMatch(one -> one.pages() == 0);
      assertThat(rounds).anyMatch(one -> one.sentences().contains("no target on 4 machines"));
      assertThat(server.unpaged()).isEmpty();
    }
  }

  @Test
  void site_thatIsOutOfReachAndFailsItsProbe_isCritical() throws Exception {
    site.add("shop");
    MachineSite.Probe probe = site.probe("probes", "https://www.example.org/");
    site.run(30);
    Instant start = site.scrapes.now().minus(Scrapes.INTERVAL);
    play(() -> {
      site.isOutOfReach = true;
      probe.fails = true;
    });

    try (SiteServer server = new SiteServer(site.scrapes, folder)) {
      List<Seen> rounds = server.replay(server.init(start), start, site.scrapes.now());

      assertThat(rounds.get(2 * OUTAGE_MINUTES).rating())
          .as(Seen.story(rounds))
          .isEqualTo(Rating.CRITICAL);
      assertThat(server.unpaged()).isEmpty();
    }
  }

  private void play(Runnable outage) {
    outage.run();
    site.run(OUTAGE_MINUTES);
    site.repair();
    site.run(REST_MINUTES);
  }
}
