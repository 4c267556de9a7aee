package dev.panopticon.core.internal.plan;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.Question.Input;
import dev.panopticon.core.internal.traffic.FailureRule;
import dev.panopticon.core.internal.traffic.Need;
import dev.panopticon.core.internal.traffic.SteadyRule;
import dev.panopticon.core.internal.traffic.TrafficRule;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Replicas;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.Snapshot;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * The results that are known so far for the voters of one request check. For failures and latency,
 * each series counts as a voter: if no instance needs more, then neither does any sum of them.
 */
final class VoterNumbers {
  private final TrafficRule rule;
  private final List<String> voterLabels;
  private final Map<Labels, Map<String, Double>> voters = new HashMap<>();
  private boolean isPartial;

  private record Results(Map<String, Double> byName) implements TrafficRule.Numbers {
    @Override
    public double get(String name) {
      return byName.getOrDefault(name, 0.0);
    }

    @Override
    public boolean has(String name) {
      return byName.containsKey(name);
    }
  }

  VoterNumbers(Check check, TrafficRule rule, Replicas replicas) {
    this.rule = rule;
    this.voterLabels = new ArrayList<>(check.voters().by());
    voterLabels.addAll(replicas.labels());
  }

  /** Collects the answers to the queries of a check. */
  static VoterNumbers of(Check check, TrafficRule rule, Snapshot current) {
    VoterNumbers voters = new VoterNumbers(check, rule, current.replicas());
    for (Input input : check.question().inputs()) {
      for (Query query : input.alternatives()) {
        voters.add(input.name(), current.answer(query));
      }
    }
    return voters;
  }

  /** Adds the answer to a query. A later alternative only counts for voters without a result. */
  void add(String name, Answer answer) {
    boolean isSteady = rule instanceof SteadyRule;
    boolean isCount = !name.equals(TrafficRule.TARGETS) && !name.equals(FailureRule.RETRIED);
    if (answer instanceof Answer.Samples all && (isSteady || isCount)) {
      isPartial |= all.isPartial();
      if (all.samples().isEmpty()) {
        return;
      }
      Map<Labels, Double> sums = new HashMap<>();
      for (Sample sample : all.samples()) {
        Labels voter = isSteady ? sample.labels().only(voterLabels) : sample.labels();
        sums.merge(voter, sample.value(), Double::sum);
      }
      sums.forEach((voter, sum) ->
          voters.computeIfAbsent(voter, first -> new HashMap<>()).putIfAbsent(name, sum));
    }
  }

  boolean isEmpty() {
    return voters.isEmpty();
  }

  boolean anyHas(String name) {
    return voters.values().stream().anyMatch(results -> results.containsKey(name));
  }

  /** Returns whether there are voters, none can be missing, and all of them pass a test. */
  boolean all(Predicate<TrafficRule.Numbers> test) {
    return !isPartial && !isEmpty() && voters.values().stream().map(Results::new).allMatch(test);
  }

  /** Returns the most that any voter needs from a query. */
  Need need(String name) {
    if (isPartial) {
      return Need.CURRENT_RESULT;
    }
    if (voters.isEmpty()) {
      return rule.need(name, new Results(Map.of()));
    }
    Need most = Need.NOTHING;
    for (Map<String, Double> results : voters.values()) {
      Need need = rule.need(name, new Results(results));
      most = need.compareTo(most) > 0 ? need : most;
    }
    return most;
  }
}
