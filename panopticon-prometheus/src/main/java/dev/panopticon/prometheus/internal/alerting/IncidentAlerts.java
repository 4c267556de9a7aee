package dev.panopticon.prometheus.internal.alerting;

import dev.panopticon.core.incident.Failure;
import dev.panopticon.core.incident.Incident;
import dev.panopticon.core.internal.message.AlertTexts;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.watch.Round;
import dev.panopticon.core.watch.Standing;
import dev.panopticon.core.watch.Subject;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Gives the alerts of incidents the form that Alertmanager takes. It decides nothing. */
final class IncidentAlerts {

  private final Round round;
  private final AlertTexts texts;
  private final Map<Alert.Name, Alert> before;
  private final Map<String, String> newIds;
  private final Instant now;

  /**
   * Reads a round.
   *
   * @param before the alerts that were firing
   * @param now the time on this machine at which the round arrived
   */
  IncidentAlerts(Round round, Map<Alert.Name, Alert> before, Instant now) {
    this.round = round;
    this.texts = new AlertTexts(round.status(), round::isMuted);
    this.before = before;
    this.newIds = before.isEmpty() ? Map.of() : round.renamedComponents();
    this.now = now;
  }

  /** Returns the alerts of an incident. The first one has the summary for their group. */
  List<Alert> of(Incident incident) {
    return texts.inOrder(incident, incident.alerts()).stream()
        .map(alert -> of(incident, alert))
        .toList();
  }

  private Alert of(Incident incident, Incident.Alert alert) {
    Alert.Name name = Alert.Name.of(round.status().cluster().id(), alert);
    List<Failure> failures = texts.failures(incident, alert);
    Optional<Alert> open = Optional.ofNullable(before.get(name));
    Optional<Alert> last =
        open.or(() ->
            before.values().stream()
                .filter(one -> one.name().group().equals(name.group()))
                .filter(one -> presentId(one).equals(name.component()))
                .findFirst());
    Instant start =
        open.or(() -> last.filter(one -> mustKeepStart(one.name(), name)))
            .map(Alert::startsAt)
            .orElseGet(() -> last.isPresent() ? now : start(incident, alert, failures));
    boolean isNew = alert.since().equals(round.status().at());
    // A restored alert can be all that reports a milder failure.
    boolean standsForMilder =
        last.isEmpty() && failures.stream().noneMatch(one -> one.severity() == alert.severity());
    boolean isMeasured =
        failures.stream()
            .filter(one -> one.state() == Failure.State.FAILING)
            .anyMatch(one -> standsForMilder || one.severity() == alert.severity());
    boolean isSeen = isMeasured || (last.isEmpty() && reportsOnlyOthers(incident, failures));
    return new Alert(
        name,
        start,
        texts.of(incident, alert, last.map(Alert::notes), start),
        AlertEvidence.of(
            Stream.concat(failures.stream(), unseen(incident, last)).distinct().toList()),
        isSeen || isNew ? now : last.map(Alert::seenAt).orElse(Instant.EPOCH));
  }

  /**
   * Gives an alert of the first rounds the start that it would have had if the alerts of the
   * earlier run had been known by then.
   */
  static Alert withStartOfReplaced(Alert unsent, List<Alert> earlier) {
    return earlier.stream()
        .filter(one -> one.name().group().equals(unsent.name().group()))
        .filter(one -> one.name().component().equals(unsent.name().component()))
        .filter(one -> mustKeepStart(one.name(), unsent.name()))
        .findFirst()
        .map(one -> unsent.startedAt(one.startsAt()))
        .orElse(unsent);
  }

  /**
   * A milder alert, or one for another team, may go to another receiver. With a new start, {@code
   * group_wait} would let it arrive after the end of the alert that it replaces.
   */
  private static boolean mustKeepStart(Alert.Name replaced, Alert.Name next) {
    return replaced.severity().isWorseThan(next.severity())
        || !replaced.custom().equals(next.custom());
  }

  /**
   * Returns the failures that an alert had named before a gap. Without them, a replica that takes
   * it over would page for them again.
   */
  private static Stream<Failure> unseen(Incident incident, Optional<Alert> last) {
    return last.filter(one -> !one.evidence().checks().isEmpty()).map(Alert::asFound).stream()
        .flatMap(named -> incident.failures().stream().filter(one -> named.reports(one.place())))
        .filter(one -> one.state() == Failure.State.UNSEEN)
        .filter(one -> one.notice() == Failure.Notice.ANNOUNCED);
  }

  /** Returns the id that the component of an earlier alert has now. */
  private String presentId(Alert earlier) {
    String id = earlier.name().component();
    return newIds.getOrDefault(id, id);
  }

  /** An alert whose own checks get no answer may be all that reports the failures it covers. */
  private static boolean reportsOnlyOthers(Incident incident, List<Failure> own) {
    return own.stream().anyMatch(one -> one.state() == Failure.State.UNSEEN)
        && incident.failures().stream()
            .filter(one -> one.notice() == Failure.Notice.COVERED)
            .anyMatch(one -> one.state() == Failure.State.FAILING);
  }

  /**
   * Alertmanager skips {@code group_wait} for an old alert. So one that shares its notification
   * starts now, and an outage that a gap or another fault has hidden starts when it was first
   * measured.
   */
  private Instant start(Incident incident, Incident.Alert alert, List<Failure> failures) {
    if (incident.alerts().size() > 1 || !alert.group().nodes().isEmpty()) {
      return now;
    }
    boolean isLate =
        alert.severity() == Rating.CRITICAL
            && Optional.ofNullable(
                    round.state().subjects().get(Subject.component(alert.component())))
                .filter(one ->
                    one.standing().since().isBefore(alert.since())
                        || one.before().map(Standing::rating).orElse(null) == Rating.UNKNOWN)
                .isPresent();
    return failures.stream()
        .filter(one -> isLate)
        .map(Failure::since)
        .max(Comparator.naturalOrder())
        .orElse(alert.since());
  }
}
