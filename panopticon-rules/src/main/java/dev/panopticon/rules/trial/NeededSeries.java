package dev.panopticon.rules.trial;

import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.rules.internal.promql.TestSeries;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Leaves out the series that make no difference. Many queries read a metric of the whole site, and
 * then keep only a few of its series.
 */
final class NeededSeries {
  private NeededSeries() {}

  /** Returns the series with which some queries have their full answers at some times. */
  static Set<Labels> forAnswers(CopiedSeries copy, Collection<Query> queries, List<Instant> times) {
    Set<Labels> needed = new HashSet<>();
    for (Query query : queries) {
      List<Labels> read = sorted(copy.readBy(List.of(query)));
      List<Answer> full = answers(copy.only(read), query, times);
      needed.addAll(
          satisfying(read, needed, some -> answers(copy.only(some), query, times).equals(full)));
    }
    return needed;
  }

  private static List<Answer> answers(TestSeries series, Query query, List<Instant> times) {
    return times.stream().map(at -> series.fetch(List.of(query), at).answer(query)).toList();
  }

  /**
   * Returns a small part of some series that passes a test, which all of them together pass.
   *
   * @param kept those that are never left out
   */
  static Set<Labels> satisfying(
      Collection<Labels> all, Set<Labels> kept, Predicate<Set<Labels>> isEnough) {
    Set<Labels> left = new LinkedHashSet<>(all);
    Map<String, List<Labels>> byMetric =
        sorted(all).stream()
            .filter(one -> !kept.contains(one))
            .collect(Collectors.groupingBy(Labels::metric, TreeMap::new, Collectors.toList()));
    byMetric.values().forEach(some -> remove(some, left, isEnough));
    return left;
  }

  private static void remove(List<Labels> some, Set<Labels> left, Predicate<Set<Labels>> isEnough) {
    Set<Labels> fewer = new LinkedHashSet<>(left);
    some.forEach(fewer::remove);
    if (isEnough.test(fewer)) {
      some.forEach(left::remove);
    } else if (some.size() > 1) {
      remove(some.subList(0, some.size() / 2), left, isEnough);
      remove(some.subList(some.size() / 2, some.size()), left, isEnough);
    }
  }

  /** Returns series in the order of their text, which keeps those of a metric together. */
  static List<Labels> sorted(Collection<Labels> series) {
    Map<String, Labels> byText = new TreeMap<>();
    series.forEach(one -> byText.put(one.toString(), one));
    return new ArrayList<>(byText.values());
  }
}
