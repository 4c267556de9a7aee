package dev.panopticon.prometheus.internal.query;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class UnansweredExcusesTest {
  private static final Query PLAIN = Query.of("up{job=\"mail\"}");
  private static final Query EXCUSED =
      Query.of(PLAIN.text() + " unless (up == 0 unless up offset 5m)");
  private static final Answer TIMEOUT = Answer.failed("timed out");

  @Test
  void failedExcuse_excusesNothing_andSaysSo() {
    assertThat(ask(TIMEOUT, up(0)))
        .isInstanceOfSatisfying(
            Answer.Samples.class,
            found -> {
              assertThat(found.samples()).extracting(Sample::value).containsExactly(0.0);
              assertThat(found.warnings())
                  .containsExactly(
                      "no target is excused, because may-be-down has no answer: timed out");
            });
  }

  @Test
  void targetsThatAreUp_needNoExcuse() {
    assertThat(ask(TIMEOUT, up(1))).isEqualTo(up(1));
  }

  @Test
  void answeredExcuse_counts() {
    assertThat(ask(Answer.of(List.of()), up(0))).isEqualTo(Answer.of(List.of()));
  }

  @Test
  void withoutAnyAnswer_theQueryFails() {
    assertThat(ask(TIMEOUT, Answer.failed("refused"))).isEqualTo(TIMEOUT);
  }

  @Test
  void failedExcuseOfAUser_onlyGivesWayToATargetThatIsDown() {
    Query own = Query.of(PLAIN.text() + " unless (up and on (instance) max_over_time(asleep[5m]))");

    assertThat(ask(own, TIMEOUT, up(0))).isInstanceOf(Answer.Samples.class);
    assertThat(ask(own, TIMEOUT, up(1))).isEqualTo(TIMEOUT);
  }

  private static Answer up(int value) {
    return Answer.of(Sample.of(Labels.of("up", "job", "mail"), value));
  }

  private static Answer ask(Answer excused, Answer plain) {
    return ask(EXCUSED, excused, plain);
  }

  private static Answer ask(Query query, Answer excused, Answer plain) {
    Map<Query, Answer> server = Map.of(query, excused, PLAIN, plain);
    return UnansweredExcuses.ask(asked -> AnswerMaps.of(asked, server::get), Set.of(query))
        .get(query);
  }
}
