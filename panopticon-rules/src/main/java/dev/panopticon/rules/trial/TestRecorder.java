package dev.panopticon.rules.trial;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.internal.promql.QueryFacts;
import dev.panopticon.core.internal.text.Durations;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.core.watch.Round;
import dev.panopticon.core.watch.StatusTracker;
import dev.panopticon.rules.internal.promql.TestSeries;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds the series, the steps and the answers of a {@link RecordedTest}. Use it once. */
final class TestRecorder {
  /** A test is unknown at first, and a check with {@code recover-for} stays so for a while. */
  private static final Duration MIN_HISTORY = Duration.ofMinutes(5);

  /** This covers the windows of request checks. Queries that read further get stated answers. */
  private static final Duration MAX_HISTORY = Duration.ofMinutes(30);

  private static final List<Duration> INTERVALS =
      Stream.of(5, 10, 15, 20, 30, 60).map(Duration::ofSeconds).toList();
  private static final Duration USUAL_INTERVAL = Duration.ofSeconds(15);

  /** Series are first left out by the answers at this many times, and then tried at all. */
  private static final int COMPARED_TIMES = 12;

  private final Cluster rules;
  private final TestedComponents only;
  private final PastRatings past;
  private final SampleSource source;
  private final Instant from;
  private final Instant to;

  /** The checks that were not healthy, or all checks if there are none. */
  private final List<Check> decisive;

  private final Duration history;
  private final List<Instant> times;
  private final CopiedSeries copy;

  /**
   * The parts of a test.
   *
   * @param answers the results of queries that read further back than its series
   */
  record Result(TestSeries series, Map<Query, List<Sample>> answers, RecordedSteps steps) {}

  TestRecorder(
      Cluster rules,
      TestedComponents only,
      PastRatings past,
      SampleSource source,
      Instant from,
      Instant to) {
    this.rules = rules;
    this.only = only;
    this.past = past;
    this.source = source;
    this.from = from;
    this.to = to;
    List<Component> components = components(rules.discover(queries -> real(queries, to)));
    List<Check> failed = components.stream().flatMap(this::failedChecks).toList();
    decisive =
        failed.isEmpty()
            ? components.stream().flatMap(one -> one.checks().stream()).toList()
            : failed;
    history =
        queries(decisive).stream()
            .flatMap(query -> QueryFacts.of(query.text()).ranges().stream())
            .filter(range -> range.compareTo(MAX_HISTORY) <= 0)
            .reduce(MIN_HISTORY, TestRecorder::longer);
    Duration hold =
        failed.stream()
            .map(one -> one.holdTimes().worse())
            .reduce(Duration.ZERO, TestRecorder::longer);
    Duration interval = scrapeInterval();
    Instant start = from.minus(interval.multipliedBy(history.plus(hold).dividedBy(interval)));
    long length = Duration.between(start, to).dividedBy(interval) + 1;
    if (length >= StepReader.MAX_ROUNDS) {
      throw new IllegalArgumentException(
          "a test can have %d scrapes, and this one would have %d of %s: choose a shorter period"
              .formatted(StepReader.MAX_ROUNDS - 1, length, Durations.print(interval)));
    }
    times = Stream.iterate(start, at -> at.plus(interval)).limit(length).toList();
    copy = new CopiedSeries(source, start, interval, (int) length);
  }

  private static Duration longer(Duration one, Duration other) {
    return Collections.max(List.of(one, other));
  }

  private List<Component> components(Cluster cluster) {
    return only.ids().stream()
        .map(id ->
            cluster
                .component(id)
                .orElseThrow(() ->
                    new IllegalArgumentException(
                        "the rules have no component '%s' at %s".formatted(id, to))))
        .toList();
  }

  private Stream<Check> failedChecks(Component component) {
    return component.checks().stream()
        .filter(check -> !past.worst(component.id(), check.id(), from, to).isHealthy());
  }

  private static List<Query> queries(List<Check> checks) {
    return checks.stream().flatMap(check -> check.queries().stream()).distinct().toList();
  }

  private Snapshot real(Collection<Query> queries, Instant at) {
    return source
        .history(Set.copyOf(queries), at, at, USUAL_INTERVAL)
        .findFirst()
        .orElseGet(() -> new Snapshot(at, Map.of()));
  }

  /** Returns the usual interval that is nearest to that of the most frequent scrapes. */
  private Duration scrapeInterval() {
    List<Query> counts =
        queries(decisive).stream()
            .flatMap(CopiedSeries::selectors)
            .map(selector -> Query.of("max(count_over_time(%s[5m]))".formatted(selector.text())))
            .toList();
    double most =
        Stream.of(from, to)
            .flatMap(at -> real(counts, at).answers().values().stream())
            .flatMap(
                one -> one instanceof Answer.Samples all ? all.samples().stream() : Stream.of())
            .mapToDouble(Sample::value)
            .max()
            .orElse(0);
    return most < 2
        ? USUAL_INTERVAL
        : Collections.min(
            INTERVALS, Comparator.comparingDouble(one -> Math.abs(one.toSeconds() - 300 / most)));
  }

