package dev.panopticon.core.internal.engine;

import dev.panopticon.core.internal.promql.Matcher;
import dev.panopticon.core.internal.promql.ParsedQuery;
import dev.panopticon.core.internal.promql.PromqlException;
import dev.panopticon.core.internal.promql.PromqlExpression.Selector;
import dev.panopticon.core.internal.text.Numbers;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.regex.Pattern;

/**
 * Reads and prints series in the notation of promtool's rule tests.
 *
 * <table>
 *   <caption>Values</caption>
 *   <tr><td>{@code 1 2.5 NaN -Inf}<td>one sample for each number
 *   <tr><td>{@code 1+2x3}<td>{@code 1 3 5 7}; {@code 1-2x3} counts down
 *   <tr><td>{@code 1x3}<td>{@code 1 1 1 1}
 *   <tr><td>{@code _} and {@code _x3}<td>one and three missing samples
 *   <tr><td>{@code stale}<td>a staleness marker
 * </table>
 */
public final class SeriesNotation {
  /** The most points that one series may have. */
  public static final int MAX_POINTS = 100_000;

  /** Whole numbers up to this stay exact when they are added for all points of a series. */
  private static final double MAX_WHOLE = 4e10;

  private static final String NUMBER = "(?:(?:\\d++\\.?\\d*+|\\.\\d++)(?:e[+-]?\\d++)?|inf|nan)";
  private static final Pattern TERM =
      Pattern.compile(
          "(?i)(?<start>_|[+-]?%s)(?:(?<step>[+-]%s)?x(?<times>\\d{1,18}))?"
              .formatted(NUMBER, NUMBER));

  private SeriesNotation() {}

  /** One step of a series: a value, a missing sample or a staleness marker. */
  public sealed interface Point {
    /** A sample. */
    record Value(double value) implements Point {}

    /** No sample. */
    enum Gap implements Point {
      /** Nothing was stored. The previous sample still counts during the look-back. */
      MISSING,
      /** A staleness marker. */
      STALE
    }
  }

  /**
   * Adds a series to a store, with its first point at the start and one more for each interval.
   *
   * @throws IllegalArgumentException if the store already has the series at or after the start
   */
  public static void addTo(
      SeriesStore store, LabelSet labels, List<Point> points, Instant start, Duration interval) {
    long time = start.toEpochMilli();
    for (Point point : points) {
      if (point instanceof Point.Value sample) {
        store.add(labels, time, sample.value());
      } else if (point == Point.Gap.STALE) {
        store.markStale(labels, time);
      }
      time += interval.toMillis();
    }
  }

  /**
   * Reads the labels of a series, such as <code>up{job="db"}</code>.
   *
   * @throws IllegalArgumentException if the text is anything else
   */
  public static LabelSet labels(String text) {
    try {
      if (ParsedQuery.parse(text).root() instanceof Selector selector) {
        Map<String, String> labels = new HashMap<>();
        selector.metric().ifPresent(name -> labels.put(LabelSet.NAME, name));
        for (Matcher matcher : selector.matchers()) {
          if (!matcher.isEquality() || labels.put(matcher.label(), matcher.value()) != null) {
            throw notLabels(text);
          }
        }
        return LabelSet.of(labels);
      }
    } catch (PromqlException unreadable) {
      throw notLabels(text);
    }
    throw notLabels(text);
  }

  private static IllegalArgumentException notLabels(String text) {
    return new IllegalArgumentException(
        "'%s' is not a series: write a metric and each label once, as in up{job=\"db\"}"
            .formatted(text));
  }

  /**
   * Reads the values of a series, such as {@code 1+2x10 _ stale}.
   *
   * @throws IllegalArgumentException if a term is not in the notation, or there are too many points
   */
  public static List<Point> points(String text) {
    List<Point> points = new ArrayList<>();
    for (String term : text.strip().split("\\s+", -1)) {
      if (term.equals("stale")) {
        requireRoom(points, 1);
        points.add(Point.Gap.STALE);
      } else if (!term.isEmpty()) {
        expand(term, points);
      }
    }
    return Collections.unmodifiableList(points);
  }

  /** Returns the shortest terms that {@link #points} reads as exactly these points. */
  public static String print(List<Point> points) {
    StringJoiner terms = new StringJoiner(" ");
    int next = 0;
    while (next < points.size()) {
      List<Point> rest = points.subList(next, points.size());
      int count = 1;
      if (rest.get(0) instanceof Point.Value first) {
        double step = wholeStep(rest);
        while (count < rest.size()
            && rest.get(count).equals(new Point.Value(first.value() + count * step))) {
          count++;
        }
        count = step != 0 && count < 3 ? 1 : count;
        String change = step == 0 ? "" : (step > 0 ? "+" : "") + print(step);
        terms.add(print(first.value()) + (count == 1 ? "" : change + "x" + (count - 1)));
      } else if (rest.get(0) == Point.Gap.MISSING) {
        while (count < rest.size() && rest.get(count) == Point.Gap.MISSING) {
          count++;
        }
        terms.add(count == 1 ? "_" : "_x" + count);
      } else {
        terms.add("stale");
      }
      next += count;
    }
    return terms.toString();
  }

  /** Returns the change between the first two values if both are whole, which add up exactly. */
  private static double wholeStep(List<Point> points) {
    return points.size() > 1
            && points.get(0) instanceof Point.Value first
            && points.get(1) instanceof Point.Value second
            && isWhole(first.value())
            && isWhole(second.value())
        ? second.value() - first.value()
        : 0;
  }

  private static boolean isWhole(double value) {
    return Math.abs(value) < MAX_WHOLE && Double.compare(value, (double) (long) value) == 0;
  }

  private static String print(double value) {
    if (Double.isInfinite(value)) {
      return value > 0 ? "Inf" : "-Inf";
    }
    return isWhole(value) ? Long.toString((long) value) : Double.toString(value);
  }

  private static void expand(String term, List<Point> points) {
    var parts = TERM.matcher(term);
    if (!parts.matches() || (term.startsWith("_") && parts.group("step") != null)) {
      throw notValue(term);
    }
    String times = parts.group("times");
    if (term.startsWith("_")) {
      int count = times == null ? 1 : count(times);
      requireRoom(points, count);
      points.addAll(Collections.nCopies(count, Point.Gap.MISSING));
      return;
    }
    int count = times == null ? 1 : count(times) + 1;
    requireRoom(points, count);
    double value = number(parts.group("start"), term);
    double step = parts.group("step") == null ? 0 : number(parts.group("step"), term);
    for (int i = 0; i < count; i++) {
      points.add(new Point.Value(value));
      value += step;
    }
  }

  private static int count(String times) {
    return (int) Math.min(Long.parseLong(times), MAX_POINTS + 1L);
  }

  private static double number(String text, String term) {
    Double number = Numbers.parse(text);
    if (number == null) {
      throw notValue(term);
    }
    return number;
  }

  private static IllegalArgumentException notValue(String term) {
    return new IllegalArgumentException(
        term.startsWith("{{")
            ? "native histograms need a Prometheus: write the series of a classic histogram"
            : "'%s' is not a value: write a number, 1+2x10, 1x10, _, _x10 or stale"
                .formatted(term));
  }

  private static void requireRoom(List<Point> points, int more) {
    if (more > MAX_POINTS - points.size()) {
      throw new IllegalArgumentException(
          "a series can have at most %d values: use a longer interval".formatted(MAX_POINTS));
    }
  }
}
