package dev.panopticon.rules.internal.draft.measure;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.cluster.Dependency;
import dev.panopticon.core.cluster.Discovery;
import dev.panopticon.core.cluster.Impact;
import dev.panopticon.core.evidence.Kind;
import dev.panopticon.rules.internal.draft.part.Draft;
import dev.panopticon.rules.internal.draft.part.Edge;
import dev.panopticon.rules.internal.draft.part.Following;
import dev.panopticon.rules.internal.draft.part.Links;
import dev.panopticon.rules.internal.draft.part.Part;
import dev.panopticon.rules.internal.inventory.Census;
import dev.panopticon.rules.internal.inventory.WorkloadName;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Compares the parts that are left to discovery with what discovery makes of them. */
public final class FoundParts {

  private FoundParts() {}

  /** Returns a draft that writes out the parts and the links which discovery does not find. */
  public static Draft complete(Draft draft, Cluster loaded) {
    Following following = draft.following().orElseThrow();
    List<String> problems = loaded.discovery().map(Discovery::problems).orElse(List.of());
    if (problems.stream().anyMatch(one -> one.endsWith(Census.NO_HONOR_LABELS))) {
      return draft.noting(Census.NO_HONOR_LABELS + ", and run init --force");
    }
    if (!problems.isEmpty()) {
      return draft; // a missing answer does not show that a workload lacks its metrics
    }
    Map<String, WorkloadName> kept = new HashMap<>(following.workloads());
    Map<String, Links> unfound = new HashMap<>();
    for (Part part : draft.parts()) {
      following
          .member(part, loaded)
          .ifPresent(member -> {
            if (following.isRated(part, loaded, draft.site())) {
              unfound.put(part.id(), missing(part, member, draft));
            } else {
              kept.remove(part.id());
            }
          });
    }
    return draft.withFollowing(
        new Following(kept, following.sidecars(), unfound, following.disabled()));
  }

  private static Links missing(Part part, Component member, Draft draft) {
    Map<String, Map<String, List<String>>> proxies = new LinkedHashMap<>(part.links().proxies());
    member.position().proxies().forEach(proxy -> proxies.remove(proxy.id()));
    Map<String, Edge> edges = new LinkedHashMap<>(part.links().edges());
    for (Part other : draft.parts()) {
      Edge edge = edges.get(other.id());
      // A call between workloads is left to discovery, because it may end with the next release.
      boolean isFound =
          edge != null
              && (other.kind() == Kind.MACHINES
                  || edge.impact().equals(Impact.none())
                  || (part.isApplication() && draft.follows(other))
                  || member.dependencies().contains(new Dependency(other.id(), edge.impact())));
      if (isFound) {
        edges.remove(other.id());
      }
    }
    return new Links(List.of(), proxies, edges, Optional.empty());
  }
}
