package dev.panopticon.prometheus.internal.alerting;

import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.ComponentStatus;
import dev.panopticon.core.cluster.RootCause;
import dev.panopticon.core.evidence.Signs;
import dev.panopticon.core.rating.Rating;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Tells which ratings of a round rest on samples, and which on a failure of the source. */
final class SourceState {
  private final Optional<RootCause> cause;
  private final Set<String> affected;
  private final boolean isEmpty;
  private final boolean isFailingNow;
  private final boolean isUnanswered;

  SourceState(ClusterStatus status) {
    List<CheckStatus> measured =
        status.components().stream()
            .flatMap(component -> component.checks().stream())
            .map(CheckStatus::measured)
            .toList();
    cause = status.rootCauses().stream().filter(c -> c.id().equals(RootCause.SOURCE)).findFirst();
    affected = Set.copyOf(cause.map(RootCause::takesDown).orElse(List.of()));
    isEmpty =
        cause.isPresent()
            && measured.stream().noneMatch(c -> c.evidence() == CheckStatus.Evidence.PROVED);
    isUnanswered = !measured.isEmpty() && measured.stream().noneMatch(Signs::isOwn);
    isFailingNow = isEmpty || (cause.isPresent() && !measured.stream().allMatch(Signs::isOwn));
  }

  /** Returns the source as a root cause, if it is one. */
  Optional<RootCause> cause() {
    return cause;
  }

  /** Returns whether the source failed in this very round, not only within a hold time. */
  boolean isFailingNow() {
    return isFailingNow;
  }

  /** Returns whether no query was answered in this round. */
  boolean isUnanswered() {
    return isUnanswered;
  }

  /** Returns whether the source is a root cause, and gave no usable sample in this round. */
  boolean isEmpty() {
    return isEmpty;
  }

  /** Returns whether the failure of the source changes the rating of a component. */
  boolean affects(ComponentStatus component) {
    return isEmpty || affected.contains(component.component().id());
  }

  /**
   * Returns whether the rating of a check says nothing about an earlier fault. A blind check is an
   * exception: it is unknown because other samples show that the component works.
   */
  boolean hides(CheckStatus check) {
    return isEmpty
        || !check.isAnswered()
        || !check.measured().isAnswered()
        || (check.rating() == Rating.UNKNOWN && !check.measured().isBlind());
  }

  /**
   * Returns whether the first samples after a gap show that all instances are down, which waits for
   * its hold time. A warning does not wait then, because it is better than unknown.
   */
  boolean delaysOutage(ComponentStatus component) {
    return component.checks().stream()
        .anyMatch(check -> !Signs.isOwn(check) && Signs.isAllDown(check.measured()));
  }

  /** Returns whether a check is unhealthy for a reason other than the source. */
  boolean showsFault(CheckStatus check) {
    if (check.rating() != Rating.UNKNOWN) {
      return !check.rating().isHealthy() && Signs.isOwn(check);
    }
    CheckStatus measured = check.measured();
    return !isEmpty
        && Signs.isOwn(check)
        && Signs.isOwn(measured)
        && measured.rating() == Rating.UNKNOWN;
  }

  /** Returns whether the samples of this very round show the fault of an alert. */
  boolean confirms(Alert alert, ClusterStatus status) {
    ComponentStatus component = status.component(alert.name().component()).orElse(null);
    if (component == null) {
      return isFailingNow && alert.name().component().equals(RootCause.SOURCE);
    }
    if (alert.evidence().checks().isEmpty()) {
      return !affects(component) && !alert.severity().isWorseThan(component.rating());
    }
    return !isEmpty
        && component.checks().stream()
            .filter(alert.evidence()::has)
            .map(CheckStatus::measured)
            .anyMatch(check -> showsFault(check) && !alert.severity().isWorseThan(check.rating()));
  }
}
