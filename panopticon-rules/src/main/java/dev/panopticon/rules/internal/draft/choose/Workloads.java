package dev.panopticon.rules.internal.draft.choose;

import dev.panopticon.core.evidence.Kind;
import dev.panopticon.core.evidence.Workload;
import dev.panopticon.core.internal.promql.QueryFacts;
import dev.panopticon.core.internal.text.Conventions;
import dev.panopticon.rules.internal.draft.pack.Pack;
import dev.panopticon.rules.internal.draft.pack.Pack.Parameter;
import dev.panopticon.rules.internal.draft.part.Count;
import dev.panopticon.rules.internal.draft.part.Draft;
import dev.panopticon.rules.internal.draft.part.Part;
import dev.panopticon.rules.internal.draft.part.Size;
import dev.panopticon.rules.internal.draft.part.Value;
import dev.panopticon.rules.internal.draft.site.Site;
import dev.panopticon.rules.internal.inventory.Owners;
import dev.panopticon.rules.internal.inventory.Target;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * Lets Kubernetes say how many instances there should be, if the server has kube-state-metrics.
 * What runs on each node expects no number of nodes. What runs as a workload gets the checks of
 * that workload, so that both are one cause.
 */
final class Workloads {

  private static final String LISTED = "a minimum; Kubernetes lists them";
  private static final String VOTERS = "voters";

  private final Site site;

  /** The packs for the pods of a component, by their {@code adds-to}. */
  private final Map<String, Pack> additions = new HashMap<>();

  private final MeasuredWorkloads exporters;

  private Workloads(Site site) {
    this.site = site;
    this.exporters = new MeasuredWorkloads(site);
    site.catalogue().packs().forEach(one -> additions.putIfAbsent(one.hints().addsTo(), one));
  }

  /** Returns a draft whose parts have the sizes that Kubernetes leaves them. */
  static Draft apply(Draft draft) {
    // The component that rates all deployments also reports it if kube-state-metrics is down.
    if ((!draft.site().workloadFacts().hasNodes() && draft.site().workloads().isEmpty())
        || draft.parts().stream().noneMatch(one -> one.has("kubernetes-workloads"))) {
      return draft;
    }
    return new Workloads(draft.site()).join(draft);
  }

  private Draft join(Draft draft) {
    List<Part> parts = draft.parts();

    List<Part> changed = new ArrayList<>();
    for (Part part : parts) {
      List<Target> targets = site.targets(part.jobs());
      String namespace = Target.common(targets, Target::namespace).orElse("");
      Workload workload = Target.workload(targets).orElseGet(() -> new Workload(namespace, "", ""));
      String name = workload.name();
      List<Workload> all = deployments(name);
      Part own = withoutNodeCount(withoutReplacedChecks(part));
      if (all.contains(workload) && part.size().scales() && canJoin(part, "deployments")) {

        own = withDeployment(part, workload);
        if (all.size() > 1) {
          own =
              own.withSelection(
                  own.selection().withWhere(Selections.inNamespaces(own.jobs(), targets)));
        }
      } else if ((own.kind() == Kind.STORE || workload.is(Workload.STATEFUL_SET))
          && canJoin(own, "workloads")) {
        own = withReadyPods(own, targets);
      }
      changed.add(own);
    }
    return draft.withParts(changed);
  }

  private List<Workload> deployments(String name) {
    return site.workloads().stream()
        .filter(one -> one.name().equals(name) && one.is(Workload.DEPLOYMENT))
        .toList();
  }

  /**
   * Returns whether a component can have the checks of a workload. Its {@code where} must not have
   * labels that would be required of kube-state-metrics in vain.
   */
  private boolean canJoin(Part part, String addsTo) {
    Set<String> labels = part.job().where().keySet();
    return additions.containsKey(addsTo)
        && part.jobs().size() == 1
        && !part.job().pushes()
        && !part.job().listsInstances()
        && (part.selection().where().isEmpty()
            || (!labels.isEmpty()
                && labels.stream()
                    .allMatch(one ->
                        Conventions.NAMESPACE_LABELS.contains(one) || Workload.lacksLabel(one))))
        && site.targets(part.jobs()).stream().noneMatch(one -> one.namespace().isEmpty());
  }

