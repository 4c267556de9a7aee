package dev.panopticon.rules.internal.draft.print;

import dev.panopticon.core.rating.Rating;
import dev.panopticon.rules.internal.draft.part.Draft;
import dev.panopticon.rules.internal.draft.part.Following;
import dev.panopticon.rules.internal.draft.part.Part;
import dev.panopticon.rules.internal.draft.part.Templates;
import dev.panopticon.rules.internal.inventory.Job;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Estimates the components that the clusters of a fleet would have without their faults. A system
 * that is down keeps checks whose metrics it never has, and may get another pack and id, so it is
 * no model for others. The clusters in which it has the mildest fault, usually none, stand in for
 * it. Each component is compared by itself, because every cluster may have some fault.
 */
final class SoundComponents {
  private static final Comparator<Block> MOST_CHECKS_THEN_LARGEST =
      Comparator.comparingLong((Block one) -> -one.relaxed()).thenComparingLong(Block::size);

  /** The ids of all components, with the main jobs that they rate in any cluster. */
  private final Map<String, Set<String>> jobs = new LinkedHashMap<>();

  private final Map<String, Surveyed> clusters = new LinkedHashMap<>();

  /**
   * What was found in one cluster.
   *
   * @param byId the fault of each part and template
   * @param byJob the worst fault among the parts of each main job
   */
  private record Surveyed(
      Map<String, Block> components, Map<String, Rating> byId, Map<String, Rating> byJob) {}

  /** Takes the draft of each cluster and its printed components, by the value of the label. */
  SoundComponents(Map<String, Draft> drafts, Function<String, Map<String, Block>> components) {
    drafts.forEach((value, draft) -> clusters.put(value, survey(draft, components.apply(value))));
  }

  private Surveyed survey(Draft draft, Map<String, Block> components) {
    Map<String, Rating> byId = new HashMap<>();
    Map<String, Rating> byJob = new HashMap<>();
    List<Part> sidecars = draft.following().map(Following::sidecarParts).orElse(List.of());
    for (Part part : Stream.concat(draft.parts().stream(), sidecars.stream()).toList()) {
      Rating fault = draft.remarks().faults().getOrDefault(part.id(), Rating.HEALTHY);
      byId.merge(part.id(), fault, Rating::worst);
      for (Job job : part.jobs().stream().limit(1).toList()) {
        byJob.merge(job.title(), fault, Rating::worst);
        jobsOf(part.id()).add(job.title());
      }
    }
    // A fault of one workload keeps the checks on pods switched on in every template.
    boolean isAnyFaulty =
        draft.parts().stream()
            .anyMatch(one -> draft.follows(one) && draft.remarks().faults().containsKey(one.id()));
    for (Part template : Templates.of(draft).templates()) {
      List<String> own = template.jobs().stream().map(Job::title).toList();
      jobsOf(template.id()).addAll(own);
      byId.put(
          template.id(),
          own.stream()
              .flatMap(job -> Stream.ofNullable(byJob.get(job)))
              .reduce(isAnyFaulty ? Rating.WARNING : Rating.HEALTHY, Rating::worst));
    }
    return new Surveyed(components, byId, byJob);
  }

  private Set<String> jobsOf(String id) {
    return jobs.computeIfAbsent(id, first -> new HashSet<>());
  }

  /** Returns the components of each cluster, with those of sounder ones in place of faulty ones. */
  Map<String, Map<String, Block>> byCluster() {
    Map<String, Map<String, Block>> all = new LinkedHashMap<>();
    clusters.forEach((value, one) -> all.put(value, new LinkedHashMap<>(one.components())));
    jobs.keySet().forEach(id -> replaceFaulty(id, all));
    return all;
  }

  private void replaceFaulty(String id, Map<String, Map<String, Block>> all) {
    NavigableMap<Rating, List<String>> byFault = new TreeMap<>();
    clusters.forEach((value, one) ->
        fault(one, id)
            .ifPresent(
                fault -> byFault.computeIfAbsent(fault, first -> new ArrayList<>()).add(value)));
    if (byFault.size() < 2) {
      return;
    }
    List<String> soundest = byFault.pollFirstEntry().getValue();
    List<Block> models =
        soundest.stream()
            .flatMap(value -> Stream.ofNullable(Objects.requireNonNull(all.get(value)).get(id)))
            .toList();
    for (String value : byFault.values().stream().flatMap(List::stream).toList()) {
      Map<String, Block> components = Objects.requireNonNull(all.get(value));
      Block own = components.get(id);
      // A fault that changed nothing must not cost the fleet the sizes of its largest cluster.
      if (own != null && models.stream().anyMatch(own::differsOnlyInSize)) {
        continue;
      }
      if (2 * models.size() < soundest.size()) {
        components.remove(id);
      } else {
        components.put(id, Collections.max(models, MOST_CHECKS_THEN_LARGEST));
      }
    }
  }

  /** The result is empty if the cluster has neither the component nor any of its jobs. */
  private Optional<Rating> fault(Surveyed cluster, String id) {
    return Optional.ofNullable(cluster.byId().get(id))
        .or(() ->
            jobs.getOrDefault(id, Set.of()).stream()
                .flatMap(job -> Stream.ofNullable(cluster.byJob().get(job)))
                .reduce(Rating::worst));
  }
}
