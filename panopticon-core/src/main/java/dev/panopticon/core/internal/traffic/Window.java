package dev.panopticon.core.internal.traffic;

import dev.panopticon.core.internal.text.Durations;
import dev.panopticon.core.internal.traffic.TrafficRule.Numbers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A period in which requests are counted.
 *
 * @param names the names of its queries, by what they count
 */
public record Window(Duration length, Map<String, String> names) {
  /** The name of the count of all requests. */
  public static final String REQUESTS = "requests";

  /** The name of the count of failed requests. */
  public static final String FAILED = "failed";

  /** The name of the total duration of the requests. */
  public static final String SECONDS = "seconds";

  /** The window for voters with few requests. */
  public static final Window MEDIUM = new Window(Duration.ofMinutes(5), namesLike("%s_5m"));

  /** The window for voters with very few requests. */
  public static final Window LONG = new Window(Duration.ofMinutes(30), namesLike("%s_30m"));

  /** The number of requests from which a window needs no longer one. */
  public static final int ENOUGH = 20;

  private static final Map<String, String> RECENT_NAMES = namesLike("recent_%s");

  private static Map<String, String> namesLike(String pattern) {
    return Stream.of(REQUESTS, FAILED, SECONDS, LatencyRule.QUICK)
        .collect(Collectors.toMap(counted -> counted, counted -> pattern.replace("%s", counted)));
  }

  /** Returns the short window. */
  public static Window recent(Duration length) {
    return new Window(length, RECENT_NAMES);
  }

  /**
   * Returns the shortest window that has a result. A window with fewer than two scrapes has none,
   * which is different from having no requests.
   */
  static Window newest(Duration recent, Numbers numbers) {
    for (Window window : List.of(recent(recent), MEDIUM)) {
      if (numbers.has(window.name(REQUESTS))) {
        return window;
      }
    }
    return LONG;
  }

  /**
   * Returns the length of the longer window that counts for a voter with few requests. It is 0 for
   * a busy voter, and for one of a check without such windows.
   *
   * @param values the results of the voter's queries, by name
   */
  public static Duration ofQuietVoter(Map<String, Double> values) {
    Double recent = values.get(recent(Duration.ZERO).name(REQUESTS));
    Double medium = values.get(MEDIUM.name(REQUESTS));
    if (recent == null || medium == null || recent >= ENOUGH) {
      return Duration.ZERO;
    }
    return medium >= ENOUGH ? MEDIUM.length : LONG.length;
  }

  /**
   * Returns whether the only requests of half an hour came in the last five minutes, and failed.
   *
   * @param values the results of a voter's queries, by name
   */
  public static boolean hasOnlyFirstFailures(Map<String, Double> values) {
    double failed = values.getOrDefault(MEDIUM.name(FAILED), 0.0);
    // Prometheus extrapolates the counts of the two windows differently.
    return failed > 0
        && values.getOrDefault(LONG.name(REQUESTS), 0.0) <= 1.1 * failed + 1
        && values.getOrDefault(MEDIUM.name(REQUESTS), 0.0) <= failed + FailureRule.HALF;
  }

  /** Returns the name of the query that counts something in this window. */
  public String name(String counted) {
    return Objects.requireNonNull(names.get(counted), counted);
  }

  double requests(Numbers numbers) {
    return numbers.get(name(REQUESTS));
  }

  /** A counter of its own can run ahead of that of all requests, or be a difference below 0. */
  double failed(Numbers numbers) {
    return Math.max(0, Math.min(requests(numbers), numbers.get(name(FAILED))));
  }

  double seconds(Numbers numbers) {
    return numbers.get(name(SECONDS));
  }

  double perSecond(double count) {
    return count * 1000 / length.toMillis();
  }

  /** Returns whether this window has so many requests that it needs no longer one. */
  public boolean hasEnough(Numbers numbers) {
    return requests(numbers) >= ENOUGH;
  }

  /** Returns words such as {@code in the last 45 s}. */
  String words() {
    return "in the last "
        + Durations.print(length)
            .replaceAll("m(?!s)", "min")
            .replaceAll("(?<=\\d)(?=\\D)|(?<=\\D)(?=\\d)", " ");
  }
}
