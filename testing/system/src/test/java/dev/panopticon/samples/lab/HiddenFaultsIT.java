package dev.panopticon.samples.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.sample.SampleText;
import dev.panopticon.prometheus.PrometheusSource;
import dev.panopticon.rules.RuleFiles;
import dev.panopticon.rules.RuleWatch;
import dev.panopticon.rules.live.LiveCheck;
import dev.panopticon.rules.problem.Problem;
import dev.panopticon.testing.Generation;
import dev.panopticon.testing.RemoteWrite;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Mistakes that keep rules healthy during an outage, and that only a real server reveals. */
class HiddenFaultsIT {

  @TempDir private static Path temp;
  private static ServerProcess server;

  @BeforeAll
  static void start() throws Exception {
    server =
        ServerProcess.startPrometheus(
            Generation.CURRENT.prometheus(),
            "{}\n",
            temp,
            ServerProcess.freePort(),
            "--web.enable-remote-write-receiver");
    RemoteWrite samples = new RemoteWrite(Instant.now().plusSeconds(300));
    String series =
        """
        up 1
        queue_length{queue="orders"} 5000
        http_requests_total{handler="/",method="GET",code="200"} 3
        http_requests_total{handler="/pay",method="POST",code="503"} 1
        queue_length{queue="mail",team="b"} 1
        wait_bucket{le="10"} 0
        wait_bucket{le="+Inf"} 1
        """;
    for (Sample one : SampleText.parse(series)) {
      String name = one.labels().metric();
      boolean isCounter = name.matches(".*_(total|bucket)");
      samples.add(
          name,
          one.labels().with("job", "web").with("instance", "a").asMap(),
          900,
          0,
          age -> one.value() * (isCounter ? 900 - age : 1));
    }
    samples.add("up", Map.of("job", "cache", "instance", "c"), 900, 0, age -> 1);
    samples.add(
        "redis_instance_info",
        Map.of("job", "cache", "instance", "c", "redis_mode", "standalone"),
        900,
        0,
        age -> 1);
    // These ended a while ago, as in an outage.
    samples.add("up", Map.of("job", "gone", "instance", "b"), 900, 750, age -> 1);
    samples.add("workers", Map.of("job", "web", "instance", "a"), 900, 750, age -> 1);
    samples.sendTo(server.uri());
  }

  @AfterAll
  static void stop() {
    if (server != null) {
      server.close();
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          query: @, healthy: value < 9 | queue_lenght | queue_length | did you mean 'queue_length'?
          query: @, healthy: value < 9 | backlog | workers | none within a day
          query: @, voters: 0, healthy: value < 9 | dead_letters | workers | none within a day
          queries: { a: up, b: @ }, absent: 0, healthy: b < a | dead_letters | workers | none within a day
          query: 'sum(rate(wait_bucket{le="@"}[5m])) or vector(0)', by: [], healthy: value < 9 | 5 | 10 | the source has le
          requests: http_requests_total, failed: @, healthy: 1% | refused_total | { code: 5xx } | refused_total
          requests: @, failed: { code: 5xx }, targets: up, healthy: 1% | http_request_total | http_requests_total | did you mean 'http_requests_total'
          query: @, healthy: value > 0 | http_requests_total | queue_length | is a counter
          query: @, voters: 0, healthy: value < 9 | queue_lenght | workers | did you mean 'queue_length'?
          query: 'queue_length{queue="@"}', voters: 0, healthy: value < 9 | order | dead | "orders"
          query: 'queue_length{queue=~"@"}', healthy: value < 9 | `order|mail` | `dead|mail` | did you mean "orders"
          query: 'queue_length{queue=~"@"}', healthy: value < 9 | `^(Orders|mail)$` | `mails|mail` | did you mean "orders"
          `query: 'queue_length{queue=~"order|mail",@}', healthy: value < 9` | job="web" | team="b" | did you mean "orders"
          requests: 'http_requests_total{method="@"}', failed: { code: 5xx }, healthy: 1% | GET | POST | method="GET" leaves out
          queries: { a: up, b: @ }, absent: 0, healthy: b < a | queue_size | workers | 'queue_length'
          query: 'sum(http_requests_total{@}) or vector(0)', by: [], healthy: value < 1 | status="429" | code="429" | no label status
          query: 'sum(http_requests_total{code=~"@"}) or vector(0)', by: [], healthy: value < 1 | 4xx | 4.. | "200"
          query: 'histogram_quantile(0.9, rate(wait_bucket[5m]))', healthy: value @ 10 | <= | < | largest bucket, 10
          requests: 'http_requests_total{method="@"}', failed: { code: 5xx }, targets: up, healthy: 1% | post | POST | "POST"
          requests: http_requests_total, failed: { code: @ }, healthy: 60% | 500-502 | 5xx | "503"
          """)
  void mistakeInACheck_isReported_andALookAlikeIsNot(
      String check, String wrong, String right, String message) throws Exception {
    mistake_isReported_andALookAlikeIsNot(
        "jobs: web, voters: 1, checks: { c: { %s } }".formatted(check), wrong, right, message);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          extends: 'classpath:http-service.yaml', with: { http_job: web, http_instances: 1, http_ignored: [@] } | /pay | /health | 25 % of the requests
          jobs: @, voters: 1 | Web | gone | values such as "web"
          extends: 'classpath:http-service.yaml', with: { http_job: @, http_instances: 1 } | shop | gone | the source has job
          each: { query: 'queue_length{queue=~"@"}', label: queue }, jobs: web, voters: 1 | `order|mail` | `dead|mail` | did you mean "orders"
          extends: 'classpath:service.yaml', with: { service_job: web, service_requests: http_requests_total @ } | , service_durations: took | `` | took_count
          """)
  void mistake_isReported_andALookAlikeIsNot(
      String component, String wrong, String right, String message) throws Exception {
    try (PrometheusSource source =
        PrometheusSource.at(server.uri()).withDeadline(Duration.ofMinutes(1))) {
      Path file = write(component.replace("@", wrong));
      assertThat(warnings(file, source))
          .filteredOn(one -> one.message().contains(message))
          .hasSize(1);
      assertThat(LiveCheck.of(file, Map.of(), LocalDate.EPOCH, source)).isNotEmpty();
      assertThat(warnings(write(component.replace("@", right)), source)).isEmpty();
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "jobs: caches, voters: 1",
        "extends: 'classpath:redis.yaml', with: { redis_job: caches, redis_servers: 1 }"
      })
  void retiredJob_isReported_withoutTheJobOfAnotherComponent(String component) throws Exception {
    try (PrometheusSource source =
        PrometheusSource.at(server.uri()).withDeadline(Duration.ofMinutes(1))) {
      Path file = write(component);
      for (List<Problem> problems :
          List.of(warnings(file, source), LiveCheck.of(file, Map.of(), LocalDate.EPOCH, source))) {
        assertThat(problems)
            .singleElement()
            .extracting(Problem::message)
            .asString()
            .doesNotContain("\"cache\"");
      }
    }
  }

  private static Path write(String component) throws Exception {
    return Files.writeString(
        temp.resolve("shop.yaml"),
        "panopticon: 1\ncluster: shop\ncomponents: { web: { %s }, other: { jobs: cache, voters: 1 } }"
            .formatted(component));
  }

  private static List<Problem> warnings(Path file, SampleSource source) {
    try (RuleWatch rules = RuleFiles.watch(file)) {
      return rules.warnings(rules.cluster().evaluate(source), source);
    }
  }
}
