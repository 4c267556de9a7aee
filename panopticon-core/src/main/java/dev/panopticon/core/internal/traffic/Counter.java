package dev.panopticon.core.internal.traffic;

import dev.panopticon.core.internal.promql.ParsedQuery;
import dev.panopticon.core.internal.promql.PromqlException;
import dev.panopticon.core.internal.promql.PromqlExpression;
import dev.panopticon.core.internal.promql.PromqlExpression.Range;
import dev.panopticon.core.internal.promql.PromqlExpression.Selector;
import dev.panopticon.core.internal.promql.PromqlExpression.Shifted;
import dev.panopticon.core.internal.promql.QueryFacts;
import dev.panopticon.core.internal.text.Names;
import java.math.BigDecimal;
import java.util.List;
import java.util.regex.Pattern;

/**
 * A counter as its author writes it: a selector, or an expression over several, without a range.
 *
 * @param text the PromQL
 */
public record Counter(String text) {
  private static final Pattern IN_MILLIS = Pattern.compile(".*_(milliseconds|ms)_(sum|count)");

  /**
   * Parses a counter.
   *
   * @throws IllegalArgumentException with advice, if the text is not a counter
   */
  public static Counter of(String text) {
    List<PromqlExpression> parts;
    try {
      parts = ParsedQuery.parse(text).root().all();
    } catch (PromqlException unreadable) {
      throw new IllegalArgumentException("the counter cannot be read: " + unreadable.getMessage());
    }
    if (parts.stream().anyMatch(part -> part instanceof Range || part instanceof Shifted)
        || parts.stream().noneMatch(Selector.class::isInstance)) {
      throw new IllegalArgumentException(
          "write the counter itself, such as http_requests_total{job=\"shop\"}, without rate, a"
              + " range or an offset");
    }
    return new Counter(text.strip());
  }

  /** Returns the series that also fit these matchers, such as {@code code=~"5.."}. */
  public Counter matching(String matchers) {
    return of(ParsedQuery.addMatchers(matchers, text));
  }

  /** Returns the series of both counters. A series that both have counts once. */
  public Counter or(Counter other) {
    return new Counter(text + " or " + other.text);
  }

  /** Returns this counter with a label taken from another one, in the series that have that. */
  public Counter relabeled(String label, String source) {
    return new Counter(
        "label_replace(%s, %s, \"$1\", %s, \"(.+)\")"
            .formatted(text, Names.quoted(label), Names.quoted(source)));
  }

  /** Returns the number of observations, if this is a histogram or summary without its suffix. */
  public Counter count() {
    return withSuffix("_count");
  }

  /** Returns the sum of observations in seconds, if this is a histogram or summary. */
  public Counter seconds() {
    ParsedQuery sum = withSuffix("_sum").parsed();
    return new Counter(
        sum.withSelectors(
            one -> isInMillis(one) ? "(" + sum.text(one) + " / 1000)" : sum.text(one)));
  }

  /** Returns the observations that took at most some seconds, if this is a histogram's count. */
  public Counter bucket(BigDecimal seconds) {
    ParsedQuery count = parsed();
    return new Counter(
        count.withSelectors(selector -> {
          String bound = seconds.movePointRight(isInMillis(selector) ? 3 : 0).toPlainString();
          String matcher = bound.contains(".") ? "le=\"%s\"" : "le=~\"%1$s|%1$s[.]0\"";
          String buckets =
              selector
                  .name()
                  .map(name -> count.renamed(selector, name.replaceFirst("_count$", "_bucket")))
                  .orElse(count.text(selector));
          return ParsedQuery.addMatchers(matcher.formatted(bound), buckets);
        }));
  }

  private Counter withSuffix(String suffix) {
    ParsedQuery histogram = parsed();
    return new Counter(
        histogram.withSelectors(selector -> {
          String name = selector.metric().orElse("");
          if (name.isEmpty() || name.matches(".*_(sum|count|bucket)")) {
            throw new IllegalArgumentException(
                "write the name of the histogram without _sum, _count or _bucket, such as"
                    + " http_request_duration_seconds{job=\"shop\"}");
          }
          return histogram.renamed(selector, name + suffix);
        }));
  }

  /** Returns the expression with a function applied to a range of each selector. */
  public String apply(String function, String range) {
    ParsedQuery counter = parsed();
    return counter.withSelectors(one -> function + "(" + counter.text(one) + "[" + range + "])");
  }

  /** Each window of each check of a service is written from the same counters. */
  ParsedQuery parsed() {
    QueryFacts facts = QueryFacts.of(text);
    return facts.derived(ParsedQuery.class, () -> ParsedQuery.parse(facts.text()));
  }

  List<Selector> selectors() {
    return parsed().selectors();
  }

  private static boolean isInMillis(Selector selector) {
    return selector.name().filter(IN_MILLIS.asMatchPredicate()).isPresent();
  }
}
