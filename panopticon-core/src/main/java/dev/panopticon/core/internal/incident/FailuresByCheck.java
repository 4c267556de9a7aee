package dev.panopticon.core.internal.incident;

import dev.panopticon.core.incident.Failure.Place;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The failures of one round, grouped by check in the order in which they were added. */
final class FailuresByCheck {

  private final Map<List<String>, List<TrackedFailure>> failures = new LinkedHashMap<>();

  /** Returns the modifiable list of the failures of the check at a place, with any target. */
  List<TrackedFailure> at(Place place) {
    // An owner's failure does not stand for one that the component gets from a dependency.
    String node = NodeOwners.isOfOwner(place) ? place.target() : "";
    return failures.computeIfAbsent(
        List.of(place.component(), place.check(), node), key -> new ArrayList<>());
  }

  List<TrackedFailure> all() {
    return failures.values().stream().flatMap(List::stream).toList();
  }
}
