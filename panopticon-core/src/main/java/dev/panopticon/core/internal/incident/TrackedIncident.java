package dev.panopticon.core.internal.incident;

import dev.panopticon.core.incident.Failure;
import dev.panopticon.core.incident.Incident;
import dev.panopticon.core.incident.Incident.Alert;
import dev.panopticon.core.incident.Incident.Grouping;
import dev.panopticon.core.rating.Rating;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** A mutable copy of an {@link Incident}, which exists only while one round is processed. */
final class TrackedIncident {

  final String id;
  final Set<TrackedFailure> failures = new LinkedHashSet<>();

  /** The failures that are only kept for their history. */
  final List<TrackedFailure> past = new ArrayList<>();

  /** By component. */
  final Map<String, Alert> alerts = new LinkedHashMap<>();

  final List<Alert> ended = new ArrayList<>();
  final boolean wasAnnounced;
  String cause;
  Instant since;
  Instant pagedAt;
  String summary;
  Optional<Incident.Assignee> assignee;
  Optional<Incident.Coverage> coverage;

  /** Copies an incident. No start is later than the round, even if the clock was set back. */
  TrackedIncident(Incident incident, Instant at) {
    id = incident.id();
    cause = incident.cause();
    since = Times.min(incident.since(), at);
    pagedAt = Times.min(incident.pagedAt(), at);
    summary = incident.summary();
    assignee = incident.assignee();
    coverage = incident.coverage();
    wasAnnounced = !incident.alerts().isEmpty();
    incident.ended().stream()
        .filter(one -> Duration.between(one.since(), at).abs().compareTo(Times.UNREPORTED) < 0)
        .forEach(ended::add);
    incident.failures().forEach(one -> new TrackedFailure(one, at).moveTo(this));
    for (Alert one : incident.alerts()) {
      put(dated(one, Times.min(one.since(), at)));
    }
  }

  /** Adds an empty incident to the others. */
  static TrackedIncident open(String cause, Instant since, List<TrackedIncident> all) {
    String time = since.truncatedTo(ChronoUnit.SECONDS).toString().replaceAll("[-:]", "");
    String id =
        unique(
            time.replaceAll("[TZ]", "-") + cause,
            "-",
            name -> all.stream().anyMatch(one -> one.id.equals(name)));
    TrackedIncident incident =
        new TrackedIncident(
            new Incident(
                id, cause, since, since, "", List.of(), List.of(), List.of(), Optional.empty()),
            since);
    all.add(incident);
    return incident;
  }

  /** Returns a name, followed by a number if it is taken. */
  static String unique(String name, String separator, Predicate<String> isTaken) {
    String unique = name;
    for (int number = 2; isTaken.test(unique); number++) {
      unique = name + separator + number;
    }
    return unique;
  }

  Incident toIncident() {
    return new Incident(
        id,
        cause,
        since,
        pagedAt,
        summary,
        Stream.concat(past.stream(), failures.stream()).map(TrackedFailure::toFailure).toList(),
        List.copyOf(alerts.values()),
        ended,
        assignee,
        coverage);
  }

  void put(Alert alert) {
    alerts.put(alert.component(), alert);
  }

  void put(Alert one, Grouping group) {
    put(
        new Alert(
            one.component(),
            one.severity(),
            one.labels(),
            group,
            one.since(),
            one.reopened(),
            one.reason()));
  }

  void end(Alert alert, Instant at) {
    alerts.remove(alert.component());
    ended.add(dated(alert, at));
  }

  private static Alert dated(Alert one, Instant since) {
    return new Alert(
        one.component(),
        one.severity(),
        one.labels(),
        one.group(),
        since,
        one.reopened(),
        one.reason());
  }

  Rating severity() {
    return alerts.values().stream().map(Alert::severity).reduce(Rating.HEALTHY, Rating::worst);
  }

  Rating severityOf(String component) {
    Alert alert = alerts.get(component);
    return alert == null ? Rating.HEALTHY : alert.severity();
  }

  /** Returns whether its teams have heard that it is over, before a failure became due. */
  boolean isResolved(TrackedFailure due) {
    return alerts.isEmpty()
        && failures.stream().anyMatch(one -> one.isAnnounced() && !one.equals(due));
  }

  Stream<TrackedFailure> lasting() {
    return failures.stream().filter(TrackedFailure::lasts);
  }

  /** Returns the failures that a maintenance keeps from paging, but that are not over. */
  Stream<TrackedFailure> muted() {
    return lasting().filter(one -> one.notice == Failure.Notice.MUTED);
  }

  List<TrackedFailure> announced(String component) {
    return failures.stream()
        .filter(one -> one.isAnnounced() && one.component().equals(component))
        .toList();
  }
}
