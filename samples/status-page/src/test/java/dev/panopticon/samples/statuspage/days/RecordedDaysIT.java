package dev.panopticon.samples.statuspage.days;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.cluster.Cause;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.watch.Round;
import dev.panopticon.prometheus.PrometheusSource;
import dev.panopticon.rules.RuleFiles;
import dev.panopticon.rules.draft.ClusterDraft;
import dev.panopticon.samples.lab.ServerProcess;
import dev.panopticon.samples.statuspage.days.EventScore.Verdict;
import dev.panopticon.testing.Generation;
import dev.panopticon.testing.Recordings;
import dev.panopticon.testing.TestSize;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Scores the recorded game days as a new user would meet them: a draft at a calm moment, no edits,
 * then a watch. Some events are followed on to the pager. {@code -Ddays=long,cluster} chooses some
 * of the days.
 */
class RecordedDaysIT {
  /** The events that are not yet rated rightly. Remove one when it is. */
  private static final Map<String, Verdict> KNOWN_WRONG =
      Map.of(
          "forge/1.5",
          Verdict.WRONG_CAUSE,
          "forge/3.4",
          Verdict.TOO_GOOD,
          "forge/3.5",
          Verdict.WRONG_CAUSE,
          "forge/5.2",
          Verdict.SECOND_ALARM,
          "long/3.2", // healthy in the pauses, in which requests succeed
          Verdict.TOO_GOOD,
          "docker/compose5", // no metric of this cAdvisor shows a failed health check
          Verdict.TOO_GOOD,
          "cluster/4.2", // requests did fail during the drain
          Verdict.FALSE_ALARM);

  /** Words that the first cause must have in the last round before the repair. */
  private static final Map<String, String> REASONS =
      Map.of(
          "cluster/1.3",
          "OOMKilled",
          "cluster/1.5",
          "not Ready",
          "cluster/1.6",
          "endpoints",
          "cluster/2.4",
          "CreateContainerConfigError",
          "cluster/2.5",
          "exit",
          "cluster/2.6",
          "init container",
          "cluster/3.1",
          "ImagePull",
          "cluster/3.3",
          "Unschedulable",
          "docker/swarm8",
          "node4 is gone",
          "docker/compose6",
          "proxy has no running container (0 containers on node6)");

  /** The events that hit many components, with the words of their one cause in every round. */
  private static final Map<String, String> SINGLE_CAUSES =
      Map.of(
          "cluster/4.1",
          "node-3 is gone",
          "cluster/4.2",
          "drain of node-2",
          "docker/swarm12",
          "node2, node3 are gone",
          "docker/thesis12",
          "node2, node3 are gone");

  /** The recordings that are also rated without the server, by the evaluator of the core. */
  private static final List<String> EVALUATED =
      TestSize.isQuick() ? List.of("docker/compose") : List.of("cluster/blog", "docker/compose");

  private static final Duration INTERVAL = Duration.ofSeconds(EventScore.INTERVAL_SECONDS);
  private static final Map<String, List<Verdict>> VERDICTS = new TreeMap<>();

  @TempDir Path folder;

  static Stream<RecordedLane> lanes() throws IOException {
    List<RecordedLane> lanes = new ArrayList<>();
    for (String day :
        System.getProperty("days", "hotel,forge,long,cluster,docker").split(",", -1)) {
      lanes.addAll(RecordedLane.of(day));
    }
    return lanes.stream();
  }

