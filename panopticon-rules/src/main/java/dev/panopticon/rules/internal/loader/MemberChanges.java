package dev.panopticon.rules.internal.loader;

import dev.panopticon.core.internal.text.Conventions;
import dev.panopticon.rules.internal.inventory.WorkloadName;
import dev.panopticon.rules.internal.loader.parameter.ParameterScope;
import dev.panopticon.rules.internal.loader.parameter.ParameterValues;
import dev.panopticon.rules.internal.loader.source.ClusterSource;
import dev.panopticon.rules.internal.loader.source.ClusterSource.ComponentSource;
import dev.panopticon.rules.internal.mapping.MappingReader;
import dev.panopticon.rules.internal.schema.Level;
import dev.panopticon.rules.internal.yaml.Node;
import dev.panopticon.rules.internal.yaml.Node.Entry;
import dev.panopticon.rules.internal.yaml.Node.Mapping;
import dev.panopticon.rules.internal.yaml.Node.Scalar;
import dev.panopticon.rules.problem.Code;
import dev.panopticon.rules.problem.Place;
import dev.panopticon.rules.problem.Problems;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What the rule files say about single members of families: components that cannot stand on their
 * own, and overrides of components or checks that are not written anywhere. These are taken out of
 * the cluster, and applied when the member is found.
 */
public final class MemberChanges {
  private static final String CHECKS = "checks";
  private static final String OVERRIDE = "override";
  private static final String DEPENDS_ON = "depends-on";

  private final Map<String, List<ComponentSource>> changes = new LinkedHashMap<>();
  private final Set<String> excluded = new HashSet<>();

  /** Those of the excluded ids that an override sets to null. */
  private final Set<String> removed = new HashSet<>();

  private final boolean hasWorkloads;
  private final ClusterSource rest;

  /** Splits a cluster. One without families stays as it is. */
  MemberChanges(ClusterSource cluster, Problems problems) {
    Map<String, Entry> overrides = new LinkedHashMap<>(cluster.root().section(OVERRIDE).entries());
    Map<String, ComponentSource> components = new LinkedHashMap<>(cluster.components());
    Set<String> families = new HashSet<>(components.keySet());
    families.removeIf(
        id -> !isFamily(Objects.requireNonNull(components.get(id)), overrides.get(id)));
    hasWorkloads = families.stream().map(components::get).anyMatch(WorkloadTemplate::isOne);
    Set<String> familyChecks = new HashSet<>();
    for (ComponentSource component : cluster.components().values()) {
      if (families.contains(component.id())) {
        familyChecks.addAll(component.map().section(CHECKS).keys());
        components.put(
            component.id(),
            withNameGiven(
                WorkloadTemplate.isOne(component) ? WorkloadStandIns.addTo(component) : component));
      } else if (!families.isEmpty() && !standsAlone(component)) {
        components.remove(component.id());
        add(component, problems);
        continue;
      }
      Extensions.refuseWithoutExtends(component.written(), problems);
    }
    Mapping root = cluster.root();
    if (!families.isEmpty() && !overrides.isEmpty()) {
      overrides.values().removeIf(entry -> take(entry, components, familyChecks, problems));
      Entry all = Objects.requireNonNull(root.entries().get(OVERRIDE));
      root = root.with(all.key(), new Mapping(overrides, all.value().place()));
    }
    rest = new ClusterSource(root, components, cluster.isComplete(), cluster.files());
  }

  private static boolean isFamily(ComponentSource component, @Nullable Entry override) {
    Mapping keys =
        override != null && override.value() instanceof Mapping changes
            ? component.map().overriddenBy(changes)
            : component.map();
    return keys.has(Family.EACH)
        && (override == null || !override.value().isNull())
        && !isDisabled(keys);
  }

  static boolean isDisabled(Mapping keys) {
    return CommonKeysReader.isUnmeasured(keys)
        || !new MappingReader(keys, new Problems()).flag("enabled", true);
  }

