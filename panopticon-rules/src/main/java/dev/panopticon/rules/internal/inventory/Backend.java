package dev.panopticon.rules.internal.inventory;

import dev.panopticon.core.evidence.Coverage;
import dev.panopticon.core.internal.text.Conventions;
import dev.panopticon.core.sample.Labels;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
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

  static Backend of(Labels labels) {
    return new Backend(labels.asMap(), new LinkedHashSet<>(labels.asMap().values()));
  }

  /** Returns the namespace that its labels name, or an empty string. */
  String namespace() {
    return first("exported_namespace", Conventions.NAMESPACE_LABEL);
  }

  /** Returns the Service that ingress-nginx names, or else the ingress. */
  String service() {
    return first("exported_service", "service", "ingress");
  }

  private String first(String... wanted) {
    return Coverage.first(List.of(wanted), Labels.of(labels));
  }
}
