package dev.panopticon.rules.internal.loader;

import dev.panopticon.rules.internal.loader.parameter.ParameterValues;
import dev.panopticon.rules.internal.loader.source.ClusterSource;
import dev.panopticon.rules.internal.loader.source.ClusterSource.ComponentSource;
import dev.panopticon.rules.internal.mapping.MappingReader;
import dev.panopticon.rules.internal.schema.Level;
import dev.panopticon.rules.internal.yaml.Node;
import dev.panopticon.rules.internal.yaml.Node.Entry;
import dev.panopticon.rules.internal.yaml.Node.Mapping;
import dev.panopticon.rules.internal.yaml.Node.Scalar;
import dev.panopticon.rules.internal.yaml.Node.Sequence;
import dev.panopticon.rules.problem.Code;
import dev.panopticon.rules.problem.Notes;
import dev.panopticon.rules.problem.Problems;
import dev.panopticon.rules.problem.Replacement;
import dev.panopticon.rules.problem.Suggestion;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Applies the overrides of a cluster file to its components. */
public final class Overrides {
  public static final int MAX_CHECKS = 20_000;
  private static final String CHECKS = "checks";

  private final Map<String, ComponentSource> components;
  private final boolean isComplete;
  private final Optional<Node> clusterBy;
  private final Problems problems;
  private final AddedParameters added;

  private Overrides(ClusterSource cluster, Problems problems) {
    this.components = new LinkedHashMap<>(cluster.components());
    this.isComplete = cluster.isComplete();
    this.clusterBy = cluster.root().get("by");
    this.problems = problems;
    this.added = new AddedParameters(problems);
  }

  /** Returns a cluster with its overrides applied, and a check for each of its {@code jobs}. */
  static ClusterSource apply(ClusterSource cluster, Problems problems) {
    Overrides overrides = new Overrides(cluster, problems);
    new MappingReader(cluster.root(), problems)
        .map("override")
        .ifPresentOrElse(overrides::apply, overrides::expandJobs);
    return cluster.withComponents(overrides.components);
  }

  /** Changes whole components first, adds the checks of their jobs, then changes checks. */
  private void apply(Mapping overrides) {
    overrides.stream().filter(entry -> !isOfCheck(entry)).forEach(this::component);
    expandJobs();
    Map<String, Map<String, Entry>> changes = new LinkedHashMap<>();
    overrides.stream()
        .filter(Overrides::isOfCheck)
        .forEach(entry -> {
          refuseTwice(entry, overrides);
          check(entry, changes);
        });
    changes.forEach(this::changeChecks);
    added.refuseUnused(components);
  }

  private void expandJobs() {
    refuseTooManyChecks();
    UpChecks jobs = new UpChecks(clusterBy, problems);
    components.replaceAll((id, component) -> component.withMap(jobs.expand(component)));
  }

  /** Counts the checks before they are added: a few lines can include a component very often. */
  private void refuseTooManyChecks() {
    long count = 0;
    for (ComponentSource component : components.values()) {
      count += size(component, CHECKS) + size(component, "jobs");
      if (count > MAX_CHECKS) {
        problems.end(component.place(), "a cluster has at most %d checks".formatted(MAX_CHECKS));
      }
    }
  }

  private static int size(ComponentSource component, String key) {
    Node node = component.map().get(key).orElse(null);
    int entries = node instanceof Mapping map ? map.entries().size() : 0;
    int texts = node instanceof Scalar ? 1 : 0;
    return node instanceof Sequence list ? list.items().size() : entries + texts;
  }

  private static boolean isOfCheck(Entry entry) {
    return entry.name().contains("/");
  }

  private void component(Entry entry) {
    String id = entry.name();
    ComponentSource component = components.get(id);
    if (component == null) {
      unknown(entry, 0, "component", components.keySet());
    } else if (entry.value().isNull()) {
      components.remove(id);
    } else if (isMap(entry)) {
      Mapping changes =
          new UnknownChecks("'%s' has".formatted(id), problems)
              .remove(withoutKeysOfFiles((Mapping) entry.value()), component.map());
      added.add(id, component.map(), changes);
      components.put(id, change(component, changes, problems));
    }
  }

