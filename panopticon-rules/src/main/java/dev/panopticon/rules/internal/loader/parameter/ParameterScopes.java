package dev.panopticon.rules.internal.loader.parameter;

import dev.panopticon.core.cluster.Cycles;
import dev.panopticon.rules.internal.expression.ExpressionCompiler;
import dev.panopticon.rules.internal.loader.parameter.ParameterReader.Parameter;
import dev.panopticon.rules.internal.loader.source.ClusterSource;
import dev.panopticon.rules.internal.loader.source.ClusterSource.ComponentSource;
import dev.panopticon.rules.internal.loader.source.ExtendedFile;
import dev.panopticon.rules.internal.mapping.MappingReader;
import dev.panopticon.rules.internal.yaml.Node;
import dev.panopticon.rules.internal.yaml.Node.Entry;
import dev.panopticon.rules.internal.yaml.Node.Mapping;
import dev.panopticon.rules.internal.yaml.Node.Scalar;
import dev.panopticon.rules.internal.yaml.Node.Sequence;
import dev.panopticon.rules.problem.Code;
import dev.panopticon.rules.problem.Place;
import dev.panopticon.rules.problem.Problems;
import dev.panopticon.rules.problem.Source;
import dev.panopticon.rules.problem.Suggestion;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The parameters of a cluster, with the values that each of its files may use. */
public final class ParameterScopes {
  private static final String PARAMETERS = "parameters";

  private final Problems problems;
  private final ParameterScope shared;

  /** The values of the parameters that the cluster file declares. */
  private final Map<String, Object> ofClusterFile;

  private final Map<String, OwnParameters> components;

  /** The parameters that have a value from the cluster file or the application. */
  private final Set<String> given;

  private ParameterScopes(
      Problems problems,
      ParameterScope shared,
      Map<String, Object> ofClusterFile,
      Map<String, OwnParameters> components,
      Set<String> given) {
    this.problems = problems;
    this.shared = shared;
    this.ofClusterFile = ofClusterFile;
    this.components = components;
    this.given = given;
  }

  /**
   * Computes the parameters that the files of a cluster share.
   *
   * @param given the values of the host application, as {@link ParameterValues#checked} returns
   *     them
   */
  public static ParameterScopes resolve(
      ClusterSource cluster, Map<String, Object> given, Problems problems) {
    Parameters parameters = new Parameters(problems);
    MappingReader root = new MappingReader(cluster.root(), problems);
    Optional<Mapping> own = root.map(PARAMETERS);
    own.ifPresent(map -> map.entries().values().forEach(entry -> give(entry, parameters)));
    given.forEach((name, value) -> parameters.give(name, ParameterValues.node(name, value)));
    Map<String, OwnParameters> components = new LinkedHashMap<>();
    Set<String> declared = new TreeSet<>();
    for (ComponentSource source : cluster.components().values()) {
      OwnParameters component =
          new OwnParameters(source.with(), declared(source, problems), parameters::isGiven);
      component.shared().forEach(parameters::declare);
      declared.addAll(component.names());
      components.put(source.id(), component);
    }
    own.filter(map -> cluster.isComplete())
        .ifPresent(map -> refuseUnused(cluster.root(), map, declared, problems));
    new ParameterReader(problems).read(own).forEach(parameters::declareUnlessKnown);
    refuseUnknown(given, parameters);
    Map<String, Object> values = parameters.resolve(Map.of());
    Map<String, Object> ofClusterFile = new HashMap<>(values);
    ofClusterFile.keySet().retainAll(own.map(map -> map.entries().keySet()).orElse(Set.of()));
    return new ParameterScopes(
        problems,
        new ParameterScope(values, values, parameters.places(), cluster.files()),
        Map.copyOf(ofClusterFile),
        components,
        values.keySet().stream().filter(parameters::isGiven).collect(Collectors.toSet()));
  }

  /**
   * Returns the parameters of a component file without a cluster: one that only a cluster can give
   * a value has a stand-in.
   */
  public static ParameterScope ofStandalone(
      ComponentSource component, Map<String, Object> given, Problems problems) {
    Parameters parameters = new Parameters(problems);
    given.forEach((name, value) -> parameters.give(name, ParameterValues.node(name, value)));
    component.with().forEach((name, entry) -> parameters.give(name, entry.value()));
    List<Parameter> declared = declared(component, problems);
    new OwnParameters(component.with(), declared, parameters::isGiven).refuseUnknown(problems);
    Map<String, Object> unknown = new HashMap<>();
    for (Parameter parameter : declared) {
      parameters.declare(parameter);
      if (parameter.byDefault().isEmpty() && !parameters.isGiven(parameter.name())) {
        unknown.put(parameter.name(), ParameterValues.standIn(parameter));
      }
    }
    refuseUnknown(given, parameters);
    Map<String, Object> values = parameters.resolve(unknown);
    return new ParameterScope(values, values, Map.of(), Set.of(component.map().place().source()));
  }

