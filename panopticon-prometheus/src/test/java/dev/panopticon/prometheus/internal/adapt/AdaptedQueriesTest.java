package dev.panopticon.prometheus.internal.adapt;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.internal.plan.QueryAges;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.SampleText;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** What happens when a probe or a changed query fails. The system tests have the real answers. */
class AdaptedQueriesTest {
  private static final Query RATE = Query.of("rate(x_count[5m])");
  private static final Query UP = Query.of("up{job=\"a\"}");
  private static final Answer NONE = Answer.of(List.of());
  private static final Answer TIMEOUT = Answer.failed("timeout");
  private static final Answer NATIVE = Answer.of(SampleText.parse("x{stored_form=\"0\"} 1"));
  private static final Answer PUSHED =
      Answer.of(SampleText.parse("x{pushed_metric=\"target_info\"} 1"));

  private final List<Set<Query>> rounds = new ArrayList<>();

  @Test
  void histogram_inNoOtherForm_needsOneRound() {
    assertThat(new HistogramQueries(server(NONE, TIMEOUT), new QueryAges()).apply(Set.of(RATE)))
        .isEqualTo(Map.of(RATE, NONE));
    assertThat(rounds).hasSize(1);
  }

  @Test
  void histogram_whoseProbeOrExtendedQueryFails_isNotTakenForNoRequests() {
    assertThat(new HistogramQueries(server(TIMEOUT, NONE), new QueryAges()).apply(Set.of(RATE)))
        .containsEntry(RATE, TIMEOUT);
    assertThat(new HistogramQueries(server(NATIVE, TIMEOUT), new QueryAges()).apply(Set.of(RATE)))
        .containsEntry(RATE, TIMEOUT);
  }

  @Test
  void histogram_onAnEngineWithoutTheFunction_keepsItsOwnAnswer() {
    Answer refused = Answer.rejected("cannot evaluate: unknown func \"histogram_count\"");

    assertThat(new HistogramQueries(server(NATIVE, refused), new QueryAges()).apply(Set.of(RATE)))
        .containsEntry(RATE, NONE);
  }

  @Test
  void up_whoseProbeFails_staysEmpty() {
    assertThat(new PushedJobs(server(TIMEOUT, PUSHED), new QueryAges()).apply(Set.of(UP)))
        .containsEntry(UP, NONE);
  }

  @Test
  void up_ofAPushedJobWhoseQueryFails_fails() {
    assertThat(new PushedJobs(server(PUSHED, TIMEOUT), new QueryAges()).apply(Set.of(UP)))
        .containsEntry(UP, TIMEOUT);
  }

  /** Returns a server without samples for the queries as they are written. */
  private Function<Set<Query>, Map<Query, Answer>> server(Answer toProbes, Answer toChanged) {
    return queries -> {
      rounds.add(queries);
      Map<Query, Answer> answers = new LinkedHashMap<>();
      for (Query query : queries) {
        Answer toOthers = query.text().startsWith("label_replace(count(") ? toProbes : toChanged;
        answers.put(query, query.equals(RATE) || query.equals(UP) ? NONE : toOthers);
      }
      return answers;
    };
  }
}
