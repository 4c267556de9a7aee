package dev.panopticon.prometheus.internal.alerting;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.check.Bands;
import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.Condition;
import dev.panopticon.core.check.HoldTimes;
import dev.panopticon.core.check.Voters;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.cluster.Impact;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.core.watch.IncidentEvent;
import dev.panopticon.core.watch.Round;
import dev.panopticon.core.watch.StatusTracker;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A database gets another id while it fails. A web server depends on it. */
class RenamedComponentTest {
  private static final AlertSettings SETTINGS =
      new AlertSettings(false, Optional.empty(), Duration.ofMinutes(1), true);
  private static final Duration POLL = Duration.ofSeconds(20);
  private static final Duration HOLD = Duration.ofSeconds(40);

  private final Set<String> faults = new HashSet<>();
  private final List<String> events = new ArrayList<>();

  /** The components with the checks of the database. */
  private List<String> ids = List.of("db");

  private StatusTracker tracker = StatusTracker.create();
  private ActiveAlerts alerts = new ActiveAlerts(SETTINGS);
  private List<Alert> inAlertmanager = List.of();
  private Instant now = Instant.parse("2026-01-01T12:00:00Z");

  /**
   * The query {@code leader} fails and has paged. Each step then ends with a poll. A word switches
   * a fault on, or off with a minus, {@code =a,b} sets the ids, and a number is that many polls. An
   * alert is written as its component and its group, with a star if it was reopened.
   */
  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          renamed            | =store; 30; -leader 20                 | store@db; store@db; none              | RESOLVED
          renamed twice      | =store; =sql; -leader 20               | store@db; sql@db; none                | RESOLVED
          renamed back       | =store; =db; 5; -leader 20             | store@db; db@db; db@db; none          | RESOLVED
          with its repair    | =store -leader; 20                     | store@db; none                        | RESOLVED
          in a gap           | gap; =store; -gap; -leader 20          | db@db; store@db; store@db; none       | RESOLVED
          during a restart   | restart =store; 5; -leader 20          | store@db; store@db; none              | RESOLVED
          before a restart   | =store; restart; -leader 20            | store@db; store@db; none              | RESOLVED
          restart in a gap   | restart gap =store; -gap; -leader 20   | store@db; store@db; none              | RESOLVED
          with a symptom     | web 5; =store 20; -leader -web 20      | db@db; store@db; none                 | RESOLVED
          acknowledged       | ack 1; =store 10; 30                   | db@db; store@db; store@db*            | WORSE
          acknowledged as it | ack =store 10; 30                      | store@db; store@db*                   | WORSE
          next outage        | =store; -leader 60; leader 5           | store@db; none; store@store           | RESOLVED OPENED
          later fault        | =store 30; disk 5                      | store@db; store@db store@store        | OPENED
          other queries      | =store moved 5                         | db@db store@store                     | OPENED
          two successors     | =store,sql 5                           | db@db sql@sql store@store             | OPENED OPENED
          a copy stays       | =db,copy 5; =copy 5                    | copy@copy db@db; copy@copy db@db      | OPENED
          two become one     | =db,copy 5; =store 5                   | copy@copy db@db; copy@copy db@db store@store | OPENED OPENED
          """)
  void alertsAndEvents(String name, String steps, String firing, String laterEvents) {
    run("1; leader 5");
    events.clear();

    assertThat(run(steps)).isEqualTo(firing);
    assertThat(String.join(" ", events)).isEqualTo(laterEvents);
  }

  @Test
  void formerChecks_areForgottenAfterTheIncident() {
    run("1; leader 5; =store");
    assertThat(tracker.state().subjects().keySet()).noneMatch(one -> one.component().equals("db"));

    run("-leader 20");
    assertThat(tracker.state().checks().keySet()).noneMatch(one -> one.component().equals("db"));
  }

  private String run(String steps) {
    List<String> results = new ArrayList<>();
    for (String step : steps.split("; ", -1)) {
      List.of(step.split(" ", -1)).forEach(this::apply);
      poll();
      String names =
          alerts.notice(now, now).firing().stream()
              .map(Alert::name)
              .map(one ->
                  one.component()
                      + "@"
                      + one.group().service()
                      + (one.reopened().isEmpty() ? "" : "*"))
              .sorted()
              .collect(Collectors.joining(" "));
      results.add(names.isEmpty() ? "none" : names);
    }
    return String.join("; ", results);
  }

  private void apply(String word) {
    switch (word) {
      case "restart" -> {
        byte[] sent = AlertJson.of(alerts.notice(now, now).withResolved(List.of()), SETTINGS, now);
        inAlertmanager = AlertJson.read(new String(sent, UTF_8));
        alerts = new ActiveAlerts(SETTINGS);
        tracker = StatusTracker.of(tracker.state());
      }
      case "ack" ->
          tracker.change(state ->
              state.acknowledgedIncident(
                  state.incidents().getFirst().id(), "ann", now.plusSeconds(600)));
      case String polls when polls.matches("[0-9]+") -> {
        for (int i = 0; i < Integer.parseInt(polls); i++) {
          poll();
        }
      }
      case String names when names.startsWith("=") ->
          ids = List.of(names.substring(1).split(",", -1));
      case String fault when fault.startsWith("-") -> faults.remove(fault.substring(1));
      default -> faults.add(word);
    }
  }

  private void poll() {
    now = now.plus(POLL);
    Cluster cluster = cluster();
    Map<Query, Answer> answers = new HashMap<>();
    cluster.queries().forEach(query -> answers.put(query, answer(query.text())));
    Round round = tracker.track(cluster, new Snapshot(now, answers)).orElseThrow();
    round.incidentEvents().stream().map(IncidentEvent::kind).forEach(one -> events.add(one.name()));
    alerts.update(round, List.of(), now);
    alerts.adopt(inAlertmanager, now);
    inAlertmanager = List.of();
    alerts.markAccepted(alerts.notice(now, now));
  }

  private Answer answer(String query) {
    return faults.contains("gap")
        ? Answer.failed("no answer")
        : Answer.of(Sample.of(Labels.of(query, "instance", "n1"), faults.contains(query) ? 0 : 1));
  }

  private Cluster cluster() {
    List<Component> components = new ArrayList<>();
    for (String id : ids) {
      components.add(
          Component.builder(id)
              .check(check("leader", faults.contains("moved") ? "moved" : "leader"))
              .check(check("disk", "disk"))
              .build());
    }
    components.add(
        Component.builder("web")
            .check(check("web", "web"))
            .dependsOn(ids.getFirst(), Impact.hard())
            .build());
    return Cluster.of("shop", components);
  }

  private static Check check(String id, String query) {
    Bands bands = Bands.healthy(Condition.of("value == 1", row -> row.value() == 1));
    return Check.builder(id, query, Voters.hosts(1), bands)
        .holdTimes(new HoldTimes(HOLD, HOLD, Duration.ZERO, Duration.ZERO))
        .build();
  }
}
