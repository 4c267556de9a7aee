package dev.panopticon.prometheus.internal.adapt;

import dev.panopticon.core.internal.plan.QueryAges;
import dev.panopticon.core.internal.plan.QueryPlan;
import dev.panopticon.core.internal.plan.Stage;
import dev.panopticon.core.purpose.Age;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.prometheus.internal.query.AnswerMaps;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** Asks only for the queries that a plan needs, one stage after the other. */
public record StagedQueries(QueryPlan plan, QueryAges ages) {
  private static final Answer NO_SAMPLES = Answer.of();

  /** Prepares a fetch. The ages of its queries are noted as they become due. */
  public StagedQueries(QueryPlan plan) {
    this(plan, new QueryAges());
  }

  /**
   * Returns the answers of one server to the queries that are needed. A query is asked for a second
   * time if its first answer may be too old for a later stage.
   *
   * @param read turns the answers of the server into those that the checks get
   */
  public Map<Query, Answer> ask(
      Function<Set<Query>, Map<Query, Answer>> send, Function<Map<Query, Answer>, Snapshot> read) {
    Map<Query, Answer> answers = new LinkedHashMap<>();
    Map<Query, Age> asked = new HashMap<>();
    Snapshot current = read.apply(answers);
    for (Stage stage : Stage.values()) {
      Set<Query> due = new LinkedHashSet<>();
      plan.needs(stage, current)
          .forEach((query, age) -> {
            Age before = asked.get(query);
            if ((before == null || age.compareTo(before) < 0)
                && !(answers.get(query) instanceof Answer.Failed)) {
              asked.put(query, age);
              ages.accept(query, age);
              due.add(query);
            }
          });
      if (!due.isEmpty()) {
        answers.putAll(AnswerMaps.failLike(answers, due).orElseGet(() -> send.apply(due)));
        current = read.apply(answers);
      }
    }
    return answers;
  }

  /** Returns those of the queries, and of the plan's substitutes for them, that have an answer. */
  Set<Query> sent(Snapshot answered, Set<Query> queries) {
    Set<Query> sent = new LinkedHashSet<>();
    Stream.concat(queries.stream(), plan.substitutes().values().stream())
        .filter(answered.answers()::containsKey)
        .forEachOrdered(sent::add);
    return sent;
  }

  /** Gives each skipped query the answer of its substitute, its check's failure, or no samples. */
  public Snapshot complete(Snapshot sent, Set<Query> queries) {
    boolean hasFailure =
        sent.answers().isEmpty()
            || sent.answers().values().stream().anyMatch(Answer.Failed.class::isInstance);
    Map<Query, Answer> failures = hasFailure ? plan.failures(sent) : Map.of();
    Map<Query, Answer> answers = new LinkedHashMap<>(sent.answers());
    for (Query query : queries) {
      answers.computeIfAbsent(
          query,
          skipped ->
              sent.answers()
                  .getOrDefault(
                      plan.substitutes().getOrDefault(skipped, skipped),
                      failures.getOrDefault(skipped, NO_SAMPLES)));
    }
    Snapshot complete = sent.with(answers);
    Map<Query, Answer> standIns = hasFailure ? plan.withoutUnreadPast(complete) : Map.of();
    answers.putAll(standIns);
    return standIns.isEmpty() ? complete : sent.with(answers);
  }
}
