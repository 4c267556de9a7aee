package dev.panopticon.core.insight;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.internal.text.Durations;
import dev.panopticon.core.internal.text.Text;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.SampleSource;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Decides whether it is safe to take nodes down, and waits for the cluster to recover afterwards.
 * Use it to automate a rolling restart, for example. Immutable and thread-safe.
 *
 * <pre>{@code
 * Gate gate = Gate.of(cluster, prometheus);
 * for (String node : nodes) {
 *   gate.mayLose(node).orThrow();
 *   restart(node);
 *   gate.awaitHealthy(Duration.ofMinutes(10));
 * }
 * }</pre>
 *
 * <p>A gate says no unless the samples prove that the action is safe. To avoid deciding on old
 * data, it says yes only after every target of the cluster has been scraped again since the call
 * began, according to the clock of the source. A call therefore takes about one scrape interval.
 *
 * <p>A gate uses the ratings of the latest samples, without the {@code for} and {@code recover-for}
 * delays of the checks. If the rules generate components from the labels in the data, each call
 * {@linkplain Cluster#discover(SampleSource) discovers} them again.
 *
 * <p>A gate is not a lock. Two callers that ask at the same time can both be allowed.
 */
public final class Gate {
  private static final Duration DEFAULT_STABLE_FOR = Duration.ofSeconds(30);
  private static final Duration DEFAULT_MAX_WAIT = Duration.ofMinutes(2);
  private static final int MAX_NAMED = 10;

  private final Cluster cluster;
  private final SampleSource source;
  private final Duration stableFor;
  private final Duration maxWait;
  private final GateClock clock;

  private Gate(
      Cluster cluster, SampleSource source, Duration stableFor, Duration maxWait, GateClock clock) {
    this.cluster = Objects.requireNonNull(cluster, "cluster");
    this.source = Objects.requireNonNull(source, "source");
    this.stableFor = stableFor;
    this.maxWait = maxWait;
    this.clock = clock;
  }

  /**
   * Returns a gate for the given cluster.
   *
   * @param source a source that delivers new samples over time, such as a Prometheus server
   */
  public static Gate of(Cluster cluster, SampleSource source) {
    return new Gate(cluster, source, DEFAULT_STABLE_FOR, DEFAULT_MAX_WAIT, GateClock.SYSTEM);
  }

  /**
   * Returns a copy whose {@link #awaitHealthy} requires the cluster to stay healthy for this long.
   * The default is 30 seconds.
   *
   * @throws IllegalArgumentException if the duration is negative
   */
  public Gate withStableFor(Duration duration) {
    if (duration.isNegative()) {
      throw new IllegalArgumentException("the stable time must not be negative, was " + duration);
    }
    return new Gate(cluster, source, duration, maxWait, clock);
  }

  /**
   * Returns a copy whose {@link #mayLose} waits at most this long for new scrapes. Choose a
   * duration that is longer than the longest scrape interval. The default is 2 minutes.
   *
   * @throws IllegalArgumentException if the duration is not positive
   */
  public Gate withMaxWait(Duration duration) {
    if (duration.isNegative() || duration.isZero()) {
      throw new IllegalArgumentException("the maximum wait must be positive, was " + duration);
    }
    return new Gate(cluster, source, stableFor, duration, clock);
  }

  Gate withClock(GateClock other) {
    return new Gate(cluster, source, stableFor, maxWait, other);
  }

  /**
   * Decides whether these nodes may be taken down now, all at the same time. The answer is no if:
   *
   * <ul>
   *   <li>The source does not answer a query.
   *   <li>One of the names matches no node, or is ambiguous.
   *   <li>A component is currently rated unknown.
   *   <li>The cluster would be critical or unknown {@linkplain WhatIf#without without the nodes}.
   *   <li>A query such as {@code count(up == 1)} appears to count nodes, and subtracting these
   *       nodes from its result would make the cluster critical.
   *   <li>A check is failing that the simulation cannot change, such as one for under-replicated
   *       partitions, in a component that has one of the nodes or depends on one that has.
   *   <li>A fresh scrape of every target does not arrive within the {@linkplain #withMaxWait
   *       maximum wait}, or the thread is interrupted.
   * </ul>
   *
   * @param nodes the names of the nodes. A port and the letter case are ignored
   * @throws IllegalArgumentException if no node is given
   */
  public Decision mayLose(String... nodes) {
    List<String> names = List.of(nodes);
    if (names.isEmpty()) {
      throw new IllegalArgumentException("name at least one node that is to be taken down");
    }
    ClusterStatus before = cluster.evaluate(source);
    Decision first = decide(before, names);
    if (!first.isAllowed()) {
      return first;
    }
    GateWait wait = new GateWait(clock, maxWait);
    Optional<String> doubt;
    do {
      doubt = wait.doubt(ScrapeTimes.fetch(before.cluster(), source));
    } while (doubt.isPresent() && wait.nextRound());
    return doubt.isEmpty()
        ? decide(evaluate(before.cluster()), names)
        : refusal(names, Rating.UNKNOWN, gaveUp(wait, maxWait) + ", " + doubt.get(), "");
  }

  private ClusterStatus evaluate(Cluster discovered) {
    return discovered.evaluate(source.fetch(discovered.plan()));
  }

  private static Decision decide(ClusterStatus now, List<String> names) {
    for (Answer answer : now.scenario().snapshot().answers().values()) {
      if (answer instanceof Answer.Failed failed) {
        return refusal(names, Rating.UNKNOWN, "a query failed: " + failed.cause(), "");
      }
    }
    NamedLoss loss = new NamedLoss(now.scenario(), names);
    if (!loss.unknown().isEmpty()) {
      String why =
          "no sample comes from %s; the nodes are %s"
              .formatted(
                  loss.unknown().stream().collect(Collectors.joining("', '", "'", "'")),
                  loss.nodes().isEmpty() ? "not known" : Text.list(loss.nodes(), MAX_NAMED));
      return refusal(names, Rating.UNKNOWN, why, "");
    }
    if (!loss.ambiguities().isEmpty()) {
      return refusal(names, Rating.UNKNOWN, loss.ambiguities().get(0), "");
    }
    ClusterStatus then = now.whatIf(same -> loss.apply());
    List<String> unknown = unknownComponents(now);
    if (then.rating() != Rating.CRITICAL && !unknown.isEmpty()) {
      String why = "the health of %s is unknown".formatted(Text.list(unknown, MAX_NAMED));
      return refusal(names, Rating.UNKNOWN, why, now.explain());
    }
    String outcome = "%s, and would be %s".formatted(now, then.rating().word());
    if (then.rating().isWorseThan(Rating.WARNING)) {
      return refusal(names, then.rating(), outcome, explainWithout(names, then));
    }
    ClusterStatus counted = now.whatIf(same -> loss.withLowerTotals(then.scenario()));
    if (counted.rating() == Rating.CRITICAL) {
      String why =
          "%s, and would be critical if a sum or count in its queries counts nodes".formatted(now);
      String advice =
          "to be certain, query the series of each node, or declare the total with counts-nodes";
      return refusal(names, Rating.UNKNOWN, why, explainWithout(names, counted) + advice);
    }
    List<String> faults = GateFaults.find(now, then, loss);
    if (!faults.isEmpty()) {
      String why =
          "%s, and the effect on what is already failing cannot be simulated: %s"
              .formatted(now, Text.list(faults, MAX_NAMED));
      return refusal(names, Rating.UNKNOWN, why, now.explain());
    }
    String remarks =
        then.scenario().remarks().stream()
            .map(remark -> "remark: " + Text.visible(remark) + "\n")
            .collect(Collectors.joining());
    return new Decision(
        then.rating(), lines(String.join(" and ", names) + " may go down: " + outcome, remarks));
  }

  private static String explainWithout(List<String> names, ClusterStatus then) {
    return "without " + Text.visible(String.join(" and ", names)) + ":\n" + then.explain();
  }

  private static List<String> unknownComponents(ClusterStatus status) {
    return status.components().stream()
        .filter(component -> component.own() == Rating.UNKNOWN)
        .map(component -> component.component().id())
        .toList();
  }

  private static Decision refusal(List<String> names, Rating rating, String why, String details) {
    return new Decision(
        rating, lines(String.join(" and ", names) + " must stay up: " + why, details));
  }

  private static String lines(String headline, String details) {
    return (Text.visible(headline) + "\n" + details).stripTrailing();
  }

  private static String gaveUp(GateWait wait, Duration timeout) {
    return wait.isInterrupted() ? "when interrupted" : "after " + Durations.printSetting(timeout);
  }

  /**
   * Waits until the cluster is healthy, and has {@linkplain #withStableFor stayed so for a while}.
   * Only samples that are scraped after the call began are considered. If the cluster stops being
   * healthy or the source fails, the required healthy period starts over.
   *
   * @param timeout how long to wait. A fetch that is under way at that time may still finish
   * @return the healthy status
   * @throws ClosedException if the time is up, or the thread is interrupted. The interrupt flag
   *     stays set
   * @throws IllegalArgumentException if the timeout is not longer than the {@linkplain
   *     #withStableFor required healthy period}
   */
  public ClusterStatus awaitHealthy(Duration timeout) {
    if (timeout.compareTo(stableFor) <= 0) {
      throw new IllegalArgumentException(
          "the timeout must be longer than the stable time of %s, was %s"
              .formatted(Durations.printSetting(stableFor), timeout));
    }
    GateWait wait = new GateWait(clock, timeout);
    Optional<Instant> healthySince = Optional.empty();
    Cluster discovered = cluster;
    while (true) {
      discovered = cluster.discover(source, discovered);
      // The times come first, so that the samples are at least as new as they say.
      ScrapeTimes times = ScrapeTimes.fetch(discovered, source);
      Optional<String> doubt = wait.doubt(times);
      ClusterStatus status = evaluate(discovered);
      if (!status.rating().isHealthy() || doubt.isPresent()) {
        healthySince = Optional.empty();
      } else {
        healthySince = Optional.of(healthySince.orElse(status.at()));
        if (stableFor.isZero() || times.doubtAfter(healthySince.get().plus(stableFor)).isEmpty()) {
          return status;
        }
      }
      if (!wait.nextRound()) {
        throw notHealthy(gaveUp(wait, timeout), status, doubt);
      }
    }
  }

  private ClosedException notHealthy(String when, ClusterStatus status, Optional<String> doubt) {
    if (!status.rating().isHealthy()) {
      return new ClosedException(status.rating(), lines(when + ", " + status, status.explain()));
    }
    String why =
        doubt.orElse("scrapes do not yet show that for " + Durations.printSetting(stableFor));
    return new ClosedException(
        Rating.UNKNOWN,
        lines("%s, %s looks healthy, but %s".formatted(when, cluster.id(), why), ""));
  }

  /**
   * The answer to whether some nodes may be taken down, with its reason. {@link Gate#mayLose}
   * returns it. Immutable.
   */
  public static final class Decision {
    private final Rating rating;
    private final String reason;

    private Decision(Rating rating, String reason) {
      this.rating = rating;
      this.reason = reason;
    }

    /** Returns whether the nodes may be taken down. */
    public boolean isAllowed() {
      return !rating.isWorseThan(Rating.WARNING);
    }

    /**
     * Returns the rating that the cluster would have without the nodes, or unknown if the gate
     * cannot tell.
     */
    public Rating rating() {
      return rating;
    }

    /** Returns the answer and its reason on the first line, and details on further lines. */
    public String reason() {
      return reason;
    }

    /**
     * Throws an exception unless the nodes may be taken down.
     *
     * @throws ClosedException if the nodes must stay up; the message is the {@link #reason()}
     */
    public void orThrow() {
      if (!isAllowed()) {
        throw new ClosedException(rating, reason);
      }
    }

    @Override
    public String toString() {
      return reason;
    }
  }

  /**
   * Thrown if it is not safe to take nodes down, or if the cluster does not become healthy in time.
   * The message says why.
   */
  public static final class ClosedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** The rating that kept the gate closed. */
    private final Rating rating;

    private ClosedException(Rating rating, String reason) {
      super(reason);
      this.rating = rating;
    }

    /**
     * Returns the rating that caused this exception: the one that the cluster would have without
     * the nodes, or the one that it had when the wait ended. It is unknown if the samples did not
     * allow a decision.
     */
    public Rating rating() {
      return rating;
    }
  }
}
