package dev.panopticon.rules.internal.discovery;

import dev.panopticon.core.internal.lazy.Memoized;
import dev.panopticon.core.internal.plan.PlannedQueries;
import dev.panopticon.core.internal.promql.LabelMatcher;
import dev.panopticon.core.internal.promql.ParsedQuery;
import dev.panopticon.core.internal.promql.StoreLimits;
import dev.panopticon.core.internal.text.Names;
import dev.panopticon.core.purpose.Age;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.rules.internal.counter.Shapes;
import dev.panopticon.rules.internal.inventory.Job;
import dev.panopticon.rules.internal.inventory.Target;
import dev.panopticon.rules.internal.promql.Answers;
import dev.panopticon.rules.internal.promql.OtherJobs;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the unrated jobs that push their samples, and so have no {@code up} to show an outage.
 *
 * <p>Only its past tells a dead service from a finished batch job. A job is expected to go on once
 * it has pushed for half an hour without a pause. After its last push, it is missed for as long as
 * it had run, but at most for {@link #MAX_SILENCE}. A missing answer changes nothing. Not
 * thread-safe.
 */
final class PushSurvey {
  private static final Duration INTERVAL = Duration.ofMinutes(5);
  private static final Duration MAX_SILENCE = Duration.ofHours(12);

  private static final String JOB = "job";

  /** The metrics that show a running job, the most reliable one last. */
  private static final List<String> SIGNS =
      List.of("process_start_time_seconds", Job.TARGET_INFO, Job.PUSH_TIME, Job.UP);

  /** A job without any of those is found by its counters. */
  private final Supplier<String> counters =
      new Memoized<>(() -> Shapes.read().map(shapes -> shapes.text("pushed")).orElse(""));

  /** One target of each job, by the name of the job. */
  private final Map<String, Target> jobs = new HashMap<>();

  private final Map<String, Instant> expectedUntil = new HashMap<>();
  private Instant asked = Instant.EPOCH;
  private Instant answered = Instant.EPOCH;

  /** Returns one target of each job. */
  Collection<Target> targets() {
    return jobs.values();
  }

  /** Returns a query that has a sample while a job pushes, if the job is expected to. */
  Optional<String> presence(String job, List<LabelMatcher> where) {
    return Optional.ofNullable(jobs.get(job))
        .filter(any -> expectedUntil.containsKey(job))
        .map(target -> presence(target, where));
  }

  private String presence(Target target, List<LabelMatcher> where) {
    LabelMatcher job = new LabelMatcher(JOB, List.of(target.job().label()));
    String selector =
        SIGNS.contains(target.job().presence())
            ? "%s{%s}".formatted(target.job().presence(), job)
            : "{__name__=~%s,%s}".formatted(Names.quoted(counters.get()), job);
    // A Pushgateway repeats the last push forever.
    return ParsedQuery.addMatchers(
        where,
        target.job().usesGateway()
            ? "group(time() - %s < 300)".formatted(selector)
            : "group(last_over_time(%s[5m]))".formatted(selector));
  }

  boolean isDue(Instant now) {
    return asked.equals(Instant.EPOCH)
        || Duration.between(asked, now).abs().compareTo(INTERVAL) >= 0;
  }

  void forgetScraped(Set<Target> targets) {
    jobs.keySet().removeAll(ofScraped(JOB, targets));
  }

  /**
   * Searches again.
   *
   * @param targets the current series of {@code up} and {@code target_info}
   */
  void refresh(RuleGaps rules, Set<Target> targets, SampleSource source, Instant now) {
    Set<String> scraped = ofScraped(JOB, targets);
    asked = now;
    Collection<Answer> answers = search(rules, targets, source, now);
    // An exporter may set the label "job" on its own series.
    Set<String> exporters = ofScraped("instance", targets);
    Map<String, Target> recent = new HashMap<>();
    Stream.concat(
            targets.stream(),
            answers.stream().flatMap(one -> Answers.samples(one).stream()).map(Target::of))
        .filter(one -> !scraped.contains(one.job().label()))
        .filter(one -> SIGNS.contains(one.job().presence()) || !exporters.contains(one.instance()))
        .sorted(Comparator.comparingInt(one -> SIGNS.indexOf(one.job().presence())))
        .forEachOrdered(one -> recent.put(one.job().label(), one));
    jobs.putAll(recent);
    jobs.values().removeIf(one -> !one.job().pushes()); // it is no longer scraped
    jobs.keySet().retainAll(rules.unread(Set.copyOf(jobs.values())).keySet());
    expectedUntil.keySet().retainAll(jobs.keySet());
    if (renewExpectations(rules.scope().where(), source, now)
        && answers.stream().allMatch(PushSurvey::isWhole)) {
      answered = now;
      jobs.keySet().removeIf(job -> !recent.containsKey(job) && !expectedUntil.containsKey(job));
    }
  }

  private static Set<String> ofScraped(String label, Set<Target> targets) {
    return targets.stream()
        .filter(one -> !one.job().pushes())
        .map(one -> one.labels().value(label))
        .collect(Collectors.toSet());
  }

  /** Leaves out all known jobs, so that the server usually reads nothing but its index. */
  private Collection<Answer> search(
      RuleGaps rules, Set<Target> targets, SampleSource source, Instant now) {
    Set<String> known = new HashSet<>(rules.namedJobs());
    targets.forEach(one -> known.add(one.job().label()));
    long minutes =
        Math.min(
            MAX_SILENCE.toMinutes(),
            Duration.between(answered, now).abs().plus(INTERVAL).toMinutes());
    return fetch(
            source,
            OtherJobs.than(known, StoreLimits.MAX_QUERY_BYTES - 2_000).stream(),
            others ->
                ParsedQuery.addMatchers(
                    rules.scope().where(),
                    "topk by (job, __name__) (1, last_over_time({__name__=~%s,%s}[%dm]))"
                        .formatted(
                            Names.quoted(String.join("|", SIGNS) + "|" + counters.get()),
                            others,
                            minutes)))
        .values();
  }

  /** Reads the past of the jobs that are not expected now, and returns whether that succeeded. */
  private boolean renewExpectations(List<LabelMatcher> where, SampleSource source, Instant now) {
    Map<Target, Answer> answers =
        fetch(
            source,
            jobs.values().stream()
                .filter(one -> !expectedUntil.getOrDefault(one.job().label(), now).isAfter(now)),
            one -> expectation(presence(one, where)));
    answers.forEach((target, answer) -> {
      if (isWhole(answer)) {
        expectedUntil.remove(target.job().label());
      }
      Answers.samples(answer).stream()
          .map(until -> Instant.ofEpochSecond((long) until.value()))
          .filter(now::isBefore)
          .forEach(until -> expectedUntil.put(target.job().label(), until));
    });
    return answers.values().stream().allMatch(PushSurvey::isWhole);
  }

  /** Returns a query for the end of the last steady period, plus the length of all such periods. */
  private static String expectation(String presence) {
    String steady = "group(count_over_time(%s[35m:5m]) >= 7)".formatted(presence);
    return "max_over_time((%1$s * time())[1d:5m]) + clamp_max(1800 + 300 * count_over_time(%1$s[1d:5m]), %2$d)"
        .formatted(steady, MAX_SILENCE.toSeconds());
  }

  private static <T> Map<T, Answer> fetch(
      SampleSource source, Stream<T> subjects, Function<T, String> text) {
    return Answers.fetch(
        queries -> source.fetch(PlannedQueries.of(queries, any -> Age.LATEST)), subjects, text);
  }

  private static boolean isWhole(Answer answer) {
    return answer instanceof Answer.Samples all && !all.isPartial();
  }
}
