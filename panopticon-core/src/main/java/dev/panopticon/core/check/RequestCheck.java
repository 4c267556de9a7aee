package dev.panopticon.core.check;

import static dev.panopticon.core.internal.traffic.Window.FAILED;
import static dev.panopticon.core.internal.traffic.Window.LONG;
import static dev.panopticon.core.internal.traffic.Window.MEDIUM;
import static dev.panopticon.core.internal.traffic.Window.REQUESTS;
import static dev.panopticon.core.internal.traffic.Window.SECONDS;

import dev.panopticon.core.check.Question.Input;
import dev.panopticon.core.internal.text.Durations;
import dev.panopticon.core.internal.traffic.Counter;
import dev.panopticon.core.internal.traffic.CounterQueries;
import dev.panopticon.core.internal.traffic.FailedSeries;
import dev.panopticon.core.internal.traffic.FailureGuard;
import dev.panopticon.core.internal.traffic.FailureRule;
import dev.panopticon.core.internal.traffic.LatencyRule;
import dev.panopticon.core.internal.traffic.Limits;
import dev.panopticon.core.internal.traffic.RatedRequests;
import dev.panopticon.core.internal.traffic.RequestDefinition;
import dev.panopticon.core.internal.traffic.SteadyRule;
import dev.panopticon.core.internal.traffic.TrafficRule;
import dev.panopticon.core.internal.traffic.Window;
import dev.panopticon.core.rating.Combination;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.SampleText;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;

/**
 * Builds a check on failed requests, latency or steady traffic from a counter and limits. Not
 * thread-safe.
 *
 * <pre>{@code
 * Check errors =
 *     RequestCheck.builder("errors", Voters.wholeCluster())
 *         .counter("http_requests_total{job=\"shop\"}")
 *         .failedIf("code=~\"5..\"")
 *         .warning(0.05)
 *         .failures(0.01)
 *         .build();
 * }</pre>
 *
 * <p>The result is an ordinary {@link Check}, and a {@linkplain Check#isSymptom() symptom}. When it
 * is watched over time, only new requests change its rating. Methods throw {@link
 * IllegalArgumentException} if a counter or a limit cannot be used.
 */
public final class RequestCheck {
  private final String id;
  private final Voters voters;
  private final List<Alternative> alternatives = new ArrayList<>();
  private Optional<Duration> window = Optional.empty();
  private Optional<Query> targets = Optional.empty();
  private Optional<Query> retried = Optional.empty();
  private Optional<Query> unless = Optional.empty();
  private OptionalDouble warning = OptionalDouble.empty();
  private Optional<Rating> otherwise = Optional.empty();
  private String hostLabel = "instance";
  private boolean isSymptom = true;
  private boolean provesHealth = true;
  private double criticalFrom;
  private double outliers;

  /**
   * The counters of one library.
   *
   * @param counters the counters by what they count
   * @param sources for some labels, the label that has their value
   */
  private record Alternative(Map<String, Counter> counters, Map<String, String> sources) {
    Counter counter(String counted) {
      Counter counter = counters.get(counted);
      if (counter == null) {
        throw new IllegalArgumentException(
            "each counter must say which requests failed, or how long they took");
      }
      return counter;
    }
  }

  private RequestCheck(String id, Voters voters) {
    this.id = id;
    this.voters = voters;
  }

  /**
   * Returns a builder.
   *
   * @param id the id of the check
   * @param voters whose requests are rated separately, such as each instance or each route
   */
  public static RequestCheck builder(String id, Voters voters) {
    return new RequestCheck(id, voters);
  }

  /**
   * Adds the counter of all requests, as a selector without {@code rate}. Further counters are
   * alternatives for libraries with other names. The methods that describe a counter apply to the
   * one that was added last.
   */
  public RequestCheck counter(String promql) {
    return add(Counter.of(promql));
  }

  /**
   * Adds a histogram or summary of durations as the counter. Its name has no {@code _sum}. It
   * measures seconds, unless the name ends in {@code _milliseconds} or {@code _ms}.
   */
  public RequestCheck histogram(String promql) {
    Counter histogram = Counter.of(promql);
    add(histogram.count()).last().counters().put(SECONDS, histogram.seconds());
    return this;
  }

  private RequestCheck add(Counter requests) {
    alternatives.add(
        new Alternative(new LinkedHashMap<>(Map.of(REQUESTS, requests)), new LinkedHashMap<>()));
    return this;
  }

