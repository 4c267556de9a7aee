package dev.panopticon.core.watch;

import dev.panopticon.core.internal.incident.ShownIncident;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.watch.Timeline.Incident;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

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
    Begun endedAt(Instant at, Duration unseen) {
      return new Begun(
          cause, from, unseenBefore, worst, Optional.of(until(at, unseen, /* isOver= */ true)));
    }

    Incident until(Instant to, Duration unseen, boolean isOver) {
      return ended.orElseGet(
          () -> new Incident(from, to, unseen.minus(unseenBefore), worst, isOver));
    }
  }

  private final Map<String, Begun> byId = new LinkedHashMap<>();
  private Set<String> lasting = Set.of();

  /** Adds those of a round, given the unseen time of the timeline so far. */
  void add(Round round, Duration unseen) {
    Instant at = round.status().at();
    Set<String> merged = new HashSet<>(lasting);
    lasting = new HashSet<>();
    for (var incident : round.state().incidents()) {
      ShownIncident shown = new ShownIncident(incident, round.status());
      if (shown.lasts()) {
        Begun known =
            byId.getOrDefault(
                incident.id(), new Begun("", at, unseen, Rating.HEALTHY, Optional.empty()));
        Rating worst = Rating.worst(known.worst(), shown.rating());
        byId.put(
            incident.id(),
            new Begun(
                incident.cause(), known.from(), known.unseenBefore(), worst, Optional.empty()));
        lasting.add(incident.id());
      } else {
        byId.computeIfPresent(incident.id(), (id, one) -> one.endedAt(at, unseen));
      }
      merged.remove(incident.id());
    }
    // An incident that nobody was told of disappears when another takes its failures.
    byId.keySet().removeAll(merged);
  }

  /** Returns each incident with the id of its cause, the oldest first. */
  List<Map.Entry<String, Incident>> until(Instant end, Duration unseen) {
    return byId.values().stream()
        .map(one -> Map.entry(one.cause(), one.until(end, unseen, /* isOver= */ false)))
        .sorted(Comparator.comparing(entry -> entry.getValue().from()))
        .toList();
  }
}
