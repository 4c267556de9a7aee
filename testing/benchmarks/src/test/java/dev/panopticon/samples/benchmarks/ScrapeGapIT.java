package dev.panopticon.samples.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.RootCause;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.core.watch.Round;
import dev.panopticon.core.watch.Timeline;
import dev.panopticon.prometheus.PrometheusSource;
import dev.panopticon.prometheus.Replay;
import dev.panopticon.prometheus.internal.alerting.NotificationCount;
import dev.panopticon.prometheus.internal.alerting.NotificationCount.Row;
import dev.panopticon.rules.RuleFiles;
import dev.panopticon.samples.lab.ServerProcess;
import dev.panopticon.testing.Backfill;
import dev.panopticon.testing.Programs;
import dev.panopticon.testing.Sampled;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Watches and replays on a real Prometheus that has not scraped for a while. Second 0 is the end of
 * the gap.
 */
@Sampled
class ScrapeGapIT {
  private static final String RULES =
      """
      panopticon: 1
      cluster: site
      parameters: { short_window: %ds }
      components:
        services: { extends: classpath:spring-services.yaml }
      """;

  /** The alert of the source has the severity unknown, which is counted with the warnings. */
  private static final Row SOURCE_ONCE = new Row(RootCause.SOURCE, 0, 1);

  private final Instant end = Instant.now().minusSeconds(3600).truncatedTo(ChronoUnit.HOURS);
  private final List<String> samples = new ArrayList<>();
  @TempDir private Path folder;

  @ParameterizedTest
  @CsvSource({"15, 600", "60, 600", "120, 600", "15, 240"})
  void gap_isAFaultOfTheSourceAlone_andRealFaultsFollow(int interval, int gap) throws Exception {
    IntPredicate scraped = second -> second < -gap || second >= 0;
    add("calm", interval, 0, scraped, second -> 0);
    add(
        "repaired",
        interval,
        interval / 3,
        scraped,
        second -> Math.max(0, Math.min(second + 1500, 300)));
    add("failing", interval, 1, scraped, second -> Math.max(0, second + 60));
    add("died", interval, 2, second -> second < -gap, second -> 0);

    try (ServerProcess server = start()) {
      Cluster rules = rules(interval);
      for (List<Round> rounds :
          List.of(watch(rules, server, -gap - 30, 480), replay(rules, server, -gap - 30, 480))) {
        assertCauses(statuses(rounds), interval);
        assertThat(notified(rounds, 0)).containsExactly(SOURCE_ONCE);

        assertThat(notified(rounds, 480))
            .containsExactlyInAnyOrder(
                SOURCE_ONCE, new Row("failing/requests", 1, 0), new Row("died/up", 1, 0));
      }
      for (int second : List.of(5, interval + 5, 2 * interval + 5)) {
        // A new source remembers as little as a single status does.
        ClusterStatus once = watch(rules, server, second, second).get(0).status().measured();
        assertThat(causes(once))
            .as(once.explain())
            .contains(RootCause.SOURCE)
            .doesNotContain("calm", "repaired");
      }
    }
  }

  private static void assertCauses(Map<Integer, ClusterStatus> rounds, int interval) {

    rounds.forEach((second, status) -> {
      assertThat(causes(status))
          .as("%d s: %s", second, status.explain())
          .isSubsetOf(
              second <= 0
                  ? List.of(RootCause.SOURCE)
                  : List.of(RootCause.SOURCE, "failing", "died"));
      assertThat(List.of(status.ratingOf("calm"), status.ratingOf("repaired")))
          .as("%d s: %s", second, status.explain())
          .isSubsetOf(Rating.HEALTHY, Rating.UNKNOWN);
    });
    assertThat(causes(rounds.get(0))).containsExactly(RootCause.SOURCE);
    assertThat(causes(rounds.get(240))).contains(RootCause.SOURCE, "died");
    assertThat(causes(rounds.get(2 * interval + (interval < 120 ? 60 : 180)))).contains("failing");
    assertThat(causes(rounds.get(480))).containsExactlyInAnyOrder("failing", "died");
  }

  @Test
  void serviceThatDiedInTheGap_needsNoAnswerOfItsExcuse_inAWatchOrInPastRounds() throws Exception {
    add("calm", 15, 0, second -> second < -600 || second >= 0, second -> 0);
    int[] scrapes =
        IntStream.range(-240, 20).map(i -> 15 * i).filter(at -> at < -600 || at >= 0).toArray();
    add("up{job=\"mail\",instance=\"mail:80\"}", scrapes, at -> at < 0 ? 1 : 0);
    String file =
        """
        panopticon: 1
        cluster: site
        may-be-down: up == 0 unless up offset 5m unless max_over_time(up[5m]) == 1 and on (job) (up == 1 and up offset 5m)
        components:
          mail: { extends: classpath:service.yaml, with: { service_job: mail } }
        """;
    Cluster rules = RuleFiles.load(Files.writeString(folder.resolve("site.yaml"), file));
    try (ServerProcess server = start();
        PrometheusSource source =
            PrometheusSource.at(server.uri()).withDeadline(ExportCost.PATIENCE)) {
      assertThat(notified(watch(rules, server, -90, 90), 90))
          .containsExactlyInAnyOrder(SOURCE_ONCE, new Row("mail/up", 1, 0));

      Function<Instant, Snapshot> past = source.withMaxInFlight(1).pastRounds(rules.plan());
      assertThat(rules.evaluate(past.apply(end.minusSeconds(900))).rating())
          .isEqualTo(Rating.HEALTHY);
      assertThat(past.apply(end.minusSeconds(60)).answers().values())
          .filteredOn(Answer.Failed.class::isInstance)
          .extracting(answer -> ((Answer.Failed) answer).trouble())
          .containsOnly(Answer.Trouble.NO_DATA);
      assertThat(rules.evaluate(past.apply(end.plusSeconds(60))).rating())
          .isEqualTo(Rating.CRITICAL);
    }
  }

