package dev.panopticon.rules.internal.loader;

import dev.panopticon.rules.internal.loader.parameter.ParameterValues;
import dev.panopticon.rules.internal.loader.source.ClusterSource.ComponentSource;
import dev.panopticon.rules.internal.loader.source.ExtendedFile;
import dev.panopticon.rules.internal.yaml.Node.Entry;
import dev.panopticon.rules.internal.yaml.Node.Mapping;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Keeps what a pack passes to the files that it extends apart from other parameters of the same
 * name.
 *
 * <p>The files of a component share their parameters by name. But {@code http-service.yaml} sets
 * the limits of {@code service.yaml}, and these must neither replace those of a second service
 * pack, nor be replaced by them.
 *
 * @param pack one of the files that a component extends, with its own {@code extends} resolved
 * @param siblings the other files that the component extends
 */
record PassedParameters(
    ComponentSource pack, List<ComponentSource> siblings, ComponentSource component) {
  private static final String PARAMETERS = "parameters";

  static PassedParameters of(
      ComponentSource pack, List<ComponentSource> all, ComponentSource component) {
    return new PassedParameters(
        pack,
        all.stream().filter(other -> !other.place().equals(pack.place())).toList(),
        component);
  }

  /** Returns the values that only the pack and the files that it extends may see. */
  ExtendedFile.Passed own() {
    Map<String, Entry> declarations = new HashMap<>(pack.map().section(PARAMETERS).entries());
    declarations.keySet().removeIf(name -> !isDeclaredApart(name) && !isPassedTwice(name));
    Map<String, Entry> values = new HashMap<>(pack.with());
    values.keySet().retainAll(declarations.keySet());
    return new ExtendedFile.Passed(
        values,
        declarations,
        files(pack).map(keys -> keys.place().source()).collect(Collectors.toSet()));
  }

  /** Returns the pack without the parameters whose names mean something else in the component. */
  ComponentSource shared() {
    List<String> hidden = pack.with().keySet().stream().filter(this::isDeclaredApart).toList();
    Map<String, Entry> with = new HashMap<>(pack.with());
    hidden.forEach(with::remove);
    return ComponentSource.of(
            pack.id(), without(hidden, pack.map()), pack.place(), with, pack.bind())
        .withBases(
            pack.bases().stream()
                .map(file ->
                    new ExtendedFile(without(hidden, file.keys()), file.checks(), file.passed()))
                .toList());
  }

  /** A value that the component itself gives replaces those of all its packs. */
  private boolean isPassedTwice(String name) {
    return pack.with().containsKey(name)
        && siblings.stream().anyMatch(other -> other.with().containsKey(name))
        && !component.with().containsKey(name)
        && !component.map().section("with").has(name);
  }

  /**
   * Returns whether the pack passes a parameter, and the component has another one of that name.
   * That is so if it extends the declaring file a second time. If the pack has renamed the
   * parameter, it is also so for any other declaration, except in a pack of trends, which continues
   * its base.
   */
  private boolean isDeclaredApart(String name) {
    Entry passed = pack.with().get(name);
    if (passed == null) {
      return false;
    }
    boolean isRenamed =
        ParameterValues.mentionsAny(passed.value(), pack.map().section(PARAMETERS).keys());
    return (isRenamed && declares(component.map(), name))
        || siblings.stream()
            .filter(other -> declares(other.map(), name) && !other.with().containsKey(name))
            .anyMatch(other ->
                (isRenamed && !other.id().endsWith("-trends"))
                    || !Collections.disjoint(declaring(name, pack), declaring(name, other)));
  }

  /** Returns the ids of the files that declare a parameter. A copy has the id of its original. */
  private static List<String> declaring(String name, ComponentSource source) {
    return files(source)
        .filter(keys -> declares(keys, name))
        .map(keys -> keys.text("component"))
        .toList();
  }

  private static boolean declares(Mapping keys, String name) {
    return keys.section(PARAMETERS).has(name);
  }

  private static Stream<Mapping> files(ComponentSource source) {
    return Stream.concat(Stream.of(source.map()), source.bases().stream().map(ExtendedFile::keys));
  }

  private static Mapping without(List<String> names, Mapping keys) {
    Entry declared = keys.entries().get(PARAMETERS);
    if (names.isEmpty() || declared == null) {
      return keys;
    }
    Mapping rest = keys.section(PARAMETERS);
    for (String name : names) {
      rest = rest.without(name);
    }
    return keys.with(declared.key(), rest);
  }
}
