package dev.panopticon.prometheus.internal.query;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.internal.plan.QueryAges;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.ReplicaLabels;
import dev.panopticon.core.sample.SampleText;
import dev.panopticon.core.sample.Snapshot;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ReplicaQueriesTest {
  private static final Query PLAIN = Query.of("x");
  private static final Query SUM = Query.of("sum(x)");
  private static final Answer ONE = samples("m 1");
  private static final Answer PAIR =
      samples("m{replica=\"a\"} 100\nm{replica=\"b\"} 90\nm{differs=\"replica\"} 2");
  private static final Answer DOWN = Answer.failed("down");

  private final List<String> asked = new ArrayList<>();

  @Test
  void fetch_pair_asksComputedQueriesOnceForEach() {
    Snapshot snapshot = fetch(query -> isAboutServers(query) ? PAIR : ONE, PLAIN, SUM);

    assertThat(asked.stream().filter(query -> !isAboutServers(Query.of(query))))
        .containsExactly("x", "sum(x)", "sum(x{replica=~\"|a\"})", "sum(x{replica=~\"|b\"})");
    assertThat(snapshot.answer(SUM)).isEqualTo(samples("m{replica=\"a\"} 1\nm{replica=\"b\"} 1"));
    assertThat(snapshot.answer(PLAIN)).isEqualTo(ONE);
    assertThat(snapshot.replicas()).hasToString("replica: a, b");
  }

  @Test
  void fetch_pairAndQueryThatCannotBeLimited_isRejected() {
    Query info = Query.of("info(x)");

    Snapshot snapshot = fetch(query -> isAboutServers(query) ? PAIR : ONE, info);

    assertThat(snapshot.answer(info))
        .isEqualTo(
            Answer.rejected(
                "several servers store these series (replica: a, b), and this query cannot be limited to one of them"));
  }

  @Test
  void fetch_onlySeriesWithoutSuchLabels_asksNothingElse() {
    Snapshot snapshot = fetch(query -> ONE, PLAIN);

    assertThat(asked).containsExactly("x");
    assertThat(snapshot.answer(PLAIN)).isEqualTo(ONE);
  }

  @Test
  void fetch_serversUnknown_trustsSumsOnlyBesideSeriesWithoutLabel() {
    Function<Query, Answer> server = query -> isAboutServers(query) ? DOWN : ONE;

    assertThat(fetch(server, SUM).answer(SUM)).isEqualTo(DOWN);
    assertThat(fetch(server, SUM, PLAIN).answer(SUM)).isEqualTo(ONE);
  }

  @Test
  void fetch_oneServersAnswerFails_failsTheWhole() {
    Function<Query, Answer> server =
        query -> isAboutServers(query) ? PAIR : query.text().contains("|b") ? DOWN : ONE;

    assertThat(fetch(server, SUM).answer(SUM)).isEqualTo(DOWN);
  }

  @Test
  void fetch_manyQueries_readsAllUpSeriesOnlyIfSomeMayHaveAReplicaLabel() {
    Query[] many =
        IntStream.range(0, 100).mapToObj(i -> Query.of("sum(x" + i + ")")).toArray(Query[]::new);

    assertThat(fetch(query -> isAboutServers(query) ? Answer.of() : ONE, many).answer(many[0]))
        .isEqualTo(ONE);
    assertThat(asked).hasSize(101).noneMatch(query -> query.contains("timestamp(up)"));
    assertThat(fetch(query -> isAboutServers(query) ? PAIR : ONE, many).replicas())
        .hasToString("replica: a, b");
    assertThat(fetch(query -> isAboutServers(query) ? DOWN : ONE, many).answer(many[0]))
        .isEqualTo(DOWN);
  }

  private static boolean isAboutServers(Query query) {
    return query.text().startsWith("max by (prometheus_replica, replica)");
  }

  private static Answer samples(String text) {
    return Answer.of(SampleText.parse(text + "\n"));
  }

  private Snapshot fetch(Function<Query, Answer> server, Query... queries) {
    ReplicaQueries replicas = new ReplicaQueries(ReplicaLabels.known(), new QueryAges());
    Set<Query> set = new LinkedHashSet<>(List.of(queries));
    Map<Query, Answer> answers = replicas.ask(each -> answers(server, each), set);
    return replicas.merge(new Snapshot(Instant.EPOCH, answers), set);
  }

  private Map<Query, Answer> answers(Function<Query, Answer> server, Set<Query> queries) {
    Map<Query, Answer> answers = new LinkedHashMap<>();
    for (Query query : queries) {
      asked.add(query.text());
      answers.put(query, server.apply(query));
    }
    return answers;
  }
}