  /** Returns a component with an override applied to it and to the files that it extends. */
  public static ComponentSource change(
      ComponentSource component, Mapping changes, Problems problems) {
    ComponentSource prepared = OverriddenForms.prepare(component, changes.section(CHECKS), true);
    Mapping keys = prepared.map();
    new Removals(problems).check(Level.COMPONENT, keys, changes);
    return prepared
        .withMap(changed(keys, changes))
        .withBases(prepared.bases().stream().map(base -> base.overriddenBy(changes)).toList());
  }

  private static Mapping changed(Mapping component, Mapping changes) {
    Mapping changed = component.overriddenBy(changes);
    Entry checks = changed.entries().get(CHECKS);
    return component.get(CHECKS).orElse(null) instanceof Mapping before
            && checks != null
            && checks.value() instanceof Mapping after
        ? changed.with(checks.key(), CheckOverride.apply(before, after))
        : changed;
  }

  private Mapping withoutKeysOfFiles(Mapping changes) {
    Mapping rest = changes;
    for (String key : Level.OF_FILES) {
      if (changes.has(key)) {
        problems.add(
            Code.UNKNOWN_KEY,
            changes.keyPlace(key),
            "an override cannot change '%s': %s".formatted(key, instead(key)));
        rest = rest.without(key);
      }
    }
    return rest;
  }

  private static String instead(String key) {
    return switch (key) {
      case "component" -> "set another id with 'as' where the file is included";
      case "with", "bind" -> "write it in the include, or next to 'extends'";
      case Extensions.KEY -> "define the component under 'components', and list the files there";
      default -> "each file has its own";
    };
  }

  /** Collects the changes by component, so that each is copied once. */
  private void check(Entry entry, Map<String, Map<String, Entry>> changes) {
    String[] path = entry.name().split("/", 2);
    ComponentSource component = components.get(path[0]);
    if (component == null) {
      unknown(entry, 0, "component", components.keySet());
      return;
    }
    Mapping checks = component.map().section(CHECKS);
    Entry target = checks.entries().get(path[1]);
    if (target == null) {
      unknown(entry, 1, "check", checks.keys());
    } else if (entry.value().isNull() || isMap(entry)) {
      changes
          .computeIfAbsent(path[0], id -> new LinkedHashMap<>())
          .put(path[1], new Entry(target.key(), entry.value()));
    }
  }

  /** A check can be changed by its path or within its component, but no key in both. */
  private void refuseTwice(Entry ofCheck, Mapping overrides) {
    String[] path = ofCheck.name().split("/", 2);
    Mapping other = overrides.section(path[0]).section(CHECKS).section(path[1]);
    if (ofCheck.value() instanceof Mapping keys) {
      for (Entry key : keys) {
        if (other.has(key.name())) {
          problems.add(
              Code.CONFLICT,
              key.key().place(),
              "'%s' of %s is overridden twice; keep one".formatted(key.name(), ofCheck.name()),
              Notes.related(other.keyPlace(key.name()), "also overridden here"));
        }
      }
    }
  }

  private void changeChecks(String id, Map<String, Entry> changes) {
    ComponentSource component = components.get(id);
    Entry old = component == null ? null : component.map().entries().get(CHECKS);
    if (component != null && old != null) {
      Mapping checks = new Mapping(changes, old.value().place());
      Mapping all = new Mapping(Map.of(CHECKS, new Entry(old.key(), checks)), checks.place());
      ComponentSource prepared = OverriddenForms.prepare(component, checks, false);
      Mapping keys = prepared.map();
      for (Entry change : changes.values()) {
        Optional<Mapping> check = keys.section(CHECKS).map(change.name());
        if (change.value() instanceof Mapping own && check.isPresent()) {
          new Removals(problems).check(Level.CHECK, check.get(), own);
        }
      }
      components.put(id, prepared.withMap(changed(keys, all)));
    }
  }

  private boolean isMap(Entry entry) {
    boolean isMap = entry.value() instanceof Mapping;
    if (!isMap) {
      problems.add(
          Code.SHAPE,
          entry.value().place(),
          "an override must be a map of keys, or ~ to remove '%s'; found %s"
              .formatted(entry.name(), entry.value().shape()));
    }
    return isMap;
  }

