package dev.panopticon.core.cluster;

import dev.panopticon.core.check.About;
import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.check.Ids;
import dev.panopticon.core.check.NodeMaintenance;
import dev.panopticon.core.evidence.Coverage;
import dev.panopticon.core.evidence.ProbeSteps;
import dev.panopticon.core.evidence.ReadJobs;
import dev.panopticon.core.internal.lazy.Memoized;
import dev.panopticon.core.internal.machine.ReplacedPods;
import dev.panopticon.core.internal.plan.CatchAll;
import dev.panopticon.core.internal.plan.PlannedQueries;
import dev.panopticon.core.internal.plan.QuerySet;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.sample.Snapshot;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * A complete set of rules: components with their checks and dependencies. Immutable and
 * thread-safe.
 *
 * <p>Load one from rule files, or build it in Java:
 *
 * <pre>{@code
 * Voters hosts = Voters.hosts(3);
 * Bands lag = Bands.healthy(Condition.below(5)).withWarning(Condition.below(60));
 * Component database =
 *     Component.builder("database")
 *         .check(Check.of("up", "pg_up", hosts, Condition.equalTo(1)))
 *         .check(Check.builder("lag", "pg_replication_lag_seconds", hosts, lag).build())
 *         .build();
 * Component shop = Component.builder("shop").dependsOn("database", Impact.soft()).build();
 * Cluster cluster = Cluster.of("my-shop", database, shop);
 * }</pre>
 *
 * <p>{@link #evaluate(Snapshot)} is a pure function: no clock, no input or output, no state.
 */
public final class Cluster {
  private final Settings settings;
  private final Optional<Discovery> discovery;
  private final Map<String, Component> components;

  /** The components, each after its dependencies. */
  private final List<Component> order;

  private final Topology topology;
  private final Supplier<Collection<Query>> plan = new Memoized<>(this::newPlan);
  private final Supplier<NeededReads> neededReads = new Memoized<>(() -> new NeededReads(this));
  private final Supplier<CountedTargets> countedTargets =
      new Memoized<>(() -> CountedTargets.of(this));
  private final Supplier<TimedOutProbes> timedOutProbes =
      new Memoized<>(() -> TimedOutProbes.of(this));
  private final Supplier<ReadJobs> readJobs = new Memoized<>(this::newReadJobs);

  /**
   * The settings of a cluster. They are only changed before the cluster that holds them is created.
   */
  private static final class Settings {
    String id;
    About about = About.nothing();
    String hostLabel = "instance";
    Duration together = Duration.ofMinutes(10);
    boolean downgradesUnneeded;
    boolean pages = true;
    boolean isSourceReported;
    boolean isRetired;
    Map<String, String> labels = Map.of();
    Set<String> disabled = Set.of();
    Coverage coverage = Coverage.NONE;
    BiConsumer<ClusterStatus, SampleSource> reviewer = (status, source) -> {};
    BlameTrial trial = BlameTrial.NONE;

    Settings(String id) {
      this.id = id;
    }

    Settings(Settings other) {
      id = other.id;
      about = other.about;
      hostLabel = other.hostLabel;
      together = other.together;
      downgradesUnneeded = other.downgradesUnneeded;
      pages = other.pages;
      isSourceReported = other.isSourceReported;
      isRetired = other.isRetired;
      labels = other.labels;
      disabled = other.disabled;
      coverage = other.coverage;
      reviewer = other.reviewer;
      trial = other.trial;
    }

    List<Object> values() {
      return List.of(
          id,
          about,
          hostLabel,
          together,
          downgradesUnneeded,
          pages,
          isSourceReported,
          isRetired,
          labels,
          disabled,
          coverage);
    }
  }

  private Cluster(
      Settings settings, Optional<Discovery> discovery, Collection<Component> components) {
    this.settings = settings;
    this.discovery = discovery;
    Map<String, Component> byId = new LinkedHashMap<>();
    for (Component component : components) {
      require(byId.put(component.id(), component) == null, "component ids must differ", component);
    }
    this.components = byId;
    this.topology = new Topology(byId.values());
    this.order = topology.order();
  }

  /**
   * Returns a cluster of the given components, and keeps their order. The components must meet
   * these conditions:
   *
   * <ul>
   *   <li>Each has a different id.
   *   <li>Their dependencies and groups name only components in the collection.
   *   <li>Their dependencies form no cycle. Dependencies of the kinds {@link Impact#maybe()} and
   *       {@link Impact#none()} do not count here, because they pass on no rating.
   * </ul>
   *
   * @throws IllegalArgumentException if one of the conditions is not met
   */
  public static Cluster of(String id, Collection<Component> components) {
    return new Cluster(new Settings(Ids.check("cluster", id)), Optional.empty(), components);
  }

  /** Returns a cluster of these components, as {@link #of(String, Collection)} does. */
  public static Cluster of(String id, Component first, Component... others) {
    List<Component> components = new ArrayList<>(List.of(first));
    components.addAll(List.of(others));
    return of(id, components);
  }

  /**
   * Returns a copy with another id. Alerts are identified by the id of their cluster, so give each
   * tenant or environment that shares a set of rules an id of its own.
   *
   * @throws IllegalArgumentException if the id does not match {@code [a-z][a-z0-9-]*}
   */
  public Cluster withId(String newId) {
    return with(copy -> copy.id = Ids.check("cluster", newId));
  }

  /**
   * Returns a copy with further labels, such as {@code env=prod}. They replace existing labels of
   * the same name. Every component inherits them: see {@link #labelsOf}.
   *
   * @throws IllegalArgumentException if a name is not a valid Prometheus label name, or is one of
   *     the built-in labels: {@code alertname}, {@code check}, {@code cluster}, {@code component},
   *     {@code namespace}, {@code node}, {@code rating}, {@code reopened}, {@code service}, {@code
   *     severity} and {@code vote}
   */
  public Cluster withLabels(Map<String, String> further) {
    Map<String, String> all = CustomLabels.inherit(CustomLabels.add(labels(), further), Map.of());
    return with(copy -> copy.labels = all);
  }

  /**
   * Returns a copy that has the given components instead of the current ones, and the same
   * settings. Its components are fixed: {@link #discover(SampleSource)} no longer adds or removes
   * any.
   *
   * @throws IllegalArgumentException if the components do not meet the conditions of {@link
   *     #of(String, Collection)}
   */
  public Cluster withComponents(Collection<Component> others) {
    return new Cluster(settings, Optional.empty(), others);
  }

  /**
   * Returns a part of this cluster. Its status names no unrated jobs, because the other components
   * may rate them.
   *
   * @hidden
   */
  public Cluster limitedTo(Set<String> ids) {
    return withComponents(components().stream().filter(one -> ids.contains(one.id())).toList())
        .withCoverage(coverage().withoutTargets());
  }

  /** Returns a copy with the given title, description, runbook and links. */
  public Cluster withAbout(About description) {
    return with(copy -> copy.about = description);
  }

  /**
   * Returns a copy that uses the given label to identify the host of a sample. The default is
   * {@code instance}.
   */
  public Cluster withHostLabel(String label) {
    return with(copy -> copy.hostLabel = label);
  }

  /**
   * Returns a copy that limits how long before a failure its cause may have started. With the
   * default of 10 minutes, a disk that has been full for an hour is not blamed for errors that
   * began just now.
   *
   * @throws IllegalArgumentException if the duration is not positive
   */
  public Cluster withTogether(Duration limit) {
    require(!limit.isNegative() && !limit.isZero(), "together must be positive", limit);
    return with(copy -> copy.together = limit);
  }

  /**
   * Returns a copy that treats the failure of an unneeded component, such as a cache, as only a
   * warning for the cluster. The component itself keeps its rating.
   *
   * <p>A cache, for example, counts as unneeded while all of these are true:
   *
   * <ul>
   *   <li>Other components depend on the cache, but only with {@link Impact#soft()} or {@link
   *       Impact#maybe()}.
   *   <li>All of those components are {@linkplain ServiceState#WORKING seen to serve their users}.
   *   <li>The cache has no critical symptom check of its own. A symptom check measures what users
   *       get, such as failed requests.
   * </ul>
   */
  public Cluster withUnneededDowngraded() {
    return with(copy -> copy.downgradesUnneeded = true);
  }

  /**
   * Returns a copy that records which components and checks were left out on purpose, as with
   * {@code enabled: false} in a rule file. Their alerts are resolved at once, whereas the alerts of
   * rules that are merely missing keep firing for a while. It removes nothing, and changes no
   * rating.
   *
   * @param paths ids of components, such as {@code db}, and paths of checks, such as {@code db/lag}
   */
  public Cluster withDisabled(Set<String> paths) {
    return with(copy -> copy.disabled = Set.copyOf(paths));
  }

  /**
   * Returns a copy whose statuses say what its rules leave out.
   *
   * @hidden
   */
  @SuppressWarnings("exports") // for the other modules of Panopticon
  public Cluster withCoverage(Coverage coverage) {
    return with(copy -> copy.coverage = coverage);
  }

  /**
   * Returns a copy with a function that a watch calls after each round. It must not block.
   *
   * <p><b>Internal:</b> public only so that rule files can be compared with their source.
   *
   * @hidden
   */
  public Cluster withReviewer(BiConsumer<ClusterStatus, SampleSource> reviewer) {
    return with(copy -> copy.reviewer = reviewer);
  }

  /**
   * Returns the function that a watch calls after each round.
   *
   * <p><b>Internal:</b> public only for the other packages of Panopticon.
   *
   * @hidden
   */
  public BiConsumer<ClusterStatus, SampleSource> reviewer() {
    return settings.reviewer;
  }

  /**
   * Returns the facts about the site that its statuses have beyond their checks.
   *
   * @hidden
   */
  @SuppressWarnings("exports") // for the other packages of Panopticon
  public Coverage coverage() {
    return settings.coverage;
  }

  /**
   * Returns whether a component or check is missing because it was {@linkplain #withDisabled left
   * out on purpose}. That includes the checks of a disabled component, and the checks of a member
   * that the template of its family disables.
   *
   * @param path the id of a component, such as {@code db}, or the path of a check, such as {@code
   *     db/lag}
   */
  public boolean isDisabled(String path) {
    String[] ids = path.split("/", 2);
    Component component = components.get(ids[0]);
    if (component == null) {
      return settings.disabled.contains(ids[0])
          || settings.disabled.contains(path)
          || isDropped(path);
    }
    if (ids.length == 1 || component.checks().stream().anyMatch(one -> one.id().equals(ids[1]))) {
      return false;
    }
    return settings.disabled.contains(path)
        || isDropped(path)
        || discovery.stream()
            .flatMap(found -> found.members().entrySet().stream())
            .filter(family -> family.getValue().contains(ids[0]))
            .anyMatch(family -> settings.disabled.contains(family.getKey() + "/" + ids[1]));
  }

  private boolean isDropped(String path) {
    return discovery.filter(found -> found.isRetired(path)).isPresent();
  }

  /**
   * Returns a copy whose components come from the given {@link Discovery}, which generates them
   * from label values, such as one component for each service. {@link #discover(SampleSource)}
   * refreshes them. The rule loader calls this method, so applications rarely need to.
   */
  public Cluster withDiscovery(Discovery families) {
    return new Cluster(settings, Optional.of(families), families.components());
  }

  /**
   * Returns the component templates (families) of this cluster, and the components that have been
   * generated from them so far. The result is empty if the rules have no such template.
   */
  public Optional<Discovery> discovery() {
    return discovery.filter(Discovery::hasFamilies);
  }

  /**
   * Queries the source for the components that currently exist, and returns a cluster that contains
   * them. This applies to rules with a {@linkplain Discovery family}: a template that generates one
   * component (a member) for each value of a label, such as one for each service. A cluster without
   * families is returned unchanged, and no query is sent, unless its file has {@code
   * warn-unrated-jobs: failing} or {@code paging}.
   *
   * <p>Each family also has a component of its own, which is rated unknown until the first
   * discovery. It is also unknown if the source fails, or returns too few or too many members. The
   * members that were found earlier are then kept.
   */
  public Cluster discover(SampleSource source) {
    return discover(source, this);
  }

  /**
   * Queries the source for the components that currently exist, like {@link
   * #discover(SampleSource)}, but continues from an earlier result. Use it in a polling loop, so
   * that the discovered components are not forgotten when the rule files are reloaded.
   *
   * <p>In each round, call {@code current = rules.discover(source, current)}.
   *
   * @param previous the result of the last call. If the source fails, the components that were
   *     discovered then are kept
   * @return the cluster with its current components. This is {@code previous} itself if the rules
   *     have {@linkplain Discovery component templates} and nothing has changed
   */
  @SuppressWarnings("ReferenceEquality") // an unchanged discovery is the same instance
  public Cluster discover(SampleSource source, Cluster previous) {
    if (discovery.isEmpty()) {
      return this;
    }
    Discovery last = previous.discovery.orElse(discovery.get());
    Discovery found = discovery.get().refresh(source, last);
    boolean isUnchanged = found == last && previous.discovery.isPresent();
    return isUnchanged && settings.values().equals(previous.settings.values())
        ? previous
        : withDiscovery(found);
  }

  /** Returns whether {@link #discover(SampleSource)} sends any query. */
  public boolean discovers() {
    return discovery.isPresent();
  }

  /** Returns a copy whose alerts are at most warnings. Its ratings stay as they are. */
  public Cluster withoutPages() {
    return with(copy -> copy.pages = false);
  }

  /** Returns whether its alerts can be critical, which is the default. */
  public boolean pages() {
    return settings.pages;
  }

  /**
   * Returns a copy that needs no alert about its source, because its fleet has one.
   *
   * <p><b>Internal:</b> public only for fleets.
   *
   * @hidden
   */
  public Cluster withSourceReported() {
    return with(copy -> copy.isSourceReported = true);
  }

  /**
   * Returns whether the alert of its fleet reports that the source fails.
   *
   * <p><b>Internal:</b> public only for fleets.
   *
   * @hidden
   */
  public boolean isSourceReported() {
    return settings.isSourceReported;
  }

  /**
   * Returns the rules for the last round of a cluster that was switched off. They have no
   * components, and end all its incidents. Their description tells people why.
   *
   * <p><b>Internal:</b> public only for fleets.
   *
   * @hidden
   */
  public Cluster retired() {
    About why =
        new About(
            "", "This alert has ended, because the cluster is no longer rated.", "", Map.of());
    return of(id(), List.of())
        .withLabels(labels())
        .withAbout(why)
        .with(copy -> copy.isRetired = true);
  }

  /**
   * Returns whether these are the rules of a cluster that was switched off.
   *
   * <p><b>Internal:</b> public only for fleets.
   *
   * @hidden
   */
  public boolean isRetired() {
    return settings.isRetired;
  }

  Cluster withTrial(Set<Enum<?>> omitted, Consumer<Enum<?>> listener) {
    return with(copy -> copy.trial = new BlameTrial(omitted, listener));
  }

  BlameTrial trial() {
    return settings.trial;
  }

  private Cluster with(Consumer<Settings> change) {
    Settings copy = new Settings(settings);
    change.accept(copy);
    return new Cluster(copy, discovery, components.values());
  }

  private static void require(boolean holds, String what, Object was) {
    if (!holds) {
      throw new IllegalArgumentException("%s, was %s".formatted(what, was));
    }
  }

  /** Returns the id of this cluster. */
  public String id() {
    return settings.id;
  }

  /** Returns the title, description, runbook and links. */
  public About about() {
    return settings.about;
  }

  /**
   * Returns the label that identifies the host of a sample, usually {@code instance}. Checks see
   * its value without the port as the label {@code host}.
   */
  public String hostLabel() {
    return settings.hostLabel;
  }

  /**
   * Returns the limit on how long before a failure its cause may have started. With the default of
   * 10 minutes, a disk that has been full for an hour is not blamed for new errors. The two are
   * reported as separate root causes.
   *
   * <p>The limit applies only if start times are known, for example because a {@code Watch}
   * evaluates the cluster repeatedly.
   */
  public Duration together() {
    return settings.together;
  }

  /**
   * Returns whether the failure of a component that users do not seem to need, such as a cache, is
   * only a warning for the cluster. See {@link #withUnneededDowngraded()}.
   */
  public boolean downgradesUnneeded() {
    return settings.downgradesUnneeded;
  }

  /** Returns the labels of the cluster itself, sorted by name. No value is empty. */
  public Map<String, String> labels() {
    return settings.labels;
  }

  /**
   * Returns the labels for the alerts and metrics of a component, sorted by name. They combine the
   * labels of the cluster with those of the component. If both have a label with the same name, the
   * value of the component is used. As in Prometheus, a label with an empty value is left out.
   *
   * @param component the id of a component. If there is no such component, the labels of the
   *     cluster are returned. An example is {@code source}, the id that stands for the source of
   *     the samples
   */
  public Map<String, String> labelsOf(String component) {
    Component found = components.get(component);
    return found == null || found.labels().isEmpty()
        ? labels()
        : CustomLabels.inherit(labels(), found.labels());
  }

  Topology topology() {
    return topology;
  }

  /**
   * Returns whether one of its components may need another, directly or indirectly, as far as
   * dependencies and the guesses of stacks say.
   *
   * @hidden
   */
  public boolean mayNeed(Component user, Component used) {
    return topology.mayNeed(user, used);
  }

  /** Returns the components in the order of the rule files. */
  public List<Component> components() {
    return List.copyOf(components.values());
  }

  /** Returns the component with this id, if there is one. */
  public Optional<Component> component(String wanted) {
    return Optional.ofNullable(components.get(wanted));
  }

  /**
   * Returns the components in dependency order: each comes after the components that it depends on,
   * and a redundancy group comes after its members. Dependencies of the kinds {@link
   * Impact#maybe()} and {@link Impact#none()} may form a cycle. In that case, the order does not
   * hold for them.
   */
  public List<Component> order() {
    return order;
  }

  /**
   * Returns the queries of all checks, without duplicates. While the set is unchanged, fetching it
   * is the same as fetching the {@link #plan()}. To rate several clusters with one snapshot, join
   * their queries: a source then reads all of them.
   */
  public Set<Query> queries() {
    // A replay holds every version of a cluster, so this must not make each keep a plan.
    return new QuerySet(newPlan());
  }

  /**
   * Returns the {@linkplain #queries() queries} together with a plan that says when this cluster
   * needs each of them. Given this collection, a Prometheus source skips the queries that cannot
   * change a rating, and keeps answers about the past for some minutes. Rate only this cluster with
   * the resulting snapshot.
   *
   * <p>The collection is immutable. A copy of it has no plan, so all of its queries are read.
   */
  public Collection<Query> plan() {
    return plan.get();
  }

  NeededReads neededReads() {
    return neededReads.get();
  }

  /** Returns the jobs that the checks read, without the basic checks of unrated jobs. */
  ReadJobs readJobs() {
    return readJobs.get();
  }

  private ReadJobs newReadJobs() {
    return new ReadJobs(
        components.values().stream()
            .filter(one -> !CatchAll.includes(one.id()))
            .flatMap(one -> one.checks().stream()));
  }

  private Collection<Query> newPlan() {
    return PlannedQueries.of(
        Stream.concat(
                components.values().stream().flatMap(component -> component.checks().stream()),
                settings.coverage.targets().stream())
            .toList(),
        Stream.of(
                components.values().stream().flatMap(Cluster::clues),
                settings.coverage.queries(),
                countedTargets.get().ofAllRoles().values().stream())
            .flatMap(queries -> queries)
            .toList());
  }

  /**
   * Returns a snapshot without the series that have ended, although no staleness marker says so,
   * and with the results of the probes that have timed out.
   */
  Snapshot corrected(Snapshot snapshot) {
    Snapshot counted = timedOutProbes.get().asFailed(countedTargets.get().once(snapshot));
    return settings
        .coverage
        .replaced()
        .map(query -> ReplacedPods.removeFrom(counted, query))
        .orElse(counted);
  }

  /** Returns the queries that no check rates. They help to name a cause, or to miss a sample. */
  private static Stream<Query> clues(Component component) {
    return Stream.concat(
        Stream.concat(component.position().queries(), HangingExporters.queries(component)),
        component.checks().stream()
            .flatMap(check ->
                Stream.of(
                        ProbeSteps.queries(check).stream(),
                        check.listedBy().stream(),
                        check.lastingMetrics().values().stream(),
                        check.exclusion().targets().stream().map(Query::of))
                    .flatMap(queries -> queries)));
  }

  /**
   * Rates every check on the samples in a snapshot, and combines the ratings into the status of the
   * cluster.
   *
   * @throws IllegalStateException if a condition written in Java throws; the message names the
   *     check
   */
  public ClusterStatus evaluate(Snapshot snapshot) {
    return evaluate(snapshot, (component, measured) -> measured);
  }

  /**
   * Fetches the samples of all checks from the source, and returns the status of the cluster.
   *
   * <p>If the rules generate components from the labels in the data, these components are
   * {@linkplain #discover(SampleSource) discovered} first. {@link ClusterStatus#cluster()} of the
   * result includes them.
   */
  public ClusterStatus evaluate(SampleSource source) {
    Cluster found = discover(source);
    return found.evaluate(source.fetch(found.plan()));
  }

  /**
   * Evaluates a snapshot like {@link #evaluate(Snapshot)}, but tolerates the failures of nodes that
   * are in maintenance. Failures of other nodes count as usual.
   *
   * <p>A check stays healthy if both of these are true:
   *
   * <ul>
   *   <li>All instances outside maintenance are healthy.
   *   <li>Enough instances are healthy that the check would be no worse than warning without the
   *       maintenance. For example, they still form a quorum.
   * </ul>
   *
   * <p>The maintenance also applies when you call {@link ClusterStatus#whatIf} on the result.
   *
   * @param maintenance the maintenance windows. A window has an effect only if it contains the time
   *     of the snapshot. If no check knows the node of a window, the status gets a remark
   */
  public ClusterStatus evaluate(Snapshot snapshot, Collection<NodeMaintenance> maintenance) {
    return evaluate(
        new Change.Scenario(this, snapshot, Map.of(), List.of(), List.copyOf(maintenance)), false);
  }

  /**
   * Evaluates a snapshot like {@link #evaluate(Snapshot)}, but lets a function replace the status
   * of each check before the ratings are combined. For example, the function can keep a check's
   * previous rating until a change has lasted long enough.
   *
   * @param inEffect receives a component and the status that the samples give for one of its
   *     checks. It returns the status to use instead. It is called once for each check, in the
   *     order of the components and their checks
   */
  public ClusterStatus evaluate(
      Snapshot snapshot, BiFunction<Component, CheckStatus, CheckStatus> inEffect) {
    return evaluate(Change.Scenario.of(this, snapshot), false, inEffect);
  }

  ClusterStatus evaluate(Change.Scenario scenario, boolean isHypothetical) {
    return evaluate(scenario, isHypothetical, (component, measured) -> measured);
  }

  private ClusterStatus evaluate(
      Change.Scenario scenario,
      boolean isHypothetical,
      BiFunction<Component, CheckStatus, CheckStatus> inEffect) {
    return new CheckStages(scenario).run(isHypothetical, inEffect).combine();
  }

  /**
   * Computes how the given ratings of components spread through dependencies and redundancy groups,
   * and returns the resulting ratings of all components and of the cluster. For example, a critical
   * database makes a shop with a hard dependency on it critical. No checks are evaluated and no
   * explanations are produced.
   *
   * @param own the rating of each component by id, before dependencies are taken into account. A
   *     component that is not in the map counts as healthy. A redundancy group that is not in the
   *     map is rated by its members
   */
  public Ratings ratings(Map<String, Rating> own) {
    RatingTable table = new RatingTable(this, own);
    return new Ratings(table.ofCluster(), table.all());
  }

  /**
   * The ratings of a cluster and its components, without explanations.
   *
   * @param cluster the rating of the cluster, which is the worst rating of its components. The
   *     members of a redundancy group count only through their group. A component with an
   *     {@linkplain Component#atMost() upper limit}, such as "at most warning", counts only up to
   *     that limit
   * @param components the rating of each component by id, in the order of the rule files
   */
  public record Ratings(Rating cluster, Map<String, Rating> components) {
    /**
     * Stores the rating of a cluster and the ratings of its components. The map is copied, and its
     * order is kept.
     */
    public Ratings {
      Objects.requireNonNull(cluster, "cluster");
      components = Collections.unmodifiableMap(new LinkedHashMap<>(components));
    }
  }

  @Override
  public String toString() {
    return "cluster " + id();
  }
}
