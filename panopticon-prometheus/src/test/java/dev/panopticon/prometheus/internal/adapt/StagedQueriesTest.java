package dev.panopticon.prometheus.internal.adapt;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.check.Bands;
import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.check.Condition;
import dev.panopticon.core.check.Question;
import dev.panopticon.core.check.Question.Input;
import dev.panopticon.core.check.RequestCheck;
import dev.panopticon.core.check.Voters;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.internal.plan.PlannedQueries;
import dev.panopticon.core.internal.plan.QueryPlan;
import dev.panopticon.core.purpose.Age;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.prometheus.internal.query.AnswerMaps;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Rounds on a server that cannot answer everything. Each counter has 100 requests and no failure.
 */
class StagedQueriesTest {
  private Instant now = Instant.EPOCH;
  private Function<Query, Answer> server = StagedQueriesTest::answer;
  private final KeptAnswers cache = new KeptAnswers(() -> now);
  private final List<String> sent = new ArrayList<>();
  private final Check errors = counter("errors").failedCounter("failures").failures(0.01).build();

  private static RequestCheck counter(String id) {
    return RequestCheck.builder(id, Voters.wholeCluster()).counter("requests");
  }

  private static Answer answer(Query query) {
    return query.text().contains("(requests[") && !query.text().contains("offset")
        ? Answer.of(new Sample(Labels.none(), 100, 0))
        : Answer.of();
  }

  private List<Rating> round(int minute, BiPredicate<Query, Set<Query>> fails, Check... checks) {
    Component.Builder web = Component.builder("web");
    Stream.of(checks).forEach(web::check);
    Cluster cluster = Cluster.of("site", List.of(web.build()));
    now = Instant.ofEpochSecond(60L * minute);
    sent.clear();
    StagedQueries staged = new StagedQueries(new QueryPlan(List.of(cluster.plan())));
    Function<Set<Query>, Map<Query, Answer>> send =
        all -> {
          all.forEach(query -> sent.add(query.text()));
          return all.stream()
              .collect(
                  Collectors.toMap(
                      one -> one,
                      one -> fails.test(one, all) ? Answer.failed("slow") : server.apply(one)));
        };
    Map<Query, Answer> answers =
        staged.ask(
            cache.before(
                new KeptAnswers.Connection(
                    "server",
                    staged.ages(),
                    send,
                    all -> CompletableFuture.completedFuture(send.apply(all)),
                    (done, isBrief) -> Answer.failed("unfinished"))),
            all -> new Snapshot(now, all));
    Snapshot snapshot = staged.complete(new Snapshot(now, answers), cluster.queries());
    return cluster.evaluate(snapshot).components().get(0).checks().stream()
        .map(CheckStatus::rating)
        .toList();
  }

  private static BiPredicate<Query, Set<Query>> failing(String part) {
    return (query, all) -> query.text().contains(part);
  }

  @Test
  void refresh_thatFails_hidesNoVerdictForAWhile() {
    assertThat(round(0, failing("nothing"), errors)).containsOnly(Rating.HEALTHY);
    assertThat(round(5, failing("requests[30m]"), errors)).containsOnly(Rating.HEALTHY);
    assertThat(sent).anyMatch(query -> query.contains("requests[30m]"));
    assertThat(round(5, failing("requests[30m]"), errors)).containsOnly(Rating.HEALTHY);
    assertThat(sent).noneMatch(query -> query.contains("requests[30m]"));
    assertThat(round(16, failing("requests[30m]"), errors)).containsOnly(Rating.UNKNOWN);
  }

  @Test
  void shortWindow_thatFails_isNeverReplaced() {
    Check traffic = counter("traffic").steady(0.2).build();

    assertThat(round(0, failing("nothing"), errors, traffic)).containsOnly(Rating.HEALTHY);
    assertThat(round(1, failing("requests[5m]"), errors, traffic)).endsWith(Rating.UNKNOWN);
    assertThat(round(2, failing("[1m]"), errors)).containsOnly(Rating.UNKNOWN);
  }

  @Test
  void longerWindows_thatFailedOnce_areReadInTheNextRound_andThenKept() {
    assertThat(round(0, failing("[30m]"), errors)).containsOnly(Rating.UNKNOWN);
    assertThat(round(0, failing("nothing"), errors)).containsOnly(Rating.HEALTHY);
    assertThat(round(2, failing("nothing"), errors)).containsOnly(Rating.HEALTHY);
    assertThat(sent).hasSize(2);
  }

