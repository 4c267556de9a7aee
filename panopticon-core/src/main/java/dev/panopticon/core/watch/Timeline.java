package dev.panopticon.core.watch;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.internal.text.Durations;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Snapshot;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The history of a cluster over a period: its changes of rating (transitions), its unhealthy
 * periods (incidents), and the time spent in each rating. Immutable and thread-safe.
 *
 * <p>A timeline is computed from snapshots, such as those replayed from Prometheus. This lets you
 * try out new thresholds on past data: build a timeline from the same snapshots with the old and
 * with the new rules, and compare them.
 *
 * <p>The period runs from the first snapshot to the last. A rating counts from the time of its
 * snapshot until the next snapshot, so the last snapshot adds no time. One snapshot counts for no
 * longer than the limit that you pass to {@link #of}. The rest of a longer gap is {@linkplain
 * #unseen unseen} time, which is not counted for any rating. Unknown is counted as a rating of its
 * own, and as not healthy.
 */
public final class Timeline {
  private final String cluster;
  private final Span span;
  private final List<History.Entry> transitions;
  private final Map<Subject, Course> courses;
  private final List<String> causes;

  /**
   * A period in which a cluster, component or check (the subject) was not healthy. The cluster has
   * an incident for each cause, which ends when that cause does.
   *
   * @param from the time of the first unhealthy snapshot. If that is the first snapshot of the
   *     timeline, the problem may have started earlier
   * @param to the time of the snapshot in which the subject was healthy again, or of the last
   *     snapshot if it did not recover
   * @param unseen how much of the incident is not covered by snapshots; the subject may have been
   *     healthy during that time
   * @param worst the worst rating during the incident
   * @param isOver whether the subject recovered before the timeline ended
   */
  public record Incident(Instant from, Instant to, Duration unseen, Rating worst, boolean isOver) {
    /**
     * Creates an incident: a period in which a cluster, component or check was not healthy. No
     * argument may be null.
     */
    public Incident {
      Objects.requireNonNull(from, "from");
      Objects.requireNonNull(to, "to");
      Objects.requireNonNull(unseen, "unseen");
      Objects.requireNonNull(worst, "worst");
    }

    /** Returns the duration of the incident, including the time that no snapshot covers. */
    public Duration length() {
      return Duration.between(from, to);
    }

    @Override
    public String toString() {
      String end = isOver ? "" : ", still ongoing";
      return "%s from %s for %s%s".formatted(worst.word(), from, span(), end);
    }

    private String span() {
      String seen =
          unseen.isZero() ? "" : " (of which without data: %s)".formatted(Durations.print(unseen));
      return Durations.print(length()) + seen;
    }
  }

  /** The period of a timeline. */
  record Span(Instant from, Instant to, Duration unseen, long snapshots, long ignored) {}

  /** The ratings of one subject over the period. */
  record Course(Map<Rating, Duration> times, List<Incident> incidents) {}

  Timeline(
      String cluster,
      Span span,
      List<History.Entry> transitions,
      Map<Subject, Course> courses,
      List<String> causes) {
    this.cluster = cluster;
    this.span = span;
    this.transitions = List.copyOf(transitions);
    this.courses = courses;
    this.causes = causes;
  }

  /**
   * Builds a timeline by rating each snapshot in turn. As in live polling, a new rating of a check
   * normally takes effect only after the check's {@code for} or {@code recover-for} delay.
   *
   * <p>The stream is consumed sequentially, and the snapshots are not kept in memory. The ratings
   * of the first snapshot take effect at once, because there are no earlier ratings. If the delays
   * should already apply at the start of the period you are interested in, start the stream
   * earlier. A snapshot that is not newer than the previous one is {@linkplain #ignored ignored}.
   *
   * @param atMost the longest time for which the ratings of one snapshot count. If the next
   *     snapshot comes later, the extra time is not counted for any rating. Normally, pass the
   *     interval between the snapshots, such as the step of a range query
   * @throws IllegalArgumentException if there is no snapshot, or {@code atMost} is not positive
   */
  public static Timeline of(Cluster rules, Stream<Snapshot> snapshots, Duration atMost) {
    TimelineBuilder builder = new TimelineBuilder(rules, atMost, round -> round);
    builder.addAll(at -> rules, snapshots);
    return builder.timeline();
  }

  /**
   * Builds a timeline for rules that generate components from the labels in the data, such as one
   * for each service. It works like {@link #of(Cluster, Stream, Duration)}, but also {@linkplain
   * Cluster#discover(SampleSource) discovers} which components existed at each snapshot.
   *
   * <p>A generated component is rated only while it exists. So the {@linkplain #share fractions of
   * time} that it spent in each rating may add up to less than 1.
   *
   * @param past returns the snapshots for a set of queries, such as {@code replay::snapshots}. If
   *     the rules generate components, it is called twice: first to find the components, and then
   *     to rate them. With {@code warn-unrated-jobs: failing}, it is also called for each search
   *     for jobs and counters
   * @param atMost the longest time for which the ratings of one snapshot count; normally the
   *     interval between the snapshots
   * @throws IllegalArgumentException if there is no snapshot, or {@code atMost} is not positive
   */
  public static Timeline discovering(
      Cluster rules, Function<Collection<Query>, Stream<Snapshot>> past, Duration atMost) {
    return revising(rules, past, atMost, round -> round);
  }

  /**
   * Builds a timeline like {@link #discovering(Cluster, Function, Duration)}, and passes each round
   * to a listener, as a watch would.
   */
  public static Timeline discovering(
      Cluster rules,
      Function<Collection<Query>, Stream<Snapshot>> past,
      Duration atMost,
      Consumer<Round> listener) {
    return discovering(rules, past, new SingleSteps(past)::snapshot, atMost, listener);
  }

  /**
   * Builds the same timeline as {@link #discovering(Cluster, Function, Duration, Consumer)} with
   * less work for the source, because searches for unrated jobs read only the steps that need them.
   *
   * @param single returns the snapshot of one step, such as {@code replay::snapshot}
   */
  public static Timeline discovering(
      Cluster rules,
      Function<Collection<Query>, Stream<Snapshot>> past,
      BiFunction<Collection<Query>, Instant, Snapshot> single,
      Duration atMost,
      Consumer<Round> listener) {
    TimelineBuilder builder =
        new TimelineBuilder(
            rules,
            atMost,
            round -> {
              listener.accept(round);
              return round;
            });
    PastClusters clusters = PastClusters.discover(rules, past, single);
    past.apply(clusters.queries())
        .sequential()
        .forEachOrdered(snapshot -> builder.add(clusters.at(snapshot.at()), snapshot));
    return builder.timeline();
  }

  /**
   * Builds a timeline whose causes come from the rounds that a function returns, such as those with
   * their changes looked up. In a long time without data, the function gets only a few of the
   * rounds in which nothing changes.
   *
   * @hidden
   */
  public static Timeline revising(
      Cluster rules,
      Function<Collection<Query>, Stream<Snapshot>> past,
      Duration atMost,
      UnaryOperator<Round> reviser) {
    return revising(rules, past, new SingleSteps(past)::snapshot, atMost, reviser);
  }

  /**
   * Builds a timeline of revised rounds from a source that can also answer single steps.
   *
   * @hidden
   */
  public static Timeline revising(
      Cluster rules,
      Function<Collection<Query>, Stream<Snapshot>> past,
      BiFunction<Collection<Query>, Instant, Snapshot> single,
      Duration atMost,
      UnaryOperator<Round> reviser) {
    TimelineBuilder builder = new TimelineBuilder(rules, atMost, reviser);
    PastClusters clusters = PastClusters.discover(rules, past, single);
    builder.addAll(clusters::at, past.apply(clusters.queries()));
    return builder.timeline();
  }

  /**
   * Builds a timeline of revised rounds with less work: while nothing changes, most checks are
   * rated only once a minute. Each fault that outlasts its hold time is still found.
   *
   * @param past may follow the plan of the queries that it gets, and skip some of them
   * @hidden
   */
  public static Timeline quickly(
      Cluster rules,
      LookBack.Past past,
      BiFunction<Collection<Query>, Instant, Snapshot> single,
      Instant first,
      Instant last,
      Duration step,
      UnaryOperator<Round> reviser) {
    return QuickReplay.of(rules, past, single, first, last, step, reviser);
  }

  /** Returns the time of the first snapshot. */
  public Instant from() {
    return span.from();
  }

  /** Returns the time of the last snapshot. */
  public Instant to() {
    return span.to();
  }

  /**
   * Returns the total time within the period that is not covered by any snapshot, because the gaps
   * between snapshots were too long.
   */
  public Duration unseen() {
    return span.unseen();
  }

  /** Returns the number of snapshots that were rated. */
  public long snapshots() {
    return span.snapshots();
  }

  /**
   * Returns the number of snapshots that were ignored because they were not newer than the previous
   * one.
   */
  public long ignored() {
    return span.ignored();
  }

  /** Returns all transitions of the cluster, its components and their checks, oldest first. */
  public List<History.Entry> transitions() {
    return transitions;
  }

  /**
   * Returns the total time for which a cluster, component or check had the given rating.
   *
   * @throws IllegalArgumentException if the rules have no such component or check
   */
  public Duration time(Subject subject, Rating rating) {
    return course(subject).times().getOrDefault(rating, Duration.ZERO);
  }

  /**
   * Returns the fraction of the period, from 0 to 1, for which a cluster, component or check had
   * the given rating. It is 0 if there is only one snapshot. The fractions of all ratings add up to
   * 1, unless some time is {@link #unseen}.
   *
   * @throws IllegalArgumentException if the rules have no such component or check
   */
  public double share(Subject subject, Rating rating) {
    Duration time = time(subject, rating);
    return time.isZero()
        ? 0
        : seconds(time).divide(seconds(whole()), MathContext.DECIMAL128).doubleValue();
  }

  /** Exact at any length: neither years nor nanoseconds are lost. */
  private static BigDecimal seconds(Duration time) {
    return BigDecimal.valueOf(time.getSeconds()).add(BigDecimal.valueOf(time.getNano(), 9));
  }

  /**
   * Returns the periods in which a cluster, component or check was not healthy, oldest first.
   *
   * <p>The cluster has an incident for each {@linkplain #causes cause}, so these can overlap. For
   * its total downtime, use {@link #time}.
   *
   * @throws IllegalArgumentException if the rules have no such component or check
   */
  public List<Incident> incidents(Subject subject) {
    return course(subject).incidents();
  }

  /**
   * Returns the cause of each of the cluster's {@linkplain #incidents incidents}, in the same
   * order: the id of a component, {@code source} for the source of samples, or {@code lost_nodes}.
   */
  public List<String> causes() {
    return causes;
  }

  private Course course(Subject subject) {
    Course course = courses.get(subject);
    if (course == null) {
      throw new IllegalArgumentException(
          "the subject must be one of %s, was %s".formatted(courses.keySet(), subject));
    }
    return course;
  }

  private Duration whole() {
    return Duration.between(span.from(), span.to());
  }

  /**
   * Returns a summary for people: a header, then one line for the cluster and for each component,
   * with the percentage of time in each rating and the incidents. The healthy percentage is rounded
   * down, and the others are rounded up.
   */
  public String explain() {
    StringBuilder text = new StringBuilder();
    text.append(
        "%s from %s to %s, snapshots: %d, time: %s"
            .formatted(cluster, from(), to(), snapshots(), Durations.print(whole())));
    if (!unseen().isZero()) {
      text.append(", of which without data: ").append(Durations.print(unseen()));
    }
    if (ignored() > 0) {
      text.append(", snapshots ignored: ").append(ignored());
    }
    text.append('\n').append(line(Subject.cluster()));
    courses.keySet().stream()
        .filter(Subject::isComponent)
        .forEach(component -> text.append(line(component)));
    return text.toString();
  }

  private String line(Subject subject) {
    List<String> parts = new ArrayList<>();
    for (Rating rating : Rating.values()) {
      if (!time(subject, rating).isZero()) {
        parts.add("%s %s %%".formatted(rating.word(), percent(subject, rating)));
      }
    }
    List<Incident> incidents = incidents(subject);
    if (incidents.size() == 1) {
      parts.add("1 incident of " + incidents.get(0).span());
    } else if (!incidents.isEmpty()) {
      Incident longest =
          incidents.stream().max(Comparator.comparing(Incident::length)).orElseThrow();
      parts.add("%d incidents, the longest of %s".formatted(incidents.size(), longest.span()));
    }
    if (parts.isEmpty()) {
      parts.add("healthy in the only snapshot");
    }
    return "  %s: %s\n".formatted(subject, String.join(", ", parts));
  }

  private String percent(Subject subject, Rating rating) {
    RoundingMode towardsBad = rating.isHealthy() ? RoundingMode.DOWN : RoundingMode.UP;
    return seconds(time(subject, rating))
        .movePointRight(2)
        .divide(seconds(whole()), 2, towardsBad)
        .stripTrailingZeros()
        .toPlainString();
  }
}
