package dev.panopticon.rules.internal.draft.part;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The values that a part passes on to its packs. What a later step decides by belongs into a field
 * of {@link Part} instead.
 *
 * @param parameters the values of parameters
 * @param keys further keys of the component, such as its title
 * @param checks the keys of checks that it changes, by their ids
 */
public record Settings(
    Map<String, Value> parameters,
    Map<String, Value> keys,
    Map<String, Map<String, Value>> checks) {
  static final Settings NONE = new Settings(Map.of(), Map.of(), Map.of());

  /** Copies the collections. */
  public Settings {
    parameters = Collections.unmodifiableMap(new LinkedHashMap<>(parameters));
    keys = Collections.unmodifiableMap(new LinkedHashMap<>(keys));
    checks = Collections.unmodifiableMap(new LinkedHashMap<>(checks));
  }

  /** Returns a copy with other parameters. */
  public Settings withParameters(Map<String, Value> other) {
    return new Settings(other, keys, checks);
  }

  /** Returns a copy with other keys. */
  public Settings withKeys(Map<String, Value> other) {
    return new Settings(parameters, other, checks);
  }

  /** Returns a copy with other checks. */
  public Settings withChecks(Map<String, Map<String, Value>> other) {
    return new Settings(parameters, keys, other);
  }
}
