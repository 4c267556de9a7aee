package dev.panopticon.core.internal.traffic;

import dev.panopticon.core.sample.Query;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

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

  /** Returns a copy with a change to the label values in all its queries. */
  public RequestDefinition mapQueries(UnaryOperator<String> change) {
    UnaryOperator<Query> query = one -> Query.of(change.apply(one.text()));
    return new RequestDefinition(
        requests.mapQueries(change),
        measured.map(one -> one.mapQueries(change)),
        upperBound.map(query),
        inSteps.stream().map(query).collect(Collectors.toUnmodifiableSet()));
  }
}
