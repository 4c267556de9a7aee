package dev.panopticon.core.internal.incident;

import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.cluster.Cause;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.ComponentStatus;
import dev.panopticon.core.incident.Failure;
import dev.panopticon.core.incident.Incident;
import dev.panopticon.core.rating.Rating;
import java.util.Collections;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * An incident as timelines and the status page show it in one round. They count the time for which
 * the cluster is rated unhealthy, and not the time for which an alert waits for a return.
 */
public record ShownIncident(Incident incident, ClusterStatus status) {

  /**
   * Returns whether a failure lasts and the status still shows it. One that has recovered only
   * waits for its end, and no text may say that it fails.
   */
  public static boolean isShown(Failure failure, ClusterStatus status) {
    if (!Incidents.hasPaused(failure)) {
      return failure.lasts();
    }
    Failure.Place place = failure.place();
    ComponentStatus component = status.component(place.component()).orElse(null);
    if (component == null || place.check().isEmpty() || component.isRecovering()) {
      return component == null || !component.rating().isHealthy() || component.isRecovering();
    }
    return component.checks().stream()
        .filter(check -> check.check().id().equals(place.check()))
        .anyMatch(check -> isStillRated(failure, check));
  }

  /** A target has recovered if it is others that keep its check critical. */
  private static boolean isStillRated(Failure paused, CheckStatus check) {
    if (paused.state() == Failure.State.UNSEEN) {
      return paused.course().passed().compareTo(check.check().holdTimes().better()) <= 0;
    }
    return !paused.severity().isWorseThan(check.rating())
        && (paused.place().target().isEmpty() || check.measured().rating() != Rating.CRITICAL);
  }

  private Stream<Failure> failures() {
    return incident.failures().stream()
        .filter(one ->
            isShown(one, status) && one.state() != Failure.State.REMOVED && !status.isHealthy());
  }

  /** Returns whether it counts as going on. */
  public boolean lasts() {
    return failures().findAny().isPresent();
  }

  /** Returns the ids of its cause, and of the components that fail. */
  public Set<String> faults() {
    Set<String> ids = new TreeSet<>(Set.of(incident.cause()));
    failures().forEach(one -> ids.add(one.place().component()));
    return ids;
  }

  /** Returns the cause of the status that it stands for; empty while that is hidden. */
  public Optional<Cause> cause() {
    Set<String> faults = faults();
    return status.causes().stream()
        .filter(one -> one.id().equals(incident.cause()))
        .findFirst()
        .or(() ->
            status.causes().stream()
                .filter(one -> !Collections.disjoint(one.explains(), faults))
                .findFirst());
  }

  /** Returns the rating of its worst failure, but none that is worse than that of the cluster. */
  public Rating rating() {
    return Rating.best(
        status.rating(), failures().map(Failure::severity).reduce(Rating.HEALTHY, Rating::worst));
  }
}