  private Alternative last() {
    if (alternatives.isEmpty()) {
      throw new IllegalArgumentException("a request check needs a counter first");
    }
    return alternatives.get(alternatives.size() - 1);
  }

  /** Counts the requests that fit these matchers as failed, such as {@code code=~"5.."}. */
  public RequestCheck failedIf(String matchers) {
    return failedCounter(last().counter(REQUESTS).matching(matchers).text());
  }

  /** Counts the requests of another counter as failed. The first counter must include them. */
  public RequestCheck failedCounter(String promql) {
    last().counters().merge(FAILED, Counter.of(promql), Counter::or);
    return this;
  }

  /** Sets the counter of the seconds that all requests took, if there is no histogram. */
  public RequestCheck secondsCounter(String promql) {
    last().counters().put(SECONDS, Counter.of(promql));
    return this;
  }

  /** Takes a label of the voters from another label, in the series that have that one. */
  public RequestCheck relabel(String label, String source) {
    last().sources().put(label, source);
    return this;
  }

  /**
   * Sets the short window, which should be at least three scrape intervals. The default is one
   * minute, and five minutes for steady traffic.
   */
  public RequestCheck window(Duration recent) {
    if (recent.toSeconds() < 1) {
      throw new IllegalArgumentException(
          "the window must be at least 1s, was " + Durations.print(recent));
    }
    window = Optional.of(recent);
    return this;
  }

  /**
   * Sets a query that lists the voters, such as <code>up{job="shop"}</code>. They are then idle
   * before their first request, instead of silent. A voter whose result is 0 is silent.
   */
  public RequestCheck targets(Query query) {
    targets = Optional.of(query);
    return this;
  }

  /**
   * Sets a query that is above 0 for voters whose failed requests are retried. They are at most a
   * warning as long as some requests succeed.
   */
  public RequestCheck retried(Query query) {
    retried = Optional.of(query);
    return this;
  }

  /** Sets a query that is above 0 for voters whose steady traffic is meant to stop. */
  public RequestCheck unless(Query query) {
    unless = Optional.of(query);
    return this;
  }

  /** Sets the limit up to which failures or a latency that are not healthy are only a warning. */
  public RequestCheck warning(double limit) {
    warning = OptionalDouble.of(limit);
    return this;
  }

  /** Sets the rating beyond all limits. The default is critical, and warning for steady traffic. */
  public RequestCheck otherwise(Rating rating) {
    otherwise = Optional.of(rating);
    return this;
  }

  /** Sets the label that names the host of a sample, if the cluster's is not {@code instance}. */
  public RequestCheck hostLabel(String label) {
    hostLabel = label;
    return this;
  }

  /** Sets whether the check measures what users get. The default is true. */
  public RequestCheck symptom(boolean measuresUsers) {
    isSymptom = measuresUsers;
    return this;
  }

  /**
   * Sets whether requests that do not fail show that the component works. The default is true. Set
   * it to false if the counter includes probes, or failures that this check does not count.
   */
  public RequestCheck provesHealth(boolean proves) {
    provesHealth = proves;
    return this;
  }

  /**
   * Sets the amount from which a fault is critical. For {@link #failures}, fewer failures in half
   * an hour are only a warning while other requests succeed. For {@link #steady}, a service with
   * this many requests a second in its quietest hours is critical below a quarter of them. For
   * {@link #latency}, a mean that has risen tenfold is critical from this many seconds, or from ten
   * times the healthy limit if that is more. The default of 0 switches these rules off.
   */
  public RequestCheck criticalFrom(double amount) {
    if (!(amount >= 0)) {
      throw new IllegalArgumentException("the amount must be 0 or more, was " + amount);
    }
    criticalFrom = amount;
    return this;
  }

  /**
   * Sets the share of the requests that may take any time, such as streams. It applies while a
   * bucket of the {@link #histogram} shows that the others are within the healthy limit.
   */
  public RequestCheck outliers(double share) {
    if (!(share >= 0 && share < 1)) {
      throw new IllegalArgumentException("the share must be from 0% to below 100%, such as 2%");
    }
    outliers = share;
    return this;
  }

  /**
   * Returns a check on failed requests. It is unknown if it could not see a failure, for example
   * because the counter lacks the label that {@link #failedIf} names.
   *
   * @param healthy the share of the requests that may fail, from 0 to 1
   */
  public Check.Builder failures(double healthy) {
    Duration recent = window.orElse(Duration.ofMinutes(1));
    List<Input> inputs = counts(FAILED, List.of(LONG, MEDIUM, Window.recent(recent)));
    inputs.add(Input.of(FailureRule.FAILING, queries(FAILED).pace(recent)));
    retried.ifPresent(query -> inputs.add(Input.of(FailureRule.RETRIED, query)));
    Limits limits = limits(healthy, 1, Rating.CRITICAL);
    return check(new FailureRule(recent, limits, provesHealth, criticalFrom), inputs, "ratio")
        .about(About.titled("Failed requests"))
        .fault("answers with errors")
        .holdTimes(holdTimes(15, 30));
  }

