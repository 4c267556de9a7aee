package dev.panopticon.prometheus.internal.alerting;

import dev.panopticon.core.incident.Incident;
import dev.panopticon.core.internal.incident.EndedAcknowledgements;
import dev.panopticon.core.internal.incident.FoundAlert;
import dev.panopticon.core.internal.incident.Incidents;
import dev.panopticon.core.internal.incident.PagingOptions;
import dev.panopticon.core.internal.incident.PagingOptions.Acknowledged;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.watch.AcknowledgedFaults;
import dev.panopticon.core.watch.Round;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The incidents whose alerts a delivery sends. Not thread-safe.
 *
 * <p>These are the tracker's, unless the delivery knows more: its settings, the acknowledgements of
 * the host, or alerts that it has found in Alertmanager. It then passes that to the same function
 * of the core, and keeps the result until it agrees with the tracker again. It cannot tell the
 * tracker instead, because it only receives rounds, and several deliveries may share one tracker.
 *
 * <p>Without this second call, a new symptom of a silenced cause would not page. The class also has
 * rules of its own, which keep acknowledgements and the alerts of other replicas from paging twice.
 */
final class DeliveredIncidents {

  private final AlertSettings settings;
  private final Map<String, Acknowledged> acknowledged = new HashMap<>();

  /** Those that are over or exceeded. The host may pass them again if it fails to delete them. */
  private final Set<AcknowledgedFaults> ended = new HashSet<>();

  /** The components whose acknowledgement the latest round has exceeded. */
  private final Set<String> justExceeded = new HashSet<>();

  /** The components whose acknowledgement has outlasted the latest round. */
  private final Set<String> inEffect = new HashSet<>();

  private List<Incident> beforeRound = List.of();
  private List<Incident> incidents = List.of();
  private Set<String> unclosed = Set.of();
  private boolean hasStarted;

  private SavedIncidents saved = new SavedIncidents(List.of());

  /** Whether nothing but the first round has been applied to the saved incidents. */
  private boolean isJustRestored;

  DeliveredIncidents(AlertSettings settings) {
    this.settings = settings;
  }

  List<Incident> all() {
    return incidents;
  }

  /** Takes a round, and the acknowledgements that were in effect before it. */
  void update(Round round, Collection<AcknowledgedFaults> given) {
    review(given, round);
    List<Incident> tracked = round.earlierIncidents();
    List<Incident> before =
        hasStarted
            ? Incidents.withAssigneesOf(tracked, incidents)
            : tracked.stream()
                .map(one -> given.isEmpty() ? one : withoutCoverage(one, round.status().at()))
                .toList();
    isJustRestored = !hasStarted;
    if (!hasStarted) {
      saved = new SavedIncidents(tracked);
      hasStarted = true;
    }
    beforeRound = before;
    incidents =
        before.equals(tracked) && options().equals(PagingOptions.DEFAULT)
            ? round.state().incidents()
            : round.incidentsAfter(before, options());
  }

  /**
   * A host that passes acknowledgements may also give them to its tracker. A restored copy of one
   * that is in effect would never hear of its end.
   */
  private static Incident withoutCoverage(Incident tracked, Instant now) {
    return tracked.assignee().isPresent()
            || tracked.coverage().filter(one -> now.isBefore(one.person().until())).isEmpty()
        ? tracked
        : Incidents.withCoverage(tracked, Optional.empty());
  }

  private void review(Collection<AcknowledgedFaults> given, Round round) {
    ended.retainAll(new HashSet<>(given));
    justExceeded.clear();
    inEffect.clear();
    acknowledged.replaceAll((id, one) -> Acknowledged.ended(one.at()));
    Comparator<Acknowledged> strongest =
        Comparator.comparing(Acknowledged::covers).thenComparing(Acknowledged::at);
    for (AcknowledgedFaults one : given) {
      if (ended.contains(one)) {
        continue;
      }
      List<String> exceeded = one.exceededIn(round);
      justExceeded.addAll(exceeded);
      boolean isExceeded = !exceeded.isEmpty();
      Acknowledged now =
          isExceeded
              ? Acknowledged.ended(one.at())
              : new Acknowledged(one.at(), one.severity(), /* hasSilence= */ true);
      one.components().forEach(id -> acknowledged.merge(id, now, BinaryOperator.maxBy(strongest)));
      if (isExceeded || one.isOverIn(round)) {
        ended.add(one);
      } else {
        inEffect.addAll(one.components());
      }
    }
  }

  /** Forgets the acknowledgements that had ended by a round, and no longer mattered in it. */
  void forgetAcknowledgements(Round round) {
    if (!acknowledged.isEmpty()) {
      Set<String> kept = EndedAcknowledgements.componentsToRemember(incidents, round.status());
      acknowledged
          .entrySet()
          .removeIf(one -> !kept.contains(one.getKey()) && !inEffect.contains(one.getKey()));
    }
  }

