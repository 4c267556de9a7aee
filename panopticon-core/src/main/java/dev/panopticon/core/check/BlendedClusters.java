package dev.panopticon.core.check;

import dev.panopticon.core.internal.promql.ClusterLabels;
import dev.panopticon.core.internal.promql.QueryFacts;
import dev.panopticon.core.internal.text.Text;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.rating.Votes;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.Snapshot;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Notices that a check of {@code up} has more instances than it expects, because it reads several
 * clusters. The instances of one must not make up for the outage of another.
 */
final class BlendedClusters {
  private BlendedClusters() {}

  /** Returns the status with a remark, or as unknown if all instances of one cluster are down. */
  static CheckStatus revise(CheckStatus status, Snapshot snapshot) {
    Check check = status.check();
    if (status.votes().map(Votes::usable).orElse(0) <= Math.max(1, check.voters().expected())
        || !check.isUp()) {
      return status;
    }
    Query query = check.queries().iterator().next();
    List<Sample> targets =
        snapshot.answer(query) instanceof Answer.Samples all ? all.samples() : List.of();
    for (String label : ClusterLabels.NAMES) {
      Map<String, Boolean> isUp = new TreeMap<>();
      for (Sample target : targets) {
        String cluster = target.labels().value(label);
        if (!cluster.isEmpty()) {
          isUp.merge(cluster, target.value() > 0, Boolean::logicalOr);
        }
      }
      if (isUp.size() > 1
          && !check.voters().by().contains(label)
          && QueryFacts.of(query.text()).matchers().stream()
              .noneMatch(one -> one.selectsBy(label))) {
        return revise(status, label, isUp);
      }
    }
    return status;
  }

  private static CheckStatus revise(CheckStatus status, String label, Map<String, Boolean> isUp) {
    String advice =
        Text.visible(
            "the rules select several clusters (%s); name those that you mean in `where: { %s: ... }`"
                .formatted(Text.list(isUp.keySet(), 5), label));
    List<String> down =
        isUp.keySet().stream().filter(one -> !isUp.getOrDefault(one, true)).toList();
    if (down.isEmpty() || status.rating() == Rating.CRITICAL) {
      return status.withRemark(advice);
    }
    String cause =
        "all instances in %s are down, but %s".formatted(Text.visible(Text.list(down, 5)), advice);
    return CheckStatus.unanswered(status.check(), List.of(cause), status.remarks())
        .rejected()
        .with(new Revision.Blended(cause));
  }
}
