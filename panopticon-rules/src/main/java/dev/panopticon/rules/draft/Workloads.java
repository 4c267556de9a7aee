package dev.panopticon.rules.draft;

import dev.panopticon.core.evidence.Coverage;
import dev.panopticon.core.evidence.Workload;
import dev.panopticon.core.promql.LabelMatcher;
import dev.panopticon.core.promql.StoreLimits;
import dev.panopticon.rules.draft.RulePack.Parameter;
import dev.panopticon.rules.internal.loader.Kind;
import dev.panopticon.rules.internal.yaml.YamlValues;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Lets Kubernetes say how many instances there should be, if the server has kube-state-metrics.
 * What runs on each node expects no number of nodes. What runs as a workload gets the checks of
 * that workload, so that both are one cause.
 */
final class Workloads {
  /** The parameter for the namespace of a store, which need not be that of its exporter. */
  static final String NAMESPACE = "workload_namespace";

  private static final String NODES = "count by (node) (kube_node_info)";

  private static final String AVAILABLE =
      "kube_deployment_status_replicas_available{namespace!~\"${kubernetes_ignored}\"}";
  private static final String WANTED = "kube_deployment_spec_replicas{deployment=~\"${%s}\"}";
  private static final String UNSCRAPED =
      "sum(min_over_time(kube_daemonset_status_number_ready{%s}[5m]))"
          + " - on () group_right () count by (job) (up{%s})";

  private static final Line ONE = new Line("1", "a minimum; Kubernetes lists them");
  private static final String SCRAPED = "scraped";
  private static final String VOTERS = "voters";

  /** The names are part of queries. */
  private static final int MAX_LIST_LENGTH = StoreLimits.MAX_QUERY_BYTES / 2;

  private final Inventory inventory;

  /** The packs for the pods of a component, by their {@code adds-to}. */
  private final Map<String, Pack> additions = new HashMap<>();

  private final boolean hasNodes;
  private final boolean isOneNamespace;
  private final KnownWorkloads known;

  Workloads(Inventory inventory, ServerQueries server, Collection<Pack> packs)
      throws DraftException {
    this.inventory = inventory;
    packs.forEach(one -> additions.putIfAbsent(one.hints().addsTo(), one));
    this.hasNodes = !server.inAllNamespaces().ask(NODES).isEmpty();
    this.isOneNamespace = server.isOneNamespace();
    this.known = new KnownWorkloads(inventory, server);
  }

  /**
   * Returns the components with the sizes that Kubernetes leaves them.
   *
   * @param families the families of the draft
   */
  List<DraftComponent> apply(List<DraftComponent> components, Families families) {
    // The component that rates all deployments also reports it if kube-state-metrics is down.
    if (!hasNodes || components.stream().allMatch(one -> ratedApart(one).isEmpty())) {
      return new ArrayList<>(components);
    }
    Set<String> ids = components.stream().map(DraftComponent::id).collect(Collectors.toSet());
    Set<Workload> found = new HashSet<>();
    int length = 0;
    List<DraftComponent> changed = new ArrayList<>();
    for (DraftComponent component : components) {
      List<Target> targets = inventory.targets(component.jobs());
      String namespace = Target.common(targets, Target::namespace).orElse("");
      Workload workload = Target.workload(targets).orElseGet(() -> new Workload(namespace, "", ""));
      String name = workload.name();
      List<Workload> all = deployments(name);
      DraftComponent own = withoutNodeCount(withoutReplacedChecks(component));
      if (all.contains(workload)
          && component.scales()
          && canJoin(component, "deployments")
          && length < MAX_LIST_LENGTH
          && found.add(workload)) {
        length += name.length() + 1;
        own = withDeployment(component, name);
        if (all.size() > 1) {
          own = own.withKey(TargetKeys.WHERE, TargetKeys.inNamespaces(own.jobs(), targets));
        }
      } else if ((own.kind() == Kind.STORE || workload.is(Workload.STATEFUL_SET))
          && canJoin(own, "workloads")) {
        own = withReadyPods(own, targets);
      }
      // A component with the id of a member adds to it, in all namespaces of that member.
      boolean isOnly = known.named(name).equals(List.of(workload));
      String id = Ids.of(isOnly ? name : name + "-" + namespace);
      boolean hasPods =
          own.scales() || (own.kind() == Kind.STORE && !KnownWorkloads.isExporter(workload));
      boolean isRenamed =
          families.hasWorkload(name) && (isOnly ? hasPods : own.id().equals(Ids.of(name)));
      changed.add(isRenamed && ids.add(id) ? own.withId(id) : own);
    }
    // Other packs skip a deployment by its name, so each one of that name must have a component.
    Set<String> rated = new TreeSet<>(found.stream().map(Workload::name).toList());
    rated.removeIf(name -> !found.containsAll(deployments(name)));
    rated.stream()
        .filter(families::hasWorkload)
        .map(Ids::of)
        .filter(ids::add)
        .forEach(families.excluded()::add);
    Line names = Line.list(rated, "their own components rate these deployments");
    changed.replaceAll(
        one ->
            ratedApart(one)
                .filter(name -> !rated.isEmpty())
                .map(
                    name ->
                        (isOneNamespace ? one : one.withCheck("namesakes", namesakes(name, found)))
                            .withParameter(name, names))
                .orElse(one));
    return changed;
  }

