package dev.panopticon.prometheus.internal.merge;

import dev.panopticon.core.internal.promql.ParsedQuery;
import dev.panopticon.core.internal.promql.ParsedQuery.Edit;
import dev.panopticon.core.internal.promql.QueryFacts;
import dev.panopticon.core.sample.Query;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * A query without the label values in which it may differ from those that it is merged with.
 *
 * @param text the text without those values
 * @param variables for each value, the indexes of the matchers that select it
 */
record QueryTemplate(String text, List<List<Integer>> variables, boolean isTimed) {
  /** Limits the depth of the recursion, and the time for the analysis. */
  private static final int MAX_PARTS = 500;

  /** A watch sends the same queries in each round, so this is kept with the facts of each. */
  private record Analysis(QueryTemplate template, List<String> values) {}

  /** A query, with its value for each variable of its template. */
  record Member(Query query, List<String> values) {}

  /** Groups queries by their templates. One that cannot be merged is alone in its group. */
  static Map<QueryTemplate, List<Member>> group(Collection<Query> queries) {
    Map<QueryTemplate, List<Member>> groups = new LinkedHashMap<>();
    Map<QueryTemplate, List<List<Integer>>> variablesByShape = new HashMap<>();
    Map<QueryTemplate, QueryTemplate> templates = new HashMap<>();

    for (Query query : queries) {
      Supplier<Analysis> analyse = () -> analyse(query, variablesByShape, templates);
      Analysis analysis =
          query.isTimed()
              ? analyse.get()
              : QueryFacts.of(query.text()).derived(Analysis.class, analyse);
      groups
          .computeIfAbsent(analysis.template(), key -> new ArrayList<>())
          .add(new Member(query, analysis.values()));
    }
    return groups;
  }

  /**
   * The maps hold what other queries have found, so that similar ones share the work and the
   * memory.
   */
  private static Analysis analyse(
      Query query,
      Map<QueryTemplate, List<List<Integer>>> variablesByShape,
      Map<QueryTemplate, QueryTemplate> templates) {
    Map<Integer, ValueMatcher> matchers = new LinkedHashMap<>();
    ValueMatcher.in(QueryFacts.of(query.text()).selectors())
        .forEach(one -> matchers.put(one.index(), one));
    // The variables depend on which values are equal, but not on the values themselves.
    QueryTemplate shape = of(query, matchers, sameBy(matchers.values(), ValueMatcher::value));
    List<List<Integer>> variables =
        matchers.isEmpty()
            ? List.of()
            : variablesByShape.computeIfAbsent(
                shape,
                key ->
                    parse(query.text()).map(whole -> variables(whole, matchers)).orElse(List.of()));
    QueryTemplate template =
        variables.equals(shape.variables()) ? shape : of(query, matchers, variables);
    return new Analysis(
        templates.computeIfAbsent(template, first -> first),
        variables.stream()
            .map(indexes -> pick(matchers, indexes).get(0).value().intern())
            .toList());
  }

  static Optional<ParsedQuery> parse(String query) {
    return ParsedQuery.tryParse(query).filter(one -> one.root().all().size() <= MAX_PARTS);
  }

  private static QueryTemplate of(
      Query query, Map<Integer, ValueMatcher> matchers, List<List<Integer>> variables) {
    List<Integer> indexes = variables.stream().flatMap(List::stream).sorted().toList();
    List<Edit> edits =
        pick(matchers, indexes).stream()
            .map(one -> Edit.replace(one.written(), one.withoutValue()))
            .toList();
    return new QueryTemplate(ParsedQuery.edit(query.text(), edits), variables, query.isTimed());
  }

  /**
   * Finds the groups of matchers that can be widened: first those with the same label and value,
   * and then among the rest those with the same value.
   */
  private static List<List<Integer>> variables(
      ParsedQuery whole, Map<Integer, ValueMatcher> matchers) {
    List<List<Integer>> variables = new ArrayList<>();
    List<ValueMatcher> rest = new ArrayList<>(matchers.values());
    List<Function<ValueMatcher, Object>> criteria =
        List.of(one -> List.of(one.label(), one.value()), ValueMatcher::value);
    for (Function<ValueMatcher, Object> criterion : criteria) {
      for (List<Integer> indexes : sameBy(rest, criterion)) {
        List<ValueMatcher> same = pick(matchers, indexes);
        if (Widening.of(whole, same, List.of("any")).isPresent()) {
          variables.add(indexes);
          rest.removeAll(same);
        }
      }
    }
    return variables;
  }

  private static List<List<Integer>> sameBy(
      Collection<ValueMatcher> matchers, Function<ValueMatcher, Object> criterion) {
    Map<Object, List<Integer>> groups = new LinkedHashMap<>();
    for (ValueMatcher matcher : matchers) {
      groups
          .computeIfAbsent(criterion.apply(matcher), key -> new ArrayList<>())
          .add(matcher.index());
    }
    return List.copyOf(groups.values());
  }

  private static List<ValueMatcher> pick(Map<Integer, ValueMatcher> all, List<Integer> indexes) {
    return indexes.stream().map(all::get).toList();
  }
}
