package dev.panopticon.core.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.check.Bands;
import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.Condition;
import dev.panopticon.core.check.HoldTimes;
import dev.panopticon.core.check.Voters;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.cluster.ComponentStatus;
import dev.panopticon.core.cluster.Impact;
import dev.panopticon.core.cluster.RootCause;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.Snapshot;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LookBackTest {
  private static final Instant NOW = Instant.parse("2026-01-01T12:00:00Z");
  private static final Cluster SHOP =
      Cluster.of(
          "shop",
          Component.builder("store")
              .check(check("store", 120).exporter(Check.ExporterSignal.SCRAPE).build())
              .build(),
          Component.builder("app")
              .check(check("app", 60).symptom().idle(Condition.equalTo(2)).build())
              .dependsOn("store", Impact.hard())
              .build(),
          Component.builder("mail").check(check("mail", 120).build()).build());

  /** For each query, the history as pairs of "seconds ago" and the answer from then on. */
  private final Map<String, String> histories = new HashMap<>();

  private final List<Query> asked = new ArrayList<>();

  private static Check.Builder check(String query, int holdSeconds) {
    Duration hold = Duration.ofSeconds(holdSeconds);
    return Check.builder(query, query, Voters.hosts(1), Bands.healthy(Condition.equalTo(1)))
        .holdTimes(new HoldTimes(hold, hold, Duration.ZERO, Duration.ZERO));
  }

  @Test
  void healthyStatus_asksNothing() {
    ClusterStatus status = status();

    assertThat(LookBack.of(status, true, this::past, () -> false)).isSameAs(status);
    assertThat(asked).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # history of mail              | since | first seen | with hold times
          600 bad                        | 600   | false      | CRITICAL
          120 bad                        | 120   | false      | CRITICAL
          105 bad                        | 105   | false      | HEALTHY
          0 bad                          | 0     | false      | HEALTHY
          9000 bad                       | 3600  | true       | CRITICAL
          900 bad 600 good 30 bad        | 30    | false      | HEALTHY
          900 bad 45 good 30 bad         | 900   | false      | CRITICAL
          300 empty                      | 300   | false      | CRITICAL
          30 empty                       | 30    | false      | HEALTHY
          9000 empty 30 bad              | 30    | true       | CRITICAL
          900 empty 30 bad               | 30    | false      | CRITICAL
          1800 bad 900 empty 30 bad      | 1800  | false      | CRITICAL
          900 empty 60 good 30 bad       | 30    | false      | HEALTHY
          """)
  void fault_hasItsStart(String history, int secondsAgo, boolean isFirstSeen, Rating held) {
    histories.put("mail", history);

    ComponentStatus mail = lookBack(false).component("mail").orElseThrow();

    assertThat(asked).containsExactly(Query.of("mail"));
    assertThat(mail.rating()).isEqualTo(Rating.CRITICAL);
    assertThat(mail.since()).contains(NOW.minusSeconds(secondsAgo));
    assertThat(mail.isFirstSeen()).isEqualTo(isFirstSeen);
    assertThat(lookBack(true).rating()).isEqualTo(held);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # store  | app      | root causes    | with hold times
          300 bad  | 240 bad  | store critical | store critical
          # The symptom has taken effect, which ends the hold time of its cause.
          90 bad   | 75 bad   | store critical | store critical
          45 bad   | 30 bad   | store critical | ''
          # Only the exporter is dead.
          300 bad  | 0 good   | store unknown  | store unknown
          30 bad   | 0 good   | store unknown  | ''
          # Users have long been served without the exporter, so it is not to blame now.
          3000 bad | 120 bad  | app critical, store unknown | app critical, store unknown
          # Without traffic, the old fault is critical all along and does not explain a new one.
          3000 bad | 9000 idle 120 bad | app critical, store critical | app critical, store critical
          """)
  void rootCauses_areThoseOfAWatch(String store, String app, String measured, String held) {
    histories.putAll(Map.of("store", store, "app", app));

    assertThat(causes(lookBack(false))).isEqualTo(measured);
    assertThat(causes(lookBack(true))).isEqualTo(held);
  }

  @Test
  void failedOrLateLookBack_leavesTheStatus() {
    histories.put("mail", "30 bad");
    ClusterStatus status = status();
    assertThat(LookBack.of(status, true, this::past, () -> true)).isSameAs(status);

    histories.put("mail", "600 failed 300 good 30 bad");
    assertThat(LookBack.of(status, true, this::past, () -> false)).isSameAs(status);
  }

  @ParameterizedTest
  @CsvSource({
    "10, PT10M, PT1H PT15S",
    "10, PT1H, PT2H PT15S",
    "10, P7D, PT6H PT15S",
    "10000, PT10M, PT1H PT1M",
    "20000, PT10M, ''"
  })
  void period_isBounded(int instances, Duration together, String expected) {
    Check up = Check.of("up", "up", Voters.hosts(instances), Condition.equalTo(1));
    Cluster cluster =
        Cluster.of("big", Component.builder("nodes").check(up).build()).withTogether(together);
    List<String> periods = new ArrayList<>();

    ClusterStatus unused =
        LookBack.of(
            cluster.evaluate(snapshot(cluster.queries(), NOW)),
            false,
            (queries, from, to, step) -> {
              periods.add(Duration.between(from, NOW) + " " + step);
              return Stream.of();
            },
            () -> false);

    assertThat(String.join(",", periods)).isEqualTo(expected);
  }

  private static String causes(ClusterStatus status) {
    return status.rootCauses().stream().map(LookBackTest::text).collect(Collectors.joining(", "));
  }

  private static String text(RootCause cause) {
    return cause.id() + " " + cause.rating().word();
  }

  private ClusterStatus lookBack(boolean appliesHoldTimes) {
    return LookBack.of(status(), appliesHoldTimes, this::past, () -> false);
  }

  private ClusterStatus status() {
    return SHOP.evaluate(snapshot(SHOP.queries(), NOW));
  }

  private Stream<Snapshot> past(Set<Query> queries, Instant from, Instant to, Duration step) {
    asked.addAll(queries);
    return Stream.iterate(from, at -> !at.isAfter(to), at -> at.plus(step))
        .map(at -> snapshot(queries, at));
  }

  private Snapshot snapshot(Collection<Query> queries, Instant at) {
    Map<Query, Answer> answers = new HashMap<>();
    for (Query query : queries) {
      String[] words = histories.getOrDefault(query.text(), "0 good").split(" ", -1);
      String state = "good";
      for (int i = 0; i < words.length; i += 2) {
        state = at.isBefore(NOW.minusSeconds(Long.parseLong(words[i]))) ? state : words[i + 1];
      }
      answers.put(query, answer(query, state));
    }
    return new Snapshot(at, answers);
  }

  private static Answer answer(Query query, String state) {
    Labels labels = Labels.of("m", "instance", query.text() + "1");
    return switch (state) {
      case "empty" -> Answer.of();
      case "failed" -> Answer.failed("the server is down");
      default -> Answer.of(Sample.of(labels, List.of("bad", "good", "idle").indexOf(state)));
    };
  }
}
