package dev.panopticon.rules.property;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.SampleText;
import dev.panopticon.rules.internal.probe.UnreadSeries;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.TreeMap;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;

/**
 * Generates series over time ({@link History}) for a jqwik property test. The queries of the rules
 * run on them, so a property also finds a wrong query. Immutable. jqwik must be on the class path.
 *
 * <pre>{@code
 * return Histories.of(cluster, Duration.ofMinutes(1), Duration.ofMinutes(30))
 *     .counter("uploads_total{instance=\"a\",state=\"stored\"}", 10, 100)
 *     .counter("uploads_total{instance=\"a\",state=\"rejected\"}", 0, 1)
 *     .arbitrary();
 * }</pre>
 *
 * <p>Each series starts at a random level within its range, and changes it up to four times. A
 * failing history shrinks to fewer changes, and to lower levels.
 */
public final class Histories {
  private static final int MAX_CHANGES = 4;
  private static final int MAX_SCRAPES = 5_000;

  /** The number of equal parts into which the levels divide a range. */
  private static final int LEVELS = 100;

  private final Cluster cluster;
  private final Duration interval;
  private final int scrapes;
  private final Map<Labels, Range> series;

  /** The values of a gauge, or the increases of a counter from one scrape to the next. */
  private record Range(double min, double max, boolean isCounter) {
    double at(int level) {
      return level == LEVELS ? max : min + (max - min) / LEVELS * level;
    }
  }

  /** A series has another level from a scrape on. */
  private record Shift(int scrape, int level) {}

  private Histories(Cluster cluster, Duration interval, int scrapes, Map<Labels, Range> series) {
    this.cluster = cluster;
    this.interval = interval;
    this.scrapes = scrapes;
    this.series = series;
  }

  /**
   * Returns a generator that has no series yet.
   *
   * @param interval the time between two scrapes
   * @param length the time from the first scrape to the last
   * @throws IllegalArgumentException if the interval is shorter than a millisecond, or the length
   *     is not 1 to 4,998 intervals
   */
  public static Histories of(Cluster cluster, Duration interval, Duration length) {
    long intervals = interval.toMillis() > 0 ? length.dividedBy(interval) : 0;
    if (intervals < 1 || intervals + 1 >= MAX_SCRAPES) {
      throw new IllegalArgumentException(
          "a history must last 1 to %d intervals of at least 1 ms, was %s with an interval of %s"
              .formatted(MAX_SCRAPES - 2, length, interval));
    }
    return new Histories(
        Objects.requireNonNull(cluster, "cluster"),
        Duration.ofMillis(interval.toMillis()),
        (int) intervals + 1,
        Map.of());
  }

  /**
   * Returns a copy that also generates a counter. It starts at zero, and is never reset.
   *
   * @param series the metric and all labels, such as <code>requests_total{code="500"}</code>
   * @throws IllegalArgumentException if that is no series, was added before or is read by no query,
   *     or if the range is empty, negative or not finite
   */
  public Histories counter(String series, double minPerSecond, double maxPerSecond) {
    requireRange(minPerSecond, maxPerSecond);
    if (minPerSecond < 0) {
      throw new IllegalArgumentException("a counter cannot fall, was " + minPerSecond);
    }
    double seconds = interval.toMillis() / 1000.0;
    return with(series, new Range(minPerSecond * seconds, maxPerSecond * seconds, true));
  }

  /**
   * Returns a copy that also generates a gauge. If both limits are equal, it is constant.
   *
   * @param series the metric and all labels, such as <code>up{job="shop",instance="a"}</code>
   * @throws IllegalArgumentException if that is no series, was added before or is read by no query,
   *     or if the range is empty or not finite
   */
  public Histories gauge(String series, double min, double max) {
    requireRange(min, max);
    return with(series, new Range(min, max, false));
  }

  private static void requireRange(double min, double max) {
    if (!Double.isFinite(max - min) || min > max) {
      throw new IllegalArgumentException(
          "the range must be finite and not empty, was %s to %s".formatted(min, max));
    }
  }

  private Histories with(String name, Range range) {
    Map<Labels, Range> more = new LinkedHashMap<>(series);
    Labels labels = History.labels(name);
    Optional<String> unread = new UnreadSeries(cluster).of(labels);
    if (unread.isPresent()) {
      throw new IllegalArgumentException(unread.get());
    }
    if (more.put(labels, range) != null) {
      throw new IllegalArgumentException("the series %s was added before".formatted(name));
    }
    return new Histories(cluster, interval, scrapes, more);
  }

  /**
   * Returns the generator for a method that is annotated with {@code @Provide}.
   *
   * @throws IllegalStateException if no series was added
   */
  @SuppressWarnings("exports") // jqwik is optional
  public Arbitrary<History> arbitrary() {
    if (series.isEmpty()) {
      throw new IllegalStateException("there are no series: add a counter or a gauge");
    }
    List<Labels> names = List.copyOf(series.keySet());
    return Combinators.combine(series.values().stream().map(this::values).toList())
        .as(values -> {
          Map<Labels, String> drawn = new LinkedHashMap<>();
          for (int i = 0; i < names.size(); i++) {
            drawn.put(names.get(i), values.get(i));
          }
          return new History(cluster, interval, scrapes, drawn);
        });
  }

  private Arbitrary<String> values(Range range) {
    Arbitrary<Integer> levels = Arbitraries.integers().between(0, LEVELS);
    Arbitrary<Shift> shifts =
        Combinators.combine(Arbitraries.integers().between(1, scrapes - 1), levels).as(Shift::new);
    return Combinators.combine(levels, shifts.list().ofMaxSize(MAX_CHANGES))
        .as((first, later) -> notation(range, first, later));
  }

  /** Writes one term of promtool's notation for each run of equal levels. */
  private String notation(Range range, int first, List<Shift> shifts) {
    NavigableMap<Integer, Double> runs = new TreeMap<>(Map.of(0, range.at(first)));
    shifts.forEach(shift -> runs.put(shift.scrape(), range.at(shift.level())));
    StringJoiner terms = new StringJoiner(" ");
    double total = 0;
    int start = 0;
    for (int scrape = 1; scrape <= scrapes; scrape++) {
      double level = runs.floorEntry(start).getValue();
      if (scrape == scrapes || runs.floorEntry(scrape).getValue() != level) {
        int repeats = scrape - start - 1;
        if (range.isCounter()) {
          total += start == 0 ? 0 : level;
          terms.add(
              "%s+%sx%d".formatted(SampleText.number(total), SampleText.number(level), repeats));
          // Adds as the notation does, so that no rounding error looks like a reset.
          for (int i = 0; i < repeats; i++) {
            total += level;
          }
        } else {
          terms.add(SampleText.number(level) + "x" + repeats);
        }
        start = scrape;
      }
    }
    return terms.toString();
  }
}
