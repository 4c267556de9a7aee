package dev.panopticon.prometheus;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.prometheus.access.Access;
import dev.panopticon.prometheus.access.Secret;
import dev.panopticon.prometheus.internal.query.RetryPolicy;
import dev.panopticon.prometheus.scrape.ScrapeJob;
import dev.panopticon.prometheus.scrape.ScrapeSource;
import dev.panopticon.prometheus.scrape.TargetGroup;
import dev.panopticon.testing.Polling;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Copies of one source for many tenants: what they share, and what closing them leaves behind. */
@Tag("own-jvm") // counts the threads of the whole JVM
class TenantsTest {
  private static final String TENANT = "X-Scope-OrgID";
  private static final Query UP = Query.of("up");
  private static final List<Query> MANY =
      IntStream.range(0, 40).mapToObj(i -> Query.of("metric_" + i)).toList();

  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final CountDownLatch recovery = new CountDownLatch(1);
  private final AtomicInteger hanging = new AtomicInteger();
  private final Set<Integer> clientPorts = ConcurrentHashMap.newKeySet();
  private final Set<Thread> threadsBefore = Thread.getAllStackTraces().keySet();
  private final AtomicLong nanos = new AtomicLong();
  private HttpServer server;
  private PrometheusSource base;

  @BeforeEach
  void serve() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 100);
    server.setExecutor(threads);
    server.createContext("/", this::answer);
    server.start();
    base =
        PrometheusSource.at(URI.create("http://" + address()))
            .withDeadline(Duration.ofHours(1))
            .withRetries(new RetryPolicy(nanos::get, () -> 0, pause -> {}));
  }

  @AfterEach
  void stop() {
    base.close();
    recovery.countDown();
    server.stop(0);
    threads.shutdownNow();
  }

  @Test
  void copies_forManyTenants_shareOneClientAndSendTheirOwnHeader() {
    for (int i = 0; i < 12; i++) {
      String name = "team-" + i;
      PrometheusSource tenant =
          i % 2 == 0
              ? base.withHeader(TENANT, name)
              : base.withAccess(Access.builder().header(TENANT, name).build());
      assertThat(label(tenant, "tenant")).isEqualTo(name);
    }

    assertThat(ourThreads()).filteredOn(name -> name.endsWith("SelectorManager")).hasSize(1);
    assertThat(clientPorts).hasSizeLessThan(12);
  }

  @Test
  void withHeader_replacesThatHeaderAndKeepsTheCredentials() {
    Access first = Access.builder().bearer(Secret.of("abc")).header("x-scope-orgid", "a").build();
    PrometheusSource second = base.withAccess(first).withHeader(TENANT, "b");

    assertThat(label(second, "tenant")).isEqualTo("b");
    assertThat(label(second, "authorization")).isEqualTo("Bearer abc");
  }

  @Test
  void withAccess_sameObjectForSeparateSources_sharesItsClient() {
    Access access = Access.builder().header(TENANT, "a").build();
    URI uri = URI.create("http://" + address());
    try (PrometheusSource one =
            PrometheusSource.at(uri).withDeadline(Polling.PATIENCE).withAccess(access);
        PrometheusSource other =
            PrometheusSource.at(uri).withDeadline(Polling.PATIENCE).withAccess(access)) {
      assertThat(label(one, "tenant")).isEqualTo(label(other, "tenant"));
      assertThat(ourThreads()).filteredOn(name -> name.endsWith("SelectorManager")).hasSize(1);
    }
  }

  @Test
  void withAccess_otherTlsSettings_getsAClientOfItsOwn() {
    PrometheusSource strict = base.withAccess(Access.builder().onlyTls13().build());
    label(base, "tenant");
    label(strict, "tenant");

    assertThat(ourThreads()).filteredOn(name -> name.endsWith("SelectorManager")).hasSize(2);
  }

  @Test
  void fetch_besideSlowTenants_isAnswered() {
    int expected = 0;
    for (int share : List.of(8, 4, 2, 1)) {
      PrometheusSource slow = base.withHeader(TENANT, "slow-" + share).withQueryMerging(false);
      var unused = threads.submit(() -> slow.fetch(MANY));
      int sum = expected += share;
      Polling.await().until(() -> hanging.get() == sum);
    }

    assertThat(base.withHeader(TENANT, "quick").fetch(MANY).answers().values())
        .hasOnlyElementsOfType(Answer.Samples.class);
    assertThat(hanging).hasValue(15);
  }

  @Test
  void fetch_whileAllPlacesHaveHungForASecond_isAnswered() {
    PrometheusSource limited = base.withMaxInFlight(2);
    for (String name : List.of("slow-a", "slow-b")) {
      PrometheusSource slow = limited.withHeader(TENANT, name);
      threads.execute(() -> slow.fetch(MANY));
    }
    Polling.await().until(() -> hanging.get() == 2);

    nanos.addAndGet(Duration.ofSeconds(1).toNanos());

    assertThat(label(limited.withHeader(TENANT, "quick"), "tenant")).isEqualTo("quick");
    assertThat(hanging).hasValue(2);
  }

  @Test
  void fetch_tenantsThatHungBefore_shareHalfOfThePlaces() throws Exception {
    PrometheusSource limited = base.withMaxInFlight(2);
    List<PrometheusSource> slow =
        List.of(limited.withHeader(TENANT, "slow-a"), limited.withHeader(TENANT, "slow-b"));
    List<Thread> first =
        slow.stream().map(one -> new Thread(() -> one.fetch(List.of(UP)))).toList();
    first.forEach(Thread::start);
    Polling.await().until(() -> hanging.get() == 2);
    nanos.addAndGet(Duration.ofSeconds(1).toNanos());
    for (Thread fetch : first) {
      fetch.interrupt();
      fetch.join();
    }

    slow.forEach(one -> threads.execute(() -> one.fetch(List.of(UP))));

    Polling.await().during(Duration.ofMillis(100)).until(() -> hanging.get() == 3);
    assertThat(label(limited.withHeader(TENANT, "quick"), "tenant")).isEqualTo("quick");
  }

  @Test
  void fetch_manyTenantsAtOnce_staysWithinTheSharedLimit() throws Exception {
    PrometheusSource limited = base.withMaxInFlight(3);
    List<Future<Snapshot>> fetches = new ArrayList<>();
    for (int i = 0; i < 10; i++) {
      PrometheusSource slow = limited.withHeader(TENANT, "slow-" + i);
      fetches.add(threads.submit(() -> slow.fetch(List.of(UP))));
    }
    Polling.await().during(Duration.ofMillis(100)).until(() -> hanging.get() == 3);
    recovery.countDown();

    for (Future<Snapshot> fetch : fetches) {
      assertThat(fetch.get().answer(UP)).isInstanceOf(Answer.Samples.class);
    }
  }

  @Test
  void fetch_afterAnotherTenantWasRefused_doesNotSkipTheServer() {
    try (PrometheusSource pair =
        PrometheusSource.at(
                URI.create("http://" + address() + "/a"), URI.create("http://" + address() + "/b"))
            .withDeadline(Polling.PATIENCE)) {
      assertThat(pair.withHeader(TENANT, "refused-by-a").fetch(List.of(UP)).remarks()).isNotEmpty();

      assertThat(pair.withHeader(TENANT, "welcome").fetch(List.of(UP)).remarks()).isEmpty();
    }
  }

  @Test
  void close_theOriginal_endsFetchesOfAllTenantsAndLeavesNoThread() throws Exception {
    PrometheusSource slow = base.withHeader(TENANT, "slow");
    PrometheusSource idle = base.withAccess(Access.builder().onlyTls13().build());
    label(idle, "tenant");
    Future<Snapshot> fetch = threads.submit(() -> slow.fetch(MANY));
    Polling.await().until(() -> hanging.get() > 0);

    base.close();

    assertThat(fetch.get().answers().values()).hasOnlyElementsOfType(Answer.Failed.class);
    assertThat(idle.fetch(List.of(UP)).answer(UP))
        .isEqualTo(
            Answer.failed("cannot send a request to " + address() + ": the source is closed"));
    Polling.await().until(this::ourThreads, List::isEmpty);
  }

  @Test
  void close_oneTenant_leavesTheOthersOpen() {
    PrometheusSource leaving = base.withHeader(TENANT, "leaving");
    PrometheusSource staying = base.withHeader(TENANT, "staying");
    label(leaving, "tenant");
    label(staying, "tenant");

    leaving.close();

    assertThat(leaving.fetch(List.of(UP)).answer(UP)).isInstanceOf(Answer.Failed.class);
    assertThat(label(staying, "tenant")).isEqualTo("staying");
    staying.close();
    Polling.await().until(this::ourThreads, List::isEmpty);
    assertThat(label(base.withHeader(TENANT, "new"), "tenant")).isEqualTo("new");
  }

  @Test
  void close_whileAnotherSourceUsesTheSameAccess_keepsItsClient() {
    Access access = Access.builder().onlyTls13().build();
    TargetGroup targets = new TargetGroup(List.of(address()), Map.of());
    ScrapeSource scrapes =
        ScrapeSource.of(ScrapeJob.named("node").targets(targets).access(access).build())
            .withDeadline(Polling.PATIENCE);
    PrometheusSource queries = base.withAccess(access);
    label(queries, "tenant");
    assertThat(label(scrapes, "job")).isEqualTo("node");

    queries.close();

    assertThat(label(scrapes, "job")).isEqualTo("node");
    assertThat(clientPorts).hasSize(1);
    scrapes.close();
    assertThat(scrapes.fetch(List.of(UP)).answer(UP)).isInstanceOf(Answer.Failed.class);
    Polling.await().until(this::ourThreads, List::isEmpty);
  }

  private static String label(SampleSource source, String name) {
    Answer answer = source.fetch(List.of(UP)).answer(UP);
    assertThat(answer).isInstanceOf(Answer.Samples.class);
    return ((Answer.Samples) answer).samples().get(0).labels().value(name);
  }

  private List<String> ourThreads() {
    return Thread.getAllStackTraces().keySet().stream()
        .filter(thread -> !threadsBefore.contains(thread))
        .map(Thread::getName)
        .filter(name -> name.startsWith("panopticon") || name.startsWith("HttpClient"))
        .toList();
  }

  private String address() {
    return "127.0.0.1:" + server.getAddress().getPort();
  }

  private void answer(HttpExchange exchange) throws IOException {
    clientPorts.add(exchange.getRemoteAddress().getPort());
    String tenant = String.join(",", exchange.getRequestHeaders().getOrDefault(TENANT, List.of()));
    String path = exchange.getRequestURI().getPath();
    if (tenant.startsWith("slow")) {
      hang();
    }
    String series =
        "{\"metric\":{\"tenant\":\"%s\",\"authorization\":\"%s\"},\"value\":[%s,\"1\"]}"
            .formatted(
                tenant,
                exchange.getRequestHeaders().getFirst("Authorization"),
                ("" + exchange.getRequestURI().getQuery()).replaceAll(".*time=([0-9.]+).*", "$1"));
    boolean isQuery = path.endsWith("/query");
    byte[] body = (isQuery ? FakeServer.vector(series) : "load 1\n").getBytes(UTF_8);
    exchange.getResponseHeaders().set("Content-Type", isQuery ? "application/json" : "text/plain");
    boolean isRefused = tenant.equals("refused-by-a") && path.startsWith("/a/");
    try (exchange) {
      exchange.sendResponseHeaders(isRefused ? 403 : 200, body.length);
      exchange.getResponseBody().write(body);
    }
  }

  private void hang() {
    hanging.incrementAndGet();
    try {
      recovery.await();
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
    }
  }
}
