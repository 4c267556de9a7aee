package dev.panopticon.core.plan;

/** The order in which queries are sent. The answers of each stage may make later ones needless. */
public enum Stage {
  /** Ordinary queries, and the counts that show whether anything fails. */
  PRESENT,
  /** The other queries on failures and latency. */
  LONGER_WINDOWS,
  /** An upper bound of the traffic of yesterday, and ordinary queries that read several hours. */
  PAST,
  /** The queries that rate traffic which is lower than yesterday. */
  LOW_TRAFFIC,
  /** Expensive queries for traffic that is meant to stop. */
  EXCUSES
}
