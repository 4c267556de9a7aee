package dev.panopticon.rules.internal.discovery;

import dev.panopticon.core.check.About;
import dev.panopticon.core.check.Bands;
import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.Condition;
import dev.panopticon.core.check.HoldTimes;
import dev.panopticon.core.check.Question;
import dev.panopticon.core.check.RequestCheck;
import dev.panopticon.core.check.Voters;
import dev.panopticon.core.internal.promql.ParsedQuery;
import dev.panopticon.core.internal.text.Text;
import dev.panopticon.core.internal.traffic.Counter;
import dev.panopticon.core.rating.Combination;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Query;
import dev.panopticon.rules.internal.counter.ServiceCounter;
import dev.panopticon.rules.internal.inventory.WorkloadName;
import dev.panopticon.rules.internal.loader.JobScope;
import dev.panopticon.rules.internal.words.Ids;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The checks for something that the rules leave out. They only notice an outage.
 *
 * @param name a job, a part of one, or a component
 * @param matchers select its series
 * @param scrapes the query for its scraped targets, if no other check reads them
 * @param connection a metric such as {@code redis_up}, if it is an exporter
 * @param pushes a query that has a sample while it pushes, if it is expected to
 * @param requests its counter, if no other check reads one
 * @param pods a query that is 0 while it has no ready pod, if no template knows its controller
 */
