package dev.panopticon.rules.internal.draft.choose;

import dev.panopticon.core.evidence.Kind;
import dev.panopticon.core.evidence.Workload;
import dev.panopticon.core.internal.text.PodNames;
import dev.panopticon.rules.internal.draft.pack.Pack;
import dev.panopticon.rules.internal.draft.part.Count;
import dev.panopticon.rules.internal.draft.part.Draft;
import dev.panopticon.rules.internal.draft.part.Following;
import dev.panopticon.rules.internal.draft.part.Part;
import dev.panopticon.rules.internal.draft.part.TeamSystems;
import dev.panopticon.rules.internal.draft.part.Templates;
import dev.panopticon.rules.internal.draft.site.Site;
import dev.panopticon.rules.internal.inventory.Ending;
import dev.panopticon.rules.internal.inventory.Owners;
import dev.panopticon.rules.internal.inventory.Target;
import dev.panopticon.rules.internal.inventory.WorkloadName;
import dev.panopticon.rules.internal.words.Ids;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Chooses the parts that are left to discovery: the services and stores whose targets are the pods
 * of a workload.
 */
record FollowedParts(Site site) {

  /** Returns whether Kubernetes lists workloads, and the packs for them are there. */
  static boolean arePossible(Site site) {
    return !site.workloads().isEmpty()
        && site.catalogue().named(Following.PACK).isPresent()
        && site.applications().pack().isPresent();
  }

  /**
   * Returns whether a part is the exporter or web server of a service, and not the application
   * itself.
   */
  private static boolean suitsSidecars(Part part) {
    return part.kind() == Kind.SERVICE
        && part.packs().stream().anyMatch(pack -> pack.hasExporter() || pack.kind() == Kind.PROXY)
        && part.packs().stream()
            .noneMatch(pack -> pack.kind() == Kind.SERVICE && !pack.hasExporter());
  }

  /**
   * Returns a draft in which these parts, and the {@link TeamSystems}, have the ids of their
   * workloads.
   */
  static Draft choose(Draft draft) {
    Site site = draft.site();
    if (!arePossible(site)) {
      return draft;
    }
    FollowedParts choice = new FollowedParts(site);
    // A workload has one main template. A store or a second job in its pods keeps a component.
    Map<WorkloadName, String> chosen = new LinkedHashMap<>();
    List<Following.Sidecar> sidecars = new ArrayList<>();
    List<Part> parts =
        new ArrayList<>(draft.parts().stream().flatMap(choice::withExportersApart).toList());
    for (Part part :
        parts.stream()
            .sorted(
                Comparator.comparing(FollowedParts::suitsSidecars)
                    .thenComparing(Templates::isPlain)
                    .thenComparing(Part::kind))
            .toList()) {
      WorkloadName name = choice.workload(part).orElse(null);
      if (name != null && chosen.putIfAbsent(name, part.id()) != null && suitsSidecars(part)) {
        sidecars.add(new Following.Sidecar(part, name));
        parts.remove(part);
      }
    }
    Map<WorkloadName, String> named = new LinkedHashMap<>(chosen);
    TeamSystems systems = new TeamSystems(site);
    parts.stream()
        .filter(part -> !chosen.containsValue(part.id()))
        .forEach(part -> systems.name(part).ifPresent(name -> named.putIfAbsent(name, part.id())));
    Map<String, Long> namesakes =
        site.workloads().stream()
            .map(WorkloadName::of)
            .distinct()
            .collect(Collectors.groupingBy(WorkloadName::id, Collectors.counting()));
    Map<String, String> ids = newIds(parts, named, namesakes);
    Map<String, WorkloadName> workloads = new HashMap<>();
    chosen.forEach((name, old) -> workloads.put(ids.getOrDefault(old, old), name));
    // A workload that is scaled to zero has no targets, but is not left out.
    Map<String, String> omissions = new LinkedHashMap<>(draft.remarks().omissions());
    omissions
        .keySet()
        .removeIf(job -> namesakes.containsKey(Ending.SERVICE.strip(job.replaceFirst(".*/", ""))));
    Draft renamed =
        draft
            .withParts(parts)
            .withRemarks(draft.remarks().withOmissions(omissions))
            .map(part -> part.withId(ids.getOrDefault(part.id(), part.id())));
    return Families.withoutReplacedChecks(
            renamed,
            site.catalogue().named(Following.PACK).orElseThrow(),
            "rated for each workload")
        .withFollowing(new Following(workloads, sidecars, Map.of(), Map.of()));
  }

