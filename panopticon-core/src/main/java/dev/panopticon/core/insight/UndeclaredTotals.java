package dev.panopticon.core.insight;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.internal.promql.QueryFacts;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.Snapshot;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Lowers totals that the server computed and that may count nodes, such as {@code count(up == 1)}.
 * Their samples name no host, so they stay the same when the samples of a node are removed.
 */
final class UndeclaredTotals {
  /** A total of 1 is usually a role that another node takes over, such as that of the leader. */
  private static final int MIN_NODE_COUNT = 2;

  private UndeclaredTotals() {}

  /**
   * Returns the snapshot {@code after} the loss, with the number of lost nodes subtracted from each
   * such total.
   */
  static Snapshot lower(Cluster cluster, NodeLoss loss, Set<String> lost, Snapshot after) {
    Map<Query, Answer> answers = new LinkedHashMap<>(after.answers());
    for (Component component : cluster.components()) {
      List<Query> queries =
          component.checks().stream().flatMap(check -> check.queries().stream()).toList();
      int ownHosts = loss.hosts(queries).cardinality();
      // If the component names no host, any node may be one of those that it counts.
      int hosts = ownHosts == 0 ? Integer.MAX_VALUE : ownHosts;
      for (Query query : queries) {
        if (after.answer(query) instanceof Answer.Samples answer && isTotal(loss, query, answer)) {
          int fall = ownHosts == 0 ? lost.size() : loss.parting(component, lost).size();
          if (fall > 0) {
            answers.put(query, answer.with(lower(answer.samples(), hosts, fall)));
          }
        }
      }
    }
    return after.with(answers);
  }

  private static List<Sample> lower(List<Sample> samples, int hosts, int fall) {
    List<Sample> lowered = new ArrayList<>();
    for (Sample sample : samples) {
      double value = sample.value();
      boolean mayCount = value >= MIN_NODE_COUNT && value <= hosts && value == Math.rint(value);
      lowered.add(
          mayCount
              ? new Sample(sample.labels(), Math.max(0, value - fall), sample.epochMillis())
              : sample);
    }
    return lowered;
  }

  /** Returns whether a query aggregates, and the simulated loss has not changed its answer. */
  private static boolean isTotal(NodeLoss loss, Query query, Answer.Samples after) {
    return loss.counts(query).isEmpty()
        && after.samples().size() == loss.samples(query).size()
        && loss.hosts(List.of(query)).isEmpty()
        && QueryFacts.of(query.text()).uses("sum", "count");
  }
}
