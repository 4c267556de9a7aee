package dev.panopticon.core.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.panopticon.core.check.Question.Fold;
import dev.panopticon.core.check.Question.Input;
import dev.panopticon.core.rating.Combination;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.rating.Votes;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.Snapshot;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.UnaryOperator;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CheckAgeTest {
  private static final Query A = Query.of("a").timed();
  private static final Input AT_MOST_5M =
      Input.of(Question.VALUE, Query.of("a")).withMaxAge(Duration.ofMinutes(5));

  @ParameterizedTest(name = "{0} ms old is {1}")
  @CsvSource({
    "0,         HEALTHY, 'value is 1, meets value == 1'",
    "300000,    HEALTHY, ''",
    "300001,    UNKNOWN, 'silent: value is 5m1s old, at most 5m'",
    "423000,    UNKNOWN, 'silent: value is 7m3s old, at most 5m'",
    "-10000,    HEALTHY, ''",
    "-10001,    UNKNOWN, 'silent: value is of unknown age: its time is 11s ahead'",
    "176461000, UNKNOWN, 'silent: value is 2d1h1m1s old, at most 5m'"
  })
  void rate_ageOfTheOnlySample_decidesWhetherItIsUsed(long ageMillis, Rating expected, String why) {
    CheckStatus status = rate(check(AT_MOST_5M), one(1).at(Given.NOON.minusMillis(ageMillis)));

    assertThat(status.rating()).isEqualTo(expected);
    if (!expected.isHealthy()) {
      assertThat(status.voters().get(0).reason()).isEqualTo(why);
    }
  }

  @Test
  void rate_sampleWithoutTime_isNotUsed() {
    CheckStatus status = rate(check(AT_MOST_5M), one(1));

    assertThat(status.rating()).isEqualTo(Rating.UNKNOWN);
    assertThat(status.voters().get(0).reason()).isEqualTo("silent: value is of unknown age");
  }

  @Test
  void rate_answerToTheSameTextWithoutTimes_isNotTaken() {
    Snapshot untimed =
        new Snapshot(Given.NOON, Map.of(Query.of("a"), Answer.of(one(1).at(Given.NOON))));

    assertThat(check(AT_MOST_5M).rate(untimed, "instance").isAnswered()).isFalse();
  }

  @Test
  void rate_countOfOldSamples_isNotUsed() {
    Question count =
        new Question(
            List.of(AT_MOST_5M),
            Optional.empty(),
            Optional.empty(),
            Optional.of(Fold.COUNT),
            OptionalDouble.empty());
    Check check =
        Check.builder("c", count, Voters.wholeCluster(), Bands.healthy(Given.equalTo(2))).build();

    CheckStatus status =
        rate(
            check,
            Sample.of(Labels.of("a", "i", "1"), 0).at(Given.NOON),
            Sample.of(Labels.of("a", "i", "2"), 0).at(Given.NOON.minusSeconds(301)));

    assertThat(status.voters().get(0).reason()).isEqualTo("silent: value is 5m1s old, at most 5m");
  }

  @Test
  void withMaxAge_ofWhatIsComputed_isRefused() {
    Input computed = Input.of(Question.VALUE, Query.of("rate(a[5m])"));

    assertThatThrownBy(() -> computed.withMaxAge(Duration.ofMinutes(5)))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageStartingWith("only samples of a plain selector have an age: ");
    assertThatThrownBy(() -> AT_MOST_5M.withMaxAge(Duration.ZERO))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessage("maxAge must be above 0, was PT0S");
  }

  @Property(tries = 3000)
  void rate_samplesThatAreOlder_isNotHealthyUnlessItWasBefore(
      @ForAll long seed, @ForAll @IntRange(min = 0, max = 7200) int secondsOlder) {
    RandomChecks random = new RandomChecks(seed);
    Check check = random.check();
    Snapshot snapshot = random.snapshot();
    Snapshot fresh = map(snapshot, sample -> atMostNow(sample));

    CheckStatus before = check.rate(fresh, "instance");
    CheckStatus after = check.rate(map(fresh, sample -> older(sample, secondsOlder)), "instance");

    boolean isAnyReplaced = expected(after) < expected(before);
    assertThat(after.rating().isHealthy() && !before.rating().isHealthy() && !isAnyReplaced)
        .isFalse();
  }

  private static int expected(CheckStatus status) {
    return status.votes().map(Votes::expected).orElse(0);
  }

  /** What the numbers of four pods are, of which three are expected; "old" for an old sample. */
  @ParameterizedTest(name = "{0}: {1}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          1 1 1 old     | 3 of 3 healthy, one more loss is warning | 1 voter has old samples only: p4
          1 1 old old   | 2 of 3 healthy, 3 needed (1 silent: no sample; reporting: p1, p2), one more loss is critical | 2 voters have old samples only: p3, p4
          1 1 old       | 2 of 3 healthy, 3 needed (p3: silent: value is 5m1s old, at most 5m), one more loss is critical |
          1 1 0 old     | 2 of 3 healthy, 3 needed (p3: 0, needs value == 1), one more loss is critical | 1 voter has old samples only: p4
          old old old   | 0 of 3 healthy, 2 needed (p1: silent: value is 5m1s old, at most 5m; p2: silent: value is 5m1s old, at most 5m; p3: silent: value is 5m1s old, at most 5m) |
          1 1 1 1 old   | 4 of 4 healthy, one more loss is warning | 4 voters answered, 3 expected; 1 voter has old samples only: p5
          1 1 1 unknown | 3 of 4 healthy, 4 needed (p4: silent: value is of unknown age), one more loss is critical | 4 voters answered, 3 expected
          """)
  void rate_oldSamplesOnly_raiseNoExpectation(String values, String reason, String remarks) {
    List<Sample> samples = new ArrayList<>();
    for (String value : values.split(" ", -1)) {
      Labels pod = Labels.of("a", "instance", "p" + (samples.size() + 1));
      samples.add(
          switch (value) {
            case "old" -> Sample.of(pod, 1).at(Given.NOON.minusSeconds(301));
            case "unknown" -> Sample.of(pod, 1);
            default -> Sample.of(pod, Double.parseDouble(value)).at(Given.NOON);
          });
    }
    Check check =
        Check.builder(
                "c", Question.of(AT_MOST_5M), Voters.hosts(3), Bands.healthy(Given.equalTo(1)))
            .build();

    CheckStatus status = rate(check, samples.toArray(Sample[]::new));

    assertThat(status.reason()).isEqualTo(reason);
    assertThat(String.join("; ", status.remarks())).isEqualTo(remarks == null ? "" : remarks);
  }

  /** A disk of a pod that reports another one is not overlooked. */
  @Test
  void rate_oldSampleOfAVoterThatIsHeard_staysUnusable() {
    Check check =
        Check.builder(
                "c", Question.of(AT_MOST_5M), Voters.hosts(1), Bands.healthy(Given.equalTo(1)))
            .build();
    Labels disk = Labels.of("a", "instance", "p1");

    CheckStatus status =
        rate(
            check,
            Sample.of(disk.with("disk", "x"), 1).at(Given.NOON),
            Sample.of(disk.with("disk", "y"), 1).at(Given.NOON.minusSeconds(301)));

    assertThat(status.votes()).contains(new Votes(0, 0, 0, 0, 1));
  }

  private static Sample atMostNow(Sample sample) {
    boolean isAhead = sample.time().filter(Given.NOON::isBefore).isPresent();
    return isAhead ? sample.at(Given.NOON) : sample;
  }

  private static Sample older(Sample sample, int seconds) {
    return sample.time().map(time -> sample.at(time.minusSeconds(seconds))).orElse(sample);
  }

  private static Snapshot map(Snapshot snapshot, UnaryOperator<Sample> change) {
    Map<Query, Answer> answers = new LinkedHashMap<>();
    snapshot
        .answers()
        .forEach((query, answer) -> {
          if (answer instanceof Answer.Samples samples) {
            List<Sample> changed = new ArrayList<>(samples.samples());
            changed.replaceAll(change);
            answers.put(query, samples.with(changed));
          } else {
            answers.put(query, answer);
          }
        });
    return new Snapshot(snapshot.at(), answers);
  }

  private static Check check(Input input) {
    return Check.builder(
            "c", Question.of(input), Voters.wholeCluster(), Bands.healthy(Given.equalTo(1)))
        .combine(Combination.worst())
        .build();
  }

  private static Sample one(double value) {
    return Sample.of(Labels.of("a"), value);
  }

  private static CheckStatus rate(Check check, Sample... samples) {
    return check.rate(new Snapshot(Given.NOON, Map.of(A, Answer.of(samples))), "instance");
  }
}
