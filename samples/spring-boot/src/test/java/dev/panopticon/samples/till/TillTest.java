package dev.panopticon.samples.till;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.watch.Watch;
import dev.panopticon.testing.Polling;
import dev.panopticon.testing.SourceClocks;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;

/** The application with real requests. Only the clock of its source is simulated. */
class TillTest {
  private static final String HEALTH = "/actuator/health";

  private final HttpClient client = HttpClient.newHttpClient();

  private final AtomicReference<Instant> now =
      new AtomicReference<>(Instant.now().truncatedTo(ChronoUnit.SECONDS));

  @Test
  void failingRequests_showInTheHealthEndpointUntilTheyStop() throws Exception {
    try (ConfigurableApplicationContext till = start()) {
      assertThat(get(till, HEALTH).body()).contains("\"status\":\"OUT_OF_SERVICE\"");

      serve(till, "/pay", Duration.ofMinutes(6));
      assertThat(get(till, HEALTH).statusCode()).as(get(till, HEALTH).body()).isEqualTo(200);

      serve(till, "/pay?fail=true", Duration.ofMinutes(1));
      HttpResponse<String> failing = get(till, HEALTH);
      assertThat(failing.statusCode()).isEqualTo(503);
      assertThat(failing.body()).contains("\"status\":\"DOWN\"", "of the requests fail");

      serve(till, "/pay", Duration.ofMinutes(3));
      assertThat(get(till, HEALTH + "/panopticon/cluster").body())
          .contains("\"status\":\"UP\"", "\"rating\":\"healthy\"");
    }
  }

  private ConfigurableApplicationContext start() {
    BeanPostProcessor simulatedTime =
        new BeanPostProcessor() {
          @Override
          public Object postProcessAfterInitialization(Object bean, String name) {
            return name.equals("ownMetrics") ? SourceClocks.follow(bean, now::get) : bean;
          }
        };
    return new SpringApplicationBuilder(Till.class)
        .initializers(context -> context.getBeanFactory().addBeanPostProcessor(simulatedTime))
        .run(
            "--server.port=0",
            "--server.address=127.0.0.1",
            "--panopticon.rules=classpath:rules/till.yaml",
            "--panopticon.interval=50ms");
  }

  /** Sends ten requests in each 15 seconds, and waits for a poll after them. */
  private void serve(ConfigurableApplicationContext till, String path, Duration time)
      throws Exception {
    Watch watch = till.getBean(Watch.class);
    for (long seconds = 0; seconds < time.toSeconds(); seconds += 15) {
      for (int i = 0; i < 10; i++) {
        var unused = get(till, path);
      }
      Instant next = now.updateAndGet(last -> last.plusSeconds(15));
      Polling.await(() -> watch.status().at().equals(next), () -> "no poll at " + next);
    }
  }

  private HttpResponse<String> get(ConfigurableApplicationContext till, String path)
      throws Exception {
    String port = till.getEnvironment().getRequiredProperty("local.server.port");
    return client.send(
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path)).build(),
        BodyHandlers.ofString());
  }
}
