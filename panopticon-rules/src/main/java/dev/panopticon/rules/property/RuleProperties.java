package dev.panopticon.rules.property;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.rules.property.RuleProperty.Evaluation;
import dev.panopticon.rules.property.RuleProperty.Evaluation.EvaluationFailure;
import dev.panopticon.rules.property.RuleProperty.Situation;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Ready-made property tests for rules. Each is a single method call that throws an {@link
 * AssertionError} if the property does not hold.
 *
 * <p>{@link #checkLostMajority} tests that a component is critical when half or more of its hosts
 * fail. {@link #checkSurvivesAnyNodeLoss} tests that one failed host is at most a warning. {@link
 * #checkVanishedMetrics} tests that a missing metric is noticed. All three are useful for any
 * rules.
 *
 * <p>{@link #check} tests that the rules behave consistently. It is meant for rules with conditions
 * written in Java, because rules loaded from files always pass. It generates snapshots (sets of
 * query results) and verifies these properties:
 *
 * <ol>
 *   <li>Every snapshot can be evaluated without an exception.
 *   <li>Evaluating the same snapshot again gives the same status.
 *   <li>The order of samples does not matter.
 *   <li>Without samples, neither the cluster nor any check is healthy. Checks that expect no
 *       instances ({@code voters: 0}) are exempt.
 *   <li>A check whose query fails is rated unknown or critical. The exception is a check whose
 *       {@code at-most} setting allows nothing worse than warning.
 *   <li>No rating improves when an instance stops reporting. The exception is a check whose rules
 *       give a missing instance a better rating than the instance had while it reported.
 *   <li>When the rating of an instance improves, no check, component or cluster gets a worse
 *       rating.
 * </ol>
 *
 * <p>From best to worst, the ratings are healthy, warning, unknown and critical.
 *
 * <p>Properties 6 and 7 leave out two features that break them on purpose:
 *
 * <ul>
 *   <li>Checks that need exactly one healthy instance, such as one leader ({@code combine: {
 *       exactly: 1 }}), are skipped. For them, a second healthy instance is a fault.
 *   <li>Faults are not downgraded. Normally, a fault counts for less while the components that
 *       depend on the faulty one still serve requests. This applies to a failed exporter and, with
 *       {@code downgrade-unneeded} in the cluster file, to an optional component such as a cache.
 *       When the requests stop, the fault counts in full again, although no instance got worse.
 * </ul>
 */
public final class RuleProperties {
  private static final int SNAPSHOTS = 1_000;
  private static final int MAX_TRIALS = 2;
  private static final long SEED = 1;
  private static final String TOTAL = "every snapshot has a status";
  private static final String AT_TIMES = "but not every time: the result changes from run to run";

  private final SimulatedCluster cluster;
  private final List<SimulatedCheck> checks;
  private final Evaluation evaluation;

  private RuleProperties(Cluster cluster, Evaluation evaluation) {
    this.cluster = SimulatedCluster.of(cluster);
    this.checks = this.cluster.checks();
    this.evaluation = evaluation;
  }

  /**
   * Tests that the cluster's rules behave consistently, for example that the order of samples does
   * not matter. The class description lists all properties. They are tested on 1,000 generated
   * snapshots (sets of query results). The snapshots are like those of {@link Snapshots#of}, and
   * are the same on every run.
   *
   * @throws AssertionError if a property does not hold; the message names the property and shows
   *     the smallest counterexample found, with the explanation of its status
   */
  public static void check(Cluster cluster) {
    check(cluster, SNAPSHOTS);
  }

  /**
   * Checks that a component is rated critical whenever half or more of its hosts fail.
   *
   * <p>The test covers clusters of 3 to 7 hosts. For each size, it generates healthy samples. It
   * then tries every possible set of half or more of the hosts. It simulates their failure by
   * removing their samples, with {@link dev.panopticon.core.insight.WhatIf#without}.
   *
   * @param component the id of the component, or of a family for all its members. A family that has
   *     not been discovered gets invented members
   * @param clusterOfSize loads the cluster with the given number of hosts; called once for each
   *     size
   * @throws AssertionError if the component is not critical after such a failure, or is already
   *     critical before any host fails. The message names the failed hosts and explains the status.
   */
  public static void checkLostMajority(String component, IntFunction<Cluster> clusterOfSize) {
    LostMajority.check(component, clusterOfSize);
  }

  /**
   * Checks that a cluster is at most a warning after the loss of any one node of a recording.
   *
   * @param recording the query results of the healthy cluster, as for {@link Snapshots#near}
   * @param components the ids of the components or families that must survive; none for the whole
   *     cluster
   * @throws AssertionError if a loss makes the rating critical or unknown; the message names the
   *     node
   * @throws IllegalArgumentException if the recording has no nodes, or is not that of a working
   *     cluster
   */
  public static void checkSurvivesAnyNodeLoss(
      Cluster cluster, Snapshot recording, String... components) {
    SingleLoss.check(Recording.of(cluster, recording), List.of(components));
  }

  /**
   * Checks that a metric which vanishes is not healthy, as when a new version renames it. For each
   * metric that the source has, the queries run without it. At least one check that reads the
   * metric must then be worse than healthy.
   *
   * @param source the series of a working cluster, such as the {@code source()} of a rule test with
   *     {@code series}, or a Prometheus server
   * @param optional the metrics that a working cluster may lack, such as a counter that appears
   *     with the first error
   * @throws AssertionError if the loss of a metric goes unnoticed; the message names each such
   *     metric and the checks that read it
   * @throws IllegalArgumentException if the source is not that of a working cluster, or cannot run
   *     the queries
   */
  public static void checkVanishedMetrics(
      Cluster cluster, SampleSource source, String... optional) {
    VanishedMetrics.check(cluster, source, List.of(optional));
  }

  static void check(Cluster cluster, Evaluation evaluation, List<RuleProperty> properties) {
    new RuleProperties(cluster, evaluation).check(properties, SNAPSHOTS);
  }

  /** Checks the built-in properties on another number of snapshots. */
  static void check(Cluster cluster, int snapshots) {
    new RuleProperties(cluster, new Evaluation(cluster::evaluate))
        .check(RuleProperty.all(), snapshots);
  }

  private void check(List<RuleProperty> properties, int snapshots) {
    SnapshotGenerator generator = new SnapshotGenerator(cluster);
    Random random = new Random(SEED);
    for (int i = 0; i < snapshots; i++) {
      Snapshot snapshot = generator.generate(random).snapshot();
      try {
        check(snapshot, properties, random);
      } catch (EvaluationFailure thrown) {
        Snapshot smallest =
            smallest(thrown.snapshot(), other -> evaluationFailure(other).isPresent());
        throw new AssertionError(
            report(TOTAL, evaluationFailure(smallest).orElse(AT_TIMES), smallest, "none\n"),
            thrown.getCause());
      }
    }
  }

  private void check(Snapshot snapshot, List<RuleProperty> properties, Random random) {
    Situation situation = Situation.of(checks, evaluation, snapshot);
    var _ = situation.status().explain();
    for (RuleProperty property : properties) {
      List<Supplier<Optional<String>>> trials = new ArrayList<>(property.trials().apply(situation));
      Collections.shuffle(trials, random);
      if (trials.stream().limit(MAX_TRIALS).anyMatch(trial -> trial.get().isPresent())) {
        Snapshot smallest = smallest(snapshot, other -> broken(property, other).isPresent());
        String how = broken(property, smallest).orElse(AT_TIMES);
        throw new AssertionError(
            report(property.claim(), how, smallest, evaluation.explanation(smallest)));
      }
    }
  }

  private Optional<String> evaluationFailure(Snapshot snapshot) {
    try {
      var _ = evaluation.explanation(snapshot);
      return Optional.empty();
    } catch (EvaluationFailure thrown) {
      return Optional.ofNullable(thrown.getMessage());
    }
  }

  /** A snapshot without a status breaks another property. */
  private Optional<String> broken(RuleProperty property, Snapshot snapshot) {
    try {
      return property.trials().apply(Situation.of(checks, evaluation, snapshot)).stream()
          .flatMap(trial -> trial.get().stream())
          .findFirst();
    } catch (EvaluationFailure another) {
      return Optional.empty();
    }
  }

  private static Snapshot smallest(Snapshot falsified, Predicate<Snapshot> isFalsified) {
    Snapshot smallest = falsified;
    Optional<Snapshot> smaller = Optional.of(falsified);
    while (smaller.isPresent()) {
      smallest = smaller.get();
      smaller = SnapshotEdits.shrink(smallest).filter(isFalsified).findFirst();
    }
    return smallest;
  }

  private static String report(String claim, String how, Snapshot snapshot, String explanation) {
    return """
    falsified: %s
    %s
    the smallest snapshot that was found:
    %sits explanation:
    %s\
    """
        .formatted(claim, how, SnapshotEdits.print(snapshot), explanation);
  }
}
