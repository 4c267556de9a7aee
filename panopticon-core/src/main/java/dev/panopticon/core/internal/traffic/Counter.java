package dev.panopticon.core.internal.traffic;

import dev.panopticon.core.internal.lazy.WeakCache;
import dev.panopticon.core.internal.promql.MatcherInserter;
import dev.panopticon.core.internal.promql.PromqlException;
import dev.panopticon.core.internal.promql.PromqlExpression;
import dev.panopticon.core.internal.promql.PromqlExpression.Range;
import dev.panopticon.core.internal.promql.PromqlExpression.Selector;
import dev.panopticon.core.internal.promql.PromqlExpression.Shifted;
import dev.panopticon.core.internal.promql.PromqlParser;
import dev.panopticon.core.internal.text.Names;
import java.math.BigDecimal;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * A counter as its author writes it: a selector, or an expression over several, without a range.
 *
 * @param text the PromQL
 */
public record Counter(String text) {
  /** Each window of each check of a service is written from the same counters. */
  private static final WeakCache<Counter, List<Selector>> SELECTORS = new WeakCache<>();

  /**
   * Parses a counter.
   *
   * @throws IllegalArgumentException with advice, if the text is not a counter
   */
  public static Counter of(String text) {
    List<PromqlExpression> parts;
    try {
      parts = PromqlParser.parse(text).all();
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
    return of(MatcherInserter.insert(matchers, text));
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
    Counter sum = withSuffix("_sum");
    return new Counter(
        sum.eachSelector(
            selector ->
                selector.matches("(?s)[^{]*_(milliseconds|ms)_sum(\\W.*)?")
                    ? "(" + selector + " / 1000)"
                    : selector));
  }

  /** Returns the observations that took at most some seconds, if this is a histogram's count. */
  public Counter bucket(BigDecimal seconds) {
    return new Counter(
        eachSelector(
            selector -> {
              boolean isInMillis = selector.matches("(?s)[^{]*_(milliseconds|ms)_count(\\W.*)?");
              String bound = seconds.movePointRight(isInMillis ? 3 : 0).toPlainString();
              String matcher = bound.contains(".") ? "le=\"%s\"" : "le=~\"%1$s|%1$s[.]0\"";
              return MatcherInserter.insert(
                  matcher.formatted(bound), selector.replaceFirst("_count\\b", "_bucket"));
            }));
  }

  private Counter withSuffix(String suffix) {
    return new Counter(
        eachSelector(
            selector -> {
              int end = Names.end(selector, 0, /* colons= */ true);
              if (end == 0 || selector.substring(0, end).matches(".*_(sum|count|bucket)")) {
                throw new IllegalArgumentException(
                    "write the name of the histogram without _sum, _count or _bucket, such as"
                        + " http_request_duration_seconds{job=\"shop\"}");
              }
              return selector.substring(0, end) + suffix + selector.substring(end);
            }));
  }

  /** Returns the expression with a function applied to a range of each selector. */
  public String apply(String function, String range) {
    return eachSelector(selector -> function + "(" + selector + "[" + range + "])");
  }

  List<Selector> selectors() {
    return SELECTORS.get(this, key -> PromqlParser.parse(text).selectors());
  }

  private String eachSelector(UnaryOperator<String> change) {
    StringBuilder changed = new StringBuilder();
    int copied = 0;
    for (Selector selector : selectors()) {
      changed.append(text, copied, selector.start());
      changed.append(change.apply(text.substring(selector.start(), selector.end())));
      copied = selector.end();
    }
    return changed.append(text, copied, text.length()).toString();
  }
}
