package dev.panopticon.core.internal.incident;

import dev.panopticon.core.internal.incident.PagingOptions.Acknowledged;
import dev.panopticon.core.rating.Rating;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Looks up the acknowledgement of a component, in whichever form a person has given it. */
record Acknowledgements(Observation round, List<TrackedIncident> incidents) {

  /** Records what the assignees have seen who were added since the last round. */
  void convertAssignees() {
    for (TrackedIncident incident : incidents) {
      incident
          .assignee
          .filter(person ->
              !incident.alerts.isEmpty()
                  && incident.coverage.filter(old -> old.person().equals(person)).isEmpty())
          .ifPresent(person ->
              incident.coverage =
                  Optional.of(round.ratings.coverage(incident.toIncident(), person)));
    }
  }

  /** Returns the newest one that is in effect, or else the newest that has ended. */
  Optional<Acknowledged> latest(TrackedIncident incident, String component) {
    return all(incident, component)
        .max(
            Comparator.comparing((Acknowledged one) -> !one.hasEnded())
                .thenComparing(Acknowledged::at));
  }

  Stream<Acknowledged> all(TrackedIncident incident, String component) {
    return Stream.of(
            Optional.ofNullable(round.options.acknowledged().get(component)),
            incident.coverage.flatMap(coverage ->
                round.ratings.acknowledged(
                    component,
                    coverage,
                    incident.toIncident(),
                    incidents.stream().map(TrackedIncident::toIncident).toList())),
            round.ratings.noted(component))
        .flatMap(Optional::stream);
  }

  /** Returns the time of the one that is in effect. */
  Optional<Instant> since(TrackedIncident incident, String component) {
    return latest(incident, component).filter(one -> !one.hasEnded()).map(Acknowledged::at);
  }

  /** Returns whether a person has acknowledged that a failure with an alert comes and goes. */
  boolean expects(TrackedFailure failure, TrackedIncident incident) {
    return failure.history.recurringSince().isPresent()
        && incident.severityOf(failure.component()) == Rating.CRITICAL
        && since(incident, failure.component())
            .filter(at -> Recurrence.isExpected(failure.toFailure(), at, round.at))
            .isPresent();
  }

  /**
   * Returns whether a person expects an ended failure to return. They do not if it had already
   * ended when they acknowledged the lasting outage of another target.
   *
   * @param ofCheck the failures of the same check
   */
  boolean expectsReturn(TrackedFailure ended, List<TrackedFailure> ofCheck) {
    TrackedIncident incident = Objects.requireNonNull(ended.incident);
    return expects(ended, incident)
        && (since(incident, ended.component()).orElseThrow().isBefore(ended.changedAt)
            || ofCheck.stream()
                .filter(one -> one.lasts() && one.isCritical())
                .allMatch(one -> expects(one, incident)));
  }
}
