package dev.panopticon.core.internal.incident;

import dev.panopticon.core.incident.Failure;
import dev.panopticon.core.incident.Incident.Alert;
import dev.panopticon.core.internal.incident.PagingOptions.Acknowledged;
import dev.panopticon.core.rating.Rating;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Promise 5: lowers or ends an alert only when its failures are over, and not expected back. */
record Recovery(
    Observation round, Blame blame, Acknowledgements acknowledgements, TrackedIncident incident) {

  void lowerAlerts() {
    incident.failures.stream().filter(this::mayHavePaused).toList().forEach(this::resume);
    Map<Alert, Rating> needed = new LinkedHashMap<>();
    Set<String> criticalGroups = new HashSet<>();
    for (Alert alert : incident.alerts.values()) {
      needed.put(alert, neededSeverity(alert));
      if (needed.get(alert) == Rating.CRITICAL) {
        criticalGroups.add(alert.group().service());
      }
    }
    needed.forEach(
        (alert, severity) -> {
          String id = alert.component();
          if (severity.isHealthy()) {
            incident.end(alert, round.at);
          } else if (severity != alert.severity()
              && !criticalGroups.contains(alert.group().service())) {
            // In a critical group, the milder alert could be inhibited, and would seem resolved.
            incident.put(
                new Alert(
                    id,
                    severity,
                    alert.labels(),
                    alert.group(),
                    alert.since(),
                    alert.reopened(),
                    alert.reason()));
          }
        });
  }

  /**
   * A good scrape or two do not end an outage that may return, if a bad one or a gap follows. Its
   * time to return could otherwise run out in a gap. If another failure keeps the alert open, this
   * one stays over, so that its next outage is news.
   */
  private boolean mayHavePaused(TrackedFailure failure) {
    return !failure.lasts()
        && failure.isAnnounced()
        && failure.changedAt.isBefore(round.at)
        && Recurrence.isOnlyPause(Duration.between(failure.changedAt, round.at))
        && round
            .read(failure.place)
            .filter(one -> one.isHidden() || isBackInHoldTime(failure, one))
            .isPresent()
        && mayReturn(failure)
        && incident.announced(failure.component()).stream()
            .noneMatch(one -> one.lasts() && one.isCritical());
  }

  private void resume(TrackedFailure failure) {
    boolean isHidden = round.read(failure.place).orElseThrow().isHidden();
    failure.resume(isHidden ? Failure.State.UNSEEN : Failure.State.HELD, round.at);
  }

  private Rating neededSeverity(Alert alert) {
    if (isSilenced(alert.component(), alert.severity())) {
      return alert.severity(); // Alertmanager would not report the end of a silenced alert
    }
    List<TrackedFailure> own = incident.announced(alert.component());
    // A milder alert notifies, which is needless for failures that are only held.
    boolean isFading =
        own.stream().anyMatch(one -> one.lasts() && !isKeptWarning(one))
            && own.stream().noneMatch(TrackedFailure::isFailing);
    Stream<TrackedFailure> awaited =
        own.stream()
            .filter(
                one ->
                    one.lasts()
                        || isFading
                        || mayReturn(one)
                        || waitsForTheRest(one)
                        || acknowledgements.expects(one, incident));
    Stream<TrackedFailure> muted =
        incident.muted().filter(one -> one.component().equals(alert.component()));
    return Stream.concat(awaited, muted)
        .map(one -> Rating.best(one.severity, alert.severity()))
        .reduce(Rating.HEALTHY, Rating::worst);
  }

  /**
   * An outage that ends before anybody could have repaired it gets one and a half hold times to
   * return, and one that has returned before gets one and a half of its pauses. Once it is measured
   * again, its hold time decides.
   */
  private boolean mayReturn(TrackedFailure ended) {
    Optional<Observation.Reading> reading = round.read(ended.place);
    if (!ended.isCritical()
        || !ended.hasAlert()
        || reading.isEmpty()
        || !round.isWithin(Times.MAX_PAUSE, ended.changedAt)) {
      return false;
    }
    Duration first =
        Times.min(Times.oneAndAHalf(round.holdTime(ended.place)), Times.MAX_FIRST_PAUSE);
    // A replica that has started after the page does not know whether the outage comes and goes.
    Instant watchedSince = Times.max(incident.pagedAt, ended.returnedAt);
    boolean wasBrief =
        isOfCause(ended) && !ended.changedAt.isAfter(watchedSince.plus(first.multipliedBy(2)));
    // A check without a hold time is meant to follow each sample.
    boolean hasReturned = ended.returns >= (first.isZero() ? Worsening.FLAPPING_RETURNS : 1);
    return ((wasBrief || hasReturned) && round.isWithin(first, ended.changedAt))
        || (hasReturned && round.isWithin(Times.oneAndAHalf(ended.longestPause), ended.changedAt))
        || isBackInHoldTime(ended, reading.get());
  }

  private boolean isBackInHoldTime(TrackedFailure ended, Observation.Reading reading) {
    return reading.measured() == Rating.CRITICAL
        && reading.inEffect() != Rating.CRITICAL
        && !blame.areNodesBack(ended.place);
  }

  /**
   * The parts of an outage end together, because each end would notify the rest as firing. A
   * repaired cause does not wait for a symptom that has turned out to have another.
   */
  private boolean waitsForTheRest(TrackedFailure ended) {
    return ended.isCritical()
        && round.read(ended.place).isPresent()
        && incident.failures.stream()
            .filter(
                one -> one.isAnnounced() && incident.severityOf(one.component()) == Rating.CRITICAL)
            .filter(
                one ->
                    one.isCritical() || (one.state == Failure.State.PASSING && !isKeptWarning(one)))
            .filter(
                one ->
                    !isOfCause(ended)
                        || !one.isFailing()
                        || blame.roots(one.place).contains(incident.cause))
            .anyMatch(
                one ->
                    one.lasts()
                        || mayReturn(one)
                        || (one.hasAlert() && isSilenced(one.component(), one.severity)));
  }

  /**
   * Returns whether a warning is kept beyond its time to recover, as one that hovers at its limit
   * is for hours. Nothing must wait for its end.
   */
  private boolean isKeptWarning(TrackedFailure failure) {
    return failure.severity == Rating.WARNING
        && failure.state == Failure.State.PASSING
        && round
            .check(failure.place)
            .filter(check -> !check.rating().isHealthy())
            .map(check -> check.check().holdTimes().better().plus(Times.SCRAPE))
            .filter(hold -> !round.isWithin(hold, failure.changedAt))
            .isPresent();
  }

  private boolean isSilenced(String component, Rating severity) {
    Acknowledged acknowledged = round.options.acknowledged().get(component);
    return acknowledged != null && !severity.isWorseThan(acknowledged.covers());
  }

  private boolean isOfCause(TrackedFailure failure) {
    return failure.component().equals(incident.cause);
  }
}
