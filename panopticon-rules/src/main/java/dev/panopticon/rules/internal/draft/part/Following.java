package dev.panopticon.rules.internal.draft.part;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.evidence.Kind;
import dev.panopticon.core.internal.promql.QueryFacts;
import dev.panopticon.rules.internal.counter.ServiceCounter;
import dev.panopticon.rules.internal.draft.site.Site;
import dev.panopticon.rules.internal.inventory.Target;
import dev.panopticon.rules.internal.inventory.WorkloadName;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The parts that are left to discovery, because they are Kubernetes workloads. The file has {@link
 * Templates} in their place.
 *
 * @param workloads the workload of each such part, by the id of the part
 * @param sidecars the exporters that only add checks to one of these workloads. They are no parts
 *     of the draft
 * @param unfound the links of such parts that discovery does not find by itself, by the same ids
 * @param disabled the value of {@code enabled} for the checks on pods that no workload can answer
 */
public record Following(
    Map<String, WorkloadName> workloads,
    List<Sidecar> sidecars,
    Map<String, Links> unfound,
    Map<String, Value> disabled) {

  /** The pack that turns other packs into a template. */
  public static final String PACK = "workload";

  /** The exporter of a web server or runtime, in the pods of a workload that has another scrape. */
  public record Sidecar(Part part, WorkloadName workload) {
    /** Returns the component that has its checks in a discovered cluster. */
    public Optional<Component> component(Cluster cluster) {
      return member(workload, cluster);
    }

    /**
     * Returns the entries for its checks among those of all components, by their ids in its packs.
     */
    public <V> Map<String, V> ownOf(Map<String, Map<String, V>> byComponent, Cluster cluster) {
      String prefix = Templates.idFor(part.packs().get(0).id()) + "-";
      Map<String, V> own = new HashMap<>();
      component(cluster)
          .map(one -> byComponent.get(one.id()))
          .orElse(Map.of())
          .forEach((check, value) -> {
            if (check.startsWith(prefix)) {
              own.put(check.substring(prefix.length()), value);
            }
          });
      return own;
    }

    /** Returns whether a discovered cluster lacks its checks, although it has its workload. */
    public boolean isUnrated(Cluster cluster) {
      List<String> metrics =
          part.packs().get(0).selectors().stream()
              .flatMap(one -> QueryFacts.of(one).metrics().stream())
              .toList();
      return component(cluster)
          .filter(member ->
              member.checks().stream()
                  .flatMap(check -> check.queries().stream())
                  .flatMap(query -> QueryFacts.of(query.text()).metrics().stream())
                  .noneMatch(metrics::contains))
          .isPresent();
    }
  }

  /** Returns the parts of the sidecars. */
  public List<Part> sidecarParts() {
    return sidecars.stream().map(Sidecar::part).toList();
  }

  /** Returns whether a part is left to discovery. */
  public boolean has(Part part) {
    return workloads.containsKey(part.id());
  }

  /** Returns the component that stands for a part in a discovered cluster. */
  public Optional<Component> member(Part part, Cluster cluster) {
    return Optional.ofNullable(workloads.get(part.id())).flatMap(name -> member(name, cluster));
  }

  private static Optional<Component> member(WorkloadName name, Cluster cluster) {
    return cluster.component(name.longId()).or(() -> cluster.component(name.id()));
  }

  /** Returns whether a discovered cluster reads the counter or the system of a part. */
  public boolean isRated(Part part, Cluster cluster, Site site) {
    List<Check> checks = member(part, cluster).map(Component::checks).orElse(List.of());
    if (Templates.isPlain(part) || site.targets(part.jobs()).stream().noneMatch(Target::isUp)) {
      return true;
    }
    Optional<ServiceCounter> counter =
        part.counter().or(() -> site.applications().counter(part.job()));
    if (part.kind() == Kind.SERVICE && counter.filter(one -> one.count() == 0).isPresent()) {
      return true; // discovery finds its counter with the first request
    }
    return checks.stream()
            .map(Check::id)
            .anyMatch(id ->
                part.packs().get(0).checks().contains(id)
                    && !List.of("up", "restarts", "callers").contains(id))
        && counters(part, site)
            .allMatch(metric ->
                checks.stream()
                    .filter(check -> !check.id().equals("callers"))
                    .flatMap(check -> check.queries().stream())
                    .anyMatch(query -> QueryFacts.of(query.text()).readsNameWith(metric)));
  }

  /** Returns the counters that a part reads: those in its parameters, and those in its packs. */
  private static Stream<String> counters(Part part, Site site) {
    Value second = part.settings().parameters().get("second_requests");
    return Stream.concat(
            part.counter().stream(),
            site.applications().counters(part.job()).stream()
                .filter(one -> Value.text(one.requests()).equals(second) || isKnown(one, part)))
        .map(one -> one.metric().name());
  }

  private static boolean isKnown(ServiceCounter counter, Part part) {
    return counter.fit() == ServiceCounter.Fit.REQUESTS
        && part.packs().stream()
            .anyMatch(pack -> !pack.countersOf(counter.metric().name()).isEmpty());
  }
}
