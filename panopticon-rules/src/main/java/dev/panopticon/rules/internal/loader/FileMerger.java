package dev.panopticon.rules.internal.loader;

import dev.panopticon.rules.internal.loader.source.ClusterSource.ComponentSource;
import dev.panopticon.rules.internal.loader.source.ExtendedFile;
import dev.panopticon.rules.internal.mapping.MappingReader;
import dev.panopticon.rules.internal.yaml.Node;
import dev.panopticon.rules.internal.yaml.Node.Entry;
import dev.panopticon.rules.internal.yaml.Node.Mapping;
import dev.panopticon.rules.internal.yaml.Node.Scalar;
import dev.panopticon.rules.problem.Code;
import dev.panopticon.rules.problem.Notes;
import dev.panopticon.rules.problem.Problems;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Merges the files that one component extends into a single map of keys. Used once. */
final class FileMerger {
  private static final String CHECKS = "checks";
  private static final String JOBS = "jobs";
  private static final String ROLES = "roles";
  private static final String DEPENDS_ON = "depends-on";

  /** The keys that are taken from the first file that has them. */
  private static final List<String> SINGLE =
      List.of(
          "title",
          "description",
          "runbook",
          "group",
          Stacks.KEY,
          BackendChecks.BEHIND,
          "needs",
          "members",
          "combine",
          Family.EACH,
          Family.CALLS);

  /** The maps that get the entries of all files. The first entry of a name is used. */
  private static final List<String> UNITED =
      List.of("links", "labels", "suppress", "parameters", "changes", ReasonReader.KEY);

  private final ComponentSource component;
  private final UpChecks upChecks;
  private final Problems problems;
  private final Map<String, Entry> keys = new LinkedHashMap<>();
  private final List<ExtendedFile> files = new ArrayList<>();

  /** The place of each check id that is taken, including those that {@code jobs} will add. */
  private final Map<String, Scalar> taken = new HashMap<>();

  FileMerger(ComponentSource component, Optional<Node> clusterBy, Problems problems) {
    this.component = component;
    this.upChecks = new UpChecks(clusterBy, problems);
    this.problems = problems;
  }

  /**
   * Returns the merged files, without the component's own keys.
   *
   * @param where the component's labels, which each file inherits as it would from an include
   */
  ComponentSource merge(List<ComponentSource> bases, Optional<Entry> where) {
    Map<String, Entry> with = new HashMap<>();
    Map<String, Entry> bind = new HashMap<>();
    // Checks that the component adds inherit from the first file, as they would in an override.
    ComponentReader.INHERITED.forEach(key -> take(key, bases.get(0).map()));
    take(ExceptReader.KEY, bases.get(0).map());
    take(WhereReader.KEY, WhereReader.inherit(bases.get(0).map(), where));
    for (ComponentSource pack : bases) {
      PassedParameters passed = PassedParameters.of(pack, bases, component);
      ComponentSource base = passed.shared();
      MappingReader fields = new MappingReader(base.map(), problems);
      SINGLE.forEach(key -> take(key, base.map()));
      UNITED.forEach(key -> fields.map(key).ifPresent(map -> unite(key, base, map.entries())));
      backends(base, fields);
      if (fields.flag("machines", false)) {
        take("machines", base.map());
      }
      dependencies(base, bases);
      checks(base, where, passed.own());
      base.with().forEach(with::putIfAbsent);
      base.bind().forEach(bind::putIfAbsent);
    }
    hints(bases);
    // The limit of one file must not soften the faults that another file finds.
    for (String limit : List.of("at-most", "pages")) {
      if (bases.stream().map(base -> base.map().text(limit)).distinct().count() == 1) {
        take(limit, bases.get(0).map());
      }
    }
    Mapping merged = new Mapping(keys, component.map().place());
    return ComponentSource.of(component.id(), merged, component.place(), with, bind)
        .withBases(files)
        .withAmbiguous(bases.stream().flatMap(base -> base.ambiguous().stream()).toList());
  }

  /**
   * A file that only says that it is a platform yields to one with other hints, such as that of a
   * store.
   */
  private void hints(List<ComponentSource> bases) {
    for (ComponentSource base : bases) {
      Mapping hints = base.map().section("init");
      if (hints.keys().size() != 1 || !hints.text("kind").equals("platform")) {
        take("init", base.map());
      }
    }
    bases.forEach(base -> take("init", base.map()));
  }

  /** The trends of a proxy add to its checks by backend. */
  private void backends(ComponentSource base, MappingReader fields) {
    String key = BackendChecks.BACKENDS;
    Mapping earlier = new Mapping(merged(key), base.place());
    put(key, base, fields.section(key).overriddenBy(earlier).entries());
  }

  private void take(String key, Mapping from) {
    Entry entry = from.entries().get(key);
    if (entry != null) {
      keys.putIfAbsent(key, entry);
    }
  }

  private Map<String, Entry> merged(String key) {
    Entry entry = keys.get(key);
    return entry != null && entry.value() instanceof Mapping map ? map.entries() : Map.of();
  }

