package dev.panopticon.rules.draft;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.core.text.Text;
import dev.panopticon.rules.internal.loader.ClusterLoader;
import dev.panopticon.rules.internal.loader.Kind;
import dev.panopticon.rules.internal.loader.LoadedCluster;
import dev.panopticon.rules.internal.probe.NoData;
import dev.panopticon.rules.problem.Problems;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A generated cluster file for the jobs that a Prometheus server scrapes or receives, meant as a
 * starting point for editing. Each system or service becomes one component, which extends the
 * {@linkplain RulePack packs} that recognize its metrics. The request counters of other jobs are
 * found by their shape. The file also has the dependencies that the metrics show, and the stacks
 * within which others are guessed. Services in a service graph or mesh are not listed one by one.
 * They get one template (a family), which generates a component for each service that exists at the
 * time of a poll.
 */
public final class ClusterDraft {
  private static final int MAX_NAMED = 50;
  private static final int MAX_JOB_LINES = 16;
  private static final int MAX_UNFINISHED = 5;

  private final String cluster;
  private final Map<String, String> where;
  private final ServerQueries server;
  private final Inventory inventory;
  private final Sizes sizes;
  private final Families families;
  private final List<DraftComponent> components;
  private final StackLabel stacks;
  private final Edges edges;

  private final Fitting fitting;

  /**
   * The findings of {@link #fittedTo}.
   *
   * @param disabled the paths of the checks that it has disabled or left out
   * @param blind the paths of the checks that stay enabled, but have nothing to measure
   * @param unfinished what it has left out because a query failed
   */
  private record Fitting(List<String> disabled, List<String> blind, List<String> unfinished) {}

  private ClusterDraft(String cluster, SampleSource source, Map<String, String> where)
      throws DraftException {
    this.cluster = Ids.of(cluster);
    this.where = new LinkedHashMap<>(where);
    this.server = new ServerQueries(source, where);
    List<Pack> packs = RulePack.withDetails();
    this.families = Families.find(server, packs);
    this.inventory = Inventory.of(server, packs, !families.hasCalls());
    this.sizes = new Sizes(inventory, server);
    List<DraftComponent> known = Joins.of(inventory, PackChoice.of(inventory, sizes, packs));
    List<DraftComponent> all =
        new ArrayList<>(
            ShortWindows.set(server, new UnknownJobs(inventory, server, sizes).addTo(known)));
    all.replaceAll(inventory.applications()::withCounter);
    all.replaceAll(inventory.applications()::withSecondProtocol);
    all.replaceAll(component -> LogCommands.add(component, inventory));
    all = Backends.markProxies(inventory, BatchChecks.add(inventory, server, all));
    all = GatewayChecks.add(inventory, server, all);
    if (server.isOneNamespace()) {
      all = Surroundings.add(all, inventory, server.inAllNamespaces(), packs);
    }
    List<DraftComponent> sized =
        new Workloads(inventory, server, packs).apply(families.choose(all, inventory), families);
    if (!server.isOneNamespace()) {
      sized.replaceAll(
          one -> LogCommands.removeIfImplied(TargetKeys.inItsNamespace(one, inventory)));
    }
    sized.sort(Comparator.comparing(DraftComponent::kind).thenComparing(DraftComponent::id));
    Calls calls = Calls.of(inventory, server, sized);
    this.stacks = new StackLabel(inventory, sized, families);
    this.edges = new Edges(inventory, calls, stacks, sized);
    families.place(stacks);
    this.components = calls.withHostNames(sized).stream().map(edges::withPosition).toList();
    this.fitting = new Fitting(List.of(), List.of(), List.of());
  }

  private ClusterDraft(ClusterDraft draft, List<DraftComponent> components, Fitting fitting) {
    this.cluster = draft.cluster;
    this.where = draft.where;
    this.server = draft.server;
    this.inventory = draft.inventory;
    this.sizes = draft.sizes;
    this.families = draft.families;
    this.stacks = draft.stacks;
    this.edges = draft.edges;
    this.components = components;
    this.fitting = fitting;
  }

