package dev.panopticon.rules.internal.draft.choose;

import dev.panopticon.core.evidence.Kind;
import dev.panopticon.rules.internal.draft.part.Draft;
import dev.panopticon.rules.internal.draft.part.Part;
import dev.panopticon.rules.internal.draft.part.Selection;
import dev.panopticon.rules.internal.draft.site.Site;
import dev.panopticon.rules.internal.inventory.Job;
import dev.panopticon.rules.internal.words.Ids;
import java.util.ArrayList;
import java.util.List;

/**
 * Finds what the rules for one namespace need from outside it: the nodes, and the state of its
 * workloads.
 */
public final class Surroundings {
  private static final String WORKLOADS = "kubernetes-workloads";

  private Surroundings() {}

  /**
   * Returns the draft of a namespace with those parts.
   *
   * @param cluster the known parts of all namespaces
   */
  public static Draft add(Draft own, Draft cluster) {
    Draft draft = own;
    for (Part other : cluster.parts()) {
      boolean isMissing =
          own.parts().stream().noneMatch(one -> one.has(other.packs().get(0).name()));
      if (isMissing && other.kind() == Kind.PROXY) {
        draft = draft.omitting(other.id(), "it runs in another namespace");
      } else if (isMissing && (other.kind() == Kind.MACHINES || other.has(WORKLOADS))) {
        draft = adopt(draft, other, cluster.site());
      }
    }
    return draft;
  }

  private static Draft adopt(Draft draft, Part other, Site cluster) {
    List<Job> jobs = cluster.jobs().stream().filter(job -> other.rates(job, cluster)).toList();
    // Within the namespace, an exporter that describes it from outside looks like a job that
    // pushes.
    List<Part> mistaken =
        draft.parts().stream()
            .filter(one -> one.kind() == Kind.UNKNOWN && one.job().pushes())
            .filter(one -> Job.labels(jobs).contains(one.job().label()))
            .toList();
    List<Part> parts = new ArrayList<>(draft.parts());
    parts.removeAll(mistaken);
    Selection outside =
        other.selection().withWhere(Selections.inNamespaces(other.jobs(), cluster.targets(jobs)));
    Part added = other.withId(Ids.free(other.id(), parts.stream().map(Part::id).toList()));
    parts.add(
        other.kind() == Kind.MACHINES
            ? added.withSelection(outside)
            : added
                .withCheckKey("up", "where", outside.value())
                .withCheckKey("kubelets", "where", outside.value()));
    return draft
        .withSite(draft.site().replacing(mistaken.stream().map(Part::job).toList(), cluster, jobs))
        .withParts(parts);
  }
}
