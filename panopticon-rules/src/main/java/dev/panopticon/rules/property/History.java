package dev.panopticon.rules.property;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.internal.engine.SeriesNotation;
import dev.panopticon.core.internal.engine.SeriesNotation.Point;
import dev.panopticon.core.internal.text.Durations;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.watch.StatusTracker;
import dev.panopticon.rules.internal.promql.TestSeries;
import dev.panopticon.rules.internal.yaml.YamlValues;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Generated series over time, and how the rules rate them. {@link Histories} generates them.
 * Immutable and thread-safe.
 */
public final class History {
  private final Cluster cluster;
  private final Duration interval;
  private final int scrapes;

  /** The values of each series in promtool's notation, so that a printed test has the same ones. */
  private final Map<Labels, String> series;

  private @Nullable List<ClusterStatus> statuses;

  History(Cluster cluster, Duration interval, int scrapes, Map<Labels, String> series) {
    this.cluster = cluster;
    this.interval = interval;
    this.scrapes = scrapes;
    this.series = series;
  }

  static Labels labels(String series) {
    return Labels.of(SeriesNotation.labels(series).pairs());
  }

  /** Returns the status at the last scrape. Hold times apply, as in a rule test with steps. */
  public ClusterStatus status() {
    return statuses().get(scrapes - 1);
  }

  /**
   * Returns the status at each scrape. At the first one, a check of a rate is unknown, because a
   * rate needs two samples.
   */
  public synchronized List<ClusterStatus> statuses() {
    if (statuses == null) {
      Map<Labels, List<Point>> points = new LinkedHashMap<>();
      series.forEach((labels, values) -> points.put(labels, SeriesNotation.points(values)));
      TestSeries all = new TestSeries(interval, points, scrapes);
      Cluster found = cluster.discover(new TestSeries.Source(all, all.end()));
      StatusTracker tracker = StatusTracker.create();
      List<ClusterStatus> rounds = new ArrayList<>();
      for (int i = 0; i < scrapes; i++) {
        Instant at = TestSeries.START.plus(interval.multipliedBy(i));
        rounds.add(tracker.track(found, all.fetch(found.queries(), at)).orElseThrow().status());
      }
      statuses = List.copyOf(rounds);
    }
    return statuses;
  }

  /**
   * Returns the value of a series at each scrape, so that a property can work out the right rating.
   *
   * @param series the metric and all labels, as they were given to {@link Histories}
   * @throws IllegalArgumentException if there is no such series
   */
  public List<Double> values(String series) {
    String values = this.series.get(labels(series));
    if (values == null) {
      throw new IllegalArgumentException(
          "there is no series %s; there are %s".formatted(series, this.series.keySet()));
    }
    return SeriesNotation.points(values).stream()
        .map(point -> ((Point.Value) point).value())
        .toList();
  }

  /**
   * Returns the YAML of a rule test with these series. Paste it under the key {@code tests} of a
   * test file. It expects the rating that the current rules give the cluster at the last scrape.
   */
  @Override
  public String toString() {
    StringBuilder test = new StringBuilder("\n  generated history:\n");
    test.append("    samples: \"# none of the file\"\n");
    test.append("    interval: %s\n    series:\n".formatted(Durations.printSetting(interval)));
    series.forEach((labels, values) ->
        test.append("      %s: %s\n".formatted(YamlValues.quoted(labels.toString()), values)));
    String end = Durations.printSetting(interval.multipliedBy(scrapes - 1L));
    test.append("    steps:\n")
        .append(
            "      - { at: %s, expect: { cluster: %s } }\n"
                .formatted(end, status().rating().word()));
    return test.toString();
  }
}
