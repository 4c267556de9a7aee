package dev.panopticon.core.promql;

import dev.panopticon.core.lazy.WeakCache;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the time ranges that a query looks back over. */
public final class RangeDurations {
  /** Prometheus counts durations in nanoseconds, in 64 bits. */
  private static final double MAX_SECONDS = Long.MAX_VALUE / 1e9;

  private static final Pattern HOURS_OR_DAYS = Pattern.compile("[2-9]h|\\d\\d+h|\\d+[dwy]");

  private static final WeakCache<String, Boolean> HAS_LONG_RANGE = new WeakCache<>();

  private RangeDurations() {}

  /**
   * Returns whether a query counts over half an hour, the most expensive window of a request check.
   */
  public static boolean hasLongCount(String query) {
    return query.contains("[30m]") && query.contains("increase(");
  }

  /** Returns whether a query has a range or an offset of several hours or days. */
  public static boolean hasLongRange(String query) {
    return HAS_LONG_RANGE.get(
        query, text -> hasHoursAfter("[", text) || hasHoursAfter("offset ", text));
  }

  private static boolean hasHoursAfter(String start, String query) {
    Matcher range = HOURS_OR_DAYS.matcher(query);
    for (int at = query.indexOf(start); at >= 0; at = query.indexOf(start, at + 1)) {
      if (range.region(at + start.length(), query.length()).lookingAt()) {
        return true;
      }
    }
    return false;
  }

  /**
   * Returns the durations of all range selectors and subqueries, such as the {@code 5m} of {@code
   * x[5m]} or the {@code 10m} of {@code x[5m * 2]}. Those that are not constant are omitted.
   */
  public static List<Duration> of(String query) {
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
    return ranges;
  }

  private static Optional<Duration> duration(String text) {
    try {
      double seconds = Constants.value(PromqlParser.parse(text), text).orElse(0);
      return seconds > 0 && seconds < MAX_SECONDS
          ? Optional.of(Duration.ofMillis(Math.round(seconds * 1000)))
          : Optional.empty();
    } catch (PromqlException unreadable) {
      return Optional.empty();
    }
  }
}
