package dev.panopticon.core.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.check.Bands;
import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.Condition;
import dev.panopticon.core.check.HoldTimes;
import dev.panopticon.core.check.Question;
import dev.panopticon.core.check.Voters;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Snapshot;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A quick replay must give the timeline of a replay of every step. Times are numbers of steps. */
class QuickReplayTest {
  private static final Duration STEP = Duration.ofSeconds(15);
  private static final int STEPS = 600;
  private static final Instant FIRST = Given.at(0);
  private static final Instant LAST = FIRST.plus(STEP.multipliedBy(STEPS - 1));
  private static final Subject A = Subject.component("a");

  private int ratedSteps;

  @Test
  void samplesThatAreBrieflyLostInAnOutage_areFound() {
    assertSame(
        cluster("a_c", 15, 120),
        step -> Given.answer(step < 100 ? "healthy" : step == 301 ? "unknown" : "critical"));
  }

  @Test
  void calmPeriod_isRatedOnceAMinute() {
    Timeline timeline = assertSame(cluster("a_c", 60, 0), step -> Given.answer("healthy"));

    assertThat(timeline.snapshots()).isEqualTo(STEPS);
    assertThat(ratedSteps).isBetween(STEPS / 4, STEPS / 3);
  }

  @ParameterizedTest
  @CsvSource({"0, 1", "15, 2", "30, 3", "45, 4", "60, 5", "120, 9"})
  void shortestFaultThatTakesEffect_isFoundAtEachPhase(int holdSeconds, int length) {
    for (int phase = 0; phase < 4; phase++) {
      int start = 100 + phase;
      Timeline timeline =
          assertSame(
              cluster("a_c", holdSeconds, 0),
              step ->
                  Given.answer(step >= start && step < start + length ? "critical" : "healthy"));

      assertThat(timeline.incidents(A)).hasSize(1);
    }
  }

  /** Each coarse step is healthy in one of the phases. */
  @ParameterizedTest
  @CsvSource({"up, 0, 3", "a_c, 120, 1"})
  void briefFaultsThatAddUp_areFoundAtEachPhase(String query, int recoverSeconds, int ofFour) {
    for (int phase = 0; phase < 4; phase++) {
      int start = 100 + phase;
      Timeline timeline =
          assertSame(
              cluster(query, 60, recoverSeconds),
              step ->
                  Given.answer(
                      step >= start && step < 200 && (step - start) % 4 < ofFour
                          ? "critical"
                          : "healthy"));

      assertThat(timeline.time(A, Rating.CRITICAL)).isPositive();
    }
  }

  @Test
  void briefRecoveryInALongFault_isFoundAtEachPhase() {
    for (int phase = 0; phase < 4; phase++) {
      int recovery = 300 + phase;
      Timeline timeline =
          assertSame(
              cluster("a_c", 120, 0),
              step -> Given.answer(step < 100 || step == recovery ? "healthy" : "critical"));

      assertThat(timeline.incidents(A)).hasSize(2);
    }
  }

  @Test
  void coarseStepsThatCannotBeRead_areReplacedByFineOnes() {
    IntFunction<Answer> script = step -> Given.answer(step / 10 == 20 ? "critical" : "healthy");
    Cluster cluster = cluster("a_c", 60, 0);

    Timeline quick =
        quickly(
            cluster,
            (queries, from, to, each) ->
                past(each.equals(STEP) ? script : step -> Given.answer("failed"))
                    .snapshots(queries, from, to, each));

    assertThat(story(quick)).isEqualTo(story(everyStep(cluster, script)));
  }

  @Test
  void quickChecksThatCannotBeRead_proveNothing() {
    IntFunction<Answer> script = step -> Given.answer(step == 201 ? "critical" : "healthy");
    Cluster cluster =
        Given.cluster(
            Component.builder("a").check(check("a_c", 0, 0)),
            Component.builder("b").check(check("b_c", 60, 0)));

    Timeline quick =
        quickly(
            cluster,
            (queries, from, to, each) ->
                past(queries.contains(Query.of("b_c")) ? script : step -> Given.answer("failed"))
                    .snapshots(queries, from, to, each));

    assertThat(quick.incidents(A)).hasSize(1);
  }

