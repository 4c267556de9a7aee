package dev.panopticon.core.cluster;

import dev.panopticon.core.check.About;
import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.Ids;
import dev.panopticon.core.evidence.Kind;
import dev.panopticon.core.evidence.Position;
import dev.panopticon.core.evidence.RecentChange;
import dev.panopticon.core.internal.lazy.MappedList;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Query;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * A service or another part of the cluster, with its checks and dependencies. Immutable and
 * thread-safe.
 */
public final class Component {
  private static final Set<String> RESERVED = Set.of("cluster", "source");

  private final String id;
  private final ComponentSettings settings;
  private final List<Check> checks;
  private final List<Dependency> dependencies;

  private Component(Builder builder) {
    id = builder.id;
    settings = builder.settings.copy();
    checks = List.copyOf(builder.checks);
    dependencies = List.copyOf(builder.dependencies);
  }

  /**
   * Returns a builder for a component.
   *
   * @param id the id, which must match {@code [a-z][a-z0-9-]*} and be unique in its cluster; {@code
   *     cluster} and {@code source} are reserved
   */
  public static Builder builder(String id) {
    return new Builder(id, new ComponentSettings());
  }

  /**
   * Returns a builder for a copy of this component.
   *
   * @hidden
   */
  public Builder toBuilder() {
    return new Builder(id, settings.copy()).checks(checks).dependencies(dependencies);
  }

  /** Returns the id of this component, which is unique in its cluster. */
  public String id() {
    return id;
  }

  /** Returns the title, description, runbook and links. */
  public About about() {
    return settings.about;
  }

  /**
   * Returns the heading under which status pages list this component, or an empty string if there
   * is none. In rule files this is {@code group}.
   */
  public String displayGroup() {
    return settings.displayGroup;
  }

  /**
   * Returns the labels that were given to this component, sorted by name. {@link Cluster#labelsOf}
   * also includes those that it inherits from its cluster.
   */
  public Map<String, String> labels() {
    return settings.labels;
  }

  /**
   * Returns the checks in the order in which they were added. A component without checks is rated
   * only by its dependencies or group members.
   */
  public List<Check> checks() {
    return checks;
  }

  /** Returns the dependencies of this component, in the order of the rule file. */
  public List<Dependency> dependencies() {
    return dependencies;
  }

  /**
   * Returns the members and the rule that combines their ratings if this component is a redundancy
   * group, or empty if it is not.
   */
  public Optional<Group> group() {
    return settings.group;
  }

  /**
   * Returns the worst rating that this component can give the cluster, or empty if there is no
   * limit. For example, with the limit warning, a critical component only makes the cluster a
   * warning. The limit does not apply to the components that depend on this one.
   */
  public Optional<Rating> atMost() {
    return settings.atMost;
  }

  /** Returns whether the alerts of this component can be worse than warnings. */
  public boolean pages() {
    return settings.pages;
  }

  /**
   * Returns whether the instances of this component are the machines that other components run on.
   * In rule files this is {@code machines}.
   */
  public boolean representsMachines() {
    return settings.representsMachines;
  }

  /**
   * Returns the queries that show what changed in this component. No check reads them.
   *
   * @hidden
   */
  @SuppressWarnings("exports") // for the other modules of Panopticon
  public Map<RecentChange.Kind, Query> changes() {
    return settings.changes;
  }

  /**
   * Returns its stacks and proxies.
   *
   * @hidden
   */
  @SuppressWarnings("exports") // for the other modules of Panopticon
  public Position position() {
    return settings.position;
  }

  /**
   * Returns the stacks of this component, in which {@code all} stands for every stack.
   *
   * @hidden
   */
  public List<String> stacks() {
    return settings.position.stacks();
  }

  /**
   * Returns whether this component and another have a stack in common.
   *
   * @hidden
   */
  public boolean sharesStackWith(Component other) {
    return Position.overlap(stacks(), other.stacks());
  }

