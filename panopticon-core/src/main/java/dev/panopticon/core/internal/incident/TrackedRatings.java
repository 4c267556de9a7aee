package dev.panopticon.core.internal.incident;

import dev.panopticon.core.rating.Rating;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/**
 * The maintenance, acknowledgements and start times of a tracker. An empty check stands for the
 * whole component.
 */
public interface TrackedRatings {

  /** Returns the rating that may be reported, which is better than the true one in maintenance. */
  Rating reported(String component, String check);

  /** Returns when the current rating took effect. */
  Instant since(String component, String check);

  /** Returns when a person acknowledged the rating of a component in the tracker. */
  Optional<Instant> acknowledgedAt(String component);

  /** Returns whether a whole component is in maintenance. */
  boolean isInMaintenance(String component);

  /** Returns the nodes that are in maintenance, with the start of their window. */
  Map<String, Instant> nodesInMaintenance();
}
