package dev.panopticon.rules.export;

import static dev.panopticon.rules.export.VotesRule.SEVERAL;
import static dev.panopticon.rules.export.VotesRule.SILENT;
import static dev.panopticon.rules.export.VotesRule.UNHEARD;

import dev.panopticon.core.rating.Combination;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.rating.Rung;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Translates a combination to conditions on the numbers of votes. A rating is healthy if one of its
 * conditions has a sample, or else critical, or else unknown, or else a warning.
 *
 * @param silence the rating that a silent voter counts as
 * @param kinds the kinds of votes that there can be
 * @param hasOneVoter whether there is only one vote
 */
record CombinationTranslator(
    Combination combination, Rating silence, Set<String> kinds, boolean hasOneVoter) {
  private static final List<String> HEALTHY = List.of(VotesRule.kind(Rating.HEALTHY));
  private static final List<String> WITHOUT_SAMPLES = List.of(SILENT, UNHEARD);

  /** The numbers of votes, as vectors with a sample for each rating that is computed. */
  interface Counts {
    /** Returns the number of votes of these kinds. */
    Promql sum(List<String> kinds);

    default Promql total() {
      return sum(VotesRule.KINDS);
    }

    /** Returns samples where there is a vote of one of these kinds; nothing if there never is. */
    Stream<Promql> any(List<String> kinds);
  }

  /**
   * Returns the ratings.
   *
   * @param conditions the conditions of each rating
   * @param all has samples for all ratings that are computed
   * @param by the labels that tell these ratings apart
   */
  static Promql ratings(Function<Rating, List<Promql>> conditions, Promql all, List<String> by) {
    List<Promql> ratings = new ArrayList<>();
    for (Rating rating : List.of(Rating.HEALTHY, Rating.CRITICAL, Rating.UNKNOWN)) {
      List<Promql> any = conditions.apply(rating);
      if (!any.isEmpty()) {
        ratings.add(Promql.union(any).by("group", by).times(RatingValue.code(rating)));
      }
    }
    ratings.add(all.by("group", by));
    return Promql.union(ratings);
  }

  /** Returns the conditions of a rating other than warning. */
  List<Promql> conditions(Rating rating, Counts counts) {
    Stream<Promql> conditions;
    if (combination instanceof Combination.Exactly exactly) {
      conditions = exactly(rating, exactly.count(), counts);
    } else if (combination instanceof Combination.Ladder ladder
        && !(hasOneVoter && ladder.equals(Combination.quorum()))) {
      conditions = ladder(rating, ladder, counts);
    } else {
      conditions = worst(rating, counts);
    }
    Stream<Promql> doubt = rating == Rating.UNKNOWN ? doubt(counts) : Stream.empty();
    return Stream.concat(conditions, doubt).toList();
  }

  private Stream<Promql> worst(Rating rating, Counts counts) {
    if (rating == Rating.HEALTHY) {
      return Stream.of(areAllHealthy(counts));
    }
    Stream<Promql> any = counts.any(certain(kinds(rating::equals)));
    if (rating == Rating.UNKNOWN
        && silence == Rating.WARNING
        && combination instanceof Combination.Worst) {
      // Without a majority of usable votes, a warning is not certain to be the worst.
      Promql mostlySilent = counts.sum(WITHOUT_SAMPLES).times(2).apply(">=", counts.total());
      return Stream.concat(any, Stream.of(mostlySilent));
    }
    return any;
  }

  private Stream<Promql> ladder(Rating rating, Combination.Ladder ladder, Counts counts) {
    if (rating == Rating.HEALTHY) {
      Promql isEnough = compare(HEALTHY, ladder.healthy(), /* reaches= */ true, counts);
      Promql isEmpty = counts.total().apply("==", 0);
      return Stream.of(
          ladder.healthy() == Rung.Share.ALL
              ? areAllHealthy(counts)
              : unless(isEnough.or(isEmpty), doubt(counts)));
    }
    if (rating == Rating.UNKNOWN
        && certain(kinds(rating::equals)).stream().noneMatch(kinds::contains)) {
      return Stream.empty();
    }
    List<String> better = kinds(rating::isWorseThan);
    return Stream.of(compare(better, ladder.warning(), /* reaches= */ false, counts));
  }

  /** Returns a sample where some votes reach a rung, or where they do not. */
  private static Promql compare(List<String> kinds, Rung rung, boolean reaches, Counts counts) {
    Promql votes = counts.sum(kinds);
    String atLeast = reaches ? ">=" : "<";
    if (rung instanceof Rung.Count count) {
      return votes.apply(atLeast, count.votes());
    }
    if (rung instanceof Rung.Percent percent) {
      // Both factors are whole numbers, so that rounding never decides.
      BigDecimal share =
          BigDecimal.valueOf(percent.percent()).movePointLeft(2).stripTrailingZeros();
      return votes
          .times(Math.pow(10, share.scale()))
          .apply(atLeast, counts.total().times(share.unscaledValue().doubleValue()));
    }
    return switch ((Rung.Share) rung) {
      case ALL -> votes.apply(atLeast, counts.total());
      case MAJORITY -> votes.times(2).apply(reaches ? ">" : "<=", counts.total());
      case ANY -> votes.apply(atLeast, 1);
    };
  }

  private Stream<Promql> exactly(Rating rating, int count, Counts counts) {
    Promql healthy = counts.sum(HEALTHY);
    Promql isMet = healthy.apply("==", count);
    if (rating == Rating.UNKNOWN) {
      return counts.any(certain(kinds(rating::equals)));
    }
    if (rating == Rating.HEALTHY) {
      List<String> undecided = List.of(VotesRule.kind(Rating.UNKNOWN), SILENT, UNHEARD, SEVERAL);
      return Stream.of(unless(isMet, counts.any(undecided)));
    }
    Promql possible = counts.sum(kinds(one -> one.isHealthy() || one == Rating.UNKNOWN));
    Stream<Promql> silent = silence == rating ? counts.any(WITHOUT_SAMPLES) : Stream.empty();
    return Stream.concat(
        Stream.of(healthy.apply(">", count), possible.apply("<", count)),
        silent.map(any -> isMet.and(Promql.on(CheckSeries.ID), any)));
  }

  private Promql areAllHealthy(Counts counts) {
    return counts.sum(kinds(rating -> !rating.isHealthy())).apply("==", 0);
  }

  /** A voter that PromQL cannot rate may have any vote. */
  private static Stream<Promql> doubt(Counts counts) {
    return counts.any(List.of(SEVERAL));
  }

  private static Promql unless(Promql condition, Stream<Promql> exceptions) {
    return exceptions.reduce(condition, (kept, not) -> kept.unless(Promql.on(CheckSeries.ID), not));
  }

  /** Returns the kinds of votes that count as one of some ratings. */
  private List<String> kinds(Predicate<Rating> isCounted) {
    return VotesRule.KINDS.stream().filter(kind -> isCounted.test(rating(kind))).toList();
  }

  private static List<String> certain(List<String> kinds) {
    return kinds.stream().filter(kind -> !kind.equals(SEVERAL)).toList();
  }

  private Rating rating(String kind) {
    return switch (kind) {
      case SILENT, UNHEARD -> silence;
      case SEVERAL -> Rating.UNKNOWN;
      default ->
          Stream.of(Rating.values())
              .filter(one -> VotesRule.kind(one).equals(kind))
              .findFirst()
              .orElseThrow();
    };
  }
}
