package dev.panopticon.core.internal.incident;

import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.cluster.Cause;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.ComponentStatus;
import dev.panopticon.core.cluster.Fault;
import dev.panopticon.core.cluster.RootCause;
import dev.panopticon.core.evidence.Kind;
import dev.panopticon.core.evidence.Position;
import dev.panopticon.core.evidence.Signs;
import dev.panopticon.core.incident.Failure.Place;
import dev.panopticon.core.insight.LostNode;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.rating.Vote;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Looks up what the diagnosis of one round says about a place. */
final class Blame {

  /** The loss of more nodes is not a fault of these nodes, and would make a long label. */
  private static final int MAX_NODES = 10;

  private final Observation round;
  private final ClusterStatus status;
  private final List<LostNode> lost;
  private final Map<String, Cause> causes = new HashMap<>();
  private final Map<Place, List<String>> roots = new HashMap<>();

  Blame(Observation round) {
    this.round = round;
    status = round.status;
    // After a gap, a hold time can keep a check unanswered, which would hide all lost nodes.
    lost = LostNode.in(round.isSourceFailing() ? round.measured() : status);
    status.causes().stream()
        .filter(cause -> !cause.isNodes())
        .forEach(cause -> cause.roots().forEach(root -> causes.put(root.id(), cause)));
  }

  /** Returns the other components that are the root causes of a failure; none if it is one. */
  List<String> roots(Place place) {
    return roots.computeIfAbsent(place, this::findRoots);
  }

  private List<String> findRoots(Place place) {
    String id = place.component();
    Stream<String> found =
        place.check().isEmpty()
            ? status.rootCauses().stream()
                .filter(one -> one.takesDown().contains(id))
                .map(RootCause::id)
            : round.check(place).stream()
                .flatMap(one -> status.component(id).orElseThrow().explainedBy(one).stream());
    return found.filter(root -> !root.equals(id) && !root.equals(RootCause.SOURCE)).toList();
  }

  boolean isSymptom(Place place) {
    return place.nodes().isEmpty() && !roots(place).isEmpty();
  }

  /** Returns the root causes of a failure, or else its own component. */
  List<String> origins(Place place) {
    return isSymptom(place) ? roots(place) : List.of(place.component());
  }

  /** Returns the id of the cause that an incident for this failure has. */
  String causeId(Place place) {
    return place.nodes().isEmpty() ? origins(place).get(0) : Cause.NODES;
  }

  /** A symptom that returns for another reason does not continue its old incident. */
  boolean hasSameCause(Place place, TrackedFailure earlier) {
    TrackedIncident incident = Objects.requireNonNull(earlier.incident);
    return incident.cause.equals(causeId(place))
        || incident.failures.stream()
            .map(TrackedFailure::component)
            .anyMatch(id -> roots(place).contains(id) && !hasBrokenSince(id, earlier));
  }

  /** A service that only suffered in an incident may have got a fault of its own in a pause. */
  private boolean hasBrokenSince(String root, TrackedFailure paused) {
    Instant passingSince = paused.lasts() ? paused.passingSince(round) : paused.changedAt;
    return !root.equals(Objects.requireNonNull(paused.incident).cause)
        && paused.incident.announced(root).stream().noneMatch(TrackedFailure::isFailing)
        && status
            .component(root)
            .flatMap(ComponentStatus::since)
            .filter(passingSince::isBefore)
            .isPresent();
  }

  /** Returns the pause from which a failure at a place has not returned, but is a new one. */
  Duration longestPause(Place place) {
    return isSymptom(place) ? Times.LINGER : Times.MAX_PAUSE;
  }

  /** Returns the cause that a root cause is, or is part of, unless that is a lost node. */
  Optional<Cause> cause(String root) {
    return Optional.ofNullable(causes.get(root));
  }

  /** Returns the components that fail for the same reason as a root cause, including its own. */
  Set<String> peers(Place place) {
    Set<String> peers = new HashSet<>(Set.of(place.component()));
    cause(place.component()).map(Cause::components).ifPresent(peers::addAll);
    lost.stream()
        .filter(one -> place.nodes().contains(one.node()))
        .forEach(one -> peers.addAll(one.explains()));
    return peers;
  }

  /** Returns the components that a written dependency or a proxy's route ties a failure to. */
  List<String> facts(Place place) {
    List<String> tied = new ArrayList<>(roots(place));
    if (tied.isEmpty() || place.check().isEmpty()) {
      return tied;
    }
    tied.retainAll(
        round.fault(place).stream()
            .flatMap(fault -> fault.causes().stream())
            .filter(cause -> !cause.isGuess())
            .map(Fault.Cause::component)
            .toList());
    if (isObserver(place)) {
      status.components().stream()
          .filter(service -> isRoutedTo(service, place))
          .forEach(service -> tied.add(service.component().id()));
    }
    return tied;
  }

