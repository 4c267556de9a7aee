package dev.panopticon.rules.internal.discovery;

import dev.panopticon.core.internal.plan.PlannedQueries;
import dev.panopticon.core.purpose.Age;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.rules.internal.discovery.BasicChecks.Aspect;
import dev.panopticon.rules.internal.promql.Answers;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds out which unrated jobs have worked. One that never has is probably still being set up, and
 * should wake nobody. A missing answer changes nothing. Not thread-safe.
 */
final class WorkSurvey {
  private static final Duration INTERVAL = Duration.ofMinutes(5);
  private static final Duration MAX_PAST = Duration.ofDays(1);

  /** A job has worked if it did so at this many times, which are one interval apart. */
  private static final int MIN_STEPS = 3;

  private record Sign(String job, Aspect aspect) {}

  private final Set<Sign> seen = new HashSet<>();
  private final Map<Sign, Instant> asked = new HashMap<>();
  private final Map<Sign, Instant> answered = new HashMap<>();

  /**
   * A job that appears during a watch has time to start, even if it has worked earlier that day.
   */
  private final Map<String, Instant> startsUntil = new HashMap<>();

  private boolean isFirstRound = true;

  /** Returns the aspects of a job that were seen to work. */
  Set<Aspect> worked(String job) {
    return Stream.of(Aspect.values())
        .filter(one -> seen.contains(new Sign(job, one)))
        .collect(Collectors.toSet());
  }

  /** Reads the past of what has not been seen to work yet. */
  void refresh(List<BasicChecks> jobs, SampleSource source, Instant now) {
    Set<String> names = jobs.stream().map(BasicChecks::name).collect(Collectors.toSet());
    startsUntil.keySet().retainAll(names);
    Stream.of(seen, asked.keySet(), answered.keySet())
        .forEach(signs -> signs.removeIf(one -> !names.contains(one.job())));
    Map<Sign, String> due = new LinkedHashMap<>();
    for (BasicChecks job : jobs) {
      if (now.isBefore(
          startsUntil.computeIfAbsent(
              job.name(), any -> isFirstRound ? now : now.plus(BasicChecks.START)))) {
        continue;
      }
      job.signsOfWork()
          .forEach((aspect, works) -> {
            Sign sign = new Sign(job.name(), aspect);
            if (!seen.contains(sign) && age(asked, sign, now).compareTo(INTERVAL) >= 0) {
              asked.put(sign, now);
              due.put(sign, query(works, age(answered, sign, now)));
            }
          });
    }
    isFirstRound = false;
    Answers.fetch(
            queries -> source.fetch(PlannedQueries.of(queries, any -> Age.LATEST)),
            due.entrySet().stream(),
            Map.Entry::getValue)
        .forEach((one, answer) -> {
          if (!Answers.samples(answer).isEmpty()) {
            seen.add(one.getKey());
          } else if (answer instanceof Answer.Samples none && !none.isPartial()) {
            answered.put(one.getKey(), now);
          }
        });
  }

  private static Duration age(Map<Sign, Instant> times, Sign sign, Instant now) {
    return Duration.between(times.getOrDefault(sign, Instant.EPOCH), now).abs();
  }

  private static String query(String works, Duration unread) {
    long minutes = Math.min(MAX_PAST.toMinutes(), unread.plusHours(1).toMinutes());
    return "count_over_time((%s)[%dm:%dm]) >= %d"
        .formatted(works, minutes, INTERVAL.toMinutes(), MIN_STEPS);
  }
}
