package dev.panopticon.rules.trial;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.Question;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.cluster.Dependency;
import dev.panopticon.core.cluster.Group;
import dev.panopticon.core.cluster.Impact;
import dev.panopticon.core.rating.Combination;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.rating.Rung;
import dev.panopticon.core.rating.Vote;
import dev.panopticon.core.rating.Votes;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Computes the ratings that checks and components can have at all, whatever the samples. */
final class PossibleRatings {
  private final Cluster cluster;
  private final Map<String, Set<Rating>> known = new HashMap<>();

  PossibleRatings(Cluster cluster) {
    this.cluster = cluster;
  }

  /** Returns the ratings that the votes of a check can give, before its cap. */
  static Set<Rating> ofVotes(Check check) {
    EnumSet<Vote> votes = EnumSet.of(Vote.HEALTHY);
    if (RequestQueries.rule(check).isEmpty() || canBeSilent(check)) {
      votes.add(Vote.SILENT);
    }
    check.bands().warning().ifPresent(warning -> votes.add(Vote.WARNING));
    votes.add(Vote.of(check.bands().otherwise()));
    int voters = Math.max(1, check.voters().expected()); // one may report that is not expected
    return ofVotes(check.combination(), check.silence(), voters, votes);
  }

  /** Returns the ratings that the members of a group can give. */
  static Set<Rating> ofVotes(Group group) {
    EnumSet<Vote> votes = EnumSet.complementOf(EnumSet.of(Vote.SILENT));
    Combination combination = group.combination();
    return ofVotes(combination, combination.defaultSilence(), group.members().size(), votes);
  }

  /**
   * Returns whether some samples give two checks different ratings, if they differ in nothing but
   * what they make of votes.
   */
  static boolean canDiffer(Check one, Check other) {
    int least = Math.max(1, one.voters().expected());
    int more = one.voters().mayBeMore() ? 2 * least + 1 : least;
    Set<Band> bands = EnumSet.allOf(Band.class);
    if (!canBeSilent(one)) {
      bands.remove(Band.SILENT);
    }
    for (int voters : new int[] {least, more}) {
      for (Band most : bands) {
        for (Band rest : bands) {
          for (int count : steps(voters, one.combination(), other.combination())) {
            Rating rating = most.rate(one, count, rest, voters - count);
            if (rating != most.rate(other, count, rest, voters - count)) {
              return true;
            }
          }
        }
      }
    }
    return false;
  }

  /** If no voters are expected, only a voter with unusable samples is silent. */
  private static boolean canBeSilent(Check check) {
    Optional<RequestQueries.Targets> targets =
        RequestQueries.of(check).flatMap(RequestQueries::targets);
    if (targets.isPresent()) {
      boolean isOfSamples = targets.get().selector().isPresent();
      return check.voters().expected() > 0
          ? isOfSamples || !check.voters().by().isEmpty()
          : isOfSamples && targets.get().aggregation().isEmpty();
    }
    Question question = check.question();
    return check.voters().expected() > 0
        || check.bands().valid().isPresent()
        || question.inputs().stream().anyMatch(input -> input.maxAge().isPresent())
        || (question.names().size() > 1 && question.absent().isEmpty());
  }

  /** The place of a sample between the thresholds of a check. */
  private enum Band {
    HEALTHY,
    WARNING,
    ELSE,
    SILENT;

    /** Without a condition for warning, no sample is one. */
    Vote of(Check check) {
      return switch (this) {
        case HEALTHY -> Vote.HEALTHY;
        case WARNING ->
            check.bands().warning().isPresent() ? Vote.WARNING : Vote.of(check.bands().otherwise());
        case ELSE -> Vote.of(check.bands().otherwise());
        case SILENT -> Vote.SILENT;
      };
    }

    Rating rate(Check check, int ofThis, Band rest, int ofRest) {
      Votes votes = votes(of(check), ofThis, rest.of(check), ofRest);
      Rating rating = check.combination().rate(votes, check.silence());
      return Rating.best(check.atMost().orElse(Rating.CRITICAL), rating);
    }
  }

