package dev.panopticon.rules.internal.loader;

import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.cluster.Cycles;
import dev.panopticon.core.cluster.Impact;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.rules.internal.loader.source.ClusterSource;
import dev.panopticon.rules.internal.loader.source.ClusterSource.ComponentSource;
import dev.panopticon.rules.internal.mapping.KeyIndentationHint;
import dev.panopticon.rules.internal.mapping.MappingReader;
import dev.panopticon.rules.internal.schema.Choices;
import dev.panopticon.rules.internal.schema.Level;
import dev.panopticon.rules.internal.yaml.Node;
import dev.panopticon.rules.internal.yaml.Node.Mapping;
import dev.panopticon.rules.internal.yaml.Node.Scalar;
import dev.panopticon.rules.problem.Code;
import dev.panopticon.rules.problem.Notes;
import dev.panopticon.rules.problem.Place;
import dev.panopticon.rules.problem.Problems;
import dev.panopticon.rules.problem.Replacement;
import dev.panopticon.rules.problem.Suggestion;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The dependencies between components, with their places in the files. */
public final class Dependencies {
  private static final String KEY = "depends-on";
  private static final Map<String, Impact> IMPACTS =
      Choices.IMPACT.stream().collect(Collectors.toMap(Impact::word, impact -> impact));
  private static final List<String> RATINGS = List.of("warning", "unknown", "critical");

  private static final Pattern PACK = Pattern.compile("[A-Za-z][A-Za-z0-9_-]*");

  /** The most rounds in which cycles are searched, as some share components. */
  private static final int MAX_ROUNDS = 20;

  private final Problems problems;
  private final Map<String, Map<String, Place>> edges = new LinkedHashMap<>();

  /**
   * The edges that pass no rating, each as its source and its target. They may be part of a cycle,
   * or lead to a disabled component.
   */
  private final Set<List<String>> passingNothing = new HashSet<>();

  /** Starts without any dependency. */
  public Dependencies(Problems problems) {
    this.problems = problems;
  }

  /** Returns a cluster in which roles are bound to their defaults, if nothing else plays them. */
  static ClusterSource withDefaultRoles(ClusterSource cluster) {
    Map<String, ComponentSource> components = new LinkedHashMap<>(cluster.components());
    components.replaceAll((id, component) -> withDefaultRoles(component, components.keySet()));
    return cluster.withComponents(components);
  }

  private static ComponentSource withDefaultRoles(ComponentSource component, Set<String> known) {
    if (!(component.map().get("roles").orElse(null) instanceof Mapping roles)) {
      return component;
    }
    Map<String, Node.Entry> bind = new LinkedHashMap<>(component.bind());
    for (Node.Entry declared : roles) {
      String role = declared.name();
      if (declared.value() instanceof Mapping keys
          && keys.get("default").orElse(null) instanceof Scalar id
          && known.contains(id.text().strip())) {
        bind.putIfAbsent(role, new Node.Entry(declared.key(), id));
      }
      if (known.contains(role) && isNamedByItself(component, role)) {
        bind.putIfAbsent(role, new Node.Entry(declared.key(), declared.key()));
      }
    }
    return component.withBind(bind);
  }

  /**
   * Returns whether a component that extends files lists a dependency in the cluster file. If that
   * is the name of both a component and an unbound role, the dependency must not get lost.
   */
  private static boolean isNamedByItself(ComponentSource component, String name) {
    return !component.bases().isEmpty()
        && !name.equals(component.id())
        && component.map().get(KEY).orElse(null) instanceof Mapping edges
        && edges
            .get(name)
            .filter(impact -> impact.place().source().equals(component.place().source()))
            .isPresent();
  }

  /** Returns whether an impact is {@code maybe} or {@code none}. */
  public static boolean passesNothing(Impact impact) {
    return impact.equals(Impact.maybe()) || impact.equals(Impact.none());
  }

  void add(String from, String to, Place place) {
    edges.computeIfAbsent(from, id -> new LinkedHashMap<>()).put(to, place);
    passingNothing.remove(List.of(from, to)); // a group may also list a member as a dependency
  }

  /** Reads the dependencies of a component. */
  void read(MappingReader fields, ComponentSource source, Component.Builder component) {
    Roles roles = Roles.of(fields, source.bind(), problems);
    Scalar owner = Scalar.of(KEY, fields.keyPlace(KEY));
    fields.map(KEY).ifPresent(needs -> read(needs, owner, roles, source.id(), component));
  }