  /** Reports a part of a key, such as the check in {@code component/check}. */
  private void unknown(Entry entry, int part, String what, Collection<String> known) {
    String[] path = entry.name().split("/", 2);
    String name = path[part];
    int offset = part == 0 ? 0 : path[0].length() + 1;
    String slashed = entry.name().replaceFirst("\\.", "/");
    if (part == 0 && path.length == 1 && known.contains(slashed.split("/", 2)[0])) {
      problems.add(
          Code.UNKNOWN_NAME,
          entry.key().place(),
          "write COMPONENT/CHECK, like '%s'; was '%s'".formatted(slashed, name),
          Notes.suggesting(Replacement.of(entry.key().place(), name, slashed)));
    } else if (isComplete) {
      problems.add(
          Code.UNKNOWN_NAME,
          entry.key().place(offset, name.length()),
          "there is no %s '%s' to override%s".formatted(what, name, Suggestion.of(name, known)),
          Suggestion.notes(entry.key().place(offset, 1), name, known));
    }
  }

  /**
   * Reports what an override removes with {@code ~} although it is not there. Keys of the format
   * may be removed in any case.
   */
  private record Removals(Problems problems) {

    /** Reports what cannot be removed from a component or a check. */
    void check(Level level, Mapping old, Mapping changes) {
      Map<String, Entry> removed = new LinkedHashMap<>();
      for (Entry entry : changes) {
        String key = entry.name();
        if (entry.value().isNull() && old.get(key).isEmpty()) {
          removed.put(key, entry);
        } else if (entry.value() instanceof Mapping inner) {
          within(key, old.section(key), inner);
        }
      }
      new MappingReader(new Mapping(removed, changes.place()), problems).allowing(level);
    }

    private void within(String owner, Mapping old, Mapping changes) {
      for (Entry entry : changes) {
        String name = entry.name();
        if (entry.value().isNull() && old.get(name).isEmpty()) {
          refuse(entry, owner, old.keys());
        } else if (entry.value() instanceof Mapping inner && owner.equals(CHECKS)) {
          check(Level.CHECK, old.section(name), inner);
        } else if (entry.value() instanceof Mapping inner) {
          within(name, old.section(name), inner);
        }
      }
    }

    private void refuse(Entry entry, String owner, Set<String> known) {
      String name = entry.name();
      boolean isOfJob = owner.equals(CHECKS) && (name.equals("up") || name.startsWith("up-"));
      problems.add(
          Code.UNKNOWN_NAME,
          entry.key().place(),
          "there is no '%s' in '%s' to remove%s"
              .formatted(
                  name,
                  owner,
                  isOfJob
                      ? "; remove a check that 'jobs' adds with 'ID/%s: ~'".formatted(name)
                      : Suggestion.of(name, known)),
          Suggestion.notes(entry.key().place(), name, known));
    }
  }

  /**
   * The parameters that overrides add to components. One that nothing uses is most likely misspelt.
   */
  private static final class AddedParameters {
    private static final String PARAMETERS = "parameters";

    private final Problems problems;
    private final List<Added> added = new ArrayList<>();

    /** A parameter, and those that the component declares itself. */
    private record Added(String component, Scalar name, Set<String> declared) {}

    AddedParameters(Problems problems) {
      this.problems = problems;
    }

    /** Remembers the parameters that an override adds to a component. */
    void add(String id, Mapping component, Mapping changes) {
      Set<String> declared = component.section(PARAMETERS).keys();
      for (Entry entry : changes.section(PARAMETERS)) {
        if (!declared.contains(entry.name()) && !entry.value().isNull()) {
          added.add(new Added(id, entry.key(), declared));
        }
      }
    }

    /** Reports those that nothing in their component names, after all overrides. */
    void refuseUnused(Map<String, ComponentSource> components) {
      for (Added parameter : added) {
        ComponentSource component = components.get(parameter.component());
        Set<String> words = new HashSet<>();
        if (component != null) {
          ParameterValues.addWords(component.map(), words);
        }
        String name = parameter.name().text();
        if (component != null && !words.contains(name)) {
          problems.add(
              Code.UNKNOWN_PARAMETER,
              parameter.name().place(),
              "'%s' neither declares nor uses the parameter '%s'%s"
                  .formatted(
                      parameter.component(), name, Suggestion.of(name, parameter.declared())),
              Suggestion.notes(parameter.name().place(), name, parameter.declared()));
        }
      }
    }
  }
}