  /**
   * Returns whether this is a service in a stack, rather than a store or proxy, for example.
   *
   * @hidden
   */
  public boolean isServiceOfStack() {
    return settings.position.kind() == Kind.SERVICE && !stacks().isEmpty();
  }

  /** Returns the possible reasons for its faults, in the order in which they are tried. */
  public List<Reason> reasons() {
    return settings.reasons;
  }

  @Override
  public String toString() {
    return "component " + id;
  }

  /** Builds a component. Not thread-safe. */
  public static final class Builder {
    private String id;
    private final List<Check> checks = new ArrayList<>();
    private final List<Dependency> dependencies = new ArrayList<>();

    private final ComponentSettings settings;

    private Builder(String id, ComponentSettings settings) {
      this.id = checked(id);
      this.settings = settings;
    }

    private static String checked(String id) {
      if (RESERVED.contains(id)) {
        throw new IllegalArgumentException(
            "a component id must not be one of cluster, source, was \"" + id + "\"");
      }
      return Ids.check("component", id);
    }

    /**
     * Replaces the id.
     *
     * @hidden
     */
    public Builder id(String other) {
      id = checked(other);
      return this;
    }

    /**
     * Replaces all checks.
     *
     * @hidden
     */
    public Builder checks(List<Check> others) {
      checks.clear();
      checks.addAll(others);
      return this;
    }

    /**
     * Replaces all dependencies.
     *
     * @hidden
     */
    public Builder dependencies(Collection<Dependency> others) {
      dependencies.clear();
      dependencies.addAll(others);
      return this;
    }

    /**
     * Removes its reasons, and the queries that show what changed.
     *
     * @hidden
     */
    public Builder withoutReasonsAndChanges() {
      settings.reasons = List.of();
      settings.changes = Map.of();
      return this;
    }

    /** Sets the title, description, runbook and links. */
    public Builder about(About description) {
      settings.about = description;
      return this;
    }

    /** Sets the heading under which status pages list the component. It never affects a rating. */
    public Builder displayGroup(String heading) {
      settings.displayGroup = Objects.requireNonNull(heading, "heading");
      return this;
    }

    /**
     * Adds labels for the component's alerts and metrics, such as {@code team=checkout}. They never
     * affect a rating. A label overrides any label of the same name that was added earlier or is
     * inherited from the cluster. To remove such a label, give it an empty value.
     *
     * @throws IllegalArgumentException if a name is not allowed; see {@link Cluster#withLabels}
     */
    public Builder labels(Map<String, String> further) {
      settings.labels = CustomLabels.add(settings.labels, further);
      return this;
    }

    /** Adds a check. */
    public Builder check(Check check) {
      checks.add(check);
      return this;
    }

    /**
     * Adds a dependency on another component.
     *
     * @param other the id of the component that this one needs
     * @param impact the effect of that component's rating on this one
     */
    public Builder dependsOn(String other, Impact impact) {
      dependencies.add(new Dependency(other, impact));
      return this;
    }

    /**
     * Makes the component a redundancy group, which is rated by its members instead of by checks.
     */
    public Builder group(Group members) {
      settings.group = Optional.of(members);
      return this;
    }

    /**
     * Limits the effect of the component on the rating of the cluster. For example, with the limit
     * warning, a critical component only makes the cluster a warning.
     *
     * @throws IllegalArgumentException if {@code cap} is healthy
     */
    public Builder atMost(Rating cap) {
      if (cap.isHealthy()) {
        throw new IllegalArgumentException(
            "atMost must not be healthy, which would hide every failure; remove the component"
                + " instead");
      }
      settings.atMost = Optional.of(cap);
      return this;
    }

    /**
     * Sets whether the alerts of the component can be worse than warnings, which is the default.
     * This changes no rating, and a component that fails because of this one still pages.
     */
    public Builder pages(boolean mayPage) {
      settings.pages = mayPage;
      return this;
    }

