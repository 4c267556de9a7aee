package dev.panopticon.samples.statuspage.days;

import dev.panopticon.core.cluster.PlainAlertFloor;
import dev.panopticon.core.incident.Incident;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.watch.Round;
import dev.panopticon.prometheus.Replay;
import dev.panopticon.testing.PlainAlerts;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Compares the pages of a recording with those of the {@link PlainAlerts}. */
final class Floor {
  private final NavigableMap<Instant, Set<String>> active = new TreeMap<>();
  private final List<Round> rounds;
  private final PlainAlertFloor bySubject;

  /**
   * Evaluates the plain alerts.
   *
   * @param isAway whether Prometheus was stopped at a time, and so evaluated no alert
   */
  Floor(Replay replay, List<Round> rounds, Predicate<Instant> isAway) {
    this.rounds = rounds;
    bySubject =
        new PlainAlertFloor(
            replay
                .snapshots(List.of(PlainAlertFloor.QUERY))
                .map(one -> isAway.test(one.at()) ? one.with(Map.of()) : one));
    active.putAll(bySubject.active());
    rounds.forEach(bySubject::accept);
  }

  /** Describes each plain alert that has fired without a page for its subject. */
  List<String> unpaged() {
    return bySubject.shortfalls();
  }

  /**
   * Says how an outage was paged worse than by plain alerts; empty if it was not.
   *
   * @param team the team that must be paged, or an empty string if any route will do
   */
  Optional<String> shortfall(Instant start, Instant repair, String team) {
    Optional<Instant> ours =
        rounds.stream()
            .filter(round -> round.status().at().isAfter(start))
            .filter(round ->
                pages(round)
                    .anyMatch(one -> team.isEmpty() || team.equals(one.labels().get("team"))))
            .map(round -> round.status().at())
            .findFirst();
    return PlainAlerts.firstPage(active.subMap(active.floorKey(start), true, repair, true))
        .filter(plain ->
            ours.filter(at -> !at.isAfter(plain.plus(PlainAlerts.ALLOWED_DELAY))).isEmpty())
        .map(plain ->
            "plain alerts page after %d s, and we page %s"
                .formatted(
                    Duration.between(start, plain).toSeconds(),
                    ours.map(at -> "after " + Duration.between(start, at).toSeconds() + " s")
                        .orElse("never")));
  }

  /** An alert that only waits for its end is no page for a later outage. */
  private static Stream<Incident.Alert> pages(Round round) {
    return round.state().incidents().stream()
        .flatMap(incident -> incident.alerts().stream())
        .filter(alert -> alert.severity() == Rating.CRITICAL)
        .filter(alert ->
            round
                .status()
                .component(alert.component())
                .filter(one -> one.rating() == Rating.CRITICAL)
                .isPresent());
  }
}
