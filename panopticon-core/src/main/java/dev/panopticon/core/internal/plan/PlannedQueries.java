package dev.panopticon.core.internal.plan;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.internal.promql.QueryFacts;
import dev.panopticon.core.internal.traffic.RatedRequests;
import dev.panopticon.core.purpose.Age;
import dev.panopticon.core.sample.Query;
import java.util.AbstractCollection;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;

/**
 * Distinct queries, with a plan that says when each is needed and how old its answer may be.
 * Immutable.
 *
 * <p>The plan belongs to this collection, not to its elements. A copy is an ordinary collection, of
 * which a source reads every query.
 */
public final class PlannedQueries extends AbstractCollection<Query> {
  private final Set<Query> all = new LinkedHashSet<>();
  private final Map<Query, Age> unconditional = new LinkedHashMap<>();
  private final Map<Stage, List<Query>> byStage = new EnumMap<>(Stage.class);
  private final List<RequestPlan> requests = new ArrayList<>();

  private PlannedQueries() {}

  /**
   * Plans the queries of some checks.
   *
   * @param others further queries, which are read in every fetch
   */
  public static PlannedQueries of(List<Check> checks, Collection<Query> others) {
    PlannedQueries planned = new PlannedQueries();
    for (Check check : checks) {
      planned.all.addAll(check.queries());
      RequestPlan.of(check)
          .ifPresentOrElse(
              planned.requests::add,
              () -> check.queries().forEach(query -> planned.require(query, age(check, query))));
    }
    others.forEach(query -> planned.require(query, Age.NOW));
    return planned.staged();
  }

  /** Plans queries that are all needed, but whose answers may have some age. */
  public static PlannedQueries of(Collection<Query> queries, Function<Query, Age> age) {
    PlannedQueries planned = new PlannedQueries();
    queries.forEach(query -> planned.require(query, age.apply(query)));
    return planned.staged();
  }

  /**
   * Returns the plan of a collection. If it has none, every query is read in each fetch, and only
   * one that reads nothing but the past may be answered a round late.
   */
  static PlannedQueries from(Collection<Query> queries) {
    Collection<Query> original =
        queries instanceof QuerySet set ? set.planned().orElse(queries) : queries;
    return original instanceof PlannedQueries planned
        ? planned
        : of(queries, query -> readsOnlyThePast(query) ? Age.LATEST : Age.NOW);
  }

  private static boolean readsOnlyThePast(Query query) {
    return QueryFacts.of(query.text()).hasLongRange()
        && QueryFacts.of(query.text()).endsBefore(Age.LATEST.limit());
  }

  /** Returns how old the answer to a query may be when its check needs it. */
  static Age age(Check check, Query query) {
    if (check.trends().contains(query)) {
      return Age.LATEST;
    }
    return check
            .requests()
            .map(RatedRequests::definition)
            .filter(definition -> definition.inSteps().contains(query))
            .isPresent()
        ? Age.STEP
        : Age.NOW;
  }

  private void require(Query query, Age age) {
    all.add(query);
    unconditional.merge(query, age, Age::stricter);
  }

  /** Sorts the queries that every fetch sends into their stages. This completes the plan. */
  private PlannedQueries staged() {
    for (Stage stage : Stage.values()) {
      byStage.put(stage, new ArrayList<>());
    }
    unconditional.forEach((query, age) -> unconditional(QueryPlan.stage(query, age)).add(query));
    for (RequestPlan plan : requests) {
      unconditional(Stage.PRESENT).addAll(plan.present());
      plan.present().forEach(query -> require(query, Age.NOW));
    }
    return this;
  }

  List<Query> unconditional(Stage stage) {
    return Objects.requireNonNull(byStage.get(stage));
  }

  Map<Query, Age> unconditional() {
    return unconditional;
  }

  List<RequestPlan> requests() {
    return requests;
  }

  @Override
  public Iterator<Query> iterator() {
    return Collections.unmodifiableSet(all).iterator();
  }

  @Override
  public boolean contains(Object query) {
    return all.contains(query);
  }

  @Override
  public int size() {
    return all.size();
  }
}
