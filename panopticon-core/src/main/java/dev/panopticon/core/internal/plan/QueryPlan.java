package dev.panopticon.core.internal.plan;

import dev.panopticon.core.internal.promql.QueryFacts;
import dev.panopticon.core.internal.traffic.Need;
import dev.panopticon.core.purpose.Age;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Snapshot;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Decides, one {@link Stage} after the other, which queries of a fetch must be sent. */
public final class QueryPlan {
  private static final Answer UNREAD =
      new Answer.Samples(List.of(), List.of("some earlier traffic could not be read"))
          .withGap(Answer.Gap.UNREAD_PAST);

  private final Map<Stage, List<Query>> unconditional = new EnumMap<>(Stage.class);
  private final Map<Query, Age> unconditionalAges = new HashMap<>();
  private final List<RequestPlan> requests = new ArrayList<>();
  private final Map<Query, Query> substitutes = new HashMap<>();

  /** Plans one fetch for several clusters. A query is sent if any of them needs it. */
  public QueryPlan(List<? extends Collection<Query>> queriesOfEachCluster) {
    for (Collection<Query> queries : queriesOfEachCluster) {
      PlannedQueries planned = PlannedQueries.from(queries);
      planned
          .unconditional()
          .forEach((query, age) -> unconditionalAges.merge(query, age, Age::stricter));
      for (Stage stage : Stage.values()) {
        unconditional(stage).addAll(planned.unconditional(stage));
      }
      requests.addAll(planned.requests());
    }
    steady().forEach(plan -> substitutes.put(plan.yesterday(), plan.bound()));
  }

  private List<SteadyPlan> steady() {
    return requests.stream()
        .filter(SteadyPlan.class::isInstance)
        .map(SteadyPlan.class::cast)
        .toList();
  }

  /** Returns whether further queries may follow those of the first stage. */
  public boolean hasStages() {
    return !requests.isEmpty()
        || !unconditional(Stage.PAST).isEmpty()
        || !unconditional(Stage.EXPENSIVE).isEmpty();
  }

  /** Returns the cheaper queries whose answers stand in for those of queries that are not sent. */
  public Map<Query, Query> substitutes() {
    return substitutes;
  }

  /**
   * Returns the stage of a query by itself. Only the text tells what a user's query costs, but that
   * decides no more than when it is sent.
   */
  static Stage stage(Query query, Age age) {
    if (age != Age.NOW) {
      return Stage.PAST;
    }
    return QueryFacts.of(query.text()).withoutExcuseOfDown().hasLongRange()
        ? Stage.EXPENSIVE
        : Stage.PRESENT;
  }

  private List<Query> unconditional(Stage stage) {
    return unconditional.computeIfAbsent(stage, first -> new ArrayList<>());
  }

  /**
   * Returns the queries that are needed in a stage, and the age that all their readers accept.
   *
   * @param current the answers of this fetch so far
   */
  public Map<Query, Age> needs(Stage stage, Snapshot current) {
    Map<Query, Age> ages = new LinkedHashMap<>();
    unconditional(stage)
        .forEach(query -> ages.put(query, unconditionalAges.getOrDefault(query, Age.NOW)));
    for (RequestPlan plan : requests) {
      plan.needs(stage, current)
          .forEach((query, need) -> {
            if (need != Need.NOTHING) {
              ages.merge(
                  query,
                  need == Need.EARLIER_RESULT ? Age.MINUTES : plan.age(query),
                  Age::stricter);
            }
          });
    }
    ages.replaceAll((query, age) -> age.stricter(unconditionalAges.getOrDefault(query, age)));
    return ages;
  }

  /**
   * Returns empty answers about the past for the checks with a failed query that could not have
   * shown a new fault. Their gap keeps an open fault from ending.
   */
  public Map<Query, Answer> withoutUnreadPast(Snapshot complete) {
    Map<Query, Answer> standIns = new HashMap<>();
    Set<Query> needed = new HashSet<>();
    unconditional.values().forEach(needed::addAll);
    for (SteadyPlan plan : steady()) {
      List<Query> past = plan.aboutThePast();
      if (!plan.excludesLoss(complete)) {
        needed.addAll(past);
      } else if (past.stream()
          .map(complete::answer)
          .anyMatch(one -> one instanceof Answer.Failed failed && !failed.isWrongQuery())) {
        past.forEach(query -> standIns.put(query, UNREAD));
      }
    }
    standIns.keySet().removeAll(needed);
    return standIns;
  }

  /** Returns a failure for each query of a request check that already has a failed answer. */
  public Map<Query, Answer> failures(Snapshot current) {
    Map<Query, Answer> failures = new HashMap<>();
    Set<Query> ofOthers = new HashSet<>();
    for (RequestPlan plan : requests) {
      plan.failure(current)
          .ifPresentOrElse(
              failure -> plan.check().queries().forEach(query -> failures.put(query, failure)),
              () -> ofOthers.addAll(plan.check().queries()));
    }
    failures.keySet().removeAll(ofOthers);
    return failures;
  }
}
