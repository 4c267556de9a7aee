package dev.panopticon.samples.till;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.testing.Polling;
import dev.panopticon.testing.SourceClocks;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;

/** The application with real requests. Each poll sends ten of them, and moves the clock by 15 s. */
class TillTest {
  private final HttpClient client = HttpClient.newHttpClient();
  private final AtomicReference<Instant> now = new AtomicReference<>(Instant.now());

  /** Both are empty while the application does not serve. */
  private volatile String address = "";

  private volatile String traffic = "";

  @Test
  void failingRequests_showInTheHealthEndpointUntilTheyStop() {
    try (ConfigurableApplicationContext till = start()) {
      address =
          "http://127.0.0.1:" + till.getEnvironment().getRequiredProperty("local.server.port");
      traffic = "/pay";
      awaitHealth("\"status\":\"UP\"", "\"rating\":\"healthy\"");

      traffic = "/pay?fail=true";
      awaitHealth("\"status\":\"DOWN\"", "of the requests fail");

      traffic = "/pay";
      awaitHealth("\"status\":\"UP\"", "\"rating\":\"healthy\"");
      traffic = "";
    }
  }

  private ConfigurableApplicationContext start() {
    BeanPostProcessor simulatedTime =
        new BeanPostProcessor() {
          @Override
          public Object postProcessAfterInitialization(Object bean, String name) {
            return bean instanceof SampleSource source ? simulated(source) : bean;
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

  private SampleSource simulated(SampleSource real) {
    SampleSource source = SourceClocks.follow(real, now::get);
    return queries -> {
      String path = traffic;
      for (int i = 0; i < 10 && !path.isEmpty(); i++) {
        var unused = get(path);
      }
      now.set(now.get().plusSeconds(15));
      return source.fetch(queries);
    };
  }

  private void awaitHealth(String... parts) {
    Polling.await()
        .untilAsserted(
            () -> assertThat(get("/actuator/health/panopticon/cluster")).contains(parts));
  }

  private String get(String path) {
    try {
      return client
          .send(HttpRequest.newBuilder(URI.create(address + path)).build(), BodyHandlers.ofString())
          .body();
    } catch (IOException unreachable) {
      throw new UncheckedIOException(unreachable);
    } catch (InterruptedException closing) {
      Thread.currentThread().interrupt();
      return "";
    }
  }
}
