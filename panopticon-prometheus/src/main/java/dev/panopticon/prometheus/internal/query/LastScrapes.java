package dev.panopticon.prometheus.internal.query;

import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;

/** Asks one server when jobs were last scraped. A job is the selector of its {@code up} series. */
final class LastScrapes {
  /** Without the second part, VictoriaMetrics would ignore staleness markers. */
  private static final String NEWEST = "max(timestamp(%1$s) and %1$s)";

  /** The short range is for young series, and the long one for slow scrapes. */
  private static final String INTERVAL =
      "120 / (max(count_over_time(%1$s[2m])) >= 3) or 600 / max(count_over_time(%1$s[10m]))";

  /** The time of a sample that follows two minutes without any. */
  private static final String FIRST =
      "(max(timestamp(%1$s)) unless max(count_over_time(%1$s[2m] offset 15s)))";

  private static final String RESUMED = FIRST + " or max_over_time(" + FIRST + "[5m:15s])";

  /**
   * This long after its last sample, a series is only visible if it has no staleness marker. That
   * assumes a lookback of at least the default five minutes.
   */
  private static final Duration UNMARKED = Duration.ofSeconds(270);

  private static final Duration MAX_AGE = Duration.ofHours(25);

  private final Instant now;
  private final LateSamples.Store server;
  private final Map<Query, Answer> answers = new LinkedHashMap<>();

  /** The end of a gap in the samples of a job, and the scrape interval before it. */
  record Gap(Instant end, Duration interval) {}

  LastScrapes(Instant now, LateSamples.Store server) {
    this.now = now;
    this.server = server;
  }

  /** Returns the time of the newest sample of each job that is visible at present. */
  Map<String, Instant> visible(Collection<String> jobs) {
    return times(NEWEST, jobs, job -> now);
  }

  /**
   * Returns whether some jobs are visible, and none of them misses a scrape or has just resumed.
   */
  boolean areRegular(Collection<String> jobs) {
    Map<String, Instant> newest = visible(jobs);
    // An interval is estimated from a few samples, and can be a quarter longer.
    return !newest.isEmpty()
        && times(RESUMED, jobs, job -> now).isEmpty()
        && millis(INTERVAL, jobs, job -> now).entrySet().stream()
            .noneMatch(interval ->
                newest
                    .getOrDefault(interval.getKey(), now)
                    .plusMillis(interval.getValue() * 5 / 4)
                    .isBefore(now));
  }

  /** Returns whether the server has said that a job is not {@linkplain #visible visible}. */
  boolean isAbsent(String job) {
    return answers.get(Query.of(NEWEST.formatted(job))) instanceof Answer.Samples found
        && found.samples().isEmpty()
        && !found.isPartial();
  }

  /**
   * Returns the time of the newest sample of jobs that are all absent. It is empty if they ended
   * with staleness markers: then the scraper was working, and the targets are really gone.
   */
  Optional<Instant> brokenOff(Collection<String> jobs) {
    Map<String, Instant> last = lastBefore(jobs, job -> now);
    return last.values().stream()
        .max(Instant::compareTo)
        .filter(end ->
            end.plus(UNMARKED).isBefore(now)
                && !times(NEWEST, last.keySet(), job -> end.plus(UNMARKED)).isEmpty());
  }

  /**
   * Returns the gaps that ended in the last five minutes, and were longer than one scrape interval
   * plus a limit. A job has no gap if it is new, or if its targets had been removed.
   */
  Map<String, Gap> gaps(Collection<String> jobs, Duration limit) {
    Map<String, Instant> ends = times(RESUMED, jobs, job -> now);
    Function<String, Instant> within = job -> minute(of(job, ends).minusSeconds(20));
    Map<String, Instant> starts = lastBefore(ends.keySet(), within);
    Map<String, Gap> gaps = new HashMap<>();
    intervals(starts.keySet(), job -> minute(of(job, starts)).plusMillis(1))
        .forEach((job, interval) -> {
          if (of(job, starts).plus(interval).plus(limit).isBefore(of(job, ends))) {
            gaps.put(job, new Gap(of(job, ends), interval));
          }
        });
    Function<String, Instant> unmarked =
        job -> Collections.min(List.of(within.apply(job), minute(of(job, starts).plus(UNMARKED))));
    gaps.keySet().retainAll(times(NEWEST, gaps.keySet(), unmarked).keySet());
    return gaps;
  }

  private static Instant of(String job, Map<String, Instant> times) {
    return Objects.requireNonNull(times.get(job));
  }

  /** Queries for the same instant can be merged. */
  private static Instant minute(Instant time) {
    return time.truncatedTo(ChronoUnit.MINUTES);
  }

  private Map<String, Instant> lastBefore(Collection<String> jobs, Function<String, Instant> at) {
    Map<String, Instant> last = times("max(max_over_time(timestamp(%s)[1h:1m]))", jobs, at);
    return last.isEmpty() ? times("max(max_over_time(timestamp(%s)[1d:2m]))", jobs, at) : last;
  }

  /** Returns the scrape interval of each job before an instant. */
  Map<String, Duration> intervals(Collection<String> jobs, Function<String, Instant> at) {
    Map<String, Duration> intervals = new HashMap<>();
    millis(INTERVAL, jobs, at)
        .forEach((job, millis) -> intervals.put(job, Duration.ofMillis(millis)));
    return intervals;
  }

  /** Returns the successful answers so far, which show that the server itself works. */
  Map<Query, Answer> answers() {
    return answers;
  }

  /** Ignores values that cannot be such a time, as they come from a mock. */
  private Map<String, Instant> times(
      String query, Collection<String> jobs, Function<String, Instant> at) {
    Map<String, Instant> times = new HashMap<>();
    millis(query, jobs, at).forEach((job, millis) -> times.put(job, Instant.ofEpochMilli(millis)));
    times.values().removeIf(time -> time.isBefore(now.minus(MAX_AGE)));
    return times;
  }

  /** Asks for a number of seconds about each job, and returns it in milliseconds. */
  private Map<String, Long> millis(
      String query, Collection<String> jobs, Function<String, Instant> at) {
    Map<Instant, Map<Query, String>> byTime = new HashMap<>();
    for (String job : jobs) {
      byTime
          .computeIfAbsent(at.apply(job), first -> new LinkedHashMap<>())
          .put(Query.of(query.formatted(job)), job);
    }
    Map<String, Long> values = new HashMap<>();
    for (Map.Entry<Instant, Map<Query, String>> asked : byTime.entrySet()) {
      Map<Query, Answer> found = server.ask(asked.getKey(), asked.getValue().keySet());
      asked
          .getValue()
          .forEach((own, job) -> {
            if (found.get(own) instanceof Answer.Samples answer) {
              answers.putIfAbsent(own, answer);
              answer.samples().forEach(sample -> values.put(job, Math.round(sample.value() * 1e3)));
            }
          });
    }
    return values;
  }
}
