package dev.panopticon.core.internal.incident;

import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.cluster.Cause;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.ComponentStatus;
import dev.panopticon.core.cluster.Fault;
import dev.panopticon.core.evidence.Signs;
import dev.panopticon.core.internal.incident.IncidentState.Action;
import dev.panopticon.core.internal.incident.IncidentState.Event;
import dev.panopticon.core.rating.Rating;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The incidents of a cluster after a round. An incident is the life of one cause, so several can be
 * open at once. Immutable.
 *
 * <p>The effects of a fault often show before the fault itself, as when the targets of a node fail
 * one after the other. A cause therefore takes in the new incidents that it explains. The table in
 * {@link IncidentState} says what else happens to an incident.
 */
public final class Incidents {
  /** Includes those that have ended recently. */
  private final List<TrackedIncident> all = new ArrayList<>();

  private int count;

  private Incidents() {}

  /** An incident that an earlier run left open, with its start and the ids of its faults. */
  public record Stored(Instant from, Set<String> faults) {}

  /** Returns the incidents that a tracker has derived, given the faults of its state. */
  public static Incidents of(List<Fault> faults) {
    return TrackedFaults.copyOf(faults).incidents();
  }

  /** Returns the incidents before the first round. */
  static Incidents none() {
    return new Incidents();
  }

  /** Continues stored incidents. */
  public static Incidents resumed(List<Stored> open) {
    Incidents resumed = new Incidents();
    for (Stored one : open) {
      resumed.all.add(new TrackedIncident(List.of(resumed.count++), one.from(), one.faults()));
    }
    return resumed;
  }

  /** Returns a copy for a clock that was set back. It forgets the incidents that have ended. */
  public Incidents rewound(Instant to) {
    Incidents rewound = startedBy(incident -> to);
    rewound.all.removeIf(incident -> incident.to().isPresent());
    return rewound;
  }

  /** Returns a copy with the starts of the incidents that were open before tracking began. */
  public Incidents precededBy(Incidents earlier) {
    return startedBy(
        incident ->
            earlier
                .find(past -> !Collections.disjoint(past.faults(), incident.faults()))
                .orElse(incident)
                .from());
  }

  private Incidents startedBy(Function<TrackedIncident, Instant> latestStart) {
    Incidents copy = new Incidents();
    copy.count = count;
    for (TrackedIncident one : all) {
      Instant start = latestStart.apply(one);
      boolean moves = one.to().isEmpty() && start.isBefore(one.from());
      copy.all.add(moves ? new TrackedIncident(one.numbers(), start, one.faults()) : one);
    }
    return copy;
  }

  /** Returns the incidents after the next round. */
  Incidents next(ClusterStatus status) {
    List<Cause> causes = status.isHealthy() ? List.of() : status.causes();
    Instant at = status.at();
    Incidents next = new Incidents();
    next.count = count;
    all.forEach(one -> next.all.add(one.carriedOver(status, causes, at)));
    next.all.removeIf(
        one ->
            one.state() == IncidentState.CLOSED
                && Duration.between(one.to().orElseThrow(), at).compareTo(Episodes.MAX_PAUSE) > 0);
    next.follow(causes, status, at);
    for (TrackedIncident incident : List.copyOf(next.all)) {
      incident
          .cause()
          .filter(cause -> !cause.isSource() && next.all.contains(incident))
          .ifPresent(cause -> next.takeIn(incident, cause, status, at));
    }
    for (TrackedIncident incident : next.all) {
      Event event = incident.faults().isEmpty() ? Event.PASSED : Event.HIDDEN;
      if (incident.cause().isEmpty() && incident.state().on(event) == Action.END) {
        incident.end(status, at);
      }
    }
    return next;
  }

  /** Gives each cause its incident. A former symptom comes after the cause that took it in. */
  private void follow(List<Cause> causes, ClusterStatus status, Instant at) {
    List<Cause> ordered = new ArrayList<>(causes);
    ordered.sort(Comparator.comparing(cause -> any(one -> one.hasTakenIn(cause.id()))));
    for (Cause cause : ordered) {
      TrackedIncident incident = incidentOf(cause.id(), at);
      incident.follow(cause, status, at);
      if (cause.id().equals(causes.get(0).id())) {
        incident.lead(status);
      }
    }
  }

  /** Returns the incident that a cause continues or begins. */
  private TrackedIncident incidentOf(String cause, Instant at) {
    owner(cause)
        .filter(one -> one.hasTakenIn(cause) && !one.hasBlamed(cause) && one.cause().isPresent())
        .ifPresent(one -> one.release(cause));
    Optional<TrackedIncident> known =
        owner(cause).or(() -> find(one -> one.faults().isEmpty() && awaits(one, cause)));
    if (known.filter(one -> one.state().on(Event.BLAMED) == Action.FOLLOW).isPresent()) {
      return known.orElseThrow();
    }
    TrackedIncident begun = new TrackedIncident(List.of(count++), at, List.of(cause));
    begun.begin(known);
    known.ifPresent(all::remove);
    all.add(begun);
    return begun;
  }

