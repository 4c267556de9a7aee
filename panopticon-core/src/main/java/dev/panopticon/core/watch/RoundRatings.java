package dev.panopticon.core.watch;

import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.internal.incident.TrackedRatings;
import dev.panopticon.core.rating.Rating;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;

/** Tells the code for incidents what the state of a tracker holds after a round. */
final class RoundRatings implements TrackedRatings {

  private final Round round;
  private final Set<String> components = new HashSet<>();
  private final Map<String, Instant> nodes = new HashMap<>();

  RoundRatings(Round round) {
    this.round = round;
    Instant at = round.status().at();
    for (Maintenance window : round.state().maintenance()) {
      if (window.isActive(at)) {
        components.addAll(window.components());
        window.nodes().forEach(node -> add(node, window.from()));
      }
    }
    round.status().scenario().maintenance().stream()
        .filter(window -> window.isActive(at))
        .forEach(window -> add(window.node(), window.from()));
  }

  private void add(String node, Instant from) {
    ClusterStatus status = round.status();
    nodes.merge(
        status.nodeName(status.nodes().naming(List.of(node)).apply(node)),
        from,
        BinaryOperator.maxBy(Comparator.naturalOrder()));
  }

  /** A report of unknown no longer counts once the rating is known. */
  @Override
  public Rating reported(String component, String check) {
    return tracked(component, check)
        .filter(one -> one.told() != Rating.UNKNOWN || one.standing().rating() == Rating.UNKNOWN)
        .map(TrackerState.Tracked::told)
        .orElse(Rating.HEALTHY);
  }

  @Override
  public Instant since(String component, String check) {
    return tracked(component, check).map(one -> one.standing().since()).orElse(round.status().at());
  }

  @Override
  public Optional<Instant> acknowledgedAt(String component) {
    return tracked(component, "")
        .flatMap(TrackerState.Tracked::acknowledgement)
        .map(Acknowledgement::at);
  }

  @Override
  public boolean isInMaintenance(String component) {
    return components.contains(component);
  }

  @Override
  public Map<String, Instant> nodesInMaintenance() {
    return nodes;
  }

  private Optional<TrackerState.Tracked> tracked(String component, String check) {
    Subject subject =
        check.isEmpty() ? Subject.component(component) : Subject.check(component, check);
    return Optional.ofNullable(round.state().subjects().get(subject));
  }
}
