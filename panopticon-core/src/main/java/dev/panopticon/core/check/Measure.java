package dev.panopticon.core.check;

import dev.panopticon.core.internal.traffic.RatedRequests;
import java.util.Objects;
import java.util.Optional;
import java.util.function.ToDoubleFunction;

/**
 * A formula that computes the value of a check from the results of its queries, such as {@code load
 * / cores}.
 *
 * @param text the formula as written in a rule file; used in explanations
 * @param formula the function that computes the value, or returns NaN if it cannot; must be
 *     thread-safe and free of side effects
 * @param requests internal: what a {@link RequestCheck} computes the value from; otherwise empty
 */
@SuppressWarnings("exports") // for the other modules of Panopticon
public record Measure(
    String text, ToDoubleFunction<Row> formula, Optional<RatedRequests> requests) {
  /**
   * Creates the formula of a request check.
   *
   * @hidden
   */
  public Measure {
    Objects.requireNonNull(text, "text");
    Objects.requireNonNull(formula, "formula");
    Objects.requireNonNull(requests, "requests");
  }

  /**
   * Creates a formula that computes the value of a check from its query results, such as {@code
   * load / cores}. No argument may be null.
   */
  public Measure(String text, ToDoubleFunction<Row> formula) {
    this(text, formula, Optional.empty());
  }

  /**
   * Returns the queries and the rule of a request check.
   *
   * @hidden
   */
  @Override
  public Optional<RatedRequests> requests() {
    return requests;
  }

  /**
   * Applies this formula to the sample values of one instance. For example, {@code load / cores}
   * gives 0.5 if {@code load} is 2 and {@code cores} is 4.
   *
   * @param row the sample values, one for each query of the check
   * @return the result, or NaN if it cannot be computed
   */
  public double of(Row row) {
    return formula.applyAsDouble(row);
  }
}
