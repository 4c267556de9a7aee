package dev.panopticon.samples.cli.month;

import static dev.panopticon.samples.cli.month.Expected.NO_PAGE;
import static dev.panopticon.samples.cli.month.Expected.QUIET;
import static dev.panopticon.samples.cli.month.Expected.after;
import static dev.panopticon.samples.cli.month.Expected.never;
import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.rating.Rating;
import dev.panopticon.samples.cli.month.Observation.Probes;
import dev.panopticon.samples.cli.month.Observation.Proxy;
import dev.panopticon.samples.cli.month.Observation.Sidecar;
import dev.panopticon.samples.cli.month.Site.Monitor;
import dev.panopticon.testing.TestSize;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * One site with two teams, observed in different ways, with the rules from {@code init}. An outage
 * that can be seen pages the same team and has the same cause, whatever the metrics are. {@code
 * -Dobservations=50} draws more.
 */
class ObservedSiteIT {
  private static final int OUTAGE_MINUTES = 7;
  private static final int RECOVERY_MINUTES = 8;

  private final Site site = new Site();
  private final List<Event> events = new ArrayList<>();
  private boolean isExporterLockedOut;

  static Stream<Observation> observations() {
    long first = Long.getLong("seed", 1) * 1_000;
    int count = Integer.getInteger("observations", TestSize.isQuick() ? 0 : 20);
    return Stream.concat(
        Stream.of(
            new Observation(
                false,
                Proxy.TRAEFIK,
                List.of(Sidecar.APACHE),
                Monitor.SERVICE_MONITOR,
                Probes.CHART,
                false,
                false,
                true),
            new Observation(
                true,
                Proxy.HAPROXY,
                List.of(Sidecar.NGINX, Sidecar.PHP_FPM),
                Monitor.POD_MONITOR,
                Probes.OBJECT,
                true,
                true,
                true)),
        LongStream.range(first, first + count).mapToObj(Observation::draw));
  }

  @ParameterizedTest
  @MethodSource("observations")
  void outages_pageTheSameTeams(Observation observed, @TempDir Path folder) throws Exception {
    Workload database = observed.deployStore(site, "news", "postgres", Program.POSTGRES);
    Workload cache = observed.deployStore(site, "shop", "redis", this::exposeRedis);
    Workload www = observed.deploy(site, "news", "www").needs(database);
    Workload cart = observed.deploy(site, "shop", "cart");
    observed.watch(site, List.of(www, cart));
    site.run(20);
    Instant calm = site.scrapes.now();
    boolean isCounted = observed.countsRequests();

    event("nothing happens", QUIET, () -> {});
    event(
        "a release, and the pod of a store is replaced",
        NO_PAGE.and(after(RECOVERY_MINUTES, "not healthy", one -> one.rating().isHealthy())),
        () -> {
          www.version++;
          cache.pods.clear();
        });
    if (isCounted) {
      event(
          "a third of the requests fail",
          outage(Map.of("www", "news")),
          () -> site.fail(www, 0.3, OUTAGE_MINUTES));
    }
    if (isCounted && observed.hasStoreExporters()) {
      event(
          "an exporter cannot log in",
          NO_PAGE.and(Expected.reported("redis", 4)),
          this::lockOutExporter);
    }
    event(
        "a store crashes, while a service of the other team fails",
        outage(isCounted ? Map.of("postgres", "news", "cart", "shop") : Map.of("postgres", "news")),
        () -> {
          cart.errorShare = 0.2;
          site.crash(database, OUTAGE_MINUTES);
          cart.errorShare = 0;
        });
    event(
        "all pods of a service crash",
        outage(Map.of("cart", "shop")),
        () -> site.crash(cart, OUTAGE_MINUTES));

    try (SiteServer server = new SiteServer(site, folder)) {
      String rules = server.init(calm);
      List<Seen> rounds = server.replay(rules, calm, site.scrapes.now());
      assertThat(events.stream().flatMap(event -> event.mistakes(rounds)).toList())
          .as("%s%n%s", observed, rules)
          .isEmpty();
    }
  }

  /** Takes the team of each guilty workload. */
  private static Expected outage(Map<String, String> guilty) {
    Set<String> teams = Set.copyOf(guilty.values());
    Expected right =
        after(OUTAGE_MINUTES, "not critical", one -> one.rating() == Rating.CRITICAL)
            .and(
                after(
                    OUTAGE_MINUTES,
                    "not the guilty teams and workloads",
                    one -> one.teams().equals(guilty) && one.pagedTeams().equals(teams)))
            .and(never("a wrong cause", one -> !guilty.keySet().containsAll(one.causes())))
            .and(never("a page for another team", one -> !teams.containsAll(one.pagedTeams())));
    return guilty.keySet().stream().map(Expected::asSoonAsPlainAlerts).reduce(right, Expected::and);
  }

  private void event(String title, Expected expected, Runnable script) {
    Instant from = site.scrapes.now();
    script.run();
    site.run(RECOVERY_MINUTES);
    events.add(new Event(title, expected, from, site.scrapes.now()));
  }

  private void lockOutExporter() {
    isExporterLockedOut = true;
    site.run(OUTAGE_MINUTES);
    isExporterLockedOut = false;
  }

  /** Each start of Redis has another {@code run_id}. */
  private void exposeRedis(Scrapes out, String target, Workload self) {
    if (isExporterLockedOut) {
      out.gauge("redis_up", target, 0);
    } else {
      Program.redis(out, target, self, ",run_id=" + self.pods.get(0).uid);
    }
  }
}