  /** Returns the numbers of votes around which a combination changes its rating. */
  private static Set<Integer> steps(int voters, Combination... combinations) {
    Set<Integer> steps = new TreeSet<>(List.of(0, 1, voters));
    for (Combination combination : combinations) {
      if (combination instanceof Combination.Ladder ladder) {
        for (Rung rung : List.of(ladder.healthy(), ladder.warning())) {
          steps.add(rung.votesOf(voters));
          steps.add(rung.votesOf(voters) - 1);
        }
      }
    }
    steps.removeIf(count -> count < 0 || count > voters);
    return steps;
  }

  /** Returns whether some ratings of the members give two groups different ones. */
  static boolean canDiffer(Group one, Group other) {
    int members = one.members().size();
    for (Rating most : Rating.values()) {
      for (Rating rest : Rating.values()) {
        for (int count = 0; count <= members; count++) {
          Votes votes = votes(Vote.of(most), count, Vote.of(rest), members - count);
          if (rate(one, votes) != rate(other, votes)) {
            return true;
          }
        }
      }
    }
    return false;
  }

  private static Rating rate(Group group, Votes votes) {
    return group.combination().rate(votes, group.combination().defaultSilence());
  }

  /** Two kinds of votes are enough: what counts is how many reach a rung, or are the worst. */
  private static Set<Rating> ofVotes(
      Combination combination, Rating silence, int voters, Set<Vote> kinds) {
    EnumSet<Rating> ratings = EnumSet.noneOf(Rating.class);
    for (Vote one : kinds) {
      for (Vote other : kinds) {
        for (int count = 0; count <= voters; count++) {
          ratings.add(combination.rate(votes(one, count, other, voters - count), silence));
        }
      }
    }
    return ratings;
  }

  private static Votes votes(Vote one, int ofOne, Vote other, int ofOther) {
    Map<Vote, Integer> counts = new EnumMap<>(Vote.class);
    counts.merge(one, ofOne, Integer::sum);
    counts.merge(other, ofOther, Integer::sum);
    return new Votes(
        counts.getOrDefault(Vote.HEALTHY, 0),
        counts.getOrDefault(Vote.WARNING, 0),
        counts.getOrDefault(Vote.UNKNOWN, 0),
        counts.getOrDefault(Vote.CRITICAL, 0),
        counts.getOrDefault(Vote.SILENT, 0));
  }

  /** Returns the ratings a component can have: by itself, or by what it depends on. */
  Set<Rating> of(String id) {
    Set<Rating> before = known.get(id);
    if (before != null) {
      return before;
    }
    Set<Rating> ratings = cluster.component(id).map(this::of).orElse(Set.of());
    known.put(id, ratings);
    return ratings;
  }

  private Set<Rating> of(Component component) {
    EnumSet<Rating> ratings = EnumSet.of(Rating.HEALTHY);
    for (Check check : component.checks()) {
      Rating cap = check.atMost().orElse(Rating.CRITICAL);
      ratings.add(Rating.best(cap, Rating.UNKNOWN)); // a query that fails
      ofVotes(check).forEach(rating -> ratings.add(Rating.best(cap, rating)));
    }
    component.group().ifPresent(group -> ratings.addAll(ofVotes(group)));
    for (Dependency edge : component.dependencies()) {
      if (!edge.impact().passes(Rating.CRITICAL).isHealthy()) { // other edges may form cycles
        of(edge.on()).forEach(rating -> ratings.add(edge.impact().passes(rating)));
      }
    }
    return ratings;
  }

  /** Returns whether two impacts of one edge differ for a rating that can come. */
  boolean canDiffer(String on, Impact one, Impact other) {
    return of(on).stream().anyMatch(rating -> one.passes(rating) != other.passes(rating));
  }

  boolean canWorsen(Dependency edge) {
    return of(edge.on()).stream().anyMatch(rating -> !edge.impact().passes(rating).isHealthy());
  }
}
