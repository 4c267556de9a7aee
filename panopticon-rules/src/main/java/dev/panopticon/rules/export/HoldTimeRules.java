package dev.panopticon.rules.export;

import static dev.panopticon.rules.export.CheckSeries.ID;
import static dev.panopticon.rules.export.Promql.on;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.HoldTimes;
import dev.panopticon.core.rating.Rating;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * The rules that record the ratings of a batch of checks. For checks with hold times, they record
 * the measured rating, from which {@link HeldRatings} derives the rating in effect.
 */
record HoldTimeRules(CheckBatch batch) {
  private static final String FROM_VOTES =
      """
      The ratings of checks, from their votes. The first alternative that has a check decides: healthy (0),
      critical (3), unknown (2), and otherwise a warning. A check without current votes is unknown.\
      """;
  private static final String HELD =
      """
      Hold times: a worse rating counts when it has lasted for 'for' (min_over_time), and a better one after
      'recover-for' (max_over_time). In the first 'for' after a start with an empty store (nothing at 'offset'),
      a check that is critical only because samples are missing is unknown.\
      """;

  static boolean areNeeded(Check check) {
    HoldTimes times = check.holdTimes();
    return !times.worse().isZero() || !times.better().isZero() || !times.unknownGrace().isZero();
  }

  /** Returns the rating of a check whose queries fail. */
  static Rating unanswered(Check check) {
    return check.atMost().orElse(Rating.UNKNOWN);
  }

  /** Returns the range in which the last answer still counts, or zero if there is no grace. */
  static Duration grace(Check check) {
    Duration grace = check.holdTimes().unknownGrace();
    return grace.toMillis() > 1 ? grace.minusMillis(1) : Duration.ZERO;
  }

  /**
   * Returns the rules, which belong in one group. There is one rule for each metric, because
   * promtool reports rules with the same metric and labels as duplicates.
   */
  List<RecordingRule> rules() {
    List<ExportedCheck> held = batch.checks(HoldTimeRules::isHeld);
    List<ExportedCheck> direct = batch.checks(one -> !isHeld(one));

    KeptFaults kept = KeptFaults.of(batch);

    List<RecordingRule> rules = new ArrayList<>();
    List<Promql> ratings = new ArrayList<>();
    if (!held.isEmpty()) {
      HeldRatings inEffect = new HeldRatings(batch, held);
      rules.addAll(measured(inEffect, kept));
      ratings.add(inEffect.expression());
    }
    if (!direct.isEmpty()) {
      ratings.add(kept.apply(CheckRatings.of(batch, direct), direct));
    }
    rules.add(
        rule(Series.CHECK_RATING, ratings, direct).withComment(held.isEmpty() ? "" : once(HELD)));
    rules.set(0, rules.get(0).withComment(once(FROM_VOTES)));
    rules.addAll(0, kept.rules());
    return rules;
  }

  /** Returns the comments for the top of a file that has many of these rules. */
  static String legend(Ruler ruler) {
    return ruler.isInOrder() ? "" : "\n" + FROM_VOTES + "\n" + HELD + "\n" + KeptFaults.LEGEND;
  }

  private String once(String comment) {
    return batch.ruler().isInOrder() ? comment : "";
  }

  private static boolean isHeld(ExportedCheck one) {
    return areNeeded(one.check()) && !one.isLeftOut();
  }

  private List<RecordingRule> measured(HeldRatings inEffect, KeptFaults kept) {
    List<ExportedCheck> withGrace = inEffect.having(HoldTimeRules::grace);
    List<ExportedCheck> others = batch.checks(one -> isHeld(one) && grace(one.check()).isZero());
    List<RecordingRule> rules = new ArrayList<>();
    List<Promql> measured = new ArrayList<>();
    if (!others.isEmpty()) {
      measured.add(kept.apply(CheckRatings.of(batch, others), others));
    }
    if (!withGrace.isEmpty()) {
      rules.add(
          batch.rule(
              Series.ANSWERED_RATING, kept.apply(CheckRatings.of(batch, withGrace), withGrace)));
      CheckSeries own = batch.all(Series.ANSWERED_RATING);
      measured.add(own.select().by("max", ID).and(on(ID), own.each(batch.ruler()::fresh)));
      measured.add(inEffect.lastAnswers());
    }
    rules.add(rule(Series.MEASURED_RATING, measured, inEffect.checks()));
    return rules;
  }

  /** Records the first of these ratings that a check has, or else that of a failed query. */
  private RecordingRule rule(String metric, List<Promql> ratings, List<ExportedCheck> checks) {
    List<Promql> all = new ArrayList<>(ratings);
    if (!checks.isEmpty()) {
      all.add(CheckBatch.constants(checks, one -> RatingValue.of(unanswered(one.check()))));
    }
    return batch.rule(metric, Promql.union(all));
  }
}
