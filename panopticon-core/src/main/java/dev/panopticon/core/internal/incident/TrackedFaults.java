package dev.panopticon.core.internal.incident;

import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.Fault;
import java.util.AbstractList;
import java.util.List;

/**
 * The faults in the state of a tracker, together with their incidents. Immutable.
 *
 * <p>The state is a public record, and incidents are not API, so its list of faults carries them.
 * They affect no rating, and are neither compared nor saved with the state.
 */
public final class TrackedFaults extends AbstractList<Fault> {
  private final List<Fault> faults;
  private final Incidents beforeRound;
  private final Incidents incidents;

  private TrackedFaults(List<Fault> faults, Incidents beforeRound, Incidents incidents) {
    this.faults = List.copyOf(faults);
    this.beforeRound = beforeRound;
    this.incidents = incidents;
  }

  /** Returns an immutable copy. A plain list has no incidents. */
  public static TrackedFaults copyOf(List<Fault> faults) {
    return faults instanceof TrackedFaults tracked ? tracked : of(faults, Incidents.none());
  }

  /** Returns faults with the incidents that the next round continues. */
  public static TrackedFaults of(List<Fault> faults, Incidents incidents) {
    return new TrackedFaults(faults, incidents, incidents);
  }

  /** Returns the faults of the next round, with the incidents that follow from its status. */
  public TrackedFaults next(List<Fault> nextFaults, ClusterStatus status) {
    return new TrackedFaults(nextFaults, incidents, incidents.next(status));
  }

  /** Repeats the last round with a status that knows more about its causes. */
  public TrackedFaults revised(ClusterStatus status) {
    return new TrackedFaults(faults, beforeRound, beforeRound.next(status));
  }

  Incidents incidents() {
    return incidents;
  }

  @Override
  public Fault get(int index) {
    return faults.get(index);
  }

  @Override
  public int size() {
    return faults.size();
  }
}
