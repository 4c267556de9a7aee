package dev.panopticon.core.internal.incident;

import dev.panopticon.core.incident.Failure;
import dev.panopticon.core.incident.Failure.Place;
import dev.panopticon.core.incident.Incident;
import dev.panopticon.core.incident.Incident.Alert;
import dev.panopticon.core.rating.Rating;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Promise 6: the labels under which a delivery has sent its alerts. It knows more than the tracker,
 * so it may have chosen another group, reopened an alert, or sent one for a failure that the
 * tracker takes for covered.
 */
public final class SentLabels {
  private final Map<Reported, Alert> byFailure = new HashMap<>();
  private final Instant deliveredAt;

  /** The part of a failure that is the same for the tracker and the delivery. */
  private record Reported(Place place, Rating severity) {}

  /**
   * Reads the incidents of a delivery.
   *
   * @param deliveredAt the time of their round, which may be older than that of the tracker
   */
  public SentLabels(List<Incident> delivered, Instant deliveredAt) {
    this.deliveredAt = deliveredAt;
    for (Incident incident : delivered) {
      for (Alert alert : incident.alerts()) {
        reported(incident, alert).forEach(failure -> byFailure.put(failure, alert));
      }
    }
  }

  /** Returns the incidents of the tracker with the alerts under which their failures were sent. */
  public List<Incident> applyTo(List<Incident> tracked, Instant at) {
    Set<Alert> saved = new HashSet<>();
    List<TrackedIncident> all = new ArrayList<>();
    for (Incident incident : tracked) {
      TrackedIncident copy = new TrackedIncident(incident, at);
      for (Alert own : incident.alerts()) {
        Optional<Alert> sent = sentFor(incident, own);
        sent.ifPresent(saved::add);
        sent.ifPresent(one -> copy.put(relabelled(own, one)));
      }
      all.add(copy);
    }
    for (TrackedIncident incident : List.copyOf(all)) {
      splitOffOtherGroups(incident, saved, all);
      addAlertsOfCovered(incident, saved);
    }
    return all.stream().map(TrackedIncident::toIncident).toList();
  }

  /**
   * A tracker that began without a saved state can have one alert for failures that were sent in
   * several groups. Each further group gets an incident, so that the next run can resolve it.
   *
   * @param all the incidents, to which the new ones are added
   */
  private void splitOffOtherGroups(
      TrackedIncident incident, Set<Alert> saved, List<TrackedIncident> all) {
    Map<Alert, List<TrackedFailure>> others = new LinkedHashMap<>();
    for (TrackedFailure failure : incident.lasting().filter(TrackedFailure::isAnnounced).toList()) {
      Alert own = incident.alerts.get(failure.component());
      Alert sent = byFailure.get(new Reported(failure.place, failure.severity));
      if (own != null
          && sent != null
          && !saved.contains(sent)
          && sent.severity() == own.severity()
          && !sent.group().service().equals(own.group().service())) {
        others.computeIfAbsent(sent, _ -> new ArrayList<>()).add(failure);
      }
    }
    others.forEach((sent, failures) -> {
      TrackedIncident part = TrackedIncident.open(incident.cause, sent.since(), all);
      part.summary = incident.summary;
      part.assignee = incident.assignee;
      part.coverage = incident.coverage;
      part.put(sent);
      failures.forEach(failure -> failure.moveTo(part));
      saved.add(sent);
    });
  }

  private Optional<Alert> sentFor(Incident tracked, Alert own) {
    return reported(tracked, own).flatMap(one -> Stream.ofNullable(byFailure.get(one))).findFirst();
  }

  /**
   * Adds the alerts that only the delivery has, so that the next run can resolve them.
   *
   * @param saved the sent alerts that some incident has already; the added ones are put into it
   */
  private void addAlertsOfCovered(TrackedIncident incident, Set<Alert> saved) {
    for (TrackedFailure failure : incident.lasting().toList()) {
      Alert sent = byFailure.get(new Reported(failure.place, failure.severity));
      if (sent == null || failure.notice != Failure.Notice.COVERED) {
        continue;
      }
      if (!incident.alerts.containsKey(sent.component()) && saved.add(sent)) {
        incident.put(sent);
      }
      if (sent.equals(incident.alerts.get(sent.component()))) {
        failure.notice = Failure.Notice.ANNOUNCED;
      }
    }
  }

  private static Stream<Reported> reported(Incident incident, Alert alert) {
    return incident.failures().stream()
        .filter(one -> one.lasts() && one.notice() == Failure.Notice.ANNOUNCED)
        .filter(one -> one.place().component().equals(alert.component()))
        .map(one -> new Reported(one.place(), one.severity()));
  }

  /** A page from a round that the delivery has yet to get must not be lost. */
  private Alert relabelled(Alert own, Alert sent) {
    Optional<Instant> reopened =
        own.since().isAfter(deliveredAt) ? own.reopened().or(sent::reopened) : sent.reopened();
    return new Alert(
        own.component(),
        own.severity(),
        own.labels(),
        sent.group().withOrigin(own.group().nodes(), sent.group().cause()),
        own.since(),
        reopened,
        own.reason());
  }
}
