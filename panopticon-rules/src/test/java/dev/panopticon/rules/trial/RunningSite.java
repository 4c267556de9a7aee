package dev.panopticon.rules.trial;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.Condition;
import dev.panopticon.core.check.Voters;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.evidence.Signs;
import dev.panopticon.core.internal.engine.SeriesNotation.Point;
import dev.panopticon.core.internal.promql.QueryFacts;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.rules.internal.promql.Answers;
import dev.panopticon.rules.internal.promql.TestSeries;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The site of a rule test, which goes on as it was in the last step: gauges keep their values, and
 * counters their rates. It can lose some series from then on.
 *
 * @param last the answers in the last step
 */
record RunningSite(RuleTest test, Cluster cluster, Snapshot last) {
  static final Duration LONGEST = Duration.ofMinutes(70);

  /**
   * Some series end. If they include {@code up}, that is 0 instead.
   *
   * @param length the time after which they are back
   */
  record Loss(String name, Predicate<Labels> series, Duration length) {
    static final Loss NONE = new Loss("nothing", labels -> false, Duration.ZERO);
  }

  static RunningSite of(RuleTest test) {
    Cluster cluster = test.setup().cluster(test.setup().rules()).orElseThrow();
    Cluster whole = test.hasSeries() ? withScrapes(cluster) : cluster;
    return new RunningSite(test, whole, test.steps().get(test.steps().size() - 1).snapshot(whole));
  }

  /** A pack of trends has no check on scrapes. On a site, the pack of its system has it. */
  private static Cluster withScrapes(Cluster cluster) {
    List<Check> checks =
        cluster.components().stream().flatMap(one -> one.checks().stream()).toList();
    Set<String> jobs = new TreeSet<>(jobs(checks.stream()));
    jobs.removeAll(jobs(checks.stream().filter(Signs::readsTargets)));
    List<Component> components = new ArrayList<>(cluster.components());
    for (String job : jobs) {
      Check up =
          Check.of("up", "up{" + job + "}", Voters.hosts(1).withMore(), Condition.equalTo(1));
      components.add(Component.builder("targets-" + components.size()).check(up).build());
    }
    return jobs.isEmpty() ? cluster : cluster.withComponents(components);
  }

  private static List<String> jobs(Stream<Check> checks) {
    return checks
        .flatMap(check -> check.queries().stream())
        .flatMap(query -> QueryFacts.of(query.text()).jobMatchers().stream())
        .toList();
  }

  /** Returns the ways in which a check can lose its samples, if these metrics may be dropped. */
  List<Loss> losses(Check check, Predicate<String> mayBeDropped) {
    Set<String> metrics = new TreeSet<>();
    check.queries().forEach(query -> metrics.addAll(QueryFacts.of(query.text()).metrics()));
    metrics.remove("up");
    Set<String> jobs = new TreeSet<>();
    Set<String> present = new TreeSet<>();
    for (Labels series : labels()) {
      if (metrics.contains(series.metric())) {
        jobs.add(series.value("job"));
        present.add(series.metric());
      }
    }
    Predicate<Labels> ofTargets = series -> jobs.contains(series.value("job"));
    List<Loss> losses = new ArrayList<>();
    if (labels().stream().filter(ofTargets).anyMatch(RunningSite::isUp)) {
      losses.add(new Loss("the scrapes fail", ofTargets, LONGEST));
      losses.add(new Loss("the scrapes fail for a while", ofTargets, Duration.ofMinutes(3)));
    }
    for (String metric : present.stream().filter(mayBeDropped).toList()) {
      losses.add(new Loss(metric + " is dropped", one -> one.metric().equals(metric), LONGEST));
    }
    return losses;
  }

  Collection<Labels> labels() {
    return test.hasSeries()
        ? written().labels()
        : Answers.samples(last).map(Sample::labels).toList();
  }

  /** Returns a function from the time since the last step to the answers at that time. */
  Function<Duration, Snapshot> with(Loss loss) {
    if (!test.hasSeries()) {
      return passed ->
          repeated(last, passed.compareTo(loss.length()) <= 0 ? loss : Loss.NONE, passed);
    }
    TestSeries series = continued(loss);
    Collection<Query> queries = cluster.queries();
    return passed -> series.fetch(queries, last.at().plus(passed));
  }

  /** Returns some answers with a loss, as if they were given some time after the last step. */
  Snapshot repeated(Snapshot given, Loss loss, Duration passed) {
    Map<Query, Answer> answers = new LinkedHashMap<>();
    Instant at = last.at().plus(passed);
    given
        .answers()
        .forEach((query, answer) ->
            answers.put(
                query,
                Answers.edited(
                    answer,
                    all ->
                        all.filter(one -> isUp(one.labels()) || !isLost(one, loss))
                            .map(one -> isLost(one, loss) ? Sample.of(one.labels(), 0) : one)
                            .map(one -> query.isTimed() ? one.at(at) : one))));
    return new Snapshot(at, answers, given.remarks(), given.replicas());
  }

  private static boolean isLost(Sample sample, Loss loss) {
    return loss.series().test(sample.labels());
  }

  private static boolean isUp(Labels labels) {
    return labels.metric().equals("up");
  }

  private TestSeries written() {
    return test.steps().get(test.steps().size() - 1).samples().series().orElseThrow();
  }

  /** Returns the series of a test that has some, from its start until long after its last step. */
  TestSeries continued(Loss loss) {
    Duration interval = written().interval();
    int known = (int) (last.at().toEpochMilli() / interval.toMillis()) + 1;
    int more = (int) LONGEST.dividedBy(interval);
    Map<Labels, List<Point>> series = new LinkedHashMap<>();
    for (Labels labels : written().labels()) {
      List<Point> old = written().points(labels);
      List<Point> points = new ArrayList<>(old.subList(0, Math.min(known, old.size())));
      if (points.size() == known && points.get(known - 1) instanceof Point.Value end) {
        double rise = rise(points);
        long lost = loss.series().test(labels) ? loss.length().dividedBy(interval) : 0;
        Point instead = isUp(labels) ? new Point.Value(0) : Point.Gap.STALE;
        for (int i = 1; i <= more; i++) {
          points.add(i <= lost ? instead : new Point.Value(end.value() + i * rise));
        }
      }
      series.put(labels, points);
    }
    return new TestSeries(interval, series, known + more);
  }

  /** Returns the last change of a series if it has changed by that much twice, and otherwise 0. */
  private static double rise(List<Point> points) {
    double[] values =
        points.stream()
            .skip(Math.max(0, points.size() - 3))
            .mapToDouble(point -> point instanceof Point.Value one ? one.value() : Double.NaN)
            .toArray();
    return values.length == 3 && Math.abs(values[2] - 2 * values[1] + values[0]) < 1e-6
        ? values[2] - values[1]
        : 0;
  }
}