  private void read(
      Mapping needs, Scalar owner, Roles roles, String from, Component.Builder component) {
    Map<String, String> seen = new HashMap<>();
    for (Node.Entry entry : KeyIndentationHint.beforeRisenKey(needs, owner, problems)) {
      String name = entry.name();
      Optional<Impact> impact = impact(entry);
      Optional<Scalar> target = roles.has(name) ? roles.bound(entry) : Optional.of(entry.key());
      if (impact.isPresent() && target.isPresent()) {
        String id = target.get().text().strip();
        String first = seen.putIfAbsent(id, name);
        if (first == null) {
          component.dependsOn(id, impact.get());
          add(from, id, place(entry.key(), target.get()));
          if (!id.equals(from) && passesNothing(impact.get())) {
            passingNothing.add(List.of(from, id));
          }
        } else {
          problems.add(Code.DUPLICATE_ID, entry.key().place(), duplicate(id, first, name));
        }
      }
    }
  }

  /**
   * Returns the message for two entries that lead to one component, at least one of them a role.
   */
  private static String duplicate(String id, String first, String second) {
    if (!first.equals(id) && !second.equals(id)) {
      return "the roles '%s' and '%s' are both bound to '%s'; bind only one of them"
          .formatted(first, second, id);
    }
    return "'%1$s' is already a dependency through the role '%2$s'; to change its impact, write '%2$s' instead of '%1$s'"
        .formatted(id, first.equals(id) ? second : first);
  }

  /** Returns where the target is named; the default of a role says less than the dependency. */
  private static Place place(Scalar edge, Scalar target) {
    return target.place().source().equals(edge.place().source()) ? edge.place() : target.place();
  }

  private Optional<Impact> impact(Node.Entry entry) {
    if (entry.value() instanceof Mapping table) {
      return mapped(table);
    }
    String word = entry.value() instanceof Scalar scalar ? scalar.text().strip() : "";
    Impact known = IMPACTS.get(word.equals("warning") ? "warn" : word);
    if (known != null) {
      return Optional.of(known);
    }
    problems.add(
        Code.VALUE,
        entry.value().place(),
        "an impact must be hard, warning, soft, maybe, none or a map like { critical: warning }, was "
            + (word.isEmpty()
                ? entry.value().shape()
                : "'" + word + "'" + Suggestion.nearestOf(word, IMPACTS.keySet())),
        Suggestion.notes(entry.value().place(), word, IMPACTS.keySet()));
    return Optional.empty();
  }

  private Optional<Impact> mapped(Mapping table) {
    Map<Rating, Rating> passes = new EnumMap<>(Rating.class);
    MappingReader ratings = new MappingReader(table, problems);
    int before = problems.errorCount();
    for (String key : table.keys()) {
      Optional<Rating> from = rating(key);
      if (from.isEmpty()) {
        problems.add(
            Code.VALUE,
            table.keyPlace(key),
            "the keys of an impact must be warning, unknown or critical, was '%s'%s"
                .formatted(key, Suggestion.nearestOf(key, RATINGS)),
            Suggestion.notes(table.keyPlace(key), key, RATINGS));
      }
      Optional<Rating> to = ratings.oneOf(key, List.of(Rating.values()));
      from.ifPresent(rating -> to.ifPresent(passed -> passes.put(rating, passed)));
    }
    if (problems.errorCount() > before) {
      return Optional.empty();
    }
    try {
      return Optional.of(Impact.mapped(passes));
    } catch (IllegalArgumentException notMonotone) {
      problems.add(Code.IMPACT, table.place(), "" + notMonotone.getMessage());
      return Optional.empty();
    }
  }

  private static Optional<Rating> rating(String word) {
    return Stream.of(Rating.values()).filter(rating -> rating.word().equals(word)).findFirst();
  }

  /**
   * Reports dependencies on families, whose own components are healthy whatever members do, and on
   * names that no member can have as its id.
   */
  void refuseFamilies(Set<String> families) {
    for (Map<String, Place> targets : edges.values()) {
      targets.forEach((to, place) -> {
        if (families.contains(to)) {
          problems.add(
              Code.UNKNOWN_NAME,
              place,
              "'%s' is a family, which does not take the ratings of its members; name the members that are needed"
                  .formatted(to));
        } else if (!families.isEmpty()) {
          Includes.isComponentId(to, place, problems);
        }
      });
    }
  }

