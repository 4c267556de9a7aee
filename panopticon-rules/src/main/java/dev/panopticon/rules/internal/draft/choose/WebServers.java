package dev.panopticon.rules.internal.draft.choose;

import dev.panopticon.core.evidence.Kind;
import dev.panopticon.core.evidence.Workload;
import dev.panopticon.rules.internal.draft.part.Draft;
import dev.panopticon.rules.internal.draft.part.Part;
import dev.panopticon.rules.internal.draft.part.Value;
import dev.panopticon.rules.internal.draft.site.Site;
import dev.panopticon.rules.internal.inventory.Backend;
import dev.panopticon.rules.internal.inventory.Candidate;
import dev.panopticon.rules.internal.inventory.Linker;
import dev.panopticon.rules.internal.inventory.Target;
import dev.panopticon.rules.internal.inventory.WorkloadName;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/**
 * Tells the web server or sidecar of one Kubernetes workload from a proxy through which others are
 * reached. The same programs are used for both, so their backends decide.
 */
final class WebServers {
  private static final String ERRORS = "errors";

  private final Site site;
  private final List<Part> parts;
  private final Linker<Workload> workloads;

  private WebServers(Draft draft) {
    this.site = draft.site();
    this.parts = draft.parts();
    this.workloads = new Linker<>(site.workloads().stream().map(Candidate::of).toList());
  }

  /** Returns a draft in which the web servers of workloads are services. */
  static Draft asServices(Draft draft) {
    return FollowedParts.arePossible(draft.site())
        ? draft.map(new WebServers(draft)::asService)
        : draft;
  }

  private Part asService(Part part) {
    if (part.kind() != Kind.PROXY
        || part.has(Proxies.ACCESS_LOG)
        || part.packs().stream().noneMatch(one -> one.kind() == Kind.PROXY)) {
      return part;
    }
    Part service = part.withKind(Kind.SERVICE).withSettings(part.settings().withChecks(Map.of()));
    boolean namesBackends = part.packs().stream().anyMatch(pack -> !pack.backends().isEmpty());
    return new FollowedParts(site)
        .workload(service)
        .filter(own -> !namesBackends || servesOnlyItself(part, own))
        .map(own -> namesBackends ? withLimitsOfService(service) : service)
        .orElse(part);
  }

  /** The limits of a proxy are mild, because those of the services behind it decide. */
  private static Part withLimitsOfService(Part part) {
    return Part.checkIds(part.packs()).containsValue(ERRORS)
        ? part.withCheckKey(ERRORS, "warning", Value.text("5%").because("as for any service"))
            .withCheckKey(ERRORS, "critical-from", Value.of(10))
            .withCheckKey(ERRORS, "healthy", Value.text("1%"))
            .withCheckKey(ERRORS, "for", Value.of(Duration.ofMinutes(1)))
        : part;
  }

  /**
   * nginx also serves files and PHP itself. Any other proxy that lists no backend has only had no
   * request yet.
   */
  private boolean servesOnlyItself(Part proxy, WorkloadName own) {
    List<Backend> backends = proxy.backends(site);
    Linker<Part> scraped = Part.linker(parts, site);
    return (!backends.isEmpty() || proxy.has("nginx-vts"))
        && backends.stream()
            .noneMatch(backend ->
                workloads.namesService(backend)
                    || !workloads
                        .ofBackend(
                            backend,
                            Linker.ANY_NAMESPACE,
                            other -> !WorkloadName.of(other).equals(own))
                        .found()
                        .isEmpty()
                    || !scraped
                        .ofBackend(
                            backend, Linker.ANY_NAMESPACE, other -> isOfOtherPods(other, proxy))
                        .found()
                        .isEmpty());
  }

  private boolean isOfOtherPods(Part other, Part proxy) {
    return other.isApplication() && Collections.disjoint(pods(other), pods(proxy));
  }

  private List<String> pods(Part part) {
    return Target.values(site.targets(part.jobs()), one -> one.namespace() + "/" + one.pod());
  }
}