  @Test
  void removedJob_isNotLate_andANewOneHasNoGap() throws Exception {
    add("calm", 15, 0, second -> true, second -> 0);
    add("new", 15, 1, second -> second >= 0, second -> 0);
    add("removed", 15, 2, second -> second < 0, second -> 0);

    try (ServerProcess server = start()) {
      assertRemoval(statuses(watch(rules(15), server, 120, 420)));
      assertRemoval(statuses(replay(rules(15), server, 120, 420)));
    }
  }

  private static void assertRemoval(Map<Integer, ClusterStatus> rounds) {

    assertThat(rounds.values())
        .allSatisfy(
            status -> assertThat(causes(status)).as(status.explain()).isSubsetOf("removed"));
    assertThat(rounds.get(270).explain()).contains("the newest samples are over 4m old");
    assertThat(rounds.get(420).ratingOf("removed")).isEqualTo(Rating.CRITICAL);
  }

  private static List<String> causes(ClusterStatus status) {
    return status.rootCauses().stream().map(RootCause::id).toList();
  }

  /** Returns the notifications that the alerts cause up to a second. */
  private List<Row> notified(List<Round> rounds, int to) {
    NotificationCount pager = new NotificationCount();
    rounds.stream().filter(round -> second(round) <= to).forEach(pager);
    return pager.rows();
  }

  private Map<Integer, ClusterStatus> statuses(List<Round> rounds) {
    Map<Integer, ClusterStatus> statuses = new TreeMap<>();
    rounds.forEach(round -> statuses.put(second(round), round.status()));
    return statuses;
  }

  private int second(Round round) {
    return (int) Duration.between(end, round.status().at()).toSeconds();
  }

  private ServerProcess start() throws Exception {
    Path program = Programs.require("prometheus", "prometheus");
    Backfill.write(samples, folder);
    return ServerProcess.startPrometheus(program, "", folder);
  }

  private Cluster rules(int interval) throws Exception {
    return RuleFiles.load(
        Files.writeString(folder.resolve("site.yaml"), RULES.formatted(3 * interval)));
  }

  private List<Round> watch(Cluster rules, ServerProcess server, int from, int to)
      throws Exception {
    List<Round> rounds = new ArrayList<>();
    try (SimulatedWatch watch =
        new SimulatedWatch(rules, server.uri(), end.plusSeconds(from - 30L))) {
      for (int second = from; second <= to; second += 30) {
        rounds.add(watch.track(2));
      }
    }
    return rounds;
  }

  private List<Round> replay(Cluster rules, ServerProcess server, int from, int to) {
    List<Round> rounds = new ArrayList<>();
    Duration step = Duration.ofSeconds(30);
    try (PrometheusSource source =
        PrometheusSource.at(server.uri()).withDeadline(ExportCost.PATIENCE)) {
      Replay past = source.range(end.plusSeconds(from), end.plusSeconds(to), step);
      Timeline unused = Timeline.discovering(rules, past::snapshots, step, rounds::add);
    }
    return rounds;
  }

  /** Adds two instances with ten requests a second, which are scraped half an interval apart. */
  private void add(
      String job,
      int interval,
      int offset,
      IntPredicate scraped,
      IntToDoubleFunction secondsOfOutage) {
    for (int instance = 0; instance < 2; instance++) {
      String target = "{job=\"%1$s\",instance=\"%1$s-%2$d:80\"".formatted(job, instance);
      String requests = "http_server_requests_seconds_count" + target + ",uri=\"/\",status=";
      int first = -26 * 3600 + offset + instance * interval / 2;
      // The distant past has few samples, which is quicker to write.
      int[] seconds =
          IntStream.iterate(first, at -> at < 600, at -> at + (at < -3600 ? 240 : interval))
              .filter(scraped)
              .toArray();
      add("up" + target + "}", seconds, at -> 1);
      add(
          requests + "\"200\",outcome=\"SUCCESS\"}",
          seconds,
          at -> 10 * (at - first - secondsOfOutage.applyAsDouble(at)));
      add(
          requests + "\"500\",outcome=\"SERVER_ERROR\"}",
          seconds,
          at -> 10 * secondsOfOutage.applyAsDouble(at));
    }
  }

  private void add(String series, int[] seconds, IntToDoubleFunction value) {
    for (int at : seconds) {
      samples.add(series + " " + value.applyAsDouble(at) + " " + (end.getEpochSecond() + at));
    }
  }
}