  Result record() {
    Instant end = times.get(times.size() - 1);
    Set<Labels> ofDiscovery = new HashSet<>();
    Cluster found =
        rules.discover(queries -> {
          Set<Labels> read = copy.readBy(queries);
          ofDiscovery.addAll(read);
          return copy.only(read).fetch(queries, end);
        });
    Cluster tested = only.in(found);
    List<Query> ofChecks =
        queries(components(found).stream().flatMap(one -> one.checks().stream()).toList());
    Set<Labels> all = copy.readBy(tested.queries());

    Map<Query, List<Sample>> answers = Map.of();
    List<ClusterStatus> full = statuses(tested, all, answers);
    if (!steps(full).differences().isEmpty()) {
      Map<Query, List<Sample>> stated = answersAboutThePast();
      List<ClusterStatus> better = statuses(tested, all, stated);
      if (steps(better).differences().size() < steps(full).differences().size()) {
        answers = stated;
        full = better;
      }
    }

    List<Supplier<Set<Labels>>> smallestFirst =
        List.of(
            () -> NeededSeries.forAnswers(copy, ofChecks, someTimes()),
            () -> NeededSeries.forAnswers(copy, tested.queries(), someTimes()));
    Set<Labels> series = all;
    for (Supplier<Set<Labels>> needed : smallestFirst) {
      Set<Labels> fewer = needed.get();
      if (ratings(statuses(tested, fewer, answers)).equals(ratings(full))) {
        series = fewer;
        break;
      }
    }
    Set<Labels> kept = withMembers(series, ofDiscovery, found, end);
    TestSeries written = copy.only(NeededSeries.sorted(kept));
    Cluster asTested = only.in(rules.discover(new TestSeries.Source(written, end)));
    return new Result(written, answers, steps(statuses(asTested, kept, answers)));
  }

  /** Adds the series that a discovery needs to give the components the same checks. */
  private Set<Labels> withMembers(
      Set<Labels> series, Set<Labels> ofDiscovery, Cluster found, Instant end) {
    if (found.discovery().isEmpty()) {
      return series;
    }
    Set<Labels> all = new HashSet<>(series);
    all.addAll(ofDiscovery);
    List<Object> wanted = shape(found);
    return NeededSeries.satisfying(
        all,
        series,
        some -> shape(rules.discover(new TestSeries.Source(copy.only(some), end))).equals(wanted));
  }

  private List<Object> shape(Cluster cluster) {
    List<Object> shape = new ArrayList<>();
    for (String id : only.ids()) {
      cluster
          .component(id)
          .ifPresent(one -> {
            shape.add(one.checks().stream().map(Check::fingerprint).toList());
            shape.add(one.dependencies().stream().filter(on -> only.contains(on.on())).toList());
          });
    }
    return shape;
  }

  /** Returns times that are spread over the test, and lie closer together in its period. */
  private List<Instant> someTimes() {
    List<Instant> late =
        times.stream().filter(at -> !at.isBefore(from.minus(MIN_HISTORY))).toList();
    return IntStream.rangeClosed(0, COMPARED_TIMES)
        .mapToObj(i -> late.get(i * (late.size() - 1) / COMPARED_TIMES))
        .distinct()
        .toList();
  }

  /** Returns the results, at the start of the period, of queries that read before the test. */
  private Map<Query, List<Sample>> answersAboutThePast() {
    List<Query> longer =
        queries(decisive).stream()
            .filter(query -> QueryFacts.of(query.text()).longest().compareTo(history) > 0)
            .toList();
    Snapshot then = real(longer, from);
    Map<Query, List<Sample>> answers = new LinkedHashMap<>();
    for (Query query : longer) {
      if (then.answer(query) instanceof Answer.Samples all && !all.samples().isEmpty()) {
        answers.put(
            query,
            all.samples().stream().map(one -> Sample.of(one.labels(), one.value())).toList());
      }
    }
    return answers;
  }

  /** Rates series as a test would, and returns the statuses from the start of the period on. */
  private List<ClusterStatus> statuses(
      Cluster cluster, Set<Labels> series, Map<Query, List<Sample>> stated) {
    TestSamples samples = TestSamples.of(List.of()).with(copy.only(NeededSeries.sorted(series)));
    StatusTracker tracker = StatusTracker.create();
    List<ClusterStatus> statuses = new ArrayList<>();
    for (Instant at : times) {
      Snapshot snapshot = samples.at(at).snapshot(cluster);
      Map<Query, Answer> answers = new LinkedHashMap<>(snapshot.answers());
      stated.forEach((query, result) -> answers.put(query, Answer.of(result)));
      tracker
          .track(cluster, snapshot.with(answers))
          .map(Round::status)
          .filter(status -> !at.isBefore(from))
          .ifPresent(statuses::add);
    }
    return statuses;
  }

  private RecordedSteps steps(List<ClusterStatus> statuses) {
    return new RecordedSteps(statuses, only.ids(), past);
  }

  private static List<Rating> ratings(List<ClusterStatus> statuses) {
    return statuses.stream()
        .flatMap(status -> status.components().stream())
        .flatMap(component -> component.checks().stream())
        .map(CheckStatus::rating)
        .toList();
  }
}
