package dev.panopticon.core.cluster;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.check.NodeMaintenance;
import dev.panopticon.core.internal.lazy.Memoized;
import dev.panopticon.core.internal.machine.HostNames;
import dev.panopticon.core.internal.machine.NodeSamples;
import dev.panopticon.core.internal.machine.UnreadyPods;
import dev.panopticon.core.node.DownInstances;
import dev.panopticon.core.node.Nodes;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Snapshot;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Takes the checks of a cluster from their votes to the ratings in effect. Each stage that revises
 * a status records its reason, which {@link CheckStatus#revisions()} returns.
 */
final class CheckStages {
  private final Change.Scenario scenario;
  private final Cluster cluster;
  private final HostNames hostNames;
  private final Supplier<NodeSamples> machines = new Memoized<>(this::readMachines);
  private final UnaryOperator<String> nodeName;

  CheckStages(Change.Scenario scenario) {
    this.scenario = with(scenario.cluster().corrected(scenario.snapshot()), scenario);
    this.cluster = scenario.cluster();
    this.hostNames = HostNames.in(scenario.snapshot(), cluster.coverage().machines());
    List<String> inMaintenance =
        scenario.maintenance().stream()
            .filter(window -> window.isActive(scenario.snapshot().at()))
            .map(NodeMaintenance::node)
            .toList();
    this.nodeName =
        inMaintenance.isEmpty() ? UnaryOperator.identity() : machines.get().naming(inMaintenance);
  }

  private static Change.Scenario with(Snapshot snapshot, Change.Scenario scenario) {
    return new Change.Scenario(
        scenario.cluster(), snapshot, scenario.given(), scenario.remarks(), scenario.maintenance());
  }

  /**
   * Runs all stages.
   *
   * @param isHypothetical whether what-if changes were applied, so that silence means a real loss
   * @param inEffect the stages that need the memory of a tracker
   */
  ClusterEvaluator run(
      boolean isHypothetical, BiFunction<Component, CheckStatus, CheckStatus> inEffect) {
    // The vote, then 1. partial answers and 2. maintenance. Each replica goes through these alone.
    Map<String, List<CheckStatus>> checks = new LinkedHashMap<>();
    cluster.components().forEach(one -> checks.put(one.id(), isGiven(one) ? List.of() : rate(one)));
    List<List<CheckStatus>> measured = List.copyOf(checks.values());
    Supplier<Nodes> nodes =
        new Memoized<>(() -> new Nodes(machines.get(), cluster.hostLabel(), measured));
    if (!isHypothetical) {
      Optional<Snapshot> unanswered =
          new UnreachableSite(cluster, checks, nodes).withoutAnswers(scenario.snapshot());
      if (unanswered.isPresent()) {
        return new CheckStages(with(unanswered.get(), scenario)).run(false, inEffect);
      }
      // 3. An instance that is down votes once, and a lost node runs no container.
      checks.replaceAll((id, own) -> DownInstances.withLostContainers(own, nodes));
      checks.replaceAll((id, own) -> DownInstances.countedOnce(own, nodes));
      // 4. A failed exporter is no outage if there is a witness.
      checks.putAll(Blindness.find(cluster, scenario.snapshot(), checks, nodes));
    }
    // 5. A proxy rates no backend worse than its service does.
    checks.replaceAll(new OwnedBackends(cluster, Map.copyOf(checks))::revise);
    // 6. Votes are kept until new requests change them, and 7. hold times delay the rating.
    for (Component component : cluster.components()) {
      checks.computeIfPresent(
          component.id(),
          (same, rated) -> rated.stream().map(check -> inEffect.apply(component, check)).toList());
    }
    return new ClusterEvaluator(scenario, checks, Map.of(), Map.of(), isHypothetical, nodes);
  }

  private boolean isGiven(Component component) {
    return scenario.given().containsKey(component.id());
  }

  private NodeSamples readMachines() {
    List<Query> queries = new ArrayList<>();
    Set<String> declared = new HashSet<>();
    for (Component component : cluster.components()) {
      for (Check check : isGiven(component) ? List.<Check>of() : component.checks()) {
        queries.addAll(check.queries());
        declared.addAll(check.voters().names());
      }
    }
    return new NodeSamples(
        scenario.snapshot(),
        queries,
        cluster.hostLabel(),
        declared,
        UnreadyPods.in(scenario.snapshot(), cluster.coverage().pods()),
        hostNames);
  }

  private List<CheckStatus> rate(Component component) {
    try {
      return rate(component.checks());
    } catch (RuntimeException thrown) {
      component.checks().forEach(check -> rethrowWithCheckName(component, check));
      throw thrown;
    }
  }

  private List<CheckStatus> rate(List<Check> checks) {
    return Check.rateAll(
        checks,
        scenario.snapshot(),
        cluster.hostLabel(),
        scenario.maintenance(),
        nodeName,
        hostNames.shown());
  }

  /**
   * Rates a check alone, to name it if a condition in it throws: checks do not know their
   * component.
   */
  private void rethrowWithCheckName(Component component, Check check) {
    try {
      var _ = rate(List.of(check));
    } catch (RuntimeException thrown) {
      throw new IllegalStateException(
          "the check '%s/%s' cannot be rated, a condition throws %s"
              .formatted(component.id(), check.id(), thrown),
          thrown);
    }
  }
}
