package dev.panopticon.rules.internal.loader.parameter;

import dev.panopticon.core.cluster.Cycles;
import dev.panopticon.rules.internal.expression.ExpressionCompiler;
import dev.panopticon.rules.internal.loader.parameter.ParameterReader.Parameter;
import dev.panopticon.rules.internal.loader.source.ExtendedFile;
import dev.panopticon.rules.internal.yaml.Node;
import dev.panopticon.rules.internal.yaml.Node.Entry;
import dev.panopticon.rules.problem.Code;
import dev.panopticon.rules.problem.Place;
import dev.panopticon.rules.problem.Problems;
import dev.panopticon.rules.problem.Suggestion;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The parameters of one component. Those that its include sets in {@code with} are its own, and so
 * are defaults that are computed from them. It shares all others with the cluster.
 */
final class OwnParameters {
  private final List<Parameter> declared;
  private final Map<String, Entry> with;
  private final Predicate<String> isGiven;
  private final Set<String> own = new LinkedHashSet<>();

  /**
   * Finds out which parameters are the component's own.
   *
   * @param isGiven whether the cluster gives a parameter a value, so that its default is not used
   */
  OwnParameters(Map<String, Entry> with, List<Parameter> declared, Predicate<String> isGiven) {
    this.declared = declared;
    this.with = with;
    this.isGiven = isGiven;
    own.addAll(with.keySet());
    if (!own.isEmpty()) {
      grow();
    }
  }

  Map<String, Entry> with() {
    return with;
  }

  /** Returns the parameters as an extended file sees them, with the values that its pack passes. */
  OwnParameters within(ExtendedFile file, Problems problems) {
    ExtendedFile.Passed passed = file.passed();
    Map<String, Entry> values = new HashMap<>(with);
    values.putAll(passed.values());
    List<Parameter> all = new ArrayList<>(declared);
    all.removeIf(parameter -> passed.values().containsKey(parameter.name()));
    all.addAll(
        new ParameterReader(problems)
            .read(new Node.Mapping(passed.declarations(), file.keys().place())));
    return new OwnParameters(values, all, isGiven);
  }

  private void grow() {
    Map<String, Set<String>> mentioned = new LinkedHashMap<>();
    declared.stream()
        .filter(parameter -> !isGiven.test(parameter.name()))
        .forEach(p -> mentioned.put(p.name(), p.mentions(p.byDefault())));
    for (String name : Cycles.order(mentioned)) {
      if (mentioned.getOrDefault(name, Set.of()).stream().anyMatch(own::contains)) {
        own.add(name);
      }
    }
  }

  /** Returns the names of all parameters that the component declares. */
  Set<String> names() {
    Set<String> names = new LinkedHashSet<>();
    declared.forEach(parameter -> names.add(parameter.name()));
    return names;
  }

  /** Returns the declarations that the component shares with the cluster. */
  List<Parameter> shared() {
    return declared.stream().filter(parameter -> !own.contains(parameter.name())).toList();
  }

  /**
   * Returns the position of each value in the files.
   *
   * @param cluster the positions of the cluster's values
   */
  Map<String, Place> places(Map<String, Place> cluster) {
    if (own.isEmpty()) {
      return cluster;
    }
    Map<String, Place> places = new HashMap<>(cluster);
    for (Parameter parameter : declared) {
      Optional<Node> given = Optional.ofNullable(with.get(parameter.name())).map(Entry::value);
      if (given.isPresent() || own.contains(parameter.name())) {
        given
            .or(parameter::byDefault)
            .ifPresent(value -> places.put(parameter.name(), value.place()));
      }
    }
    return places;
  }

  /** Returns the values of all parameters that the component declares. */
  Map<String, Object> values(ParameterScope shared, Problems problems) {
    Map<String, Object> cluster = shared.values();
    if (own.isEmpty()) {
      return ofDeclared(cluster);
    }
    refuseUnknown(problems);
    ParameterValues values = new ParameterValues(problems, new ExpressionCompiler(problems));
    Parameters computed = new Parameters(problems);
    Map<String, Object> known = new HashMap<>(cluster);
    known.keySet().removeAll(own);
    for (Parameter parameter : declared) {
      Optional<Entry> given = Optional.ofNullable(with.get(parameter.name()));
      if (given.isPresent()
          && !shared.clusterFiles().contains(given.get().key().place().source())) {
        // The 'with' of a component file may use the parameters that this file declares.
        computed.give(parameter.name(), given.get().value());
        computed.declare(parameter);
      } else if (given.isPresent()) {
        Optional<Object> value = values.read(parameter, given.get().value(), cluster);
        known.put(parameter.name(), value.orElse(ParameterValues.standIn(parameter)));
      } else if (own.contains(parameter.name())) {
        computed.declare(parameter);
      }
    }
    return ofDeclared(computed.resolve(known));
  }

  private Map<String, Object> ofDeclared(Map<String, Object> all) {
    Map<String, Object> values = new HashMap<>();
    for (Parameter parameter : declared) {
      Object value = all.get(parameter.name());
      if (value != null) {
        values.put(parameter.name(), value);
      }
    }
    return values;
  }

  void refuseUnknown(Problems problems) {
    Set<String> names = names();
    with.forEach((name, entry) -> {
      if (!names.contains(name)) {
        problems.add(
            Code.UNKNOWN_PARAMETER,
            entry.key().place(),
            "the included file does not declare the parameter '%s'%s"
                .formatted(name, Suggestion.of(name, names)),
            Suggestion.notes(entry.key().place(), name, names));
      }
    });
  }
}
