package dev.panopticon.prometheus.scrape;

import dev.panopticon.core.internal.text.ExpositionReader;
import dev.panopticon.core.internal.text.Text;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Sample;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** The samples of one scrape: for each series the one that Prometheus would return now. */
final class ScrapedSeries {
  private static final int MAX_SAMPLES = 1_000_000;

  /** The bytes of a value and of the punctuation of a sample, roughly. */
  private static final int BYTES_OF_A_SAMPLE = 16;

  /** The lookback of Prometheus, and its limit for timestamps in the future. */
  private static final Duration MAX_AGE = Duration.ofMinutes(5);

  private static final Duration MAX_AHEAD = Duration.ofMinutes(10);

  /** Prometheus does not store older samples. */
  private static final Duration MAX_STORED_AGE = Duration.ofHours(1);

  private final ScrapeTarget target;
  private final long now;
  private final Predicate<Labels> wanted;
  private final Predicate<String> isSecret;
  private final Map<Labels, Sample> latest = new LinkedHashMap<>();
  private int count;
  private int repeated;
  private int outOfTime;

  /**
   * Begins a scrape.
   *
   * @param wanted selects the series that are queried; others are counted and not kept
   * @param isSecret detects label names and values that contain a secret, which fails the scrape
   */
  ScrapedSeries(
      ScrapeTarget target, Instant now, Predicate<Labels> wanted, Predicate<String> isSecret) {
    this.target = target;
    this.now = now.toEpochMilli();
    this.wanted = wanted;
    this.isSecret = isSecret;
  }

  /**
   * Adds the sample that a reader is at, and returns the bytes of its text if it is kept, else 0.
   *
   * @throws BadScrapeException if there are too many, or it repeats a secret
   */
  int add(ExpositionReader sample) {
    count++;
    if (count > MAX_SAMPLES) {
      throw new BadScrapeException.TooLargeException(
          "it has more than " + MAX_SAMPLES + " samples");
    }
    long time = sample.epochMillis() == Sample.NO_TIME ? now : sample.epochMillis();
    boolean isAhead = time > now + MAX_AHEAD.toMillis();
    // Prometheus drops a sample that is out of bounds before it looks at its labels.
    if ((isAhead || time < now - MAX_STORED_AGE.toMillis()) && sample.repeatedLabel().isPresent()) {
      return 0;
    }
    Map<String, String> labels = new HashMap<>();
    List<String> namesAndValues = sample.labels();
    for (int i = 0; i < namesAndValues.size(); i += 2) {
      labels.put(namesAndValues.get(i), namesAndValues.get(i + 1));
    }
    Labels merged = target.merged(labels);
    if (!wanted.test(merged)) {
      return 0;
    }
    labels.forEach(this::refuseSecret);
    if (time <= now - MAX_AGE.toMillis() || isAhead) {
      outOfTime++;
      return 0;
    }
    put(new Sample(merged, sample.value(), time));
    return BYTES_OF_A_SAMPLE + namesAndValues.stream().mapToInt(String::length).sum();
  }

  private void refuseSecret(String name, String value) {
    if (isSecret.test(name) || isSecret.test(value)) {
      throw new BadScrapeException("a label repeats the credentials of the request");
    }
  }

  /** The later of two timestamps wins, and the first of two samples with the same. */
  private void put(Sample sample) {
    Sample earlier = latest.putIfAbsent(sample.labels(), sample);
    if (earlier == null) {
      return;
    }
    if (sample.epochMillis() > earlier.epochMillis()) {
      latest.put(sample.labels(), sample);
    } else if (sample.epochMillis() == earlier.epochMillis()
        && Double.compare(sample.value(), earlier.value()) != 0) {
      repeated++;
    }
  }

  /**
   * Adds the series that Prometheus generates for a scrape. An exporter's own series of the same
   * name takes precedence.
   */
  void addAbout(double up, double seconds) {
    about("up", up);
    about("scrape_duration_seconds", seconds);
    about("scrape_samples_scraped", count);
  }

  private void about(String metric, double value) {
    put(new Sample(target.series(metric), value, now));
  }

  /** Discards the samples of a failed scrape, but keeps their count. */
  void clear() {
    latest.clear();
    repeated = 0;
    outOfTime = 0;
  }

  /** Returns the samples, and what was left out. */
  Scraper.Result scrape() {
    return new Scraper.Result(target, true, List.copyOf(latest.values()), remarks());
  }

  private List<String> remarks() {
    List<String> remarks = new ArrayList<>();
    if (repeated > 0) {
      remarks.add(
          "%s gives %s a series with another value: the first counts"
              .formatted(
                  target.name(),
                  Text.count(repeated, "sample that repeats", "samples that repeat")));
    }
    if (outOfTime > 0) {
      remarks.add(
          "%s gives %s older than 5 minutes, or far in the future: %s ignored"
              .formatted(
                  target.name(),
                  Text.count(outOfTime, "sample that is", "samples that are"),
                  Text.plural(outOfTime, "it is", "they are")));
    }
    return remarks;
  }
}
