package dev.panopticon.prometheus.internal.adapt;

import dev.panopticon.core.internal.plan.QueryPlan;
import dev.panopticon.core.internal.plan.Stage;
import dev.panopticon.core.purpose.Age;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.prometheus.internal.query.AnswerMaps;
import dev.panopticon.prometheus.internal.query.Steps;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;

/**
 * Reads the steps of a range as a watch would have read each of them: one stage of the plan after
 * the other, and long ranges only as often as their age demands. A query that any step needs is
 * read for all of them. Use one instance for one range.
 */
public final class StagedRange {
  private final StagedQueries staged;
  private final Steps steps;
  private final BiFunction<Steps, Set<Query>, List<Snapshot>> read;

  private final Map<Query, Age> asked = new HashMap<>();
  private final List<Snapshot> snapshots = new ArrayList<>();

  /** Prepares to read some steps with a function that sends range queries. */
  public StagedRange(
      QueryPlan plan, Steps steps, BiFunction<Steps, Set<Query>, List<Snapshot>> read) {
    this.staged = new StagedQueries(plan);
    this.steps = steps;
    this.read = read;
    steps.instants().forEach(at -> snapshots.add(new Snapshot(at, Map.of())));
  }

  /** Returns a snapshot for each step, with an answer to each query of the plan. */
  public List<Snapshot> snapshots(Set<Query> queries) {
    for (Stage stage : Stage.values()) {
      due(stage).forEach(this::add);
    }
    return snapshots.stream().map(snapshot -> staged.complete(snapshot, queries)).toList();
  }

  /** Returns whether the answers to a query are those of their own steps. */
  public boolean isReadNow(Query query) {
    return asked.get(query) == Age.NOW && !staged.plan().substitutes().containsKey(query);
  }

  /** Returns the queries of a stage that have not been read often enough, by their ages. */
  private Map<Age, Set<Query>> due(Stage stage) {
    Map<Query, Age> needed = new LinkedHashMap<>();
    for (Snapshot snapshot : snapshots) {
      staged
          .plan()
          .needs(stage, snapshot)
          .forEach((query, age) -> needed.merge(query, age, Age::stricter));
    }
    Map<Age, Set<Query>> due = new EnumMap<>(Age.class);
    needed.forEach((query, allowed) -> {
      Age age = allowed.refresh().compareTo(steps.step()) > 0 ? allowed : Age.NOW;
      Age before = asked.get(query);
      if (before == null || age.compareTo(before) < 0) {
        asked.put(query, age);
        due.computeIfAbsent(age, first -> new LinkedHashSet<>()).add(query);
      }
    });
    return due;
  }

  private void add(Age age, Set<Query> queries) {
    Steps own = age == Age.NOW ? steps : rarely(age);
    List<Snapshot> found =
        AnswerMaps.failLike(snapshots.get(0).answers(), queries)
            .map(failed -> own.instants().stream().map(at -> new Snapshot(at, failed)).toList())
            .orElseGet(() -> read.apply(own, queries));
    for (int i = 0; i < snapshots.size(); i++) {
      Snapshot before = snapshots.get(i);
      Snapshot more =
          found.get((int) Duration.between(own.first(), steps.at(i)).dividedBy(own.step()));
      Map<Query, Answer> answers = new LinkedHashMap<>(before.answers());
      queries.forEach(query -> answers.put(query, more.answer(query)));
      // The first answers of a step's own time say when it was evaluated, and by which replicas.
      boolean isFirst = before.answers().isEmpty() && age == Age.NOW;
      snapshots.set(i, (isFirst ? more : before).with(answers));
    }
  }

  /** Begins with the last time at which a query of this age has become due. */
  private Steps rarely(Age age) {
    Instant first = age.due(steps.first()).minus(age.refresh());
    return Steps.between(first, steps.at(steps.count() - 1), age.refresh());
  }
}