  /**
   * Queries a server for its jobs, targets and metrics, and creates a draft from them.
   *
   * @param cluster the id to give the cluster; it is converted to lowercase words joined by hyphens
   * @param source a Prometheus server, or another source that evaluates PromQL
   * @param where the label values that select this cluster's series on a server that holds several
   *     clusters; otherwise an empty map
   * @throws DraftException if a query fails, the server has no targets, or the selected targets
   *     belong to more than one cluster
   */
  public static ClusterDraft of(String cluster, SampleSource source, Map<String, String> where)
      throws DraftException {
    return new ClusterDraft(cluster, source, where);
  }

  /**
   * Returns a copy of this draft that is adjusted to the data on the server. To get the arguments,
   * load the {@link #text()} of this draft as a cluster and run its queries.
   *
   * <p>The copy disables checks that need a metric the server has not had during the last day. If
   * all checks of a rule file named {@code *-trends.yaml} lack their metrics, the copy omits that
   * file. It raises the latency limit of a service that was slower than that on the last day. If
   * the server does not answer a query for that, the text and the summary say what is left out.
   *
   * @param loaded the cluster loaded from the text of this draft
   * @param snapshot the server's results for the queries of that cluster
   * @throws DraftException if a query fails
   */
  public ClusterDraft fittedTo(Cluster loaded, Snapshot snapshot) throws DraftException {
    Map<String, Map<String, Line>> unseen =
        new UnseenMetrics(snapshot, inventory.leftOut()).find(server, loaded);
    List<String> disabled = new ArrayList<>();
    unseen.forEach((id, own) -> own.keySet().forEach(check -> disabled.add(id + "/" + check)));
    List<String> unproved = new ArrayList<>(blindChecks(loaded, snapshot));
    unproved.removeAll(disabled);
    LatencyLimits limits = LatencyLimits.measure(server, components, loaded);
    List<DraftComponent> fitted = new ArrayList<>(components);
    fitted.replaceAll(one -> limits.apply(one).without(unseen.getOrDefault(one.id(), Map.of())));
    return new ClusterDraft(
        this, fitted, new Fitting(disabled, unproved, unfinished(limits, loaded, snapshot)));
  }

  private static List<String> unfinished(LatencyLimits limits, Cluster loaded, Snapshot snapshot) {
    List<String> unanswered = UnseenMetrics.unanswered(loaded, snapshot);
    List<String> all = new ArrayList<>();
    if (!unanswered.isEmpty()) {
      all.add("the search for missing metrics of " + Text.list(unanswered, MAX_UNFINISHED));
    }
    if (!limits.unmeasured().isEmpty()) {
      all.add("measured latency limits for " + Text.list(limits.unmeasured(), MAX_UNFINISHED));
    }
    return all;
  }

  /** Returns the reason for each thing that the file lacks. */
  Map<String, String> omissions() {
    Map<String, String> reasons = new LinkedHashMap<>(inventory.unrated());
    fitting.unfinished().forEach(what -> reasons.put(what, ServerQueries.UNANSWERED));
    return reasons;
  }

  /**
   * These checks stay enabled, because their metrics may appear with the first request or fault.
   */
  private List<String> blindChecks(Cluster loaded, Snapshot snapshot) {
    Set<String> scope = new HashSet<>(where.keySet());
    inventory.jobs().forEach(job -> scope.addAll(job.where().keySet()));
    NoData dead = new NoData(snapshot, scope::contains);
    dead.ask(
        server.source(),
        List.of(),
        loaded.components().stream().flatMap(component -> component.checks().stream()).toList());
    List<String> withoutCounter =
        components.stream().filter(DraftComponent::lacksCounter).map(DraftComponent::id).toList();
    List<String> paths = new ArrayList<>();
    for (Component component : loaded.components()) {
      component.checks().stream()
          .filter(check -> !withoutCounter.contains(component.id()))
          .filter(check -> !dead.blinding(check).isEmpty())
          .forEach(check -> paths.add(component.id() + "/" + check.id()));
    }
    return paths;
  }

