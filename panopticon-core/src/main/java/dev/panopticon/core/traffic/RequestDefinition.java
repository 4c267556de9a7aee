package dev.panopticon.core.traffic;

import dev.panopticon.core.sample.Query;
import java.util.Optional;
import java.util.Set;

/**
 * The counters from which the queries of a request check were written.
 *
 * @param measured the counter of failures or of seconds; empty for steady traffic
 * @param upperBound for steady traffic, the cheaper query that can stand in for the usual rate
 * @param inSteps the queries that a server evaluates at multiples of ten minutes, whenever it is
 *     asked
 */
public record RequestDefinition(
    CounterQueries requests,
    Optional<CounterQueries> measured,
    Optional<Query> upperBound,
    Set<Query> inSteps) {
  /** Returns the definition of a check, given the formula of its value; empty for other checks. */
  public static Optional<RequestDefinition> of(Object formula) {
    return formula instanceof TrafficRule.Formula ofRule
        ? Optional.of(ofRule.definition())
        : Optional.empty();
  }
}
