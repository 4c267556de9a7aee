package dev.panopticon.rules.internal.draft.site;

/**
 * What an instance says about its cluster, in one sample of the query {@code membership} of a pack.
 *
 * @param name a name that only members of the same cluster report; empty if the sample has none
 * @param peer the address of another member; empty if the sample has none
 * @param size the least number of members; 0 if the instance does not know it
 */
public record Membership(String name, String peer, int size) {}