  private void unite(String key, ComponentSource base, Map<String, Entry> more) {
    Map<String, Entry> all = new LinkedHashMap<>(merged(key));
    more.forEach(all::putIfAbsent);
    put(key, base, all);
  }

  private void put(String key, ComponentSource base, Map<String, Entry> entries) {
    if (!entries.isEmpty()) {
      Entry first = keys.get(key);
      Scalar name = first == null ? Scalar.of(key, base.map().keyPlace(key)) : first.key();
      keys.put(key, new Entry(name, new Mapping(entries, name.place())));
    }
  }

  private Map<String, Entry> entries(Mapping map, String key) {
    return new LinkedHashMap<>(new MappingReader(map, problems).section(key).entries());
  }

  private static boolean isNone(Entry edge) {
    return edge.value() instanceof Scalar impact && impact.text().strip().equals("none");
  }

  private void dependencies(ComponentSource base, List<ComponentSource> all) {
    Map<String, Entry> roles = entries(base.map(), ROLES);
    Map<String, Entry> edges = entries(base.map(), DEPENDS_ON);
    Set<String> others =
        all.stream()
            .map(ComponentSource::id)
            .filter(id -> !id.equals(base.id()))
            .collect(Collectors.toSet());
    if (base.id().endsWith("-trends") && !others.isEmpty()) {
      for (Entry role : List.copyOf(roles.values())) {
        String name = role.name();
        Entry edge = edges.get(name);
        if ((edge != null && isNone(edge)) || players(role).anyMatch(others::contains)) {
          roles.remove(name);
          edges.remove(name);
        }
      }
    }
    if (!roles.containsKey(component.id())) {
      edges.remove(component.id());
    }
    unite(ROLES, base, roles);
    Map<String, Entry> united = new LinkedHashMap<>(merged(DEPENDS_ON));
    edges.forEach((on, edge) -> united.merge(on, edge, (old, next) -> isNone(old) ? next : old));
    put(DEPENDS_ON, base, united);
  }

  /** Returns the name of a role and the packs that can fill it. */
  private Stream<String> players(Entry role) {
    List<Scalar> packs =
        role.value() instanceof Mapping declared
            ? new MappingReader(declared, problems).scalars("played-by")
            : List.of();
    return Stream.concat(Stream.of(role.key()), packs.stream()).map(name -> name.text().strip());
  }

  private void checks(ComponentSource base, Optional<Entry> where, ExtendedFile.Passed passed) {
    Map<String, Scalar> ofJobs = keepJobs(base);
    Map<String, Entry> written =
        entries(ofJobs.isEmpty() ? upChecks.expand(base) : base.map(), CHECKS);
    Map<String, String> ids = new HashMap<>();
    ofJobs.keySet().forEach(id -> ids.put(id, id));
    Map<String, Entry> added = new LinkedHashMap<>();
    for (Entry check : written.values()) {
      freeId(check.key(), base)
          .ifPresent(id -> {
            ids.put(check.name(), id.text());
            added.put(id.text(), new Entry(id, check.value()));
            taken.put(id.text(), id);
          });
    }
    ofJobs.forEach(taken::putIfAbsent);
    unite(CHECKS, base, added);
    for (ExtendedFile inner : base.bases()) {
      Set<String> checks = new HashSet<>();
      inner.checks().forEach(id -> Optional.ofNullable(ids.remove(id)).ifPresent(checks::add));
      files.add(
          new ExtendedFile(
              WhereReader.inherit(inner.keys(), where), checks, inner.passed().and(passed)));
    }
    files.add(
        new ExtendedFile(WhereReader.inherit(base.map(), where), Set.copyOf(ids.values()), passed));
  }

  /**
   * Makes the jobs of a file those of the component, if it is the first to have any, so that an
   * override can still replace them. Returns the jobs by the id of their check, or else nothing.
   */
  private Map<String, Scalar> keepJobs(ComponentSource base) {
    List<Scalar> jobs = new MappingReader(base.map(), problems).scalars(JOBS);
    Map<String, Scalar> byId = new HashMap<>();
    jobs.forEach(job -> byId.put(UpChecks.id(job, jobs.size()), job));
    if (jobs.isEmpty()
        || keys.containsKey(JOBS)
        || byId.keySet().stream().anyMatch(taken::containsKey)) {
      return Map.of();
    }
    take(JOBS, base.map());
    return byId;
  }

  /** Returns the id that a check gets in the component, or empty if the check is left out. */
  private Optional<Scalar> freeId(Scalar id, ComponentSource base) {
    if (!taken.containsKey(id.text())) {
      return Optional.of(id);
    }
    if (id.text().equals("up")) {
      return Optional.empty();
    }
    String renamed = base.id() + "-" + id.text();
    Scalar first = taken.get(renamed);
    if (first != null) {
      problems.add(
          Code.DUPLICATE_ID,
          id.place(),
          "'%s' already has the checks '%s' and '%s'; give this check another id"
              .formatted(component.id(), id.text(), renamed),
          Notes.related(first.place(), "first defined here"));
      return Optional.empty();
    }
    return Optional.of(new Scalar(renamed, true, id.layout()));
  }
}
