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
 * Writes the PromQL for the ratings that components get from their dependencies.
 *
 * <p>If {@code shop} depends on {@code db}, and {@code db} on {@code host}, the rule for {@code
 * shop} reads the own ratings of all three. It does not read the final rating of {@code db},
 * because a ruler's delay would then add up along the chain. So the impacts on all paths from
 * {@code host} to {@code shop} are combined into one beforehand. That is exact, because an impact
 * never maps a worse rating to a better result.
 */
final class PassedRatings {
  /** The ids of the components for which {@link #mutesNothing} holds. */
  private final Set<String> nonMuting = new HashSet<>();

  /** For each component, the impact of everything that it depends on, directly or not. */
  private final Map<String, Map<String, Impact>> impacts = new HashMap<>();

  /**
   * Returns whether a component's alert must not inhibit others, because a watch may find that it
   * does not explain them: its fault may be on another machine, or only its exporter may have
   * failed.
   */
  static boolean mutesNothing(Cluster cluster, Component component) {
    if (component.representsMachines()) {
      return true;
    }
    boolean hasExporter =
        component.checks().stream().anyMatch(check -> check.exporter().isPresent());
    return hasExporter
        && cluster.components().stream().anyMatch(caller -> canProveWorking(caller, component));
  }

  /** Returns whether the served requests of a caller can show that a component still works. */
  private static boolean canProveWorking(Component caller, Component component) {
    return caller.dependencies().stream().anyMatch(edge -> edge.on().equals(component.id()))
        && caller.checks().stream()
            .anyMatch(check -> check.isSymptom() && check.idle().isPresent());
  }

  PassedRatings(Cluster cluster) {
    for (Component component : cluster.order()) { // dependencies come first
      if (mutesNothing(cluster, component)) {
        nonMuting.add(component.id());
      }
      impacts.put(component.id(), impactsOn(component));
    }
  }

  /** Chains the impacts along each path to a component, and takes the worst of parallel paths. */
  private Map<String, Impact> impactsOn(Component component) {
    Map<String, Impact> combined = new TreeMap<>();
    for (Dependency edge : component.dependencies()) {
      Map<String, Impact> onDependency = new HashMap<>(impacts.getOrDefault(edge.on(), Map.of()));
      onDependency.put(edge.on(), Impact.hard());
      for (Map.Entry<String, Impact> origin : onDependency.entrySet()) {
        Impact chained = impact(rating -> edge.impact().passes(origin.getValue().passes(rating)));
        combined.merge(origin.getKey(), chained, PassedRatings::worstImpact);
      }
    }
    combined.values().removeIf(impact -> impact.passes(Rating.CRITICAL).isHealthy());
    return combined;
  }

  private static Impact worstImpact(Impact one, Impact other) {
    return impact(rating -> Rating.worst(one.passes(rating), other.passes(rating)));
  }

  private static Impact impact(UnaryOperator<Rating> passes) {
    return Impact.mapped(
        Stream.of(Rating.values()).collect(Collectors.toMap(rating -> rating, passes)));
  }

  /** Returns the worst of a component's own rating and those that reach it. */
  Promql rating(Component component, Ruler ruler) {
    return worstRating(originsByImpact(component, (id, impact) -> true), ruler);
  }

  /**
   * Returns the ratings that can explain a fault of a component. Those of machines cannot, because
   * the recorded votes do not say which machine has failed.
   */
  List<Promql> explaining(Component component, Ruler ruler) {
    return passed(
        originsByImpact(
            component, (id, impact) -> !nonMuting.contains(id) && !id.equals(component.id())),
        ids ->
            ruler.isInOrder()
                ? call("max", NumberSeries.ofThisInstant(ownRatings(ruler, ids)))
                : ruler.worst(ruler.series(Series.OWN_RATING), Series.COMPONENT, ids));
  }

  /** Returns the rating for which the alert of a component fires. */
  Promql alerting(Component component, Ruler ruler) {
    return worstRating(
        originsByImpact(
            component, (id, impact) -> id.equals(component.id()) || isAlerting(id, impact)),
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
    return !nonMuting.contains(origin)
        || Stream.of(Rating.values()).anyMatch(rating -> impact.passes(rating).isWorseThan(rating));
  }

  /** Returns the ids of a component and of what it depends on, by their impact on it. */
  private Map<Impact, List<String>> originsByImpact(
      Component component, BiPredicate<String, Impact> isWanted) {
    Map<Impact, List<String>> ids = new LinkedHashMap<>();
    Map<String, Impact> origins = new LinkedHashMap<>();
    origins.put(component.id(), impact(rating -> rating));
    origins.putAll(impacts.getOrDefault(component.id(), Map.of()));
    origins.forEach((id, impact) -> {
      if (isWanted.test(id, impact)) {
        ids.computeIfAbsent(impact, key -> new ArrayList<>()).add(id);
      }
    });
    return ids;
  }

  /** Returns the worst rating that the origins pass on. A missing own rating counts as unknown. */
  private static Promql worstRating(Map<Impact, List<String>> origins, Ruler ruler) {
    if (!ruler.isInOrder() || origins.size() == 1) {
      Series all = ruler.series(Series.OWN_RATING);
      return RatingValue.worst(passed(origins, ids -> ruler.worst(all, Series.COMPONENT, ids)));
    }
    // A ruler that evaluates in order needs only one test for missing ratings, not one per impact.
    List<String> all = origins.values().stream().flatMap(List::stream).toList();
    List<Promql> ratings =
        new ArrayList<>(passed(origins, ids -> call("max", ownRatings(ruler, ids).select())));
    ratings.add(
        RatingValue.of(Rating.UNKNOWN)
            .unless(on(), ruler.areFresh(ownRatings(ruler, all), all.size())));
    return RatingValue.worst(ratings);
  }

  private static Series ownRatings(Ruler ruler, List<String> ids) {
    return ruler.series(Series.OWN_RATING).with(Series.COMPONENT, ids);
  }

  /** Returns, for each impact, what it makes of the worst own rating among its origins. */
  private static List<Promql> passed(
      Map<Impact, List<String>> origins, Function<List<String>, Promql> worstOf) {
    return origins.entrySet().stream()
        .map(group -> applyImpact(group.getKey(), worstOf.apply(group.getValue())))
        .toList();
  }

  /**
   * Applies an impact to a rating from 0 to 3. PromQL has no lookup table, so this adds one term
   * for each rating at which the result rises. An impact that only turns critical into a warning
   * becomes {@code rating >= bool 3}.
   */
  private static Promql applyImpact(Impact impact, Promql rating) {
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