  /** A template may declare the parameter {@code name}, so that it can be used without a family. */
  private static ComponentSource withNameGiven(ComponentSource family) {
    Entry declared = family.map().section("parameters").entries().get(ParameterScope.NAME);
    if (declared == null) {
      return family;
    }
    Scalar value = new Scalar(ParameterScope.NAME_REFERENCE, false, declared.key().layout());
    return family.withValues(Map.of(ParameterScope.NAME, new Entry(declared.key(), value)));
  }

  /** Returns whether a component has its own checks, and needs nothing from a family. */
  private static boolean standsAlone(ComponentSource component) {
    Mapping keys = component.map();
    if (!component.bases().isEmpty()
        || Stream.of(Family.EACH, Family.CALLS, "members").anyMatch(keys::has)) {
      return true;
    }
    boolean hasJobs = keys.has("jobs");
    boolean areChecksComplete =
        keys.section(CHECKS).stream()
            .allMatch(check ->
                (hasJobs && UpChecks.isId(check.name()))
                    || (check.value() instanceof Mapping own && UpChecks.asks(own)));
    return (hasJobs || keys.has(CHECKS))
        && areChecksComplete
        && keys.get("with").isEmpty()
        && keys.get("bind").isEmpty()
        && (keys.section("parameters").has(ParameterScope.NAME)
            || keys.scalars().noneMatch(one -> one.text().contains(ParameterScope.NAME_REFERENCE)));
  }

  /** Keeps an override if it can only be meant for a member, and returns whether it did. */
  private boolean take(
      Entry override,
      Map<String, ComponentSource> written,
      Set<String> familyChecks,
      Problems problems) {
    String[] path = override.name().split("/", 2);
    Node value = override.value();
    ComponentSource component = written.get(path[0]);
    if (!Includes.isComponentId(path[0]) || !(value instanceof Mapping || value.isNull())) {
      return false;
    }
    if (path.length == 1 && value.isNull()) {
      excluded.add(path[0]);
      removed.add(path[0]);
      return component == null;
    }
    boolean isOfMember =
        component == null
            || (path.length == 2
                && familyChecks.contains(path[1])
                && component.map().get(Family.EACH).isEmpty()
                && !(UpChecks.isId(path[1]) && component.map().has("jobs"))
                && !component.map().section(CHECKS).has(path[1]));
    if (isOfMember) {
      Mapping keys =
          path.length == 1
              ? (Mapping) value
              : nest(CHECKS, nest(path[1], value, override), override);
      add(ComponentSource.of(path[0], keys, override.key().place(), Map.of(), Map.of()), problems);
    }
    return isOfMember;
  }

  private static Mapping nest(String key, Node value, Entry at) {
    Place place = at.key().place();
    return Mapping.empty(place).with(Scalar.of(key, place), value);
  }

  private void add(ComponentSource change, Problems problems) {
    for (String key : List.of(Family.EACH, Family.CALLS, Extensions.KEY, "members")) {
      if (change.map().has(key)) {
        problems.add(
            Code.UNKNOWN_NAME,
            change.place(),
            "there is no component '%s' to override, and a member of a family cannot be given '%s' here"
                .formatted(change.id(), key));
        return;
      }
    }
    Mapping where = change.map().section(WhereReader.KEY);
    boolean isLimited = hasWorkloads && !namespaces(change.map()).isEmpty();
    if (isDisabled(change.map()) && where.keys().size() > (isLimited ? 1 : 0)) {
      problems.add(
          Code.CONFLICT,
          change.map().keyPlace(WhereReader.KEY),
          hasWorkloads
              ? "only the names of namespaces can limit which '%s' is switched off; write `where: { namespace: NAME }`, or remove 'where'"
                  .formatted(change.id())
              : "all of '%s' would be switched off; remove 'where', or keep it enabled and list under 'where' what should be rated"
                  .formatted(change.id()));
    }
    changes.computeIfAbsent(change.id(), id -> new ArrayList<>()).add(change);
    if (isLimited) {
      return;
    }
    if (isDisabled(change.map())) {
      excluded.add(change.id());
    } else if (change.map().has("enabled")) {
      excluded.remove(change.id());
    }
  }

