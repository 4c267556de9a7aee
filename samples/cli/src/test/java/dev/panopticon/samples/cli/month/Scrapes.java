package dev.panopticon.samples.cli.month;

import dev.panopticon.testing.RemoteWrite;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Collects made-up scrapes. Labels are written as {@code name=value,name=value}. */
final class Scrapes {
  static final Duration INTERVAL = Duration.ofSeconds(30);

  private static final int SECONDS = (int) INTERVAL.toSeconds();
  private static final double STALE = Double.longBitsToDouble(0x7ff0000000000002L);
  private static final int SERIES_PER_REQUEST = 1_000;

  /** cAdvisor gives these samples a timestamp, so Prometheus does not mark their end. */
  private static final String WITH_TIMESTAMPS =
      "container_(last_seen|health_state|cpu_usage_seconds_total|memory_working_set_bytes)";

  private final Instant start =
      Instant.now().truncatedTo(ChronoUnit.DAYS).minus(Duration.ofDays(2));
  private final Map<Key, Series> latest = new HashMap<>();
  private final List<Series> all = new ArrayList<>();
  private int index;

  /** Whether the end of a series is marked. Some collectors do not pass the markers on. */
  boolean hasMarkers = true;

  private record Key(String metric, String labels) {}

  /** The values of consecutive scrapes. */
  private record Series(Key key, int first, List<Double> values) {
    int end() {
      return first + values.size();
    }
  }

  Instant now() {
    return start.plus(INTERVAL.multipliedBy(index));
  }

  void next() {
    index++;
  }

  /** Returns the number of the current scrape. */
  int count() {
    return index;
  }

  /** Lets time pass without scrapes. */
  void skip(Duration gap) {
    index += (int) gap.dividedBy(INTERVAL);
  }

  void gauge(String metric, String labels, double value) {
    Key key = new Key(metric, labels);
    Series series = latest.get(key);
    if (series == null || series.end() < index) {
      series = new Series(key, index, new ArrayList<>());
      latest.put(key, series);
      all.add(series);
    }
    if (series.end() > index) {
      throw new IllegalStateException("twice in one scrape: " + key);
    }
    series.values().add(value);
  }

  /** Adds constant gauges, which are written like labels. */
  void gauges(String prefix, String labels, String values) {
    pairs(values).forEach((name, value) -> gauge(prefix + name, labels, Double.parseDouble(value)));
  }

  /** Adds a counter that appears with its first event, and starts again after a gap. */
  void counter(String metric, String labels, double perSecond) {
    Series series = latest.get(new Key(metric, labels));
    boolean continues = series != null && series.end() >= index;
    if (continues || perSecond > 0) {
      double before = continues ? series.values().get(series.values().size() - 1) : 0;
      gauge(metric, labels, before + perSecond * SECONDS);
    }
  }

  void timer(String metric, String labels, double perSecond, double seconds) {
    counter(metric + "_count", labels, perSecond);
    counter(metric + "_sum", labels, perSecond * seconds);
  }

  /** Writes all series, each with a staleness marker at its end if it has those. */
  void sendTo(URI server) throws IOException, InterruptedException {
    sendTo(server, now(), Map.of());
  }

  /** Writes all series with further labels, as if the last scrape were at another time. */
  void sendTo(URI server, Instant end, Map<String, String> further)
      throws IOException, InterruptedException {
    for (int from = 0; from < all.size(); from += SERIES_PER_REQUEST) {
      RemoteWrite request = new RemoteWrite(end, INTERVAL);
      for (Series one : all.subList(from, Math.min(all.size(), from + SERIES_PER_REQUEST))) {
        int oldest = (index - one.first()) * SECONDS;
        int newest = (index - one.end()) * SECONDS;
        Map<String, String> labels = pairs(one.key().labels());
        labels.putAll(further);
        boolean isTime = one.key().metric().matches(".*_(time|time_seconds|created)");
        long shift = isTime ? Duration.between(now(), end).toSeconds() : 0;
        request.add(
            one.key().metric(),
            labels,
            oldest,
            hasMarkers && !one.key().metric().matches(WITH_TIMESTAMPS) ? newest : newest + SECONDS,
            age -> age == newest ? STALE : shift + one.values().get((oldest - age) / SECONDS));
      }
      request.sendTo(server);
    }
  }

  /** The last value of a name counts, as with {@code honor_labels}. */
  private static Map<String, String> pairs(String text) {
    Map<String, String> pairs = new HashMap<>();
    for (String pair : text.split(",", -1)) {
      int sign = pair.indexOf('=');
      pairs.put(pair.substring(0, sign).strip(), pair.substring(sign + 1));
    }
    return pairs;
  }
}
