package dev.panopticon.rules.internal.loader;

import dev.panopticon.core.internal.promql.LabelMatcher;
import dev.panopticon.core.internal.promql.MatcherInserter;
import dev.panopticon.core.internal.promql.PromqlException;
import dev.panopticon.core.internal.promql.PromqlExpression.Matcher;
import dev.panopticon.core.internal.promql.PromqlExpression.Selector;
import dev.panopticon.core.internal.promql.PromqlParser;
import dev.panopticon.core.internal.promql.StoreLimits;
import dev.panopticon.core.internal.text.Names;
import dev.panopticon.core.sample.Query;
import dev.panopticon.rules.internal.loader.parameter.ParameterScope;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The scrape targets of the members of a family. A dead service loses the series by which it was
 * found, but its {@code up} stays for as long as Prometheus tries to scrape it.
 *
 * @param all finds the values of the label by which a member selects its targets
 * @param down finds those of them with a target that does not answer
 * @param prefix what comes before the name of a member in such a value
 * @param suffix what comes after it
 */
record Targets(Lookup all, Lookup down, String prefix, String suffix) {
  /** The default retention of Prometheus. */
  private static final Duration LOOK_BACK = Duration.ofDays(15);

  /** Returns the targets, if a query of a template selects {@code up} by the name of a member. */
  static Optional<Targets> of(Query query) {
    try {
      if (!(PromqlParser.parse(query.text()) instanceof Selector up)
          || up.name().filter("up"::equals).isEmpty()) {
        return Optional.empty();
      }
      return up.matchers().stream()
          .filter(matcher -> matcher.operator().equals("=") && isOfMember(matcher))
          .findFirst()
          .map(matcher -> of(up, matcher));
    } catch (PromqlException otherDialect) {
      return Optional.empty();
    }
  }

  private static Targets of(Selector up, Matcher ofMember) {
    String selector =
        up.matchers().stream()
            .filter(matcher -> !isOfMember(matcher))
            .map(matcher -> "," + matcher.text())
            .collect(
                Collectors.joining(
                    "", "up{" + Names.label(ofMember.unquotedLabel()) + "!=\"\"", "}"));
    List<String> label = List.of(ofMember.unquotedLabel());
    String value = ofMember.unquotedValue();
    int name = value.indexOf(ParameterScope.NAME_REFERENCE);
    return new Targets(
        new Lookup(Query.of(selector), label, Duration.ZERO, Duration.ZERO),
        new Lookup(Query.of(selector + " == 0"), label, Duration.ZERO, Duration.ZERO),
        value.substring(0, name),
        value.substring(name + ParameterScope.NAME_REFERENCE.length()));
  }

  private static boolean isOfMember(Matcher matcher) {
    return matcher.unquotedValue().replace("\\", "").contains(ParameterScope.NAME_REFERENCE);
  }

  /** Returns the names that members would have, for the result of one of the two lookups. */
  Set<String> names(Lookups.Result result) {
    return result.rows().stream()
        .map(row -> row.get(0))
        .filter(value -> value.startsWith(prefix))
        .map(value -> value.substring(prefix.length()))
        .filter(value -> value.endsWith(suffix))
        .map(value -> value.substring(0, value.length() - suffix.length()))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** Returns the queries that tell which of some names were members in the more distant past. */
  static List<Query> distantPast(Lookup each, List<String> names) {
    List<Query> queries = new ArrayList<>();
    try {
      for (int from = 0; from < names.size(); from += StoreLimits.MAX_LISTED) {
        List<String> some =
            names.subList(from, Math.min(names.size(), from + StoreLimits.MAX_LISTED));
        LabelMatcher matcher = new LabelMatcher(each.labels().get(0), some);
        String query = MatcherInserter.insert(List.of(matcher), each.written().text());
        Lookup hourly = new Lookup(Query.of(query), each.labels(), LOOK_BACK, Duration.ofHours(1));
        queries.add(Query.of(hourly.subquery()));
      }
      return queries;
    } catch (PromqlException otherDialect) {
      return List.of();
    }
  }
}
