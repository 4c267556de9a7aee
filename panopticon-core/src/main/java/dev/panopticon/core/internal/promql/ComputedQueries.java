package dev.panopticon.core.internal.promql;

/** Words the rejection of a query by a source that has no PromQL engine. */
public final class ComputedQueries {
  /** The reason for all computed queries. It quotes none, so that their checks share one line. */
  public static final String REASON = "functions and operators need a Prometheus";

  private ComputedQueries() {}

  /**
   * Returns {@link #REASON} for valid PromQL that is more than a selector, or else the message of
   * the error.
   */
  public static String reason(String query, IllegalArgumentException error) {
    return ParsedQuery.tryParse(query)
            .map(parsed -> parsed.root() instanceof PromqlExpression.Selector)
            .orElse(true)
        ? String.valueOf(error.getMessage())
        : REASON;
  }
}