  @Test
  void queryOfAUser_thatEqualsAKeptOne_isReadNow() {
    Query own = Query.of("deriv(free[6h])");
    Check trend =
        Check.builder("trend", own.text(), Voters.wholeCluster(), Bands.healthy(Condition.below(1)))
            .trends(Set.of(own))
            .build();
    Collection<Query> kept = PlannedQueries.of(List.of(trend), List.of());

    assertThat(ages(own, List.of(kept))).containsOnly(Age.LATEST);
    assertThat(ages(own, List.of(kept, Set.of(own)))).containsOnly(Age.NOW);
    assertThat(ages(own, List.of(PlannedQueries.of(List.of(trend), List.of(own)))))
        .containsOnly(Age.NOW);
  }

  private Cluster site() {
    return Cluster.of(
        "site",
        Component.builder("web")
            .check(errors)
            .check(counter("traffic").steady(0.2).build())
            .build());
  }

  @Test
  void queries_ofACluster_areFetchedLikeItsPlan() {
    Cluster cluster = site();

    assertThat(cluster.queries())
        .anyMatch(query -> ages(query, List.of(cluster.queries())).isEmpty())
        .allSatisfy(query ->
            assertThat(ages(query, List.of(cluster.queries())))
                .isEqualTo(ages(query, List.of(cluster.plan()))));
  }

  @Test
  void queries_withoutTheirPlan_areAllRead_andOnlyThePastMayBeLate() {
    Cluster cluster = site();
    Set<Query> joined = cluster.queries();
    joined.addAll(site().queries());
    Set<Query> reduced = cluster.queries();
    reduced.remove(reduced.iterator().next());

    for (Collection<Query> plain :
        List.of(joined, reduced, Set.copyOf(cluster.plan()), List.copyOf(cluster.queries()))) {
      assertThat(plain)
          .anyMatch(query -> query.text().contains("offset"))
          .allSatisfy(query ->
              assertThat(ages(query, List.of(plain)))
                  .containsExactly(query.text().contains("offset") ? Age.LATEST : Age.NOW));
    }
  }

  @Test
  void queryOfAUser_thatEqualsOneOfARequestCheck_isNeitherSkippedNorKept() {
    List<Check> checks = List.of(errors, counter("traffic").steady(0.2).build());
    Collection<Query> generated = PlannedQueries.of(checks, List.of());

    assertThat(generated)
        .isNotEmpty()
        .allSatisfy(query -> {
          Query own = Query.of(query.text());
          assertThat(ages(own, List.of(generated, PlannedQueries.of(List.of(), Set.of(own)))))
              .containsOnly(Age.NOW);
          assertThat(ages(own, List.of(PlannedQueries.of(checks, List.of(own)))))
              .containsOnly(Age.NOW);
        });
  }

  /** Returns the age with which a query is passed on, each time that happens. */
  private List<Age> ages(Query query, List<Collection<Query>> clusters) {
    List<Age> ages = new ArrayList<>();
    StagedQueries staged = new StagedQueries(new QueryPlan(clusters));
    Map<Query, Answer> answers =
        staged.ask(
            all -> {
              all.stream().filter(query::equals).forEach(one -> ages.add(staged.ages().of(one)));
              return AnswerMaps.of(all, StagedQueriesTest::answer);
            },
            all -> new Snapshot(now, all));
    assertThat(answers.containsKey(query)).isEqualTo(!ages.isEmpty());
    return ages;
  }

  @Test
  void excuse_withAlternatives_isSentWhole_onceTrafficStops() {
    Check plain = counter("traffic").unless(Query.of("first")).steady(0.2).build();
    Question old = plain.question();
    List<Input> inputs = new ArrayList<>(old.inputs());
    inputs.set(inputs.size() - 1, Input.of("unless", Query.of("first"), Query.of("second")));
    Question question = new Question(inputs, old.value(), old.joinOn(), old.fold(), old.absent());
    Check check = Check.builder("traffic", question, plain.voters(), plain.bands()).build();

    assertThat(round(0, failing("nothing"), check)).containsOnly(Rating.HEALTHY);
    assertThat(sent).doesNotContain("first", "second");

    server =
        query ->
            query.text().contains("requests[10m]") || query.text().contains("requests[30m]")
                ? Answer.of(new Sample(Labels.none(), 100, 0))
                : Answer.of();
    round(20, failing("nothing"), check);
    assertThat(sent).contains("first", "second");
  }
}
