package dev.panopticon.rules.internal.draft.split;

import dev.panopticon.core.evidence.Kind;
import dev.panopticon.core.evidence.Workload;
import dev.panopticon.rules.internal.draft.pack.Pack;
import dev.panopticon.rules.internal.draft.site.Scrapes;
import dev.panopticon.rules.internal.inventory.Job;
import dev.panopticon.rules.internal.inventory.Target;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Splits a job that scrapes both an application and, in another container of its pods, a store or
 * proxy. The pack of that would otherwise take both.
 */
record SidecarStores(Scrapes scrapes) {

  /** Returns the targets of one job, each in the part of the job to which it belongs. */
  List<Target> split(List<Target> targets) {
    List<Target> ofSystem =
        targets.stream().filter(one -> !scrapes.systems(one).isEmpty()).toList();
    List<String> containers = Target.values(ofSystem, SidecarStores::container);
    List<String> pods = Target.values(ofSystem, Target::pod);
    List<Target> others =
        targets.stream().filter(one -> !containers.contains(container(one))).toList();
    Optional<Pack> system =
        scrapes.catalogue().packs().stream()
            .filter(pack -> pack.kind() == Kind.STORE || pack.kind() == Kind.PROXY)
            .filter(pack ->
                ofSystem.stream()
                    .anyMatch(one ->
                        scrapes.isOf(pack, one)
                            || scrapes.systems(one).contains(pack.hints().single())))
            .findFirst();
    if (system.isEmpty()
        || others.stream().noneMatch(one -> one.isPod() && pods.contains(one.pod()))) {
      return targets;
    }
    Job job = targets.get(0).job();
    Job sidecar =
        job.selecting(job.name() + "-" + system.get().id(), Map.of(Workload.CONTAINER, containers));
    Job application =
        job.selecting(
            job.name(),
            Map.of(Workload.CONTAINER, Target.values(others, SidecarStores::container)));
    return targets.stream()
        .map(one -> one.in(containers.contains(container(one)) ? sidecar : application))
        .toList();
  }

  private static String container(Target target) {
    return target.labels().value(Workload.CONTAINER);
  }
}
