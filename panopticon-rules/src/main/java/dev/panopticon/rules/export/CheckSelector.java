package dev.panopticon.rules.export;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.internal.promql.Matcher;
import dev.panopticon.core.internal.promql.PromqlExpression.Selector;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A selector in a query of a check, without the matchers of the export.
 *
 * @param job its matcher of the job, if it has one
 * @param jobName the value of that matcher, if it is an equality
 * @param others its other matchers
 */
record CheckSelector(
    String text,
    boolean isUp,
    Optional<String> job,
    Optional<String> jobName,
    List<String> others) {
  static final String UP = "up";
  static final String JOB = "job";

  /** Returns the selectors in the queries of a check. */
  static List<CheckSelector> of(Ruler ruler, Check check) {
    return check.queries().stream()
        .flatMap(query -> of(ruler.withNativeHistograms(query.text())).stream())
        .distinct()
        .toList();
  }

  /** Returns the selectors in a query. */
  static List<CheckSelector> of(String text) {
    UserQuery query = UserQuery.of(text, "");
    return query.selectors().stream().map(one -> of(query, one)).toList();
  }

  /** Returns no selectors for a check that is left out, which reads nothing. */
  static List<CheckSelector> ifExported(Ruler ruler, Check check) {
    try {
      return of(ruler, check);
    } catch (NotExportableException reportedElsewhere) {
      return List.of();
    }
  }

  private static CheckSelector of(UserQuery query, Selector selector) {
    Optional<Matcher> job = selector.matchers(JOB).stream().findFirst();
    return new CheckSelector(
        query.query().text(selector),
        selector.isOf(UP),
        job.map(Matcher::text),
        job.filter(matcher -> matcher.isEquality()).map(Matcher::value),
        selector.matchers().stream()
            .filter(matcher -> !job.equals(Optional.of(matcher)))
            .map(Matcher::text)
            .toList());
  }

  /** Returns whether all these selectors have a matcher in common, apart from the job. */
  static boolean shareMatcher(List<CheckSelector> selectors) {
    Set<String> shared = new HashSet<>();
    selectors.stream().limit(1).forEach(first -> shared.addAll(first.others()));
    selectors.forEach(one -> shared.retainAll(one.others()));
    return !shared.isEmpty();
  }
}