  /**
   * Compares an existing cluster file with what the server scrapes now, and describes the
   * differences for the user: YAML to paste for new jobs, instance counts that differ, and jobs
   * that no longer have targets.
   *
   * <p>A component uses a {@linkplain RulePack rule pack} by naming it under the key {@code
   * extends}. If the file does not use that key yet, the result also proposes the packs and
   * dependencies that the file lacks.
   *
   * @return the lines to print; empty if there are no differences
   * @throws IllegalArgumentException if the file has errors
   */
  public List<String> comparedWith(Path clusterFile) {
    return comparison(clusterFile).lines();
  }

  /**
   * Returns the text of a cluster file with a component added for each new job. No line is changed
   * or removed, so {@link #comparedWith} may still find differences. Nothing is written.
   *
   * @throws IllegalArgumentException if the file has errors
   * @throws IOException if the file cannot be read as UTF-8
   * @throws DraftException if the layout of the file has no room for further lines
   */
  public String addedTo(Path clusterFile) throws IOException, DraftException {
    List<String> added = comparison(clusterFile).added();
    String text = Files.readString(clusterFile);
    return added.isEmpty() ? text : Insertion.into(text, added);
  }

  private DraftComparison comparison(Path clusterFile) {
    LoadedCluster loaded =
        new ClusterLoader(new Problems())
            .load(clusterFile, Map.of())
            .orElseThrow(
                () -> new IllegalArgumentException("the file must load, was " + clusterFile));
    return new DraftComparison(this, loaded.discover(server.source()));
  }

  /** Returns the YAML of the cluster file, with comments that explain what to edit. */
  public String text() {
    return DraftText.print(this);
  }

  /**
   * Returns a summary for the user, with one line per job, or on a large site per pack: the rule
   * packs that cover it, its number of targets, and the targets that are down. The last lines say
   * what is not rated, if anything: the checks for which {@link #fittedTo} found no metrics, and
   * the jobs without request metrics.
   */
  public List<String> summary() {
    List<String> lines = jobLines();
    lines.addAll(families.summary());
    stacks.summary().ifPresent(lines::add);
    lines.addAll(inventory.warnings());
    Map<String, List<String>> byReason = new LinkedHashMap<>();
    omissions()
        .forEach((job, why) -> byReason.computeIfAbsent(why, key -> new ArrayList<>()).add(job));
    byReason.forEach(
        (why, jobs) ->
            lines.add("left out: %s; %s".formatted(Text.list(jobs, MAX_UNFINISHED), why)));
    addList(lines, "switched off, as the server lacks their metrics", fitting.disabled());
    addList(lines, "nothing to measure, as the server lacks their metrics", fitting.blind());
    List<String> unrated =
        components.stream()
            .filter(this::lacksRequests)
            .flatMap(component -> component.jobs().stream())
            .map(Job::title)
            .sorted()
            .toList();
    if (!unrated.isEmpty()) {
      lines.add("no request metrics found for: " + Text.list(unrated, MAX_NAMED));
    }
    return lines;
  }

  private void addList(List<String> lines, String heading, List<String> names) {
    if (!names.isEmpty()) {
      int max = inventory.jobs().size() > MAX_JOB_LINES ? MAX_UNFINISHED : MAX_NAMED;
      lines.add(heading + ": " + Text.list(names, max));
    }
  }

