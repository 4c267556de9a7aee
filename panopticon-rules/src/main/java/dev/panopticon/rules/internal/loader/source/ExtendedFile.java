package dev.panopticon.rules.internal.loader.source;

import dev.panopticon.rules.internal.yaml.Node.Entry;
import dev.panopticon.rules.internal.yaml.Node.Mapping;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/**
 * A file that a component extends, directly or through another file.
 *
 * @param keys the top-level keys of the file, without its checks. Those checks inherit from these
 *     keys instead of those of the component.
 * @param checks the ids that the file's checks have in the component
 */
public record ExtendedFile(Mapping keys, Set<String> checks) {
  private static final String PARAMETERS = "parameters";

  /** Copies the ids, and drops the checks from the keys. */
  public ExtendedFile {
    keys = keys.without("checks");
    checks = Set.copyOf(checks);
  }

  /** Returns this file with an override applied. It does not gain parameters that it lacks. */
  public ExtendedFile overriddenBy(Mapping changes) {
    Mapping applicable =
        changes.without("component").without("extends").without("checks").without("jobs");
    Entry parameters = changes.entries().get(PARAMETERS);
    if (parameters != null && parameters.value() instanceof Mapping changed) {
      Map<String, Entry> known = new LinkedHashMap<>(changed.entries());
      known.keySet().retainAll(keys.section(PARAMETERS).keys());
      applicable = applicable.with(parameters.key(), new Mapping(known, changed.place()));
    }
    return new ExtendedFile(keys.overriddenBy(applicable), checks);
  }
}
