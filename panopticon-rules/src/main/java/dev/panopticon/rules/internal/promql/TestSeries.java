package dev.panopticon.rules.internal.promql;

import dev.panopticon.core.internal.engine.CompiledQuery;
import dev.panopticon.core.internal.engine.Element;
import dev.panopticon.core.internal.engine.LabelSet;
import dev.panopticon.core.internal.engine.Result;
import dev.panopticon.core.internal.engine.SeriesNotation;
import dev.panopticon.core.internal.engine.SeriesNotation.Point;
import dev.panopticon.core.internal.engine.SeriesStore;
import dev.panopticon.core.internal.promql.QueryFacts;
import dev.panopticon.core.internal.text.Durations;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.RecordedSamples;
import dev.panopticon.core.sample.Replicas;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.sample.Snapshot;
import java.lang.ref.SoftReference;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The series of a test, on which its queries run. As in promtool, they start at the epoch, unless
 * they were recorded. Immutable and thread-safe.
 */
public final class TestSeries {
  /** The time of the first scrape, unless another one is given. */
  public static final Instant START = Instant.EPOCH;

  private final Instant start;
  private final Duration interval;
  private final Map<Labels, List<Point>> written;

  /** The number of scrapes that the test lasts. */
  private final int length;

  private final List<Edit> edits;

  /** The servers that have stored the series, if a label tells several apart. */
  private final Replicas replicas;

  /** Many tests share the series of their file, but each needs a store of its own. */
  private SoftReference<@Nullable SeriesStore> store = new SoftReference<>(null);

  /** Runs queries on series at one point in time. */
  public record Source(TestSeries series, Instant at) implements SampleSource {
    @Override
    public Snapshot fetch(Collection<Query> queries) {
      return series.fetch(queries, at);
    }
  }

  /** Some series have the same point from one scrape to the end of the test. */
  private record Edit(Set<Labels> series, int from, Point point) {}

  /** Creates series that are scraped a number of times. */
  public TestSeries(Duration interval, Map<Labels, List<Point>> written, int length) {
    this(START, interval, written, length);
  }

  /** Creates series whose first scrape is at some time. */
  public TestSeries(
      Instant start, Duration interval, Map<Labels, List<Point>> written, int length) {
    this(start, interval, written, length, List.of());
  }

  private TestSeries(
      Instant start,
      Duration interval,
      Map<Labels, List<Point>> written,
      int length,
      List<Edit> edits) {
    this.start = start;
    this.interval = interval;
    this.written = written;
    this.length = length;
    this.edits = edits;
    List<Sample> oneOfEach = written.keySet().stream().map(series -> Sample.of(series, 1)).toList();
    this.replicas = RecordedSamples.of(oneOfEach, START).fetch(List.of()).replicas();
  }

  /** Returns the time of the first scrape. */
  public Instant start() {
    return start;
  }

  private long millisAt(Instant time) {
    return time.toEpochMilli() - start.toEpochMilli();
  }

  /** Returns the time between two scrapes. */
  public Duration interval() {
    return interval;
  }

  /** Returns the time of the last scrape. */
  public Instant end() {
    return start.plus(interval.multipliedBy(length - 1L));
  }

  /** Returns the labels of each series. */
  public Collection<Labels> labels() {
    return written.keySet();
  }

  /** Returns whether a time is that of a scrape. */
  public boolean isScrapedAt(Instant time) {
    return millisAt(time) % interval.toMillis() == 0;
  }

  /** Returns whether a series has a value at the time of a scrape. */
  public boolean hasValue(Labels series, Instant time) {
    List<Point> points = points(series);
    return scrape(time) < points.size() && points.get(scrape(time)) instanceof Point.Value;
  }

  /**
   * Returns the time of the last value of a series, if nothing is written for it from then until a
   * later scrape at or before a time: no further value, no gap and no end.
   */
  public Optional<Duration> stopsBefore(Labels series, Instant time) {
    List<Point> points = points(series);
    int last = points.size() - 1;
    return last >= 0 && last < scrape(time) && points.get(last) instanceof Point.Value
        ? Optional.of(interval.multipliedBy(last))
        : Optional.empty();
  }

