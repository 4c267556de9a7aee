package dev.panopticon.samples.till;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.watch.IncidentEvent;
import dev.panopticon.core.watch.Watch;
import dev.panopticon.spring.PanopticonCustomizer;
import dev.panopticon.testing.Polling;
import dev.panopticon.testing.SourceClocks;
import io.micrometer.core.instrument.LongTaskTimer;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MockClock;
import jakarta.servlet.Filter;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * The application with real requests. Micrometer and the source share a simulated clock, and the
 * watch polls only when the test lets it.
 */
class TillTest {
  private static final Duration INTERVAL = Duration.ofSeconds(15);

  private final HttpClient client = HttpClient.newHttpClient();
  private final MockClock clock =
      new MockClock() {
        /** Micrometer tells the requests in progress apart by the time of their start. */
        @Override
        public synchronized long monotonicTime() {
          return super.monotonicTime() + readings++;
        }

        private long readings;
      };
  private final Semaphore polls = new Semaphore(0);
  private final Semaphore lock = new Semaphore(0);
  private final List<IncidentEvent> events = new CopyOnWriteArrayList<>();
  private ConfigurableApplicationContext till;

  /** The time of the next poll. */
  private volatile Instant now = Instant.EPOCH;

  @BeforeEach
  void start() {
    clock.add(Duration.ofMillis(System.currentTimeMillis()));
    BeanPostProcessor stepped =
        new BeanPostProcessor() {
          @Override
          public Object postProcessAfterInitialization(Object bean, String name) {
            return bean instanceof SampleSource source ? stepped(source) : bean;
          }
        };
    Filter locked =
        (request, response, chain) -> {
          if (request.getParameter("locked") != null) {
            lock.acquireUninterruptibly();
          }
          chain.doFilter(request, response);
        };
    PanopticonCustomizer listener = watch -> watch.onIncident(events::add);
    till =
        new SpringApplicationBuilder(Till.class)
            .initializers(context -> {
              context.getBeanFactory().addBeanPostProcessor(stepped);
              context.getBeanFactory().registerSingleton("meterClock", clock);
              context.getBeanFactory().registerSingleton("locked", locked);
              context.getBeanFactory().registerSingleton("listener", listener);
            })
            .run(
                "--server.port=0",
                "--server.address=127.0.0.1",
                "--panopticon.rules=" + Till.RULES,
                "--panopticon.interval=10ms");
  }

  @AfterEach
  void stop() {
    lock.release(1000);
    till.close();
  }

  @Test
  void healthAndIncidents_followTheService() {
    poll();
    assertThat(health()).contains("OUT_OF_SERVICE");
    pass(2, () -> {});
    assertThat(health()).contains("OUT_OF_SERVICE", "still filling");
    pass(3, () -> {});
    assertUp("before its first request");
    assertEvents();

    pass(1, () -> send("/pay", 10));
    List<CompletableFuture<?>> stuck = lockRequests(60);
    pass(6, () -> {});
    assertDown("lets its requests hang");
    assertEvents("OPENED");

    unlock(stuck);
    pass(40, () -> {});
    assertUp("idle after the hang");
    assertEvents("OPENED", "RESOLVED");
    events.clear();

    pass(8, () -> send("/pay", 10));
    assertUp("with requests");
    assertEvents();

    pass(3, () -> send("/pay?fail=true", 10));
    assertDown("answers with errors");
    assertEvents("OPENED");

    // Only the probes of the load balancer still arrive, and at first they get the status 503.
    pass(6, () -> send("/actuator/health", 10));
    assertUp("without traffic");
    pass(40, () -> {});
    assertEvents("OPENED", "RESOLVED");
    events.clear();

    pass(5, this::sendSlowRequests);
    assertDown("answers slowly");
    assertEvents("OPENED");

    pass(40, () -> send("/pay", 2));
    assertUp("quick again");
    assertEvents("OPENED", "RESOLVED");
  }

  private SampleSource stepped(SampleSource real) {
    SampleSource source = SourceClocks.follow(real, () -> now);
    return queries -> {
      try {
        polls.acquire();
      } catch (InterruptedException closing) {
        Thread.currentThread().interrupt();
      }
      return source.fetch(queries);
    };
  }

  private void pass(int intervals, Runnable traffic) {
    for (int i = 0; i < intervals; i++) {
      traffic.run();
      awaitInProgress(lock.getQueueLength());
      clock.add(Duration.between(Instant.ofEpochMilli(clock.wallTime()), now.plus(INTERVAL)));
      poll();
    }
  }

  private void poll() {
    now = Instant.ofEpochMilli(clock.wallTime());
    polls.release();
    Watch watch = till.getBean(Watch.class);
    await().until(() -> watch.status().at().equals(now));
  }

  private void sendSlowRequests() {
    List<CompletableFuture<?>> slow = lockRequests(10);
    clock.add(Duration.ofSeconds(12));
    unlock(slow);
  }

  private List<CompletableFuture<?>> lockRequests(int count) {
    List<CompletableFuture<?>> requests = new ArrayList<>();
    Stream.generate(() -> get("/pay?locked")).limit(count).forEach(requests::add);
    await().until(() -> lock.getQueueLength() == count);
    return requests;
  }

  private void unlock(List<CompletableFuture<?>> requests) {
    lock.release(requests.size());
    requests.forEach(CompletableFuture::join);
    awaitInProgress(0);
  }

  /** Micrometer stops its timer after the client has the response. */
  private void awaitInProgress(int count) {
    MeterRegistry registry = till.getBean(MeterRegistry.class);
    await()
        .until(() ->
            registry.find("http.server.requests.active").longTaskTimers().stream()
                    .mapToInt(LongTaskTimer::activeTasks)
                    .sum()
                == count);
  }

  private void assertUp(String stage) {
    assertThat(health()).as(stage).contains("\"status\":\"UP\"", "\"rating\":\"healthy\"");
    assertThat(get("/actuator/health").join().statusCode()).as(stage).isEqualTo(200);
  }

  private void assertDown(String fault) {
    assertThat(health()).contains("\"status\":\"DOWN\"", fault);
    assertThat(get("/actuator/health").join().statusCode()).isEqualTo(503);
    assertThat(get("/actuator/health/liveness").join().statusCode()).isEqualTo(200);
  }

  /** The listener gets its events in order, so one that is unwanted shows in a later stage. */
  private void assertEvents(String... kinds) {
    await()
        .untilAsserted(() ->
            assertThat(events.stream().map(event -> event.kind().name()))
                .as("%s", events)
                .filteredOn(kind -> !kind.equals("CHANGED"))
                .containsExactly(kinds));
  }

  private static ConditionFactory await() {
    return Polling.await().pollInterval(Duration.ofMillis(5));
  }

  private String health() {
    return get("/actuator/health/panopticon/cluster").join().body();
  }

  private void send(String path, int count) {
    Stream.generate(() -> get(path)).limit(count).forEach(CompletableFuture::join);
  }

  private CompletableFuture<HttpResponse<String>> get(String path) {
    String port = till.getEnvironment().getRequiredProperty("local.server.port");
    URI uri = URI.create("http://127.0.0.1:" + port + path);
    return client.sendAsync(HttpRequest.newBuilder(uri).build(), BodyHandlers.ofString());
  }
}
