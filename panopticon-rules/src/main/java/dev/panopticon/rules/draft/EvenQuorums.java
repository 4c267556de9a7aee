package dev.panopticon.rules.draft;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.rating.Combination;
import dev.panopticon.core.rating.Rung;
import dev.panopticon.rules.internal.discovery.Discoveries;
import dev.panopticon.rules.internal.draft.part.Draft;
import dev.panopticon.rules.internal.draft.part.Part;
import dev.panopticon.rules.internal.draft.part.Value;
import dev.panopticon.rules.internal.draft.print.DraftText;
import dev.panopticon.rules.lint.Lint;
import dev.panopticon.rules.problem.Problem;
import dev.panopticon.rules.problem.Problems;
import java.util.List;
import java.util.Map;

/**
 * Writes the advice about a quorum of even size into a draft, as the reason of a suppression. The
 * size is a fact of the site, and no mistake in the file.
 */
final class EvenQuorums {
  private EvenQuorums() {}

  /**
   * Returns a draft with these suppressions.
   *
   * @param loaded the cluster of an earlier form of the draft, which saves most sites a second load
   */
  static Draft accept(String cluster, Draft draft, Cluster loaded) {
    // A workload that had to be written out is not in the earlier form.
    if (draft.parts().stream()
        .filter(part -> !draft.follows(part))
        .noneMatch(part ->
            loaded
                .component(part.id())
                .map(one -> one.checks().stream().anyMatch(EvenQuorums::mayBeOne))
                .orElse(true))) {
      return draft;
    }
    Map<String, List<Problem>> warnings =
        Discoveries.loader(new Problems())
            .loadText("cluster.yaml", DraftText.file(cluster, draft), Map.of())
            .map(Lint::evenQuorums)
            .orElse(Map.of());
    return draft.map(part -> suppress(part, warnings.getOrDefault(part.id(), List.of())));
  }

  private static boolean mayBeOne(Check check) {
    int voters = check.voters().expected();
    return voters > 0
        && voters % 2 == 0
        && check.combination() instanceof Combination.Ladder ladder
        && List.of(ladder.healthy(), ladder.warning()).contains(Rung.majority());
  }

  private static Part suppress(Part part, List<Problem> warnings) {
    Part changed = part;
    for (Problem warning : warnings) {
      changed = changed.suppressing(warning.code().id(), Value.sentence(warning.message()));
    }
    return changed;
  }
}
