package dev.panopticon.core.internal.traffic;

import dev.panopticon.core.internal.promql.Matcher;
import dev.panopticon.core.internal.promql.ParsedQuery;
import dev.panopticon.core.internal.promql.PromqlException;
import dev.panopticon.core.internal.promql.PromqlExpression.Selector;
import dev.panopticon.core.internal.text.Names;
import dev.panopticon.core.internal.text.Text;
import dev.panopticon.core.sample.Query;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The series that a request check counts as failed. A mistake in their labels would make the check
 * healthy forever, so this type also finds out whether they can exist.
 *
 * @param selections the ways in which a request can fail; none if failures have their own counter,
 *     which need not exist before the first failure
 */
public record FailedSeries(List<Selection> selections) {

  /** The series of a check that does not tell failures by labels. */
  public static final FailedSeries NONE = new FailedSeries(List.of());

  /** The start of the reason why a check is unknown. */
  public static final String CANNOT_SEE = "it cannot see failures";

  /**
   * The series of a counter that meet all of some conditions.
   *
   * @param counter the selector of all requests
   */
  public record Selection(String counter, List<LabelCondition> conditions) {

    /** Returns the conditions as PromQL. */
    public String matchers() {
      return conditions.stream().map(Object::toString).collect(Collectors.joining(","));
    }

    /**
     * Returns the selector for the series of the counter that have the labels which tell failures.
     */
    public String withItsLabels() {
      return ParsedQuery.addMatchers(
          needed().stream()
              .map(one -> Names.label(one.label()) + "!=\"\"")
              .collect(Collectors.joining(",")),
          counter);
    }

    private List<LabelCondition> needed() {
      return conditions.stream().filter(LabelCondition::isOnAllRequests).toList();
    }
  }

  /** Compares the counters of all requests with those of the failed ones, in the same order. */
  public static FailedSeries of(List<Counter> requests, List<Counter> failed) {
    List<Selection> selections = new ArrayList<>();
    try {
      for (int i = 0; i < failed.size(); i++) {
        for (Selector selector : failed.get(i).selectors()) {
          Optional<Selection> selection = selection(requests.get(i), selector);
          if (selection.isEmpty()) {
            return NONE;
          }
          selections.add(selection.get());
        }
      }
    } catch (IllegalArgumentException | PromqlException onlyForServers) {
      return NONE;
    }
    return new FailedSeries(List.copyOf(selections));
  }

  private static Optional<Selection> selection(Counter requests, Selector failed) {
    for (Selector all : requests.selectors()) {

      if (!all.name().equals(failed.name())
          || !all.labelMatchers().stream().allMatch(failed::has)) {
        continue;
      }
      List<LabelCondition> conditions =
          failed.labelMatchers().stream()
              .filter(one -> !all.has(one))
              .map(Matcher::label)
              .distinct()
              .map(failed::matchers)
              .map(same -> LabelCondition.of(failed.name().orElse(""), same))
              .toList();
      if (!conditions.isEmpty()) {
        return Optional.of(new Selection(requests.parsed().text(all), conditions));
      }
    }
    return Optional.empty();
  }

  /** Returns the conditions of all selections. */
  public Stream<LabelCondition> conditions() {
    return selections.stream().flatMap(selection -> selection.conditions().stream());
  }

  /** Returns false if the conditions rule out a request with this HTTP status. */
  public boolean mayInclude(String code) {
    return selections.isEmpty()
        || selections.stream()
            .anyMatch(one ->
                one.conditions().stream()
                    .allMatch(condition ->
                        !condition.isImpossible()
                            && (!condition.isOfHttpCodes() || condition.matchesStatus(code))));
  }

  /** Returns the reason why a pattern for status codes matches none, if there is such a pattern. */
  public Optional<String> impossibility() {
    return conditions()
        .filter(LabelCondition::isImpossible)
        .findFirst()
        .map(one ->
            "%s: no status code matches %s; write one like 5xx, 500-504 or [429, 503]"
                .formatted(CANNOT_SEE, Text.visible(one.toString())));
  }

  /**
   * Returns a query that has a result if the conditions do not fit the labels of a counter that has
   * had requests: no series has the label in the expected notation, or one has another spelling of
   * a value. It reads no range, so it costs far less than the counts.
   */
  public Optional<Query> probe() {
    Map<String, String> unfit = new LinkedHashMap<>();
    Set<String> fit = new LinkedHashSet<>();
    Set<String> misspelt = new LinkedHashSet<>();
    for (Selection one : selections) {
      List<LabelCondition> needed = one.needed();
      fit.add(inNotation(one.counter(), needed, "=~"));
      if (!needed.isEmpty()) {
        // Usually this selects no series at all.
        String others = unfit.getOrDefault(one.counter(), one.counter());
        unfit.put(one.counter(), needed.size() == 1 ? inNotation(others, needed, "!~") : others);
      }
      one.conditions().stream()
          .flatMap(condition -> condition.otherSpellings().stream())
          .forEach(matchers -> misspelt.add(ParsedQuery.addMatchers(matchers, one.counter())));
    }
    List<String> parts = new ArrayList<>();
    if (!unfit.isEmpty()) {
      parts.add(
          "sum(%s) >= %d unless count(%s)"
              .formatted(
                  String.join(" or ", unfit.values()), Window.ENOUGH, String.join(" or ", fit)));
    }
    if (!misspelt.isEmpty()) {
      parts.add("sum(%s) > 0".formatted(String.join(" or ", misspelt)));
    }
    return parts.isEmpty() ? Optional.empty() : Optional.of(Query.of(String.join(" or ", parts)));
  }

  private static String inNotation(
      String counter, List<LabelCondition> conditions, String operator) {
    String selector = counter;
    for (LabelCondition one : conditions) {
      selector =
          ParsedQuery.addMatchers(
              Names.label(one.label()) + operator + Names.quoted(one.notation()), selector);
    }
    return selector;
  }

  /** Returns the reason why a check is unknown if the {@link #probe} has a result. */
  public String misfit() {
    String matchers =
        selections.stream().map(Selection::matchers).distinct().collect(Collectors.joining(" or "));
    return "%s: the labels of its counter do not fit %s; 'panopticon check --prometheus' shows them"
        .formatted(CANNOT_SEE, Text.visible(matchers));
  }
}
