package dev.panopticon.rules.trial;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.Question.Input;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.internal.promql.ParsedQuery;
import dev.panopticon.core.internal.promql.PromqlExpression;
import dev.panopticon.core.internal.promql.PromqlExpression.Call;
import dev.panopticon.core.internal.promql.PromqlExpression.Grouping;
import dev.panopticon.core.internal.promql.QueryFacts;
import dev.panopticon.core.internal.traffic.CounterQueries;
import dev.panopticon.core.internal.traffic.FailedSeries;
import dev.panopticon.core.internal.traffic.FailureGuard;
import dev.panopticon.core.internal.traffic.RatedRequests;
import dev.panopticon.core.internal.traffic.RequestDefinition;
import dev.panopticon.core.internal.traffic.TrafficRule;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.rules.internal.promql.Queries;
import java.util.Collections;
import java.util.DoubleSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.stream.Collectors;

/**
 * What the queries of a request check read.
 *
 * @param counter the selectors of its requests. Checks with the same selectors see the same traffic
 * @param measured the selectors of its failures or durations, if it has any
 * @param labels the labels that its counts are summed by
 * @param isOfCluster whether all its requests have one vote together
 * @param targets the query that lists its voters
 * @param guard what it counts as failed, if it is a check on failures
 * @param countsSuccess whether that includes the requests that succeed
 */
record RequestQueries(
    TrafficRule rule,
    String counter,
    String measured,
    List<String> labels,
    boolean isOfCluster,
    Optional<Targets> targets,
    Optional<FailureGuard> guard,
    boolean countsSuccess) {
  private static final Map<Check, RequestQueries> KNOWN =
      Collections.synchronizedMap(new WeakHashMap<>());

  FailedSeries failed() {
    return guard.map(FailureGuard::series).orElse(FailedSeries.NONE);
  }

  /** Returns the rule of a request check; empty for other checks. */
  static Optional<TrafficRule> rule(Check check) {
    return check.requests().map(RatedRequests::rule);
  }

  static Optional<RequestQueries> of(Check check) {
    return rule(check).map(rule -> KNOWN.computeIfAbsent(check, first -> read(check, rule)));
  }

  /** Returns the plain selectors that the targets of request checks are computed from. */
  static List<Query> targetSelectors(Cluster cluster) {
    return cluster.components().stream()
        .flatMap(component -> component.checks().stream())
        .flatMap(check -> targetSelector(check).stream())
        .toList();
  }

  static Optional<Query> targetSelector(Check check) {
    return of(check).flatMap(RequestQueries::targets).flatMap(Targets::selector);
  }

  private static RequestQueries read(Check check, TrafficRule rule) {
    RequestDefinition definition = check.requests().map(RatedRequests::definition).orElseThrow();
    Optional<FailureGuard> guard = check.requests().flatMap(RatedRequests::guard);
    return new RequestQueries(
        rule,
        definition.requests().selectors(),
        definition.measured().map(CounterQueries::selectors).orElse(""),
        definition.requests().shared(),
        check.voters().by().isEmpty(),
        query(check, TrafficRule.TARGETS).map(Targets::of),
        guard,
        guard.map(FailureGuard::series).filter(FailureCode::countsSuccess).isPresent());
  }

  private static Optional<Query> query(Check check, String name) {
    return check.question().inputs().stream()
        .filter(input -> input.name().equals(name))
        .map(Input::alternatives)
        .map(alternatives -> alternatives.get(0))
        .findFirst();
  }

  private static List<PromqlExpression> parts(Query query) {
    return QueryFacts.of(query.text()).tree().map(PromqlExpression::all).orElse(List.of());
  }

  /**
   * The query that lists the voters of a check.
   *
   * @param selector the query itself if it is plain, or what it aggregates
   * @param aggregation its aggregation of the selector
   */
  record Targets(Query query, Optional<Query> selector, Optional<Call> aggregation) {
    private static final Set<String> COMPUTED = Set.of("count", "group", "sum", "max", "min");

    static Targets of(Query query) {
      List<PromqlExpression> parts = parts(query);
      if (parts.size() == 2
          && parts.get(0) instanceof Call call
          && COMPUTED.contains(call.name())
          && call.grouping().stream().allMatch(grouping -> grouping.keyword().equals("by"))
          && parts.get(1) instanceof PromqlExpression.Selector selector) {
        Query selected = Query.of(ParsedQuery.parse(query.text()).text(selector));
        return new Targets(query, Optional.of(selected), Optional.of(call));
      }
      return new Targets(query, Queries.plain(query).map(plain -> query), Optional.empty());
    }

    /** Returns the result of the aggregation on the samples of a test, if there is one. */
    Optional<Map<Labels, Double>> aggregate(Snapshot snapshot) {
      if (aggregation.isEmpty()
          || !(snapshot.answer(selector.orElseThrow()) instanceof Answer.Samples found)) {
        return Optional.empty();
      }
      List<String> by = aggregation.get().grouping().map(Grouping::labels).orElse(List.of());
      Map<Labels, Double> result = new LinkedHashMap<>();
      found.samples().stream()
          .collect(
              Collectors.groupingBy(
                  sample -> sample.labels().only(by),
                  LinkedHashMap::new,
                  Collectors.summarizingDouble(Sample::value)))
          .forEach((labels, values) -> result.put(labels, value(aggregation.get().name(), values)));
      return Optional.of(result);
    }

    private static double value(String aggregation, DoubleSummaryStatistics values) {
      return switch (aggregation) {
        case "count" -> (double) values.getCount();
        case "sum" -> values.getSum();
        case "max" -> values.getMax();
        case "min" -> values.getMin();
        default -> 1;
      };
    }
  }
}
