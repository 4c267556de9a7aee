package dev.panopticon.samples.statuspage.summary;

import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.cluster.Cause;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.cluster.ComponentStatus;
import dev.panopticon.core.cluster.Impact;
import dev.panopticon.core.cluster.RootCause;
import dev.panopticon.core.cluster.ServiceState;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.watch.Subject;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Tells from a status who is served. A rating alone does not say that. */
public final class Downtime {

  private Downtime() {}

  /** Returns the ids of the critical components that serve nothing, as far as is measured. */
  static Set<String> down(ClusterStatus status) {
    Set<String> down = new HashSet<>();
    for (Component component : status.cluster().order()) {
      status
          .component(component.id())
          .filter(one -> one.rating() == Rating.CRITICAL && servesNothing(one, down))
          .ifPresent(one -> down.add(component.id()));
    }
    return down;
  }

  private static boolean servesNothing(ComponentStatus component, Set<String> down) {
    boolean hasNoInstance =
        component.troubled().stream()
            .filter(check -> check.check().isUp() && check.rating() == Rating.CRITICAL)
            .flatMap(check -> check.votes().stream())
            .anyMatch(votes -> votes.usable() > 0 && votes.healthy() == 0);
    return switch (component.service()) {
      case WORKING, DEGRADED -> hasNoInstance;
      case FAILING ->
          hasNoInstance
              || Symptom.of(component)
                  .anyMatch(one -> one.check().rating() == Rating.CRITICAL && !one.isPartial());
      case NOT_MEASURED ->
          component.own() == Rating.CRITICAL
              || component.component().dependencies().stream()
                  .filter(edge -> edge.impact().passes(Rating.CRITICAL) == Rating.CRITICAL)
                  .anyMatch(edge -> down.contains(edge.on()));
    };
  }

  /** Returns the cluster and the components that serve their users despite a bad rating. */
  public static Set<Subject> served(ClusterStatus status) {
    Set<Subject> served = new HashSet<>();
    for (ComponentStatus component : status.components()) {
      if (isBad(component.rating()) && component.service() == ServiceState.WORKING) {
        served.add(Subject.component(component.component().id()));
      }
    }
    if (isBad(status.rating()) && isFrontServed(status)) {
      served.add(Subject.cluster());
    }
    return served;
  }

  /** A query that the server rejects is a fault of the rules, and not of the source. */
  private static boolean hasVerdict(CheckStatus check) {
    return check.isAnswered() || check.isRejected();
  }

  /** Returns the cluster and the components of which nothing is known because the source fails. */
  public static Set<Subject> withoutSamples(ClusterStatus status) {
    Set<Subject> subjects = new HashSet<>();
    if (Summary.checks(status)
        .allMatch(check -> hasVerdict(check) && hasVerdict(check.measured()))) {
      return subjects;
    }
    // Hold times keep the last ratings for a while, but nothing supports them.
    boolean isAway = Summary.checks(status).noneMatch(check -> hasVerdict(check.measured()));
    Set<String> affected = new HashSet<>();
    status.rootCauses().stream()
        .filter(cause -> cause.id().equals(RootCause.SOURCE))
        .forEach(cause -> affected.addAll(cause.takesDown()));
    for (ComponentStatus component : status.components()) {
      String id = component.component().id();
      if (isAway || (component.rating() == Rating.UNKNOWN && affected.contains(id))) {
        subjects.add(Subject.component(id));
      }
    }
    if (isAway || (status.rating() == Rating.UNKNOWN && !subjects.isEmpty())) {
      subjects.add(Subject.cluster());
    }
    if (!isAway) {
      subjects.removeAll(served(status));
    }
    return subjects;
  }

  /** Measured requests also speak for the components that they may need. */
  private static boolean isFrontServed(ClusterStatus status) {
    boolean isWorking = status.service() == ServiceState.WORKING;
    Set<String> behind = new HashSet<>();
    if (isWorking) {
      status.cluster().components().stream()
          .flatMap(component -> component.dependencies().stream())
          .filter(edge -> edge.impact().equals(Impact.maybe()))
          .forEach(edge -> behind.add(edge.on()));
    }
    List<ComponentStatus> front = Headline.front(status);
    return (isWorking || (status.rating() == Rating.CRITICAL && Headline.isKnownToRun(status)))
        && !front.isEmpty()
        && front.stream()
            .filter(one -> !behind.contains(one.component().id()))
            .allMatch(one -> !isBad(one.rating()) || one.service() == ServiceState.WORKING);
  }

  private static boolean isBad(Rating rating) {
    return rating.isWorseThan(Rating.WARNING);
  }

  /**
   * Returns the cluster and the components that are critical only because of maintenance. Another
   * outage at the same time is not planned.
   */
  public static Set<Subject> planned(Summary summary) {
    Set<Subject> planned = new HashSet<>();
    Set<Subject> unplanned = new HashSet<>();
    for (Cause cause : summary.causes()) {
      if (cause.rating() == Rating.CRITICAL) {
        Set<Subject> reached = summary.isInMaintenance(cause) ? planned : unplanned;
        reached.add(Subject.cluster());
        Stream.concat(cause.components().stream(), cause.affected().stream())
            .forEach(id -> reached.add(Subject.component(id)));
      }
    }
    planned.removeAll(unplanned);
    return planned;
  }
}
