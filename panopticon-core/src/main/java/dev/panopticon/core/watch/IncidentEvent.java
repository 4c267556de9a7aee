package dev.panopticon.core.watch;

import dev.panopticon.core.incident.Incident;
import dev.panopticon.core.internal.incident.Incidents;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * News of an incident. A watch passes it to the listeners of {@link Panopticon#onIncident}.
 *
 * @param kind what has happened
 * @param incident the incident after it has happened
 * @param alerts the alerts whose teams are concerned. Those that have ended or become milder are
 *     given as they were before
 */
public record IncidentEvent(Kind kind, Incident incident, List<Incident.Alert> alerts) {

  /** The kinds of change to an incident. */
  public enum Kind {
    /** It is new, or maintenance no longer mutes it. */
    OPENED,
    /** It has got worse or spread, or it still lasts at the end of its acknowledgement. */
    WORSE,
    /** It has another cause, or a part of it has improved. Nobody needs to be woken for this. */
    CHANGED,
    /** It is over. */
    RESOLVED
  }

  /** Creates an event with an unmodifiable copy of the alerts. */
  public IncidentEvent {
    Objects.requireNonNull(kind, "kind");
    Objects.requireNonNull(incident, "incident");
    alerts = List.copyOf(alerts);
  }

  static List<IncidentEvent> between(List<Incident> earlier, List<Incident> later) {
    Map<String, Incident> announced = new LinkedHashMap<>();
    earlier.stream()
        .filter(one -> !one.alerts().isEmpty())
        .forEach(one -> announced.put(one.id(), one));
    List<IncidentEvent> events = new ArrayList<>();
    for (Incident now : later) {
      Incident before = announced.remove(now.id());
      if (before != null) {
        events.addAll(between(before, now));
      } else if (!now.alerts().isEmpty()) {
        events.add(new IncidentEvent(Kind.OPENED, now, now.alerts()));
      }
    }
    for (Incident forgotten : announced.values()) {
      events.add(
          new IncidentEvent(Kind.RESOLVED, Incidents.resolved(forgotten), forgotten.alerts()));
    }
    return List.copyOf(events);
  }

  private static List<IncidentEvent> between(Incident before, Incident now) {
    if (now.alerts().isEmpty()) {
      return List.of(new IncidentEvent(Kind.RESOLVED, now, before.alerts()));
    }
    Map<String, Instant> told = new HashMap<>();
    before.alerts().forEach(one -> told.put(one.component(), one.since()));
    List<Incident.Alert> worse =
        now.alerts().stream()
            .filter(one -> !one.since().equals(told.get(one.component())))
            .toList();
    List<Incident.Alert> better = new ArrayList<>(before.alerts());
    better.removeAll(new HashSet<>(now.alerts()));
    worse.forEach(alert -> better.removeIf(one -> one.component().equals(alert.component())));
    List<IncidentEvent> events = new ArrayList<>();
    if (!worse.isEmpty()) {
      events.add(new IncidentEvent(Kind.WORSE, now, worse));
    }
    if (!better.isEmpty() || (worse.isEmpty() && !now.cause().equals(before.cause()))) {
      events.add(new IncidentEvent(Kind.CHANGED, now, better));
    }
    return events;
  }
}
