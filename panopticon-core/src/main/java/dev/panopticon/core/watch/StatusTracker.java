package dev.panopticon.core.watch;

import dev.panopticon.core.check.NodeMaintenance;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.incident.Incident;
import dev.panopticon.core.internal.incident.Incidents;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.sample.Snapshot;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * Tracks the status of a cluster over time. Pass it one snapshot after another, and it returns the
 * ratings that changed. A new rating of a check normally takes effect only after the check's {@code
 * for} or {@code recover-for} delay. Between snapshots, the tracker keeps what it must remember in
 * a {@link TrackerState}.
 *
 * <p>Thread-safe. Snapshots are processed one at a time, and {@link #state} never blocks.
 */
public final class StatusTracker {
  private final Object lock = new Object();
  private final ChangeFinder changes = new ChangeFinder();
  private final Stalls stalls = new Stalls();
  private volatile TrackerState state;
  private volatile boolean keepsEvents;

  private StatusTracker(TrackerState state) {
    this.state = state;
  }

  /** Returns a new tracker that has not seen any snapshot yet. */
  public static StatusTracker create() {
    return new StatusTracker(TrackerState.empty());
  }

  /**
   * Returns a tracker that resumes from a saved state. The state may come from another process, and
   * the rules may have changed since. Transitions that were already reported are not repeated.
   * Ratings that differ from the saved ones are reported as transitions.
   */
  public static StatusTracker of(TrackerState state) {
    return new StatusTracker(state);
  }

  /**
   * Rates the next snapshot, and updates the state of this tracker. A new rating of a check
   * normally takes effect only after the check's {@code for} or {@code recover-for} delay.
   *
   * @param cluster the rules; they may differ from those used for the previous snapshot
   * @return the new status and the ratings that changed; empty if the snapshot is not newer than
   *     the previous one, in which case it is ignored
   */
  public Optional<Round> track(Cluster cluster, Snapshot snapshot) {
    return advance(before -> before.step(cluster, snapshot));
  }

  /**
   * Rates the next snapshot like {@link #track(Cluster, Snapshot)}, with some nodes in maintenance.
   * A check {@linkplain Cluster#evaluate(Snapshot, Collection) stays healthy} when these nodes
   * fail, as long as all other instances are healthy and there are enough of them.
   *
   * <p>If a check still becomes unhealthy, and only these nodes have failed, its change of rating
   * is marked as silenced: it should not raise an alert. See {@link Maintenance} for the details.
   *
   * @param maintenance the maintenance windows of the nodes. The tracker does not remember them, so
   *     pass them with every snapshot
   */
  public Optional<Round> track(
      Cluster cluster, Snapshot snapshot, Collection<NodeMaintenance> maintenance) {
    return advance(before -> before.step(cluster, snapshot, maintenance));
  }

  /**
   * Updates the state with a status that was computed elsewhere, for example by recording rules.
   * Its ratings take effect at once, without the {@code for} and {@code recover-for} delays of the
   * checks.
   *
   * @return the new status and the ratings that changed; empty if the status is not newer than the
   *     previous one, in which case it is ignored
   */
  public Optional<Round> track(ClusterStatus status) {
    return advance(before -> before.step(status));
  }

  /**
   * Returns a round of this tracker in which the causes say what changed before they began, such as
   * a new version. No rating of this round changes, but the next round knows whether a very slow
   * service is usually quick. This blocks while it reads the {@linkplain SampleSource#history
   * history} of the source, once for each new cause. A watch does this itself.
   *
   * @param isLate returns true if further lookups must wait for the next round
   */
  public Round lookUpChanges(Round round, SampleSource source, BooleanSupplier isLate) {
    synchronized (changes) {
      ClusterStatus status = changes.addTo(round.status(), source::history, isLate);
      Map<Subject, Set<String>> stalled = stalls.find(status, source::history, isLate);
      if (status.equals(round.status()) && stalled.isEmpty()) {
        return round;
      }
      // A change can move the blame, and with it the incidents that the next round continues.
      Round revised =
          new Round(
                  status,
                  Stalls.remember(stalled, round.state()),
                  round.transitions(),
                  round.remarks())
              .continuing(round.state().withIncidents(round.earlierIncidents()));
      change(now ->
          now.at().equals(round.state().at())
              ? withRevised(Stalls.remember(stalled, now), round, revised)
              : now);
      return revised;
    }
  }

  /** Keeps the incidents that were acknowledged while the changes were looked up. */
  private static TrackerState withRevised(TrackerState now, Round outdated, Round revised) {
    List<Incident> acknowledged = new ArrayList<>(now.incidents());
    acknowledged.removeAll(outdated.state().incidents());
    return now.withIncidents(Incidents.withAssigneesOf(acknowledged, revised.state().incidents()));
  }

  private Optional<Round> advance(Function<TrackerState, Optional<Round>> step) {
    synchronized (lock) {
      Optional<Round> round = step.apply(state);
      round.ifPresent(taken -> state = keepsEvents ? withEvents(taken) : taken.state());
      return round;
    }
  }

  /**
   * From now on, adds the incident events of each round to the state, so that no state can be saved
   * that has an incident but lacks its undelivered event. The caller must remove them.
   */
  void keepEvents() {
    keepsEvents = true;
  }

  private static TrackerState withEvents(Round round) {
    List<IncidentEvent> events = new ArrayList<>(round.state().undelivered());
    events.addAll(round.incidentEvents());
    return round.state().withUndelivered(events);
  }

  /**
   * Returns the current state, which you can save to resume after a restart.
   *
   * <p>This state may include changes of rating that your code has not handled yet. If you save it
   * and the process is killed, those changes are never reported. To avoid that, first handle the
   * changes in each {@link Round} (the result of one poll). Then save the {@linkplain Round#state()
   * state of that round}.
   */
  public TrackerState state() {
    return state;
  }

  /**
   * Changes the state between two snapshots, for example with {@link TrackerState#with}, {@link
   * TrackerState#acknowledged} or {@link TrackerState#rewound}.
   *
   * @param change a function without side effects that returns the new state. If it throws, the
   *     state is unchanged and the exception is rethrown
   */
  public void change(UnaryOperator<TrackerState> change) {
    synchronized (lock) {
      state = change.apply(state);
    }
  }
}
