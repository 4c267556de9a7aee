package dev.panopticon.samples.statuspage.days;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.cluster.BlameCounts;
import dev.panopticon.core.cluster.BlameCounts.Outcome;
import dev.panopticon.core.cluster.BlameTrials;
import dev.panopticon.core.watch.IncidentEvent.Kind;
import dev.panopticon.core.watch.Round;
import dev.panopticon.prometheus.PrometheusSource;
import dev.panopticon.samples.lab.ServerProcess;
import dev.panopticon.samples.statuspage.days.EventScore.Verdict;
import dev.panopticon.samples.statuspage.days.RecordedLane.Event;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Counts what each blame rule and veto contributes on the recorded days. Each recording is watched
 * once with all of them, and once more without each one that it has used.
 */
@EnabledIfSystemProperty(named = BlameCounts.PROPERTY, matches = ".*")
class BlameCountsIT {

  private static final BlameCounts COUNTS = new BlameCounts();

  @TempDir Path folder;

  static Stream<RecordedLane> lanes() throws IOException {
    return RecordedDaysIT.lanes();
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("lanes")
  void count(RecordedLane lane) throws Exception {
    Instant calm = Instant.ofEpochSecond(lane.calm());
    try (ServerProcess server = RecordedDaysIT.serve(lane, folder);
        PrometheusSource source =
            PrometheusSource.at(server.uri())
                .withDeadline(Duration.ofMinutes(5))
                .withHistoryDeadline(Duration.ofMinutes(5))) {

      BlameTrials trials =
          new BlameTrials(
              RecordedDaysIT.draft(lane.day(), calm, source, folder),
              source,
              new LaneReplay(lane, calm, source)::revise);
      Map<Event, Outcome> usual = outcomes(lane, trials.usual());
      assertThat(usual).isNotEmpty();

      for (Enum<?> rule : BlameTrials.rules()) {
        List<Instant> uses = trials.uses(rule);
        Map<Event, Outcome> without = uses.isEmpty() ? usual : outcomes(lane, trials.without(rule));
        for (Event event : lane.events()) {
          boolean isUsed = uses.stream().anyMatch(at -> isDuring(event, at));
          COUNTS.add(
              rule, lane.day() + "/" + event.id(), isUsed, usual.get(event), without.get(event));
        }
      }
    }
  }

  private static Map<Event, Outcome> outcomes(RecordedLane lane, List<Round> rounds) {
    List<ScoredRound> scored = rounds.stream().map(one -> ScoredRound.of(one.status())).toList();
    Map<Event, Outcome> outcomes = new HashMap<>();
    for (Event event : lane.events()) {
      Verdict verdict = new EventScore(lane, scored, event).verdict();
      List<String> pages =
          rounds.stream()
              .filter(round -> isDuring(event, round.status().at()))
              .flatMap(round -> round.incidentEvents().stream())
              .filter(one -> one.kind() == Kind.OPENED || one.kind() == Kind.WORSE)
              .map(one -> one.kind() + " " + one.incident().cause())
              .toList();
      boolean isMisblamed = verdict == Verdict.WRONG_CAUSE || verdict == Verdict.SECOND_ALARM;
      outcomes.put(
          event, new Outcome(verdict == Verdict.RIGHT, isMisblamed, verdict + " " + pages));
    }
    return outcomes;
  }

  private static boolean isDuring(Event event, Instant at) {
    return event.start() <= at.getEpochSecond() && at.getEpochSecond() < event.until();
  }

  @AfterAll
  static void print() {
    System.out.println(COUNTS.text());
  }
}
