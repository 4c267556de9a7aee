package dev.panopticon.prometheus.internal.merge;

import dev.panopticon.core.internal.lazy.WeakCache;
import dev.panopticon.core.internal.promql.PromqlExpression;
import dev.panopticon.core.internal.promql.PromqlParser;
import dev.panopticon.core.internal.promql.QueryShapes;
import dev.panopticon.core.sample.Query;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * A query without the label values in which it may differ from those that it is merged with.
 *
 * @param text the text around those values
 * @param variables for each value, the indexes of the matchers that select it
 */
record QueryTemplate(List<String> text, List<List<Integer>> variables, boolean isTimed) {
  /** Limits the depth of the recursion, and the time for the analysis. */
  private static final int MAX_PARTS = 500;

  /**
   * A watch sends the same queries in each round, and a large site has megabytes of them. The key
   * is the text, because the rules keep that, while each round has its own copy of a query.
   */
  private static final WeakCache<String, Analysis> ANALYSES = new WeakCache<>();

  private record Analysis(QueryTemplate template, List<String> values) {}

  /** A query, with its value for each variable of its template. */
  record Member(Query query, List<String> values) {}

  /** Groups queries by their templates. One that cannot be merged is alone in its group. */
  static Map<QueryTemplate, List<Member>> group(Collection<Query> queries) {
    Map<QueryTemplate, List<Member>> groups = new LinkedHashMap<>();
    Map<QueryTemplate, List<List<Integer>>> variablesByShape = new HashMap<>();
    Map<QueryTemplate, QueryTemplate> templates = new HashMap<>();
    QueryShapes shapes = new QueryShapes();
    for (Query query : queries) {
      Analysis analysis =
          query.isTimed()
              ? analyse(query, shapes, variablesByShape, templates)
              : ANALYSES.get(
                  query.text(), key -> analyse(query, shapes, variablesByShape, templates));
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
      QueryShapes shapes,
      Map<QueryTemplate, List<List<Integer>>> variablesByShape,
      Map<QueryTemplate, QueryTemplate> templates) {
    Map<Integer, ValueMatcher> matchers = new LinkedHashMap<>();
    ValueMatcher.in(shapes.matchers(query.text())).forEach(one -> matchers.put(one.index(), one));
    // The variables depend on which values are equal, but not on the values themselves.
    QueryTemplate shape = of(query, matchers, sameBy(matchers.values(), ValueMatcher::value));
    List<List<Integer>> variables =
        matchers.isEmpty()
            ? List.of()
            : variablesByShape.computeIfAbsent(
                shape,
                key ->
                    parse(query.text())
                        .map(whole -> variables(query.text(), whole, matchers))
                        .orElse(List.of()));
    QueryTemplate template =
        variables.equals(shape.variables()) ? shape : of(query, matchers, variables);
    return new Analysis(
        templates.computeIfAbsent(template, first -> first),
        variables.stream().map(indexes -> pick(matchers, indexes).get(0).value()).toList());
  }

  static Optional<PromqlExpression> parse(String query) {
    return PromqlParser.tryParse(query).filter(one -> one.all().size() <= MAX_PARTS);
  }

  private static QueryTemplate of(
      Query query, Map<Integer, ValueMatcher> matchers, List<List<Integer>> variables) {
    List<Integer> indexes = variables.stream().flatMap(List::stream).sorted().toList();
    List<String> text = new ArrayList<>();
    int copied = 0;
    for (ValueMatcher matcher : pick(matchers, indexes)) {
      text.add(query.text().substring(copied, matcher.written().start()));
      text.add(matcher.label());
      text.add(matcher.suffix());
      text.add(matcher.valuePattern());
      copied = matcher.written().end();
    }
    // A copy, because the whole text would keep its own entry in the cache alive.
    text.add(new String(query.text().substring(copied)));
    return new QueryTemplate(text, variables, query.isTimed());
  }

  /**
   * Finds the groups of matchers that can be widened: first those with the same label and value,
   * and then among the rest those with the same value.
   */
  private static List<List<Integer>> variables(
      String query, PromqlExpression whole, Map<Integer, ValueMatcher> matchers) {
    List<List<Integer>> variables = new ArrayList<>();
    List<ValueMatcher> rest = new ArrayList<>(matchers.values());
    List<Function<ValueMatcher, Object>> criteria =
        List.of(one -> List.of(one.label(), one.value()), ValueMatcher::value);
    for (Function<ValueMatcher, Object> criterion : criteria) {
      for (List<Integer> indexes : sameBy(rest, criterion)) {
        List<ValueMatcher> same = pick(matchers, indexes);
        if (Widening.of(query, whole, same, List.of("any")).isPresent()) {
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