  /**
   * Returns the check for later deployments that only share their name with one that has a
   * component.
   */
  private static Map<String, Line> namesakes(String parameter, Set<Workload> rated) {
    Map<String, Set<String>> byNamespace = new TreeMap<>();
    rated.forEach(
        one ->
            byNamespace.computeIfAbsent(one.namespace(), key -> new TreeSet<>()).add(one.name()));
    StringBuilder query = new StringBuilder(WANTED.formatted(parameter));
    byNamespace.forEach(
        (namespace, names) -> {
          String known =
              " unless kube_deployment_spec_replicas{%s,%s}"
                  .formatted(
                      new LabelMatcher("namespace", List.of(namespace)),
                      new LabelMatcher("deployment", List.copyOf(names)));
          // Those that do not fit are rated twice, which still gives one cause.
          query.append(query.length() + known.length() < MAX_LIST_LENGTH / 2 ? known : "");
        });
    Map<String, Line> check = new LinkedHashMap<>();
    check.put("title", Line.of("Deployments of these names in other namespaces"));
    check.put("fault", Line.of("have a deployment without pods"));
    check.put(
        "queries",
        Line.of(
            "{ available: %s, wanted: %s }"
                .formatted(YamlValues.quoted(AVAILABLE), YamlValues.quoted(query.toString()))));
    check.put(TargetKeys.BY, Line.of("[namespace, deployment]"));
    check.put("join-on", Line.of("[instance, namespace, deployment]"));
    check.put(VOTERS, Line.of("0"));
    check.put("absent", Line.of("0"));
    check.put("healthy", Line.of("available > 0 || wanted == 0"));
    check.put("combine", Line.of("worst"));
    check.put("for", Line.of("5m"));
    return check;
  }

  private List<Workload> deployments(String name) {
    return known.named(name).stream().filter(one -> one.is(Workload.DEPLOYMENT)).toList();
  }

  /** Returns the first parameter of this kind that a pack of the component declares. */
  private static Optional<String> parameter(DraftComponent component, Predicate<Parameter> kind) {
    return component.packs().stream()
        .flatMap(one -> one.parameters().stream())
        .filter(kind)
        .map(Parameter::name)
        .findFirst();
  }

  /** Returns the parameter for the deployments that a component leaves to others. */
  private static Optional<String> ratedApart(DraftComponent component) {
    return parameter(component, one -> one.name().endsWith("_rated_apart"));
  }

  /**
   * Returns whether a component can have the checks of a workload. Its {@code where} must not have
   * labels that would be required of kube-state-metrics in vain.
   */
  private boolean canJoin(DraftComponent component, String addsTo) {
    Set<String> labels = component.jobs().get(0).where().keySet();
    return additions.containsKey(addsTo)
        && component.jobs().size() == 1
        && !component.jobs().get(0).pushes()
        && !component.jobs().get(0).listsInstances()
        && (!component.keys().containsKey(TargetKeys.WHERE)
            || (!labels.isEmpty()
                && labels.stream()
                    .allMatch(one -> Coverage.NAMESPACE.contains(one) || Workload.lacksLabel(one))))
        && inventory.targets(component.jobs()).stream().noneMatch(one -> one.namespace().isEmpty());
  }