  private Part withReadyPods(Part part, List<Target> targets) {
    List<Workload> measured =
        targets.stream().flatMap(one -> exporters.measuredBy(one).stream()).distinct().toList();
    if (measured.stream().map(Workload::namespace).distinct().count() != 1) {
      return part;
    }
    String namespace = measured.get(0).namespace();
    boolean isGuess = Target.workload(targets).filter(Owners::isExporter).isPresent();
    Part joined =
        part.withPack(Objects.requireNonNull(additions.get("workloads")))
            .withParameter(
                "workloads",
                Value.list(measured.stream().map(Workload::name).toList())
                    .because(isGuess ? "a guess at what its exporter measures" : ""))
            .withWorkloads(measured)
            .withParameter("workload_namespace", Value.name(namespace))
            .withCheckKey(
                "ready-pods",
                VOTERS,
                Value.of(0).because("a dead kube-state-metrics is reported once"));
    return isGuess && part.kind() == Kind.STORE
        ? joined.withKey(
            "title", Value.name(part.packs().get(0).titleFor(measured.get(0).name(), namespace)))
        : joined;
  }

  private Part withDeployment(Part part, Workload deployment) {
    String job = part.job().label();
    Part joined =
        part.withPack(Objects.requireNonNull(additions.get("deployments")))
            .withWorkloads(List.of(deployment))
            .withParameter("deployment", Value.name(deployment.name()))
            .withParameter("deployment_job", Value.name(job));
    if (part.kind() != Kind.SERVICE && part.kind() != Kind.UNKNOWN) {
      // Others need a proxy or a name server, even if it was scaled to zero.
      return withMinimum(joined, Size.Rule.AT_LEAST, LISTED);
    }
    return withMinimum(joined, Size.Rule.AS_DEPLOYED, "");
  }

  /** An added pack may rate something better than its base pack can with plain selectors. */
  private static Part withoutReplacedChecks(Part part) {
    Part changed = part;
    for (Pack added : part.packs().stream().filter(Pack::isAddition).toList()) {
      for (String check : added.hints().disable()) {
        changed = changed.withoutCheck(check, added.hints().reason());
      }
    }
    return changed;
  }

  /** A node that has died is still listed, and its targets are still scraped. */
  private Part withoutNodeCount(Part part) {
    Optional<String> nodes =
        part.parameter(
                one -> !one.isJob() && QueryFacts.of(one.foundBy()).readsNameWith("kube_node_info"))
            .map(Parameter::name);
    if (nodes.isPresent()) {
      return part.size().parameters().contains(nodes.get())
          ? withMinimum(part, part.size().rule(), LISTED)
          : part.withCounts(
                  part.counts().stream()
                      .filter(count -> !count.parameter().equals(nodes.get()))
                      .toList())
              .withParameter(nodes.get(), Value.of(1).because(LISTED));
    }
    if (part.kind() != Kind.MACHINES
        || part.size().parameters().size() != 1
        || !site.targets(part.jobs()).stream().allMatch(Target::isPod)) {
      return part;
    }
    List<String> names =
        Target.values(
            site.targets(part.jobs()),
            target -> target.labels().value("pod").replaceFirst("-[a-z0-9]+$", ""));

    return withMinimum(part, Size.Rule.AT_LEAST, LISTED)
        .withPack(
            site,
            "kubernetes-daemon-set",
            one -> one.withParameter("daemon_sets", Value.list(names)));
  }

  /** Returns a part that expects at least one instance, and counts none. */
  private static Part withMinimum(Part part, Size.Rule rule, String why) {
    return part.withSize(part.size().withRule(rule).withNumber(1, why))
        .withCounts(part.counts().stream().filter(count -> count.use() != Count.Use.SIZE).toList());
  }
}
