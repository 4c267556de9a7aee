package dev.panopticon.rules.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.incident.Incident;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.core.watch.FakeWatch;
import dev.panopticon.core.watch.IncidentEvent;
import dev.panopticon.core.watch.Maintenance;
import dev.panopticon.core.watch.Panopticon;
import dev.panopticon.core.watch.Round;
import dev.panopticon.core.watch.TrackerState;
import dev.panopticon.core.watch.Watch;
import dev.panopticon.rules.RuleFiles;
import dev.panopticon.testing.Polling;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * What a host hears of incidents. In a script, a number lets that many seconds pass, and {@code
 * name=1} makes something fail. For {@code web}, the value is the share of its requests.
 */
class IncidentEventsTest {

  private static final Cluster RULES =
      RuleFiles.parse(
          "shop.yaml",
          """
          panopticon: 1
          cluster: shop
          for: 1m
          components:
            db: { jobs: db, voters: 3, runbook: "First: `ssh HOST uptime`." }
            mail: { jobs: mail, voters: 3 }
            web:
              checks:
                errors: { query: 'rate(failed[1m])', by: [], means: requests, symptom: true, healthy: value < 0.05, for: 15s }
            probe:
              depends-on: { web: maybe }
              checks:
                reachable: { query: probe_success, by: instance, voters: 2, symptom: true, healthy: value == 1, combine: worst }
          """,
          Map.of());

  private final Map<String, String> values = new HashMap<>();
  private final List<IncidentEvent> events = new CopyOnWriteArrayList<>();
  private Instant now = Instant.parse("2026-01-01T12:00:00Z");
  private TrackerState state = TrackerState.empty();