  private static boolean awaits(TrackedIncident incident, String cause) {
    return incident.hasBlamed(cause)
        && (incident.to().isPresent() || incident.state() == IncidentState.UNPROVEN);
  }

  private void takeIn(TrackedIncident incident, Cause cause, ClusterStatus status, Instant at) {
    for (TrackedIncident other : List.copyOf(all)) {
      if (explains(incident, cause, other, status)
          && other.state().on(Event.EXPLAINED) == Action.JOIN) {
        incident.takeIn(other);
        all.remove(other);
      }
    }
    cause.explains().stream()
        .filter(id -> owner(id).filter(one -> !one.equals(incident)).isEmpty())
        .forEach(incident::blame);
    incident.findState(status, at);
  }

  private static boolean explains(
      TrackedIncident incident, Cause cause, TrackedIncident other, ClusterStatus status) {
    if (other.cause().isPresent()) {
      return cause.isNodes()
          && other.hasNewCause()
          && other.worst() == Rating.WARNING
          && other.faults().stream().allMatch(id -> isObserver(id, status));
    }
    Set<String> reached = new HashSet<>(cause.explains());
    reached.addAll(cause.affected());
    cause.roots().forEach(root -> reached.addAll(root.takesDown()));
    // A standing warning must not hide an outage.
    return !Collections.disjoint(other.faults(), reached)
        && (incident.isNew() || cause.isNodes() || !other.worst().isWorseThan(cause.rating()));
  }

  /**
   * Returns whether a component reports on a lost node without having a target on it. Kubernetes
   * does, and warns about the pods of that node at the same time.
   */
  private static boolean isObserver(String id, ClusterStatus status) {
    List<CheckStatus> missing =
        status.component(id).stream()
            .flatMap(component -> component.troubled().stream())
            .filter(check -> !status.nodes().missedBy(check).isEmpty())
            .toList();
    return !missing.isEmpty() && missing.stream().noneMatch(one -> Signs.isLiveness(one.check()));
  }

  private Optional<TrackedIncident> owner(String id) {
    return find(incident -> incident.faults().contains(id));
  }

  private Optional<TrackedIncident> find(Predicate<TrackedIncident> which) {
    return all.stream().filter(which).findFirst();
  }

  private boolean any(Predicate<TrackedIncident> which) {
    return all.stream().anyMatch(which);
  }

  /** Returns the incidents that are open, and those that have ended in the last minutes. */
  public List<TrackedIncident> all() {
    return Collections.unmodifiableList(all);
  }

  /** Returns whether the incident of a component has become part of one that explains it all. */
  public boolean hasTakenIn(ComponentStatus component) {
    String id = component.component().id();
    if (owner(id).isEmpty()
        && firstHit(component).isPresent()
        && any(one -> one.to().isPresent() && one.hasBlamed(id))) {
      return true; // its own fault is repaired, and only symptoms remain
    }
    return find(one -> one.hasTakenIn(id))
        .flatMap(TrackedIncident::cause)
        .filter(
            cause ->
                cause.explains().contains(id)
                    || component.troubled().stream()
                        .allMatch(
                            check ->
                                !Collections.disjoint(
                                    component.explainedBy(check), cause.explains())))
        .isPresent();
  }

  /**
   * Returns when the incidents that explain a component first made it critical; the latest counts.
   */
  public Optional<Instant> firstHit(ComponentStatus component) {
    return component.explainedBy().stream()
        .flatMap(cause -> owner(cause).stream())
        .flatMap(incident -> incident.firstHit(component.component().id()).stream())
        .max(Comparator.naturalOrder());
  }

  /** Returns whether the symptoms of a component have ended minutes ago, and their cause lasts. */
  public boolean hasRecentlyLostSymptoms(ComponentStatus component) {
    return component.troubled().isEmpty()
        && any(one -> one.hasRecentlyHit(component.component().id()));
  }

  /** Returns whether two components are root causes of one incident, for the same reason. */
  public boolean haveOneReason(String component, String other) {
    return owner(component).filter(one -> one.hasPeer(component) && one.hasPeer(other)).isPresent();
  }

  /** Returns whether the warnings of a component began with its report of a lost node. */
  public boolean onlyReportsLostNodes(String component) {
    return any(one -> one.hasObserver(component));
  }

  /** Returns whether a component is repaired, but the end of its symptoms cannot be seen yet. */
  public boolean isUnproven(String component) {
    return any(one -> one.state() == IncidentState.UNPROVEN && one.hasBlamed(component));
  }

  /** Returns whether the outage of a component has ended, but is likely to return. */
  public boolean isPaused(String component) {
    return any(one -> one.isPaused() && one.hasBlamed(component));
  }

  /** Returns when the fault of a component last returned; empty if it has not. */
  public Optional<Instant> returnedAt(String component) {
    return owner(component)
        .map(TrackedIncident::episodes)
        .filter(episodes -> episodes.returns() > 0)
        .map(Episodes::latest);
  }

  /** Returns whether the incident of a component is open or paused, and has returned twice. */
  public boolean keepsReturning(String component) {
    return any(
        one ->
            one.state() != IncidentState.CLOSED
                && one.hasBlamed(component)
                && one.episodes().keepsReturning());
  }
}
