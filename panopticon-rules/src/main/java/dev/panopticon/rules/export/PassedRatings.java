package dev.panopticon.rules.export;

import static dev.panopticon.rules.export.Promql.call;
import static dev.panopticon.rules.export.Promql.on;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.cluster.Dependency;
import dev.panopticon.core.cluster.Impact;
import dev.panopticon.core.rating.Rating;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The ratings that dependencies pass on.
 *
 * <p>Impacts are monotone, so those along all paths between two components make one impact. A rule
 * then reads own ratings only, and a ruler's delay does not add up along a chain.
 */
final class PassedRatings {
  private final Set<String> machines = new HashSet<>();

  /** For each component, the impact of everything that it depends on, directly or not. */
  private final Map<String, Map<String, Impact>> impacts = new HashMap<>();

  /**
   * Returns whether a component's alert must not inhibit others, because a watch may find that it
   * does not explain them: its fault may be on another machine, or only its exporter may have
   * failed.
   */
  static boolean mutesNothing(Cluster cluster, Component component) {
    return component.representsMachines()
        || (component.checks().stream().anyMatch(check -> check.exporter().isPresent())
            && cluster.components().stream()
                .anyMatch(
                    other ->
                        other.dependencies().stream()
                                .anyMatch(edge -> edge.on().equals(component.id()))
                            && other.checks().stream()
                                .anyMatch(check -> check.isSymptom() && check.idle().isPresent())));
  }

  PassedRatings(Cluster cluster) {
    for (Component component : cluster.order()) {
      if (mutesNothing(cluster, component)) {
        machines.add(component.id());
      }
      Map<String, Impact> reached = new TreeMap<>();
      for (Dependency dependency : component.dependencies()) {
        Map<String, Impact> behind = new HashMap<>(impacts.getOrDefault(dependency.on(), Map.of()));
        behind.put(dependency.on(), Impact.hard());
        behind.forEach(
            (id, inner) ->
                reached.merge(
                    id,
                    impact(rating -> dependency.impact().passes(inner.passes(rating))),
                    PassedRatings::worst));
      }
      reached.values().removeIf(impact -> impact.passes(Rating.CRITICAL).isHealthy());
      impacts.put(component.id(), reached);
    }
  }

  private static Impact worst(Impact one, Impact other) {
    return impact(rating -> Rating.worst(one.passes(rating), other.passes(rating)));
  }

  private static Impact impact(UnaryOperator<Rating> passes) {
    return Impact.mapped(
        Stream.of(Rating.values()).collect(Collectors.toMap(rating -> rating, passes)));
  }

  /** Returns the worst of a component's own rating and those that reach it. */
  Promql rating(Component component, Ruler ruler) {
    return worst(reaching(component, (id, impact) -> true), ruler);
  }

  /**
   * Returns the ratings that can explain a fault of a component. Those of machines cannot, because
   * the recorded votes do not say which machine has failed.
   */
  List<Promql> explaining(Component component, Ruler ruler) {
    return passed(
        reaching(component, (id, impact) -> !machines.contains(id) && !id.equals(component.id())),
        ids ->
            ruler.isInOrder()
                ? call("max", NumberSeries.ofThisInstant(own(ruler, ids)))
                : ruler.worst(ruler.series(Series.OWN_RATING), Series.COMPONENT, ids));
  }

  /** Returns the rating for which the alert of a component fires. */
  Promql alerting(Component component, Ruler ruler) {
    return worst(
        reaching(component, (id, impact) -> id.equals(component.id()) || isAlerting(id, impact)),
        ruler);
  }

  /** Returns whether a component has a rating for alerts that can differ from its rating. */
  boolean hasAlertRating(Component component) {
    return impacts.getOrDefault(component.id(), Map.of()).entrySet().stream()
        .anyMatch(reached -> !isAlerting(reached.getKey(), reached.getValue()));
  }

  /**
   * Machines have their own alert. If it also fired for their dependents, those alerts would mute
   * faults on other machines. It is needed only if an impact makes the rating worse.
   */
  private boolean isAlerting(String origin, Impact impact) {
    return !machines.contains(origin)
        || Stream.of(Rating.values()).anyMatch(rating -> impact.passes(rating).isWorseThan(rating));
  }

  /** Returns the ids of a component and of what it depends on, by their impact on it. */
  private Map<Impact, List<String>> reaching(
      Component component, BiPredicate<String, Impact> counts) {
    Map<Impact, List<String>> ids = new LinkedHashMap<>();
    Map<String, Impact> origins = new LinkedHashMap<>();
    origins.put(component.id(), impact(rating -> rating));
    origins.putAll(impacts.getOrDefault(component.id(), Map.of()));
    origins.forEach(
        (id, impact) -> {
          if (counts.test(id, impact)) {
            ids.computeIfAbsent(impact, key -> new ArrayList<>()).add(id);
          }
        });
    return ids;
  }

  private static Promql worst(Map<Impact, List<String>> origins, Ruler ruler) {
    if (!ruler.isInOrder() || origins.size() == 1) {
      Series all = ruler.series(Series.OWN_RATING);
      return RatingValue.worst(passed(origins, ids -> ruler.worst(all, Series.COMPONENT, ids)));
    }
    List<String> all = origins.values().stream().flatMap(List::stream).toList();
    List<Promql> ratings =
        new ArrayList<>(passed(origins, ids -> call("max", own(ruler, ids).select())));
    ratings.add(
        RatingValue.of(Rating.UNKNOWN).unless(on(), ruler.areFresh(own(ruler, all), all.size())));
    return RatingValue.worst(ratings);
  }

  private static Series own(Ruler ruler, List<String> ids) {
    return ruler.series(Series.OWN_RATING).with(Series.COMPONENT, ids);
  }

  private static List<Promql> passed(
      Map<Impact, List<String>> origins, Function<List<String>, Promql> worstOf) {
    return origins.entrySet().stream()
        .map(same -> passed(same.getKey(), worstOf.apply(same.getValue())))
        .toList();
  }

  /** Writes an impact as a sum of steps. */
  private static Promql passed(Impact impact, Promql rating) {
    if (Stream.of(Rating.values()).allMatch(each -> impact.passes(each) == each)) {
      return rating;
    }
    List<Promql> steps = new ArrayList<>();
    int before = 0;
    for (Rating from : Rating.values()) {
      int passed = RatingValue.code(impact.passes(from));
      if (passed > before) {
        steps.add(rating.apply(">= bool", RatingValue.code(from)).times(passed - before));
      }
      before = passed;
    }
    return steps.stream().reduce((sum, step) -> sum.apply("+", step)).orElseThrow();
  }
}
