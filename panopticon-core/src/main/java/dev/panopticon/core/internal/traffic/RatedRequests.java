package dev.panopticon.core.internal.traffic;

import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * What makes a check a request check.
 *
 * @param guard the guard of a check on failed requests
 * @param places the place of each query in a row, by its name
 */
public record RatedRequests(
    TrafficRule rule,
    RequestDefinition definition,
    Optional<FailureGuard> guard,
    Map<String, Integer> places) {

  /** Returns a copy with a change to the label values in all its queries. */
  public RatedRequests mapQueries(UnaryOperator<String> change) {
    return new RatedRequests(
        rule, definition.mapQueries(change), guard.map(one -> one.mapQueries(change)), places);
  }
}
