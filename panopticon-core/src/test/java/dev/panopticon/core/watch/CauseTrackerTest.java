package dev.panopticon.core.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.check.Condition;
import dev.panopticon.core.check.NodeMaintenance;
import dev.panopticon.core.check.Voters;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.cluster.Impact;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.RecordedSamples;
import dev.panopticon.core.sample.SampleText;
import dev.panopticon.core.sample.Snapshot;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CauseTrackerTest {
  private static final Instant START = Instant.parse("2026-01-01T12:00:00Z");
  private static final Cluster SHOP = Cluster.of("shop", component("web"), component("db"));

  private final StatusTracker tracker = StatusTracker.create();
  private final CauseTracker causes = CauseTracker.create();

  private static Component component(String id) {
    return Component.builder(id)
        .check(Check.of("up", "up{job=\"" + id + "\"}", Voters.hosts(3), Condition.equalTo(1)))
        .build();
  }

  /**
   * Takes the up of web and of db on three nodes, such as 110/111. The jobs spell nodes
   * differently.
   */
  private static Snapshot snapshot(String state, int seconds) {
    Instant at = START.plusSeconds(seconds);
    if (state.equals("away")) {
      return new Snapshot(at, Map.of());
    }
    StringBuilder text = new StringBuilder();
    for (int i = 1; i <= 3; i++) {
      text.append("up{job=\"web\",instance=\"node%d:1\"} %s\n".formatted(i, state.charAt(i - 1)));
      text.append(
          "up{job=\"db\",instance=\"node%d.example.org:2\"} %s\n"
              .formatted(i, state.charAt(i + 3)));
    }
    return RecordedSamples.of(SampleText.parse(text.toString()), at).fetch(SHOP.queries());
  }

  private static String text(CauseEvent event) {
    return event.kind() + " " + event.cause().id();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          111/111 110/111 110/111 111/111 | BEGAN web, ENDED web
          110/111 100/111                 | BEGAN web, CHANGED web
          110/100                         | BEGAN db, BEGAN lost_nodes
          110/111 110/110 111/111         | BEGAN web, BEGAN lost_nodes, ENDED web, ENDED lost_nodes
          110/111 110/110 110/111         | BEGAN web, BEGAN lost_nodes, ENDED lost_nodes
          110/110 011/011                 | BEGAN lost_nodes, CHANGED lost_nodes
          110/111 away 110/111            | BEGAN web, BEGAN source, ENDED source
          110/110 away 110/110            | BEGAN lost_nodes, BEGAN source, ENDED source
          """)
  void track_rounds_tellsWhatBeganChangedAndEnded(String states, String expected) {
    List<CauseEvent> events = new ArrayList<>();
    int seconds = 0;
    for (String state : states.split(" ", -1)) {
      events.addAll(causes.track(tracker.track(SHOP, snapshot(state, seconds++)).orElseThrow()));
    }

    assertThat(events).map(CauseTrackerTest::text).containsExactly(expected.split(", ", -1));
  }

  @Test
  void cause_thatAnotherOneExplainsLater_endsOnlyWithItsFault() {
    Component web =
        Component.builder("web")
            .check(component("web").checks().get(0))
            .dependsOn("db", Impact.hard())
            .build();
    Cluster shop = Cluster.of("shop", web, component("db"));
    List<String> events = new ArrayList<>();
    for (String state : List.of("110/111", "110/001", "111/001")) {
      Round round = tracker.track(shop, snapshot(state, events.size())).orElseThrow();
      events.add(causes.track(round).stream().map(CauseTrackerTest::text).toList().toString());
    }

    assertThat(events).containsExactly("[BEGAN web]", "[BEGAN db]", "[ENDED web]");
  }

  @Test
  void lostNode_isTheOneCause_inEveryText() {
    ClusterStatus status = SHOP.evaluate(snapshot("110/110", 0));

    assertThat(status.summary())
        .isEqualTo("shop is warning. node3 is gone, with an instance of web, db.");
    assertThat(status.explain()).startsWith("warning: shop\nlost nodes: node3 is gone");
    assertThat(status.rootCauses()).hasSize(2);
  }

  @ParameterizedTest
  @CsvSource({
    "node3, true",
    "NODE3, true",
    "node3.example.org, true",
    "Node3.Example.org, true",
    "node3.other.org, false",
    "node2, false",
    "node, false"
  })
  void maintenance_underAnyNameOfTheMachine_excusesAndMutesIt(String name, boolean isSame) {
    Instant end = START.plusSeconds(60);
    Snapshot lost = snapshot("110/110", 0);
    ClusterStatus status = SHOP.evaluate(lost, List.of(new NodeMaintenance(name, START, end, "")));
    tracker.change(state -> state.with(Maintenance.ofNode(name, START, end, "")));

    assertThat(status.isHealthy()).isEqualTo(isSame);
    assertThat(causes.track(tracker.track(SHOP, lost).orElseThrow())).hasSize(isSame ? 0 : 1);
    if (isSame) {
      assertThat(status.explain()).doesNotContain("excuses nothing");
    }
  }

  @Test
  void revisions_ofMaintenanceAndHoldTime_areListedInOrder() {
    NodeMaintenance window = new NodeMaintenance("node3", START, START.plusSeconds(60), "");
    CheckStatus up =
        SHOP.evaluate(snapshot("110/110", 0), List.of(window)).components().get(0).checks().get(0);

    assertThat(up.held(Rating.WARNING, up.evidence(), "held").revisions())
        .containsExactly("node3 is in maintenance until 12:01 UTC", "held");
  }

  @Test
  void onCause_listenerThrows_stillGetsTheOtherEvents() throws InterruptedException {
    BlockingQueue<Throwable> problems = new LinkedBlockingQueue<>();
    try (Watch watch =
        Panopticon.of(SHOP, queries -> snapshot("100/011", 0))
            .every(Duration.ofHours(1))
            .onCause(event -> {
              throw new IllegalStateException(text(event));
            })
            .onProblem(problems::add)
            .start()) {
      assertThat(problems.poll(1, TimeUnit.MINUTES)).hasMessage("BEGAN web");
      assertThat(problems.poll(1, TimeUnit.MINUTES)).hasMessage("BEGAN db");
      assertThat(watch.status().causes()).hasSize(2);
    }
  }

  @Test
  void onCause_ofAFakeWatch_catchesUpAndIsCalledAtOnce() {
    List<String> events = new ArrayList<>();
    try (FakeWatch watch = FakeWatch.of(SHOP)) {
      watch.rate("db", Rating.CRITICAL);
      watch.onCause(event -> events.add(text(event)));
      watch.reset();
    }

    assertThat(events).containsExactly("BEGAN db", "ENDED db");
  }
}
