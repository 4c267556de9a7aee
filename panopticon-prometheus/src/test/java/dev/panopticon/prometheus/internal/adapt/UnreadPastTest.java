package dev.panopticon.prometheus.internal.adapt;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.check.HoldTimes;
import dev.panopticon.core.check.RequestCheck;
import dev.panopticon.core.check.Voters;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.internal.plan.QueryPlan;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.core.watch.Round;
import dev.panopticon.core.watch.TrackerState;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The verdicts of a service whose server fails on some queries. Rates are requests a second. */
class UnreadPastTest {
  private final Cluster cluster =
      Cluster.of(
          "site",
          List.of(
              Component.builder("web")
                  .check(
                      counter("errors")
                          .failedCounter("failures")
                          .criticalFrom(10)
                          .failures(0.01)
                          .build())
                  .check(counter("traffic").steady(0.2).holdTimes(HoldTimes.none()).build())
                  .build()));

  private TrackerState state = TrackerState.empty();
  private Instant now = Instant.EPOCH;

  /** A server with constant rates, which fails on the queries that contain a string. */
  private record Store(String failing, double usual, double recent, double failed) {
    Answer answer(Query query) {
      String text = query.text();
      double count = (text.contains("[30m]") ? 1800 : text.contains("[5m]") ? 300 : 60) * recent;
      double value =
          text.contains("offset") ? usual : text.contains("failures") ? count * failed : count;
      return text.contains(failing)
          ? Answer.failed("slow")
          : Answer.of(new Sample(Labels.none(), value, 0));
    }
  }

  private static RequestCheck counter(String id) {
    return RequestCheck.builder(id, Voters.wholeCluster())
        .counter("requests")
        .targets(Query.of("up"));
  }

  private Snapshot fetch(Store store) {
    now = now.plusSeconds(60);
    StagedQueries staged = new StagedQueries(new QueryPlan(List.of(cluster.plan())));
    Answer up = Answer.of(new Sample(Labels.none(), 1, 0));
    Map<Query, Answer> answers =
        staged.ask(
            all ->
                all.stream()
                    .collect(
                        Collectors.toMap(
                            one -> one, one -> one.text().equals("up") ? up : store.answer(one))),
            all -> new Snapshot(now, all));
    return staged.complete(new Snapshot(now, answers), cluster.queries());
  }

  private Rating round(Store store) {
    Round round = state.step(cluster, fetch(store)).orElseThrow();
    state = round.state();
    return round.status().rating();
  }

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          # fails on, usual rate, current rate, failed share, rating
          nothing, 10,  10,  0,    HEALTHY
          offset,  10,  10,  0.5,  CRITICAL
          offset,  500, 5,   0,    UNKNOWN
          [3h,     0,   0,   0,    HEALTHY
          [3h,     0.3, 0.3, 0,    HEALTHY
          23h30m,  100, 40,  0,    HEALTHY
          23h30m,  100, 5,   0,    UNKNOWN
          [30m],   10,  10,  0.5,  CRITICAL
          [30m],   10,  10,  0.01, UNKNOWN
          """)
  void verdict_isUnknownOnlyIfItDependsOnTheFailedQuery(
      String failing, double usual, double recent, double failed, Rating rating) {

    ClusterStatus status = cluster.evaluate(fetch(new Store(failing, usual, recent, failed)));

    assertThat(status.rating()).isEqualTo(rating);
  }

  @Test
  void value_thatWasNotRead_isAbsent() {
    ClusterStatus status = cluster.evaluate(fetch(new Store("nothing", 10, 10, 0)));
    assertThat(status.components().get(0).checks().get(1).voters().get(0).values())
        .containsEntry("usual", 10.0)
        .doesNotContainKeys("earlier", "quiet_last_week");
  }

  @Test
  void openFault_doesNotEndWithoutThePast() {
    assertThat(round(new Store("nothing", 500, 0.5, 0))).isEqualTo(Rating.WARNING);
    assertThat(round(new Store("[3h", 1, 0.5, 0))).isEqualTo(Rating.WARNING);
    assertThat(round(new Store("nothing", 1, 0.5, 0))).isEqualTo(Rating.HEALTHY);
  }
}