  private List<String> jobLines() {
    List<String> lines = new ArrayList<>();
    int width = inventory.jobs().stream().mapToInt(job -> job.title().length()).max().orElse(0);
    Map<String, List<String>> groups = new TreeMap<>();
    for (Job job : inventory.jobs()) {
      if (inventory.jobs().size() <= MAX_JOB_LINES) {
        lines.add(job.title() + " ".repeat(width - job.title().length()) + "  " + summary(job));
        continue;
      }
      boolean isLeftOut = inventory.leftOut().contains(job.label());
      String pack = packs(job, one -> "").stream().findFirst().orElse("no pack knows");
      String group = isLeftOut ? "left out, as they never answered" : pack;
      groups.computeIfAbsent(group, key -> new ArrayList<>()).add(job.title());
      if (!isLeftOut && !missing(job).isEmpty()) {
        groups.computeIfAbsent("with missing targets", key -> new ArrayList<>()).add(job.title());
      }
    }
    groups.forEach((pack, jobs) -> addList(lines, pack, jobs));
    return lines;
  }

  private List<String> packs(Job job, Function<DraftComponent, String> details) {
    List<String> names = new ArrayList<>();
    for (DraftComponent one :
        Stream.concat(families.all().stream(), components.stream())
            .filter(any -> inventory.isRated(job, any))
            .toList()) {
      if (one.kind() != Kind.UNKNOWN && !one.packs().isEmpty() && !one.lacksCounter()) {
        names.add(packOf(job, one).name() + details.apply(one));
      } else if (one.keys().containsKey(Edges.BEHIND)) {
        names.add("service with the counter of its proxy");
      }
    }
    return names.stream().distinct().toList();
  }

  private String missing(Job job) {
    return sizes.missing(
        List.of(job),
        components.stream()
            .filter(one -> one.jobs().equals(List.of(job)))
            .mapToInt(DraftComponent::size)
            .max()
            .orElse(0));
  }

  private String summary(Job job) {
    if (inventory.leftOut().contains(job.label())) {
      return "left out: it never answered";
    }
    List<String> packs = packs(job, this::counterOf);
    List<Target> targets = inventory.targets(Set.of(job));
    String missing = missing(job);
    return (packs.isEmpty()
            ? "no pack knows it: %d, only checked for %s"
                .formatted(targets.size(), job.pushes() ? "pushing" : "being up")
            : "%s, %d".formatted(String.join(" and ", packs), targets.size()))
        + (missing.isEmpty() ? "" : ": " + missing);
  }

  private String counterOf(DraftComponent component) {
    return component.jobs().stream()
        .filter(job -> component.has(Shapes.PACK))
        .flatMap(job -> inventory.applications().counter(job).stream())
        .map(
            one ->
                " with "
                    + one.metric().name()
                    + (one.fit() == ServiceCounter.Fit.GUESS ? " and a guess at its failures" : ""))
        .findFirst()
        .orElse("");
  }

  private Pack packOf(Job job, DraftComponent component) {
    return component.packs().stream()
        .filter(pack -> !pack.hints().joins().isEmpty() && inventory.isKnown(job, pack))
        .findFirst()
        .orElse(component.packs().get(0));
  }

  /** Returns whether a component may serve requests, but has no metrics that a pack can rate. */
  boolean lacksRequests(DraftComponent component) {
    if (component.keys().containsKey(Edges.BEHIND)) {
      return false;
    }
    if (component.has(Shapes.PACK)) {
      return component.lacksCounter() && !families.ratesRequests(component.id());
    }
    if (component.kind() == Kind.PROXY) {
      return component.packs().stream().noneMatch(Pack::ratesFailures);
    }
    return (component.kind() == Kind.SERVICE || component.kind() == Kind.UNKNOWN)
        && !families.ratesRequests(component.id())
        && component.jobs().stream()
            .noneMatch(job -> job.usesGateway() || inventory.hasRequests(job));
  }

  boolean hasServices() {
    return components.stream()
        .anyMatch(one -> one.kind() == Kind.SERVICE || one.keys().containsKey(Edges.BEHIND));
  }

  Families families() {
    return families;
  }

  String cluster() {
    return cluster;
  }

  Map<String, String> where() {
    return Collections.unmodifiableMap(where);
  }

  ServerQueries server() {
    return server;
  }

  Inventory inventory() {
    return inventory;
  }

  List<DraftComponent> components() {
    return components;
  }

  Edges edges() {
    return edges;
  }
}
