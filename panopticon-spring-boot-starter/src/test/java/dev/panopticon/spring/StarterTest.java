package dev.panopticon.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.panopticon.core.check.Bands;
import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.Condition;
import dev.panopticon.core.check.Voters;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.sample.RecordedSamples;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.sample.SampleText;
import dev.panopticon.core.watch.Watch;
import dev.panopticon.rules.RuleWatch;
import dev.panopticon.testing.Polling;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.GenericApplicationContext;

/** An application with the starter, read over HTTP. The build runs it with Boot 3 and Boot 4. */
@Timeout(300)
class StarterTest {
  private static final String NO_WEB = "--spring.main.web-application-type=none";
  private static final Cluster SHOP =
      Cluster.of(
          "shop",
          List.of(
              Component.builder("cache").build(),
              Component.builder("database")
                  .check(
                      Check.builder(
                              "up", "up", Voters.hosts(3), Bands.healthy(Condition.equalTo(1)))
                          .build())
                  .build()));

  private final HttpClient client = HttpClient.newHttpClient();
  private ConfigurableApplicationContext context;

  /** The number of hosts that are up; the source fails while it is negative. */
  private volatile int hostsUp = -1;

  @EnableAutoConfiguration
  static class Shop {}

  @AfterEach
  void stop() {
    if (context != null) {
      context.close();
    }
  }

  @Test
  void healthAndMeters_ofAClusterBean_followItsRating() throws Exception {
    start(1);

    assertRating(-1, "unknown", "503", "OUT_OF_SERVICE");
    assertRating(3, "healthy", "200", "UP");
    assertRating(2, "warning", "200", "UP");
    assertRating(1, "critical", "503", "DOWN");
    assertThat(health("/panopticon/cache")).isEqualTo("200 {\"status\":\"UP\"}");
    assertThat(health("/panopticon/nobody")).startsWith("404");
    assertThat(health("/liveness")).isEqualTo("200 {\"status\":\"UP\"}");
    assertRating(-1, "unknown", "503", "OUT_OF_SERVICE");
  }

  @Test
  void unknown_withAStatusOrderThatLacksOutOfService_isDown() throws Exception {
    start(1, "--management.endpoint.health.status.order=fatal,down,up");
    assertRating(-1, "unknown", "503", "DOWN");
  }

  @Test
  void rules_onTheClassPath_winOverABeanAndHaveDetails() throws Exception {
    start(
        1,
        "--panopticon.rules=classpath:rules/cluster.yaml",
        "--management.endpoint.health.show-details=always");
    assertThat(health("/panopticon/consul"))
        .startsWith("503")
        .contains("\"rating\":\"unknown\"", "\"title\":\"Consul\"");
  }

  @Test
  void rules_withThePrefixFile_areWatched(@TempDir Path folder) throws Exception {
    Path file =
        Files.writeString(
            folder.resolve("cluster.yaml"),
            "{panopticon: 1, cluster: mine, parameters: {nodes: 3}, include: ['classpath:host.yaml']}");
    start(0, NO_WEB, "--panopticon.rules=file:" + file);
    assertThat(context.getBean(RuleWatch.class).cluster().id()).isEqualTo("mine");
    assertThat(context.getBean(Watch.class).status().cluster().id()).isEqualTo("mine");
  }

  @Test
  void root_letsRulesIncludeAFileOutsideTheirFolder(@TempDir Path root) throws Exception {
    Files.writeString(root.resolve("web.yaml"), "{panopticon: 1, component: web, jobs: web}");
    Path file =
        Files.writeString(
            Files.createDirectory(root.resolve("prod")).resolve("cluster.yaml"),
            "{panopticon: 1, cluster: prod, voters: 1, include: [../web.yaml]}");
    start(0, NO_WEB, "--panopticon.rules=" + file, "--panopticon.root=" + root);
    assertThat(context.getBean(Watch.class).status().component("web")).isPresent();
  }

  @Test
  void meters_ofALazyApplicationWithoutHealth_areThere() throws Exception {
    hostsUp = 3;
    start(
        1,
        NO_WEB,
        "--spring.main.lazy-initialization=true",
        "--management.health.panopticon.enabled=false");
    Polling.await().until(() -> isMetered("healthy"));
    assertThat(context.containsBean("panopticonHealthContributor")).isFalse();
  }

  @Test
  void application_withoutRules_watchesNothing() {
    start(0, NO_WEB);
    assertThat(context.getBeanDefinitionNames()).noneMatch(name -> name.startsWith("panopticon"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          0 | --panopticon.rules=             | panopticon.rules: it is empty
          2 | --panopticon.interval=1s        | panopticon.rules: not set, and there are 2 beans of type Cluster
          1 | --panopticon.parameters.nodes=5 | panopticon.parameters: a bean of type Cluster has no parameters
          """)
  void start_withWrongRules_isRefused(int beans, String argument, String message) {
    assertThatThrownBy(() -> start(beans, NO_WEB, argument)).hasRootCauseMessage(message);
  }

  private void start(int clusterBeans, String... arguments) {
    context =
        new SpringApplicationBuilder(Shop.class)
            .properties(
                "spring.config.name=none",
                "spring.main.banner-mode=off",
                "server.address=127.0.0.1",
                "server.port=0",
                "management.endpoint.health.show-components=always",
                "management.endpoint.health.probes.enabled=true",
                "panopticon.interval=100ms")
            .initializers((GenericApplicationContext beans) -> {
              beans.registerBean(SampleSource.class, () -> queries -> samples().fetch(queries));
              for (int i = 0; i < clusterBeans; i++) {
                beans.registerBean("cluster" + i, Cluster.class, () -> SHOP);
              }
            })
            .run(arguments);
  }

  private SampleSource samples() {
    int up = hostsUp;
    if (up < 0) {
      throw new IllegalStateException("the source is down");
    }
    StringBuilder text = new StringBuilder();
    for (int host = 0; host < 3; host++) {
      text.append("up{instance=\"db%d\"} %d\n".formatted(host, host < up ? 1 : 0));
    }
    return RecordedSamples.of(SampleText.parse(text.toString()), Instant.now());
  }

  private void assertRating(int up, String rating, String http, String status) throws Exception {
    hostsUp = up;
    Watch watch = context.getBean(Watch.class);
    Polling.await().until(() -> isMetered(rating) && watch.status().rating().word().equals(rating));
    String expected = "%s {\"status\":\"%s\"}".formatted(http, status);
    assertThat(health("/panopticon/cluster")).isEqualTo(expected);
    assertThat(health("/panopticon/database")).isEqualTo(expected);
    assertThat(health("")).startsWith(http);
  }

  private boolean isMetered(String rating) {
    Gauge gauge =
        context
            .getBean(MeterRegistry.class)
            .find("panopticon.cluster.rating")
            .tag("rating", rating)
            .gauge();
    return gauge != null && gauge.value() == 1;
  }

  private String health(String path) throws Exception {
    String port = context.getEnvironment().getRequiredProperty("local.server.port");
    URI uri = URI.create("http://127.0.0.1:" + port + "/actuator/health" + path);
    HttpResponse<String> reply =
        client.send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString());
    return reply.statusCode() + " " + reply.body();
  }
}