  private DraftComponent withReadyPods(DraftComponent component, List<Target> targets) {
    List<Workload> measured =
        targets.stream().flatMap(one -> known.measuredBy(one).stream()).distinct().toList();
    if (measured.stream().map(Workload::namespace).distinct().count() != 1) {
      return component;
    }
    String namespace = measured.get(0).namespace();
    boolean isGuess = Target.workload(targets).filter(KnownWorkloads::isExporter).isPresent();
    DraftComponent joined =
        component
            .withPack(Objects.requireNonNull(additions.get("workloads")))
            .withParameter(
                "workloads",
                Line.list(
                    measured.stream().map(Workload::name).toList(),
                    isGuess ? "a guess at what its exporter measures" : ""))
            .withParameter(NAMESPACE, Line.of(YamlValues.name(namespace)))
            .withCheckKey(
                "ready-pods", VOTERS, new Line("0", "a dead kube-state-metrics is reported once"));
    return isGuess && component.kind() == Kind.STORE
        ? joined.withKey(
            "title",
            Line.of(
                YamlValues.name(
                    PackChoice.title(component.packs().get(0), measured.get(0).name(), namespace))))
        : joined;
  }

  private DraftComponent withDeployment(DraftComponent component, String name) {
    String job = component.jobs().get(0).label();
    DraftComponent joined =
        component
            .withPack(Objects.requireNonNull(additions.get("deployments")))
            .withParameter("deployment", Line.of(YamlValues.name(name)))
            .withParameter("deployment_job", Line.of(YamlValues.name(job)));
    if (component.kind() != Kind.SERVICE && component.kind() != Kind.UNKNOWN) {
      // Others need a proxy or a name server, even if it was scaled to zero.
      return withMinimum(joined, ONE);
    }
    return withMinimum(joined, Line.of("1"))
        .withKey(VOTERS, new Line("{ at-least: 0 }", "its deployment says how many"));
  }

  /** An added pack may rate something better than its base pack can with plain selectors. */
  private static DraftComponent withoutReplacedChecks(DraftComponent component) {
    DraftComponent changed = component;
    for (Pack added : component.packs().stream().filter(Pack::isAddition).toList()) {
      for (String check : added.hints().disable()) {
        changed = changed.withCheckKey(check, "enabled", new Line("false", added.hints().reason()));
      }
    }
    return changed;
  }

  /** A node that has died is still listed, and its targets are still scraped. */
  private DraftComponent withoutNodeCount(DraftComponent component) {
    Optional<String> nodes =
        parameter(component, one -> one.foundBy().startsWith("count(kube_node_info"));
    if (nodes.isPresent()) {
      DraftComponent changed = component.withParameter(nodes.get(), ONE);
      return counts(component).equals(List.of(nodes.get())) ? changed.withSize(1) : changed;
    }
    if (component.kind() != Kind.MACHINES
        || counts(component).size() != 1
        || !inventory.targets(component.jobs()).stream().allMatch(Target::isPod)) {
      return component;
    }
    List<String> names =
        Target.values(
            inventory.targets(component.jobs()),
            target -> target.labels().value("pod").replaceFirst("-[a-z0-9]+$", ""));
    String query =
        UNSCRAPED.formatted(
            new LabelMatcher("daemonset", names),
            new LabelMatcher("job", Job.labels(component.jobs())));
    return withMinimum(component, ONE)
        .withKey(VOTERS, Line.of("{ at-least: %s }".formatted(counts(component).get(0))))
        .withCheckKey(SCRAPED, "title", Line.of("Pods of the daemon set that are not scraped"))
        .withCheckKey(SCRAPED, "query", Line.of(YamlValues.restOfLine(query)))
        .withCheckKey(SCRAPED, TargetKeys.BY, Line.of("job"))
        .withCheckKey(SCRAPED, VOTERS, Line.of("0"))
        .withCheckKey(SCRAPED, "healthy", Line.of("value <= 0"))
        .withCheckKey(SCRAPED, "else", Line.of("warning"))
        .withCheckKey(SCRAPED, "for", Line.of("5m"));
  }

  private static DraftComponent withMinimum(DraftComponent component, Line one) {
    DraftComponent changed = component.withSize(1);
    for (String count : counts(component)) {
      changed = changed.withParameter(count, one);
    }
    return changed;
  }

  /** Returns the parameters that say how many instances a component has. */
  private static List<String> counts(DraftComponent component) {
    return component.packs().stream()
        .map(one -> one.about().voters())
        .filter(component.parameters()::containsKey)
        .distinct()
        .toList();
  }
}