  @AfterAll
  static void printScores() {
    VERDICTS.forEach((day, all) ->
        System.out.printf(
            "%s: %d of %d right%n", day, Collections.frequency(all, Verdict.RIGHT), all.size()));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("lanes")
  void events_keepTheirVerdicts(RecordedLane lane) throws Exception {
    assertThat(lane.events()).isNotEmpty();
    SoftAssertions softly = new SoftAssertions();
    try (ServerProcess server = serve(lane, folder);
        PrometheusSource source =
            PrometheusSource.at(server.uri())
                .withDeadline(Duration.ofMinutes(5))
                .withHistoryDeadline(Duration.ofMinutes(5))) {
      Cluster rules = draft(lane.day(), Instant.ofEpochSecond(lane.calm()), source, folder);
      List<Round> rounds = watch(lane, rules, Instant.ofEpochSecond(lane.calm()), source);
      List<ClusterStatus> statuses = rounds.stream().map(Round::status).toList();
      assertVerdicts(lane, statuses.stream().map(ScoredRound::of).toList(), softly);
      assertSentences(lane, statuses, source, softly);
      assertFloor(lane, rounds, source, softly);
      if (EVALUATED.contains(lane.toString())) {
        new EvaluatedDay(lane, server.uri()).assertSameRatings(rules, statuses, softly);
      }
      switch (lane.day() + "/" + lane.name()) {
        case "cluster/cluster" -> {
          // The pods of a node fail one after the other, so it matters when the rounds fall.
          ExpectedPages.deadNodeIsOneIncident(rounds, softly);
          ExpectedPages.deadNodeIsOneIncident(
              watch(lane, rules, Instant.ofEpochSecond(lane.calm() + 7), source), softly);
        }
        case "cluster/shop" -> ExpectedPages.frozenStoreIsOneIncident(rounds, softly);
        case "long/billing" -> ExpectedPages.longFaultIsNotRepeatedForASecondOne(rounds, softly);
        case "long/search" ->
            ExpectedPages.flappingStoreAndOutageInAGapAreOneIncidentEach(rounds, softly);
        case "docker/swarm" -> ExpectedPages.lostSwarmNodesAreOneIncidentEach(lane, rounds, softly);
        case "docker/thesis" -> SwarmGuide.ratesTheRecording(lane, source, folder, softly);
        default -> {}
      }
    }
    softly.assertAll();
  }

  private static void assertVerdicts(
      RecordedLane lane, List<ScoredRound> rounds, SoftAssertions softly) {
    for (RecordedLane.Event event : lane.events()) {
      String id = lane.day() + "/" + event.id();
      EventScore score = new EventScore(lane, rounds, event);
      VERDICTS.computeIfAbsent(lane.day(), day -> new ArrayList<>()).add(score.verdict());
      System.out.printf("%-10s %-13s %s%n", id, score.verdict(), event.name());
      softly
          .assertThat(score.verdict())
          .as("%s, %s:%n%s", id, event.name(), score.course())
          .isEqualTo(KNOWN_WRONG.getOrDefault(id, Verdict.RIGHT));
    }
  }

  private static void assertFloor(
      RecordedLane lane, List<Round> rounds, PrometheusSource source, SoftAssertions softly) {
    Floor floor =
        new Floor(
            source.range(
                Instant.ofEpochSecond(lane.calm()), Instant.ofEpochSecond(lane.end()), INTERVAL),
            rounds,
            lane::isAway);
    softly.assertThat(floor.unpaged()).as("%s", lane).isEmpty();
    // A recording of Kubernetes with a single team has the name of its namespace. On Docker, the
    // team is the project.
    String team =
        lane.day().equals("cluster") && !lane.name().equals("cluster")
            ? lane.name()
            : lane.toString().matches("docker/(swarm|compose)") ? "shop" : "";
    for (RecordedLane.Event event : lane.events()) {
      if (event.isOutage()) {
        softly
            .assertThat(
                floor.shortfall(
                    Instant.ofEpochSecond(event.start()),
                    Instant.ofEpochSecond(event.repair()),
                    team))
            .as("%s/%s, %s", lane.day(), event.id(), event.name())
            .isEmpty();
      }
    }
  }

  private static void assertSentences(
      RecordedLane lane,
      List<ClusterStatus> statuses,
      PrometheusSource source,
      SoftAssertions softly) {
    for (RecordedLane.Event event : lane.events()) {
      String id = lane.day() + "/" + event.id();
      List<ClusterStatus> failing =
          statuses.stream()
              .filter(one ->
                  one.at().getEpochSecond() >= event.start()
                      && one.at().getEpochSecond() < event.repair())
              .filter(one -> !one.rating().isHealthy())
              .toList();
      if (REASONS.containsKey(id)) {
        softly
            .assertThat(sentences(failing.get(failing.size() - 1), source).get(0))
            .as(id)
            .contains(REASONS.get(id));
      }
      if (SINGLE_CAUSES.containsKey(id)) {
        softly
            .assertThat(failing)
            .as(id)
            .isNotEmpty()
            .map(one -> sentences(one, source))
            .allSatisfy(causes ->
                assertThat(causes).singleElement().asString().contains(SINGLE_CAUSES.get(id)));
      }
    }
  }

  private static List<String> sentences(ClusterStatus status, PrometheusSource source) {
    return status.withReasons(asAt(status.at(), source)).causes().stream()
        .map(Cause::sentence)
        .toList();
  }

  private static SampleSource asAt(Instant at, PrometheusSource source) {
    return queries -> source.range(at, at, INTERVAL).snapshots(queries).findFirst().orElseThrow();
  }

  static ServerProcess serve(RecordedLane lane, Path folder)
      throws IOException, InterruptedException {
    Path prometheus = Generation.CURRENT.prometheus();
    Recordings.unpack(lane.file(), folder);
    return ServerProcess.startPrometheus(
        prometheus, "", folder, ServerProcess.freePort(), Recordings.RETENTION);
  }

  /** Takes the steps of {@code panopticon init}, with the calm moment as the present. */
  static Cluster draft(String day, Instant calm, PrometheusSource source, Path folder)
      throws Exception {
    SampleSource then = asAt(calm, source);
    ClusterDraft first = ClusterDraft.of(day, then, Map.of());
    Cluster loaded = load(first, folder);
    Cluster fitted = load(first.fittedTo(loaded, then.fetch(loaded.queries())), folder);
    assertThat(RuleFiles.lint(folder.resolve("cluster.yaml"), Map.of(), LocalDate.EPOCH))
        .as("the warnings about what init writes")
        .isEmpty();
    return fitted;
  }

  private static Cluster load(ClusterDraft draft, Path folder) throws IOException {
    return RuleFiles.load(Files.writeString(folder.resolve("cluster.yaml"), draft.text()));
  }

  static List<Round> watch(
      RecordedLane lane, Cluster cluster, Instant first, PrometheusSource source) {
    return new LaneReplay(lane, first, source).watch(cluster);
  }
}
