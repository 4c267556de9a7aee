package dev.panopticon.core.watch;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.internal.text.Durations;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.core.watch.Timeline.Course;
import dev.panopticon.core.watch.Timeline.Incident;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Builds a timeline from one snapshot after the other. Its memory grows only with the transitions.
 */
final class TimelineBuilder {
  private final Cluster rules;
  private final Duration atMost;
  private final UnaryOperator<Round> reviser;
  private final List<History.Entry> transitions = new ArrayList<>();
  private final Map<Subject, CourseBuilder> builders = new LinkedHashMap<>();
  private final ClusterIncidents ofCluster = new ClusterIncidents();
  private Optional<Instant> first = Optional.empty();
  private Optional<Instant> last = Optional.empty();
  private TrackerState state = TrackerState.empty();
  private Duration unseen = Duration.ZERO;
  private Duration seenSinceRound = Duration.ZERO;
  private Duration unseenSinceRound = Duration.ZERO;
  private long snapshots;
  private long ignored;

  TimelineBuilder(Cluster rules, Duration atMost, UnaryOperator<Round> reviser) {
    if (atMost.isZero() || atMost.isNegative()) {
      throw new IllegalArgumentException(
          "a snapshot must cover some time, was " + Durations.print(atMost));
    }
    this.rules = rules;
    this.atMost = atMost;
    this.reviser = reviser;
  }

  /** Adds the snapshots of a period, each with the cluster of its time. */
  void addAll(Function<Instant, Cluster> clusters, Stream<Snapshot> past) {
    StepsWithoutData.split(
        past, one -> add(clusters.apply(one.at()), one), steps -> add(clusters, steps));
  }

  void add(Cluster cluster, Snapshot snapshot) {
    Optional<Round> round = state.step(cluster, snapshot);
    if (round.isEmpty()) {
      ignored++;
      return;
    }
    add(round.get());
  }

  /**
   * Adds steps without data, and rates only those that can change anything. The jumps between rated
   * steps double while the state stays the same. A jump that changes it is taken back and halved,
   * so hold times and incidents end at the same step as if each had been rated.
   */
  private void add(Function<Instant, Cluster> clusters, StepsWithoutData steps) {
    int next = 0;
    int skipped = 0;
    while (next < steps.size()) {
      int index = Math.min(next + skipped, steps.size() - 1);
      Cluster cluster = clusters.apply(steps.time(index));
      TrackerState before = state;
      if (index == next) {
        add(cluster, steps.snapshot(next++));
        skipped = isSame(before, state) ? 1 : 0;
        continue;
      }
      Optional<Round> round =
          before
              .step(cluster, steps.snapshot(index))
              .filter(one -> one.remarks().isEmpty() && isSame(before, one.state()));
      if (round.isPresent()) {
        for (; next < index; next++) {
          skip(steps.time(next));
        }
        add(round.get());
        next++;
        skipped = Math.min(2 * skipped + 1, steps.size());
      } else {
        skipped = (index - next) / 2;
      }
    }
  }

  private static boolean isSame(TrackerState before, TrackerState after) {
    return before.subjects().equals(after.subjects())
        && before.checks().equals(after.checks())
        && before.faults().equals(after.faults())
        && before.incidents().equals(after.incidents());
  }

  /** Returns the round that a snapshot would give, without adding it. */
  Optional<Round> tried(Cluster cluster, Snapshot snapshot) {
    return state.step(cluster, snapshot);
  }

  /** Adds a step that has the ratings of the one before it. */
  void skip(Instant at) {
    reach(at);
    snapshots++;
  }

  /** Adds a round that was {@linkplain #tried tried} since the last one was added. */
  void add(Round round) {
    Instant at = round.status().at();
    reach(at);
    builders.values().forEach(builder -> builder.pass(seenSinceRound, unseenSinceRound));
    seenSinceRound = Duration.ZERO;
    unseenSinceRound = Duration.ZERO;
    first = first.or(() -> Optional.of(at));
    Round revised = reviser.apply(round);
    state = revised.state();
    snapshots++;
    ofCluster.add(revised, unseen);
    round.transitions().forEach(transition -> transitions.add(new History.Entry(at, transition)));
    state
        .subjects()
        .forEach((subject, tracked) ->
            builders
                .computeIfAbsent(subject, _ -> new CourseBuilder())
                .add(tracked.standing().rating(), at));
    builders.forEach((subject, builder) -> {
      if (!state.subjects().containsKey(subject)) {
        builder.remove(at);
      }
    });
  }

  private void reach(Instant at) {
    Duration passed = Duration.between(last.orElse(at), at);
    Duration seen = passed.compareTo(atMost) > 0 ? atMost : passed;
    unseen = unseen.plus(passed.minus(seen));
    seenSinceRound = seenSinceRound.plus(seen);
    unseenSinceRound = unseenSinceRound.plus(passed.minus(seen));
    last = Optional.of(at);
  }

  Timeline timeline() {
    Instant from =
        first.orElseThrow(
            () -> new IllegalArgumentException("a timeline must have a snapshot, was none"));
    Instant to = state.at().orElseThrow();
    Map<Subject, Course> courses = new LinkedHashMap<>();
    builders.forEach((subject, builder) -> courses.put(subject, builder.course(to)));
    List<Map.Entry<String, Incident>> byCause = ofCluster.until(to, unseen);
    List<Incident> incidents = byCause.stream().map(Map.Entry::getValue).toList();
    courses.computeIfPresent(
        Subject.cluster(), (cluster, course) -> new Course(course.times(), incidents));
    Timeline.Span span = new Timeline.Span(from, to, unseen, snapshots, ignored);
    return new Timeline(
        rules.id(),
        span,
        transitions,
        Collections.unmodifiableMap(courses),
        byCause.stream().map(Map.Entry::getKey).toList());
  }

  /** The ratings of one subject so far. */
  private static final class CourseBuilder {
    private final Map<Rating, Duration> times = new EnumMap<>(Rating.class);
    private final List<Incident> incidents = new ArrayList<>();
    private Optional<Instant> troubledSince = Optional.empty();
    private Duration unseenInTrouble = Duration.ZERO;
    private Rating worst = Rating.HEALTHY;
    private Rating now = Rating.HEALTHY;
    private boolean isRemoved;

    void pass(Duration seen, Duration unseen) {
      if (isRemoved) {
        return;
      }
      times.merge(now, seen, Duration::plus);
      if (!now.isHealthy()) {
        unseenInTrouble = unseenInTrouble.plus(unseen);
      }
    }

    void add(Rating next, Instant at) {
      now = next;
      isRemoved = false;
      if (now.isHealthy()) {
        incident(at, true).ifPresent(incidents::add);
        troubledSince = Optional.empty();
        unseenInTrouble = Duration.ZERO;
        worst = Rating.HEALTHY;
      } else {
        troubledSince = troubledSince.or(() -> Optional.of(at));
        worst = Rating.worst(worst, now);
      }
    }

    /** Stops counting for a member that is gone. Its incident ends without a recovery. */
    void remove(Instant at) {
      incident(at, false).ifPresent(incidents::add);
      troubledSince = Optional.empty();
      add(Rating.HEALTHY, at);
      isRemoved = true;
    }

    private Optional<Incident> incident(Instant end, boolean isOver) {
      return troubledSince.map(since -> new Incident(since, end, unseenInTrouble, worst, isOver));
    }

    Course course(Instant end) {
      List<Incident> all = new ArrayList<>(incidents);
      incident(end, false).ifPresent(all::add);
      return new Course(Collections.unmodifiableMap(new EnumMap<>(times)), List.copyOf(all));
    }
  }
}
