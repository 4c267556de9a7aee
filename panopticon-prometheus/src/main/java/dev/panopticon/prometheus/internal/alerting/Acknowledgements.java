package dev.panopticon.prometheus.internal.alerting;

import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.internal.incident.Incidents;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.watch.AcknowledgedFaults;
import dev.panopticon.core.watch.Round;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Follows the acknowledgements of the host application from round to round. Not thread-safe.
 *
 * <p>An alert can outlast its acknowledgement, and Alertmanager does not notify again when a
 * silence ends. So the latest acknowledgement of a component is remembered until a fault exceeds it
 * or the outage is over, even if the host no longer passes it.
 */
final class Acknowledgements {
  /** Those that are over or exceeded. The host may pass them again if it fails to delete them. */
  private final Set<AcknowledgedFaults> ended = new HashSet<>();

  /** The worst severity that is silenced, for each acknowledged component. */
  private final Map<String, Rating> holding = new HashMap<>();

  /** The times of the acknowledgements that still apply, by component. */
  private final Map<String, Instant> seenAt = new HashMap<>();

  private final Map<String, AcknowledgedFaults> latest = new HashMap<>();

  /** The times of the acknowledgements that were exceeded, until the alerts reflect that. */
  private final Map<String, Instant> exceeded = new HashMap<>();

  /** Compares the acknowledgements that were in effect before a round with its status. */
  void update(Collection<AcknowledgedFaults> acknowledged, Round round) {
    ClusterStatus status = round.status();
    Incidents incidents = Incidents.of(round.state().faults());
    ended.retainAll(new HashSet<>(acknowledged));
    holding.clear();
    seenAt.clear();
    for (AcknowledgedFaults one : acknowledged) {
      if (ended.contains(one)) {
        continue;
      }
      boolean isExceeded = one.isExceededBy(status);
      for (String id : one.components()) {
        latest.merge(id, one, (old, other) -> old.at().isAfter(other.at()) ? old : other);
        if (!isExceeded) {
          seenAt.put(id, one.at());
          holding.merge(id, one.severity(), Rating::worst);
        }
      }
      if (isExceeded
          || (one.isOver(status)
              && one.components().stream().noneMatch(incidents::keepsReturning))) {
        ended.add(one);
      }
    }
    latest.forEach(
        (id, one) -> {
          // A fault that begins during maintenance is reported when the maintenance ends.
          if (!isInMaintenance(id, round) && one.exceeded(status).contains(id)) {
            exceeded.put(id, one.at());
          }
        });
    latest.entrySet().removeIf(one -> one.getValue().at().equals(exceeded.get(one.getKey())));
  }

  /** Returns whether a maintenance window mutes a whole component. */
  static boolean isInMaintenance(String component, Round round) {
    return round.state().maintenance().stream()
        .anyMatch(
            window ->
                window.isActive(round.status().at()) && window.components().contains(component));
  }

  /** Forgets which acknowledgements were exceeded, once the alerts reflect that. */
  void clearExceeded() {
    exceeded.clear();
  }

  /** Forgets the past acknowledgements of a component whose outage is over. */
  void forget(String component) {
    latest.remove(component);
  }

  /**
   * Returns whether an alert of a component must not end in this round. If an alert ends while it
   * is silenced, Alertmanager sends no notification, and treats the next one as a repetition.
   */
  boolean holds(String component, Rating severity) {
    return !severity.isWorseThan(holding.getOrDefault(component, Rating.HEALTHY));
  }

  /** Returns whether the outage of a component was acknowledged, and no longer is. */
  boolean hasEnded(String component) {
    return latest.containsKey(component) && !seenAt.containsKey(component);
  }

  /** Returns the time of the acknowledgement that silences a component in this round. */
  Optional<Instant> at(String component) {
    return Optional.ofNullable(seenAt.get(component));
  }

  /** Returns the time of the acknowledgement that a fault of the component has just exceeded. */
  Optional<Instant> exceeded(String component) {
    return Optional.ofNullable(exceeded.get(component));
  }
}
