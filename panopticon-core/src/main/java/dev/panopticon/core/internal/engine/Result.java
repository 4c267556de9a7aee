package dev.panopticon.core.internal.engine;

import java.util.List;

/** The result of a query: an instant vector, or a refusal with its reason. */
public sealed interface Result {

  /** An instant vector. A scalar is returned as one element without labels. */
  record Vector(List<Element> elements) implements Result {}

  /**
   * The query has no result.
   *
   * @param reason one line for the author of the query
   */
  record Refusal(Kind kind, String reason) implements Result {}

  /** Why a query has no result. */
  enum Kind {
    /** Prometheus would reject the query too, whatever the series are. */
    INVALID,
    /** The query returns a range or a string. */
    NO_VECTOR,
    /** The query needs native histograms or an experimental feature. */
    UNSUPPORTED,
    /** The query fails on these series, as it would in Prometheus: a join is ambiguous, say. */
    FAILED,
    /** The query exceeds a limit or the deadline. */
    TOO_EXPENSIVE,
    /** A {@link ScrapeMemory} has fewer than two scrapes in a range that ends now. */
    UNOBSERVED
  }
}
