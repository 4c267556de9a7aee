package dev.panopticon.rules.internal.loader;

import dev.panopticon.rules.internal.loader.source.ClusterSource.ComponentSource;
import dev.panopticon.rules.internal.loader.source.PackHeader;
import dev.panopticon.rules.internal.loader.source.SourceFiles;
import dev.panopticon.rules.internal.mapping.MappingReader;
import dev.panopticon.rules.internal.schema.Level;
import dev.panopticon.rules.internal.yaml.Node;
import dev.panopticon.rules.internal.yaml.Node.Entry;
import dev.panopticon.rules.internal.yaml.Node.Mapping;
import dev.panopticon.rules.internal.yaml.Node.Scalar;
import dev.panopticon.rules.problem.Code;
import dev.panopticon.rules.problem.Place;
import dev.panopticon.rules.problem.Problems;
import dev.panopticon.rules.problem.Source;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Resolves {@code extends}: opens the listed files, merges them, and applies the component's own
 * keys as an override.
 */
public record Extensions(SourceFiles files, Optional<Node> clusterBy, Problems problems) {
  static final String KEY = "extends";
  static final int MAX_DEPTH = 10;
  static final int MAX_FILES = 100;

  /** Packs were released without these bases, so their copies may lack them. */
  private static final Set<String> BASES =
      Set.of("service.yaml", "kubernetes-deployments.yaml", "kubernetes-pod-reasons.yaml");

  /**
   * Returns the keys of a pack with those that it inherits, but without the parameters that it sets
   * itself. It is empty if a file cannot be used.
   */
  public static Optional<Mapping> ofPack(String file, Problems problems) {
    Extensions extensions =
        new Extensions(new SourceFiles(Path.of(""), problems), Optional.empty(), problems);
    return extensions
        .files
        .include(file, Place.whole(Source.of(file, "")))
        .map(keys ->
            ComponentSource.of(keys.text("component"), keys, keys.place(), Map.of(), Map.of()))
        .flatMap(pack -> extensions.resolve(pack, file))
        .map(pack -> {
          Mapping open = pack.map().section("parameters");
          for (String name : pack.with().keySet()) {
            open = open.without(name);
          }
          return pack.map().with(Scalar.of("parameters", open.place()), open);
        });
  }

  /**
   * Returns a component that no file has, with the packs that it extends. It is empty if one of
   * them cannot be used.
   *
   * @param keys maps, lists and strings
   * @param defaults the keys that components inherit from the cluster
   */
  public static Optional<ComponentSource> ofKeys(String id, Map<String, ?> keys, Mapping defaults) {
    Problems problems = new Problems();
    Place place = Place.whole(Source.of(id, ""));
    return new Extensions(SourceFiles.ofText(problems), defaults.get("by"), problems)
        .resolve(
            ComponentSource.of(id, WorkloadStandIns.keys(keys, place), place, Map.of(), Map.of()),
            "")
        .map(one -> one.withMap(new UpChecks(defaults.get("by"), problems).expand(one)))
        .filter(any -> !problems.hasErrors());
  }

  /**
   * Returns the component with the content of all files that it extends, or empty if one of them
   * cannot be used.
   *
   * @param file the name by which the component's file is included, or an empty string if that is
   *     the root file
   */
  Optional<ComponentSource> resolve(ComponentSource component, String file) {
    return resolve(component, file, List.of(component.map().place().source()));
  }

  private Optional<ComponentSource> resolve(
      ComponentSource component, String file, List<Source> chain) {
    MappingReader fields = new MappingReader(component.map(), problems);
    checkAdaptable(fields);
    if (fields.isMissing(KEY, Level.COMPONENT)) {
      if (chain.size() > 1) { // a component of the cluster may turn out to be a member
        refuseWithoutExtends(component.map(), problems);
      }
      return Optional.of(component);
    }
    if (!fields.has(KEY)) {
      fields.allowing(Level.COMPONENT); // reports the misspelt key
      return Optional.empty();
    }
    List<Scalar> names = fields.someScalars(KEY);
    List<ComponentSource> bases = new ArrayList<>();
    Set<Source> listed = new HashSet<>();
    int count = 0;
    for (Scalar name : names) {
      Optional<ComponentSource> base = open(name, locate(name, file, component), chain);
      if (base.isPresent() && !listed.add(base.get().map().place().source())) {
        problems.add(
            Code.DUPLICATE_ID,
            name.place(),
            "'%s' is listed twice; remove one".formatted(name.text().strip()));
      } else if (base.isPresent()) {
        bases.add(base.get());
        count += 1 + base.get().bases().size();
      }
      if (count > MAX_FILES) {
        problems.end(name.place(), "a component extends at most %d files".formatted(MAX_FILES));
      }
    }
    return bases.isEmpty() || bases.size() < names.size()
        ? Optional.empty()
        : Optional.of(extend(component, bases, fields));
  }

