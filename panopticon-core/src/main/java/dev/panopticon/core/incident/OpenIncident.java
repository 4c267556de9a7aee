package dev.panopticon.core.incident;

import dev.panopticon.core.cluster.Cause;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.RootCause;
import dev.panopticon.core.rating.Rating;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * An incident in one round. An incident is the life of one cause, so several can be open at once.
 * It ends when its fault does, even if another cause or a gap in the samples hides it for a while.
 * Not thread-safe.
 *
 * <p>The effects of a fault often show before the fault itself, as when the targets of a node fail
 * one after the other. A cause therefore takes over the new incidents that it explains.
 *
 * @param <T> the caller's record of an incident
 */
public final class OpenIncident<T> {
  /** An incident is new for this long. */
  private static final Duration SETTLING = Duration.ofMinutes(5);

  /**
   * An incident that was open in the previous round.
   *
   * @param <T> the type of the caller's record
   * @param record the caller's record of it
   * @param from its start
   * @param faults its {@link #faults} in that round
   */
  public record Previous<T>(T record, Instant from, Set<String> faults) {}

  private final List<Previous<T>> previous = new ArrayList<>();
  private final Set<String> faults = new TreeSet<>();
  private Optional<Cause> cause = Optional.empty();
  private Rating rating = Rating.HEALTHY;
  private boolean isNew = true;
  private boolean hasNewCause;

  private OpenIncident() {}

  /**
   * Returns the incidents that are open in a round. Previous ones that none of them continues have
   * ended. A healthy cluster has none.
   *
   * @param causes the causes of the status, the worst first
   */
  public static <T> List<OpenIncident<T>> next(
      List<Previous<T>> previous, ClusterStatus status, List<Cause> causes, Instant at) {
    if (status.rating().isHealthy()) {
      return List.of();
    }
    List<OpenIncident<T>> open = new ArrayList<>();
    for (Previous<T> one : previous) {
      OpenIncident<T> incident = new OpenIncident<>();
      incident.previous.add(one);
      incident.isNew = at.isBefore(one.from().plus(SETTLING));
      one.faults().stream().filter(id -> lasts(id, status, causes)).forEach(incident.faults::add);
      open.add(incident);
    }
    for (int i = 0; i < causes.size(); i++) {
      Cause cause = causes.get(i);
      OpenIncident<T> incident = owner(cause.id(), open).orElseGet(() -> begin(cause, open));
      if (incident.cause.isEmpty()) {
        incident.cause = Optional.of(cause);
        incident.rating = i == 0 ? status.rating() : Rating.best(cause.rating(), status.rating());
      }
    }
    for (OpenIncident<T> incident : List.copyOf(open)) {
      incident.cause.filter(one -> !one.isSource()).ifPresent(one -> incident.takeOver(one, open));
    }
    open.removeIf(incident -> incident.faults.isEmpty());
    return open;
  }

  /** Lost nodes cannot be seen while the source has a gap. */
  private static boolean lasts(String id, ClusterStatus status, List<Cause> causes) {
    String seenBy = id.equals(Cause.NODES) ? RootCause.SOURCE : id;
    return causes.stream().anyMatch(cause -> cause.id().equals(id) || cause.id().equals(seenBy))
        || status.component(id).filter(one -> !one.own().isHealthy()).isPresent();
  }

  private static <T> Optional<OpenIncident<T>> owner(String id, List<OpenIncident<T>> open) {
    return open.stream().filter(incident -> incident.faults.contains(id)).findFirst();
  }

  private static <T> OpenIncident<T> begin(Cause cause, List<OpenIncident<T>> open) {
    OpenIncident<T> incident = new OpenIncident<>();
    incident.faults.add(cause.id());
    incident.hasNewCause = true;
    open.add(incident);
    return incident;
  }

  /** An old fault of a component takes over nothing, or a standing warning would hide outages. */
  private void takeOver(Cause own, List<OpenIncident<T>> open) {
    for (OpenIncident<T> other : List.copyOf(open)) {
      boolean isExplained =
          !Collections.disjoint(other.faults, own.explains())
              || !Collections.disjoint(other.faults, own.affected());
      if (other.cause.isEmpty() && other.isNew && isExplained && (isNew || own.isNodes())) {
        previous.addAll(other.previous);
        faults.addAll(other.faults);
        open.remove(other);
        hasNewCause = true;
      }
    }
    previous.sort(Comparator.comparing(Previous::from));
    own.explains().stream().filter(id -> owner(id, open).isEmpty()).forEach(faults::add);
  }

  /**
   * Returns the incidents of the previous round that it continues, the oldest first: none if it
   * begins now, and several if they turn out to be one.
   */
  public List<T> continues() {
    return previous.stream().map(Previous::record).toList();
  }

  /** Returns whether its cause showed only minutes ago, so that more of its effects may follow. */
  public boolean isNew() {
    return isNew;
  }

  /** Returns the ids of the causes and components whose faults keep it open. */
  public Set<String> faults() {
    return Collections.unmodifiableSet(faults);
  }

  /** Returns its cause; empty while that is hidden, which it never is when the incident begins. */
  public Optional<Cause> cause() {
    return cause;
  }

  /**
   * Returns the rating that the cluster has because of it; healthy while its cause is hidden. The
   * worst cause has the rating of the cluster, and no other has a worse one.
   */
  public Rating rating() {
    return rating;
  }

  /** Returns whether it gets its cause in this round: it begins, or takes over another incident. */
  public boolean hasNewCause() {
    return hasNewCause;
  }
}
