package dev.panopticon.core.internal.incident;

import dev.panopticon.core.incident.Failure;
import dev.panopticon.core.incident.Failure.Place;
import dev.panopticon.core.incident.Incident;
import dev.panopticon.core.incident.Incident.Alert;
import dev.panopticon.core.rating.Rating;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Promise 6: the labels under which a delivery has sent its alerts. It knows more than the tracker,
 * so it may have chosen another group, or reopened an alert.
 */
public final class SentLabels {
  private final Map<Reported, Alert> byFailure = new HashMap<>();

  /** The part of a failure that is the same for the tracker and the delivery. */
  private record Reported(Place place, Rating severity) {}

  /** Reads the incidents of a delivery, which may be a round older than those of the tracker. */
  public SentLabels(List<Incident> delivered) {
    for (Incident incident : delivered) {
      for (Alert alert : incident.alerts()) {
        reported(incident, alert).forEach(failure -> byFailure.put(failure, alert));
      }
    }
  }

  /** Returns an incident of the tracker with the labels under which its failures were sent. */
  public Incident applyTo(Incident tracked, Instant at) {
    TrackedIncident copy = new TrackedIncident(tracked, at);
    for (Alert own : tracked.alerts()) {
      reported(tracked, own)
          .flatMap(failure -> Stream.ofNullable(byFailure.get(failure)))
          .findFirst()
          .ifPresent(sent -> copy.put(relabelled(own, sent)));
    }
    return List.copyOf(copy.alerts.values()).equals(tracked.alerts()) ? tracked : copy.toIncident();
  }

  private static Stream<Reported> reported(Incident incident, Alert alert) {
    return incident.failures().stream()
        .filter(one -> one.lasts() && one.notice() == Failure.Notice.ANNOUNCED)
        .filter(one -> one.place().component().equals(alert.component()))
        .map(one -> new Reported(one.place(), one.severity()));
  }

  /** A page that the delivery has yet to send must not be lost. */
  private static Alert relabelled(Alert own, Alert sent) {
    Optional<Instant> reopened =
        own.since().isAfter(sent.since()) ? own.reopened().or(sent::reopened) : sent.reopened();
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
