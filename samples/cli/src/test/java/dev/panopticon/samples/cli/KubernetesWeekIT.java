package dev.panopticon.samples.cli;

import static dev.panopticon.samples.cli.SimulatedKubernetes.PROGRAMME;
import static dev.panopticon.samples.cli.SimulatedKubernetes.SCRAPE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.cluster.Cause;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.watch.Timeline;
import dev.panopticon.prometheus.PrometheusSource;
import dev.panopticon.rules.RuleFiles;
import dev.panopticon.rules.draft.ClusterDraft;
import dev.panopticon.rules.draft.DraftException;
import dev.panopticon.samples.cli.SimulatedKubernetes.Span;
import dev.panopticon.samples.lab.ServerProcess;
import dev.panopticon.testing.Generation;
import dev.panopticon.testing.TestSize;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/**
 * Watches {@link SimulatedKubernetes} in a real Prometheus, with the file that {@code init} writes
 * at the start. A long run has a week, a full run a day, and a quick one the programme once.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class KubernetesWeekIT {
  private static final int RECOVERY_MINUTES = 10;

  /** The status in effect at a minute of the programme. */
  private record Seen(double minute, Rating rating, List<String> causes, String text) {}

  private final List<Seen> rounds = new ArrayList<>();
  private Path file;
  private int programmes;

  @BeforeAll
  void watch(@TempDir Path folder) throws IOException, InterruptedException, DraftException {
    programmes =
        switch (TestSize.current()) {
          case QUICK -> 1;
          case FULL -> 3;
          case LONG -> 21;
        };
    Instant end = Instant.now().truncatedTo(ChronoUnit.HOURS).minus(Duration.ofHours(1));
    Instant start = end.minus(PROGRAMME.multipliedBy(programmes));
    Instant calm = start.plus(Duration.ofMinutes(20));
    try (ServerProcess prometheus =
            ServerProcess.startPrometheus(
                Generation.CURRENT.prometheus(),
                "{}\n",
                folder,
                ServerProcess.freePort(),
                "--web.enable-remote-write-receiver");
        PrometheusSource source =
            PrometheusSource.at(prometheus.uri()).withDeadline(Duration.ofMinutes(5))) {
      new SimulatedKubernetes().write(start, end, prometheus.uri());
      SampleSource past =
          queries -> source.range(calm, calm, SCRAPE).snapshots(queries).findFirst().orElseThrow();
      RecordedSite.record("kubernetes-week", past, Map.of());
      ClusterDraft draft = ClusterDraft.of("week", past, Map.of());
      Cluster first = RuleFiles.parse("cluster.yaml", draft.text(), Map.of());
      String text = draft.fittedTo(first, past.fetch(first.queries())).text();
      file = Files.writeString(folder.resolve("cluster.yaml"), text);
      Cluster cluster = RuleFiles.load(file);
      Timeline unused =
          Timeline.discovering(
              cluster,
              source.range(calm, end.minus(SCRAPE), SCRAPE)::snapshots,
              source.range(calm, end, SCRAPE)::snapshot,
              SCRAPE,
              round -> {
                ClusterStatus status = round.status();
                List<Cause> causes = status.causes();
                rounds.add(
                    new Seen(
                        SimulatedKubernetes.minute(Duration.between(start, status.at())),
                        status.rating(),
                        causes.stream().map(Cause::id).toList(),
                        causes.stream().map(Cause::sentence).toList().toString()));
              });
    }
  }

  @Test
  void file_hasNoProblems() {
    assertThat(RuleFiles.check(file)).isEmpty();
  }

  @Test
  void everydayChanges_raiseNoAlarm() {
    List<Span> faults =
        List.of(
            SimulatedKubernetes.DEAD_NODE,
            SimulatedKubernetes.SHOP_CRASHES,
            SimulatedKubernetes.DNS_CRASHES,
            SimulatedKubernetes.NO_STATE,
            SimulatedKubernetes.NO_TARGET,
            SimulatedKubernetes.NO_EXPORTER,
            SimulatedKubernetes.NO_KUBELET,
            SimulatedKubernetes.OVERDUE_NODE,
            SimulatedKubernetes.NO_NODES,
            SimulatedKubernetes.POD_ON_CORDONED_NODE);
    List<Seen> sound = new ArrayList<>(rounds);
    sound.removeIf(one -> faults.stream().anyMatch(span -> withRecovery(span).has(one.minute())));

    assertThat(sound).hasSizeGreaterThan(420 * programmes);
    assertThat(sound).filteredOn(one -> !one.rating().isHealthy()).isEmpty();
  }

  @Test
  void deadNode_alsoOnceItIsCordoned_isOneCause() {
    assertOneCause(SimulatedKubernetes.DEAD_NODE, Cause.NODES, Rating.WARNING);
  }

  @Test
  void cordonedNode_thatDoesNotComeBack_isOneCause() {
    assertOneCause(SimulatedKubernetes.OVERDUE_NODE, Cause.NODES, Rating.WARNING);
  }

  @Test
  void podThatFails_onACordonedNodeThatWorks_isAWarning() {
    assertOneCause(SimulatedKubernetes.POD_ON_CORDONED_NODE, "shop", Rating.WARNING);
  }

  @Test
  void allNodesVanish_isAnOutage() {
    assertThat(during(established(SimulatedKubernetes.NO_NODES)))
        .isNotEmpty()
        .allSatisfy(one -> assertThat(one.rating()).isEqualTo(Rating.CRITICAL));
  }

  @Test
  void crashingDeployment_isOneCause() {
    assertOneCause(SimulatedKubernetes.SHOP_CRASHES, "shop", Rating.CRITICAL);
  }

  @Test
  void crashingDns_explainsTheFailedRequests() {
    assertOneCause(SimulatedKubernetes.DNS_CRASHES, "coredns", Rating.CRITICAL);
  }

  @Test
  void readyPodWithoutTarget_isUnknown() {
    assertAfter(6, SimulatedKubernetes.NO_TARGET, Rating.UNKNOWN, "reports");
  }

  @Test
  void nodeWithoutTarget_isAWarning() {
    assertAfter(6, SimulatedKubernetes.NO_EXPORTER, Rating.WARNING, "linux-host");
  }

  @Test
  void readyNodeWithoutKubeletTarget_isAWarning() {
    assertAfter(11, SimulatedKubernetes.NO_KUBELET, Rating.WARNING, "kubernetes");
  }

  private void assertAfter(int minutes, Span fault, Rating rating, String id) {
    assertThat(during(new Span(fault.from() + minutes, fault.to())))
        .isNotEmpty()
        .allSatisfy(one -> assertThat(one.rating()).isEqualTo(rating))
        .allSatisfy(one -> assertThat(one.causes()).containsExactly(id));
  }

  @Test
  void silentKubeStateMetrics_isOneCause() {
    assertAfter(5, SimulatedKubernetes.NO_STATE, Rating.UNKNOWN, "workloads");
  }

  private void assertOneCause(Span fault, String id, Rating rating) {
    assertThat(during(withRecovery(fault)))
        .filteredOn(one -> !List.of(id).containsAll(one.causes()))
        .isEmpty();
    assertThat(during(established(fault)))
        .isNotEmpty()
        .filteredOn(one -> one.rating() != rating || one.causes().isEmpty())
        .isEmpty();
  }

  private Stream<Seen> during(Span span) {
    return rounds.stream().filter(one -> span.has(one.minute()));
  }

  private static Span established(Span fault) {
    return new Span(fault.from() + 3, fault.to());
  }

  private static Span withRecovery(Span fault) {
    return new Span(fault.from(), fault.to() + RECOVERY_MINUTES);
  }
}
