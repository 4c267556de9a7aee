package dev.panopticon.rules.internal.inventory;

import dev.panopticon.core.evidence.Workload;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A possible owner of backends and calls: a workload, or a part of a file that {@code init} writes.
 *
 * @param rank the lower one wins among those with a name, whatever the basis
 * @param namespaces where it runs; an empty string stands for a place that may be any namespace
 * @param names what it is known by
 */
public record Candidate<T>(
    T owner, int rank, Set<String> namespaces, Map<Basis, Collection<String>> names) {

  /** Returns the candidate for a workload. What runs says more than what is gone. */
  static Candidate<WorkloadName> of(FoundWorkload found) {
    WorkloadName name = found.name();
    return new Candidate<>(
        name,
        List.of(FoundWorkload.State.values()).indexOf(found.state()),
        Set.of(name.namespace()),
        Map.of(
            Basis.OWN_ENDPOINTS,
            found.services().stream().filter(name.name()::equals).toList(),
            Basis.ENDPOINTS,
            found.services(),
            Basis.NAME,
            Stream.concat(
                    Stream.of(name.name()), found.wanted().keySet().stream().map(Workload::name))
                .toList(),
            Basis.SCRAPED_SERVICE,
            found.scrapes().keySet().stream().map(Scrape::service).toList()));
  }

  boolean mayBeIn(String namespace) {
    return namespace.equals(Linker.ANY_NAMESPACE)
        || namespaces.contains(namespace)
        || namespaces.contains("");
  }
}