  /** Returns the ids that some parts get from their workloads, by their old ids. */
  private static Map<String, String> newIds(
      List<Part> parts, Map<WorkloadName, String> named, Map<String, Long> namesakes) {
    Set<String> taken =
        parts.stream()
            .map(Part::id)
            .filter(id -> !named.containsValue(id))
            .collect(Collectors.toCollection(HashSet::new));
    Map<String, String> ids = new HashMap<>();
    named.forEach((name, old) -> {
      boolean isShared = namesakes.getOrDefault(name.id(), 0L) > 1 || taken.contains(name.id());
      String id = Ids.free(isShared ? name.longId() : name.id(), taken);
      taken.add(id);
      ids.put(old, id);
    });
    return ids;
  }

  /**
   * Splits a service whose job also scrapes an exporter in its pods. One template for both would
   * fit neither of the two scrapes.
   */
  private Stream<Part> withExportersApart(Part part) {
    Map<Boolean, List<Pack>> packs =
        part.packs().stream().collect(Collectors.partitioningBy(Pack::hasExporter));
    List<Pack> exporters = packs.getOrDefault(true, List.of());
    if (part.kind() != Kind.SERVICE
        || exporters.isEmpty()
        || suitsSidecars(part)
        || workload(part).isEmpty()) {
      return Stream.of(part);
    }
    return Stream.concat(
        Stream.of(part.withOnly(packs.getOrDefault(false, List.of()))),
        exporters.stream()
            .map(pack ->
                Part.of(part.id() + "-" + pack.id(), Kind.SERVICE, List.of(pack), part.jobs())));
  }

  Optional<WorkloadName> workload(Part part) {
    List<Optional<Workload>> all =
        site.targets(part.jobs()).stream()
            .filter(one -> !PodNames.isOfCronJob(one.pod()))
            .map(one -> site.inventory().owners().of(one.labels()))
            .distinct()
            .toList();
    if (part.jobs().size() != 1
        || part.job().pushes()
        || all.contains(Optional.empty())
        || !site.facts(part.job()).lastSuccesses().isEmpty()
        || part.packs().stream().anyMatch(pack -> pack.suitsAnyJob() && !pack.ratesFailures())) {
      return Optional.empty();
    }
    List<Workload> workloads = all.stream().flatMap(Optional::stream).toList();
    boolean isService =
        part.isApplication() || (part.kind() == Kind.UNKNOWN && Templates.isPlain(part));
    return workloads.stream()
        .filter(any -> isService || isOwnStore(part, workloads))
        .map(WorkloadName::of)
        .min(Comparator.naturalOrder());
  }

  /**
   * Kubernetes knows the size of a store only if each of its pods is one target, and it has no
   * other numbers.
   */
  private boolean isOwnStore(Part part, List<Workload> workloads) {
    return part.kind() == Kind.STORE
        && workloads.stream().noneMatch(Owners::isExporter)
        && workloads.stream().map(one -> WorkloadName.of(one).withoutRole()).distinct().count() == 1
        && part.counts().stream().allMatch(count -> count.use() == Count.Use.SIZE)
        && part.packs().stream()
                .flatMap(pack -> pack.parameters().stream())
                .filter(Pack.Parameter::isJob)
                .map(Pack.Parameter::name)
                .distinct()
                .count()
            == 1
        && Target.values(site.targets(part.jobs()), Target::pod).size()
            == site.targets(part.jobs()).size();
  }
}
