package dev.panopticon.prometheus;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.rating.Votes;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Sample;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The recorded series of one check: the rating and the vote counts from each ruler. */
final class RecordedCheck {
  /** In the order of their recorded numbers. */
  private static final List<Rating> RATINGS =
      List.of(Rating.HEALTHY, Rating.WARNING, Rating.UNKNOWN, Rating.CRITICAL);

  private static final String VOTE = "vote";
  private static final Set<String> KINDS =
      Set.of("0", "1", "2", "3", "silent", "unheard", "several");

  /** Without these labels, the rating and the votes of one ruler have the same labels. */
  private static final List<String> OF_SERIES = List.of(Labels.NAME, VOTE);

  private static final int MAX_VOTES = 10_000_000;

  private final List<Sample> ratings = new ArrayList<>(1);
  private final List<Sample> votes = new ArrayList<>(2);

  void addRating(Sample rating) {
    ratings.add(rating);
  }

  void addVotes(Sample ofOneKind) {
    votes.add(ofOneKind);
  }

  /** Returns the status that the ruler with the worst rating recorded. */
  CheckStatus status(Check check) {
    Sample worst = Collections.max(ratings, Comparator.comparingDouble(Sample::value));
    if (!isWhole(worst.value(), RATINGS.size() - 1)) {
      return unreadable(check, worst);
    }
    Labels ruler = worst.labels().without(OF_SERIES);
    Map<String, Integer> counts = new HashMap<>();
    for (Sample kind : votes) {
      if (!KINDS.contains(kind.labels().value(VOTE)) || !isWhole(kind.value(), MAX_VOTES)) {
        return unreadable(check, kind);
      }
      if (kind.labels().without(OF_SERIES).equals(ruler)) {
        counts.put(kind.labels().value(VOTE), (int) kind.value());
      }
    }
    Rating rating = RATINGS.get((int) worst.value());
    return counts.isEmpty() ? withoutVotes(check, rating) : counted(check, rating, counts);
  }

  private static CheckStatus counted(Check check, Rating rating, Map<String, Integer> counts) {
    int several = counts.getOrDefault("several", 0);
    Votes votes =
        new Votes(
            counts.getOrDefault("0", 0),
            counts.getOrDefault("1", 0),
            counts.getOrDefault("2", 0) + several,
            counts.getOrDefault("3", 0),
            counts.getOrDefault("silent", 0) + counts.getOrDefault("unheard", 0));
    CheckStatus status = CheckStatus.recorded(check, rating, votes);
    return several == 0
        ? status
        : status.withRemark(
            "PromQL cannot pair the samples of %d of %d instances; evaluate the original queries"
                .formatted(several, votes.expected()));
  }

  /** The rule that records the votes fails. Hold times may keep an earlier rating in effect. */
  private static CheckStatus withoutVotes(Check check, Rating rating) {
    CheckStatus unanswered =
        CheckStatus.unrecorded(
            check,
            "no votes are recorded; the rule fails, was left out of the export, or reads a job that"
                + " is stored twice or pushes");
    return rating == unanswered.rating()
        ? unanswered
        : unanswered.held(
            rating,
            CheckStatus.Evidence.UNPROVED,
            "recorded as %s without votes".formatted(rating.word()));
  }

  private static CheckStatus unreadable(Check check, Sample sample) {
    return CheckStatus.unrecorded(
        check,
        "cannot read %s; export the rules again"
            .formatted(Sample.of(sample.labels(), sample.value())));
  }

  private static boolean isWhole(double value, int max) {
    return value >= 0 && value <= max && value == Math.rint(value);
  }
}
