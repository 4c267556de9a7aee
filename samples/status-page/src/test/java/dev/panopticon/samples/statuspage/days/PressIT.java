package dev.panopticon.samples.statuspage.days;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.cluster.Cause;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.watch.Round;
import dev.panopticon.prometheus.PrometheusSource;
import dev.panopticon.samples.lab.ServerProcess;
import dev.panopticon.samples.statuspage.pager.RecordedPager;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** WordPress, MediaWiki and a queue on a real Kubernetes, with the rules from {@code init}. */
class PressIT {
  private static final Duration INTERVAL = Duration.ofSeconds(15);

  private static List<Round> rounds;
  private static Floor floor;

  @BeforeAll
  static void replay(@TempDir Path folder) throws Exception {
    Path file = Path.of("../../testing/recorded-days/press/cluster.tar.xz");
    Instant calm = at("10:02:50");
    Instant end = at("10:47:30");
    RecordedLane lane =
        new RecordedLane(
            "press",
            "cluster",
            file,
            calm.getEpochSecond(),
            end.getEpochSecond(),
            List.of(),
            List.of());
    try (ServerProcess server = RecordedDaysIT.serve(lane, folder);
        PrometheusSource source =
            PrometheusSource.at(server.uri())
                .withDeadline(Duration.ofMinutes(5))
                .withHistoryDeadline(Duration.ofMinutes(5))) {
      Cluster rules = RecordedDaysIT.draft("press", calm, source, folder);
      rounds = RecordedDaysIT.watch(lane, rules, calm, source);
      floor = new Floor(source.range(calm, end, INTERVAL), rounds, lane::isAway);
    }
  }

  @Test
  void eachPlainAlert_hasAPageForItsSubject() {
    assertThat(floor.unpaged()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "10:04:33, 10:07:48, news, daily-wordpress",
    "10:11:03, 10:14:18, news, daily-mariadb",
    "10:17:33, 10:20:48, news, daily-wordpress",
    "10:24:03, 10:27:18, news, daily-mariadb",
    "10:06:43, 10:09:58, knowledge, wiki-mediawiki",
    "10:13:13, 10:16:28, knowledge, wiki-mariadb",
    "10:19:43, 10:22:58, knowledge, wiki-mediawiki",
    "10:08:53, 10:12:08, subscriptions, signup-api",
    "10:21:53, 10:25:08, subscriptions, bus-rabbitmq",
    "10:35:03, 10:38:13, knowledge, wiki-mediawiki",
    "10:42:33, 10:45:33, news, ''",
    "10:42:33, 10:45:33, knowledge, ''",
    "10:42:33, 10:45:33, subscriptions, ''"
  })
  void outage_pagesItsTeamAsSoonAsPlainAlerts(String from, String to, String team, String guilty) {
    Round last = between(from, to).reduce((earlier, later) -> later).orElseThrow();

    assertThat(floor.shortfall(at(from), at(to), team)).isEmpty();
    assertThat(last.state().incidents())
        .flatMap(incident -> incident.alerts())
        .anyMatch(alert ->
            alert.severity() == Rating.CRITICAL
                && team.equals(alert.labels().get("team"))
                && (guilty.isEmpty() || alert.component().equals(guilty)));
  }

  @Test
  void noTeam_isBlamedForTheFaultOfAnother() {
    assertThat(rounds)
        .map(Round::status)
        .allSatisfy(status ->
            assertThat(status.components())
                .filteredOn(one -> !team(status, one.component().id()).isEmpty())
                .allSatisfy(one ->
                    assertThat(one.explainedBy())
                        .map(cause -> team(status, cause))
                        .as("%s at %s", one.component().id(), status.at())
                        .isSubsetOf("", team(status, one.component().id()))));
  }

  @ParameterizedTest
  @CsvSource({
    "10:06:43, 10:09:58, wiki-mediawiki, CrashLoopBackOff",
    "10:19:43, 10:22:58, wiki-mediawiki, throttled by its CPU limit",
    "10:21:53, 10:25:08, bus-rabbitmq, cannot be pulled",
    "10:24:03, 10:27:18, daily-mariadb, its volume data-daily-mariadb-0 is full"
  })
  void firstPage_hasTheReason(String from, String to, String guilty, String reason) {
    RecordedPager pager = new RecordedPager(between(from, to).toList());

    assertThat(pager.summaries().get(pager.received().indexOf(guilty + " critical")))
        .contains(reason);
  }

  @Test
  void title_whileTwoTeamsFail_namesNoRouteOfTheOther() {
    assertThat(rounds)
        .flatMap(round -> round.status().causes())
        .filteredOn(cause -> cause.id().equals("wiki-mediawiki"))
        .isNotEmpty()
        .allSatisfy(cause -> assertThat(cause.title() + cause.users()).doesNotContain("wordpress"));
  }

  @Test
  void twoFailedScrapesOfTheApiServer_duringTheOutageOfAWorkload_areNoCause() {
    assertThat(between("10:07:30", "10:10:00"))
        .flatMap(round -> round.status().causes())
        .map(Cause::id)
        .contains("wiki-mediawiki")
        .doesNotContain("kubernetes");
  }

  @Test
  void exporterWithoutItsPassword_isUnknown() {
    assertThat(between("10:27:45", "10:29:28"))
        .flatMap(round -> round.status().causes())
        .filteredOn(cause -> cause.id().equals("wiki-mariadb"))
        .isNotEmpty()
        .allSatisfy(cause -> assertThat(cause.firstStep()).contains("log of the exporter"))
        .map(Cause::rating)
        .containsOnly(Rating.UNKNOWN);
  }

  private static String team(ClusterStatus status, String id) {
    return status.cluster().component(id).map(one -> one.labels().get("team")).orElse("");
  }

  private static Stream<Round> between(String from, String to) {
    return rounds.stream()
        .filter(one -> one.status().at().isAfter(at(from)) && one.status().at().isBefore(at(to)));
  }

  private static Instant at(String time) {
    return Instant.parse("2027-01-01T" + time + "Z");
  }
}
