package dev.panopticon.samples.quickstart;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.panopticon.core.check.Bands;
import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.Condition;
import dev.panopticon.core.check.HoldTimes;
import dev.panopticon.core.check.Voters;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.RecordedSamples;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.core.watch.Panopticon;
import dev.panopticon.core.watch.Round;
import dev.panopticon.core.watch.StatusTracker;
import dev.panopticon.core.watch.Watch;
import dev.panopticon.testing.SourceClocks;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The code that the guide shows for a service without Prometheus. */
class OwnServiceTest {
  private final Cluster cluster = importer();
  private final StatusTracker tracker = StatusTracker.create();

  private static Cluster importer() {
    Check backlog =
        Check.builder(
                "backlog", "backlog", Voters.wholeCluster(), Bands.healthy(Condition.below(1000)))
            .holdTimes(HoldTimes.of(Duration.ofMinutes(2)))
            .build();
    return Cluster.of("importer", Component.builder("importer").check(backlog).build());
  }

  @Test
  void fullBacklog_isCritical_afterTwoMinutes() {
    assertThat(poll(0, 10).status().rating()).isEqualTo(Rating.HEALTHY);
    assertThat(poll(60, 5000).status().rating()).isEqualTo(Rating.HEALTHY);
    assertThat(poll(180, 5000).status().rating()).isEqualTo(Rating.CRITICAL);
  }

  private Round poll(long second, double backlog) {
    List<Sample> samples = List.of(Sample.of(Labels.of("backlog"), backlog));
    SampleSource source = RecordedSamples.of(samples, Instant.ofEpochSecond(second));
    return tracker.track(cluster, source.fetch(cluster.queries())).orElseThrow();
  }

  @Test
  void summary_whileAFirstRatingWaitsForItsHoldTime_doesNotBlameTheSource() {
    Snapshot nothing = new Snapshot(Instant.EPOCH, Map.of());
    assertThat(tracker.track(cluster, nothing).orElseThrow().status().summary())
        .contains("The source of samples fails");

    assertThat(poll(60, 5000).status().summary())
        .contains("The source of samples answers", "has been critical since");
  }

  @ParameterizedTest
  @CsvSource({"0, HEALTHY", "30, CRITICAL"})
  void ownRequests_areRatedAfterAMinute(int failures, Rating expected) {
    OwnService service = new OwnService();
    AtomicReference<Instant> now = new AtomicReference<>(Instant.EPOCH);
    SampleSource source = SourceClocks.follow(service.source, now::get);
    assertThat(service.cluster.evaluate(source).rating()).isEqualTo(Rating.UNKNOWN);

    Rating last = Rating.UNKNOWN;
    for (int second = 15; second <= 60; second += 15) {
      service.served.add(100);
      service.failed.add(failures);
      now.set(Instant.ofEpochSecond(second));
      last = service.cluster.evaluate(source).rating();
    }

    assertThat(last).isEqualTo(expected);
    assertThat(service.cluster.evaluate(source).summary())
        .containsOnlyOnce(failures == 0 ? "is healthy" : "of the requests fail");
  }

  @ParameterizedTest
  @CsvSource({"10, 200, importer is healthy", "5000, 503, importer is critical"})
  void healthEndpoint_answersWithTheStatus(double backlog, int code, String start)
      throws Exception {
    SampleSource source =
        RecordedSamples.of(List.of(Sample.of(Labels.of("backlog"), backlog)), Instant.now());
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    try (Watch watch = Panopticon.of(cluster, source).start()) {
      OwnService.addHealthEndpoint(server, watch);
      server.start();
      watch.awaitFirstRound(Duration.ofSeconds(30));
      URI uri = URI.create("http://localhost:%d/health".formatted(server.getAddress().getPort()));

      HttpResponse<String> answer =
          HttpClient.newHttpClient()
              .send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString());

      assertThat(answer.statusCode()).isEqualTo(code);
      assertThat(answer.body()).startsWith(start);
    } finally {
      server.stop(0);
    }
  }
}
