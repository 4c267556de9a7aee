package dev.panopticon.rules.internal.loader.parameter;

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
import dev.panopticon.rules.problem.Problems;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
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
    Mapping own = root.section(PARAMETERS);
    own.forEach(entry -> give(entry, parameters));
    given.forEach((name, value) -> parameters.give(name, ParameterValues.node(name, value)));
    Map<String, OwnParameters> components = new LinkedHashMap<>();
    Set<String> declared = new TreeSet<>();
    for (ComponentSource source : cluster.components().values()) {
      OwnParameters component = own(source, parameters::isGiven, problems);
      component.shared().forEach(parameters::declare);
      declared.addAll(component.names());
      components.put(source.id(), component);
    }
    if (cluster.isComplete()) {
      UnusedParameters.refuse(cluster.root(), own, declared, problems);
    }
    new ParameterReader(problems).read(own).forEach(parameters::declareUnlessKnown);
    refuseUnknown(given, parameters);
    Map<String, Object> values = parameters.resolve(Map.of());
    Map<String, Object> ofClusterFile = new HashMap<>(values);
    ofClusterFile.keySet().retainAll(own.keys());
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
    OwnParameters own = own(component, given::containsKey, problems);
    own.with().forEach((name, entry) -> parameters.give(name, entry.value()));
    List<Parameter> declared = declared(component, problems);
    own.refuseUnknown(problems);
    Map<String, Object> unknown = new HashMap<>();
    for (Parameter parameter : declared) {
      parameters.declare(parameter);
      if (parameter.byDefault().isEmpty() && !parameters.isGiven(parameter.name())) {
        unknown.put(parameter.name(), ParameterValues.standIn(parameter));
      }
    }
    refuseUnknown(given, parameters);
    Map<String, Object> values = parameters.resolve(unknown);
    ParameterScope all = new ParameterScope(values, values, Map.of(), Set.of());
    return new ParameterScope(
        values, values, Map.of(), Set.of(), ofExtended(component, own, all, problems));
  }

  /**
   * Returns the parameters of a component with another value of one of them, from which no other is
   * computed; or nothing if the component does not allow the value.
   */
  public static Optional<ParameterScope> with(
      String name, Scalar value, ComponentSource component, ParameterScope scope) {
    Problems problems = new Problems();
    ParameterValues values = new ParameterValues(problems, new ExpressionCompiler(problems));
    Entry entry = component.map().section(PARAMETERS).entries().get(name);
    Mapping one =
        new Mapping(entry == null ? Map.of() : Map.of(name, entry), component.map().place());
    Parameter parameter =
        new ParameterReader(problems)
            .read(one).stream().findFirst().orElseGet(() -> Parameter.number(name, value.place()));
    return values
        .read(parameter, value, scope.values())
        .filter(read -> !problems.hasErrors())
        .map(read -> scope.with(name, read));
  }

  private static void give(Entry entry, Parameters parameters) {
    Optional<Node> value = ParameterValues.declaredValue(entry.value());
    value.ifPresent(known -> parameters.give(entry.name(), known));
  }

  private static List<Parameter> declared(ComponentSource component, Problems problems) {
    // Several extended files may declare one name, and these declarations must agree.
    return Stream.concat(
            Stream.of(component.map()), component.bases().stream().map(ExtendedFile::keys))
        .map(keys -> new MappingReader(keys, problems).section(PARAMETERS))
        .flatMap(declared -> new ParameterReader(problems).read(declared).stream())
        .toList();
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
    return of(component, Objects.requireNonNull(components.get(component.id())), problems);
  }

  /** Returns the parameters of a member of a family for which the files change some keys. */
  public ParameterScope ofChanged(ComponentSource member, Problems reported) {
    return of(member, own(member, given::contains, reported), reported);
  }

  /**
   * Returns the parameters of a component that was added after loading. Those that no file of the
   * cluster declares have their defaults.
   */
  public ParameterScope ofAdded(ComponentSource added, Problems reported) {
    List<Parameter> declared = declared(added, reported);
    Map<String, Entry> with = new HashMap<>(added.with());
    for (Parameter parameter : declared) {
      parameter
          .byDefault()
          .filter(any -> !shared.values().containsKey(parameter.name()))
          .map(value -> new Entry(Scalar.of(parameter.name(), parameter.place()), value))
          .ifPresent(entry -> with.putIfAbsent(parameter.name(), entry));
    }
    return of(added, new OwnParameters(with, declared, given::contains), reported);
  }

  private ParameterScope of(ComponentSource component, OwnParameters own, Problems reported) {
    Map<String, Object> declared = own.values(shared, reported);
    Map<String, Object> all = new HashMap<>(ofClusterFile);
    all.putAll(declared);
    ofClusterFile.forEach((name, value) -> {
      if (isRenamed(name, component)) {
        all.put(name, value);
      }
    });
    return new ParameterScope(
        all,
        declared,
        own.places(shared.places()),
        shared.clusterFiles(),
        ofExtended(component, own, shared, reported));
  }

  /** Returns whether a pack offers a parameter of the file that it extends under another name. */
  private boolean isRenamed(String name, ComponentSource component) {
    Entry passed = component.with().get(name);
    return passed != null
        && !shared.clusterFiles().contains(passed.key().place().source())
        && ParameterValues.mentionsAny(passed.value(), component.map().section(PARAMETERS).keys());
  }

  /**
   * A parameter that would have no value at all takes the one that a pack passes under its name.
   */
  private static OwnParameters own(
      ComponentSource component, Predicate<String> isGiven, Problems problems) {
    List<Parameter> declared = declared(component, problems);
    Map<String, Entry> with = new HashMap<>(component.with());
    for (Parameter parameter : declared) {
      if (parameter.byDefault().isEmpty() && !isGiven.test(parameter.name())) {
        component.bases().stream()
            .flatMap(file -> Stream.ofNullable(file.passed().values().get(parameter.name())))
            .forEach(passed -> with.putIfAbsent(parameter.name(), passed));
      }
    }
    return new OwnParameters(with, declared, isGiven);
  }

  private static List<ParameterScope.Extended> ofExtended(
      ComponentSource component, OwnParameters own, ParameterScope shared, Problems problems) {
    if (component.bases().stream().allMatch(file -> file.passed().values().isEmpty())) {
      return List.of();
    }
    return component.bases().stream()
        .map(file ->
            new ParameterScope.Extended(file, own.within(file, problems).values(shared, problems)))
        .toList();
  }
}
