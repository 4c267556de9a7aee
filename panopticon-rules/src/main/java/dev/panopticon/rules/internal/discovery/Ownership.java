package dev.panopticon.rules.internal.discovery;

import dev.panopticon.rules.internal.inventory.Basis;

/**
 * Who rates one workload, group of targets or backend, and why.
 *
 * @param thing such as {@code workload shop/cart}
 * @param owner the id of a component, or what is the case if there is none
 * @param reason the fact or guess that decided
 */
public record Ownership(String thing, String owner, String reason) {
  static final String NONE = "none";

  static Ownership ignored(String thing) {
    return new Ownership(thing, "ignored", Basis.FILE.reason());
  }

  /** Returns the same owner and reason for another thing. */
  Ownership of(String other) {
    return new Ownership(other, owner, reason);
  }
}
