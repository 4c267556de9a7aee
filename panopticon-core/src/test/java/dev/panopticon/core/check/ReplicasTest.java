package dev.panopticon.core.check;

import static dev.panopticon.core.check.Given.atLeast;
import static dev.panopticon.core.check.Given.rate;
import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.check.Question.Fold;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Replicas;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.Snapshot;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.jqwik.api.Assume;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Samples that two equal servers, a and b, stored in one place. */
class ReplicasTest {

  /**
   * A row lists {@code SERVER TARGET VALUE}; a server {@code -} writes series without the label.
   */
  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          both see the same                 | a p1 1, a p2 1, b p1 1, b p2 1                     | 2
          a pod was replaced                | a p1 1, a p2 1, b p1 1, b p3 1                     | 2
          b has just started                | a p1 1, a p2 1, a p3 1, b p1 1                     | 3
          a is worse                        | a p1 0, a p2 1, b p1 1, b p2 1                     | 1
          b is worse                        | a p1 1, a p2 1, b p1 0, b p2 1                     | 1
          two parts with two servers each   | a p1 1, a p2 1, b p1 1, b p2 1, c p3 1, d p3 1     | 3
          c has just started beside d       | a p1 1, b p1 1, c p2 1, d p2 1, d p3 1             | 3
          b has started in the smaller part | a p1 1, a p2 1, b p1 1, c p3 1, c p4 1, c p5 1, d p3 1, d p4 1, d p5 1 | 5
          a server without the label        | a p1 1, b p1 1, - p2 1                             | 2
          """)
  void fold_seriesOfSeveralServers_sumsThoseOfOne(String title, String samples, int sum) {
    Check least = sumOf(sum);
    Check more = sumOf(sum + 1);

    assertThat(rate(least, text(samples)).rating().isHealthy()).isTrue();
    assertThat(rate(more, text(samples)).rating().isHealthy()).isFalse();
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          a p1 1, a p2 0, b p1 1, b p2 0 | 1 of 2 healthy, 2 needed (p2: 0, needs value >= 1)
          a p1 1, a p2 1, b p1 1, b p2 0 | 1 of 2 healthy, 2 needed (p2: 0 (replica="b"), needs value >= 1)
          a p1 0, a p2 1, b p1 0, b p2 0 | 0 of 2 healthy, 2 needed (p1: 0, p2: 0 (replica="b"), needs value >= 1)
          """)
  void reason_voterOfAnotherVoteElsewhere_namesTheServer(String samples, String reason) {
    Check check =
        Given.check(Question.of(Query.of("x")), Voters.hosts(2), Bands.healthy(atLeast(1)));

    assertThat(rate(check, text(samples)).reason()).isEqualTo(reason);
  }

  @Property(tries = 3000)
  void rate_everySeriesStoredTwice_isTheSame(@ForAll long seed) {
    RandomChecks random = new RandomChecks(seed);
    Check check = random.check();
    Snapshot once = random.snapshot();
    Snapshot twice = bothOf(once, once);

    CheckStatus status = check.rate(twice, "instance");

    CheckStatus expected = check.rate(once, "instance");
    assertThat(status.votes()).isEqualTo(expected.votes());
    assertThat(status).hasToString(expected.toString());
  }

  @Property(tries = 3000)
  void rate_serversWithACommonTarget_neverBetterThanTheBetterAlone(@ForAll long seed) {
    RandomChecks random = new RandomChecks(seed);
    Check check = random.check();
    Snapshot a = random.snapshot();
    Snapshot b = random.snapshot();
    Set<String> common = targets(check, a);
    common.retainAll(targets(check, b));
    Assume.that(!common.isEmpty());

    Rating together = check.rate(bothOf(a, b), "instance").rating();

    Rating better =
        Rating.best(check.rate(a, "instance").rating(), check.rate(b, "instance").rating());
    assertThat(better.isWorseThan(together)).isFalse();
  }

  @Property(tries = 3000)
  void rate_samplesInAnotherOrder_isTheSame(@ForAll long seed) {
    RandomChecks random = new RandomChecks(seed);
    Check check = random.check();
    Snapshot one = random.snapshot();
    Snapshot both = bothOf(one, random.snapshot());

    for (Snapshot snapshot : List.of(one, both)) {
      CheckStatus status = check.rate(snapshot, "instance");
      CheckStatus shuffled = check.rate(shuffled(snapshot, seed), "instance");
      assertThat(shuffled.rating()).isEqualTo(status.rating());
      assertThat(shuffled.votes()).isEqualTo(status.votes());
    }
  }

  private static Snapshot shuffled(Snapshot snapshot, long seed) {
    Map<Query, Answer> answers = new LinkedHashMap<>(snapshot.answers());
    answers.replaceAll((query, answer) -> {
      List<Sample> samples = new ArrayList<>(samples(answer));
      Collections.shuffle(samples, new Random(seed));
      return answer instanceof Answer.Samples given ? given.with(samples) : answer;
    });
    return new Snapshot(snapshot.at(), answers, List.of(), snapshot.replicas());
  }

  private static Set<String> targets(Check check, Snapshot snapshot) {
    return check.queries().stream()
        .flatMap(query -> samples(snapshot.answer(query)).stream())
        .map(sample -> sample.labels().value("instance"))
        .collect(Collectors.toSet());
  }

  private static List<Sample> samples(Answer answer) {
    return answer instanceof Answer.Samples samples ? samples.samples() : List.of();
  }

  private static Snapshot bothOf(Snapshot a, Snapshot b) {
    Map<Query, Answer> answers = new LinkedHashMap<>();
    a.answers()
        .forEach((query, answer) -> {
          List<Sample> samples = new ArrayList<>();
          samples(answer).forEach(sample -> samples.add(storedBy("a", sample)));
          samples(b.answer(query)).forEach(sample -> samples.add(storedBy("b", sample)));
          boolean isFailed =
              Stream.of(answer, b.answer(query)).anyMatch(Answer.Failed.class::isInstance);
          answers.put(query, isFailed ? Answer.failed("down") : Answer.of(samples));
        });
    List<Labels> replicas = List.of(replica("a"), replica("b"));
    return new Snapshot(a.at(), answers, List.of(), Replicas.of(replicas));
  }

  private static Sample storedBy(String server, Sample sample) {
    return new Sample(
        sample.labels().with("replica", server), sample.value(), sample.epochMillis());
  }

  private static Labels replica(String server) {
    return Labels.none().with("replica", server);
  }

  private static Check sumOf(int least) {
    Question question =
        new Question(
            Question.of(Query.of("x")).inputs(),
            Optional.empty(),
            Optional.empty(),
            Optional.of(Fold.SUM),
            OptionalDouble.empty());
    return Given.check(question, Voters.wholeCluster(), Bands.healthy(atLeast(least)));
  }

  /** Returns the samples, and a target {@code up} that all servers scrape. */
  private static String text(String samples) {
    StringBuilder text = new StringBuilder();
    for (String server : List.of("a", "b", "c", "d")) {
      if (samples.contains(server + " ")) {
        text.append("up{instance=\"other\",replica=\"%s\"} 1\n".formatted(server));
      }
    }
    for (String sample : samples.split(", ")) {
      String[] parts = sample.split(" ");
      String replica = parts[0].equals("-") ? "" : ",replica=\"%s\"".formatted(parts[0]);
      text.append("x{instance=\"%s\"%s} %s\n".formatted(parts[1], replica, parts[2]));
    }
    return text.toString();
  }
}
