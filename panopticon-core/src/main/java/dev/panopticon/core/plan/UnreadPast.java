package dev.panopticon.core.plan;

import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.core.traffic.SteadyRule;
import dev.panopticon.core.traffic.Window;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Keeps a failed query about the past from making a check unknown whose traffic evidently flows.
 * Such a check gets empty answers with a warning instead. It is then listed as not measured, and an
 * open fault of it does not end. Thread-safe.
 */
public final class UnreadPast {
  private static final Answer UNREAD = new Answer.Samples(List.of(), List.of(SteadyRule.UNREAD));

  /** The counts from when traffic fell, so that the loss does not look usual half an hour later. */
  private final Map<List<Query>, Answer> beforeLoss = new ConcurrentHashMap<>();

  /** Returns the answers that replace some of those in the complete snapshot of a fetch. */
  public Map<Query, Answer> standIns(QueryPlan plan, Snapshot snapshot) {
    Map<Query, Answer> standIns = new HashMap<>();
    Set<Query> needed = new HashSet<>(plan.unconditional(Stage.PAST));
    for (SteadyPlan steady : plan.steady()) {
      List<Query> past = steady.aboutThePast();
      boolean hasFailed =
          past.stream()
              .map(snapshot::answer)
              .anyMatch(one -> one instanceof Answer.Failed failed && !failed.isWrongQuery());
      if (steady.failure(snapshot).isPresent() || !flows(steady, snapshot, hasFailed)) {
        needed.addAll(past);
      } else if (hasFailed) {
        past.forEach(query -> standIns.put(query, UNREAD));
      }
    }
    standIns.keySet().removeAll(needed);
    return standIns;
  }

  private boolean flows(SteadyPlan steady, Snapshot snapshot, boolean hasFailed) {
    List<Query> key = steady.queries(Stage.PRESENT);
    Answer remembered = beforeLoss.remove(key);
    Answer before =
        remembered != null ? remembered : steady.halfHour().map(snapshot::answer).orElse(null);
    VoterNumbers voters = new VoterNumbers(steady.check(), steady.rule(), snapshot.replicas());
    voters.add(Window.LONG.name(Window.REQUESTS), before);
    steady.addAnswers(voters, snapshot, input -> steady.stage(input) != Stage.LOW_TRAFFIC);
    boolean flows = voters.all(steady.rule()::flowsWithoutPast);
    if (hasFailed
        && !flows
        && before instanceof Answer.Samples counts
        && !counts.samples().isEmpty()) {
      beforeLoss.put(key, before);
    }
    return flows;
  }
}
