package dev.panopticon.rules.export;

import static dev.panopticon.rules.export.CheckSeries.ID;
import static dev.panopticon.rules.export.ExportedCheck.grouped;
import static dev.panopticon.rules.export.Promql.call;
import static dev.panopticon.rules.export.Promql.on;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.rating.Combination;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.rating.Votes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * The expression that applies {@code for}, {@code recover-for} and {@code unknown-grace} to
 * measured ratings.
 *
 * @param checks the checks of the batch that have hold times; at least one
 */
record HeldRatings(CheckBatch batch, List<ExportedCheck> checks) {
  /** Returns the rating in effect of each check. */
  Promql expression() {
    List<Promql> ratings = new ArrayList<>(List.of(worsened()));
    List<ExportedCheck> recovering = having(HeldRatings::recoverFor);
    if (!recovering.isEmpty()) {
      Promql before = batch.select(Series.CHECK_RATING, recovering, checks).select();
      Promql recent = overTime("max_over_time", recovering, HeldRatings::recoverFor);
      // Without a previous rating there is nothing to recover from.
      ratings.add(RatingValue.best(List.of(before.by("max", ID), recent), ID).and(on(ID), before));
    }
    if (!having(HoldTimeRules::grace).isEmpty()) {
      ratings.add(keptWithoutAnswer());
    }
    return RatingValue.worst(ratings, ID).and(on(ID), fresh(Series.MEASURED_RATING));
  }

  /** Returns the worst rating that has lasted for the whole {@code for}. */
  private Promql worsened() {
    Promql lasted = overTime("min_over_time", checks, HeldRatings::holdFor);
    List<ExportedCheck> starting =
        having(HeldRatings::holdFor).stream()
            .filter(one -> isCriticalWithoutData(one.check()))
            .toList();
    if (starting.isEmpty()) {
      return lasted;
    }
    // The label 'vote' keeps these series apart from the ratings.
    Promql unknown =
        awaitingData(starting)
            .by("group", CheckLabels.plus(ID, VotesRule.VOTE))
            .times(RatingValue.code(Rating.UNKNOWN));
    return lasted.or(unknown).by("min", ID);
  }

  /**
   * Returns the checks that lack samples in the first {@code for} after a start with an empty
   * store, unless they were critical before or are critical whatever the missing samples say.
   */
  private Promql awaitingData(List<ExportedCheck> starting) {
    List<Promql> exempt = new ArrayList<>();
    grouped(starting, one -> window(holdFor(one.check())))
        .forEach((hold, same) ->
            exempt.add(
                batch
                    .select(Series.MEASURED_RATING, same, starting)
                    .each(series -> series.offset(hold))));
    exempt.add(
        batch.all(Series.CHECK_RATING).select().apply("==", RatingValue.code(Rating.CRITICAL)));
    grouped(starting, one -> toleratedCriticalVotes(one.check()))
        .forEach((max, same) -> exempt.add(votes(same, starting, Rating.CRITICAL).apply(">", max)));
    for (ExportedCheck one : starting) {
      if (one.check().combination() instanceof Combination.Exactly exactly) {
        exempt.add(votes(List.of(one), starting, Rating.HEALTHY).apply(">", exactly.count()));
      }
    }
    return batch
        .select(Series.VOTES, starting, checks)
        .withVotes(List.of(VotesRule.SILENT, VotesRule.UNHEARD))
        .select()
        .apply(">", 0)
        .unless(on(ID), Promql.union(exempt));
  }

  /** Returns the previous rating of checks in their grace, because only an answer ends a fault. */
  private Promql keptWithoutAnswer() {
    return batch
        .all(Series.CHECK_RATING)
        .select()
        .by("max", ID)
        .and(on(ID), lastAnswers())
        .unless(on(ID), fresh(Series.ANSWERED_RATING));
  }

  /** Returns the last answered rating of each check whose {@code unknown-grace} has not passed. */
  Promql lastAnswers() {
    List<Promql> answers = new ArrayList<>();
    grouped(having(HoldTimeRules::grace), one -> HoldTimeRules.grace(one.check()))
        .forEach((grace, same) ->
            answers.add(
                batch
                    .selectOnly(Series.ANSWERED_RATING, same)
                    .each(series -> call("last_over_time", series.range(grace)))));
    return Promql.union(answers).by("max", ID);
  }

  private static boolean isCriticalWithoutData(Check check) {
    return check.atMost().orElse(Rating.CRITICAL) == Rating.CRITICAL
        && (check.silence() == Rating.CRITICAL
            || check.combination() instanceof Combination.Exactly
            || check.combination().rate(new Votes(0, 0, 0, 0, 1), check.silence())
                == Rating.CRITICAL);
  }

  /** Returns how many of the expected voters can vote critical before the check is critical. */
  private static int toleratedCriticalVotes(Check check) {
    int voters = check.voters().expected();
    for (int critical = voters; critical > 0; critical--) {
      Votes votes = new Votes(voters - critical, 0, 0, critical, 0);
      if (check.combination().rate(votes, check.silence()) != Rating.CRITICAL) {
        return critical;
      }
    }
    return 0;
  }

  private Promql votes(List<ExportedCheck> some, List<ExportedCheck> among, Rating vote) {
    return batch
        .select(Series.VOTES, some, among)
        .withVotes(List.of(VotesRule.kind(vote)))
        .select();
  }

  /** The extra millisecond includes the sample at the edge, in Prometheus 2 and 3 alike. */
  private Promql overTime(
      String function, List<ExportedCheck> some, Function<Check, Duration> time) {
    List<Promql> ratings = new ArrayList<>();
    grouped(some, one -> window(time.apply(one.check())))
        .forEach((hold, same) ->
            ratings.add(
                batch
                    .select(Series.MEASURED_RATING, same, checks)
                    .each(series ->
                        hold.isZero()
                            ? series.select()
                            : call(function, series.range(hold.plusMillis(1))))));
    if (batch.ruler().options().hasLateResults()) {
      // A short range may be empty if results arrive late.
      ratings.add(batch.select(Series.MEASURED_RATING, some, checks).select());
    }
    return Promql.union(ratings).by("max", ID);
  }

  /** Rounds a hold time up to whole evaluation intervals. */
  private Duration window(Duration hold) {
    Duration interval = batch.ruler().options().interval();
    return interval.multipliedBy(hold.plus(interval).minusNanos(1).dividedBy(interval));
  }

  private Promql fresh(String metric) {
    return batch.all(metric).each(batch.ruler()::fresh);
  }

  private static Duration holdFor(Check check) {
    return check.holdTimes().worse();
  }

  private static Duration recoverFor(Check check) {
    return check.holdTimes().better();
  }

  List<ExportedCheck> having(Function<Check, Duration> time) {
    return checks.stream().filter(one -> !time.apply(one.check()).isZero()).toList();
  }
}
