package dev.panopticon.prometheus.internal.alerting;

import dev.panopticon.core.incident.AlertMessage;
import dev.panopticon.core.incident.Failure;
import dev.panopticon.core.incident.Incident;
import dev.panopticon.core.watch.Round;
import java.time.Instant;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The alerts of the saved state that were neither found in Alertmanager nor measured again. If it
 * has lost them in a restart, their receivers must still hear of their end. Not thread-safe.
 */
final class RestoredAlerts {
  private static final AlertMessage NO_TEXT = new AlertMessage("", "", "", "", "");

  private final Map<Alert.Name, Alert> alerts = new LinkedHashMap<>();

  /** Adds the alerts that the tracker had before its first round. */
  void addAllBefore(Round first) {
    String cluster = first.status().cluster().id();
    for (Incident incident : first.earlierIncidents()) {
      for (Incident.Alert saved : incident.alerts()) {
        Alert.Name name = Alert.Name.of(cluster, saved);
        alerts.put(name, new Alert(name, saved.since(), NO_TEXT, evidence(incident, saved)));
      }
    }
  }

  private static AlertEvidence evidence(Incident incident, Incident.Alert alert) {
    return AlertEvidence.of(
        incident.failures().stream()
            .filter(one -> one.notice() == Failure.Notice.ANNOUNCED)
            .filter(one -> one.place().component().equals(alert.component()))
            .toList());
  }

  List<Alert> all() {
    return List.copyOf(alerts.values());
  }

  boolean contains(Alert.Name name) {
    return alerts.containsKey(name);
  }

  void removeAll(Collection<Alert.Name> names) {
    alerts.keySet().removeIf(names::contains);
  }

  /** Removes the alerts that began at or after a time, and returns their names. */
  List<Alert.Name> removeSince(Instant time) {
    List<Alert.Name> later =
        all().stream().filter(one -> !one.startsAt().isBefore(time)).map(Alert::name).toList();
    later.forEach(alerts::remove);
    return later;
  }
}
