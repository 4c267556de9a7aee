package dev.panopticon.spring;

import static dev.panopticon.core.rating.Rating.CRITICAL;
import static dev.panopticon.core.rating.Rating.HEALTHY;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.Condition;
import dev.panopticon.core.check.Voters;
import dev.panopticon.core.cluster.Cause;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.sample.RecordedSamples;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.sample.SampleText;
import dev.panopticon.core.watch.CauseEvent;
import dev.panopticon.core.watch.FakeWatch;
import dev.panopticon.core.watch.IncidentEvent;
import dev.panopticon.core.watch.Transition;
import dev.panopticon.core.watch.Watch;
import dev.panopticon.rules.json.StatusJson;
import dev.panopticon.testing.Polling;
import io.micrometer.core.instrument.MeterRegistry;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.EventListener;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** An application that reacts to the watch. The build runs it with Boot 3 and Boot 4. */
@Timeout(300)
class HostApplicationTest {
  private static final String NO_WEB = "--spring.main.web-application-type=none";
  private static final Cluster SHOP =
      Cluster.of(
          "shop",
          Component.builder("database")
              .check(Check.of("up", "up", Voters.hosts(1), Condition.equalTo(1)))
              .build());

  private ConfigurableApplicationContext context;

  /** The value of {@code up}; the source fails while it is negative. */
  private volatile int up;

  @EnableAutoConfiguration
  @RestController
  static class Host {
    final List<Transition> heard = new CopyOnWriteArrayList<>();
    final List<CauseEvent.Kind> causes = new CopyOnWriteArrayList<>();
    final List<IncidentEvent.Kind> incidents = new CopyOnWriteArrayList<>();
    private final Watch watch;

    Host(Watch watch) {
      this.watch = watch;
    }

    @EventListener
    void on(Transition transition) {
      if (transition.subject().isComponent()) {
        heard.add(transition);
      }
    }

    @EventListener
    void on(CauseEvent event) {
      causes.add(event.kind());
    }

    @EventListener
    void on(IncidentEvent event) {
      incidents.add(event.kind());
    }

    @GetMapping("/causes")
    List<Cause> causes() {
      return watch.status().causes();
    }

    @GetMapping("/status")
    Map<String, ClusterStatus> status() {
      return Map.of("shop", watch.status());
    }
  }

  /** A bean that is slow to start. */
  record Slow(Watch watch) {}

  @AfterEach
  void stop() {
    if (context != null) {
      context.close();
    }
  }

  @Test
  void events_ofRoundsDuringStartup_arriveInOrder() {
    start(
        beans -> {
          watched(beans);
          beans.registerBean(Slow.class, () -> recoverDuringStartup(beans.getBean(Watch.class)));
        },
        NO_WEB);
    List<Transition> heard = context.getBean(Host.class).heard;
    up = 0;
    Polling.await().until(() -> heard.size() == 3);

    assertThat(heard)
        .extracting(transition -> transition.now().rating())
        .containsExactly(CRITICAL, HEALTHY, CRITICAL);
    Polling.await()
        .untilAsserted(() ->
            assertThat(context.getBean(Host.class).causes).hasToString("[BEGAN, ENDED, BEGAN]"));
  }

  private Slow recoverDuringStartup(Watch watch) {
    Polling.await().until(() -> watch.status().rating() == CRITICAL);
    up = 1;
    Polling.await().until(() -> watch.status().rating() == HEALTHY);
    return new Slow(watch);
  }

