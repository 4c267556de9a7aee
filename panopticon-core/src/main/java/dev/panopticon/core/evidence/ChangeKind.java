package dev.panopticon.core.evidence;

import java.util.Locale;

/** The kinds of change, the most telling first. */
public enum ChangeKind {
  /** A label shows a new version. */
  VERSION,
  /** A deployment started other pods. */
  ROLLOUT,
  /** The time at which the configuration was last loaded moved. */
  RELOAD,
  /** The start time of a process moved. */
  RESTART;

  /** Returns its key in rule files. */
  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }
}
