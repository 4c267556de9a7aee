package dev.panopticon.rules.lint;

import dev.panopticon.core.internal.promql.Matcher;
import dev.panopticon.core.internal.promql.QueryFacts;
import dev.panopticon.rules.internal.loader.QueryLocation;
import dev.panopticon.rules.internal.loader.parameter.ParameterScope;
import dev.panopticon.rules.internal.yaml.Node;
import dev.panopticon.rules.internal.yaml.Node.Mapping;
import dev.panopticon.rules.internal.yaml.Node.Scalar;
import dev.panopticon.rules.lint.Lint.CheckLint;
import dev.panopticon.rules.problem.Code;
import dev.panopticon.rules.problem.Place;
import java.util.List;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds label values that were pasted from elsewhere and probably match nothing: those with
 * variables of Grafana, shells and templates, negated ones, and those with characters that cannot
 * be seen.
 */
final class VariableLint implements CheckLint {
  /** Leaves out real values such as {@code $SYS/broker} and {@code Outer$Inner}. */
  private static final Pattern VARIABLE =
      Pattern.compile(
          "(?<![\\p{Alnum}\\\\])\\$(?!SYS\\b)([A-Za-z_]\\w*)|\\[\\[(\\w+)]]|\\{\\{[^{}]*?(\\w+)\\W*}}"
              + "|\\$\\{\\w+}");

  /** No-break and zero-width spaces. Other unusual spaces are common in some languages. */
  private static final Pattern UNSEEN =
      Pattern.compile("[\\u00A0\\u2007\\u202F\\u200B\\u2060\\uFEFF]");

  @Override
  public void inspect(LintedCheck check) {
    negations(check);
    for (QueryLocation query : QueryLocation.of(check.loaded())) {
      for (String value : labelValues(query.query().text())) {
        java.util.regex.Matcher variable = VARIABLE.matcher(value);
        while (variable.find()) {
          report(variable, query, check);
        }
        java.util.regex.Matcher unseen = UNSEEN.matcher(value);
        if (unseen.find() && query.query().text().contains(unseen.group())) {
          check.report(
              Code.FOREIGN_VARIABLE,
              origin(unseen.group(), query, check),
              "a label value has the invisible character U+%04X, so the query probably matches nothing; remove it, or write a space"
                  .formatted(unseen.group().codePointAt(0)));
        }
      }
    }
  }

  private static void negations(LintedCheck check) {
    for (Node.Entry label : check.map().section("where")) {
      for (Scalar value : label.value().scalars().toList()) {
        if (value.text().startsWith("!")) {
          check.report(
              Code.FOREIGN_VARIABLE,
              value.place(),
              "'!' does not negate a value, so the queries probably match nothing; write `except: { %s: %s }` in the component or check"
                  .formatted(label.name(), value.text().replaceFirst("^![=~]?\\s*", "")));
        }
      }
    }
  }

  private static void report(
      java.util.regex.Matcher variable, QueryLocation query, LintedCheck check) {
    if (variable.group().equals(ParameterScope.NAME_REFERENCE)
        && check.owner().source().map().has("each")) {
      return; // each member of the family gets its own name
    }
    Place place = origin(variable.group(), query, check);
    boolean isInQuery = place.equals(query.place());
    if (isInQuery && variable.group().startsWith("${")) {
      return; // in a query, this is how a parameter is written
    }
    String advice = "write the value itself";
    if (variable.group().equals("$name") && check.owner().source().map().has("each")) {
      advice = "write ${name}, with the braces";
    } else if (isInQuery) {
      advice = "declare a parameter and write ${%s}".formatted(name(variable));
    }
    check.report(
        Code.FOREIGN_VARIABLE,
        place,
        "%s is not replaced, so the query probably matches nothing; %s"
            .formatted(variable.group(), advice));
  }

  /**
   * Returns where a part of a query is written: in the query, or in a value that is put into it.
   */
  private static Place origin(String part, QueryLocation query, LintedCheck check) {
    if (values(check.loaded().map(), "query", "queries")
        .anyMatch(one -> one.text().contains(part))) {
      return query.place();
    }
    Mapping with = new Mapping(new TreeMap<>(check.owner().source().with()), query.place());
    return Stream.of(
            with.scalars(),
            values(check.loaded().map(), "where"),
            values(check.cluster().root(), "parameters", "where"),
            values(check.owner().source().map(), "parameters", "where", "jobs"))
        .flatMap(values -> values)
        .filter(value -> value.text().contains(part))
        .map(Scalar::place)
        .findFirst()
        .orElse(query.place());
  }

  private static Stream<Scalar> values(Mapping map, String... keys) {
    return Stream.of(keys).flatMap(key -> map.get(key).stream()).flatMap(Node::scalars);
  }

  private static String name(java.util.regex.Matcher variable) {
    return variable.group(variable.start(1) >= 0 ? 1 : variable.start(2) >= 0 ? 2 : 3);
  }

  /**
   * Rules out most queries quickly. The patterns are slow, and a large site has megabytes of
   * queries.
   */
  private static boolean isPlain(String query) {
    char previous = ' ';
    for (int i = 0; i < query.length(); i++) {
      char c = query.charAt(i);
      if (c >= 128 || (previous == '$' && c != '1') || (c == previous && (c == '[' || c == '{'))) {
        return false;
      }
      previous = c;
    }
    return true;
  }

  private static List<String> labelValues(String query) {
    if (isPlain(query)) {
      return List.of();
    }
    return QueryFacts.of(query).selectors().stream()
        .flatMap(selector -> selector.matchers().stream())
        .map(Matcher::writtenValue)
        .toList();
  }
}