    /**
     * Declares that the instances of this component are the machines that other components run on.
     * A failure of one machine is then blamed only for failures on that machine. For example, a
     * full disk on {@code node1} does not explain a failed database on {@code node2}.
     */
    public Builder machines() {
      settings.representsMachines = true;
      return this;
    }

    /**
     * Adds queries that show what changed, except for the kinds that already have one.
     *
     * @hidden
     */
    @SuppressWarnings("exports") // for the other modules of Panopticon
    public Builder changes(Map<RecentChange.Kind, Query> queries) {
      Map<RecentChange.Kind, Query> all = new EnumMap<>(RecentChange.Kind.class);
      all.putAll(queries);
      all.putAll(settings.changes);
      settings.changes = Collections.unmodifiableMap(all);
      return this;
    }

    /**
     * Sets its stacks and proxies.
     *
     * @hidden
     */
    @SuppressWarnings("exports") // for the other modules of Panopticon
    public Builder position(Position where) {
      settings.position = where;
      return this;
    }

    /** Adds possible reasons for its faults, except those whose ids it already has. */
    public Builder reasons(List<Reason> possible) {
      if (settings.reasons.isEmpty() && possible instanceof MappedList) {
        settings.reasons = possible; // those of a template, whose ids are distinct
      } else if (!possible.isEmpty()) {
        Map<String, Reason> byId = new LinkedHashMap<>();
        settings.reasons.forEach(reason -> byId.put(reason.id(), reason));
        possible.forEach(reason -> byId.putIfAbsent(reason.id(), reason));
        settings.reasons = List.copyOf(byId.values());
      }
      return this;
    }

    /**
     * Copies the checks, dependencies and labels of {@code base} into this builder, like {@code
     * extends} in a rule file. Nothing that the builder already has is replaced.
     *
     * <ul>
     *   <li><b>Checks:</b> if the builder already has a check with the same id, the copy is
     *       renamed. For example, the check {@code lag} of the component {@code postgres} becomes
     *       {@code postgres-lag}. The exception is the check {@code up}, which is skipped instead.
     *   <li><b>Dependencies:</b> a dependency is skipped if the builder already depends on the same
     *       component, or if the new component would depend on itself.
     *   <li><b>Labels:</b> a label is skipped if the builder already has one with the same name.
     * </ul>
     *
     * <p>If {@link #machines()} was set for {@code base}, it is set for this builder too.
     */
    public Builder extend(Component base) {
      for (Check check : base.checks()) {
        if (checks.stream().noneMatch(own -> own.id().equals(check.id()))) {
          checks.add(check);
        } else if (!check.id().equals("up")) {
          String renamed = base.id() + "-" + check.id();
          checks.add(check.toBuilder().id(renamed).build());
        }
      }
      for (Dependency dependency : base.dependencies()) {
        if (!dependency.on().equals(id)
            && dependencies.stream().noneMatch(own -> own.on().equals(dependency.on()))) {
          dependencies.add(dependency);
        }
      }
      settings.labels = CustomLabels.add(base.labels(), settings.labels);
      settings.representsMachines |= base.representsMachines();
      return changes(base.changes()).reasons(base.reasons());
    }

    /**
     * Builds the component.
     *
     * @throws IllegalArgumentException if two checks have the same id, two dependencies name the
     *     same component, or a group has checks
     */
    public Component build() {
      Set<String> ids = new HashSet<>();
      for (Check check : checks) {
        require(ids.add(check.id()), "check ids must differ", check.id());
      }
      ids.clear();
      for (Dependency dependency : dependencies) {
        require(ids.add(dependency.on()), "a dependency must be listed once", dependency.on());
      }
      require(
          settings.group.isEmpty() || checks.isEmpty(),
          "a group must combine members, not checks",
          id);
      return new Component(this);
    }

    private void require(boolean holds, String what, String was) {
      if (!holds) {
        throw new IllegalArgumentException("%s: %s, was %s".formatted(id, what, was));
      }
    }
  }
}
