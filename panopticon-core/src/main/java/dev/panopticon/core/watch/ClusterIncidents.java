package dev.panopticon.core.watch;

import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.incident.OpenIncident;
import dev.panopticon.core.incident.OpenIncident.Previous;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.watch.Timeline.Incident;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Collects the incidents of a whole cluster for a timeline, one for each cause. */
final class ClusterIncidents {
  /**
   * An incident that has begun.
   *
   * @param number tells incidents with the same start apart
   * @param unseenBefore the unseen time of the timeline at its start
   */
  private record Begun(
      int number, String cause, Instant from, Duration unseenBefore, Rating worst) {
    Map.Entry<String, Incident> until(Instant to, Duration unseen, boolean isOver) {
      return Map.entry(cause, new Incident(from, to, unseen.minus(unseenBefore), worst, isOver));
    }
  }

  private final List<Map.Entry<String, Incident>> ended = new ArrayList<>();
  private List<Previous<Begun>> open = List.of();
  private int count;

  /** Adds a round, given the unseen time of the timeline so far. */
  void add(ClusterStatus status, Instant at, Duration unseen) {
    List<Begun> over = new ArrayList<>(open.stream().map(Previous::record).toList());
    List<Previous<Begun>> next = new ArrayList<>();
    for (OpenIncident<Begun> incident : OpenIncident.next(open, status, status.causes(), at)) {
      List<Begun> parts = incident.continues();
      over.removeAll(parts);
      Begun first =
          parts.isEmpty() ? new Begun(count++, "", at, unseen, Rating.HEALTHY) : parts.get(0);
      String cause = incident.hasNewCause() ? incident.cause().orElseThrow().id() : first.cause();
      Rating worst = parts.stream().map(Begun::worst).reduce(incident.rating(), Rating::worst);
      Begun now = new Begun(first.number(), cause, first.from(), first.unseenBefore(), worst);
      next.add(new Previous<>(now, now.from(), incident.faults()));
    }
    over.forEach(begun -> ended.add(begun.until(at, unseen, /* isOver= */ true)));
    open = next;
  }

  /** Returns each incident with the id of its cause, the oldest first. */
  List<Map.Entry<String, Incident>> until(Instant end, Duration unseen) {
    return Stream.concat(
            ended.stream(),
            open.stream().map(one -> one.record().until(end, unseen, /* isOver= */ false)))
        .sorted(Comparator.comparing(entry -> entry.getValue().from()))
        .toList();
  }
}