  private static void checkAdaptable(MappingReader fields) {
    String key = PackHeader.ADAPTABLE;
    if (fields.has(key) && PackHeader.at(fields.keyPlace(key)).id().isEmpty()) {
      fields.report(
          Code.CONFLICT,
          key,
          "'%s' is for a component file; write it below 'component' there, or remove it"
              .formatted(key));
    } else {
      fields.flag(key, false); // only reports errors
    }
  }

  /** Reports the keys of a component that have no effect without {@code extends}. */
  static void refuseWithoutExtends(Mapping keys, Problems problems) {
    MappingReader fields = new MappingReader(keys, problems);
    for (String key : List.of("with", "bind")) {
      if (fields.has(key) && fields.isMissing(KEY, Level.COMPONENT)) {
        fields.report(
            Code.CONFLICT,
            key,
            "'%s' of a component needs 'extends'; for an included file, write it in the include"
                .formatted(key));
      }
    }
  }

  private String locate(Scalar name, String from, ComponentSource extending) {
    String base = name.text().strip();
    String file = SourceFiles.beside(from, base);
    boolean isBaseOfPack = extending.map().has("component") && BASES.contains(base);
    return isBaseOfPack && files.lacks(file) ? "classpath:" + base : file;
  }

  private Optional<ComponentSource> open(Scalar name, String file, List<Source> chain) {
    if (chain.size() > MAX_DEPTH) {
      problems.end(name.place(), "'extends' is nested at most %d files deep".formatted(MAX_DEPTH));
    }

    Optional<Mapping> keys = Includes.componentFile(files, file, name.place(), problems);
    if (keys.isEmpty()) {
      return Optional.empty();
    }
    Source source = keys.get().place().source();
    List<Source> longer = Stream.concat(chain.stream(), Stream.of(source)).toList();
    if (chain.contains(source)) {
      problems.add(
          Code.CYCLE,
          name.place(),
          longer.stream()
              .skip(chain.indexOf(source))
              .map(Source::name)
              .collect(Collectors.joining(" -> ", "circular 'extends': ", "")));
      return Optional.empty();
    }
    MappingReader fields = new MappingReader(keys.get(), problems).allowing(Level.COMPONENT);
    return fields
        .scalar("component")
        .filter(id -> Includes.isComponentId(id.text().strip(), id.place(), problems))
        .map(id ->
            ComponentSource.of(id.text().strip(), keys.get(), name.place(), Map.of(), Map.of()))
        .flatMap(base -> resolve(base, file, longer));
  }

  /** The title of a pack for any service, such as "HTTP service", would not tell them apart. */
  private static boolean isUntitledService(ComponentSource component, Mapping keys) {
    return !component.map().has("component")
        && !keys.has(Family.EACH)
        && keys.section("init").text("kind").equals("service")
        && keys.has("title")
        && component.map().get("title").isEmpty()
        && keys.section("init").keyPlace("kind").source().equals(keys.keyPlace("title").source());
  }

  private ComponentSource extend(
      ComponentSource component, List<ComponentSource> bases, MappingReader fields) {
    Optional<Entry> where =
        fields.map(WhereReader.KEY).map(labels -> component.map().entries().get(WhereReader.KEY));
    ComponentSource merged = new FileMerger(component, clusterBy, problems).merge(bases, where);
    Mapping changes =
        new UnknownChecks("the extended files have", problems)
            .remove(component.map().without(WhereReader.KEY), merged.map());
    ComponentSource changed = Overrides.change(merged, changes, problems);
    Map<String, Entry> with = new LinkedHashMap<>(merged.with());
    fields.map("with").ifPresent(values -> with.putAll(values.entries()));
    with.putAll(component.with());
    Map<String, Entry> bind = new LinkedHashMap<>(merged.bind());
    bind.putAll(Includes.bind(fields, problems));
    bind.putAll(component.bind());
    Mapping keys = ReleasedChecks.adopt(changed.map(), component.map());
    if (isUntitledService(component, keys)) {
      keys =
          keys.with(
              Scalar.of("title", component.place()), Scalar.of(component.id(), component.place()));
    }
    return ComponentSource.of(component.id(), keys, component.place(), with, bind)
        .withBases(changed.bases())
        .withAmbiguous(changed.ambiguous());
  }
}
