package dev.panopticon.prometheus.internal.alerting;

import dev.panopticon.core.incident.AlertMessage;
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
    first.earlierIncidents().stream()
        .flatMap(incident -> incident.alerts().stream())
        .map(alert -> new Alert(Alert.Name.of(cluster, alert), alert.since(), NO_TEXT))
        .forEach(alert -> alerts.put(alert.name(), alert));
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