  private int scrape(Instant time) {
    return (int) Math.min(length, millisAt(time) / interval.toMillis());
  }

  /** Returns these series with one more, which has no values yet. */
  public TestSeries with(Labels series) {
    Map<Labels, List<Point>> more = new LinkedHashMap<>(written);
    more.putIfAbsent(series, List.of());
    return new TestSeries(start, interval, more, length, edits);
  }

  /** Returns these series with the same point in some of them, from the time of a scrape on. */
  public TestSeries with(Predicate<Labels> series, Instant from, Point point) {
    Edit edit =
        new Edit(
            written.keySet().stream().filter(series).collect(Collectors.toSet()),
            scrape(from),
            point);
    return new TestSeries(
        start, interval, written, length, Stream.concat(edits.stream(), Stream.of(edit)).toList());
  }

  /** Runs queries at a point in time. */
  public Snapshot fetch(Collection<Query> queries, Instant at) {
    SeriesStore series = store();
    Map<Query, Answer> answers = new LinkedHashMap<>();
    for (Query query : queries) {
      answers.computeIfAbsent(
          query, first -> unobserved(query, at).orElseGet(() -> answer(query, series, at)));
    }
    return new Snapshot(at, answers, List.of(), replicas);
  }

  /**
   * A change needs two samples, so its query is unknown if none of its ranges has two scrapes. It
   * may fall back on the longest one.
   */
  private Optional<Answer> unobserved(Query query, Instant at) {
    long previousScrape = (millisAt(at) / interval.toMillis() - 1) * interval.toMillis();
    QueryFacts facts = QueryFacts.of(query.text());
    return facts.ranges().stream()
        .max(Duration::compareTo)
        .filter(range -> previousScrape < 0 || previousScrape <= millisAt(at) - range.toMillis())
        .filter(range ->
            facts.uses("rate", "irate", "increase", "delta", "idelta", "deriv", "predict_linear"))
        .map(range ->
            previousScrape < 0
                ? "a range needs two samples, so it is unknown before the second"
                : "a range of %s needs two samples: use an 'interval' of at most %s"
                    .formatted(Durations.print(range), Durations.print(range.dividedBy(2))))
        .map(cause ->
            new Answer.Failed(
                cause, Answer.Trouble.NO_ANSWER, /* isWrongQuery= */ false, Answer.Gap.REFILLING));
  }

  private static Answer answer(Query query, SeriesStore series, Instant at) {
    Result result = CompiledQuery.of(query.text()).evaluate(series, at.toEpochMilli());
    if (result instanceof Result.Refusal refusal) {
      return Answer.failed(refusal.reason());
    }
    List<Sample> samples = new ArrayList<>();
    for (Element element : ((Result.Vector) result).elements()) {
      long time = query.isTimed() ? element.sampledAt() : Sample.NO_TIME;
      samples.add(new Sample(Labels.of(element.labels().pairs()), element.value(), time));
    }
    return Answer.of(samples);
  }

  private synchronized SeriesStore store() {
    SeriesStore filled = store.get();
    if (filled == null) {
      filled = new SeriesStore();
      for (Labels series : written.keySet()) {
        SeriesNotation.addTo(filled, LabelSet.of(series.asMap()), points(series), start, interval);
      }
      store = new SoftReference<>(filled);
    }
    return filled;
  }

  /** Returns the points of a series after all changes. */
  public List<Point> points(Labels series) {
    List<Point> points = written.getOrDefault(series, List.of());
    for (Edit edit : edits) {
      if (edit.series().contains(series)) {
        points = new ArrayList<>(points.subList(0, Math.min(edit.from(), points.size())));
        points.addAll(Collections.nCopies(edit.from() - points.size(), Point.Gap.MISSING));
        points.addAll(Collections.nCopies(length - edit.from(), edit.point()));
      }
    }
    return points;
  }
}