  /**
   * A service has copies of the checks of its proxy or probe, whose voters are its own backends. A
   * check without copies, such as that of a frontend, follows the services while only one target
   * fails it.
   */
  private boolean isRoutedTo(ComponentStatus service, Place proxy) {
    String copy = Position.Proxy.copyId(proxy.component(), proxy.check());
    Optional<CheckStatus> own =
        service.checks().stream().filter(check -> check.check().id().equals(copy)).findFirst();
    if (own.isPresent()) {
      return !own.get().measured().rating().isHealthy()
          && (proxy.target().isEmpty() || round.voter(own.get(), proxy.target()).isPresent());
    }
    return kind(proxy) == Kind.PROXY
        && service.component().position().isBehind(proxy.component())
        && (roots(proxy).contains(service.component().id())
            || !Collections.disjoint(roots(proxy), service.explainedBy()))
        && round.check(proxy).filter(check -> Signs.votes(check).critical() <= 1).isPresent();
  }

  /** Returns whether the service of a failing backend still waits for its hold time. */
  boolean isHeldByService(Place proxy) {
    String copy = Position.Proxy.copyId(proxy.component(), proxy.check());
    return status.components().stream()
        .flatMap(service -> service.checks().stream())
        .filter(check -> check.check().id().equals(copy))
        .filter(check -> check.measured().rating().isWorseThan(check.rating()))
        .anyMatch(check -> round.voter(check, proxy.target()).isPresent());
  }

  /** Returns whether a place is a proxy or probe, which sees the failures of services. */
  boolean isObserver(Place place) {
    return kind(place) == Kind.PROXY || kind(place) == Kind.PROBE;
  }

  Kind kind(Place place) {
    return status
        .cluster()
        .component(place.component())
        .map(one -> one.position().kind())
        .orElse(Kind.UNKNOWN);
  }

  /** Returns whether a repaired failure is still blamed for symptoms that take longer to end. */
  boolean hasLastingSymptoms(TrackedFailure failure) {
    String id = failure.component();
    return status.rootCauses().stream()
            .anyMatch(root -> root.id().equals(id) && !failure.severity.isWorseThan(root.rating()))
        && status.faults().stream()
            .flatMap(fault -> fault.causes().stream())
            .filter(
                cause -> cause.ended().isPresent() && !failure.severity.isWorseThan(cause.rating()))
            .anyMatch(cause ->
                cause.component().equals(id) && cause.check().equals(failure.place.check()));
  }

  /** Returns the lost nodes that explain a failure, without those in maintenance. */
  List<String> lostNodes(Place place, Rating severity) {
    String id = place.component();
    List<String> nodes =
        lost.stream()
            .filter(node ->
                node.explains().contains(id)
                    || (place.check().isEmpty() && node.affected().contains(id))
                    || (severity == Rating.WARNING
                        && node.components().contains(id)
                        && onlyReportsNodes(id)))
            .map(LostNode::node)
            .filter(node -> !round.ratings.nodesInMaintenance().containsKey(node))
            .sorted()
            .toList();
    return nodes.size() > MAX_NODES ? List.of() : nodes;
  }

  /** Returns as many of the lost nodes as a label can name, without those in maintenance. */
  List<String> firstLostNodes() {
    return lost.stream()
        .map(LostNode::node)
        .filter(node -> !round.ratings.nodesInMaintenance().containsKey(node))
        .limit(MAX_NODES)
        .sorted()
        .toList();
  }

  /** Returns the lost nodes that explain some components, which may still wait for a hold time. */
  List<String> lostNodesOf(List<String> components) {
    return lost.stream()
        .filter(node -> !Collections.disjoint(node.explains(), components))
        .map(LostNode::node)
        .toList();
  }

  /** Kubernetes reports a lost node without having a target on it, and warns about its pods too. */
  private boolean onlyReportsNodes(String component) {
    ComponentStatus own = status.component(component).orElseThrow();
    Predicate<CheckStatus> missesNode = check -> !status.nodes().missedBy(check).isEmpty();
    Predicate<CheckStatus> isOfTargets = check -> Signs.isLiveness(check.check());
    return own.troubled().stream().noneMatch(missesNode.and(isOfTargets))
        && own.checks().stream()
            .map(CheckStatus::measured)
            .anyMatch(missesNode.and(isOfTargets.negate()));
  }

  /** Returns whether the lost nodes of a failure are back, and pass its check. */
  boolean areNodesBack(Place place) {
    return !place.nodes().isEmpty()
        && lost.stream().noneMatch(one -> place.nodes().contains(one.node()))
        && round.check(place).filter(one -> one.check().countsNodes().isEmpty()).isPresent()
        && nodes(place, /* isHealthy= */ true).containsAll(place.nodes())
        && Collections.disjoint(nodes(place, /* isHealthy= */ false), place.nodes());
  }

  /** Returns whether a check fails on a node that has lost some targets, and may lose the rest. */
  boolean mayLoseNode(Place place) {
    return place.nodes().isEmpty()
        && nodes(place, /* isHealthy= */ false).stream()
            .anyMatch(node ->
                status.nodes().answering().contains(node) && status.nodes().isPartlyDown(node));
  }

  private Set<String> nodes(Place place, boolean isHealthy) {
    return round.check(place).stream()
        .flatMap(check -> check.voters().stream())
        .filter(voter -> (voter.vote() == Vote.HEALTHY) == isHealthy)
        .map(status.nodes()::of)
        .collect(Collectors.toSet());
  }
}
