package dev.panopticon.samples.statuspage.pager;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.core.watch.AcknowledgedFaults;
import dev.panopticon.core.watch.Round;
import dev.panopticon.core.watch.StatusTracker;
import dev.panopticon.rules.RuleFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the acknowledgement of a database covers. A state lists the checks that fail. */
class AcknowledgedOutageTest {
  private static final String RULES =
      """
      panopticon: 1
      cluster: shop
      by: []
      components:
        db:
          checks:
            leader: { query: leader, healthy: value == 0 }
            disk: { query: disk, healthy: value == 0, else: warning }
            writes: { query: writes, healthy: value == 0, for: 1m }
        web:
          depends-on: { db: maybe }
          checks:
            errors: { query: errors, healthy: value == 0, symptom: true }
            routes: { query: routes, healthy: value == 0, symptom: true, for: 1m }
            memory: { query: memory, healthy: value == 0, else: warning }
        pay:
          labels: { team: payments }
          depends-on: { db: maybe }
          checks:
            payments: { query: payments, healthy: value == 0, symptom: true }
      """;

  @TempDir Path folder;
  private final StatusTracker tracker = StatusTracker.create();
  private Instant now = Instant.EPOCH;

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "a waiting check,          leader writes,          db,     leader writes,          covered",
    "a worse waiting check,    disk writes,            db,     disk writes,            exceeded",
    "a later check,            leader,                 db,     leader writes,          exceeded",
    "an effect,                leader errors routes,   db web, leader errors routes,   covered",
    "a waiting effect,         leader routes,          db web, leader routes,          covered",
    "another team,             leader errors payments, db web, leader errors payments, covered",
    "a new fault of an effect, leader errors,          db web, leader errors memory,   exceeded",
    "an effect that goes on,   leader errors,          db web, errors,                 exceeded",
    "an old warning,           leader errors memory,   db web, memory,                 over",
  })
  void fiveMinutesLater(String name, String seen, String covered, String later, String expected)
      throws IOException {
    Cluster rules = RuleFiles.load(Files.writeString(folder.resolve("shop.yaml"), RULES));
    play(rules, "", 1);
    Round round = play(rules, seen, 1);

    AcknowledgedFaults faults =
        AcknowledgedFaults.parse(
            AcknowledgedFaults.withEffects(round, List.of("db"), now).toString());
    ClusterStatus status = play(rules, later, 10).status();

    assertThat(faults.components()).containsExactly(covered.split(" "));
    assertThat(
            faults.isExceededBy(status) ? "exceeded" : faults.isOver(status) ? "over" : "covered")
        .isEqualTo(expected);
  }

  private Round play(Cluster rules, String state, int rounds) {
    Map<Query, Answer> answers = new HashMap<>();
    for (Query query : rules.queries()) {
      answers.put(query, Answer.of(Sample.of(Labels.none(), state.contains(query.text()) ? 1 : 0)));
    }
    now = now.plusSeconds(30);
    Round round = tracker.track(rules, new Snapshot(now, answers)).orElseThrow();
    return rounds == 1 ? round : play(rules, state, rounds - 1);
  }
}
