package dev.panopticon.core.internal.promql;

import dev.panopticon.core.internal.promql.PromqlExpression.Matcher;
import dev.panopticon.core.internal.promql.PromqlExpression.Selector;
import dev.panopticon.core.internal.promql.PromqlLexer.Kind;
import dev.panopticon.core.internal.promql.PromqlLexer.Token;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the series that a query reads, whatever its notation. Label values and comments do not
 * count as names.
 */
public final class ReadMetrics {
  /** With more values to look for, it is quicker to parse a query. */
  private static final int MAX_SEARCHED = 10;

  private static final Pattern NUMERIC_ESCAPE = Pattern.compile("\\\\[xuU0-7]");

  private ReadMetrics() {}

  /** Returns the selectors of a query, or none if it is not PromQL. */
  public static List<Selector> selectors(String query) {
    return PromqlParser.tryParse(query).map(PromqlExpression::selectors).orElse(List.of());
  }

  /** Returns the selectors of a query whose metric has this text in its name. */
  public static List<Selector> named(String part, String query) {
    if (!query.contains(part)) {
      return List.of(); // spares most queries the parser
    }
    return selectors(query).stream()
        .filter(selector -> names(selector).anyMatch(name -> name.contains(part)))
        .toList();
  }

  /**
   * Returns the names of the metrics in a query, and its patterns for names. In a template or
   * another dialect, any word outside of strings may be one.
   */
  public static Stream<String> names(String query) {
    return PromqlParser.tryParse(query)
        .map(whole -> whole.selectors().stream().flatMap(ReadMetrics::names))
        .orElseGet(
            () ->
                PromqlLexer.lenientTokens(query).stream()
                    .filter(token -> token.kind() == Kind.WORD)
                    .map(Token::text));
  }

  private static Stream<String> names(Selector selector) {
    return selector
        .name()
        .map(Stream::of)
        .orElseGet(
            () ->
                selector.matchers().stream()
                    .filter(one -> one.selectsBy("__name__"))
                    .flatMap(ReadMetrics::value));
  }

  /** Returns whether a query reads a metric. */
  public static boolean reads(String metric, String query) {
    return !among(Set.of(metric), query).isEmpty();
  }

  /** Returns those of some metrics that a query reads. */
  public static List<String> among(Set<String> metrics, String query) {
    // Without a numeric escape, a name can only be written as it is. That spares most queries the
    // parser.
    boolean mayRead =
        metrics.stream().anyMatch(query::contains)
            || (query.indexOf('\\') >= 0 && NUMERIC_ESCAPE.matcher(query).find());
    return mayRead ? names(query).filter(metrics::contains).distinct().toList() : List.of();
  }

  /** Returns the selector that a query consists of, if it is one of this metric. */
  public static Optional<Selector> only(String metric, String query) {
    return leading(metric, query)
        .filter(one -> PromqlLexer.lenientTokens(query.substring(one.end())).isEmpty());
  }

  /** Returns the selector that a query begins with, if it is one of this metric. */
  public static Optional<Selector> leading(String metric, String query) {
    // Spares the lexer a query that begins with another word.
    return !query.isEmpty() && (query.startsWith(metric) || !Character.isLetter(query.charAt(0)))
        ? PromqlParser.leadingSelector(query).filter(one -> one.isOf(metric))
        : Optional.empty();
  }

  /** Returns the label matchers of a query, which may be a template or in another dialect. */
  public static List<Matcher> matchers(String query) {
    List<Token> tokens = PromqlLexer.lenientTokens(query);
    List<Matcher> matchers = new ArrayList<>();
    for (int i = 2; i < tokens.size(); i++) {
      Token label = tokens.get(i - 2);
      Token operator = tokens.get(i - 1);
      Token value = tokens.get(i);
      if (value.kind() == Kind.STRING && operator.isMatchOperator()) {
        matchers.add(
            new Matcher(label.start(), value.end(), label.text(), operator.text(), value.text()));
      }
    }
    return matchers;
  }

  /** Returns whether a query has a matcher with this text in its value. */
  public static boolean hasValue(String part, String query) {
    return matchers(query).stream().anyMatch(one -> one.value().contains(part));
  }

  /** Returns a quick test that spares the parser most queries without any of these matchers. */
  public static Predicate<String> mayHaveAny(List<String> wanted) {
    List<String> values = matchers(String.join(",", wanted)).stream().map(Matcher::value).toList();
    return query -> values.size() > MAX_SEARCHED || values.stream().anyMatch(query::contains);
  }

  /** Returns the jobs that a query selects by their exact names. */
  public static List<String> jobs(String query) {
    return matchers(query).stream()
        .filter(one -> one.selectsBy("job") && one.operator().equals("="))
        .flatMap(ReadMetrics::value)
        .filter(job -> !job.isEmpty())
        .distinct()
        .toList();
  }

  private static Stream<String> value(Matcher matcher) {
    try {
      return Stream.of(matcher.unquotedValue());
    } catch (PromqlException invalidEscape) {
      return Stream.empty();
    }
  }
}
