package dev.panopticon.core.watch;

import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.internal.incident.ShownIncident;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.watch.Timeline.Incident;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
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
    Begun continuedBy(Begun next) {
      Begun first = next.from.isBefore(from) ? next : this;
      return new Begun(
          next.cause,
          first.from,
          first.unseenBefore,
          Rating.worst(worst, next.worst),
          Optional.empty());
    }

    Begun endedAt(Instant at, Duration unseen) {
      return new Begun(
          cause, from, unseenBefore, worst, Optional.of(until(at, unseen, /* isOver= */ true)));
    }

    Incident until(Instant to, Duration unseen, boolean isOver) {
      return ended.orElseGet(
          () -> new Incident(from, to, unseen.minus(unseenBefore), worst, isOver));
    }
  }

  /** An incident in one round, with the ids of its cause and its failing components. */
  private record Lasting(String cause, Rating rating, Set<String> faults) {}

  private final Map<String, Begun> byId = new LinkedHashMap<>();

  /** Those after which the whole cluster was healthy. A failure that returns begins another. */
  private final List<Begun> closed = new ArrayList<>();

  private Map<String, Lasting> lasting = Map.of();

  /** Adds those of a round, given the unseen time of the timeline so far. */
  void add(Round round, Duration unseen) {
    Instant at = round.status().at();
    Map<String, Lasting> before = lasting;
    lasting = lastingIn(round, before);
    lasting.forEach((id, one) ->
        byId.merge(
            id,
            new Begun(one.cause(), at, unseen, one.rating(), Optional.empty()),
            Begun::continuedBy));
    before.forEach((id, one) -> {
      if (!lasting.containsKey(id)) {
        end(id, one, round, unseen);
      }
    });
    if (round.status().isHealthy()) {
      closed.addAll(byId.values());
      byId.clear();
    }
  }

  private static Map<String, Lasting> lastingIn(Round round, Map<String, Lasting> before) {
    ClusterStatus status = round.status();
    Map<String, Lasting> all = new LinkedHashMap<>();
    for (var incident : round.state().incidents()) {
      ShownIncident shown = new ShownIncident(incident, status);
      if (shown.lasts()) {
        all.put(incident.id(), new Lasting(incident.cause(), shown.rating(), shown.faults()));
      }
    }
    // Some ratings need no alert but count as downtime, such as unknown just after a repair.
    Rating reported =
        all.values().stream().map(Lasting::rating).reduce(Rating.HEALTHY, Rating::worst);
    if (status.rating().isWorseThan(reported) && !status.causes().isEmpty()) {
      String cause = status.causes().get(0).id();
      Set<String> faults = Set.of(cause);
      String id =
          find(faults, all).or(() -> find(faults, before)).orElse(cause + " " + status.at());
      Lasting own =
          all.getOrDefault(id, before.getOrDefault(id, new Lasting(cause, reported, faults)));
      all.put(id, new Lasting(own.cause(), status.rating(), own.faults()));
    }
    return all;
  }

  /** A tracker drops an incident without alerts when another takes its failures. */
  private void end(String id, Lasting last, Round round, Duration unseen) {
    Begun begun = Objects.requireNonNull(byId.get(id));
    boolean isDropped = round.state().incidents().stream().noneMatch(one -> one.id().equals(id));
    Optional<String> successor = isDropped ? find(last.faults(), lasting) : Optional.empty();
    if (successor.isPresent()) {
      byId.remove(id);
      byId.computeIfPresent(successor.get(), (same, next) -> begun.continuedBy(next));
    } else {
      byId.put(id, begun.endedAt(round.status().at(), unseen));
    }
  }

  /** Returns the id of the newest incident that has one of the faults. */
  private static Optional<String> find(Set<String> faults, Map<String, Lasting> incidents) {
    return incidents.entrySet().stream()
        .filter(one -> !Collections.disjoint(one.getValue().faults(), faults))
        .map(Map.Entry::getKey)
        .reduce((older, newer) -> newer);
  }

  /** Returns each incident with the id of its cause, the oldest first. */
  List<Map.Entry<String, Incident>> until(Instant end, Duration unseen) {
    return Stream.concat(closed.stream(), byId.values().stream())
        .map(one -> Map.entry(one.cause(), one.until(end, unseen, /* isOver= */ false)))
        .sorted(Comparator.comparing(entry -> entry.getValue().from()))
        .toList();
  }
}
