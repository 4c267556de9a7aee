package dev.panopticon.spring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.watch.Panopticon;
import dev.panopticon.core.watch.Watch;
import dev.panopticon.rules.RuleFiles;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.system.FileDescriptorMetrics;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

/** An application rates its own Micrometer registry. */
class OwnMetricsTest {
  private static Cluster rules(String pack) {
    return RuleFiles.parse(
        "shop.yaml",
        """
        panopticon: 1
        cluster: shop
        include:
          - { file: "classpath:%s", as: shop, with: { service_job: shop, service_instances: 1 } }
        """
            .formatted(pack),
        Map.of());
  }

  @Test
  void registry_isRatedAnewEachTime() {
    Cluster cluster = rules("jvm-service.yaml");
    PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    new JvmMemoryMetrics().bindTo(registry);
    new FileDescriptorMetrics().bindTo(registry);

    SampleSource own = SampleSource.ofExposition("shop", "shop1", registry::scrape);
    ClusterStatus status = cluster.evaluate(own);

    assertThat(status.components().get(0).checks())
        .allMatch(check -> check.votes().orElseThrow().usable() == 1);
    assertThat(status.ratingOf("shop/garbage-collection")).isEqualTo(Rating.HEALTHY);
    registry.gauge("jvm.gc.overhead", registry, any -> 0.8);
    assertThat(cluster.evaluate(own).summary()).contains("is busy with garbage collection");
  }

  @Test
  void shippedFile_isWatchedAsInTheGuide() throws Exception {
    PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    SampleSource source = SampleSource.ofExposition("shop", "shop1", registry::scrape);
    Watch watch = Panopticon.of(RuleFiles.load("classpath:own-service.yaml"), source).start();

    try (watch) {
      watch.awaitFirstRound(Duration.ofSeconds(30));
      assertThat(watch.status().ratingOf("service/up")).isEqualTo(Rating.HEALTHY);
    }
  }

  @Test
  void fileThatExtendsTheShippedOne_ratesATimerWithoutWaiting() {
    Cluster cluster =
        RuleFiles.parse(
            "shop.yaml",
            """
            panopticon: 1
            extends: classpath:own-service.yaml
            cluster: shop
            parameters: { service_latency: 0.3, service_streams: 50 }
            """,
            Map.of());
    PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    Timer timer = registry.timer("http.server.requests", "uri", "/pay", "status", "200");
    AtomicReference<Instant> now = new AtomicReference<>(Instant.now());
    SampleSource source = SampleSource.ofExposition("shop", "shop1", registry::scrape, now::get);

    ClusterStatus status = cluster.evaluate(source);
    for (int poll = 0; poll < 5; poll++) {
      timer.record(Duration.ofMillis(500));
      now.set(now.get().plusSeconds(15));
      status = cluster.evaluate(source);
    }

    assertThat(status.summary()).startsWith("shop is warning").contains("answers slowly");
  }

  @Test
  void checks_thatNeedASecondScrape_shareOneLine() {
    ClusterStatus status =
        rules("jvm-service-trends.yaml")
            .evaluate(SampleSource.ofExposition("shop", "shop1", () -> ""));

    assertThat(status.explain())
        .containsOnlyOnce("need two scrapes")
        .contains("checks are not answered")
        .doesNotContain("increase(");
  }

  @Test
  void text_thatIsInvalid_isUnknown() {
    ClusterStatus status =
        rules("jvm-service.yaml")
            .evaluate(SampleSource.ofExposition("shop", "shop1", () -> "<html>"));

    assertThat(status.summary())
        .startsWith("shop is unknown")
        .contains("the metrics of shop cannot be read");
  }
}
