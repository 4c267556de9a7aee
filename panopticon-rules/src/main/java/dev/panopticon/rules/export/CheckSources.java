package dev.panopticon.rules.export;

import static dev.panopticon.rules.export.CheckSelector.UP;
import static dev.panopticon.rules.export.Promql.call;
import static dev.panopticon.rules.export.Promql.on;
import static dev.panopticon.rules.export.Promql.vector;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.Question.Input;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.evidence.Signs;
import dev.panopticon.core.internal.promql.QueryFacts;
import dev.panopticon.core.internal.text.Conventions;
import dev.panopticon.core.rating.Combination;
import dev.panopticon.core.sample.Query;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The sources of the samples of one check: each target that answers, and each lasting metric of
 * each target. Their number falls when samples are lost, but not when they rightly end.
 *
 * @param count one sample with that number
 * @param targets the selectors of the {@code up} of its targets
 * @param untargeted its selectors if it names no job, so that only their series show its targets
 * @param range the time for which a gap in its samples affects the results of its queries
 */
record CheckSources(Promql count, List<Promql> targets, List<Promql> untargeted, Duration range) {
  /** The longest time for which a range or an offset is taken to be affected by a gap. */
  static final Duration MAX_REFILL = Duration.ofMinutes(15);

  /** Finds the sources of the checks of a cluster. */
  static final class Finder {
    private static final int MAX_MISSING = 999;

    private final Ruler ruler;

    /** The checks of a workload read kube-state-metrics without naming its job, as others do. */
    private final List<String> stateMetricsJobs;

    Finder(Ruler ruler, Cluster cluster) {
      this.ruler = ruler;
      this.stateMetricsJobs =
          jobs(
              cluster.components().stream().flatMap(this::selectors).filter(Finder::isStateMetric));
    }

    /**
     * Returns the sources of a check that has a translation, if their loss could hide its fault. In
     * an election a failing vote is normal, and a missing one already counts.
     */
    Optional<CheckSources> of(Component component, Check check) {
      if (Signs.isLiveness(check)
          || Signs.readsTargets(check)
          || check.combination() instanceof Combination.Exactly) {
        return Optional.empty();
      }
      List<CheckSelector> read = CheckSelector.of(ruler, check);
      List<Promql> targets = targets(component, read);
      List<Promql> untargeted =
          targets.isEmpty()
              ? read.stream().map(one -> ruler.scraped(one.text(), "")).toList()
              : List.of();
      List<Promql> counts = new ArrayList<>();
      // An instance that is down fails no requests, so any other can show their recovery.
      boolean isOneEnough = check.requests().isPresent();
      if (!targets.isEmpty()) {
        counts.add(call(isOneEnough ? "group" : "count", Promql.union(targets).apply("==", 1)));
      } else if (!untargeted.isEmpty()) {
        Promql down = ruler.series(Series.DOWN_TARGETS, component).select();
        Promql lost =
            isOneEnough
                ? call("group", down).unless(on(), Promql.union(untargeted))
                : call("count", down);
        counts.add(remaining(lost));
      }
      for (CheckSelector metric : lasting(check)) {
        Promql series = ruler.scraped(metric.text(), "");
        // Series that belong to no known target are only lost when all of them are.
        Promql any = call("group", series);
        counts.add(
            metric.job().isPresent()
                ? call("count", Promql.union(targets).and(on("instance"), series)).or(any)
                : any);
      }
      Optional<Promql> reporting =
          counts.stream()
              .map(count -> count.or(vector(0)))
              .reduce((sum, next) -> sum.apply("+", next));
      // A target that is down also takes the list of voters away, so it must outweigh them all.
      return unmeasuredVoters(check)
          .map(Finder::remaining)
          .map(voters ->
              reporting.map(sum -> sum.times(MAX_MISSING + 1).apply("+", voters)).orElse(voters))
          .or(() -> reporting)
          .map(sum -> new CheckSources(sum, targets, untargeted, range(check)));
    }

    /** Turns a count of missing things into a number that falls with each, but is not negative. */
    private static Promql remaining(Promql missing) {
      Promql limit = Promql.number(MAX_MISSING);
      return limit.apply("-", call("clamp_max", missing.or(vector(0)), limit));
    }

    private static Duration range(Check check) {
      return check.queries().stream()
          .map(query -> QueryFacts.of(query.text()))
          .flatMap(facts ->
              facts.longest().compareTo(MAX_REFILL) <= 0
                  ? Stream.of(facts.longest())
                  : facts.ranges().stream())
          .max(Comparator.naturalOrder())
          .orElse(Duration.ZERO);
    }

    /** A component's own selectors come first, because several components can share one job. */
    private List<Promql> targets(Component component, List<CheckSelector> read) {
      List<CheckSelector> ups = selectors(component).filter(CheckSelector::isUp).toList();
      List<String> jobs = jobs(read.stream());
      if (jobs.isEmpty()) {
        jobs =
            read.stream().anyMatch(Finder::isStateMetric) ? stateMetricsJobs : jobs(ups.stream());
      }
      return jobs.stream()
          .map(job ->
              ups.stream()
                  .filter(up -> up.job().equals(Optional.of(job)))
                  .findFirst()
                  .map(up -> ruler.scraped(up.text(), ""))
                  .orElseGet(() -> ruler.scraped(UP, job)))
          .toList();
    }

    private static List<CheckSelector> lasting(Check check) {
      return check.question().inputs().stream()
          .filter(input -> check.lastingQueries().contains(input.name()))
          .flatMap(input -> input.alternatives().stream())
          .flatMap(query -> CheckSelector.of(query.text()).stream())
          .filter(one -> !one.isUp())
          .distinct()
          .toList();
    }

    /** Returns the number of the voters that {@code listed-by} has, but the check lacks. */
    private Optional<Promql> unmeasuredVoters(Check check) {
      List<String> by = check.voters().by();
      if (check.listedBy().isEmpty()
          || !by.stream().map(CheckLabels::exported).allMatch(CheckLabels::isStored)) {
        return Optional.empty();
      }
      Promql listed = scraped(check.listedBy().get()).by("group", by);
      List<Promql> lacking = new ArrayList<>();
      for (Input input : check.question().inputs()) {
        Promql measured = Promql.union(input.alternatives().stream().map(this::scraped).toList());
        lacking.add(listed.unless(on(by), measured));
      }
      return Optional.of(call("count", Promql.union(lacking)));
    }

    private Promql scraped(Query query) {
      return ruler.scraped(query.text(), "");
    }

    private Stream<CheckSelector> selectors(Component component) {
      return component.checks().stream()
          .flatMap(check -> CheckSelector.ifExported(ruler, check).stream());
    }

    private static List<String> jobs(Stream<CheckSelector> selectors) {
      return selectors.flatMap(one -> one.job().stream()).distinct().toList();
    }

    private static boolean isStateMetric(CheckSelector selector) {
      return QueryFacts.of(selector.text()).selectedMetric().startsWith(Conventions.STATE_METRICS);
    }
  }
}
