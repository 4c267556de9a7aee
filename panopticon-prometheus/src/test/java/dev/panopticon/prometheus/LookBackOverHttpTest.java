package dev.panopticon.prometheus;

import static dev.panopticon.prometheus.FakeServer.json;
import static dev.panopticon.prometheus.FakeServer.number;
import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.check.Bands;
import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.Condition;
import dev.panopticon.core.check.HoldTimes;
import dev.panopticon.core.check.Voters;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.testing.Polling;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

class LookBackOverHttpTest {
  private static final Instant NOW = Instant.ofEpochSecond(9_000);
  private static final Cluster CLUSTER = Cluster.of("lab", component("good"), component("bad"));

  private static Component component(String id) {
    return Component.builder(id)
        .check(
            Check.builder("works", id, Voters.wholeCluster(), Bands.healthy(Condition.equalTo(1)))
                .holdTimes(
                    new HoldTimes(
                        Duration.ofMinutes(1), Duration.ZERO, Duration.ZERO, Duration.ZERO))
                .build())
        .build();
  }

  @Test
  void lookBack_sendsOneRangeQueryForTheFailingCheck() throws Exception {
    String matrix =
        """
        {"status":"success","data":{"resultType":"matrix","result":[
          {"metric":{},"values":[[8955,"1"],[8970,"0"],[8985,"0"]]}]}}
        """;
    try (FakeServer server = server(request -> json(matrix))) {
      PrometheusSource source = source(server);
      ClusterStatus measured = CLUSTER.evaluate(source.fetch(CLUSTER.queries()));

      ClusterStatus status = source.lookBack(measured);

      assertThat(status.rating()).isEqualTo(Rating.CRITICAL);
      assertThat(status.component("bad").orElseThrow().since()).contains(NOW.minusSeconds(30));
      assertThat(server.requests())
          .filteredOn(request -> request.path().endsWith("range"))
          .extracting(request -> request.query() + " " + request.parameters().get("start"))
          .containsExactly("bad 5400.000");
      assertThat(source.lookBackAndHold(measured).rating()).isEqualTo(Rating.HEALTHY);
    }
  }

  @Test
  void lookBack_thatGetsNoAnswer_leavesTheStatusAndTheServerInUse() throws Exception {
    CountDownLatch never = new CountDownLatch(1);
    try (FakeServer server =
        server(request -> {
          never.await();
          return json("");
        })) {
      PrometheusSource source = source(server);
      ClusterStatus measured = CLUSTER.evaluate(source.fetch(CLUSTER.queries()));

      assertThat(source.withDeadline(Duration.ofMillis(100)).lookBackAndHold(measured))
          .isSameAs(measured);

      assertThat(CLUSTER.evaluate(source.fetch(CLUSTER.queries())).rating())
          .isEqualTo(Rating.CRITICAL);
      assertThat(server.requests()).extracting(FakeServer.Request::query).doesNotContain("1");
    }
  }

  private static FakeServer server(FakeServer.Replies toRanges) throws Exception {
    return FakeServer.replying(request ->
        request.path().endsWith("range")
            ? toRanges.reply(request)
            : json(number("9000", request.query().equals("good") ? "1" : "0")));
  }

  private static PrometheusSource source(FakeServer server) {
    return PrometheusSource.at(server.base())
        .withDeadline(Polling.PATIENCE)
        .withClock(Clock.fixed(NOW, ZoneOffset.UTC));
  }
}