  /**
   * Returns the parameters of a component with another value of one of them, from which no other is
   * computed; or nothing if the component does not allow the value.
   */
  public static Optional<ParameterScope> with(
      String name, Scalar value, ComponentSource component, ParameterScope scope) {
    Problems problems = new Problems();
    ParameterValues values = new ParameterValues(problems, new ExpressionCompiler(problems));
    Optional<Mapping> declared = new MappingReader(component.map(), problems).map(PARAMETERS);
    Entry entry = declared.map(Mapping::entries).orElse(Map.of()).get(name);
    Mapping one =
        new Mapping(entry == null ? Map.of() : Map.of(name, entry), component.map().place());
    Parameter parameter =
        new ParameterReader(problems)
            .read(Optional.of(one)).stream()
                .findFirst()
                .orElseGet(() -> Parameter.number(name, value.place()));
    return values
        .read(parameter, value, scope.values())
        .filter(read -> !problems.hasErrors())
        .map(read -> scope.with(name, read));
  }

  private static void give(Entry entry, Parameters parameters) {
    Optional<Node> value =
        entry.value() instanceof Mapping declared
            ? declared.get("default")
            : Optional.of(entry.value());
    value.ifPresent(known -> parameters.give(entry.key().text(), known));
  }

  private static List<Parameter> declared(ComponentSource component, Problems problems) {
    // Several extended files may declare one name, and these declarations must agree.
    return Stream.concat(
            Stream.of(component.map()), component.bases().stream().map(ExtendedFile::keys))
        .map(keys -> new MappingReader(keys, problems).map(PARAMETERS))
        .flatMap(declared -> new ParameterReader(problems).read(declared).stream())
        .toList();
  }

  /**
   * Reports unused values in the cluster file that seem to be meant for a parameter of a component.
   * Other unused ones change no rating, and are left to the lint.
   */
  private static void refuseUnused(
      Mapping cluster, Mapping values, Set<String> declared, Problems problems) {
    Set<String> words = mentioned(cluster);
    for (Entry value : values.entries().values()) {
      String name = value.key().text();
      boolean isDeclared = value.value() instanceof Mapping || declared.contains(name);
      if (!isDeclared && !words.contains(name) && resembles(name, declared)) {
        problems.add(
            Code.UNKNOWN_PARAMETER,
            value.key().place(),
            "no file declares the parameter '%s'%s".formatted(name, Suggestion.of(name, declared)),
            Suggestion.notes(value.key().place(), name, declared));
      }
    }
  }

  private static boolean resembles(String name, Set<String> declared) {
    List<String> parts = List.of(name.toLowerCase(Locale.ROOT).split("_", -1));
    return Suggestion.nearest(name, declared).isPresent()
        || declared.stream()
            .flatMap(other -> Stream.of(other.split("_", -1)))
            .anyMatch(parts::contains);
  }

  /**
   * Returns the words of a cluster file that may name parameters: those of paths and ids do not.
   */
  private static Set<String> mentioned(Mapping cluster) {
    Set<String> words = new HashSet<>();
    cluster
        .without("cluster")
        .entries()
        .forEach(
            (key, entry) -> {
              if (key.equals("include")) {
                maps(entry.value())
                    .map(file -> file.without("file").without("as").without("bind"))
                    .forEach(file -> ParameterValues.addWords(file, words));
              } else if (key.equals("components") && entry.value() instanceof Mapping components) {
                components.entries().values().stream()
                    .flatMap(component -> maps(component.value()))
                    .map(component -> component.without("depends-on").without("members"))
                    .map(component -> component.without("extends").without("bind"))
                    .forEach(component -> ParameterValues.addWords(component, words));
              } else if (!ParameterValues.PROSE.contains(key)) {
                ParameterValues.addWords(entry.value(), words);
              }
            });
    return words;
  }

  /** Returns a map, or the maps in a list. */
  private static Stream<Mapping> maps(Node node) {
    Stream<Node> all = node instanceof Sequence list ? list.items().stream() : Stream.of(node);
    return all.filter(Mapping.class::isInstance).map(Mapping.class::cast);
  }

  private static void refuseUnknown(Map<String, Object> given, Parameters parameters) {
    given.forEach(
        (name, value) -> parameters.refuseUnknown(name, ParameterValues.place(name, value)));
  }

