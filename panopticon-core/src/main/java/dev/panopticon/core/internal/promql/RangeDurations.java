package dev.panopticon.core.internal.promql;

import dev.panopticon.core.internal.lazy.WeakCache;
import dev.panopticon.core.internal.text.Durations;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Finds the time ranges that a query looks back over. */
public final class RangeDurations {
  /** Prometheus counts durations in nanoseconds, in 64 bits. */
  private static final double MAX_SECONDS = Long.MAX_VALUE / 1e9;

  private static final Pattern RANGE_OR_OFFSET = Pattern.compile("(?:\\[|offset\\s)\\s*(\\d\\w+)");
  private static final WeakCache<String, Duration> LONGEST = new WeakCache<>();

  private static final WeakCache<String, Duration> LEAST_OFFSET = new WeakCache<>();

  private static final WeakCache<String, List<Duration>> BY_SHAPE = new WeakCache<>();

  private RangeDurations() {}

  /** Returns the longest range or offset of a query, which is a measure of its cost. */
  public static Duration longest(String query) {
    return LONGEST.get(
        query,
        text ->
            RANGE_OR_OFFSET
                .matcher(QueryShapes.of(text))
                .results()
                .flatMap(found -> Durations.parse(found.group(1)).stream())
                .max(Duration::compareTo)
                .orElse(Duration.ZERO));
  }

  /** Returns whether a query has a range or an offset of two hours or more. */
  public static boolean hasLongRange(String query) {
    return longest(query).toHours() >= 2;
  }

  /** Returns whether offsets keep a query from reading any sample of a recent period. */
  public static boolean endsBefore(Duration recent, String query) {
    return query.contains("offset")
        && LEAST_OFFSET.get(query, RangeDurations::leastOffset).compareTo(recent) > 0;
  }

  private static Duration leastOffset(String query) {
    List<PromqlExpression> parts =
        PromqlParser.tryParse(query).map(PromqlExpression::all).orElse(List.of());
    Map<PromqlExpression, Duration> offsets = new HashMap<>();
    for (PromqlExpression part : parts) {
      if (part instanceof PromqlExpression.Selector) {
        offsets.putIfAbsent(part, Duration.ZERO);
      } else if (part instanceof PromqlExpression.Shifted shifted) {
        Duration offset = longest(query.substring(shifted.operand().end(), shifted.end()));
        shifted.selectors().forEach(selector -> offsets.merge(selector, offset, Duration::plus));
      }
    }
    return offsets.values().stream().min(Duration::compareTo).orElse(Duration.ZERO);
  }

  /**
   * Returns the durations of all range selectors and subqueries, such as the {@code 5m} of {@code
   * x[5m]} or the {@code 10m} of {@code x[5m * 2]}. Those that are not constant are omitted.
   */
  public static List<Duration> of(String query) {
    return query.contains("[")
        ? BY_SHAPE.get(QueryShapes.of(query), RangeDurations::read)
        : List.of();
  }

  private static List<Duration> read(String query) {
    List<Duration> ranges = new ArrayList<>();
    int start = -1;
    for (PromqlLexer.Token token : PromqlLexer.lenientTokens(query)) {
      if (token.is("[")) {
        start = token.end();
      } else if (start >= 0 && (token.is("]") || token.text().startsWith(":"))) {
        duration(query.substring(start, token.start())).ifPresent(ranges::add);
        start = -1;
      }
    }
    return List.copyOf(ranges);
  }

  private static Optional<Duration> duration(String text) {
    return PromqlParser.tryParse(text)
        .map(whole -> Constants.value(whole, text).orElse(0))
        .filter(seconds -> seconds > 0 && seconds < MAX_SECONDS)
        .map(seconds -> Duration.ofMillis(Math.round(seconds * 1000)));
  }
}
