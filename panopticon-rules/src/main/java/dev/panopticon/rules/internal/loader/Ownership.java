package dev.panopticon.rules.internal.loader;

/**
 * Who rates one workload, group of targets or backend, and why.
 *
 * @param thing such as {@code workload shop/cart}
 * @param owner the id of a component, or what is the case if there is none
 * @param reason the fact or guess that decided
 */
public record Ownership(String thing, String owner, String reason) {}
