package dev.panopticon.core.watch;

import dev.panopticon.core.incident.Failure;
import dev.panopticon.core.rating.Rating;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the outages of checks across gaps. A gap makes a critical check unknown, so that its
 * ratings no longer show when its outage began, or that there was one. Its incident still does.
 *
 * @param before the state of the previous round
 */
record KnownOutages(TrackerState before) {

  /** Returns the start of the outage that a rating of a check belongs to, if there is one. */
  Optional<Instant> start(Subject check, Standing standing) {
    if (Rating.UNKNOWN.isWorseThan(standing.rating())) {
      return Optional.empty();
    }
    Stream<Instant> ofIncidents =
        failures(check)
            .filter(one -> one.severity() == Rating.CRITICAL)
            .filter(one -> one.lasts() || one.course().changedAt().isAfter(standing.since()))
            .map(Failure::since);
    Stream<Instant> ofRating =
        standing.rating() == Rating.CRITICAL ? Stream.of(standing.since()) : Stream.empty();
    return Stream.concat(ofIncidents, ofRating).min(Comparator.naturalOrder());
  }

  /** Returns whether a check has a failure of any severity that began before the given time. */
  boolean hasFailureFromBefore(Instant time, Subject check) {
    return failures(check).anyMatch(one -> one.lasts() && one.since().isBefore(time));
  }

  private Stream<Failure> failures(Subject check) {
    return before.incidents().stream()
        .flatMap(incident -> incident.failures().stream())
        .filter(one -> one.place().component().equals(check.component()))
        .filter(one -> one.place().check().equals(check.check()));
  }
}
