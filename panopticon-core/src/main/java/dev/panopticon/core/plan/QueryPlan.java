package dev.panopticon.core.plan;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.promql.RangeDurations;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.core.traffic.Need;
import dev.panopticon.core.traffic.SteadyRule;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;

/** Decides, one {@link Stage} after the other, which queries of a fetch must be sent. */
public final class QueryPlan {
  private static final Answer UNREAD = new Answer.Samples(List.of(), List.of(SteadyRule.UNREAD));

  private final Map<Stage, Set<Query>> unconditional = new EnumMap<>(Stage.class);
  private final List<RequestPlan> requests = new ArrayList<>();
  private final Map<Query, Query> substitutes = new HashMap<>();

  /** Plans a fetch. Queries that are not {@link CheckQueries} are all sent at once. */
  public QueryPlan(List<? extends Collection<Query>> queriesOfEachCluster) {
    for (Collection<Query> queries : queriesOfEachCluster) {
      if (queries instanceof CheckQueries known && !known.checks().isEmpty()) {
        known.checks().forEach(this::add);
      } else {
        unconditional(Stage.PRESENT).addAll(queries);
      }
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
    return !requests.isEmpty() || !unconditional(Stage.PAST).isEmpty();
  }

  /** Returns the cheaper queries whose answers stand in for those of queries that are not sent. */
  public Map<Query, Query> substitutes() {
    return substitutes;
  }

  private void add(Check check) {
    Optional<RequestPlan> plan = RequestPlan.of(check);
    plan.ifPresent(requests::add);
    for (Query query : plan.map(own -> own.queries(Stage.PRESENT)).orElseGet(check::queries)) {
      boolean canWait = plan.isEmpty() && RangeDurations.hasLongRange(query.text());
      unconditional(canWait ? Stage.PAST : Stage.PRESENT).add(query);
    }
  }

  private Set<Query> unconditional(Stage stage) {
    return unconditional.computeIfAbsent(stage, first -> new LinkedHashSet<>());
  }

  /**
   * Returns the most that any check needs from each query of a stage.
   *
   * @param current the answers of this fetch so far
   * @param earlier answers from a few minutes ago
   */
  public Map<Query, Need> needs(Stage stage, Snapshot current, Map<Query, Answer> earlier) {
    Map<Query, Need> needs = new LinkedHashMap<>();
    unconditional(stage).forEach(query -> needs.put(query, Need.CURRENT_RESULT));
    for (RequestPlan plan : requests) {
      plan.needs(stage, current, earlier)
          .forEach(
              (query, need) -> needs.merge(query, need, BinaryOperator.maxBy(Need::compareTo)));
    }
    return needs;
  }

  /**
   * Returns empty answers about the past for the checks with a failed query that could not have
   * shown a new fault. Their warning keeps an open fault from ending.
   */
  public Map<Query, Answer> withoutUnreadPast(Snapshot complete) {
    Map<Query, Answer> standIns = new HashMap<>();
    Set<Query> needed = new HashSet<>(unconditional(Stage.PAST));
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
