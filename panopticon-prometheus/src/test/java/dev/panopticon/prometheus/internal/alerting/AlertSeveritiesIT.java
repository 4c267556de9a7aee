package dev.panopticon.prometheus.internal.alerting;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.check.Bands;
import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.Condition;
import dev.panopticon.core.check.HoldTimes;
import dev.panopticon.core.check.Voters;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.cluster.Impact;
import dev.panopticon.core.rating.Combination;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.core.watch.Maintenance;
import dev.panopticon.core.watch.Round;
import dev.panopticon.core.watch.StatusTracker;
import dev.panopticon.core.watch.Subject;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AlertSeveritiesIT {
  private static final Cluster SHOP =
      Cluster.of(
          "shop",
          Component.builder("host").machines().check(check("disk").build()).build(),
          Component.builder("memcached")
              .check(check("memcached").build())
              .dependsOn("host", Impact.warn())
              .build(),
          Component.builder("db").check(check("db").build()).build(),
          Component.builder("redis").check(check("redis").build()).build(),
          Component.builder("search")
              .check(check("search").exporter(Check.ExporterSignal.SCRAPE).build())
              .build(),
          Component.builder("queue").check(check("queue").holdTimes(holdFor(3)).build()).build(),
          Component.builder("app")
              .check(check("errors").symptom().holdTimes(holdFor(1)).build())
              .check(check("heap").build())
              .dependsOn("db", Impact.hard())
              .dependsOn("redis", Impact.maybe())
              .dependsOn("search", Impact.maybe())
              .dependsOn("queue", Impact.soft())
              .build(),
          Component.builder("proxy").dependsOn("app", Impact.hard()).build());

  private final StatusTracker tracker = StatusTracker.create();

  /** The values by query and node: 0 is healthy, 1 a warning and 2 critical. */
  private final Map<String, Integer> values = new HashMap<>();

  private ActiveAlerts alerts = new ActiveAlerts(AlertSettings.DEFAULT);
  private Round last;
  private Instant now = Instant.parse("2026-01-01T12:00:00Z");

  private static Check.Builder check(String query) {
    Bands bands = Bands.healthy(Condition.below(1)).withWarning(Condition.below(2));
    return Check.builder(query, query, Voters.hosts(3), bands).combine(Combination.worst());
  }

  private static HoldTimes holdFor(int minutes) {
    return new HoldTimes(Duration.ofMinutes(minutes), Duration.ZERO, Duration.ZERO, Duration.ZERO);
  }

  /**
   * Steps are separated by semicolons. {@code db=2} sets a value on node1, {@code db@3=2} on node3,
   * and {@code +N} runs a round in each of the next N minutes. The result has the alerts after each
   * step.
   */
  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          old disk elsewhere     | disk=1 +180; memcached@3=1 +1            | host warning; host warning, memcached warning
          new disk elsewhere     | disk=1 memcached@3=1 +1                  | host warning, memcached warning
          new disk on its node   | disk@3=1 memcached@3=1 +1                | host warning
          old fault, new outage  | heap=1 +30; db=2 +1; db=0 +1             | app warning; app warning, db critical; app warning
          former root cause      | heap=1 +1; db=2 +1; db=0 heap=0 +1       | app warning; db critical, app warning; none
          guess                  | redis=2 errors=2 +3                      | redis critical, app critical with redis
          silent exporter        | db=2 errors=2 +1; search=2 +1             | db critical; db critical, search critical
          guess is less severe   | redis=1 errors=2 +3                      | redis warning, app critical
          aftermath              | redis=2 errors=2 +3; redis=0 +1; errors=0 +2 | redis critical, app critical with redis; redis critical, app critical with redis; none
          aftermath of a warning | db=2 errors=2 +3; db=1 +1; errors=0 +1   | db critical; db critical; db warning
          aftermath and restart  | db=2 errors=2 +3; db=0 restart +1        | db critical; db critical
          aftermath is too long  | db=2 errors=2 +3; db=0 +5                | db critical; app critical
          cause never in effect  | queue=2 errors=2 +1; queue=0 +1          | none; app critical with queue
          guess in maintenance   | mute:redis redis=2 errors=2 +3; redis=0 +1 | app critical with redis; app critical with redis
          cause in maintenance   | mute:queue queue=2 errors=2 +5           | app critical with queue
          acknowledged before    | redis=2 +1 ack:redis; errors=2 +3        | redis critical; redis critical, app critical with redis
          certain, acknowledged before | db=2 +1 ack:db; errors=2 +3       | db critical; db critical, app critical with db
          certain, acknowledged after | db=2 errors=2 +3; ack:db +1        | db critical; db critical
          guess of a warning     | redis=2 errors=1 +3                      | redis critical
          guess and restart      | redis=2 errors=2 +3; restart +1          | redis critical, app critical with redis; redis critical, app critical with redis
          guess was wrong        | redis=2 errors=2 +3; redis=0 +5          | redis critical, app critical with redis; app critical with redis
          guess and own fault    | redis=2 errors=2 +3; heap=1 +1           | redis critical, app critical with redis; redis critical, app critical with redis, app warning
          acknowledged after     | redis=2 errors=2 +3; ack:redis +1        | redis critical, app critical with redis; redis critical, app critical with redis
          cause of another check | queue=2 heap=1 +30; mute:redis redis=2 errors=2 +3 | queue critical, app warning; queue critical, app warning, app critical with redis
          unrelated loud cause   | queue=2 +30; mute:redis redis=2 errors=2 +3 | queue critical; queue critical, app critical with redis
          muted fault goes on    | errors=1 +3; mute:app heap=1 +1; errors=0 +3; heap=0 +1 | app warning; app warning; app warning; none
          muted fault is milder  | errors=2 +9; mute:app heap=1 +1; errors=0 +3; heap=0 +1 | app critical; app critical; app warning; none
          muted fault is worse   | errors=1 +3; mute:app heap=2 +1; errors=0 +3; +15 | app warning; app warning; app warning; app critical
          muted fault and restart | errors=2 +9; mute:app heap=2 +1; errors=0 +3; restart +1; heap=0 +3 | app critical; app critical; app critical; app critical; none
          muted fault alone      | mute:app heap=2 +3; +15                  | none; app critical
          """)
  void alerts_afterEachStep(String name, String steps, String expected) {
    round();
    List<String> firing = new ArrayList<>();
    for (String step : steps.split("; ", -1)) {
      List.of(step.split(" ", -1)).forEach(this::run);
      String names =
          firing().stream()
              .map(alert -> text(alert.name().labels()))
              .collect(Collectors.joining(", "));
      firing.add(names.isEmpty() ? "none" : names);
    }

    assertThat(String.join("; ", firing)).isEqualTo(expected);
  }

  @Test
  void ownFaultOfALongAffectedComponent_alertsOnce() {
    List.of("+1", "db=2", "+20", "errors=2", "+5").forEach(this::run);

    assertThat(firing()).hasSize(2).allMatch(alert -> alert.name().reopened().isEmpty());
  }

  @Test
  void guessedSymptom_saysWhatElseFails() {
    List.of("+1", "redis=2", "errors=2", "+3").forEach(this::run);

    assertThat(firing().get(1).notes().summary())
        .contains(" Failing at the same time: the check \"redis\" of redis fails")
        .doesNotContainIgnoringCase("because");
  }

  @Test
  void lesserRootCause_describesItsOwnFault() {
    List.of("+1", "heap=1", "+30", "db=2", "+1").forEach(this::run);

    assertThat(firing().get(0).notes().summary()).contains("heap").doesNotContain("critical");
  }

  @Test
  void alertThatAMutedFaultKeeps_describesIt_andPagesAfterTheMaintenance() {
    List.of("+1", "errors=2", "+9", "mute:app", "heap=2", "+1", "errors=0", "+3")
        .forEach(this::run);
    Alert kept = firing().get(0);

    run("+15");

    assertThat(kept.notes().summary()).contains("heap").doesNotContain("errors");
    assertThat(firing()).singleElement().extracting(Alert::name).isNotEqualTo(kept.name());
  }

  @ParameterizedTest
  @CsvSource({"errors=0, false", "errors=0 redis=0, true"})
  void incidentWhoseLastAlertEnds_isCalledResolved_onlyIfItsMutedCauseIsOver(
      String repairs, boolean isCalledResolved) {
    List.of("+1", "mute:redis", "redis=2", "errors=2", "+9").forEach(this::run);
    List.of(repairs.split(" ", -1)).forEach(this::run);
    run("+1"); // a failure that has paged must pass for two scrapes

    String summary = round().state().incidents().get(0).summary();

    assertThat(firing()).isEmpty();
    assertThat(summary).contains("redis");
    assertThat(summary.startsWith("Resolved: ")).isEqualTo(isCalledResolved);
  }

  @Test
  void everyReportedRating_hasAnAlertThatIsAsSevere() {
    Random random = new Random(Long.getLong("seed", 1));
    List<Query> queries = List.copyOf(SHOP.queries());
    for (int i = 0; i < 2_000; i++) {
      if (random.nextInt(3) == 0) {
        String query = queries.get(random.nextInt(queries.size())).text();
        run(query + "=" + Math.max(0, random.nextInt(5) - 2));
      } else if (random.nextInt(40) == 0) {
        run("mute:" + SHOP.components().get(random.nextInt(SHOP.components().size())).id());
      }
      Round round = round();

      Rating told =
          round.state().subjects().entrySet().stream()
              .filter(entry -> entry.getKey().isComponent())
              .map(entry -> entry.getValue().told())
              .reduce(Rating.HEALTHY, Rating::worst);
      assertThat(
              firing().stream()
                  .map(alert -> alert.name().severity())
                  .reduce(Rating.HEALTHY, Rating::worst))
          .as("round %d", i)
          .isGreaterThanOrEqualTo(told);
    }
  }

  private static String text(Map<String, String> labels) {
    String cause = labels.containsKey("cause") ? " with " + labels.get("cause") : "";
    assertThat(labels)
        .containsEntry("service", "shop/" + labels.getOrDefault("cause", labels.get("component")));
    return labels.get("component") + " " + labels.get("severity") + cause;
  }

  private List<Alert> firing() {
    return alerts.notice(now, now).firing();
  }

  private void run(String word) {
    String[] parts = word.split("[:=+]", -1);
    switch (parts[0]) {
      case "" -> {
        for (int i = 0; i < Integer.parseInt(parts[1]); i++) {
          round();
        }
      }
      case "restart" -> {
        byte[] sent = AlertJson.of(alerts.notice(now, now), AlertSettings.DEFAULT, now);
        alerts = new ActiveAlerts(AlertSettings.DEFAULT);
        alerts.update(last, List.of(), now);
        alerts.adopt(AlertJson.read(new String(sent, StandardCharsets.UTF_8)), now);
      }
      case "mute" ->
          tracker.change(state ->
              state.with(Maintenance.ofComponent(parts[1], now, now.plusSeconds(900), "")));
      case "ack" ->
          tracker.change(state -> state.acknowledged(Subject.component(parts[1]), "Ann", ""));
      default ->
          values.put(
              parts[0].contains("@") ? parts[0] : parts[0] + "@1", Integer.valueOf(parts[1]));
    }
  }

  private Round round() {
    now = now.plusSeconds(60);
    Map<Query, Answer> answers = new HashMap<>();
    for (Query query : SHOP.queries()) {
      List<Sample> samples = new ArrayList<>();
      for (int node = 1; node <= 3; node++) {
        samples.add(
            Sample.of(
                Labels.of("m", "instance", "node" + node),
                values.getOrDefault(query.text() + "@" + node, 0)));
      }
      answers.put(query, new Answer.Samples(samples, List.of()));
    }
    last = tracker.track(SHOP, new Snapshot(now, answers)).orElseThrow();
    alerts.update(last, List.of(), now);
    return last;
  }
}