  /**
   * Returns a check on latency.
   *
   * @param healthy the seconds that a request may take on average
   */
  public Check.Builder latency(double healthy) {
    Duration recent = window.orElse(Duration.ofMinutes(1));
    List<Input> inputs = counts(SECONDS, List.of(MEDIUM, Window.recent(recent)));
    Limits limits = limits(healthy, Double.MAX_VALUE, Rating.CRITICAL);
    Optional<BigDecimal> bound = LatencyRule.boundWithin(healthy);
    if (outliers > 0 && bound.isPresent()) {
      alternatives.forEach(
          one -> one.counters().put(LatencyRule.QUICK, one.counter(REQUESTS).bucket(bound.get())));
      Window in = Window.recent(recent);
      inputs.add(Input.of(in.name(LatencyRule.QUICK), queries(LatencyRule.QUICK).increase(in)));
    }
    return check(new LatencyRule(recent, limits, outliers, criticalFrom), inputs, "seconds")
        .about(About.titled("Mean response time"))
        .fault("answers slowly")
        .holdTimes(holdTimes(60, 0));
  }

  /**
   * Returns a check on steady traffic that stops.
   *
   * @param perSecond the number of requests a second from which traffic counts as steady
   */
  public Check.Builder steady(double perSecond) {
    Window recent = Window.recent(window.orElse(MEDIUM.length()));
    CounterQueries requests = queries(REQUESTS);
    List<Input> inputs = new ArrayList<>();
    if (targets.isEmpty()) {
      inputs.add(Input.of(LONG.name(REQUESTS), requests.increase(LONG)));
    }
    inputs.add(Input.of(recent.name(REQUESTS), requests.increase(recent)));
    inputs.add(Input.of(SteadyRule.USUAL, requests.yesterday(), requests.earlier()));
    inputs.add(Input.of(SteadyRule.EARLIER, requests.earlier()));
    inputs.add(Input.of(SteadyRule.QUIET_LAST_WEEK, requests.quietLastWeek(perSecond)));
    unless.ifPresent(query -> inputs.add(Input.of(SteadyRule.UNLESS, query)));
    if (warning.isPresent()) {
      throw new IllegalArgumentException("steady traffic has one limit; remove that of warnings");
    }
    Limits limits = limits(perSecond, Double.MAX_VALUE, Rating.WARNING);
    double busyFrom = limits.otherwise() == Rating.WARNING ? criticalFrom : 0;
    if (busyFrom > 0) {
      inputs.add(Input.of(SteadyRule.QUIETEST, requests.quietest()));
    }
    return check(new SteadyRule(recent.length(), limits, busyFrom), inputs, "requests a second")
        .means(busyFrom > 0 ? Meaning.TRAFFIC : Meaning.THROUGHPUT)
        .about(About.titled("Incoming requests"))
        .fault("no longer gets requests")
        .holdTimes(holdTimes(60, 0));
  }

  private static HoldTimes holdTimes(int worseSeconds, int betterSeconds) {
    return new HoldTimes(
        Duration.ofSeconds(worseSeconds),
        Duration.ofSeconds(betterSeconds),
        Duration.ZERO,
        Duration.ZERO);
  }

  private Limits limits(double healthy, double max, Rating byDefault) {
    for (double limit : new double[] {healthy, warning.orElse(healthy)}) {
      if (!(limit >= 0 && limit <= max)) {
        throw new IllegalArgumentException(
            "a limit must be %s, was %s"
                .formatted(max == 1 ? "from 0% to 100%" : "0 or more", SampleText.number(limit)));
      }
    }
    return new Limits(healthy, warning, otherwise.orElse(byDefault));
  }

  /** The longest window comes first, because the first query decides who votes. */
  private List<Input> counts(String counted, List<Window> windows) {
    List<Input> inputs = new ArrayList<>();
    for (Window in : windows) {
      inputs.add(Input.of(in.name(REQUESTS), queries(REQUESTS).increase(in)));
      inputs.add(Input.of(in.name(counted), queries(counted).increase(in)));
    }
    return inputs;
  }

