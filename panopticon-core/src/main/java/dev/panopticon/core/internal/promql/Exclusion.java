package dev.panopticon.core.internal.promql;

import dev.panopticon.core.internal.text.Names;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The series that the queries of a check leave out on purpose. Their targets still belong to the
 * component of that check, so they need no other rules.
 *
 * @param names the named voters that are left out
 * @param targets the queries that show which other voters are left out
 * @param mayBeQuorum whether the other voters may need those for a majority
 */
public record Exclusion(
    List<Value> values, List<String> names, List<String> targets, boolean mayBeQuorum) {
  /** Leaves nothing out. */
  public static final Exclusion NONE = of(List.of());

  /**
   * One value of a label.
   *
   * @param text the value as it is written
   * @param pattern a regular expression for it
   */
  public record Value(String label, String text, String pattern) {
    /** Returns the matcher that selects the series with this value. */
    public String matcher() {
      return Names.label(label) + "=~" + Names.quoted(pattern);
    }
  }

  /** Returns an exclusion that changes queries, but no number of voters. */
  public static Exclusion of(List<Value> values) {
    return new Exclusion(values, List.of(), List.of(), /* mayBeQuorum= */ true);
  }

  /** Returns a copy with other queries for its targets. */
  public Exclusion withTargets(List<String> others) {
    return others.equals(targets) ? this : new Exclusion(values, names, others, mayBeQuorum);
  }

  /** Returns a query that does not select these series. */
  public String addTo(String query) {
    return ParsedQuery.addMatchers(matchers(), query);
  }

  /** Reverses {@link #addTo}. */
  public String removeFrom(String query) {
    if (values.isEmpty()) {
      return query;
    }
    return QueryFacts.of(query)
        .parsed()
        .map(parsed -> parsed.without(this::hasAdded))
        .orElse(query);
  }

  private boolean hasAdded(Matcher matcher) {
    return matcher.operator() == Matcher.Operator.NOT_MATCHES
        && values.stream()
            .anyMatch(one ->
                one.label().equals(matcher.label()) && one.pattern().equals(matcher.value()));
  }

  private String matchers() {
    return values.stream()
        .map(one -> Names.label(one.label()) + "!~" + Names.quoted(one.pattern()))
        .collect(Collectors.joining(","));
  }
}
