package dev.panopticon.samples.statuspage.days;

import static dev.panopticon.core.rating.Rating.HEALTHY;

import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.ComponentStatus;
import dev.panopticon.core.cluster.RootCause;
import dev.panopticon.core.insight.LostNode;
import dev.panopticon.core.rating.Rating;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What the score needs to know of one round of a watch.
 *
 * @param causes the root causes, the most important first
 * @param checks the checks that are not healthy, with the rating in effect
 * @param signs the same, with those that wait for a hold time
 * @param aliases the other names of a component: its lost or failing machines, and what else ran on
 *     a lost one
 */
record ScoredRound(
    long at,
    Rating rating,
    List<RootCause> causes,
    Map<CheckId, Rating> checks,
    Map<CheckId, Rating> signs,
    Map<String, List<String>> aliases) {
  record CheckId(String part, String check) {}

  /** A root cause with all its names. */
  record Blamed(String id, Rating rating, List<String> names) {
    boolean matches(List<Pattern> patterns) {
      return patterns.stream().anyMatch(one -> names.stream().anyMatch(one.asPredicate()));
    }
  }

  /** A round as it would be without the faults that earlier events have left over. */
  record View(long at, Rating rating, List<Blamed> causes) {
    Rating worst(Predicate<Blamed> which) {
      return causes.stream().filter(which).map(Blamed::rating).reduce(HEALTHY, Rating::worst);
    }

    Rating ratingOf(String id) {
      return worst(cause -> cause.id().equals(id));
    }
  }

  static ScoredRound of(ClusterStatus status) {
    Map<CheckId, Rating> checks = new LinkedHashMap<>();
    Map<CheckId, Rating> signs = new LinkedHashMap<>();
    Map<String, List<String>> aliases = new HashMap<>();
    for (ComponentStatus part : status.components()) {
      String id = part.component().id();
      aliases.put(id, new ArrayList<>());
      for (CheckStatus check : part.checks()) {
        checks.put(new CheckId(id, check.check().id()), check.rating());
        signs.put(
            new CheckId(id, check.check().id()),
            Rating.worst(check.rating(), check.measured().rating()));
        if (part.component().representsMachines() && !check.rating().isHealthy()) {
          check.voters().stream()
              .filter(voter -> !voter.rating().isHealthy())
              .forEach(voter -> aliases.get(id).add(voter.voter()));
        }
      }
    }
    checks.values().removeIf(Rating::isHealthy);
    signs.values().removeIf(Rating::isHealthy);
    for (RootCause cause : status.rootCauses()) {
      if (checks.keySet().stream().noneMatch(check -> check.part().equals(cause.id()))) {
        checks.put(new CheckId(cause.id(), ""), cause.rating());
        signs.put(new CheckId(cause.id(), ""), cause.rating());
      }
    }
    for (LostNode lost : LostNode.in(status)) {
      for (String id : lost.components()) {
        aliases.get(id).add(lost.node());
        aliases.get(id).addAll(lost.components());
      }
    }
    return new ScoredRound(
        status.at().getEpochSecond(), status.rating(), status.rootCauses(), checks, signs, aliases);
  }

  View whole() {
    return new View(
        at, rating, causes.stream().map(one -> blamed(one.id(), one.rating())).toList());
  }

  View without(Map<CheckId, Rating> leftOver, RecordedLane.Event event) {
    if (leftOver.isEmpty()) {
      return whole();
    }
    Map<String, Rating> fresh = new LinkedHashMap<>();
    checks.forEach((check, now) -> {
      if (now.isWorseThan(leftOver.getOrDefault(check, HEALTHY))) {
        fresh.merge(check.part(), now, Rating::worst);
      }
    });
    List<Blamed> found = new ArrayList<>();
    Set<String> explained = new HashSet<>();
    Set<String> hidden = new HashSet<>();
    for (RootCause cause : causes) {
      if (fresh.containsKey(cause.id())) {
        found.add(blamed(cause.id(), Rating.best(cause.rating(), fresh.get(cause.id()))));
        explained.add(cause.id());
        explained.addAll(cause.takesDown());
      } else {
        hidden.addAll(cause.takesDown());
      }
    }
    hidden.removeAll(explained);
    fresh.keySet().stream()
        .filter(hidden::contains)
        .filter(event::isGuilty)
        .forEach(id -> found.add(blamed(id, fresh.get(id))));
    found.sort(Comparator.comparing(Blamed::rating).reversed());
    return new View(
        at, Rating.best(rating, fresh.values().stream().reduce(HEALTHY, Rating::worst)), found);
  }

  private Blamed blamed(String id, Rating blame) {
    return new Blamed(
        id,
        blame,
        Stream.concat(Stream.of(id), aliases.getOrDefault(id, List.of()).stream()).toList());
  }
}