  private CounterQueries queries(String counted) {
    var _ = last();
    List<String> labels =
        voters.by().stream().map(by -> by.equals(HostLabel.HOST) ? hostLabel : by).toList();
    List<Counter> counters = new ArrayList<>();
    for (Alternative alternative : alternatives) {
      Counter counter = alternative.counter(counted);
      for (String label : labels) {
        String source = alternative.sources().get(label);
        counter = source == null ? counter : counter.relabeled(label, source);
      }
      counters.add(counter);
    }
    return new CounterQueries(counters, labels, hostLabel);
  }

  private Check.Builder check(TrafficRule rule, List<Input> inputs, String unit) {
    targets.ifPresent(query -> inputs.add(0, Input.of(TrafficRule.TARGETS, query)));
    TrafficFormula formula =
        new TrafficFormula(rule, TrafficFormula.places(inputs.stream().map(Input::name).toList()));
    RatedRequests requests =
        new RatedRequests(
            rule,
            definition(rule, inputs),
            rule instanceof FailureRule ? Optional.of(guard()) : Optional.empty(),
            formula.places());
    Question question =
        new Question(
            inputs,
            Optional.of(new Measure(unit, formula, Optional.of(requests))),
            Optional.empty(),
            Optional.of(Question.Fold.SUM),
            OptionalDouble.of(0));
    // Only instances form a quorum, and only their silence means that something is down.
    boolean isOfInstances = List.of(HostLabel.HOST, "instance").containsAll(voters.by());
    boolean isQuorum = isOfInstances && !voters.by().isEmpty();
    Voters voting =
        isQuorum || voters.silence().isPresent() ? voters : voters.withSilence(Rating.UNKNOWN);
    Check.Builder check =
        Check.builder(id, question, voting, bands(formula))
            .combine(isOfInstances ? Combination.quorum() : Combination.worst())
            .unit(new Unit(unit))
            .idle(
                formula.condition(
                    "no requests",
                    numbers -> rule.hasNoRequests(numbers) && rule.rate(numbers).isHealthy()));
    return isSymptom ? check.symptom() : check;
  }

  private RequestDefinition definition(TrafficRule rule, List<Input> inputs) {
    CounterQueries requests = queries(REQUESTS);
    if (rule instanceof SteadyRule) {
      Query bound = requests.upperBound();
      Set<Query> inSteps = new HashSet<>(Set.of(bound));
      inputs.stream()
          .filter(input -> SteadyRule.ABOUT_THE_PAST.contains(input.name()))
          .forEach(input -> inSteps.addAll(input.alternatives()));
      return new RequestDefinition(
          requests, Optional.empty(), Optional.of(bound), Set.copyOf(inSteps));
    }
    CounterQueries measured = queries(rule instanceof FailureRule ? FAILED : SECONDS);
    return new RequestDefinition(requests, Optional.of(measured), Optional.empty(), Set.of());
  }

  private FailureGuard guard() {
    FailedSeries series =
        FailedSeries.of(
            alternatives.stream().map(one -> one.counter(REQUESTS)).toList(),
            alternatives.stream().map(one -> one.counter(FAILED)).toList());
    return FailureGuard.of(series, queries(FAILED).increase(LONG));
  }

  private Bands bands(TrafficFormula formula) {
    TrafficRule rule = formula.rule();
    Limits limits = rule.limits();
    boolean mayCollapse = rule instanceof SteadyRule steady && steady.criticalFrom() > 0;
    String tolerated =
        mayCollapse
            ? "no loss of busy traffic"
            : retried.isPresent() ? "retries" : "a handful of failures";
    Bands bands =
        Bands.healthy(
                formula.condition(
                    rule.requirement(limits.healthy()), numbers -> rule.rate(numbers).isHealthy()))
            .withOtherwise(mayCollapse ? Rating.CRITICAL : limits.otherwise());
    // A stall is a change over time, which only a tracker rates.
    boolean hasTolerance = criticalFrom > 0 && !(rule instanceof LatencyRule);
    if (warning.isPresent() || retried.isPresent() || hasTolerance) {
      bands =
          bands.withWarning(
              formula.condition(
                  warning.isPresent() ? rule.requirement(warning.getAsDouble()) : tolerated,
                  numbers -> !rule.rate(numbers).isWorseThan(Rating.WARNING)));
    }
    return targets.isEmpty()
        ? bands
        : bands.withValid(
            formula.condition("targets > 0", numbers -> numbers.get(TrafficRule.TARGETS) > 0));
  }
}
