package dev.panopticon.rules.export;

import dev.panopticon.core.internal.promql.LabelMatcher;
import dev.panopticon.core.internal.promql.Matcher;
import dev.panopticon.core.internal.promql.PromqlExpression.Selector;
import dev.panopticon.core.sample.Labels;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Merges selectors that differ only in the name of their metric. */
final class SimilarSelectors {
  private SimilarSelectors() {}

  /**
   * Returns fewer queries for the same series. Other queries than such selectors stay as they are.
   */
  static List<UserQuery> merge(List<UserQuery> queries) {
    Map<String, List<UserQuery>> byMatchers = new LinkedHashMap<>();
    for (UserQuery query : queries.stream().distinct().toList()) {
      String key = isPlain(query) ? matchers(query) : "query " + query.text();
      byMatchers.computeIfAbsent(key, same -> new ArrayList<>()).add(query);
    }
    return byMatchers.values().stream()
        .map(alike -> alike.size() == 1 ? alike.get(0) : merged(alike))
        .toList();
  }

  private static boolean isPlain(UserQuery query) {
    return query.parsed() instanceof Selector selector && selector.metric().isPresent();
  }

  private static String metric(UserQuery query) {
    return ((Selector) query.parsed()).metric().orElseThrow();
  }

  private static String matchers(UserQuery query) {
    return Matcher.join(((Selector) query.parsed()).matchers());
  }

  private static UserQuery merged(List<UserQuery> alike) {
    LabelMatcher names =
        new LabelMatcher(Labels.NAME, alike.stream().map(SimilarSelectors::metric).toList());
    return UserQuery.of("{" + names + "}", matchers(alike.get(0)));
  }
}