  @Property(tries = 100)
  void anyFaults_giveTheSameTimeline(@ForAll long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    List<String> ratings = List.of("critical", "critical", "warning", "unknown", "healthy");
    Answer[] script = new Answer[STEPS];
    Arrays.fill(script, Given.answer("healthy"));
    for (int step = random.nextInt(100); step < STEPS; ) {
      int end = Math.min(STEPS, step + 1 + random.nextInt(random.nextBoolean() ? 4 : 60));
      Arrays.fill(script, step, end, Given.answer(ratings.get(random.nextInt(ratings.size()))));
      step = end + random.nextInt(random.nextBoolean() ? 4 : 120);
    }

    assertSame(
        cluster(
            random.nextBoolean() ? "up" : "a_c", 15 * random.nextInt(9), 60 * random.nextInt(3)),
        step -> script[step]);
  }

  @Test
  void faultAfterALongGap_isFound() {
    Timeline timeline =
        assertSame(
            cluster("a_c", 60, 0),
            step ->
                step > 50 && step < 402
                    ? Answer.noData("no scrapes")
                    : Given.answer(step >= 402 && step < 420 ? "critical" : "healthy"));

    assertThat(timeline.time(A, Rating.CRITICAL)).isPositive();
  }

  private Timeline assertSame(Cluster cluster, IntFunction<Answer> script) {
    Timeline quick = quickly(cluster, past(script));
    assertThat(story(quick)).isEqualTo(story(everyStep(cluster, script)));
    return quick;
  }

  private Timeline quickly(Cluster cluster, LookBack.Past past) {
    return Timeline.quickly(
        cluster,
        past,
        (queries, at) -> new Snapshot(at, Map.of()),
        FIRST,
        LAST,
        STEP,
        round -> {
          ratedSteps++;
          return round;
        });
  }

  private static Timeline everyStep(Cluster cluster, IntFunction<Answer> script) {
    return Timeline.of(cluster, past(script).snapshots(cluster.queries(), FIRST, LAST, STEP), STEP);
  }

  private static List<String> story(Timeline timeline) {
    List<String> story = new ArrayList<>(List.of(timeline.explain()));
    for (History.Entry entry : timeline.transitions()) {
      Transition change = entry.transition();
      story.add("%s %s %s".formatted(entry.at(), change.subject(), change.now().rating()));
    }
    timeline.incidents(Subject.cluster()).forEach(one -> story.add(one.toString()));
    return story;
  }

  private static LookBack.Past past(IntFunction<Answer> script) {
    return (queries, from, to, each) ->
        Stream.iterate(from, at -> !at.isAfter(to), at -> at.plus(each))
            .map(at -> snapshot(queries, at, script));
  }

  private static Snapshot snapshot(
      Collection<Query> queries, Instant at, IntFunction<Answer> script) {
    Answer answer = script.apply((int) Duration.between(FIRST, at).dividedBy(STEP));
    Map<Query, Answer> answers = new LinkedHashMap<>();
    queries.forEach(query -> answers.put(query, answer));
    return new Snapshot(at, answers);
  }

  private static Cluster cluster(String query, int holdSeconds, int recoverSeconds) {
    return Given.cluster(Component.builder("a").check(check(query, holdSeconds, recoverSeconds)));
  }

  private static Check check(String query, int holdSeconds, int recoverSeconds) {
    Bands bands =
        Bands.healthy(Condition.of("value >= 3", row -> row.value() >= 3))
            .withWarning(Condition.of("value >= 2", row -> row.value() >= 2));
    HoldTimes times = Given.times(holdSeconds, recoverSeconds, 0, 0);
    return Check.builder("c", Question.of(Query.of(query)), Voters.wholeCluster(), bands)
        .holdTimes(times)
        .build();
  }
}
