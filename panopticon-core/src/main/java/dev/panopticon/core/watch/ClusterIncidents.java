package dev.panopticon.core.watch;

import dev.panopticon.core.internal.incident.Incidents;
import dev.panopticon.core.internal.incident.TrackedIncident;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.watch.Timeline.Incident;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Collects the incidents of a whole cluster for a timeline, one for each cause. */
final class ClusterIncidents {
  /**
   * An incident as far as it is known.
   *
   * @param unseenBefore the unseen time of the timeline at its start
   * @param ended the whole incident, once it has ended
   */
  private record Begun(
      String cause, Instant from, Duration unseenBefore, Rating worst, Optional<Incident> ended) {
    Incident until(Instant to, Duration unseen, boolean isOver) {
      return ended.orElseGet(
          () -> new Incident(from, to, unseen.minus(unseenBefore), worst, isOver));
    }
  }

  private final Map<Integer, Begun> byNumber = new TreeMap<>();

  /** Adds those of a round, given the unseen time of the timeline so far. */
  void add(Incidents incidents, Instant at, Duration unseen) {
    for (TrackedIncident incident : incidents.all()) {
      List<Begun> parts =
          incident.numbers().stream().flatMap(one -> Stream.ofNullable(byNumber.get(one))).toList();
      byNumber.keySet().removeAll(incident.numbers());
      Begun first =
          parts.isEmpty()
              ? new Begun("", at, unseen, Rating.HEALTHY, Optional.empty())
              : parts.get(0);
      byNumber.put(
          incident.number(),
          new Begun(
              incident.hasNewCause() ? incident.cause().orElseThrow().id() : first.cause(),
              first.from(),
              first.unseenBefore(),
              parts.stream().map(Begun::worst).reduce(incident.rating(), Rating::worst),
              incident.to().map(to -> first.until(to, unseen, /* isOver= */ true))));
    }
  }

  /** Returns each incident with the id of its cause, the oldest first. */
  List<Map.Entry<String, Incident>> until(Instant end, Duration unseen) {
    return byNumber.values().stream()
        .map(one -> Map.entry(one.cause(), one.until(end, unseen, /* isOver= */ false)))
        .sorted(Comparator.comparing(entry -> entry.getValue().from()))
        .toList();
  }
}