  /**
   * Reports dependencies on unknown components, and cycles.
   *
   * @param isComplete whether all includes could be read; if not, a missing target says nothing new
   */
  void check(Set<String> components, Set<String> disabled, boolean isComplete) {
    edges.forEach((from, targets) ->
        targets
            .keySet()
            .removeIf(to -> disabled.contains(to) && passingNothing.contains(List.of(from, to))));
    edges.forEach((from, targets) ->
        targets.forEach((to, place) -> {
          if (disabled.contains(to)) {
            problems.add(
                Code.UNKNOWN_NAME,
                place,
                "'%s' depends on '%s', which is disabled; remove the dependency with ~ in an override"
                    .formatted(from, to));
          } else if (isComplete && !components.contains(to)) {
            problems.add(
                Code.UNKNOWN_NAME,
                place,
                "there is no component '%s'%s".formatted(to, Suggestion.of(to, components)),
                Suggestion.notes(place, to, components));
          }
        }));
    Map<String, Set<String>> needs = new LinkedHashMap<>();
    edges.forEach((from, targets) -> needs.put(from, new LinkedHashSet<>(targets.keySet())));
    needs.forEach((from, all) -> all.removeIf(to -> passingNothing.contains(List.of(from, to))));
    List<List<String>> cycles = Cycles.find(needs);
    for (int round = 1; !cycles.isEmpty() && round <= MAX_ROUNDS; round++) {
      for (List<String> cycle : cycles) {
        refuse(cycle);
        Objects.requireNonNull(needs.get(cycle.get(0))).remove(cycle.get(1));
      }
      cycles = Cycles.find(needs);
    }
  }

  private void refuse(List<String> cycle) {
    StringBuilder path = new StringBuilder(cycle.get(0));
    for (int i = 1; i < cycle.size(); i++) {
      path.append(" -> ").append(cycle.get(i));
      path.append(" (").append(place(cycle.get(i - 1), cycle.get(i))).append(')');
    }
    if (cycle.size() > 2) {
      path.append("; if they do call each other, change one of these impacts to 'maybe'");
    }
    problems.add(Code.CYCLE, place(cycle.get(0), cycle.get(1)), "circular dependencies: " + path);
  }

  private Place place(String from, String to) {
    return Objects.requireNonNull(Objects.requireNonNull(edges.get(from)).get(to));
  }

  /** The roles of a component: dependencies for which the cluster names the components. */
  private static final class Roles {
    private final Map<String, Boolean> isOptional = new LinkedHashMap<>();
    private final Map<String, Node.Entry> bind;
    private final Problems problems;

    private Roles(Map<String, Node.Entry> bind, Problems problems) {
      this.bind = bind;
      this.problems = problems;
    }

    /** Reads the declared roles; others that are bound are reported. */
    static Roles of(MappingReader component, Map<String, Node.Entry> bind, Problems problems) {
      Roles roles = new Roles(bind, problems);
      component.map("roles").ifPresent(roles::declare);
      Set<String> declared = roles.isOptional.keySet();
      bind.forEach((role, target) -> {
        if (!declared.contains(role)) {
          problems.add(
              Code.UNKNOWN_NAME,
              target.key().place(),
              "the included file has no role '%s'%s".formatted(role, Suggestion.of(role, declared)),
              Suggestion.notes(target.key().place(), role, declared));
        }
      });
      return roles;
    }

    private void declare(Mapping declared) {
      MappingReader roles = new MappingReader(declared, problems);
      for (String role : declared.keys()) {
        Optional<MappingReader> keys =
            roles.map(role).map(map -> new MappingReader(map, problems).allowing(Level.ROLE));
        keys.ifPresent(fields -> fields.text("description"));
        keys.ifPresent(this::packs);
        keys.flatMap(fields -> fields.scalar("default"))
            .ifPresent(id -> Includes.isComponentId(id.text().strip(), id.place(), problems));
        isOptional.put(role, keys.map(fields -> fields.flag("optional", false)).orElse(false));
      }
    }

    private void packs(MappingReader role) {
      for (Scalar pack : role.someScalars("played-by")) {
        String name = pack.text().strip();
        if (!PACK.matcher(name).matches()) {
          String meant = name.replaceFirst("^classpath:", "").replaceFirst("\\.ya?ml$", "");
          problems.add(
              Code.VALUE,
              pack.place(),
              "'played-by' lists packs by name, like etcd; was '%s'".formatted(name),
              Notes.suggesting(
                  PACK.matcher(meant).matches()
                      ? Replacement.of(pack.place(), name, meant)
                      : Optional.empty()));
        }
      }
    }

    boolean has(String name) {
      return isOptional.containsKey(name);
    }

    /** Returns the component behind a role; an optional role may have none. */
    Optional<Scalar> bound(Node.Entry edge) {
      String role = edge.name();
      Node.Entry bound = bind.get(role);
      if (bound == null && !isOptional.getOrDefault(role, false)) {
        problems.add(
            Code.UNKNOWN_NAME,
            edge.key().place(),
            "the role '%1$s' is not bound: include this file with bind: { %1$s: COMPONENT }"
                .formatted(role));
      }
      return Optional.ofNullable(bound).map(Node.Entry::value).map(Scalar.class::cast);
    }
  }
}
