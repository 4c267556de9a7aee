package dev.panopticon.rules.internal.loader.source;

import dev.panopticon.rules.internal.yaml.Node.Entry;
import dev.panopticon.rules.internal.yaml.Node.Mapping;
import dev.panopticon.rules.problem.Source;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/**
 * A file that a component extends, directly or through another file.
 *
 * @param keys the top-level keys of the file, without its checks. Those checks inherit from these
 *     keys instead of those of the component.
 * @param checks the ids that the file's checks have in the component
 * @param passed the parameters that have another value in this file than in the rest of the
 *     component
 */
public record ExtendedFile(Mapping keys, Set<String> checks, Passed passed) {
  private static final String PARAMETERS = "parameters";

  /**
   * Values that a pack passes to the files that it extends.
   *
   * @param readers the pack and those files
   */
  public record Passed(
      Map<String, Entry> values, Map<String, Entry> declarations, Set<Source> readers) {
    /** No values. */
    public static final Passed NONE = new Passed(Map.of(), Map.of(), Set.of());

    /** Adds the values of a pack that is further from the extended file. */
    public Passed and(Passed outer) {
      Passed all =
          new Passed(
              new HashMap<>(outer.values),
              new HashMap<>(outer.declarations),
              new HashSet<>(outer.readers));
      all.values.putAll(values);
      all.declarations.putAll(declarations);
      all.readers.addAll(readers);
      return all;
    }
  }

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
    return new ExtendedFile(keys.overriddenBy(applicable), checks, passed);
  }

  /** Returns this file without a check that the component has replaced by its own. */
  public ExtendedFile without(String check) {
    Set<String> rest = new HashSet<>(checks);
    rest.remove(check);
    return new ExtendedFile(keys, rest, passed);
  }
}
