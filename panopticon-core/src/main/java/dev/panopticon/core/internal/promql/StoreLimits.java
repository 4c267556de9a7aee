package dev.panopticon.core.internal.promql;

/** The limits that stores have with their default settings. */
public final class StoreLimits {
  /** The length of a query. VictoriaMetrics accepts 16,384 bytes. */
  public static final int MAX_QUERY_BYTES = 16_000;

  /** The number of names or selectors that a query may list, with 320 bytes for each. */
  public static final int MAX_LISTED = MAX_QUERY_BYTES / 320;

  private StoreLimits() {}
}