  /** Returns the parameters for the keys of the cluster itself, which may name all of them. */
  public ParameterScope shared() {
    return shared;
  }

  /** Returns the parameters that the cluster file declares. */
  public ParameterScope ofClusterFile() {
    return new ParameterScope(ofClusterFile, ofClusterFile, shared.places(), shared.clusterFiles());
  }

  /** Returns the parameters of a component, and reports those that its include gives in vain. */
  public ParameterScope of(ComponentSource component) {
    return of(Objects.requireNonNull(components.get(component.id())), problems);
  }

  /** Returns the parameters of a member of a family for which the files change some keys. */
  public ParameterScope ofChanged(ComponentSource member, Problems reported) {
    return of(
        new OwnParameters(member.with(), declared(member, reported), given::contains), reported);
  }

  private ParameterScope of(OwnParameters own, Problems reported) {
    Map<String, Object> declared = own.values(shared, reported);
    Map<String, Object> all = new HashMap<>(ofClusterFile);
    all.putAll(declared);
    return new ParameterScope(all, declared, own.places(shared.places()), shared.clusterFiles());
  }

  /**
   * The parameters of one component: those that its include gives {@code with} it, and the defaults
   * that are computed from these, are its own; it shares all others with the cluster.
   */
  private static final class OwnParameters {
    private final List<Parameter> declared;
    private final Map<String, Entry> with;
    private final Set<String> own = new LinkedHashSet<>();

    /**
     * Finds the parameters of a component's own.
     *
     * @param isGiven whether the cluster gives a parameter a value, so that its default is not used
     */
    OwnParameters(Map<String, Entry> with, List<Parameter> declared, Predicate<String> isGiven) {
      this.declared = declared;
      this.with = with;
      own.addAll(with.keySet());
      if (!own.isEmpty()) {
        grow(isGiven);
      }
    }

    private void grow(Predicate<String> isGiven) {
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

    /** Returns the names of all that the component declares. */
    Set<String> names() {
      Set<String> names = new LinkedHashSet<>();
      declared.forEach(parameter -> names.add(parameter.name()));
      return names;
    }

    /** Returns the declarations that are the cluster's. */
    List<Parameter> shared() {
      return declared.stream().filter(parameter -> !own.contains(parameter.name())).toList();
    }

    /**
     * Returns where the values of all parameters stand that the component declares.
     *
     * @param cluster where those of the cluster stand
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

    private void refuseUnknown(Problems problems) {
      Set<String> names = names();
      with.forEach(
          (name, entry) -> {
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

  /**
   * The parameters that the texts of a component may name, or those of the cluster file.
   *
   * @param values the values for texts in the cluster file, by name: a Double, a String, a List of
   *     String, a Duration
   * @param declared of these, the ones for texts in the component's own file
   * @param places where each value stands
   * @param clusterFiles the cluster file, and those that it extends
   */
  public record ParameterScope(
      Map<String, Object> values,
      Map<String, Object> declared,
      Map<String, Place> places,
      Set<Source> clusterFiles) {
    /** The parameter that holds the name of a member of a family. */
    public static final String NAME = "name";

    /** How a string refers to the name of a member. In a template, this is also its value. */
    public static final String NAME_REFERENCE = "${name}";

    /** Copies the maps. */
    public ParameterScope {
      values = Map.copyOf(values);
      declared = Map.copyOf(declared);
      places = Map.copyOf(places);
    }

    private ParameterScope with(String name, Object value) {
      Map<String, Object> otherValues = new HashMap<>(values);
      Map<String, Object> otherDeclared = new HashMap<>(declared);
      otherValues.replace(name, value);
      otherDeclared.replace(name, value);
      return new ParameterScope(otherValues, otherDeclared, places, clusterFiles);
    }

    /** Returns the parameters of a member: its name is one, and is inserted into the others. */
    public ParameterScope withName(String name) {
      return new ParameterScope(
          withName(name, values), withName(name, declared), places, clusterFiles);
    }

    private static Map<String, Object> withName(String name, Map<String, Object> parameters) {
      Map<String, Object> named = new HashMap<>(parameters);
      named.replaceAll((parameter, value) -> insert(name, value));
      named.put(NAME, name);
      return named;
    }

    private static Object insert(String name, Object value) {
      if (value instanceof List<?> list && !ParameterValues.isStandIn(list)) {
        return list.stream().map(item -> insert(name, item)).toList();
      }
      return value instanceof String text ? text.replace(NAME_REFERENCE, name) : value;
    }

    /** Returns the values of the parameters that are in scope at a place. */
    public Map<String, Object> at(Place place) {
      return clusterFiles.contains(place.source()) ? values : declared;
    }
  }
}
