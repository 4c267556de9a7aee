package dev.panopticon.core.internal.incident;

import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.cluster.ComponentStatus;
import dev.panopticon.core.evidence.Signs;
import dev.panopticon.core.incident.Failure.Place;
import dev.panopticon.core.incident.Failure.State;
import dev.panopticon.core.rating.Rating;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Pages the team that owns a lost node when that node has paged another team. One node of many is
 * only a warning in the owner's checks, so the failure has no check. It lasts as long as the
 * outages that it stands for.
 */
public final class NodeOwners {
  private final Observation round;
  private final Blame blame;
  private final List<TrackedIncident> incidents;

  private record Due(String owner, Rating severity) {}

  NodeOwners(Observation round, Blame blame, List<TrackedIncident> incidents) {
    this.round = round;
    this.blame = blame;
    this.incidents = incidents;
  }

  /** Returns whether a place is that of an owner, whose target is the first of its lost nodes. */
  public static boolean isOfOwner(Place place) {
    return place.check().isEmpty() && !place.target().isEmpty();
  }

  /** Returns the failures of the owners that have yet to hear of an outage. */
  List<TrackedFailure> newFailures() {
    Map<Due, List<String>> byOwner = new LinkedHashMap<>();
    for (String node : blame.firstLostNodes()) {
      due(node).ifPresent(due -> byOwner.computeIfAbsent(due, any -> new ArrayList<>()).add(node));
    }
    List<TrackedFailure> failures = new ArrayList<>();
    byOwner.forEach((due, nodes) -> {
      Place place = TrackedFailure.placeWith(round.place(due.owner(), "", ""), nodes.get(0), nodes);
      Instant since =
          Collections.min(outages(nodes, due.severity()).map(one -> one.since).toList());
      failures.add(TrackedFailure.open(place, due.severity(), since, round.at));
    });
    return failures;
  }

  /** A milder fault counts only for a node that is cut off, which no check of its owner sees. */
  private Optional<Due> due(String node) {
    Rating least = round.status.nodes().isCutOff(node) ? Rating.WARNING : Rating.CRITICAL;
    return outages(List.of(node), least)
        .filter(TrackedFailure::isFailing)
        .map(one -> one.severity)
        .reduce(Rating::worst)
        .flatMap(worst -> owner(node).map(id -> new Due(id, limited(worst, id))))
        .filter(due -> !least.isWorseThan(due.severity()) && !hasFailure(node, due.severity()))
        .filter(due ->
            outages(List.of(node), due.severity())
                .noneMatch(one -> isSameTeam(one.component(), due.owner())));
  }

  private Rating limited(Rating severity, String owner) {
    return round.pages(round.place(owner, "", "")) ? severity : Rating.WARNING;
  }

  /** Returns the state of an owner's failure, once those of the other failures are known. */
  State state(TrackedFailure failure) {
    List<String> nodes = failure.place.nodes();
    boolean isHidden =
        round.isSourceFailing() && !nodes.stream().allMatch(round.status.nodes()::isBack);
    return outages(nodes, failure.severity)
        .map(one -> one.state)
        .min(Comparator.naturalOrder())
        .orElse(isHidden ? State.UNSEEN : State.OVER);
  }

  private Stream<TrackedFailure> lasting(Rating least) {
    return incidents.stream()
        .flatMap(TrackedIncident::lasting)
        .filter(one -> !least.isWorseThan(one.severity));
  }

  private boolean hasFailure(String node, Rating least) {
    return lasting(least).anyMatch(one -> isOfOwner(one.place) && one.place.nodes().contains(node));
  }

  /** An outage may have paged before its node was found. */
  private Stream<TrackedFailure> outages(List<String> nodes, Rating least) {
    return lasting(least)
        .filter(one -> one.isAnnounced() && !isOfOwner(one.place))
        .filter(one ->
            !Collections.disjoint(one.place.nodes(), nodes)
                || !Collections.disjoint(blame.lostNodesOf(blame.origins(one.place)), nodes));
  }

  private boolean isSameTeam(String one, String other) {
    return round.hasTeamOf(one, other) && round.hasTeamOf(/* component= */ other, /* other= */ one);
  }

  /** Returns the component of Kubernetes that lists a node, or else that of its machine. */
  private Optional<String> owner(String node) {
    Predicate<CheckStatus> hasVote =
        check ->
            round.status.nodes().of(check).contains(node)
                || round.status.nodes().missedBy(check).contains(node);
    List<ComponentStatus> all = round.status.components();
    return Stream.concat(
            all.stream()
                .filter(one ->
                    measured(one)
                        .filter(check -> Signs.ratesKubernetesNodes(check.check()))
                        .anyMatch(hasVote)),
            all.stream()
                .filter(one -> one.component().representsMachines())
                .filter(one -> measured(one).anyMatch(hasVote)))
        .map(ComponentStatus::component)
        .map(Component::id)
        .findFirst();
  }

  private static Stream<CheckStatus> measured(ComponentStatus component) {
    return component.checks().stream().map(CheckStatus::measured);
  }
}
