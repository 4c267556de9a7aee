package dev.panopticon.core.internal.incident;

import dev.panopticon.core.cluster.Cause;
import dev.panopticon.core.incident.Failure.Place;
import dev.panopticon.core.incident.Incident.Alert;
import dev.panopticon.core.incident.Incident.Grouping;
import dev.panopticon.core.incident.Incident.Reason;
import dev.panopticon.core.rating.Rating;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Begins and reopens the alerts of incidents. An alert never leaves its group. */
final class Alerts {

  private static final String NODE_PREFIX = "node/";

  private final Observation round;
  private final Blame blame;

  private final List<Storms.Page> raised = new ArrayList<>();
  private final Set<String> takenGroups = new HashSet<>();

  /**
   * A pager may not have closed these yet, and would take another outage for the old one. Each has
   * the time of its page.
   */
  private final Map<String, Instant> closingGroups = new HashMap<>();

  Alerts(Observation round, Blame blame, List<TrackedIncident> incidents) {
    this.round = round;
    this.blame = blame;
    incidents.forEach(
        one -> one.alerts.values().forEach(alert -> takenGroups.add(alert.group().service())));
    for (TrackedIncident incident : incidents) {
      incident.ended.stream()
          .filter(alert -> alert.severity() == Rating.CRITICAL)
          .forEach(alert -> closingGroups.put(alert.group().service(), incident.pagedAt));
    }
  }

  /** Begins the alert of a failure, or raises it to the severity of that failure. */
  void raise(TrackedIncident incident, TrackedFailure failure, Instant since) {
    String id = failure.component();
    Optional<Alert> old = Optional.ofNullable(incident.alerts.get(id));
    Grouping group =
        old.map(Alert::group)
            .filter(one -> !one.service().isEmpty())
            .map(one -> new Grouping(one.service(), withNodesOf(failure, one.nodes()), one.cause()))
            .orElseGet(() -> group(incident, failure));
    if (failure.severity.isWorseThan(incident.severity())) {
      incident.pagedAt = since;
    }
    incident.put(
        new Alert(id, failure.severity, labels(id), group, since, old.flatMap(Alert::reopened)));
    if (failure.isCritical()) {
      raised.add(new Storms.Page(incident, Objects.requireNonNull(incident.alerts.get(id))));
    }
  }

  /** A raised alert also names the node that has made it worse, which may outlast the first. */
  private static List<String> withNodesOf(TrackedFailure failure, List<String> nodes) {
    return nodes.isEmpty()
        ? nodes
        : Stream.concat(nodes.stream(), failure.place.nodes().stream())
            .distinct()
            .sorted()
            .toList();
  }

  /** Returns the alerts that have become critical in this round. */
  List<Storms.Page> raised() {
    return raised;
  }

  /**
   * Notifies the same receiver again. With changed labels, it would hear that the outage is over.
   */
  void reopen(TrackedIncident incident, Alert alert, Reason reason, Instant label) {
    incident.put(
        new Alert(
            alert.component(),
            alert.severity(),
            alert.labels(),
            alert.group(),
            round.at,
            Optional.of(label.truncatedTo(ChronoUnit.MILLIS)),
            reason));
  }

  /** An alert must not name only nodes that are back, while it reports the loss of others. */
  void followNodes(TrackedIncident incident) {
    for (Alert alert : List.copyOf(incident.alerts.values())) {
      Grouping old = alert.group();
      List<TrackedFailure> own =
          incident.announced(alert.component()).stream().filter(round::shows).toList();
      List<String> lost =
          own.stream().flatMap(one -> one.place.nodes().stream()).distinct().sorted().toList();
      if (!old.nodes().isEmpty()
          && !lost.isEmpty()
          && Collections.disjoint(old.nodes(), lost)
          && own.stream().anyMatch(one -> one.isFailing() && one.severity == alert.severity())) {
        Grouping group = old.withOrigin(lost, old.cause());
        incident.put(
            new Alert(
                alert.component(),
                alert.severity(),
                alert.labels(),
                group,
                round.at,
                alert.reopened(),
                Reason.FURTHER_FAILURE));
      }
    }
  }

  private Map<String, String> labels(String component) {
    return round.status.cluster().labelsOf(component);
  }

  private Grouping group(TrackedIncident incident, TrackedFailure failure) {
    Place place = failure.place;
    String id = place.component();
    List<String> nodes = place.nodes();
    // Alertmanager is often set up to inhibit the milder alerts of a group.
    boolean standsAlone =
        place.check().isEmpty()
            || incident.severity().isWorseThan(failure.severity)
            || (round.options.withAffected() && !blame.facts(place).isEmpty());
    if (blame.isSymptom(place) && standsAlone) {
      return new Grouping(newGroup(id, failure), nodes, "");
    }
    String cause =
        incident.failures.stream()
            .map(one -> one.place.nodes())
            .filter(lost -> !lost.isEmpty())
            .map(lost -> NODE_PREFIX + String.join(",", lost))
            .findFirst()
            .orElse(incident.cause);

    String name =
        incident.alerts.values().stream()
            .filter(one -> !one.group().service().isEmpty())
            .filter(one -> !isOfEarlierCause(one, incident))
            .filter(one -> mayShareGroup(failure, one, incident))
            // A cause may return to its closing group, where a new target would look like the old.
            .filter(one -> place.target().isEmpty() || !wouldHide(one.group().service(), failure))
            .max(Comparator.comparing(Alert::severity))
            .map(one -> one.group().service())
            .orElseGet(() ->
                newGroup(takenGroups.contains(cause) && nodes.isEmpty() ? id : cause, failure));
    return new Grouping(name, nodes, nodes.isEmpty() && !cause.equals(id) ? cause : "");
  }

  /**
   * A symptom can page before its cause is found. The cause must not join that group, because
   * routes and silences expect it under its own name.
   */
  private static boolean isOfEarlierCause(Alert alert, TrackedIncident incident) {
    Grouping group = alert.group();
    String cause = group.cause().isEmpty() ? alert.component() : group.cause();
    return incident.cause.equals(Cause.NODES)
        ? !group.service().startsWith(NODE_PREFIX)
        : !cause.equals(incident.cause);
  }

  /**
   * The worse alert of a group may inhibit the milder, so that needs one node, or one cause and
   * team. The warning of a cause is never hidden by its symptom, because the diagnosis can change.
   */
  private boolean mayShareGroup(TrackedFailure failure, Alert other, TrackedIncident incident) {
    boolean isItsCause = other.component().equals(incident.cause);
    boolean isItsSymptom = other.group().cause().equals(failure.component());
    Rating ofCause = isItsCause ? other.severity() : failure.severity;
    return failure.severity == other.severity()
        || !Collections.disjoint(failure.place.nodes(), other.group().nodes())
        || ((isItsCause || isItsSymptom)
            && ofCause != Rating.WARNING
            && other.labels().equals(labels(failure.component())));
  }

  private boolean wouldHide(String group, TrackedFailure failure) {
    if (failure.isCritical() && round.options.unclosed().contains(group)) {
      return true;
    }
    Instant pagedAt = closingGroups.get(group);
    return pagedAt != null
        && failure.isCritical()
        && failure.returns == 0
        && (!failure.place.target().isEmpty() || !round.isWithin(round.sameFault(), pagedAt));
  }

  private String newGroup(String name, TrackedFailure failure) {

    String group =
        TrackedIncident.unique(
            name, "/", one -> takenGroups.contains(one) || wouldHide(one, failure));
    takenGroups.add(group);
    return group;
  }
}
