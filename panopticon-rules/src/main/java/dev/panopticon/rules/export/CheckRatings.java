package dev.panopticon.rules.export;

import static dev.panopticon.rules.export.CheckSeries.ID;
import static dev.panopticon.rules.export.ExportedCheck.grouped;
import static dev.panopticon.rules.export.Promql.on;
import static dev.panopticon.rules.export.VotesRule.UNHEARD;
import static dev.panopticon.rules.export.VotesRule.VOTE;

import dev.panopticon.core.rating.Rating;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The ratings of checks, from their recorded votes. Checks with the same condition for a rating
 * share its expression.
 *
 * @param checks checks of the batch that are not left out
 * @param kinds the kinds of votes that any of them has
 */
record CheckRatings(CheckBatch batch, List<ExportedCheck> checks, Set<String> kinds) {
  /** Returns a series for each of these checks that is answered. */
  static Promql of(CheckBatch batch, List<ExportedCheck> some) {
    List<ExportedCheck> checks = some.stream().filter(one -> !one.isLeftOut()).toList();
    if (checks.isEmpty()) {
      return Promql.nothing();
    }
    List<Promql> ratings = new ArrayList<>();
    grouped(checks, one -> one.check().atMost().orElse(Rating.CRITICAL))
        .forEach((cap, alike) -> ratings.add(RatingValue.atMost(cap, ratings(batch, alike))));
    return Promql.union(ratings);
  }

  /** The conditions may also hold for other checks, which the last operator drops. */
  private static Promql ratings(CheckBatch batch, List<ExportedCheck> checks) {
    Set<String> kinds =
        checks.stream().flatMap(any -> any.votes().kinds().stream()).collect(Collectors.toSet());
    CheckRatings ratings = new CheckRatings(batch, checks, kinds);
    Promql all = ratings.votes(checks).withVotes(List.of(UNHEARD)).select();
    return CombinationTranslator.ratings(ratings::conditions, all, ID)
        .and(on(ID), ratings.answered());
  }

  /** Returns series of these checks while all their votes are current. */
  private Promql answered() {
    Ruler ruler = batch.ruler();
    if (ruler.isInOrder()) {
      CheckSeries last = batch.select(Series.VOTES, checks).withVotes(List.of(UNHEARD));
      return UntrustedJobs.whileKnown(ruler, last.each(ruler::fresh));
    }
    List<Promql> complete = new ArrayList<>();
    grouped(checks, one -> one.votes().kinds().size())
        .forEach(
            (series, alike) ->
                complete.add(
                    batch
                        .select(Series.VOTES, alike)
                        .each(ruler::fresh)
                        .by("count", ID)
                        .apply(">=", series)));
    return Promql.union(complete);
  }

  private List<Promql> conditions(Rating rating) {
    RecordedCounts ofAll = counts(checks);
    Map<Promql, List<ExportedCheck>> sharing = new LinkedHashMap<>();
    for (ExportedCheck check : checks) {
      for (Promql condition : translator(check).conditions(rating, ofAll)) {
        sharing.computeIfAbsent(condition, same -> new ArrayList<>()).add(check);
      }
    }
    List<Promql> conditions = new ArrayList<>();
    sharing.forEach(
        (condition, alike) -> {
          CombinationTranslator translator = translator(alike.get(0));
          int place = translator.conditions(rating, ofAll).indexOf(condition);
          conditions.add(translator.conditions(rating, counts(alike)).get(place));
        });
    return conditions;
  }

  private static CombinationTranslator translator(ExportedCheck one) {
    return new CombinationTranslator(
        one.check().combination(),
        one.check().silence(),
        one.votes().kinds(),
        /* hasOneVoter= */ one.check().voters().by().isEmpty());
  }

  private RecordedCounts counts(List<ExportedCheck> some) {
    return new RecordedCounts(batch.ruler(), votes(some), kinds);
  }

  /** Selects the votes of some checks, and of others only if that adds little work. */
  private CheckSeries votes(List<ExportedCheck> some) {
    boolean areMost = 2 * checks.size() > batch.checks().size();
    return batch.select(Series.VOTES, some, areMost ? checks : batch.checks());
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
