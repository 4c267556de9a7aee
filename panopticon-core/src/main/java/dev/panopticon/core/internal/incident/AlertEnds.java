package dev.panopticon.core.internal.incident;

import dev.panopticon.core.incident.Failure.State;
import dev.panopticon.core.incident.Incident.Alert;
import dev.panopticon.core.rating.Rating;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Promise 5: an alert is as severe as its worst failure that lasts, and ends with the last one. */
record AlertEnds(Observation round, TrackedIncident incident) {
  void lowerAlerts() {
    Map<Alert, Rating> needed = new LinkedHashMap<>();
    Set<String> criticalGroups = new HashSet<>();
    for (Alert alert : incident.alerts.values()) {
      needed.put(alert, neededSeverity(alert));
      if (needed.get(alert) == Rating.CRITICAL) {
        criticalGroups.add(alert.group().service());
      }
    }
    needed.forEach((alert, severity) -> {
      if (severity.isHealthy()) {
        incident.end(alert, round.at);
      } else if (severity != alert.severity()
          && !criticalGroups.contains(alert.group().service())) {
        // In a critical group, the milder alert could be inhibited, and would seem resolved.
        incident.put(
            new Alert(
                alert.component(),
                severity,
                alert.labels(),
                alert.group(),
                alert.since(),
                alert.reopened(),
                alert.reason()));
      }
    });
  }

  private Rating neededSeverity(Alert alert) {
    List<TrackedFailure> own =
        incident.announced(alert.component()).stream().filter(TrackedFailure::lasts).toList();
    // Alertmanager would not report the end of a silenced alert. A milder alert would notify,
    // which is needless for failures that are about to end, unless it would be silenced.
    if (round.isSilenced(alert)
        || waitsForSilenced(alert)
        || (own.stream().noneMatch(TrackedFailure::isFailing)
            && own.stream().anyMatch(one -> isFading(one, round))
            && !round.isSilenced(alert.component(), Rating.WARNING))) {
      return alert.severity();
    }
    return Stream.concat(
            own.stream(), incident.muted().filter(one -> one.component().equals(alert.component())))
        .map(one -> Rating.best(one.severity, alert.severity()))
        .reduce(Rating.HEALTHY, Rating::worst);
  }

  /** Alertmanager reports a group as resolved once its only firing alerts are silenced. */
  private boolean waitsForSilenced(Alert alert) {
    return alert.severity() == Rating.CRITICAL
        && incident.announced(alert.component()).stream()
            .anyMatch(one -> one.isCritical() && round.isWithin(Times.LINGER, one.changedAt))
        && incident.alerts.values().stream()
            .filter(other -> other.group().service().equals(alert.group().service()))
            .anyMatch(other -> other.severity() == Rating.CRITICAL && round.isSilenced(other));
  }

  /**
   * Returns whether a failure that new samples do not show is likely to end soon. A warning that
   * hovers at its limit is kept for hours, and nothing must wait for that.
   */
  static boolean isFading(TrackedFailure failure, Observation round) {
    return round.isWithin(
        failure.state == State.PASSING
            ? round.recoverFor(failure.place).plus(Times.SCRAPE)
            : Times.LINGER,
        failure.changedAt);
  }
}
