package dev.panopticon.rules.internal.loader;

import dev.panopticon.rules.internal.loader.LoadedCluster.LoadedComponent;
import dev.panopticon.rules.internal.loader.parameter.ParameterScope;
import dev.panopticon.rules.internal.loader.parameter.ParameterScopes;
import dev.panopticon.rules.internal.loader.parameter.ParameterValues;
import dev.panopticon.rules.internal.loader.source.ClusterSource.ComponentSource;
import dev.panopticon.rules.internal.loader.source.RuleFileKind;
import dev.panopticon.rules.internal.loader.source.SourceFiles;
import dev.panopticon.rules.internal.mapping.MappingReader;
import dev.panopticon.rules.internal.schema.Level;
import dev.panopticon.rules.internal.yaml.Node;
import dev.panopticon.rules.internal.yaml.Node.Entry;
import dev.panopticon.rules.internal.yaml.Node.Mapping;
import dev.panopticon.rules.internal.yaml.Node.Scalar;
import dev.panopticon.rules.problem.Code;
import dev.panopticon.rules.problem.Problems;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A component file without a cluster. Only a cluster can tell the values of some parameters, the
 * expected voters and the components behind roles, so none of that is missing here.
 */
record StandaloneComponent(Problems problems) {

  /**
   * Returns a component file as a cluster file that includes it and says no more; any other file is
   * returned as it is.
   */
  static Mapping asCluster(Path file, Mapping keys) {
    RuleFileKind kind = RuleFileKind.ofKeys(keys.keys());
    Entry id = keys.entries().get(kind.id());
    Path name = file.getFileName();
    if (kind != RuleFileKind.COMPONENT || id == null || name == null) {
      return keys;
    }
    Map<String, Entry> cluster = new LinkedHashMap<>();
    Entry version = keys.entries().get("panopticon");
    if (version != null) {
      cluster.put("panopticon", version);
    }
    put(cluster, "cluster", id.value(), id);
    put(cluster, "include", Scalar.of(name.toString(), keys.place()), id);
    return new Mapping(cluster, keys.place());
  }

  /** Like {@link #asCluster}, for keys that are in no file and so cannot be included. */
  static Mapping asClusterHolding(Mapping keys) {
    Entry id = keys.entries().get("component");
    if (id == null || keys.has("cluster") || !(id.value() instanceof Scalar name)) {
      return keys;
    }
    Map<String, Entry> cluster =
        new LinkedHashMap<>(asCluster(Path.of("text"), keys).without("include").entries());
    put(cluster, "components", Mapping.empty(keys.place()).with(name, keys), id);
    return new Mapping(cluster, keys.place());
  }

  private static void put(Map<String, Entry> cluster, String key, Node value, Entry at) {
    cluster.put(key, new Entry(Scalar.of(key, at.key().place()), value));
  }

  /** Reports what is wrong in a component file, whatever cluster includes it. */
  void check(Path file, Map<String, ?> given) {
    Map<String, Object> values = ParameterValues.checked(given);
    SourceFiles files = new SourceFiles(file, problems);
    try {
      files.open(file).ifPresent(keys -> check(keys, values, files));
    } catch (Problems.Ended limitExceeded) {
      return; // the exceeded limit has been reported
    }
  }

  private void check(Mapping keys, Map<String, Object> given, SourceFiles files) {
    MappingReader fields = new MappingReader(keys, problems);
    fields.requireFormat();
    if (fields.isMissing("component", Level.COMPONENT)) {
      problems.add(Code.MISSING_KEY, fields.place(), Includes.COMPONENT_ID);
    }
    Optional<Scalar> id = fields.scalar("component");
    String name =
        id.filter(text -> Includes.isComponentId(text.text().strip(), text.place(), problems))
            .map(text -> text.text().strip())
            .orElse("component");
    Extensions.refuseWithoutExtends(keys, problems);
    new Extensions(files, Optional.empty(), problems)
        .resolve(ComponentSource.of(name, keys, keys.place(), Map.of(), Map.of()), "")
        .ifPresent(component -> check(component, given, files));
  }

  private void check(ComponentSource component, Map<String, Object> given, SourceFiles files) {
    ComponentSource source =
        component
            .withMap(new UpChecks(Optional.empty(), problems).expand(component))
            .withBind(everyRole(component));
    ParameterScope declared = ParameterScopes.ofStandalone(source, given, problems);
    boolean isFamily = source.map().has(Family.EACH);
    ParameterScope parameters =
        isFamily ? declared.withName(ParameterScope.NAME_REFERENCE) : declared;
    Context context = new Context(problems, parameters, files.budget()).withUnknownVoters();
    Dependencies dependencies = new Dependencies(problems);
    Mapping noDefaults = Mapping.empty(source.place());
    ComponentReader reader = new ComponentReader(source, noDefaults, context, dependencies);
    LoadedComponent loaded =
        new LoadedComponent(reader.read(), source, parameters, reader.checks());
    var _ = reader.family(loaded);
    dependencies.check(Set.of(source.id()), Set.of(), /* isComplete= */ false);
    if (!problems.hasErrors() && !source.map().section("suppress").has(Code.INEFFECTIVE_KEY.id())) {
      TransientNames.reportUnread(
          loaded, (place, message) -> problems.add(Code.INEFFECTIVE_KEY, place, message));
    }
  }

  /** Returns each role as the component that stands for it. */
  private static Map<String, Entry> everyRole(ComponentSource component) {
    Map<String, Entry> bound = new LinkedHashMap<>(component.bind());
    for (Entry role : component.map().section("roles")) {
      bound.putIfAbsent(role.name(), new Entry(role.key(), role.key()));
    }
    return bound;
  }
}
