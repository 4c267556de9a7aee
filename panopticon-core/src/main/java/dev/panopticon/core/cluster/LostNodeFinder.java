package dev.panopticon.core.cluster;

import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.evidence.Signs;
import dev.panopticon.core.node.Nodes;
import dev.panopticon.core.rating.Combination;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.rating.Vote;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Finds the faults in effect that the lost nodes of a status explain. */
final class LostNodeFinder {
  private final ClusterStatus status;
  private final Nodes nodes;
  private final StrandedWorkloads workloads;
  private final NodeOutages outages;

  /** One lost node. The lists mean the same as those of a {@link Cause}. */
  record Loss(
      String node,
      Rating rating,
      List<String> components,
      List<String> affected,
      List<String> explains) {}

  private LostNodeFinder(ClusterStatus status) {
    this.status = status;
    this.nodes = status.nodes();
    this.workloads = new StrandedWorkloads(status);
    this.outages = new NodeOutages(status, workloads);
  }

  static List<Loss> find(ClusterStatus status) {
    List<CheckStatus> troubled =
        status.components().stream().flatMap(component -> component.troubled().stream()).toList();
    boolean isAnswered = troubled.stream().allMatch(c -> Signs.isOwn(c) || !c.check().isUp());
    return troubled.isEmpty() || !isAnswered ? List.of() : new LostNodeFinder(status).find();
  }

  private List<Loss> find() {
    Map<ComponentStatus, List<CheckStatus>> explained = new HashMap<>();
    Map<String, Map<ComponentStatus, List<CheckStatus>>> byNode = new TreeMap<>();
    for (ComponentStatus component : status.components()) {
      Set<String> missed = new HashSet<>(outages.nodesBehindEnded(component));
      for (CheckStatus check : component.troubled()) {
        missed.addAll(nodes.missedBy(check));
        missed.addAll(nodesBehind(check, component));
      }
      missed.removeIf(node -> nodes.pods().containsKey(node));
      for (String node : missed) {
        byNode
            .computeIfAbsent(node, key -> new LinkedHashMap<>())
            .put(component, explained.computeIfAbsent(component, this::explained));
      }
    }
    return byNode.entrySet().stream()
        .map(node -> lostNode(node.getKey(), node.getValue()))
        .sorted(Comparator.comparing(Loss::rating).reversed())
        .toList();
  }

  /** Returns the checks of a component that fail only because of its lost nodes, worst first. */
  private List<CheckStatus> explained(ComponentStatus component) {
    boolean isAllLost =
        component.checks().stream()
            .allMatch(check -> nodes.of(check).stream().allMatch(this::isLostMachine));
    // A proxy has its own names for the instances that it misses.
    Rating ofScrapes =
        component.checks().stream()
            .map(CheckStatus::measured)
            .filter(check -> check.check().isUp() && isExplained(check))
            .map(CheckStatus::rating)
            .reduce(Rating.HEALTHY, Rating::worst);
    Predicate<CheckStatus> isSeenByProxy =
        check ->
            Signs.isOwn(check)
                && component.component().position().isOfProxy(check.check())
                && !check.rating().isWorseThan(ofScrapes);
    // A platform counts its nodes and leaders once, so no vote names the node that it misses.
    // Once it has lost its quorum, the remaining instances fail too.
    Predicate<CheckStatus> isCountOfPlatform =
        check ->
            Signs.isOwn(check)
                && !check.rating().isWorseThan(ofScrapes)
                && NodeOutages.isOfPlatform(check.check(), component.component())
                && (ofScrapes == Rating.CRITICAL || NodeOutages.hasOneAnswer(check.check()));
    return component.troubled().stream()
        .filter(
            isSeenByProxy
                .or(isCountOfPlatform)
                .or(check -> !nodesBehind(check, component).isEmpty())
                .or(c ->
                    c.evidence() == CheckStatus.Evidence.UNPROVED ? isAllLost : isExplained(c)))
        .toList();
  }

  /** Returns the nodes that explain a check in which they have no vote. */
  private Set<String> nodesBehind(CheckStatus check, ComponentStatus component) {
    Set<String> withPods = workloads.nodesBehind(check, component);
    return withPods.isEmpty() ? outages.nodesBehind(check, component) : withPods;
  }

  private boolean isLostMachine(String node) {
    return nodes.lost().contains(node) && !nodes.pods().containsKey(node);
  }

  private boolean isExplained(CheckStatus check) {
    if (check.votes().isEmpty() || nodes.unnamedLost(check).size() < Nodes.unnamed(check)) {
      return false;
    }
    // The others count the lost node no more, or follow a leader that is still there.
    boolean areBadVotesExpected =
        check.check().countsNodes().isPresent()
            || (check.check().combination() instanceof Combination.Exactly exactly
                && check.votes().get().healthy() == exactly.count());
    boolean isSplit =
        check.check().combination() instanceof Combination.Exactly exactly
            && check.votes().get().healthy() > exactly.count();
    return !isSplit
        && (areBadVotesExpected || !nodes.missedBy(check).isEmpty())
        && check.voters().stream()
            .filter(voter -> voter.vote() != Vote.HEALTHY)
            .filter(voter -> !isLostMachine(nodes.of(voter)))
            .allMatch(voter -> areBadVotesExpected && voter.vote() != Vote.SILENT);
  }

  /** The failed requests of a proxy may have a cause behind it, and are then not its own. */
  private boolean isOnlyLostProxy(ComponentStatus component, List<CheckStatus> explained) {
    return component.component().position().isEntrance()
        && component.role() == Role.ROOT_CAUSE
        && status.diagnosis().decidingFaults(component.component().id()).stream()
            .allMatch(fault -> fault.check() != null && explained.contains(fault.check()));
  }

  private Loss lostNode(String node, Map<ComponentStatus, List<CheckStatus>> faults) {
    Map<String, Rating> own = new LinkedHashMap<>();
    List<String> explains = new ArrayList<>();
    faults.forEach((component, checks) -> {
      String id = component.component().id();
      Rating otherwise =
          component.troubled().isEmpty() ? status.diagnosis().blamedRating(id) : Rating.WARNING;
      own.put(id, checks.isEmpty() ? otherwise : checks.get(0).rating());
      if (checks.size() == component.troubled().stream().filter(Signs::isOwn).count()
          || isOnlyLostProxy(component, checks)) {
        explains.add(id);
      }
    });
    List<String> affected =
        status.cluster().ratings(own).components().entrySet().stream()
            .filter(rated -> !rated.getValue().isHealthy() && !own.containsKey(rated.getKey()))
            .map(Map.Entry::getKey)
            .toList();
    return new Loss(
        node, Collections.max(own.values()), List.copyOf(own.keySet()), affected, explains);
  }
}
