package dev.panopticon.core.internal.incident;

import dev.panopticon.core.incident.Incident;
import dev.panopticon.core.internal.incident.PagingOptions.Acknowledged;
import dev.panopticon.core.rating.Rating;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The maintenance, acknowledgements and start times of a tracker. An empty check stands for the
 * whole component.
 */
public interface TrackedRatings {

  /** Returns the rating that may be reported, which is better than the true one in maintenance. */
  Rating reported(String component, String check);

  /** Returns the rating after hold times, even if a gap makes the status show unknown. */
  Rating inEffect(String component, String check);

  /** Returns when the current rating took effect. A gap does not interrupt it. */
  Instant since(String component, String check);

  /** Returns the faults that the assignee of an incident has acknowledged. */
  Incident.Coverage coverage(Incident incident, Incident.Assignee person);

  /** Returns the tracker's acknowledgement of a component in one of the incidents. */
  Optional<Acknowledged> acknowledged(
      String component, Incident.Coverage coverage, Incident incident, List<Incident> all);

  /** Returns the acknowledgement of a component's rating, which is a note and mutes nothing. */
  Optional<Acknowledged> noted(String component);

  /** Returns whether a whole component is in maintenance. */
  boolean isInMaintenance(String component);

  /** Returns the nodes that are in maintenance, with the start of their window. */
  Map<String, Instant> nodesInMaintenance();
}
