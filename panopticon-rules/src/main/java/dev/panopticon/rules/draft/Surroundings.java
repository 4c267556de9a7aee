package dev.panopticon.rules.draft;

import dev.panopticon.rules.internal.loader.Kind;
import java.util.ArrayList;
import java.util.List;

/**
 * Finds what the rules for one namespace need from outside it: the nodes, and the state of its
 * workloads.
 */
final class Surroundings {
  private static final String WORKLOADS = "kubernetes-workloads";

  private Surroundings() {}

  /**
   * Returns the components of a namespace together with those, and adds their jobs to its
   * inventory.
   *
   * @param site queries about all namespaces
   */
  static List<DraftComponent> add(
      List<DraftComponent> own, Inventory inventory, ServerQueries site, List<Pack> packs) {
    try {
      Inventory all = Inventory.of(site, packs, false);
      return add(own, inventory, PackChoice.of(all, new Sizes(all, site), packs), all);
    } catch (DraftException failed) {
      inventory.leaveOut("the nodes and workloads", String.valueOf(failed.getMessage()));
      return own;
    }
  }

  private static List<DraftComponent> add(
      List<DraftComponent> own, Inventory inventory, List<DraftComponent> others, Inventory site) {
    List<DraftComponent> result = new ArrayList<>(own);
    for (DraftComponent other : others) {
      boolean isMissing = own.stream().noneMatch(one -> one.has(other.packs().get(0).name()));
      if (isMissing && other.kind() == Kind.PROXY) {
        inventory.leaveOut(other.id(), "it runs in another namespace");
      } else if (isMissing && (other.kind() == Kind.MACHINES || other.has(WORKLOADS))) {
        List<Job> jobs = site.jobs().stream().filter(job -> site.isRated(job, other)).toList();
        // Within the namespace, an exporter that describes it from outside looks like a job that
        // pushes.
        List<DraftComponent> mistaken =
            result.stream()
                .filter(one -> one.kind() == Kind.UNKNOWN && one.jobs().get(0).pushes())
                .filter(one -> Job.labels(jobs).contains(one.jobs().get(0).label()))
                .toList();
        result.removeAll(mistaken);
        mistaken.forEach(one -> inventory.remove(one.jobs()));
        inventory.adopt(site, jobs);
        Line outside = TargetKeys.inNamespaces(other.jobs(), site.targets(jobs));
        DraftComponent added =
            other.withId(Ids.free(other.id(), result.stream().map(DraftComponent::id).toList()));
        result.add(
            other.kind() == Kind.MACHINES
                ? added.withKey(TargetKeys.WHERE, outside)
                : added
                    .withCheckKey("up", TargetKeys.WHERE, outside)
                    .withCheckKey("kubelets", TargetKeys.WHERE, outside));
      }
    }
    return result;
  }
}
