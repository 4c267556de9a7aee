package dev.panopticon.rules.export;

import static dev.panopticon.rules.export.CheckSeries.ID;
import static dev.panopticon.rules.export.ExportedCheck.grouped;
import static dev.panopticon.rules.export.Promql.on;
import static dev.panopticon.rules.export.VotesRule.UNHEARD;
import static dev.panopticon.rules.export.VotesRule.VOTE;

import dev.panopticon.core.rating.Rating;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Writes the PromQL that turns the recorded vote counts of many checks into one rating for each.
 *
 * <p>{@link CombinationTranslator} gives the conditions of a single check, such as "a majority is
 * healthy". Most checks have the same conditions, so each distinct condition is written once, with
 * a selector for all checks that have it. That keeps the rule short and cheap.
 *
 * @param batch all checks whose ratings one rule records
 * @param checks the checks of the batch to rate, which all have the same {@code at-most}
 * @param kinds the values of the label {@code vote} that any of these checks records
 */
record CheckRatings(CheckBatch batch, List<ExportedCheck> checks, Set<String> kinds) {

  /**
   * Returns a series with the rating of each check, except those left out or without current votes.
   * In a store without data, only critical checks have one.
   */
  static Promql of(CheckBatch batch, List<ExportedCheck> wanted) {
    List<ExportedCheck> checks = wanted.stream().filter(check -> !check.isLeftOut()).toList();
    if (checks.isEmpty()) {
      return Promql.nothing();
    }
    List<Promql> ratings = new ArrayList<>();
    grouped(checks, exported -> exported.check().atMost().orElse(Rating.CRITICAL))
        .forEach((cap, group) -> ratings.add(RatingValue.atMost(cap, uncapped(batch, group))));
    return StoreWithoutData.withoutUnproved(batch.ruler(), Promql.union(ratings));
  }

  /** Returns the ratings before {@code at-most} applies. */
  private static Promql uncapped(CheckBatch batch, List<ExportedCheck> checks) {
    Set<String> kinds = new HashSet<>();
    checks.forEach(check -> kinds.addAll(check.votes().kinds()));
    CheckRatings ratings = new CheckRatings(batch, checks, kinds);
    // Every check counts its voters without samples, so these series list the checks.
    Promql everyCheck = ratings.votes(checks).withVotes(List.of(UNHEARD)).select();
    // The selectors may match other checks of the batch too. The 'and' removes those.
    return CombinationTranslator.ratings(ratings::conditions, everyCheck, ID)
        .and(on(ID), ratings.withCurrentVotes());
  }

  /** Returns series of these checks while all their votes are current. */
  private Promql withCurrentVotes() {
    Ruler ruler = batch.ruler();
    if (ruler.isInOrder()) {
      // The count of voters without samples is recorded last. If it is current, all counts are.
      CheckSeries last = batch.select(Series.VOTES, checks).withVotes(List.of(UNHEARD));
      return UntrustedJobs.whileKnown(ruler, last.each(ruler::fresh));
    }
    // Results arrive in any order, so a check needs a current series for each kind of vote.
    List<Promql> complete = new ArrayList<>();
    for (Map.Entry<Integer, List<ExportedCheck>> group :
        grouped(checks, check -> check.votes().kinds().size()).entrySet()) {
      Promql current = batch.select(Series.VOTES, group.getValue()).each(ruler::fresh);
      complete.add(current.by("count", ID).apply(">=", group.getKey()));
    }
    return Promql.union(complete);
  }

  /** Returns the distinct conditions for a rating, each limited to the checks that have it. */
  private List<Promql> conditions(Rating rating) {
    // With one selector for all checks, equal conditions give equal expressions.
    RecordedCounts ofAll = counts(checks);
    Map<Promql, List<ExportedCheck>> checksByCondition = new LinkedHashMap<>();
    for (ExportedCheck check : checks) {
      for (Promql condition : translator(check).conditions(rating, ofAll)) {
        checksByCondition.computeIfAbsent(condition, same -> new ArrayList<>()).add(check);
      }
    }
    // Translate each condition again, now with a selector for only the checks that share it.
    List<Promql> conditions = new ArrayList<>();
    checksByCondition.forEach((condition, group) -> {
      CombinationTranslator translator = translator(group.get(0));
      int index = translator.conditions(rating, ofAll).indexOf(condition);
      conditions.add(translator.conditions(rating, counts(group)).get(index));
    });
    return conditions;
  }

  private static CombinationTranslator translator(ExportedCheck exported) {
    return new CombinationTranslator(
        exported.check().combination(),
        exported.check().silence(),
        exported.votes().kinds(),
        /* hasOneVoter= */ exported.check().voters().by().isEmpty());
  }

  private RecordedCounts counts(List<ExportedCheck> group) {
    return new RecordedCounts(batch.ruler(), votes(group), kinds);
  }

  /**
   * Selects the votes of a group of checks. If most checks of the batch are being rated, the
   * selector need not exclude the few others, which makes it shorter.
   */
  private CheckSeries votes(List<ExportedCheck> group) {
    boolean areMost = 2 * checks.size() > batch.checks().size();
    return batch.select(Series.VOTES, group, areMost ? checks : batch.checks());
  }

  /**
   * The recorded votes of some checks.
   *
   * @param recorded the kinds of votes that there are series of
   */
  private record RecordedCounts(Ruler ruler, CheckSeries votes, Set<String> recorded)
      implements CombinationTranslator.Counts {
    /** Counts each vote once, even if two rulers write it to one store. */
    @Override
    public Promql sum(List<String> kinds) {
      Promql series = ofKinds(kinds).select();
      return (ruler.isInOrder() ? series : series.by("max", CheckLabels.plus(ID, VOTE)))
          .by("sum", ID);
    }

    @Override
    public Stream<Promql> any(List<String> kinds) {
      return kinds.stream().anyMatch(recorded::contains)
          ? Stream.of(ofKinds(kinds).select().apply(">", 0))
          : Stream.empty();
    }

    /** Selects some kinds of votes, with a short matcher for "all" and for "all but healthy". */
    private CheckSeries ofKinds(List<String> kinds) {
      if (kinds.size() == VotesRule.KINDS.size()) {
        return votes;
      }
      String healthy = VotesRule.kind(Rating.HEALTHY);
      return kinds.size() == VotesRule.KINDS.size() - 1 && !kinds.contains(healthy)
          ? votes.narrowed(series -> series.except(VOTE, List.of(healthy)))
          : votes.withVotes(kinds.stream().filter(recorded::contains).toList());
    }
  }
}
