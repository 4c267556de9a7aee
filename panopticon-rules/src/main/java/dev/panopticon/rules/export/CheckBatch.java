package dev.panopticon.rules.export;

import static dev.panopticon.rules.export.Series.CHECK;
import static dev.panopticon.rules.export.Series.COMPONENT;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The checks whose ratings are recorded together, and short selectors for some of them.
 *
 * @param scope the labels that the series of all these checks have, and no others
 * @param checks all checks of a cluster, all of a component, or a single one
 */
record CheckBatch(Ruler ruler, Series scope, List<ExportedCheck> checks) {
  List<ExportedCheck> checks(Predicate<ExportedCheck> wanted) {
    return checks.stream().filter(wanted).toList();
  }

  /** Returns the rule that records a metric for these checks. */
  RecordingRule rule(String metric, Promql expression) {
    return ruler.rule(scope.named(metric), expression);
  }

  CheckSeries all(String metric) {
    return new CheckSeries(List.of(scope.named(metric)));
  }

  /** Selects some checks. Checks that an earlier export recorded may be selected too. */
  CheckSeries select(String metric, List<ExportedCheck> some) {
    return select(metric, some, checks);
  }

  /** Selects some checks by their names, so that no check of an earlier export is selected. */
  CheckSeries selectOnly(String metric, List<ExportedCheck> some) {
    Series all = ruler.series(metric);
    return new CheckSeries(
        byComponent(some).entrySet().stream()
            .map(of ->
                all.with(COMPONENT, of.getKey()).with(CHECK, ids(of.getValue(), ExportedCheck::id)))
            .toList());
  }

  /** Selects some checks out of a larger set, to which the caller limits its result anyway. */
  CheckSeries select(String metric, List<ExportedCheck> some, List<ExportedCheck> among) {
    Set<ExportedCheck> wanted = new HashSet<>(some);
    List<ExportedCheck> others = among.stream().filter(one -> !wanted.contains(one)).toList();
    if (others.isEmpty()) {
      return all(metric);
    }
    // Two lists match each pair of their entries, so components that disagree on an id stay apart.
    List<List<ExportedCheck>> parts = new ArrayList<>();
    for (List<ExportedCheck> ofComponent : byComponent(some).values()) {
      parts.stream()
          .filter(
              part -> excludes(Stream.concat(part.stream(), ofComponent.stream()).toList(), others))
          .findFirst()
          .ifPresentOrElse(
              part -> part.addAll(ofComponent), () -> parts.add(new ArrayList<>(ofComponent)));
    }
    return new CheckSeries(
        parts.stream()
            .map(part -> selector(scope.named(metric), part, others))
            .distinct()
            .toList());
  }

  private static boolean excludes(List<ExportedCheck> part, List<ExportedCheck> others) {
    Set<String> components = new HashSet<>(ids(part, ExportedCheck::componentId));
    Set<String> ids = new HashSet<>(ids(part, ExportedCheck::id));
    return others.stream()
        .noneMatch(other -> components.contains(other.componentId()) && ids.contains(other.id()));
  }

  /**
   * Returns a selector that matches a part and none of the others. It names each check, so that a
   * reader can search the rules for it.
   */
  private static Series selector(Series all, List<ExportedCheck> part, List<ExportedCheck> others) {
    List<String> ids = ids(part, ExportedCheck::id);
    boolean areUnique = others.stream().noneMatch(other -> ids.contains(other.id()));
    return (areUnique ? all : all.with(COMPONENT, ids(part, ExportedCheck::componentId)))
        .with(CHECK, ids);
  }

  /** Returns a series for each of these checks, with a constant value. */
  static Promql constants(List<ExportedCheck> some, Function<ExportedCheck, Promql> value) {
    List<Promql> all = new ArrayList<>();
    byComponent(some)
        .forEach((component, alike) -> {
          List<Promql> each =
              alike.stream().map(one -> value.apply(one).withLabel(CHECK, one.id())).toList();
          all.add(Promql.union(each).withLabel(COMPONENT, component));
        });
    return Promql.union(all);
  }

  static Map<String, List<ExportedCheck>> byComponent(List<ExportedCheck> some) {
    return ExportedCheck.grouped(some, ExportedCheck::componentId);
  }

  private static List<String> ids(
      Collection<ExportedCheck> some, Function<ExportedCheck, String> id) {
    return some.stream().map(id).distinct().toList();
  }
}
