package dev.panopticon.rules.export;

import static dev.panopticon.rules.export.Promql.call;
import static dev.panopticon.rules.export.Promql.number;
import static dev.panopticon.rules.export.VotesRule.UNHEARD;
import static dev.panopticon.rules.export.VotesRule.VOTE;

import java.util.ArrayList;
import java.util.List;

/**
 * Rules that do the same work for all checks of a cluster. They are only possible if each rule sees
 * the results of the earlier ones; otherwise the rule of each check does this work itself.
 */
final class SharedRules {
  private SharedRules() {}

  /** Returns the rule that records 0 for each kind of vote. */
  static RecordingRule zeros(Ruler ruler) {
    Promql zeros =
        Promql.union(VotesRule.KINDS.stream().map(kind -> Promql.zero(VOTE, kind)).toList());
    return ruler
        .rule(ruler.series(Series.NO_VOTES), zeros)
        .withComment("The count of a vote that no voter gives.");
  }

  /** Returns the rule that counts the expected voters without samples, if a check expects any. */
  static List<RecordingRule> unheard(CheckBatch batch) {
    List<Promql> missing = new ArrayList<>();
    // The last result of this rule is a step older, so it is not among the votes of this instant.
    ExportedCheck.grouped(
            batch.checks(one -> !one.isLeftOut() && one.votes().leavesUnheard()),
            one -> one.check().voters().expected())
        .forEach((expected, alike) -> {
          Promql heard = batch.select(Series.VOTES, alike).each(NumberSeries::ofThisInstant);
          missing.add(number(expected).apply("-", heard.by("sum", CheckSeries.ID)));
        });
    Ruler ruler = batch.ruler();
    return missing.stream()
        .reduce(Promql::or)
        .map(all -> call("clamp_min", all, number(0)))
        .map(all -> ruler.rule(ruler.series(Series.VOTES).with(VOTE, UNHEARD), all))
        .map(rule -> rule.withComment("The expected voters without samples."))
        .stream()
        .toList();
  }
}
