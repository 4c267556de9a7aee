package dev.panopticon.prometheus.internal.query;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.internal.plan.QueryAges;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.SampleText;
import dev.panopticon.core.sample.Snapshot;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DataHistoryTest {
  private static final Query JOBS = Query.of("group by (job) (up)");
  private static final Query PEERS = Query.of("sum by (instance) (rate(peers{job=\"a\"}[5m]))");
  private static final Query UP = Query.of("up{job=\"a\"}");
  private static final Query PEERS_BEFORE = Query.of("count(last_over_time(peers{job=\"a\"}[1d]))");
  private static final Query UP_BEFORE = Query.of("count(last_over_time(up{job=\"a\"}[1d]))");

  private final List<Set<Query>> asked = new ArrayList<>();
  private final Map<Query, Answer> known = new LinkedHashMap<>();

  private Snapshot snapshot(Set<Query> queries) {
    Map<Query, Answer> answers = new LinkedHashMap<>();
    queries.forEach(query -> answers.put(query, known.getOrDefault(query, Answer.of())));
    return new Snapshot(Instant.EPOCH, answers);
  }

  private Snapshot explained(Set<Query> queries) {
    DataHistory history =
        new DataHistory(
            more -> {
              asked.add(more);
              return List.of(snapshot(more));
            },
            new QueryAges());
    return history.explain(List.of(snapshot(queries))).get(0);
  }

  private static Answer samples(String text) {
    return Answer.of(SampleText.parse(text));
  }

  @Test
  void explain_serverWithOtherJobs_hasNoDataAndNamesThem() {
    known.put(JOBS, samples("up{job=\"prometheus\"} 1\nup{job=\"node\"} 1"));

    Snapshot explained = explained(Set.of(PEERS, UP));

    Answer expected =
        Answer.noData(
            "no series of these rules within a day; the server has the jobs node, prometheus");
    assertThat(explained.answers().values()).containsExactly(expected, expected);
    assertThat(asked).hasSize(2).first().isEqualTo(Set.of(UP_BEFORE, JOBS));
    assertThat(asked.get(1)).contains(PEERS_BEFORE, JOBS).doesNotContain(UP_BEFORE);
  }

  @ParameterizedTest
  @ValueSource(strings = {"target_info", "push_time_seconds"})
  void explain_onlyJobHasStoppedPushing_staysEmpty(String metric) {
    known.put(Query.of("count(last_over_time(" + metric + "{job=\"a\"}[1d]))"), samples("a 1"));

    assertThat(explained(Set.of(UP)).answer(UP)).isEqualTo(Answer.of());
  }

  @Test
  void explain_newServer_hasNoJobs() {
    assertThat(explained(Set.of(UP)).answer(UP))
        .isEqualTo(Answer.noData("no series of these rules within a day; the server has no jobs"));
  }

  @Test
  void explain_clusterThatVanished_isAskedOnceAndStaysEmpty() {
    known.put(UP_BEFORE, Answer.of(Sample.of(SampleText.parse("a 1").get(0).labels(), 3)));

    assertThat(explained(Set.of(PEERS, UP)).answer(UP)).isEqualTo(Answer.of());
    assertThat(asked).containsExactly(Set.of(UP_BEFORE, JOBS));
  }

  @Test
  void explain_nobodyCanTell_staysEmpty() {
    known.put(UP_BEFORE, Answer.failed("too many samples"));

    assertThat(explained(Set.of(UP)).answer(UP)).isEqualTo(Answer.of());
    Query ofAnotherLanguage = Query.of("up keep_metric_names default 0");
    assertThat(explained(Set.of(ofAnotherLanguage)).answer(ofAnotherLanguage))
        .isEqualTo(Answer.of());
  }

  @Test
  void explain_anySample_asksNothing() {
    known.put(PEERS, samples("a 1"));

    assertThat(explained(Set.of(PEERS, UP)).answer(UP)).isEqualTo(Answer.of());
    assertThat(asked).isEmpty();
  }
}
