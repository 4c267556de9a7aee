package dev.panopticon.rules.internal.loader;

import dev.panopticon.core.internal.promql.LabelMatcher;
import dev.panopticon.core.internal.promql.Matcher;
import dev.panopticon.core.internal.promql.ParsedQuery;
import dev.panopticon.core.internal.promql.PromqlException;
import dev.panopticon.core.internal.promql.PromqlExpression.Selector;
import dev.panopticon.core.internal.promql.QueryFacts;
import dev.panopticon.core.internal.promql.StoreLimits;
import dev.panopticon.core.internal.text.Names;
import dev.panopticon.core.sample.Query;
import dev.panopticon.rules.internal.inventory.Inventory;
import dev.panopticon.rules.internal.inventory.Target;
import dev.panopticon.rules.internal.loader.parameter.ParameterScope;
import dev.panopticon.rules.internal.promql.Queries;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The scrape targets of the members of a family. A dead service loses the series by which it was
 * found, but its {@code up} stays for as long as Prometheus tries to scrape it.
 *
 * @param selector selects the targets of all members
 * @param label the label by which a member selects its own
 * @param prefix what comes before the name of a member in a value of that label
 * @param suffix what comes after it
 */
public record Targets(String selector, String label, String prefix, String suffix) {
  /** The default retention of Prometheus. */
  private static final Duration LOOK_BACK = Duration.ofDays(15);

  /** Returns the targets, if a query of a template selects {@code up} by the name of a member. */
  static Optional<Targets> of(Query query) {
    return QueryFacts.of(query.text())
        .asSelectorOf("up")
        .flatMap(up ->
            up.matchers().stream()
                .filter(matcher -> matcher.isEquality() && isOfMember(matcher))
                .findFirst()
                .map(matcher -> of(up, matcher)));
  }

  private static Targets of(Selector up, Matcher ofMember) {
    String selector =
        up.matchers().stream()
            .filter(matcher -> !isOfMember(matcher))
            .map(matcher -> "," + matcher.text())
            .collect(Collectors.joining("", "up{" + Names.label(ofMember.label()) + "!=\"\"", "}"));

    String value = ofMember.value();
    int name = value.indexOf(ParameterScope.NAME_REFERENCE);
    return new Targets(
        selector,
        ofMember.label(),
        value.substring(0, name),
        value.substring(name + ParameterScope.NAME_REFERENCE.length()));
  }

  private static boolean isOfMember(Matcher matcher) {
    return matcher.value().replace("\\", "").contains(ParameterScope.NAME_REFERENCE);
  }

  /** Returns whether the list of all targets of a site has these too. */
  public boolean areAmong(List<LabelMatcher> where) {
    List<String> own = QueryFacts.of(selector).selectors().get(0).normalizedMatchers();
    return label.equals("job")
        && Queries.plain(Query.of(selector)).isPresent()
        && where.stream().map(LabelMatcher::toString).allMatch(own::contains);
  }

  /** Returns a query that lists only the worst target of each member. */
  public Query worstOfEach() {
    return Query.of("min by (%s) (%s)".formatted(Names.label(label), selector));
  }

  /** Returns those of a site's targets that may belong to a member. */
  public List<Target> in(Inventory site) {
    return Queries.plain(Query.of(selector)).stream()
        .flatMap(own -> site.targets().stream().filter(one -> own.matches(one.labels())))
        .toList();
  }

  /** Returns the names that the members with these targets would have. */
  public Set<String> names(Stream<Target> targets) {
    return targets
        .map(one -> one.labels().value(label))
        .filter(value -> value.startsWith(prefix))
        .map(value -> value.substring(prefix.length()))
        .filter(value -> value.endsWith(suffix))
        .map(value -> value.substring(0, value.length() - suffix.length()))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** Returns the queries that tell which of some names were members in the more distant past. */
  public static List<Query> distantPast(Lookup each, List<String> names) {
    List<Query> queries = new ArrayList<>();
    try {
      for (int from = 0; from < names.size(); from += StoreLimits.MAX_LISTED) {
        List<String> some =
            names.subList(from, Math.min(names.size(), from + StoreLimits.MAX_LISTED));
        LabelMatcher matcher = new LabelMatcher(each.labels().get(0), some);
        String query = ParsedQuery.addMatchers(List.of(matcher), each.written().text());
        Lookup hourly = new Lookup(Query.of(query), each.labels(), LOOK_BACK, Duration.ofHours(1));
        queries.add(Query.of(hourly.subquery()));
      }
      return queries;
    } catch (PromqlException otherDialect) {
      return List.of();
    }
  }
}
