package dev.panopticon.rules.internal.draft.part;

import dev.panopticon.core.evidence.Kind;
import dev.panopticon.core.evidence.Workload;
import dev.panopticon.rules.internal.draft.pack.Pack;
import dev.panopticon.rules.internal.draft.site.Site;
import dev.panopticon.rules.internal.inventory.Owners;
import dev.panopticon.rules.internal.inventory.StackChoice;
import dev.panopticon.rules.internal.inventory.WorkloadName;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the systems that a team runs on Kubernetes, such as Keycloak or Cassandra. The file lists
 * them, because their packs need more than discovery can find. They still get the name, the stack
 * and the team that their workload would have without metrics.
 */
public record TeamSystems(Site site) {

  /** Returns the namespace of a part, unless it runs in several or serves the whole cluster. */
  public Optional<String> namespace(Part part) {
    List<String> all = workloads(part).stream().map(Workload::namespace).distinct().toList();
    return all.size() == 1 ? Optional.of(all.get(0)) : Optional.empty();
  }

  /** Returns the name of a part's only workload, unless its exporter runs in a separate pod. */
  public Optional<WorkloadName> name(Part part) {
    List<Workload> all = namespace(part).isPresent() ? scraped(part) : List.of();
    return all.stream().noneMatch(Owners::isExporter)
            && all.stream().map(one -> WorkloadName.of(one).withoutRole()).distinct().count() == 1
        ? all.stream().map(WorkloadName::of).sorted().findFirst()
        : Optional.empty();
  }

  /** Returns whether a part may use the stores beside it, as a service does. */
  public boolean isUser(Part part) {
    if (part.kind() == Kind.UNKNOWN) {
      return workloads(part).stream().allMatch(TeamSystems::mayBeService);
    }
    return part.kind() == Kind.PLATFORM
        && site.catalogue().packs().stream()
            .filter(pack -> pack.kind() == Kind.STORE)
            .flatMap(TeamSystems::needed)
            .noneMatch(part::has);
  }

  /** Returns whether a workload is taken for a service as long as no metric says otherwise. */
  public static boolean mayBeService(Workload workload) {
    return workload.is(Workload.DEPLOYMENT)
        && !StackChoice.isTool(workload.name())
        && !StackChoice.namesStore(workload.name());
  }

  private static Stream<String> needed(Pack pack) {
    return pack.impacts().keySet().stream().flatMap(role -> pack.players(role).stream());
  }

  private List<Workload> workloads(Part part) {
    if (servesAll(part)) {
      return List.of();
    }
    return part.workloads().isEmpty() ? scraped(part) : part.workloads();
  }

  /** A daemon set, or a pod without a workload, may serve the whole cluster. */
  private List<Workload> scraped(Part part) {
    List<Optional<Workload>> all =
        site.targets(part.jobs()).stream()
            .map(one -> site.inventory().owners().of(one.labels()))
            .map(owner -> owner.filter(one -> !one.is(Workload.DAEMON_SET)))
            .distinct()
            .toList();
    return all.contains(Optional.empty())
        ? List.of()
        : all.stream().flatMap(Optional::stream).toList();
  }

  private static boolean servesAll(Part part) {
    return part.kind() == Kind.PROXY
        || part.kind() == Kind.MACHINES
        || part.probesAddresses()
        || part.isUsedByPods()
        || Stream.of("kubernetes", "kubernetes-workloads", "prometheus", "alertmanager", "istio")
            .anyMatch(part::has);
  }
}
