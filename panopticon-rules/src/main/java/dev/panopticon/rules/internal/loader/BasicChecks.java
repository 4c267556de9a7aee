package dev.panopticon.rules.internal.loader;

import dev.panopticon.core.check.About;
import dev.panopticon.core.check.Bands;
import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.Condition;
import dev.panopticon.core.check.HoldTimes;
import dev.panopticon.core.check.Question;
import dev.panopticon.core.check.RequestCheck;
import dev.panopticon.core.check.Voters;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.internal.promql.MatcherInserter;
import dev.panopticon.core.internal.text.Text;
import dev.panopticon.core.rating.Combination;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Query;
import dev.panopticon.rules.internal.counter.ServiceCounter;
import dev.panopticon.rules.internal.inventory.WorkloadName;
import dev.panopticon.rules.internal.words.Ids;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;

/**
 * The checks for something that the rules leave out. Nobody has said how much it matters, so they
 * only warn, and only of an outage.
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
  private static final Duration START = Duration.ofMinutes(5);

  /** The scrape interval is not known, and this suits one of up to a minute. */
  private static final Duration WINDOW = Duration.ofMinutes(3);

  /** Some work fails because of its input, so only a higher share is an outage. */
  private static final double MAX_FAILED = 0.8;

  private static final String RUNBOOK =
      "First: read its log. Then run `panopticon init --update`, or add its job to `ignored-jobs`.";

  /** The PromQL for all requests, and the matchers or the counter of the failed ones. */
  record Requests(String metric, String all, String failed, boolean isFailedByLabel) {
    static Requests of(ServiceCounter counter) {
      return new Requests(
          counter.metric().name(), counter.requests(), counter.failed(), counter.isFailedByLabel());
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

  /** Returns the components, and a further one with these checks if there are any. */
  static List<Component> addTo(List<Component> components, List<BasicChecks> all) {
    if (all.isEmpty()) {
      return components;
    }
    List<Check> checks = new ArrayList<>();
    Set<String> ids = new HashSet<>();
    for (BasicChecks one : all) {
      String id = Ids.free(Ids.of("job-" + one.name), ids);
      ids.add(id);
      one.scrapes.ifPresent(
          up -> checks.add(one.ofAnyTarget(id + "-up", up, "Scrapes", "does not answer scrapes")));
      one.connection.ifPresent(metric -> checks.add(one.ofConnection(id + "-connection", metric)));
      one.pods.ifPresent(
          ready ->
              checks.add(one.ofAnyTarget(id + "-pods", ready.text(), "Pods", "has no ready pod")));
      one.pushes.ifPresent(presence -> checks.add(one.ofPushes(id + "-pushes", presence)));
      one.requests.ifPresent(counter -> checks.add(one.ofRequests(id + "-requests", counter)));
    }
    return UnratedJobs.withComponent(components, checks);
  }

  boolean isEmpty() {
    return scrapes.isEmpty()
        && connection.isEmpty()
        && pushes.isEmpty()
        && requests.isEmpty()
        && pods.isEmpty();
  }

  private Check ofConnection(String id, String metric) {
    return ofAnyTarget(
        id, "%s{%s}".formatted(metric, matchers), "Connection", "is down according to " + metric);
  }

  /** Returns a check that a query is 1 for at least one target. */
  private Check ofAnyTarget(String id, String query, String subject, String fault) {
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
            UnratedJobs.VOTERS,
            Bands.healthy(Condition.equalTo(1)).withOtherwise(Rating.WARNING))
        .about(about(subject))
        .fault("include %s, which %s".formatted(Text.visible(name), fault))
        .combine(Combination.worst())
        .holdTimes(holding(START))
        .build();
  }

  private Check ofPushes(String id, String presence) {
    return Check.builder(
            id,
            Question.of(Query.of(presence + " or vector(0)")),
            Voters.wholeCluster(),
            Bands.healthy(Condition.equalTo(1)).withOtherwise(Rating.WARNING))
        .about(about("Pushes"))
        .fault("include %s, which has stopped pushing its metrics".formatted(Text.visible(name)))
        .combine(Combination.worst())
        .holdTimes(holding(Duration.ofMinutes(2)))
        .build();
  }

  private Check ofRequests(String id, Requests counter) {
    RequestCheck check =
        RequestCheck.builder(id, UnratedJobs.VOTERS)
            .counter(MatcherInserter.insert(matchers, counter.all()));
    if (counter.isFailedByLabel()) {
      check.failedIf(counter.failed());
    } else {
      check.failedCounter(MatcherInserter.insert(matchers, counter.failed()));
    }
    return check
        .window(WINDOW)
        .symptom(false)
        .otherwise(Rating.WARNING)
        .failures(MAX_FAILED)
        .about(about("Failed requests"))
        .fault(
            "include %s, which fails the requests in %s"
                .formatted(Text.visible(name), counter.metric()))
        .combine(Combination.worst())
        .holdTimes(holding(Duration.ofMinutes(1)))
        .build();
  }

  private About about(String subject) {
    return new About(subject + " of " + Text.visible(name), "", RUNBOOK, Map.of());
  }

  private static HoldTimes holding(Duration time) {
    return new HoldTimes(time, Duration.ZERO, time, Duration.ZERO);
  }
}