  /** Returns the namespaces that {@code where} lists by name. */
  private static List<String> namespaces(Mapping keys) {
    List<String> names =
        Conventions.NAMESPACE_LABELS.stream()
            .flatMap(label -> keys.section(WhereReader.KEY).get(label).stream())
            .flatMap(Node::scalars)
            .map(Scalar::text)
            .toList();
    return names.stream().anyMatch(name -> name.contains("${")) ? List.of() : names;
  }

  /** Returns whether an entry is meant for the workload of its name in a namespace. */
  public static boolean reaches(Mapping entry, String namespace) {
    List<String> listed = namespaces(entry);
    return listed.isEmpty() || listed.contains(namespace);
  }

  /**
   * Returns whether the files switch off a workload. The most specific entry decides.
   *
   * @param disabled the ids of the written components that are switched off
   */
  boolean excludes(WorkloadName name, Set<String> disabled) {
    boolean isOff = false;
    for (String id : List.of(name.id(), name.longId())) {
      ComponentSource written = rest.components().get(id);
      for (ComponentSource change : changes.getOrDefault(id, List.of())) {
        if (change.map().has("enabled") && reaches(change.map(), name.namespace())) {
          isOff = isDisabled(change.map());
        }
      }
      isOff |=
          removed.contains(id)
              || (written != null
                  && disabled.contains(id)
                  && reaches(written.map(), name.namespace()));
    }
    return isOff;
  }

  /** Returns the cluster without the changes to members. */
  ClusterSource rest() {
    return rest;
  }

  /** Returns the ids that have changes, except those of excluded members. */
  public List<String> ids() {
    return changes.keySet().stream().filter(id -> !isExcluded(id)).toList();
  }

  /** Returns the ids of what is switched off. A workload in one namespace is NAME-NAMESPACE. */
  Set<String> excluded() {
    Set<String> ids = new HashSet<>(excluded);
    changes.values().stream()
        .flatMap(List::stream)
        .filter(change -> isDisabled(change.map()))
        .forEach(
            change -> namespaces(change.map()).forEach(name -> ids.add(change.id() + "-" + name)));
    return ids;
  }

  /** Returns whether the files say anything about a member. */
  public boolean isChanged(String id) {
    return changes.containsKey(id);
  }

  /** Returns whether the files remove or disable the member with this id. */
  boolean isExcluded(String id) {
    return excluded.contains(id);
  }

  /** Returns the keys of a member: those of its family's template, with the changes applied. */
  ComponentSource apply(String id, ComponentSource template, Problems problems) {
    return applyAll(id, template, changes.getOrDefault(id, List.of()), problems);
  }

  /** Applies the changes to a member of a family that may be a workload too. */
  ComponentSource applyWhatFits(String id, ComponentSource template, Problems problems) {
    return applyFitted(
        id,
        changes.getOrDefault(id, List.of()).stream().filter(change -> !isDisabled(change.map())),
        template,
        problems);
  }

  /** Applies the changes under several names that are meant for a namespace. */
  public ComponentSource applyToWorkload(
      String id,
      List<String> names,
      String namespace,
      ComponentSource template,
      Problems problems) {
    return applyFitted(
        id,
        names.stream()
            .flatMap(name -> changes.getOrDefault(name, List.of()).stream())
            .filter(change -> reaches(change.map(), namespace))
            .map(MemberChanges::withoutNamespaces),
        template,
        problems);
  }

  /** A workload reads the series of its own namespace. */
  private static ComponentSource withoutNamespaces(ComponentSource change) {
    return namespaces(change.map()).isEmpty()
        ? change
        : change.withMap(
            retain(
                change.map(),
                WhereReader.KEY,
                label -> !Conventions.NAMESPACE_LABELS.contains(label.name())));
  }