record BasicChecks(
    String name,
    String matchers,
    Optional<String> scrapes,
    Optional<String> connection,
    Optional<String> pushes,
    Optional<Requests> requests,
    Optional<Query> pods) {
  /** As in {@code service.yaml}, a new target has this long to start. */
  static final Duration START = Duration.ofMinutes(5);

  /** The scrape interval is not known, and this suits one of up to a minute. */
  private static final Duration WINDOW = Duration.ofMinutes(3);

  /** Some work fails because of its input, so only a higher share is an outage. */
  private static final double MAX_FAILED = 0.8;

  /** The share above which the requests of users are critical, as in {@code service.yaml}. */
  private static final double MAX_FAILED_OF_USERS = 0.05;

  private static final int MIN_FAILURES = 10;

  /** As in {@code service.yaml}, a restart takes less. */
  private static final Duration RESTART = Duration.ofMinutes(1);

  /** What a check looks at. */
  enum Aspect {
    UP,
    CONNECTION,
    PODS,
    PUSHES,
    REQUESTS;

    /** Returns the end of the check's id. */
    String suffix() {
      return "-" + name().toLowerCase(Locale.ROOT);
    }
  }

  /**
   * The PromQL for all requests, and the matchers or the counter of the failed ones.
   *
   * @param isOfUsers false if it counts other work, which may be that of a batch job
   */
  record Requests(
      String metric, String all, String failed, boolean isFailedByLabel, boolean isOfUsers) {
    static Requests of(ServiceCounter counter) {
      return new Requests(
          counter.metric().name(),
          counter.requests(),
          counter.failed(),
          counter.isFailedByLabel(),
          counter.isOfUsers());
    }

    /** Returns a query that has a sample while most requests succeed. */
    String mostlySucceed(String matchers) {
      Counter total = Counter.of(all).matching(matchers);
      Counter bad =
          isFailedByLabel ? total.matching(failed) : Counter.of(failed).matching(matchers);
      return "sum(%s) > 2 * (sum(%s) or vector(0))"
          .formatted(total.apply("rate", "5m"), bad.apply("rate", "5m"));
    }
  }

  static BasicChecks ofPods(WorkloadName name, Query anyReady) {
    return new BasicChecks(
        name.namespace() + "/" + name.name(),
        "",
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.of(anyReady));
  }

  /** Returns a copy without the check on requests, if other rules rate its metric. */
  BasicChecks withoutRequestsIf(Predicate<String> isRated) {
    return new BasicChecks(
        name,
        matchers,
        scrapes,
        connection,
        pushes,
        requests.filter(one -> !isRated.test(one.metric())),
        pods);
  }

  /** Returns a copy without the checks of some aspects of a scraped job. */
  BasicChecks without(Set<Aspect> rated) {
    return new BasicChecks(
        name,
        matchers,
        scrapes.filter(any -> !rated.contains(Aspect.UP)),
        connection,
        pushes,
        requests.filter(any -> !rated.contains(Aspect.REQUESTS)),
        pods);
  }

  /** Returns the start of the ids of the checks for a name. */
  static String id(String name) {
    return Ids.of("job-" + name);
  }

  /**
   * Returns queries that have a sample while it works. The end of pods, or of the pushes of a job
   * that serves no requests, may be that of a batch job, so there are none for those.
   */
  Map<Aspect, String> signsOfWork() {
    Map<Aspect, String> signs = new EnumMap<>(Aspect.class);
    scrapes.ifPresent(up -> signs.put(Aspect.UP, "max(%s) == 1".formatted(up)));
    connection.ifPresent(
        metric -> signs.put(Aspect.CONNECTION, "max(%s{%s}) == 1".formatted(metric, matchers)));
    requests.ifPresent(counter -> signs.put(Aspect.REQUESTS, counter.mostlySucceed(matchers)));
    requests
        .filter(counter -> counter.isOfUsers() && pushes.isPresent())
        .ifPresent(counter -> signs.put(Aspect.PUSHES, counter.mostlySucceed(matchers)));
    return signs;
  }

  /**
   * Returns the checks.
   *
   * @param critical those that do more than warn. Without any, all are worded for the component
   *     {@code unrated-jobs}
   */
  List<Check> checks(String id, Set<Aspect> critical) {
    String start = critical.isEmpty() ? "include %s, which ".formatted(Text.visible(name)) : "";
    List<Check> checks = new ArrayList<>();
    for (Aspect aspect : Aspect.values()) {
      String own = id + aspect.suffix();
      Rating failed = critical.contains(aspect) ? Rating.CRITICAL : Rating.WARNING;
      Optional<Check.Builder> check =
          switch (aspect) {
            case UP ->
                scrapes.map(up ->
                    ofAnyTarget(own, up, "Scrapes", failed)
                        .fault(start + "does not answer scrapes"));
            case CONNECTION ->
                connection.map(metric ->
                    ofAnyTarget(own, metric + "{" + matchers + "}", "Connection", failed)
                        .fault(start + "is down according to " + metric));
            case PODS ->
                pods.map(ready ->
                    ofAnyTarget(own, ready.text(), "Pods", failed)
                        .fault(start + "has no ready pod"));
            case PUSHES ->
                pushes.map(presence ->
                    ofPushes(own, presence, failed)
                        .fault(start + "has stopped pushing its metrics"));
            case REQUESTS ->
                requests.map(counter ->
                    ofRequests(own, counter, failed)
                        .fault(start + "fails the requests in " + counter.metric()));
          };
      check.ifPresent(one -> checks.add(one.combine(Combination.worst()).build()));
    }
    return checks;
  }

  boolean isEmpty() {
    return scrapes.isEmpty()
        && connection.isEmpty()
        && pushes.isEmpty()
        && requests.isEmpty()
        && pods.isEmpty();
  }

  /** Returns a check that a query is 1 for at least one target. */
  private Check.Builder ofAnyTarget(String id, String query, String subject, Rating failed) {
    Question anyTarget =
        new Question(
            Question.of(Query.of(query)).inputs(),
            Optional.empty(),
            Optional.empty(),
            Optional.of(Question.Fold.MAX),
            OptionalDouble.empty());
    return Check.builder(
            id,
            anyTarget,
            JobScope.VOTERS,
            Bands.healthy(Condition.equalTo(1)).withOtherwise(failed))
        .about(about(subject))
        .holdTimes(holding(failed == Rating.CRITICAL ? RESTART : START));
  }

  private Check.Builder ofPushes(String id, String presence, Rating failed) {
    return Check.builder(
            id,
            Question.of(Query.of(presence + " or vector(0)")),
            Voters.wholeCluster(),
            Bands.healthy(Condition.equalTo(1)).withOtherwise(failed))
        .about(about("Pushes"))
        .holdTimes(holding(Duration.ofMinutes(2)));
  }

  private Check.Builder ofRequests(String id, Requests counter, Rating failed) {
    RequestCheck check =
        RequestCheck.builder(id, JobScope.VOTERS)
            .counter(ParsedQuery.addMatchers(matchers, counter.all()));
    if (counter.isFailedByLabel()) {
      check.failedIf(counter.failed());
    } else {
      check.failedCounter(ParsedQuery.addMatchers(matchers, counter.failed()));
    }
    boolean isOfUsers = failed == Rating.CRITICAL && counter.isOfUsers();
    return check
        .window(WINDOW)
        .symptom(failed == Rating.CRITICAL)
        .provesHealth(false)
        .criticalFrom(isOfUsers ? MIN_FAILURES : 0)
        .otherwise(failed)
        .failures(isOfUsers ? MAX_FAILED_OF_USERS : MAX_FAILED)
        .about(about("Failed requests"))
        .holdTimes(holding(Duration.ofMinutes(1)));
  }

  private About about(String subject) {
    String visible = Text.visible(name);
    return new About(subject + " of " + visible, "", runbook(visible), Map.of());
  }

  static String runbook(String name) {
    return "First: read the log of %s. Then run `panopticon init --update`, or add its job to `ignored-jobs`."
        .formatted(name);
  }

  private static HoldTimes holding(Duration time) {
    return new HoldTimes(time, Duration.ZERO, time, Duration.ZERO);
  }
}
