package dev.panopticon.core.internal.plan;

/** The order in which queries are sent. The answers of each stage may make later ones needless. */
public enum Stage {
  /** Ordinary queries, the short windows, and longer windows that may be some minutes old. */
  PRESENT,
  /** The current failures of half an hour, for voters that fail or have few requests. */
  FAILURES,
  /** The current result of the other longer windows, where an earlier one does not suffice. */
  LONGER_WINDOWS,
  /** An upper bound of the traffic of yesterday, and the trends of the packs. */
  PAST,
  /** The queries that rate traffic which is lower than yesterday. */
  LOW_TRAFFIC,
  /** Expensive queries for traffic that is meant to stop. */
  EXCUSES,
  /** Queries of users that read several hours, and could use up the time of the others. */
  EXPENSIVE
}
