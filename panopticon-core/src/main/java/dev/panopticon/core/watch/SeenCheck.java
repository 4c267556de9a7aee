package dev.panopticon.core.watch;

import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.check.NodeMaintenance;
import dev.panopticon.core.check.VoterStatus;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.rating.Vote;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * A failing check as a person saw it when they acknowledged its component.
 *
 * @param failing the number of failing instances, including those whose names are not known
 * @param instances the names that are known
 */
record SeenCheck(Rating rating, int failing, Set<String> instances) {
  static final SeenCheck PASSING = new SeenCheck(Rating.HEALTHY, 0, Set.of());

  /** Instances of nodes that are in maintenance do not count. */
  static SeenCheck of(CheckStatus check, ClusterStatus status) {
    Set<String> names = new TreeSet<>();
    int failing = check.votes().map(votes -> votes.expected() - votes.healthy()).orElse(0);
    List<String> nodes =
        status.scenario().maintenance().stream()
            .filter(window -> window.isActive(status.at()))
            .map(NodeMaintenance::node)
            .toList();
    Predicate<String> isExcused =
        nodes.isEmpty() || check.check().voters().by().isEmpty()
            ? name -> false
            : status.nodes().among(nodes);
    for (VoterStatus voter : check.voters()) {
      if (voter.vote() == Vote.HEALTHY) {
        continue;
      }
      if (voter.identity().stream().anyMatch(isExcused)) {
        failing--;
      } else {
        names.add(voter.voter());
      }
    }
    return new SeenCheck(check.rating(), failing, names);
  }

  /** A new name may belong to an instance that was missing without a name. */
  boolean coversInstancesOf(SeenCheck now) {
    long newNames = now.instances.stream().filter(name -> !instances.contains(name)).count();
    return now.failing <= failing && newNames <= Math.max(0, failing - instances.size());
  }
}
