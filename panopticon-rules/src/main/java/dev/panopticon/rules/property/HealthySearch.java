package dev.panopticon.rules.property;

import dev.panopticon.core.check.Question.Input;
import dev.panopticon.core.rating.Vote;
import dev.panopticon.core.sample.Query;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Searches for series with which all checks of a cluster are healthy.
 *
 * <p>It begins with healthy values of each check alone. Where checks that share series contradict
 * each other, it changes one number after the other, as long as these checks become better.
 */
final class HealthySearch {
  private static final int MAX_ROUNDS = 20;
  private static final int MAX_VALUES = 40;

  private final SimulatedCluster cluster;
  private SimulatedSeries series;

  private HealthySearch(SimulatedCluster cluster) {
    this.cluster = cluster;
    this.series = cluster.none();
  }

  /** Returns the best series that were found; not every cluster can be healthy. */
  static SimulatedSeries find(SimulatedCluster cluster) {
    return new HealthySearch(cluster).find();
  }

  private SimulatedSeries find() {
    List<SimulatedCheck> checks = new ArrayList<>(cluster.checks());
    checks.sort(
        Comparator.comparingInt((SimulatedCheck check) -> -check.samples().expectedVoters().size())
            .thenComparingInt(check -> -check.samples().selectedLabels())
            .thenComparingInt(check -> check.queries().size()));
    checks.forEach(this::begin);
    boolean isBetter = true;
    for (int round = 0; isBetter && round < MAX_ROUNDS; round++) {
      isBetter = false;
      for (SimulatedCheck check : checks) {
        while (SimulatedCluster.badness(check, series) > 0 && improve(check)) {
          isBetter = true;
        }
      }
    }
    return series;
  }

  /** Adds healthy samples of a check for the queries that have none yet. */
  private void begin(SimulatedCheck check) {
    List<VoterValues> healthy = check.values(Vote.HEALTHY);
    if (healthy.isEmpty() || SimulatedCluster.badness(check, series) == 0) {
      return;
    }
    SimulatedSeries before = series.copy();
    for (String voter : check.samples().expectedVoters()) {
      check
          .samples()
          .of(voter, healthy.get(0), 0, "")
          .forEach((query, samples) -> {
            if (before.samples(query).isEmpty()) {
              series.replace(query, List.of(), samples);
            }
          });
    }
  }

  /** Changes the series that a check selects, or those of a check that shares some with it. */
  private boolean improve(SimulatedCheck check) {
    return improveBy(check)
        || cluster.related(check).stream().anyMatch(this::improveBy)
        || improveByDetour(check);
  }

  /** Makes a check better at the cost of others, if these can be repaired afterwards. */
  private boolean improveByDetour(SimulatedCheck check) {
    Set<SimulatedCheck> related = new LinkedHashSet<>();
    cluster.related(check).forEach(other -> related.addAll(cluster.related(other)));
    SimulatedSeries start = series;
    int before = SimulatedCluster.badness(related, start);
    int own = SimulatedCluster.badness(check, start);
    if (SimulatedCluster.isHealthy(own)) {
      return false;
    }
    for (String voter : check.samples().expectedVoters()) {
      for (Consumer<SimulatedSeries> change : changes(check, voter)) {
        series = start.copy();
        change.accept(series);
        if (SimulatedCluster.badness(check, series) < own) {
          for (SimulatedCheck other : cluster.related(check)) {
            while (SimulatedCluster.badness(other, series) > 0 && improveBy(other)) {}
          }
          if (SimulatedCluster.badness(related, series) < before) {
            return true;
          }
        }
      }
      series = start;
    }
    return false;
  }

  private boolean improveBy(SimulatedCheck check) {
    Set<SimulatedCheck> related = cluster.related(check);
    int before = SimulatedCluster.badness(related, series);
    for (String voter : check.samples().expectedVoters()) {
      for (Consumer<SimulatedSeries> change : changes(check, voter)) {
        SimulatedSeries changed = series.copy();
        change.accept(changed);
        if (SimulatedCluster.badness(related, changed) < before) {
          series = changed;
          return true;
        }
      }
    }
    return false;
  }

  private List<Consumer<SimulatedSeries>> changes(SimulatedCheck check, String voter) {
    List<Consumer<SimulatedSeries>> changes = new ArrayList<>();
    check.values(Vote.HEALTHY).stream()
        .limit(MAX_VALUES)
        .forEach(values -> changes.add(copy -> check.report(copy, voter, values)));
    Map<String, Double> numbers = check.numbers(series, voter);
    VoterValues now = new VoterValues(numbers, Map.of());
    for (String name : check.samples().numberNames()) {
      changes.add(copy -> check.report(copy, voter, now.without(name)));
      for (double target : check.targets(name, numbers)) {
        changes.add(copy -> check.report(copy, voter, now.with(name, target)));
      }
    }
    if (check.samples().isByHost() || check.check().voters().by().isEmpty()) {
      changes.addAll(distributions(check, numbers));
    }
    return changes;
  }

  /** Returns changes that give all hosts the same number, or one of them another: a leader. */
  private List<Consumer<SimulatedSeries>> distributions(
      SimulatedCheck check, Map<String, Double> numbers) {
    List<Consumer<SimulatedSeries>> changes = new ArrayList<>();
    List<String> hosts = hosts(check);
    for (Input input : check.check().question().inputs()) {
      for (double target : check.targets(input.name(), numbers)) {
        for (Query query : input.alternatives()) {
          changes.add(copy -> check.distribute(copy, query, hosts, target, target));
          changes.add(copy -> check.distribute(copy, query, hosts, target, 0));
          changes.add(copy -> check.distribute(copy, query, hosts, 0, target));
          changes.add(copy -> check.distribute(copy, query, hosts, target, Double.NaN));
          changes.add(copy -> check.distribute(copy, query, hosts, Double.NaN, target));
        }
      }
    }
    return changes;
  }

  /** Returns the hosts of a check's component. */
  private List<String> hosts(SimulatedCheck check) {
    return cluster.checks().stream()
        .filter(other -> other.component().equals(check.component()))
        .flatMap(other -> other.queries().stream())
        .flatMap(query -> series.samples(query).stream())
        .map(check.samples()::host)
        .filter(host -> !host.isEmpty())
        .distinct()
        .sorted()
        .toList();
  }
}
