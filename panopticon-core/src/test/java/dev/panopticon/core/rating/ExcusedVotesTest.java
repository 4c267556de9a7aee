package dev.panopticon.core.rating;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.testing.TestSize;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Votes during maintenance. */
class ExcusedVotesTest {
  private static final int MOST_VOTERS = TestSize.isQuick() ? 4 : 5;

  @ParameterizedTest(name = "{0}, the last one excused: {1}, {2}")
  @CsvSource({
    "HEALTHY HEALTHY CRITICAL, HEALTHY, HEALTHY",
    "HEALTHY CRITICAL CRITICAL, CRITICAL, CRITICAL",
    "HEALTHY CRITICAL, CRITICAL, HEALTHY",
    "CRITICAL, CRITICAL, CRITICAL",
    "HEALTHY WARNING CRITICAL, WARNING, WARNING",
    "HEALTHY HEALTHY SILENT, HEALTHY, HEALTHY",
    "HEALTHY SILENT, CRITICAL, UNKNOWN",
    "CRITICAL CRITICAL HEALTHY, CRITICAL, CRITICAL"
  })
  void excusing_lastVoter_ratesTheOthers(String votes, Rating quorum, Rating worst) {
    List<Vote> voters = Stream.of(votes.split(" ", -1)).map(Vote::valueOf).toList();
    int last = 1 << (voters.size() - 1);

    assertThat(rate(Combination.quorum(), voters, last, Rating.CRITICAL)).isEqualTo(quorum);
    assertThat(rate(Combination.worst(), voters, last, Rating.WARNING)).isEqualTo(worst);
  }

  static List<Combination> combinations() {
    return List.of(
        Combination.quorum(),
        Combination.worst(),
        Combination.best(),
        Combination.ladder(Rung.count(2), Rung.percent(50)),
        Combination.ladder(Rung.all(), Rung.any()));
  }

  /** All votes of a few voters, with every set of excused ones. */
  @ParameterizedTest
  @MethodSource("combinations")
  void excusing_betterVoteOrAnotherExcuse_neverWorsens(Combination combination) {
    for (Rating silence : List.of(Rating.WARNING, Rating.UNKNOWN, Rating.CRITICAL)) {
      for (Votes votes : Electorates.upTo(MOST_VOTERS)) {
        List<Vote> voters = Electorates.voters(votes);
        for (int excused = 0; excused < 1 << voters.size(); excused++) {
          Rating rating = rate(combination, voters, excused, silence);
          assertThat(rating).isEqualTo(reference(combination, voters, excused, silence));
          for (int voter = 0; voter < voters.size(); voter++) {
            Rating more = rate(combination, voters, excused | 1 << voter, silence);
            assertThat(more.isWorseThan(rating)).isFalse();
            for (Vote better : betterThan(voters.get(voter), silence)) {
              List<Vote> improved = new ArrayList<>(voters);
              improved.set(voter, better);
              Rating then = rate(combination, improved, excused, silence);
              assertThat(then.isWorseThan(rating))
                  .as("%s, %s excused, with %s", voters, excused, improved)
                  .isFalse();
            }
          }
        }
      }
    }
  }

  /** A better vote can worsen an exact number, but an excuse cannot. */
  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void excusing_anotherVoterOfAnExactNumber_neverWorsens(int count) {
    Combination exactly = Combination.exactly(count);
    for (Rating silence : List.of(Rating.WARNING, Rating.UNKNOWN, Rating.CRITICAL)) {
      for (Votes votes : Electorates.upTo(MOST_VOTERS)) {
        List<Vote> voters = Electorates.voters(votes);
        for (int excused = 0; excused < 1 << voters.size(); excused++) {
          Rating rating = rate(exactly, voters, excused, silence);
          assertThat(rating.isHealthy() && votes.healthy() != count).isFalse();
          for (int voter = 0; voter < voters.size(); voter++) {
            Rating more = rate(exactly, voters, excused | 1 << voter, silence);
            assertThat(more.isWorseThan(rating))
                .as("%s, %s excused, then voter %s", voters, excused, voter)
                .isFalse();
          }
        }
      }
    }
  }

  private static List<Vote> betterThan(Vote vote, Rating silence) {
    return Stream.of(Vote.values())
        .filter(other -> other != Vote.SILENT && other != vote)
        .filter(other -> Vote.worst(other, vote, silence) == vote)
        .toList();
  }

  private static Rating rate(
      Combination combination, List<Vote> voters, int excused, Rating silence) {
    Votes votes = Electorates.count(voters);
    List<Vote> unhealthy = new ArrayList<>();
    for (int voter = 0; voter < voters.size(); voter++) {
      if ((excused >> voter & 1) == 1 && voters.get(voter) != Vote.HEALTHY) {
        unhealthy.add(voters.get(voter));
      }
    }
    return unhealthy.isEmpty()
        ? combination.rate(votes, silence)
        : combination.excusing(Electorates.count(unhealthy)).rate(votes, silence);
  }

  /** Tries every way to believe excuses: of some of them, or of none. */
  private static Rating reference(
      Combination combination, List<Vote> voters, int excused, Rating silence) {
    Rating usual = combination.rate(Electorates.count(voters), silence);
    Rating best = usual;
    for (int believed = excused; believed > 0; believed = (believed - 1) & excused) {
      List<Vote> others = new ArrayList<>();
      long healthy = voters.stream().filter(vote -> vote == Vote.HEALTHY).count();
      int usable = 0;
      for (int voter = 0; voter < voters.size(); voter++) {
        usable += voters.get(voter) == Vote.SILENT ? 0 : 1;
        if ((believed >> voter & 1) == 0) {
          others.add(voters.get(voter));
        }
      }
      if (others.isEmpty()) {
        continue;
      }
      if (combination instanceof Combination.Ladder ladder) {
        boolean isHealthy =
            others.stream().allMatch(vote -> vote == Vote.HEALTHY)
                && healthy >= ladder.warning().votesOf(voters.size());
        best = isHealthy ? Rating.HEALTHY : best;
      } else if (2 * usable > voters.size()) {
        Rating worst =
            others.stream().map(vote -> vote.rating(silence)).reduce(Rating.HEALTHY, Rating::worst);
        best = Rating.best(best, worst);
      }
    }
    return best;
  }
}
