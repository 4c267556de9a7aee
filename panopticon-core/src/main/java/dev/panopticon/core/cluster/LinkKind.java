package dev.panopticon.core.cluster;

import java.util.Locale;

/**
 * How it is known that the faults of a component belong to its {@linkplain
 * ComponentStatus#explainedBy() root causes}. Every kind puts them into one incident, but texts
 * never give a guess as a cause.
 */
public enum LinkKind {
  /** The rules have a dependency other than {@link Impact#maybe()}. */
  WRITTEN,

  /** The samples show the connection, as between a proxy's backend and its service. */
  MEASURED,

  /** The component may need the other one, and both began to fail at about the same time. */
  GUESSED;

  /** Returns the name in lower case, as in JSON. */
  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }
}
