package dev.panopticon.prometheus.internal.alerting;

import dev.panopticon.core.incident.Failure;
import dev.panopticon.core.incident.Incident;
import dev.panopticon.core.internal.incident.FoundAlert;
import dev.panopticon.core.internal.incident.Incidents;
import dev.panopticon.core.watch.Round;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Compares the alerts in Alertmanager with the incidents that an earlier run has saved. */
record SavedIncidents(List<Incident> all) {

  /**
   * Returns whether the saved state has this alert, all its failures had recovered, and no replica
   * has measured one since. The incidents then know more than Alertmanager does, and the alert must
   * not be taken for that of a new failure.
   */
  boolean wasOnlyWaiting(Alert listed) {
    Alert.Name name = listed.name();
    List<Failure> saved =
        all.stream()
            .filter(incident -> incident.alerts().stream().anyMatch(own -> isSame(own, name)))
            .flatMap(incident -> incident.failures().stream())
            .filter(one -> one.lasts() && one.notice() == Failure.Notice.ANNOUNCED)
            .filter(one -> one.place().component().equals(name.component()))
            .filter(one -> one.severity() == name.severity())
            .toList();
    return saved.stream().allMatch(Incidents::hasPaused)
        && saved.stream().anyMatch(one -> listed.seenAt().isBefore(one.course().changedAt()));
  }

  /**
   * Alertmanager knows when a fault began. Only a saved state knows that it paged later. The time
   * of a page that has yet to be sent does not apply to the listed alert.
   */
  FoundAlert withTimeOfPage(Alert listed, Round round) {
    FoundAlert found = listed.asFound();
    return formOf(listed)
        .filter(own -> own.since().isAfter(listed.startsAt()))
        .filter(own -> !hasUnsentPage(own, listed) || hasRecovered(own, round))
        .map(own ->
            isSame(own, listed.name())
                ? new FoundAlert(own, found.checks(), found.targets(), found.seenAt())
                : listed.startedAt(own.since()).asFound())
        .orElse(found);
  }

  /** Returns whether a saved alert was reopened after Alertmanager last heard of it. */
  private static boolean hasUnsentPage(Incident.Alert saved, Alert listed) {
    Instant label = listed.name().reopened().orElse(Instant.MIN);
    return saved.reopened().filter(label::isBefore).isPresent()
        && saved.since().toEpochMilli() > listed.seenAt().toEpochMilli();
  }

  private static boolean hasRecovered(Incident.Alert saved, Round round) {
    return round.state().incidents().stream()
        .flatMap(incident -> incident.failures().stream())
        .filter(one -> one.lasts() && one.place().component().equals(saved.component()))
        .filter(one -> one.severity() == saved.severity())
        .allMatch(Incidents::hasPaused);
  }

  /** Returns the saved form of an alert, which only a delivery may have reopened. */
  Optional<Incident.Alert> formOf(Alert listed) {
    Alert.Name name = listed.name();
    return all.stream()
        .flatMap(incident -> incident.alerts().stream())
        .filter(own -> own.component().equals(name.component()))
        .filter(own ->
            own.severity() == name.severity()
                && own.group().service().equals(name.group().service()))
        .findFirst();
  }

  /**
   * Returns whether a delivery has sent some failures of a saved alert as an alert of their own,
   * while the others are still listed under the saved one.
   */
  boolean isSplitOff(Alert listed, List<Alert> allListed) {
    String component = listed.name().component();
    return formOf(listed).isEmpty()
        && allListed.stream()
            .anyMatch(one -> one.name().component().equals(component) && formOf(one).isPresent())
        && all.stream()
            .flatMap(incident -> incident.failures().stream())
            .filter(one -> one.lasts() && one.notice() == Failure.Notice.ANNOUNCED)
            .anyMatch(one -> listed.asFound().reports(one.place()));
  }

  private static boolean isSame(Incident.Alert saved, Alert.Name listed) {
    return Alert.Name.of(listed.cluster(), saved).equals(listed);
  }
}
