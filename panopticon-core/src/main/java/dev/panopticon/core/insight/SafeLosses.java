package dev.panopticon.core.insight;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.rating.Combination;
import dev.panopticon.core.rating.Rating;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;

/**
 * Proves that the loss of any few nodes is not critical, without trying a set.
 *
 * <p>It assumes the worst: each check loses its best votes, all at the same time. A worse component
 * never makes a cluster better, so no real loss of as many nodes does more.
 */
final class SafeLosses {
  private final NodeLossRatings model;

  /** For each component the fewest lost nodes that may give it each rating, or a worse one. */
  private final Map<String, Map<Rating, Integer>> fewest = new HashMap<>();

  private SafeLosses(NodeLossRatings model) {
    this.model = model;
    model
        .checksByComponent()
        .forEach((id, checks) -> {
          Map<Rating, Integer> own = new EnumMap<>(Rating.class);
          checks.forEach(check -> addFewest(check, own));
          fewest.put(id, own);
        });
  }

  /**
   * Returns a number of nodes whose loss is never critical; -1 if the cluster is critical already.
   *
   * @param model has all its nodes
   */
  static int of(NodeLossRatings model) {
    if (model.isCritical()) {
      return -1;
    }
    SafeLosses proof = new SafeLosses(model);
    int safe = 0;
    int unsafe = model.places().nodes().size() + 1;
    while (unsafe - safe > 1) {
      int middle = (safe + unsafe) / 2;
      if (proof.isSafe(middle)) {
        safe = middle;
      } else {
        unsafe = middle;
      }
    }
    return safe;
  }

  private static void addFewest(CheckWithoutNodes rated, Map<Rating, Integer> fewest) {
    Check check = rated.check();
    Rating cap = check.atMost().orElse(Rating.CRITICAL);
    if (!rated.dependsOnNodes()) {
      return;
    }
    if (rated.fixedVotes().isEmpty() || check.combination() instanceof Combination.Exactly) {
      fewest.merge(cap, 1, Math::min);
      return;
    }
    NodeVotes votes = rated.fixedVotes().get();
    int each = votes.maxVotesPerNode();
    for (Rating rating : Rating.values()) {
      check
          .combination()
          .lossesUntil(rating, votes.votes(), check.silence())
          .ifPresent(
              lost -> fewest.merge(Rating.best(rating, cap), (lost + each - 1) / each, Math::min));
    }
  }

  private boolean isSafe(int lost) {
    Map<String, Rating> own = model.own();
    fewest.forEach((id, ofRatings) ->
        ofRatings.forEach((rating, nodes) -> {
          if (nodes <= lost) {
            own.merge(id, rating, Rating::worst);
          }
        }));
    return !model.isCritical(own);
  }
}
