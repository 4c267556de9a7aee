package dev.panopticon.samples.statuspage;

import dev.panopticon.core.incident.Incident;
import dev.panopticon.core.incident.Incident.Assignee;
import dev.panopticon.core.incident.Incident.Coverage;
import dev.panopticon.core.internal.incident.Incidents;
import dev.panopticon.core.internal.incident.Recurrence;
import dev.panopticon.core.watch.AcknowledgedFaults;
import dev.panopticon.core.watch.TrackerState;
import dev.panopticon.samples.statuspage.archive.AcknowledgementRepository;
import dev.panopticon.samples.statuspage.archive.AcknowledgementRepository.Acknowledgement;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/**
 * Converts the page's acknowledgements to the form that a tracker uses, so that the page lists the
 * incidents that have paged.
 *
 * <p>It sets the coverage of an incident and not its assignee, because an assignee would also cover
 * the alerts of other teams.
 */
record TrackedAcknowledgements(AcknowledgementRepository stored) {

  /** Returns a copy of a state in which each incident has its newest acknowledgement. */
  TrackerState applyTo(TrackerState state) {
    Map<Acknowledgement, AcknowledgedFaults> all = stored.faults();
    if (all.isEmpty() && state.incidents().stream().allMatch(one -> one.coverage().isEmpty())) {
      return state;
    }
    return new TrackerState(
        state.cluster(),
        state.at(),
        state.subjects(),
        state.checks(),
        state.maintenance(),
        state.faults(),
        state.incidents().stream()
            .map(one ->
                Incidents.withCoverage(one, newest(one, all, state.at().orElse(Instant.EPOCH))))
            .toList(),
        state.undelivered());
  }

  private static Optional<Coverage> newest(
      Incident incident, Map<Acknowledgement, AcknowledgedFaults> all, Instant now) {
    return all.entrySet().stream()
        .filter(one -> incident.alerts().stream().anyMatch(alert -> covers(one.getValue(), alert)))
        .reduce((older, newer) -> newer)
        .flatMap(one -> coverage(one.getKey(), one.getValue()))
        .or(() ->
            incident.coverage().map(old -> hasRecovered(incident, old, now) ? old : ended(old)));
  }

  /** The page drops an acknowledgement at the repair, but a tracker needs it to name a relapse. */
  private static boolean hasRecovered(Incident incident, Coverage old, Instant now) {
    return incident.failures().stream()
        .noneMatch(one ->
            (one.lasts() && !Incidents.hasPaused(one))
                || Recurrence.isExpected(one, old.person().since(), now));
  }

  private static boolean covers(AcknowledgedFaults faults, Incident.Alert alert) {
    return faults.components().contains(alert.component()) && !alert.since().isAfter(faults.at());
  }

  /** Older pages stored notes without an end, which mute nothing. An assignee must have a name. */
  private static Optional<Coverage> coverage(Acknowledgement given, AcknowledgedFaults faults) {
    return given
        .until()
        .filter(until -> !given.by().isBlank())
        .map(
            until -> new Coverage(new Assignee(given.by(), faults.at(), until), faults.toString()));
  }

  private static Coverage ended(Coverage old) {
    Instant since = old.person().since();
    return new Coverage(new Assignee(old.person().name(), since, since), old.faults());
  }
}
