package dev.panopticon.rules.internal.draft.choose;

import dev.panopticon.core.evidence.Kind;
import dev.panopticon.rules.internal.counter.Metric;
import dev.panopticon.rules.internal.counter.ServiceCounter;
import dev.panopticon.rules.internal.counter.Shapes;
import dev.panopticon.rules.internal.draft.part.Draft;
import dev.panopticon.rules.internal.draft.part.Part;
import dev.panopticon.rules.internal.draft.part.Value;
import dev.panopticon.rules.internal.draft.site.Site;
import dev.panopticon.rules.internal.inventory.Job;
import dev.panopticon.rules.internal.inventory.Linker;
import dev.panopticon.rules.internal.inventory.Target;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds the proxies that no pack knows, by labels that name their backends or sites. */
final class Proxies {
  static final String ACCESS_LOG = "access-log";

  private Proxies() {}

  /** Returns the components, with the kind and the check of a proxy where their labels show one. */
  static Draft mark(Draft draft) {
    Site site = draft.site();
    List<Part> parts = draft.parts();
    Linker<Part> linker = Part.linker(parts, site);
    List<Part> marked = new ArrayList<>();
    for (Part one : parts) {
      Part part = asAccessLog(one, site).orElse(one);
      if ((part.kind() == Kind.UNKNOWN || part.has(Shapes.PACK)) && hasBackend(one, linker, site)) {
        part = one.withKind(Kind.PROXY);
      }
      marked.add(withHealth(site, part));
    }
    return draft.withParts(marked);
  }

  /** A pod that counts a single site is the web server of its workload, and stays a service. */
  private static Optional<Part> asAccessLog(Part part, Site site) {
    ServiceCounter counter = part.counter().filter(ServiceCounter::isFailedByLabel).orElse(null);
    if (counter == null || site.catalogue().named(ACCESS_LOG).isEmpty()) {
      return Optional.empty();
    }
    boolean isInPods = site.targets(part.jobs()).stream().anyMatch(Target::isPod);
    return site.applications()
        .siteLabel(counter)
        .filter(label -> !isInPods || counter.metric().values(label).size() > 1)
        .filter(any -> !part.job().pushes())
        .map(label ->
            Part.of(part.id(), Kind.PROXY, List.of(), part.jobs())
                .withSelection(part.selection())
                .withPack(site, ACCESS_LOG, log -> withCounter(log, counter, label)));
  }

  private static Part withCounter(Part log, ServiceCounter counter, String siteLabel) {
    Part told =
        log.withSettings(log.settings().withKeys(Map.of()))
            .withParameter("log_requests", Value.text(counter.requests()))
            .withParameter("log_failed", Value.text(counter.failed()))
            .withParameter("log_site", Value.name(siteLabel));
    return counter.durations().isEmpty()
        ? told
        : told.withParameter("log_durations", Value.text(counter.durations()));
  }

  private static boolean hasBackend(Part part, Linker<Part> linker, Site site) {
    return part.backends(site).stream()
        .map(backend -> linker.ofBackend(backend, Linker.ANY_NAMESPACE, any -> true).found())
        .anyMatch(found -> !found.contains(part) && found.stream().anyMatch(Part::isApplication));
  }

  private static Part withHealth(Site site, Part part) {
    Job job = part.job();
    for (Metric metric : site.applications().metrics(job)) {
      List<String> by =
          site.applications().backendLabels().stream().filter(metric.labels()::contains).toList();
      if (site.applications().isBackendHealth(metric.name()) && !by.isEmpty() && !job.pushes()) {
        return part.withPack(
            site,
            "proxy-backends",
            one ->
                one.withParameter("backends_metric", Value.name(metric.name()))
                    .withCheckKey("backends", "by", Value.name(by.get(0))));
      }
    }
    return part;
  }

  /** Returns the components that are clearly a backend of a proxy among them. */
  static List<Part> backendsAmong(List<Part> all, Site site) {
    Linker<Part> linker = Part.linker(all, site);
    return all.stream()
        .filter(one -> one.kind() == Kind.PROXY)
        .flatMap(proxy -> proxy.backends(site).stream())
        .map(backend -> linker.ofBackend(backend, Linker.ANY_NAMESPACE, Part::isApplication))
        .flatMap(owner -> owner.only().stream())
        .toList();
  }
}
