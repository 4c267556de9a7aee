package dev.panopticon.rules.draft.site;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/**
 * One backend of a proxy.
 *
 * @param labels what selects its series; empty if no pack knows the proxy
 * @param names its name, and the names and addresses of its servers
 */
public record Backend(Map<String, String> labels, Set<String> names) {

  /** Copies the collections. */
  public Backend {
    labels = Collections.unmodifiableMap(new LinkedHashMap<>(labels));
    names = Collections.unmodifiableSet(new LinkedHashSet<>(names));
  }
}
