package dev.panopticon.prometheus.internal.query;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** MergedQueriesIT compares the results on real servers. */
class CheapQuestionsTest {
  private static final String WHOLE = "(a or b or c or d) and on () sign";
  private static final String EXCUSED = "up unless (up == 0 and a and b and c)";

  private final CheapQuestions questions = new CheapQuestions();
  private final Map<String, Answer> answers = new HashMap<>();
  private final List<String> sent = new ArrayList<>();

  @ParameterizedTest
  @CsvSource(
      delimiterString = " -> ",
      textBlock =
          """
          (a or b or c or d) and on () (e or f) -> e or f
          (a or b or c) and on () e -> itself
          (a or b or c or d) and on (job) e -> itself
          (a or b or c or d) unless on () e -> itself
          a or b or c or d and on () e -> itself
          up{job="a"} unless (up == 0 and a or up{pod=""} == 0 unless b) -> up{job="a"}
          up{job="a"} unless (up == 0 and a or b and c) -> itself
          up{job="a"} unless (up == 1 and a and b and c) -> itself
          up{job="a"} unless on (job) (up == 0 and a and b and c) -> itself
          sum(a) >= 20 unless count(b) -> sum(a) >= 20
          sum(a) unless count(b) -> itself
          a > 20 unless b -> itself
          """)
  void ask_afterACalmAnswer_sendsOnlyTheCheapPart(String query, String expected) {
    ask(query);
    assertThat(sent).containsExactly(query);

    assertThat(ask(query)).isEqualTo(Answer.of());
    assertThat(sent).containsExactly(expected.equals("itself") ? query : expected);
  }

  static Stream<Answer> doubts() {
    return Stream.of(
        sample(1),
        Answer.rejected("too many samples"),
        new Answer.Samples(List.of(), List.of("a store has failed"), /* isPartial= */ true));
  }

  @ParameterizedTest
  @MethodSource("doubts")
  void ask_cheapPartLeavesADoubt_answersWithTheWholeInTheSameFetch(Answer doubt) {
    ask(WHOLE);
    answers.putAll(Map.of("sign", doubt, WHOLE, sample(7)));

    assertThat(ask(WHOLE)).isEqualTo(sample(7));
    assertThat(sent).containsExactly("sign", WHOLE);

    ask(WHOLE);
    assertThat(sent).containsExactly(WHOLE);
  }

  @Test
  void ask_wrongQuery_keepsFailingWhileAllIsCalm() {
    answers.put(WHOLE, Answer.wrongQuery("unknown function"));
    ask(WHOLE);

    assertThat(ask(WHOLE)).isEqualTo(answers.get(WHOLE));
  }

  @Test
  void ask_serverIsDown_failsWithoutASecondRequest() {
    ask(WHOLE);
    answers.put("sign", Answer.failed("connection refused"));

    assertThat(ask(WHOLE)).isEqualTo(answers.get("sign"));
    assertThat(sent).containsExactly("sign");
  }

  @Test
  void ask_targetGoesDown_asksForItsExcuse() {
    answers.putAll(Map.of("up", sample(1), EXCUSED, sample(1)));
    ask(EXCUSED);
    assertThat(ask(EXCUSED)).isEqualTo(sample(1));
    assertThat(sent).containsExactly("up");

    answers.putAll(Map.of("up", sample(0), EXCUSED, Answer.of()));

    assertThat(ask(EXCUSED)).isEqualTo(Answer.of());
  }

  private static Answer sample(double value) {
    return Answer.of(Sample.of(Labels.none(), value));
  }

  private Answer ask(String text) {
    sent.clear();
    Map<Query, Answer> all =
        questions.ask(
            queries -> {
              queries.forEach(query -> sent.add(query.text()));
              return AnswerMaps.of(queries, one -> answers.getOrDefault(one.text(), Answer.of()));
            },
            Set.of(Query.of(text)));
    assertThat(all).containsOnlyKeys(Query.of(text));
    return all.get(Query.of(text));
  }
}
