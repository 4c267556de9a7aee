package dev.panopticon.rules.export;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.Question.Input;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.rules.export.ExportOptions.Engine;
import dev.panopticon.rules.internal.loader.LoadedCluster.LoadedCheck;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The rules that count the votes of one check.
 *
 * @param rules in the order of their evaluation; the first has a comment that describes the check
 * @param votes the last of them
 */
record CheckRules(List<RecordingRule> rules, VotesRule votes) {

  /**
   * Translates a check.
   *
   * @throws NotExportableException if the check has no translation
   */
  static CheckRules of(
      SourceGuards guards, Component component, LoadedCheck loaded, String hostLabel) {
    Ruler ruler = guards.ruler();
    CheckLabels labels = CheckLabels.of(loaded, hostLabel);
    NumberSeries numbers = NumberSeries.of(ruler, component, loaded.check());
    Check check = RequestConditions.translatable(loaded.check());
    // vmalert may read a recorded step while it is being written, so it gets none unless it must.
    boolean mayRecord =
        check.question().inputs().size() > 1 && ruler.options().engine() != Engine.VICTORIA;
    try {
      Predicate<Input> isRecorded = input -> mayRecord && isCostly(input);
      Rows rows =
          PairedRows.ifNeeded(check, labels, numbers.abbreviated())
              .orElseGet(() -> new QueriedRows(check, labels, numbers, isRecorded));
      return of(guards, component, loaded, new VotesRule(ruler, check, labels, rows));
    } catch (NotExportableException maybeTooLong) {
      Rows rows = inSteps(check, labels, numbers.abbreviated());
      return of(guards, component, loaded, new VotesRule(ruler, check, labels, rows));
    }
  }

  /** Returns rows that record as much as they can, so that each rule is short. */
  private static Rows inSteps(Check check, CheckLabels labels, NumberSeries numbers) {
    Rows queried = new QueriedRows(check, labels, numbers, input -> true);
    int size = new NumberTranslator(queried, check.question()).queried();
    return PairedRows.ifNeeded(check, labels, numbers)
        .orElseGet(() -> new RecordedColumns(queried, size, numbers));
  }

  /** Returns whether a query takes more to repeat than to record: it reads a range of samples. */
  private static boolean isCostly(Input input) {
    return input.alternatives().stream()
        .anyMatch(query -> UserQuery.of(query.text(), "").readsRange());
  }

  private static CheckRules of(
      SourceGuards guards, Component component, LoadedCheck loaded, VotesRule votes) {
    Ruler ruler = guards.ruler();
    Check check = votes.check();
    RecordingRule counting =
        ruler.rule(
            ruler.series(Series.VOTES, component).with(Series.CHECK, check.id()),
            guards.apply(votes.expression(), check, votes.labels()));
    List<RecordingRule> rules = new ArrayList<>(votes.rows().rules());
    rules.add(rules.isEmpty() ? counting : counting.withComment("The votes"));
    rules.set(0, rules.get(0).withComment(CheckComment.of(component, loaded)));
    return new CheckRules(rules, votes);
  }

  /** Returns whether the votes are counted from series that other rules of the check record. */
  boolean hasRecordedSteps() {
    return rules.size() > 1;
  }

  /** Returns a query for the voters that are not healthy, unless the check has only one voter. */
  Optional<Promql> badVoters() {
    Rows rows = votes.rows().atAnyTime();
    return rows.voter().isEmpty()
        ? Optional.empty()
        : Optional.of(new RowVotes(votes.check(), rows).troubled().by("group", rows.voter()));
  }
}
