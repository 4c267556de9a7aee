package dev.panopticon.rules.internal.draft.choose;

import dev.panopticon.core.evidence.Kind;
import dev.panopticon.rules.internal.counter.Metric;
import dev.panopticon.rules.internal.counter.Shapes;
import dev.panopticon.rules.internal.draft.part.Draft;
import dev.panopticon.rules.internal.draft.part.Part;
import dev.panopticon.rules.internal.draft.part.Value;
import dev.panopticon.rules.internal.draft.site.Site;
import dev.panopticon.rules.internal.inventory.Job;
import dev.panopticon.rules.internal.inventory.Linker;
import java.util.ArrayList;
import java.util.List;

/** Finds the proxies that no pack knows, by labels that name their backends or sites. */
final class Proxies {

  private Proxies() {}

  /** Returns the components, with the kind and the check of a proxy where their labels show one. */
  static Draft mark(Draft draft) {
    Site site = draft.site();
    List<Part> parts = draft.parts();
    Linker<Part> linker = Part.linker(parts, site);
    List<Part> marked = new ArrayList<>();
    for (Part one : parts) {
      Part part = one;
      if (one.has(Shapes.PACK) && site.applications().countsSites(one.job())) {
        part = one.withKind(Kind.PROXY).withKey("title", Value.name(one.id()));
      } else if ((one.kind() == Kind.UNKNOWN || one.has(Shapes.PACK))
          && hasBackend(one, linker, site)) {
        part = one.withKind(Kind.PROXY);
      }
      marked.add(withHealth(site, part));
    }
    return draft.withParts(marked);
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
