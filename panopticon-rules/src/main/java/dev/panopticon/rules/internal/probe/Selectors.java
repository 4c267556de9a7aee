package dev.panopticon.rules.internal.probe;

import dev.panopticon.core.internal.promql.ParsedQuery;
import dev.panopticon.core.internal.promql.QueryFacts;
import java.util.List;
import java.util.stream.Collectors;

/** Finds the selectors in a query. */
public final class Selectors {
  private Selectors() {}

  /** Returns the text of each selector; none if the query cannot be read. */
  public static List<String> in(String query) {
    return QueryFacts.of(query).parsed().map(ParsedQuery::selectorTexts).orElse(List.of());
  }

  /**
   * Puts each of several alternatives into a template, such as {@code last_over_time(%s[1d])}.
   *
   * @param alternatives one selector, or several joined by {@code or}
   */
  public static String wrapEach(String alternatives, String template) {
    return in(alternatives).stream().map(template::formatted).collect(Collectors.joining(" or "));
  }
}
