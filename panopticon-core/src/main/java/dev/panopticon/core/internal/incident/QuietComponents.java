package dev.panopticon.core.internal.incident;

import dev.panopticon.core.check.VoterStatus;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.cluster.ComponentStatus;
import dev.panopticon.core.evidence.Position;
import dev.panopticon.core.evidence.Signs;
import dev.panopticon.core.incident.Failure.Place;
import dev.panopticon.core.rating.Rating;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Applies {@code pages: false} of a cluster and its components, which limits alerts to warnings.
 */
final class QuietComponents {
  private final Observation round;
  private final ClusterStatus status;
  private final Set<String> quiet;

  QuietComponents(Observation round, ClusterStatus status) {
    this.round = round;
    this.status = status;
    quiet =
        status.cluster().components().stream()
            .filter(one -> !one.pages())
            .map(Component::id)
            .collect(Collectors.toSet());
  }

  /** Returns whether the alert for a place may be critical. */
  boolean pages(Place place) {
    return status.cluster().pages()
        && (quiet.isEmpty() || !(quiet.contains(place.component()) || isOfQuietServices(place)));
  }

  /** Returns whether a proxy or probe only repeats the failures of services that do not page. */
  private boolean isOfQuietServices(Place place) {
    List<String> targets =
        place.target().isEmpty()
            ? round.check(place).stream()
                .flatMap(check -> check.voters().stream())
                .filter(one -> one.rating().isWorseThan(Rating.WARNING))
                .map(VoterStatus::voter)
                .toList()
            : List.of(place.target());
    return !targets.isEmpty() && targets.stream().allMatch(one -> isOfQuietServices(place, one));
  }

  private boolean isOfQuietServices(Place proxy, String target) {
    String copy = Position.Proxy.copyId(proxy.component(), proxy.check());
    List<Component> owners =
        status.components().stream()
            .filter(one -> one.component().position().isBehind(proxy.component()))
            .filter(one ->
                one.checks().stream()
                    .anyMatch(check ->
                        check.check().id().equals(copy) && round.voter(check, target).isPresent()))
            .map(ComponentStatus::component)
            .toList();
    return !owners.isEmpty()
        && owners.stream().noneMatch(one -> one.pages() || isProbeOfOtherTeam(proxy, one));
  }

  /** One team cannot switch off the page of another that watches its address. */
  private boolean isProbeOfOtherTeam(Place place, Component service) {
    return round.check(place).filter(one -> Signs.isProbe(one.check())).isPresent()
        && !round.hasTeamOf(service.id(), place.component());
  }

  /** The warning of a component that does not page cannot stand for the outage of one that does. */
  boolean alertsFor(String dependency, ComponentStatus owner) {
    return !quiet.contains(dependency)
        || !status.cluster().pages()
        || !owner.component().pages()
        || !owner.rating().isWorseThan(Rating.WARNING);
  }
}
