package dev.panopticon.rules.internal.draft.part;

import dev.panopticon.core.cluster.Impact;

/**
 * A dependency of a part.
 *
 * @param impact what it passes on
 * @param remark what shows it; empty if that is plain
 */
public record Edge(Impact impact, String remark) {

  /** A guess without a remark, which any other edge replaces. */
  public static final Edge GUESS = new Edge(Impact.maybe(), "");
}
