package dev.panopticon.core.evidence;

/** The part that a component plays in serving requests. A draft lists components in this order. */
public enum Kind {
  /** Sends requests of its own, to see what users would get. */
  PROBE,
  /** Passes the requests of users on to services. */
  PROXY,
  /** An application that answers requests or works off jobs. */
  SERVICE,
  /**
   * A job that no pack knows. Services may need it like a store, but it never counts as unneeded.
   */
  UNKNOWN,
  /** A database, pooler, cache or message broker. */
  STORE,
  /**
   * Anything else, such as an orchestrator or monitoring, and all parts of a cluster without
   * stacks.
   */
  PLATFORM,
  /** The hosts on which the other components run. */
  MACHINES
}
