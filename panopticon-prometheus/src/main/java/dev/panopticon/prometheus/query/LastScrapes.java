package dev.panopticon.prometheus.query;

import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Asks one server when jobs were last scraped. A job is the selector of its {@code up} series. */
final class LastScrapes {
  /** Without the second part, VictoriaMetrics would ignore staleness markers. */
  private static final String NEWEST = "max(timestamp(%1$s) and %1$s)";

  /** The short range is for young series, and the long one for slow scrapes. */
  private static final String INTERVAL =
      "120 / (max(count_over_time(%1$s[2m])) >= 3) or 600 / max(count_over_time(%1$s[10m]))";

  /** This long after its last sample, a series is only visible if it has no staleness marker. */
  private static final Duration UNMARKED = Duration.ofSeconds(270);

  private static final Duration MAX_AGE = Duration.ofHours(25);

  private final Sender server;
  private final Map<Query, Answer> answers = new LinkedHashMap<>();

  LastScrapes(Sender server) {
    this.server = server;
  }

  /** Returns the time of the newest sample of each job that is visible at present. */
  Map<String, Instant> visible(Collection<String> jobs) {
    return times(NEWEST, jobs, server.time());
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
  Map<String, Instant> brokenOff(Collection<String> jobs) {
    for (String period : List.of("1h", "1d")) {
      Map<String, Instant> last =
          times("max(max_over_time(timestamp(%s)[" + period + ":2m]))", jobs, server.time());
      if (!last.isEmpty()) {
        Instant later = Collections.max(last.values()).plus(UNMARKED);
        return later.isBefore(server.time()) && !times(NEWEST, last.keySet(), later).isEmpty()
            ? last
            : Map.of();
      }
    }
    return Map.of();
  }

  /** Returns the scrape interval of each job before an instant, in seconds. */
  Map<String, Double> intervals(Collection<String> jobs, Instant at) {
    return values(INTERVAL, jobs, at);
  }

  /** Returns the successful answers so far, which show that the server itself works. */
  Map<Query, Answer> answers() {
    return answers;
  }

  /** Ignores values that cannot be such a time, as they come from a mock. */
  private Map<String, Instant> times(String query, Collection<String> jobs, Instant at) {
    Map<String, Instant> times = new HashMap<>();
    values(query, jobs, at)
        .forEach((job, seconds) -> times.put(job, Instant.ofEpochMilli(Math.round(seconds * 1e3))));
    times.values().removeIf(time -> time.isBefore(at.minus(MAX_AGE)));
    return times;
  }

  private Map<String, Double> values(String query, Collection<String> jobs, Instant at) {
    if (jobs.isEmpty()) {
      return Map.of();
    }
    Map<Query, String> asked = new LinkedHashMap<>();
    jobs.forEach(job -> asked.put(Query.of(query.formatted(job)), job));
    Map<Query, Answer> found = server.at(at).apply(asked.keySet());
    Map<String, Double> values = new HashMap<>();
    asked.forEach(
        (own, job) -> {
          if (found.get(own) instanceof Answer.Samples answer) {
            answers.putIfAbsent(own, answer);
            answer.samples().forEach(sample -> values.put(job, sample.value()));
          }
        });
    return values;
  }
}
