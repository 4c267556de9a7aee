package dev.panopticon.core.watch;

import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.cluster.Cause;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.ComponentStatus;
import dev.panopticon.core.cluster.RootCause;
import dev.panopticon.core.incident.Incident;
import dev.panopticon.core.internal.incident.Incidents;
import dev.panopticon.core.internal.incident.PagingOptions;
import dev.panopticon.core.rating.Rating;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * The result of rating one snapshot of a cluster: the new status, and what changed since the
 * previous snapshot. A {@link Watch} produces one round for each poll.
 *
 * @param status the cluster's status. It normally shows a new rating of a check only after the
 *     check's {@code for} or {@code recover-for} delay
 * @param state what must be remembered to rate the next snapshot, such as the start time of each
 *     rating
 * @param transitions the ratings that changed. Components are in the order of the rule files, each
 *     after its own checks, and the cluster comes last. Removed components come first
 * @param remarks notes about the tracking itself, for example that a check was removed from the
 *     rules. There is also a note when a check starts or stops flapping (changing its rating too
 *     often)
 * @param earlierIncidents the incidents before this round. Those after it are in the state
 */
public record Round(
    ClusterStatus status,
    TrackerState state,
    List<Transition> transitions,
    List<String> remarks,
    List<Incident> earlierIncidents) {

  /** Creates a round (the result of one poll) with unmodifiable copies of the lists. */
  public Round {
    Objects.requireNonNull(status, "status");
    Objects.requireNonNull(state, "state");
    transitions = List.copyOf(transitions);
    remarks = List.copyOf(remarks);
    earlierIncidents = List.copyOf(earlierIncidents);
  }

  /** Creates a round in which no incident has changed. */
  public Round(
      ClusterStatus status,
      TrackerState state,
      List<Transition> transitions,
      List<String> remarks) {
    this(status, state, transitions, remarks, state.incidents());
  }

  /** Returns what has happened to incidents in this round, the oldest incident first. */
  public List<IncidentEvent> incidentEvents() {
    return IncidentEvent.between(earlierIncidents, this);
  }

  /**
   * Returns the present id for each former id of a component that was renamed during an incident.
   * Its incident continues, although a transition reports the {@linkplain Transition#isRemoval
   * removal} of the former id.
   */
  public Map<String, String> renamedComponents() {
    return Map.copyOf(Renames.of(state, status.cluster()).newIds());
  }

  /**
   * Returns the incidents that this round makes of the given ones.
   *
   * <p><b>Internal:</b> public for a delivery of alerts that knows more than the tracker.
   *
   * @hidden
   */
  @SuppressWarnings("exports")
  public List<Incident> incidentsAfter(List<Incident> earlier, PagingOptions options) {
    return Incidents.next(renamed(earlier), status, new RoundRatings(this, state), options);
  }

  /** Returns a copy whose state has the incidents that follow from those of another state. */
  Round continuing(TrackerState before) {
    List<Incident> earlier = renamed(before.incidents());
    List<Incident> next =
        Incidents.next(earlier, status, new RoundRatings(this, before), PagingOptions.DEFAULT);
    return new Round(status, state.withIncidents(next), transitions, remarks, earlier);
  }

  private List<Incident> renamed(List<Incident> earlier) {
    return earlier.isEmpty() ? earlier : Renames.of(state, status.cluster()).applyTo(earlier);
  }

  /**
   * Returns the time since which the given cluster, component or check has had its current rating,
   * or empty if it is not in the rules.
   */
  public Optional<Since> since(Subject subject) {
    return Optional.ofNullable(state.subjects().get(subject))
        .map(tracked -> new Since(tracked.standing().since(), tracked.before().isEmpty()));
  }

  /**
   * Returns the time since which a root cause has had its current rating. The result is empty if
   * the root cause names a component that is not in the rules.
   *
   * <p>The root cause may also be the {@linkplain RootCause#SOURCE source of the samples}, for
   * example when Prometheus is down. Checks are then unknown because their queries fail. The result
   * is the time at which the first of these checks became unknown.
   */
  public Optional<Since> since(RootCause cause) {
    if (!cause.id().equals(RootCause.SOURCE)) {
      Optional<ComponentStatus> root = status.component(cause.id());
      boolean hasThatRating =
          root.filter(
                  component -> component.rating() == cause.rating() && !component.isRecovering())
              .isPresent();
      return hasThatRating
          ? since(Subject.component(cause.id()))
          : root.flatMap(
              component -> component.since().map(at -> new Since(at, component.isFirstSeen())));
    }
    List<Since> unanswered = new ArrayList<>();
    for (ComponentStatus component : status.components()) {
      for (CheckStatus check : component.checks()) {
        if (check.rating() == Rating.UNKNOWN && !check.isAnswered() && !check.isRejected()) {
          since(Subject.check(component.component().id(), check.check().id()))
              .ifPresent(unanswered::add);
        }
      }
    }
    return unanswered.stream()
        .min(Comparator.comparing(Since::at))
        .or(() -> since(Subject.cluster()));
  }

  /**
   * Returns whether maintenance keeps the ratings of all components of a cause from being reported.
   */
  public boolean isMuted(Cause cause) {
    return !cause.isSource() && cause.components().stream().allMatch(this::isComponentMuted);
  }

  /** Returns whether a component is worse than was reported, which only maintenance allows. */
  boolean isComponentMuted(String id) {
    ComponentStatus component = status.component(id).orElse(null);
    if (component == null) {
      return false;
    }
    TrackerState.Tracked tracked = state.subjects().get(Subject.component(id));
    return tracked != null && component.rating().isWorseThan(tracked.told());
  }

  Round with(String remark) {
    List<String> more = new ArrayList<>(remarks);
    more.add(remark);
    return new Round(status, state, transitions, more, earlierIncidents);
  }

  Round withUndelivered(List<IncidentEvent> events) {
    return new Round(status, state.withUndelivered(events), transitions, remarks, earlierIncidents);
  }
}
