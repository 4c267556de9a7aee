package dev.panopticon.rules.internal.loader.source;

import dev.panopticon.rules.internal.yaml.Node.Entry;
import dev.panopticon.rules.internal.yaml.Node.Mapping;
import dev.panopticon.rules.problem.Place;
import dev.panopticon.rules.problem.Source;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The keys of a cluster file and of its components, before they are understood.
 *
 * @param root the cluster file
 * @param components the components by id, in their order
 * @param isComplete whether all includes could be read; if not, a missing name says nothing new
 * @param files the cluster file, and the cluster files that it extends
 */
public record ClusterSource(
    Mapping root, Map<String, ComponentSource> components, boolean isComplete, Set<Source> files) {
  /** Copies the components and keeps their order. */
  public ClusterSource {
    components = Collections.unmodifiableMap(new LinkedHashMap<>(components));
  }

  /** Returns this cluster with other components. */
  public ClusterSource withComponents(Map<String, ComponentSource> changed) {
    return new ClusterSource(root, changed, isComplete, files);
  }

  /** Returns this cluster with other keys of its file. */
  public ClusterSource withRoot(Mapping changed) {
    return new ClusterSource(changed, components, isComplete, files);
  }

  /**
   * The keys of one component.
   *
   * @param id its id in the cluster
   * @param map its keys, with all overrides
   * @param written its keys as its own file has them
   * @param place where the cluster file names it
   * @param with the parameters that its include gives it
   * @param bind the components that stand for its roles
   * @param bases the files that it extends, whose checks are already part of {@code map}
   * @param ambiguous the overrides of its checks that releases read differently
   */
  public record ComponentSource(
      String id,
      Mapping map,
      Mapping written,
      Place place,
      Map<String, Entry> with,
      Map<String, Entry> bind,
      List<ExtendedFile> bases,
      List<AmbiguousOverride> ambiguous) {
    /** Copies the collections. */
    public ComponentSource {
      with = Map.copyOf(with);
      bind = Map.copyOf(bind);
      bases = List.copyOf(bases);
      ambiguous = List.copyOf(ambiguous);
    }

    /** Returns a component that nothing overrides. */
    public static ComponentSource of(
        String id, Mapping written, Place place, Map<String, Entry> with, Map<String, Entry> bind) {
      return new ComponentSource(id, written, written, place, with, bind, List.of(), List.of());
    }

    /** Returns this component with other keys. */
    public ComponentSource withMap(Mapping changed) {
      return new ComponentSource(id, changed, written, place, with, bind, bases, ambiguous);
    }

    /** Returns this component with further values for its parameters, which replace its own. */
    public ComponentSource withValues(Map<String, Entry> further) {
      Map<String, Entry> all = new LinkedHashMap<>(with);
      all.putAll(further);
      return new ComponentSource(id, map, written, place, all, bind, bases, ambiguous);
    }

    /** Returns this component with other components for its roles. */
    public ComponentSource withBind(Map<String, Entry> changed) {
      return new ComponentSource(id, map, written, place, with, changed, bases, ambiguous);
    }

    /** Returns this component with other keys for the files that it extends. */
    public ComponentSource withBases(List<ExtendedFile> changed) {
      return new ComponentSource(id, map, written, place, with, bind, changed, ambiguous);
    }

    /** Returns this component with further ambiguous overrides. */
    public ComponentSource withAmbiguous(List<AmbiguousOverride> further) {
      List<AmbiguousOverride> all = Stream.concat(ambiguous.stream(), further.stream()).toList();
      return new ComponentSource(id, map, written, place, with, bind, bases, all);
    }

    /** Returns the keys that a check inherits from: those of its file, or else the component's. */
    public Mapping keysAround(String check) {
      return bases.stream()
          .filter(base -> base.checks().contains(check))
          .map(ExtendedFile::keys)
          .findFirst()
          .orElse(map);
    }
  }
}
