package dev.panopticon.core.watch;

import dev.panopticon.core.rating.Rating;
import java.time.Instant;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A target from which a check has had samples. A {@link StatusTracker} remembers it, so that it can
 * tell a sample that is lost from a repair.
 *
 * @param query the name of the check's query, or of a metric that a query computes with
 * @param instance the label {@code instance} of the samples; empty if they can come from any target
 * @param failing the voters whose last measurement failed and came from there, with their ratings
 * @param missingSince the time since which there has been no sample; empty if there is one
 * @param downAt the last time at which the target was down; empty if that was not recently
 */
public record SampleOrigin(
    String query,
    String instance,
    Map<String, Rating> failing,
    Optional<Instant> missingSince,
    Optional<Instant> downAt) {

  /** Creates an origin, as is needed to restore a saved state. The map is copied. */
  public SampleOrigin {
    Objects.requireNonNull(query, "query");
    Objects.requireNonNull(instance, "instance");
    failing = failing.isEmpty() ? Map.of() : Collections.unmodifiableMap(new TreeMap<>(failing));
    Objects.requireNonNull(missingSince, "missingSince");
    Objects.requireNonNull(downAt, "downAt");
  }

  static SampleOrigin reporting(String query, String instance) {
    return new SampleOrigin(query, instance, Map.of(), Optional.empty(), Optional.empty());
  }

  SampleOrigin withMissingSince(Instant at) {
    return new SampleOrigin(query, instance, failing, Optional.of(at), downAt);
  }

  SampleOrigin withFailing(Map<String, Rating> voters) {
    return new SampleOrigin(query, instance, voters, missingSince, downAt);
  }
}
