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
 * @param range the longest range of its queries, for which a fault outlasts its samples
 */
record CheckSources(Promql count, List<Promql> targets, Duration range) {

  /** Finds the sources of the checks of a cluster. */
  static final class Finder {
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
      List<Promql> targets = targets(component, CheckSelector.of(ruler, check));
      List<Promql> counts = new ArrayList<>();
      if (!targets.isEmpty()) {
        // An instance that is down fails no requests, so any other can show their recovery.
        String aggregation = check.requests().isPresent() ? "group" : "count";
        counts.add(call(aggregation, Promql.union(targets).apply("==", 1)));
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
      unmeasuredVoters(check).ifPresent(counts::add);
      Duration range =
          check.queries().stream()
              .map(query -> QueryFacts.of(query.text()))
              .flatMap(facts -> facts.ranges().stream())
              .max(Comparator.naturalOrder())
              .orElse(Duration.ZERO);
      return counts.stream()
          .map(count -> count.or(vector(0)))
          .reduce((sum, next) -> sum.apply("+", next))
          .map(sum -> new CheckSources(sum, targets, range));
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
          .map(
              job ->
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

    /** Returns minus the number of the voters that {@code listed-by} has, but the check lacks. */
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
      return Optional.of(call("count", Promql.union(lacking)).times(-1));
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