  @Test
  void alertmanagerCustomizerAndFetchMeters_followTheRounds() throws Exception {
    List<String> posted = new CopyOnWriteArrayList<>();
    List<Transition> customized = new CopyOnWriteArrayList<>();
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/api/v2/alerts",
        exchange -> {
          posted.add(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
          exchange.sendResponseHeaders(200, -1);
          exchange.close();
        });
    server.start();
    try {
      start(
          beans -> {
            watched(beans);
            beans.registerBean(
                PanopticonCustomizer.class, () -> watch -> watch.onTransition(customized::add));
          },
          NO_WEB,
          "--spring.main.lazy-initialization=true",
          "--panopticon.alertmanager=http://127.0.0.1:" + server.getAddress().getPort());
      Polling.await().until(() -> posted.toString().contains("\"component\":\"database\""));
      Polling.await().until(() -> !customized.isEmpty());
      Polling.await().until(() -> !context.getBean(Host.class).heard.isEmpty());

      MeterRegistry meters = context.getBean(MeterRegistry.class);
      assertThat(meters.get("panopticon.fetch").timer().count()).isPositive();
      assertThat(meters.get("panopticon.fetch.failures").counter().count()).isZero();
      up = -1;
      Polling.await().until(() -> meters.get("panopticon.fetch.failures").counter().count() > 0);
      context.close();
    } finally {
      server.stop(0);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ftp://localhost                   | http
          http://ann:secret word@localhost  | not a URL
          alerts.yaml,http://localhost:9093 | a client file cannot be combined
          no-such-file.yaml                 | no-such-file.yaml
          """)
  void alertmanager_wrongValue_isRefused(String value, String message) {
    assertThatThrownBy(() -> start(this::watched, NO_WEB, "--panopticon.alertmanager=" + value))
        .rootCause()
        .hasMessageStartingWith("panopticon.alertmanager")
        .hasMessageContaining(message)
        .hasMessageNotContaining("secret");
  }

  @Test
  void fakeWatch_replacesTheWatchInEventsHealthMetersAndJson() throws Exception {
    FakeWatch fake = FakeWatch.of(SHOP);
    start(beans -> beans.registerBean(FakeWatch.class, () -> fake), "--panopticon.rules=none.yaml");
    assertThat(get("/actuator/health")).startsWith("200");

    fake.rate("database", CRITICAL);

    assertThat(context.getBean(Host.class).heard)
        .singleElement()
        .matches(transition -> transition.became("database", CRITICAL));
    assertThat(get("/actuator/health")).startsWith("503");
    assertThat(
            context
                .getBean(MeterRegistry.class)
                .get("panopticon.cluster.rating")
                .tag("rating", "critical")
                .gauge()
                .value())
        .isOne();
    assertThat(context.getBean(Host.class).causes).containsExactly(CauseEvent.Kind.BEGAN);
    assertThat(context.getBean(Host.class).incidents).containsExactly(IncidentEvent.Kind.OPENED);
    assertThat(get("/causes")).startsWith("200 [{\"id\":\"database\",\"kind\":\"component\"");
    assertThat(get("/status"))
        .isEqualToIgnoringWhitespace("200 {\"shop\":" + StatusJson.print(fake.status()) + "}");
  }

  private void watched(GenericApplicationContext beans) {
    beans.registerBean(Cluster.class, () -> SHOP);
    beans.registerBean(SampleSource.class, () -> queries -> samples().fetch(queries));
  }

  private SampleSource samples() {
    int value = up;
    if (value < 0) {
      throw new IllegalStateException("the source is down");
    }
    return RecordedSamples.of(SampleText.parse("up{instance=\"db1\"} " + value), Instant.now());
  }

  private void start(Consumer<GenericApplicationContext> beans, String... arguments) {
    context =
        new SpringApplicationBuilder(Host.class)
            .properties(
                "spring.config.name=none",
                "spring.main.banner-mode=off",
                "server.address=127.0.0.1",
                "server.port=0",
                "panopticon.interval=50ms")
            .initializers((GenericApplicationContext empty) -> beans.accept(empty))
            .run(arguments);
  }

  private String get(String path) throws Exception {
    String port = context.getEnvironment().getRequiredProperty("local.server.port");
    HttpRequest request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path)).build();
    HttpResponse<String> reply =
        HttpClient.newHttpClient().send(request, HttpResponse.BodyHandlers.ofString());
    return reply.statusCode() + " " + reply.body();
  }
}
