package dev.panopticon.rules.internal.discovery;

import dev.panopticon.rules.internal.counter.Protocol;
import dev.panopticon.rules.internal.inventory.Census;
import dev.panopticon.rules.internal.inventory.FoundWorkload;
import dev.panopticon.rules.internal.inventory.Owners;
import dev.panopticon.rules.internal.inventory.Target;
import dev.panopticon.rules.internal.inventory.WorkloadName;
import dev.panopticon.rules.internal.loader.Family;
import dev.panopticon.rules.internal.loader.FamilyRules;
import dev.panopticon.rules.internal.loader.LoadedCluster.LoadedComponent;
import dev.panopticon.rules.internal.loader.WorkloadRules;
import dev.panopticon.rules.internal.loader.WorkloadTemplate;
import dev.panopticon.rules.internal.yaml.Node.Mapping;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The members and links that follow from a census. Equal findings give equal components.
 *
 * @param retired the written components whose workloads are gone
 * @param absent the workloads that Kubernetes no longer wants, or that have just returned
 * @param protocols those that each wanted workload serves
 * @param count the deployments and stateful sets that want pods
 * @param problem why workloads may be missing, or an empty string
 */
record WorkloadFindings(
    List<WorkloadMember> members,
    Set<String> retired,
    Set<WorkloadName> absent,
    FoundEntrances entrances,
    DockerLinks onDocker,
    Map<WorkloadName, Set<Protocol>> protocols,
    long count,
    String problem,
    boolean isSilent,
    boolean canCompute) {

  static WorkloadFindings of(
      FamilyRules rules, Census census, Optional<WorkloadFindings> previous) {
    WorkloadRules workloads = rules.workloads().orElseThrow();
    Map<WorkloadName, String> before = new HashMap<>();
    previous.ifPresent(
        last -> last.members.forEach(one -> before.put(one.choice().name(), one.id())));
    Set<String> retired =
        census.isComplete()
            ? retiredIn(census, rules)
            : previous.map(last -> last.retired).orElse(Set.of());
    Set<String> templates =
        workloads.templates().stream().map(WorkloadTemplate::id).collect(Collectors.toSet());
    Map<WorkloadName, String> ids =
        WorkloadIds.of(
            census.workloads(),
            workloads.tests(),
            id -> templates.contains(id) || WorkloadRules.isWhole(rules.written().get(id)),
            before);
    DockerOwners onDocker = new DockerOwners(rules, census, before);
    ids.putAll(onDocker.written());
    // Without basic checks, such pods stay with the workload of their job, or nothing would rate
    // them.
    List<Target> unowned =
        rules.basicallyRated().isPresent() && census.canCompute()
            ? census.inventory().targets().stream()
                .filter(census.inventory().owners()::isUnowned)
                .toList()
            : List.of();
    List<WorkloadChoice> choices =
        WorkloadChoices.of(census.workloads(), unowned, workloads, retired).stream()
            .filter(one -> !rules.excludes(one.name()) && !onDocker.isAgent(one.name()))
            .toList();
    DockerRoutes routes = new DockerRoutes(rules, onDocker, ids);
    WorkloadPlaces places = new WorkloadPlaces(rules, census, choices, ids, routes);
    choices =
        choices.stream()
            .filter(one -> one.state() != FoundWorkload.State.GONE || places.mayBeMissed(one))
            .toList();
    String problem = census.failure();
    if (choices.size() > Family.MAX_MEMBERS) {
      problem =
          "there are %d workloads, but at most %d can be rated; write a file for each part of the site, with `where: { namespace: [a, b] }`"
              .formatted(choices.size(), Family.MAX_MEMBERS);
      choices = choices.stream().filter(one -> before.containsKey(one.name())).toList();
    }
    return new WorkloadFindings(
        choices.stream()
            .map(one ->
                new WorkloadMember(
                    Objects.requireNonNull(ids.get(one.name())), one, places.of(one)))
            .toList(),
        retired,
        census.workloads().stream()
            .filter(one -> one.state() != FoundWorkload.State.WANTED)
            .map(FoundWorkload::name)
            .collect(Collectors.toSet()),
        places.entrances(),
        routes.links(),
        census.workloads().stream()
            .filter(one -> one.state().isWanted())
            .collect(Collectors.toMap(FoundWorkload::name, FoundWorkload::protocols)),
        census.workloads().stream()
            .filter(FoundWorkload::isListed)
            .flatMap(one -> one.wanted().entrySet().stream())
            .filter(pods -> Owners.isCounted(pods.getKey()) && pods.getValue() > 0)
            .count(),
        problem,
        census.isSilent(),
        census.canCompute());
  }

  /**
   * Nothing would report the outage if a proxy, DNS or the monitoring were removed, so those stay.
   */
  private static Set<String> retiredIn(Census census, FamilyRules rules) {
    WorkloadRules workloads = rules.workloads().orElseThrow();
    Set<String> ids = new HashSet<>(workloads.named().keySet());
    ids.removeIf(id -> {
      LoadedComponent written = Objects.requireNonNull(rules.written().get(id));
      Mapping keys = written.source().map();
      return keys.has(Family.EACH)
          || !List.of("service", "store", "unknown").contains(keys.section("init").text("kind"))
          || !WorkloadRules.targetsOf(written, census.inventory()).isEmpty();
    });
    census.workloads().stream()
        .filter(one -> !ids.isEmpty() && one.state().isWanted())
        .forEach(one -> ids.removeAll(workloads.naming(one)));
    return ids;
  }
}
