package dev.panopticon.core.node;

import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.check.VoterStatus;
import dev.panopticon.core.evidence.Signs;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.rating.Vote;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Lets an instance that is down vote once. If the check that shows its loss is only a warning, it
 * does not make the other checks of its component unknown.
 */
public final class DownInstances {
  private DownInstances() {}

  /** Returns the checks of a component, with those lowered that only lack such instances. */
  public static List<CheckStatus> countedOnce(List<CheckStatus> checks, Supplier<Nodes> nodes) {
    if (checks.stream().noneMatch(DownInstances::isUnknownForSilence)) {
      return checks;
    }
    List<CheckStatus> losses =
        checks.stream()
            .filter(check -> Signs.isLiveness(check.check()) && check.rating() == Rating.WARNING)
            .toList();
    return checks.stream()
        .map(check ->
            isUnknownForSilence(check)
                    && losses.stream().anyMatch(loss -> accountsFor(loss, check, nodes.get()))
                ? check.withoutSilentVoters()
                : check)
        .toList();
  }

  /** Returns the checks of a component, in which the containers of lost nodes count as stopped. */
  public static List<CheckStatus> withLostContainers(
      List<CheckStatus> checks, Supplier<Nodes> nodes) {
    return checks.stream()
        .map(check ->
            Signs.votes(check).silent() > 0 && Signs.isOfContainers(check.check())
                ? check.withLost(voter -> nodes.get().lost().contains(nodes.get().of(voter)))
                : check)
        .toList();
  }

  /** The targets of a probe are services, of which one does not stand in for another. */
  private static boolean isUnknownForSilence(CheckStatus check) {
    return !Signs.isProbe(check.check())
        && check.rating() == Rating.UNKNOWN
        && Signs.votes(check).silent() > 0;
  }

  /** Returns whether each voter that is silent in a check is down in another one. */
  private static boolean accountsFor(CheckStatus loss, CheckStatus check, Nodes nodes) {
    Set<String> up = new HashSet<>();
    Set<String> down = new HashSet<>();
    loss.voters().forEach(voter -> (voter.vote() == Vote.HEALTHY ? up : down).add(nodes.of(voter)));
    Set<String> heard = new HashSet<>();
    for (VoterStatus voter : check.voters()) {
      String node = nodes.of(voter);
      if (node.isEmpty() || (voter.vote() == Vote.SILENT && up.contains(node))) {
        return false;
      }
      if (voter.vote() != Vote.SILENT) {
        heard.add(node);
      }
    }
    down.removeAll(heard);
    return heard.containsAll(up)
        && Signs.votes(check).silent() <= down.size() + Nodes.unnamed(loss);
  }
}
