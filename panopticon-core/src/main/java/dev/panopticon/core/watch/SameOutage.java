package dev.panopticon.core.watch;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.Fault;
import dev.panopticon.core.rating.Rating;
import java.time.Instant;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Decides which further faults belong to an outage that a person acknowledges. */
final class SameOutage {
  private SameOutage() {}

  /** Returns the components followed by their effects, if these have the same labels. */
  static List<String> withEffects(Round round, Collection<String> components, Instant seenAt) {
    Cluster rules = round.status().cluster();
    Set<String> all = new LinkedHashSet<>(components);
    for (Fault fault : round.state().faults()) {
      String id = fault.component();
      if (fault.since().toEpochMilli() <= seenAt.toEpochMilli()
          && causes(round.state().faults(), id, components).stream()
              .anyMatch(cause -> rules.labelsOf(cause).equals(rules.labelsOf(id)))) {
        all.add(id);
      }
    }
    return List.copyOf(all);
  }

  /**
   * Returns the candidates that explain the faults of a component. There are none unless they
   * explain its worst fault: an old warning does not keep a component out of an outage.
   */
  static Set<String> causes(
      Collection<Fault> faults, String component, Collection<String> candidates) {
    Set<String> causes = new TreeSet<>();
    Rating explained = Rating.HEALTHY;
    Rating other = Rating.HEALTHY;
    for (Fault fault : faults) {
      if (fault.component().equals(component)) {
        List<String> own =
            fault.causes().stream()
                .map(Fault.Cause::component)
                .filter(candidates::contains)
                .toList();
        causes.addAll(own);
        if (own.isEmpty()) {
          other = Rating.worst(other, fault.rating());
        } else {
          explained = Rating.worst(explained, fault.rating());
        }
      }
    }
    return explained.isWorseThan(other) ? causes : Set.of();
  }

  /**
   * Returns whether a check counts again what another one counts for the whole service, such as its
   * failed requests by route. Each route takes its own time to collect enough requests.
   */
  static boolean isBreakdown(Check part, Check whole) {
    return part.idle().isPresent()
        && whole.idle().isPresent()
        && whole.isSymptom()
        && whole.voters().by().isEmpty()
        && !part.voters().by().isEmpty()
        && part.unit().isPresent()
        && part.unit().equals(whole.unit());
  }
}
