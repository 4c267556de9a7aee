package dev.panopticon.rules.internal.draft.part;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The place of a part among the others.
 *
 * @param stacks its stacks
 * @param proxies the labels by which each proxy in front of it names it, by the id of the proxy
 * @param edges its dependencies, by their ids
 * @param team the label by which its alerts are routed; empty if it belongs to no single team
 */
public record Links(
    List<String> stacks,
    Map<String, Map<String, List<String>>> proxies,
    Map<String, Edge> edges,
    Optional<String> team) {
  /** The links of a part before it is placed. */
  public static final Links NONE = new Links(List.of(), Map.of(), Map.of(), Optional.empty());

  /** The label of alerts that names their team. */
  public static final String TEAM = "team";

  /** Copies the collections. */
  public Links {
    stacks = List.copyOf(stacks);
    proxies = Collections.unmodifiableMap(new LinkedHashMap<>(proxies));
    edges = Collections.unmodifiableMap(new LinkedHashMap<>(edges));
  }

  /** Returns whether a proxy counts the requests of the part. */
  public boolean isBehindProxy() {
    return !proxies.isEmpty();
  }

  /** Returns a copy with other stacks. */
  public Links withStacks(List<String> other) {
    return new Links(other, proxies, edges, team);
  }
}
