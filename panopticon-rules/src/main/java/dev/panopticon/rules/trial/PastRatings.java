package dev.panopticon.rules.trial;

import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.watch.History;
import dev.panopticon.core.watch.Subject;
import dev.panopticon.core.watch.Timeline;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** The ratings that the checks had in a replay. */
final class PastRatings {
  private final Map<Subject, NavigableMap<Instant, Rating>> changes = new HashMap<>();

  PastRatings(Timeline past) {
    for (History.Entry entry : past.transitions()) {
      changes
          .computeIfAbsent(entry.transition().subject(), first -> new TreeMap<>())
          .put(entry.at(), entry.transition().now().rating());
    }
  }

  /** Returns the worst rating of a check from one instant to another. */
  Rating worst(String component, String check, Instant from, Instant to) {
    NavigableMap<Instant, Rating> own =
        changes.getOrDefault(Subject.check(component, check), new TreeMap<>());
    Map.Entry<Instant, Rating> first = own.floorEntry(from);
    return own.subMap(from, false, to, true).values().stream()
        .reduce(first == null ? Rating.HEALTHY : first.getValue(), Rating::worst);
  }
}
