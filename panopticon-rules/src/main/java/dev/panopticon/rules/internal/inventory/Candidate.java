package dev.panopticon.rules.internal.inventory;

import dev.panopticon.core.evidence.Workload;
import dev.panopticon.core.internal.machine.MachineNames;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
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
        // The hosts and backends of Docker have no namespace.
        Set.of(found.docker().isPresent() ? "" : name.namespace()),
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
            found.scrapes().keySet().stream().map(Scrape::service).toList(),
            Basis.SHORT_NAME,
            Stream.of(name.name()).filter(Ending.KIND::ends).map(Ending.KIND::strip).toList()));
  }

  /** Returns the candidate for something that has these names and targets. */
  public static <T> Candidate<T> of(T owner, List<String> names, List<Target> targets) {
    return new Candidate<>(
        owner,
        0,
        Set.copyOf(Target.values(targets, Target::namespace)),
        Map.of(
            Basis.ADDRESS,
            Target.values(targets, Target::instance),
            Basis.NAME,
            Stream.concat(names.stream(), Target.values(targets, Target::workloadName).stream())
                .toList(),
            Basis.SCRAPED_SERVICE,
            Target.values(targets, one -> one.labels().value("service")),
            Basis.HOST,
            Target.values(targets, one -> MachineNames.host(one.name())),
            Basis.MACHINE,
            Target.values(targets, Target::machine),
            Basis.WORDS,
            names));
  }

  /** Returns the candidate for a workload of which only the name is known. */
  public static Candidate<Workload> of(Workload workload) {
    return new Candidate<>(
        workload, 0, Set.of(workload.namespace()), Map.of(Basis.NAME, List.of(workload.name())));
  }

  /**
   * Returns the candidate for one server of a cluster, whose exporter may have its URL as the
   * instance.
   */
  public static Candidate<Target> ofPeer(Target target) {
    Address address = target.address();
    return new Candidate<>(
        target,
        0,
        Set.of(target.namespace()),
        Map.of(
            Basis.ADDRESS,
            List.of(address.text().toLowerCase(Locale.ROOT)),
            Basis.HOST,
            List.of(address.fullName()),
            Basis.MACHINE,
            List.of(address.shortName()),
            Basis.NAME,
            List.of(target.pod(), target.workloadName())));
  }

  boolean mayBeIn(String namespace) {
    return namespace.equals(Linker.ANY_NAMESPACE)
        || namespaces.contains(namespace)
        || namespaces.contains("");
  }
}
