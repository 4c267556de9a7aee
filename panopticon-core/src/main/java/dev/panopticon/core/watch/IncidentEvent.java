package dev.panopticon.core.watch;

import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.incident.AlertMessage;
import dev.panopticon.core.incident.Incident;
import dev.panopticon.core.internal.incident.Incidents;
import dev.panopticon.core.internal.message.AlertTexts;
import dev.panopticon.core.internal.message.EndedAlertTexts;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * News of an incident. A watch passes it to the listeners of {@link Panopticon#onIncident}.
 *
 * @param kind what has happened
 * @param incident the incident after it has happened
 * @param alerts the alerts whose teams are concerned. Those that have ended or become milder are
 *     given as they were before
 * @param cluster the id of the cluster. The id of an incident is unique only within its cluster
 * @param messages the message for each of these alerts by its component, the cause first. If only
 *     the cause has changed, it has those for all alerts of the incident
 */
public record IncidentEvent(
    Kind kind,
    Incident incident,
    List<Incident.Alert> alerts,
    String cluster,
    Map<String, AlertMessage> messages) {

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

  /** Creates an event with unmodifiable copies of the alerts and messages. */
  public IncidentEvent {
    Objects.requireNonNull(kind, "kind");
    Objects.requireNonNull(incident, "incident");
    Objects.requireNonNull(cluster, "cluster");
    alerts = List.copyOf(alerts);
    messages = Collections.unmodifiableMap(new LinkedHashMap<>(messages));
  }

  /** Creates an event with an empty cluster id, whose message is the summary of the incident. */
  public IncidentEvent(Kind kind, Incident incident, List<Incident.Alert> alerts) {
    this(kind, incident, alerts, "", Map.of());
  }

  /**
   * Returns the text to send to a person. It has the cluster, and then the {@linkplain
   * AlertMessage#description() description} of each alert: what broke, whom it hurts, what changed,
   * and the first step.
   */
  public String message() {
    String text =
        messages.values().stream()
            .map(AlertMessage::description)
            .distinct()
            .collect(Collectors.joining("\n\n"));
    return (cluster.isEmpty() ? "" : cluster + ": ") + (text.isEmpty() ? incident.summary() : text);
  }

  private IncidentEvent described(ClusterStatus status, AlertTexts texts) {
    Map<String, AlertMessage> described = new LinkedHashMap<>();
    for (Incident.Alert alert :
        texts.inOrder(incident, alerts.isEmpty() ? incident.alerts() : alerts)) {
      described.put(
          alert.component(),
          incident.alerts().stream()
              .filter(firing -> firing.component().equals(alert.component()))
              .findFirst()
              .map(firing -> texts.of(incident, firing, Optional.empty(), firing.since()))
              .orElseGet(() -> messageOfEnded(alert, status)));
    }
    return new IncidentEvent(kind, incident, alerts, status.cluster().id(), described);
  }

  private AlertMessage messageOfEnded(Incident.Alert alert, ClusterStatus status) {
    Set<String> checks = EndedAlertTexts.checksOf(incident, alert);
    return EndedAlertTexts.of(
        alert.component(), alert.group().nodes(), checks, Optional.empty(), status);
  }

  /** Returns the events that lead from earlier incidents to those of a round. */
  static List<IncidentEvent> between(List<Incident> earlier, Round round) {
    List<IncidentEvent> events = between(earlier, round.state().incidents());
    if (events.isEmpty()) {
      return events;
    }
    AlertTexts texts = new AlertTexts(round.status(), round::isMuted);
    return events.stream().map(event -> event.described(round.status(), texts)).toList();
  }

  /** Returns the events without their cluster and messages. */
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
