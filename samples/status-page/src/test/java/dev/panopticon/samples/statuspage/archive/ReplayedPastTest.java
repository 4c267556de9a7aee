package dev.panopticon.samples.statuspage.archive;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.sample.RecordedSamples;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.core.watch.StatusTracker;
import dev.panopticon.core.watch.Subject;
import dev.panopticon.rules.RuleFiles;
import dev.panopticon.samples.statuspage.document.IncidentReport;
import dev.panopticon.samples.statuspage.summary.Summary;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class ReplayedPastTest {
  private static final Instant NOON = Instant.parse("2026-01-01T12:00:00Z");
  private static final Instant LATER = NOON.plusSeconds(3600);
  private static final Cluster RULES =
      RuleFiles.load(Path.of("../../rules/swarm-cluster.yaml"), Map.of());

  @TempDir Path folder;

  private Archive open(String name) {
    return Archive.open(folder, name, ReplayedPast.STEP, Clock.systemUTC());
  }

  /** Shows a fault of the lab each minute. */
  private static void watch(int minute, String faults, Consumer<Summary> listener)
      throws IOException {
    StatusTracker tracker = StatusTracker.create();
    Instant at = NOON.plusSeconds(60L * minute);
    for (String fault : faults.split(" ")) {
      Snapshot samples = RecordedSamples.read(Path.of("../lab", fault), at).fetch(RULES.queries());
      listener.accept(
          new Summary(
              tracker.track(RULES, new Snapshot(at, samples.answers())).orElseThrow(),
              "Prometheus"));
      at = at.plusSeconds(60);
    }
  }

  private static List<Object> history(Archive archive) {
    Subject check = Subject.check("consul", "raft-leader");
    List<RatingRepository.Span> spans = archive.ratings().spans(check, NOON, LATER);
    return List.of(
        spans,
        archive.ratings().changes(check, 10),
        archive.troubles().spans(check, "node2", spans),
        archive.troubles().lostSince(),
        archive.incidents().since(NOON).stream()
            .map(one -> List.of(one.from(), one.to(), one.peak()))
            .toList());
  }

  @ParameterizedTest
  @CsvSource({
    "healthy leader-lost, leader-lost healthy",
    "healthy leader-lost, leader-lost-on-one healthy",
    "healthy leader-lost-on-one, leader-lost healthy",
    "healthy leader-lost, healthy leader-lost",
    "leader-lost healthy, leader-lost healthy",
    "healthy node-crashed, node-crashed node-crashed"
  })
  void replayAndWatch_leaveTheHistoryOfOneLongWatch(String before, String live) throws IOException {
    try (Archive whole = open("whole");
        Archive joined = open("joined")) {
      watch(0, before + " " + live, whole);
      watch(2, live, joined);
      String id = joined.incidents().since(NOON).get(0).id();

      try (ReplayedPast past = joined.missingPast().orElseThrow()) {
        watch(0, before, past::add);
        joined.prepend(past);
      }

      assertThat(history(joined)).isEqualTo(history(whole));
      assertThat(joined.incidents().find(id)).isPresent();
      assertThat(joined.missingPast()).isEmpty();
    }
  }

  @Test
  void replay_thatIsBrokenOff_leavesNothingAndStaysDue() throws IOException {
    try (Archive archive = open("test")) {
      watch(2, "healthy", archive);
      try (ReplayedPast past = archive.missingPast().orElseThrow()) {
        watch(0, "leader-lost", past::add);
      }
    }
    try (Archive archive = open("test");
        ReplayedPast past = archive.missingPast().orElseThrow()) {
      assertThat(past.end()).isEqualTo(NOON.plusSeconds(120));
      assertThat(archive.incidents().since(NOON)).isEmpty();
    }
  }

  @Test
  void report_ofAnIncident_tellsWhenEachVoterAndComponentRecovered() throws IOException {
    try (Archive archive = open("test")) {
      watch(0, "healthy leader-lost leader-lost-on-one healthy healthy", archive);

      JsonNode report =
          JsonMapper.shared()
              .readTree(
                  IncidentReport.of(
                          archive,
                          RULES.evaluate(new Snapshot(Instant.EPOCH, Map.of())),
                          archive.incidents().find("20260101-120100").orElseThrow(),
                          LATER,
                          Optional.empty())
                      .print());

      assertThat(report.at("/check/needed").asInt()).isEqualTo(2);
      assertThat(report.at("/check/voters").findValuesAsString("recovered"))
          .containsExactly("2026-01-01T12:02:00Z", "2026-01-01T12:03:00Z", "2026-01-01T12:02:00Z");
      assertThat(report.path("components").findValuesAsString("id"))
          .containsExactly("consul", "docker-swarm", "weave-net", "application");
      assertThat(report.at("/components/0/spans").findValuesAsString("rating"))
          .containsExactly("healthy", "critical", "warning", "healthy");
    }
  }
}