  /**
   * A workload gets another template when its metrics change, so parameters and checks that this
   * one lacks are skipped.
   */
  private ComponentSource applyFitted(
      String id, Stream<ComponentSource> own, ComponentSource template, Problems problems) {
    return applyAll(
        id, template, own.map(change -> fitted(change, template.map())).toList(), problems);
  }

  private static ComponentSource fitted(ComponentSource change, Mapping template) {
    Mapping keys = change.map();
    keys = retain(keys, "with", entry -> template.section("parameters").has(entry.name()));
    keys = retain(keys, "bind", entry -> template.section("roles").has(entry.name()));
    keys =
        retain(
            keys,
            CHECKS,
            entry ->
                template.section(CHECKS).has(entry.name())
                    || (entry.value() instanceof Mapping own && UpChecks.asks(own)));
    return change.withMap(keys);
  }

  private static Mapping retain(Mapping keys, String section, Predicate<Entry> isKept) {
    Map<String, Entry> kept = new LinkedHashMap<>(keys.section(section).entries());
    return kept.values().removeIf(isKept.negate())
        ? keys.with(
            Scalar.of(section, keys.keyPlace(section)),
            new Mapping(kept, keys.section(section).place()))
        : keys;
  }

  private ComponentSource applyAll(
      String id, ComponentSource template, List<ComponentSource> own, Problems problems) {
    Mapping keys = template.map().without(Family.EACH).without(Family.CALLS);
    if (keys.section(DEPENDS_ON).has(id) && !keys.section("roles").has(id)) {
      Entry edges = Objects.requireNonNull(keys.entries().get(DEPENDS_ON));
      keys = keys.with(edges.key(), ((Mapping) edges.value()).without(id));
    }
    ComponentSource member =
        new ComponentSource(
            id,
            keys,
            template.written(),
            template.place(),
            template.with(),
            template.bind(),
            template.bases(),
            template.ambiguous());
    for (ComponentSource change : own) {
      member = applyOne(change, member, problems);
    }
    return member;
  }

  private ComponentSource applyOne(
      ComponentSource change, ComponentSource member, Problems problems) {
    MappingReader fields = new MappingReader(change.map(), problems);
    Map<String, Entry> values = new HashMap<>(change.with());
    fields.map("with").ifPresent(with -> values.putAll(with.entries()));
    // A parameter that one member changes must not change for the others.
    for (Entry parameter : change.map().section("parameters")) {
      Optional<Node> value = ParameterValues.declaredValue(parameter.value());
      value.ifPresent(
          node -> values.putIfAbsent(parameter.name(), new Entry(parameter.key(), node)));
    }
    Map<String, Entry> bind = new HashMap<>(member.bind());
    bind.putAll(change.bind());
    bind.putAll(Includes.bind(fields, problems));
    // A dependency must not get lost because the template has an unbound role of that name.
    for (Entry edge : change.map().section(DEPENDS_ON)) {
      if (member.map().section("roles").has(edge.name())) {
        bind.putIfAbsent(edge.name(), new Entry(edge.key(), edge.key()));
      }
    }
    Mapping keys = new UpChecks(rest.root().get("by"), problems).expand(change);
    for (String key : Level.OF_FILES) {
      keys = keys.without(key);
    }
    keys = new UnknownChecks("the family has", problems).remove(keys, member.map());
    return Overrides.change(member, keys, problems).withValues(values).withBind(bind);
  }

  /** Returns the ids of the members that are left out for lack of metrics. */
  List<String> unmeasured() {
    return changes.values().stream()
        .flatMap(List::stream)
        .filter(change -> isExcluded(change.id()) && CommonKeysReader.isUnmeasured(change.map()))
        .map(ComponentSource::id)
        .toList();
  }
}