  /** The state is saved and read back after each round, so each row also shows a restart. */
  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          an outage                     | db=1 600 db=0 120                          | OPENED 1, RESOLVED 1
          a warning turns critical      | db3=1 600 db=1 120                         | OPENED 1, WORSE 1
          a node returns job by job     | db3=1 mail3=1 540 db3=0 30 mail3=0 120     | OPENED 1, CHANGED 1, RESOLVED 1
          a fault that keeps returning  | FLAP FLAP FLAP FLAP 600                    | OPENED 1, RESOLVED 1
          it then stays                 | FLAP FLAP FLAP db=1 1800                   | OPENED 1, WORSE 1
          the same, acknowledged        | FLAP FLAP ack FLAP db=1 600                | OPENED 1, WORSE 1
          a range fills                 | web=0.3 30 web=0.6 15 web=0.91 600         | OPENED 1
          a share rises a little        | web=0.08 300 web=0.2 600                   | OPENED 1
          a partial failure turns total | web=0.08 300 ack web=1 60 web=0.6 60 web=1 600 | OPENED 1, WORSE 1
          it does so again, much later  | web=1 300 web=0.08 900 web=1 60            | OPENED 1, WORSE 1
          a second address soon after   | blog=1 180 login=1 120                     | OPENED 1, WORSE 1
          a second address much later   | blog=1 900 login=1 600 login=0 120         | OPENED 1, OPENED 2, RESOLVED 2
          one failed probe of it        | blog=1 900 login=1 15 login=0 600          | OPENED 1
          an early symptom by a guess   | web=0.2 60 login=1 120                     | OPENED 1, WORSE 1
          a late one                    | web=0.2 420 login=1 120                    | OPENED 1, OPENED 2
          an acknowledgement runs out   | db=1 120 ack 1800                          | OPENED 1, WORSE 1
          a repair before that          | db=1 120 ack 300 db=0 1800                 | OPENED 1, RESOLVED 1
          maintenance                   | maintain db=1 600 db=0 600                 | ''
          it ends too early             | maintain db=1 1200                         | OPENED 1
          it begins after the page      | db=1 120 maintain 1200                     | OPENED 1, WORSE 1
          an address takes over         | blog=1 900 blog=0 login=1 300              | OPENED 1, RESOLVED 1, OPENED 2
          a relapse, acknowledged       | blog=1 login=1 120 login=0 120 ack 60 login=1 90 | OPENED 1, WORSE 1
          a part ends, acknowledged     | web=1 blog=1 120 ack blog=0 600            | OPENED 1, WORSE 1, CHANGED 1
          a gap is no repair            | db=1 600 gap=1 db=0 900                    | OPENED 1, OPENED 2
          """)
  void script_givesTheseEvents(String name, String script, String expected) {
    play("30 " + script.replace("FLAP", "db=1 120 db=0 60"));

    List<String> ids = events.stream().map(event -> event.incident().id()).distinct().toList();
    assertThat(
            events.stream()
                .map(event -> event.kind() + " " + (ids.indexOf(event.incident().id()) + 1))
                .collect(Collectors.joining(", ")))
        .isEqualTo(expected);
  }

  @Test
  void summary_namesTheAddressOfItsIncident() {
    play("30 blog=1 900 login=1 120");

    assertThat(events.get(1).incident().summary()).startsWith("This incident is about login.");
  }

  @Test
  void watch_thatStartsAfterTheRepair_tellsALateListenerOfTheEnd() throws InterruptedException {
    play("30 db=1 600 db=0 30");
    assertThat(events).hasSize(1);
    now = now.plusSeconds(60);

    try (Watch watch = Panopticon.of(RULES, queries -> snapshot()).from(state).start()) {
      watch.awaitFirstRound(Polling.PATIENCE);
      watch.onIncident(events::add);
      Polling.await(() -> events.size() == 2, events::toString);
    }

    Incident opened = events.get(0).incident();
    assertThat(events.get(1).kind()).isEqualTo(IncidentEvent.Kind.RESOLVED);
    assertThat(events.get(1).incident().id()).isEqualTo(opened.id());
    assertThat(events.get(1).incident().summary()).isEqualTo("Resolved: " + opened.summary());
  }

  @Test
  void state_withoutIncidents_opensThemWithTheirTrueStart() {
    play("30 db=1 600");
    state =
        new TrackerState(
            state.cluster(),
            state.at(),
            state.subjects(),
            state.checks(),
            state.maintenance(),
            state.faults());
    play("15");

    assertThat(events.get(1).incident().id()).isEqualTo(events.get(0).incident().id());
    assertThat(events.get(1).alerts()).isEqualTo(events.get(0).alerts());
  }

  @Test
  void fakeWatch_hasIncidents() {
    try (FakeWatch watch = FakeWatch.of(RULES)) {
      watch.onIncident(events::add);
      watch.rate("db", Rating.CRITICAL);
      watch.reset();
    }

    assertThat(events)
        .map(event -> event.kind() + " " + event.incident().cause())
        .containsExactly("OPENED db", "RESOLVED db");
  }

  @Test
  void fakeWatch_afterAReset_remembersNoEarlierTest() {
    try (FakeWatch watch = FakeWatch.of(RULES)) {
      watch.onIncident(events::add);
      for (int test = 0; test < 5; test++) {
        events.clear();
        for (int outage = 0; outage < 3; outage++) {
          watch.rate("db", Rating.HEALTHY);
          watch.rate("db", Rating.CRITICAL);
        }
        Instant until = Instant.now().plusSeconds(3600);
        watch.tracker().change(old -> old.with(Maintenance.ofComponent("db", now, until, "")));
        watch.reset();

        assertThat(events)
            .map(event -> event.kind().name())
            .containsExactly("OPENED", "RESOLVED", "OPENED", "RESOLVED", "OPENED", "RESOLVED");
      }
    }
  }

  @Test
  void event_namesItsCluster_andHasTheFirstStep() {
    play("30 db=1 600 db=0 120");

    assertThat(events).map(IncidentEvent::cluster).containsOnly("shop");
    assertThat(events.get(0).message()).startsWith("shop: ").endsWith("First: `ssh n1 uptime`.");
    assertThat(events.get(1).message()).isEqualTo("shop: It is over: db is healthy again.");
  }

  @Test
  void eventThatWasRefused_survivesARestartAsJson() throws InterruptedException {
    play("db=1");
    Panopticon refusing =
        Panopticon.of(RULES, queries -> snapshot())
            .onProblem(problem -> {})
            .onIncident(event -> {
              throw new IllegalStateException("the chat is down");
            });
    Round round;
    try (Watch watch = refusing.start()) {
      watch.awaitFirstRound(Polling.PATIENCE);
      round = watch.lastRound().orElseThrow();
    }
    state = TrackerStateJson.read(TrackerStateJson.print(round.state()));
    now = now.plusSeconds(60);

    try (Watch watch =
        Panopticon.of(RULES, queries -> snapshot()).from(state).onIncident(events::add).start()) {
      Polling.await(() -> watch.tracker().state().undelivered().isEmpty(), events::toString);
    }

    assertThat(events).hasSize(1).isEqualTo(round.incidentEvents());
  }

  @Test
  void acknowledgement_ofAnUnknownIncident_listsTheOpenOnes() {
    play("30 db=1 120");

    assertThatIllegalArgumentException()
        .isThrownBy(() -> state.acknowledgedIncident("db", "Ann", now))
        .withMessage("the incident must be one of the open ones, [20260101-120145-db], was db");
  }

  private void play(String script) {
    for (String word : script.split(" ", -1)) {
      if (word.contains("=")) {
        values.put(word.split("=", 2)[0], word.split("=", 2)[1]);
      } else if (word.equals("ack")) {
        state =
            state.acknowledgedIncident(events.get(0).incident().id(), "Ann", now.plusSeconds(900));
      } else if (word.equals("maintain")) {
        state = state.with(Maintenance.ofComponent("db", now, now.plusSeconds(900), ""));
      } else {
        IntStream.range(0, Integer.parseInt(word) / 15).forEach(round -> poll());
      }
    }
  }

  private void poll() {
    now = now.plusSeconds(15);
    Round round = state.step(RULES, snapshot()).orElseThrow();
    events.addAll(round.incidentEvents());
    state = TrackerStateJson.read(TrackerStateJson.print(round.state()));
    assertThat(state).isEqualTo(round.state());
  }

  private Snapshot snapshot() {
    return new Snapshot(
        now,
        RULES.queries().stream()
            .collect(Collectors.toMap(query -> query, query -> answer(query.text()))));
  }

  private Answer answer(String query) {
    if (value("gap") > 0) {
      return Answer.failed("timed out");
    } else if (query.contains("failed")) {
      return Answer.of(Sample.of(Labels.none(), value("web")));
    } else if (query.contains("probe")) {
      return Answer.of(
          Stream.of("blog", "login")
              .map(one -> Sample.of(Labels.of(query, "instance", one), 1 - value(one)))
              .toList());
    }
    String job = query.contains("db") ? "db" : "mail";
    return Answer.of(Stream.of(1, 2, 3).map(node -> up(job, node)).toList());
  }

  private Sample up(String job, int node) {
    return Sample.of(
        Labels.of("up", "job", job, "instance", "n" + node + ":" + job.length()),
        1 - Math.max(value(job), value(job + node)));
  }

  private double value(String name) {
    return Double.parseDouble(values.getOrDefault(name, "0"));
  }
}