  /** Has the next alert of a component notify, although Alertmanager has not reported an end. */
  void endedUnreported(String component, Instant at) {
    acknowledged.merge(
        component,
        Acknowledged.ended(at),
        BinaryOperator.maxBy(Comparator.comparing(Acknowledged::at)));
  }

  /** Keeps later outages out of the groups of these alerts, which a pager may not have closed. */
  void setLateEnds(Set<Alert.Name> alerts) {
    unclosed =
        alerts.stream()
            .filter(one -> one.severity() == Rating.CRITICAL)
            .map(one -> one.group().service())
            .collect(Collectors.toSet());
  }

  /** Returns whether an alert that Alertmanager lacks reports the same as one that it has. */
  boolean wouldRepeat(Alert found, Predicate<Incident.Alert> isUnlisted) {
    return incidents.stream()
        .anyMatch(incident ->
            incident.alerts().stream()
                .anyMatch(own ->
                    own.severity() == found.severity()
                        && isUnlisted.test(own)
                        && found.asFound().matches(incident, own)));
  }

  /**
   * A replica that was blind to a fault takes it for a new one, which exceeds an acknowledgement.
   * That must not page again if another replica had paged for it before the acknowledgement.
   */
  void forgetIfOnlySeenLate(Alert found, Round round) {
    String id = found.name().component();
    Acknowledged exceeded = acknowledged.get(id);
    if (justExceeded.contains(id)
        && exceeded != null
        && exceeded.hasEnded()
        && found.startsAt().isBefore(exceeded.at())
        && beforeRound.stream()
            .flatMap(incident -> incident.alerts().stream())
            .noneMatch(own -> own.component().equals(id))
        && incidents.stream()
            .flatMap(incident -> incident.failures().stream())
            .filter(one -> one.lasts() && one.place().component().equals(id))
            .filter(one -> one.severity() == found.severity())
            .allMatch(one -> found.asFound().reports(one.place()))) {
      acknowledged.remove(id);
      incidents = round.incidentsAfter(beforeRound, options());
    }
  }

  /** Continues the alerts of another process, and repeats the latest round with them. */
  void takeOver(List<Alert> found, Predicate<Incident.Alert> isUnlisted, Round round) {
    for (Alert alert : found) {
      acknowledged.computeIfPresent(
          alert.name().component(),
          (id, one) -> wouldPageTwice(one, alert) ? null : endedIfReopened(one, alert));
    }
    if (isJustRestored) {
      resume(found, isUnlisted, round);
    }
    for (Alert alert : found) {
      if (!saved.wasOnlyWaiting(alert)) {
        incidents =
            saved.withTimeOfPage(alert, round).addTo(incidents, isUnlisted, round.status().at());
      }
    }
    incidents = round.incidentsAfter(incidents, options());
  }

  /**
   * The saved state is the tracker's. The alerts in Alertmanager add what only the earlier delivery
   * knew, so the first round is repeated with that.
   */
  private void resume(List<Alert> found, Predicate<Incident.Alert> isUnlisted, Round round) {
    isJustRestored = false;
    Instant at = round.status().at();
    for (Alert alert : found) {
      Optional<Incident.Alert> own = saved.formOf(alert);
      if (own.isPresent() && alert.evidence().checks().isEmpty()) {
        FoundAlert waiting = new FoundAlert(own.get(), Map.of(), Map.of(), alert.seenAt());
        saved = new SavedIncidents(waiting.addRepairTo(saved.all(), at));
        beforeRound = waiting.addRepairTo(beforeRound, at);
      } else if (own.isPresent()) {
        beforeRound = saved.withTimeOfPage(alert, round).addTo(beforeRound, isUnlisted, at);
      }
    }
    for (Alert alert : found) {
      if (saved.isSplitOff(alert, found)) {
        beforeRound = alert.asFound().addTo(beforeRound, isUnlisted, at);
      }
    }
    incidents = round.incidentsAfter(beforeRound, options());
  }

  /**
   * An alert that began well after an acknowledgement has notified by itself, so the end of that
   * acknowledgement must not reopen it. One that was reopened since is left alone anyway.
   */
  private boolean wouldPageTwice(Acknowledged one, Alert alert) {
    return one.hasEnded()
        && one.at().plus(options().grace()).isBefore(alert.startsAt())
        && alert.name().reopened().filter(one.at()::isBefore).isEmpty();
  }

  /**
   * After a start, the host may pass an acknowledgement that has ended, although the fault that
   * exceeded it is over. The label of an alert that its end has reopened still shows that.
   */
  private static Acknowledged endedIfReopened(Acknowledged one, Alert alert) {
    return alert.name().reopened().filter(one.at().plusMillis(1)::equals).isPresent()
        ? Acknowledged.ended(one.at())
        : one;
  }

  /** Returns the incidents that the tracker had before the first round. */
  List<Incident> restored() {
    return saved.all();
  }

  private PagingOptions options() {
    return new PagingOptions(
        settings.withAffected(), settings.resendEvery(), acknowledged, unclosed);
  }
}
