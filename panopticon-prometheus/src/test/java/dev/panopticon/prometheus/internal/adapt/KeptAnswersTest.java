package dev.panopticon.prometheus.internal.adapt;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.internal.plan.QueryAges;
import dev.panopticon.core.purpose.Age;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Rounds on a server whose answers about the past are quick, late or failures. */
class KeptAnswersTest {
  private static final Query YESTERDAY = Query.of("min_over_time(rate(a[10m])[1h:10m] offset 1d)");
  private static final Query TREND = Query.of("predict_linear(a[6h], 3600)");
  private static final Answer FOUND = Answer.of(new Sample(Labels.none(), 1, 0));
  private static final Answer SLOW = Answer.failed("slow");
  private static final Answer UNFINISHED = Answer.failed("unfinished");

  private int second;
  private final KeptAnswers cache = new KeptAnswers(() -> Instant.ofEpochSecond(second));
  private final List<Integer> asked = new ArrayList<>();
  private final List<Integer> waited = new ArrayList<>();
  private Answer ofPresent = FOUND;
  private Function<Query, Age> ageOf = query -> query.equals(TREND) ? Age.LATEST : Age.STEP;

  private static Map<Query, Answer> all(Set<Query> queries, Answer answer) {
    return queries.stream().collect(Collectors.toMap(query -> query, query -> answer));
  }

  private Answer round(int at, Query query, Answer answer) {
    return round(at, List.of(query), CompletableFuture.completedFuture(answer));
  }

  private Answer round(int at, List<Query> queries, CompletableFuture<Answer> answer) {
    second = at;
    QueryAges ages = new QueryAges();
    queries.forEach(query -> ages.accept(query, ageOf.apply(query)));
    KeptAnswers.Connection server =
        new KeptAnswers.Connection(
            "server",
            ages,
            present -> all(present, ofPresent),
            batch -> {
              asked.add(at);
              return answer.thenApply(one -> all(batch, one));
            },
            (done, isBrief) -> {
              if (!done.isDone() && !isBrief) {
                waited.add(at);
              }
              return UNFINISHED;
            });
    Set<Query> both = new HashSet<>(queries);
    both.add(Query.of("up"));
    return cache.before(server).apply(both).get(queries.get(0));
  }

  @ParameterizedTest
  @CsvSource({"LATEST, 100 399 400 600", "MINUTES, 100 400", "STEP, 100 600"})
  void query_isReadAsOftenAsItsAgeDemands(Age age, String seconds) {
    ageOf = query -> age;
    for (int at : List.of(100, 399, 400, 600)) {
      assertThat(round(at, TREND, FOUND)).isEqualTo(FOUND);
    }
    assertThat(asked).map(String::valueOf).containsExactly(seconds.split(" "));
  }

  @Test
  void queryOfAUser_getsNoKeptAnswer_whateverItsText() {
    assertThat(round(0, YESTERDAY, FOUND)).isEqualTo(FOUND);
    ofPresent = Answer.of();
    ageOf = query -> Age.NOW;
    assertThat(round(1, YESTERDAY, FOUND)).isEqualTo(ofPresent);
  }

  @Test
  void lateAnswer_isAwaitedOnce_andServesLaterRoundsForTwoMinutes() {
    CompletableFuture<Answer> late = new CompletableFuture<>();
    assertThat(round(0, List.of(TREND), late)).isEqualTo(UNFINISHED);
    assertThat(round(15, List.of(TREND), late)).isEqualTo(UNFINISHED);
    late.complete(FOUND);

    for (int at : List.of(30, 45, 120, 121)) {
      assertThat(round(at, List.of(TREND), new CompletableFuture<>()))
          .isEqualTo(at <= 120 ? FOUND : UNFINISHED);
    }
    assertThat(asked).containsExactly(0, 45);
    assertThat(waited).containsExactly(0, 121);
  }

  @ParameterizedTest
  @CsvSource({"false, 3", "true, 1"})
  void manyQueries_areSentInBatches_untilOneFails(boolean fails, int batches) {
    List<Query> queries =
        IntStream.range(0, 250).mapToObj(i -> Query.of(YESTERDAY + " * " + i)).toList();
    CompletableFuture<Answer> late = new CompletableFuture<>();
    assertThat(round(0, queries, late)).isEqualTo(UNFINISHED);
    assertThat(asked).hasSize(1);

    late.complete(fails ? SLOW : FOUND);

    assertThat(round(15, queries, late)).isEqualTo(late.join());
    assertThat(asked).hasSize(batches);
  }

  @Test
  void longRange_isSentInEachRound_butPausesAfterAFailure() {
    for (int at : List.of(0, 15, 30, 45, 60)) {
      assertThat(round(at, TREND, at == 15 ? SLOW : FOUND))
          .isEqualTo(at == 15 || at == 30 ? SLOW : FOUND);
    }
    assertThat(asked).containsExactly(0, 15, 45, 60);
  }

  @Test
  void past_ofAServerThatIsDown_failsToo() {
    assertThat(round(0, YESTERDAY, FOUND)).isEqualTo(FOUND);
    ofPresent = Answer.failed("down");

    assertThat(round(0, YESTERDAY, FOUND)).isEqualTo(ofPresent);
  }

  @Test
  void past_thatFails_isRepeatedRarely_andItsLastAnswerStandsInForAWhile() {
    for (int minute : List.of(0, 10, 11, 15, 31, 32, 33, 34)) {
      assertThat(round(60 * minute, YESTERDAY, minute == 0 ? FOUND : SLOW))
          .isEqualTo(minute < 30 ? FOUND : SLOW);
    }
    assertThat(asked).map(at -> at / 60).containsExactly(0, 10, 15, 31, 32, 34);
  }
}
