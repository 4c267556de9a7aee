package dev.panopticon.packs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.watch.IncidentEvent;
import dev.panopticon.core.watch.Round;
import dev.panopticon.core.watch.StatusTracker;
import dev.panopticon.rules.RuleFiles;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A service rates its own metrics from its start on, in simulated time. */
class OwnServiceTest {
  private static final Instant START = Instant.parse("2026-03-02T12:00:00Z");
  private static final String REQUESTS = "http_server_requests_seconds";
  private static final String ACTIVE = "http_server_requests_active_seconds";

  private final Map<String, Double> metrics = new TreeMap<>();
  private final StatusTracker tracker = StatusTracker.create();
  private final List<IncidentEvent> events = new ArrayList<>();
  private Cluster cluster = RuleFiles.load("classpath:own-service.yaml");
  private Instant now = START;
  private int intervalSeconds = 15;
  private boolean isReadable = true;
  private final SampleSource source =
      SampleSource.ofExposition("shop", "shop1", this::scrape, () -> now);

  private String scrape() {
    if (!isReadable) {
      throw new IllegalStateException("the registry is closed");
    }
    metrics.put("process_uptime_seconds", 5.0 + now.getEpochSecond() - START.getEpochSecond());
    return metrics.entrySet().stream()
        .map(one -> one.getKey() + " " + one.getValue() + "\n")
        .collect(Collectors.joining());
  }

  /** Polls a number of times, and lets something happen before each poll. */
  private ClusterStatus poll(int times, Runnable traffic) {
    Round round;
    int left = times;
    do {
      traffic.run();
      round = tracker.track(cluster, source.fetch(cluster.queries())).orElseThrow();
      events.addAll(round.incidentEvents());
      now = now.plusSeconds(intervalSeconds);
    } while (--left > 0);
    return round.status();
  }

  private void answer(String uri, int status, double count, double seconds) {
    String labels = "{uri=\"%s\",status=\"%d\"}".formatted(uri, status);
    if (count > 0) {
      metrics.merge(REQUESTS + "_count" + labels, count, Double::sum);
      metrics.merge(REQUESTS + "_sum" + labels, count * seconds, Double::sum);
      metrics.put(REQUESTS + "_max" + labels, seconds);
    }
  }

  private static Cluster withCheck(String check) {
    return RuleFiles.parse(
        "shop.yaml",
        """
        panopticon: 1
        cluster: shop
        components:
          shop: { jobs: shop, voters: 1, checks: { own: { %s } } }
        """
            .formatted(check),
        Map.of());
  }

  @Test
  void file_hasNoWarnings() {
    assertThat(RuleFiles.lint(Path.of("own-service.yaml"), Map.of(), LocalDate.EPOCH)).isEmpty();
  }

  /** The counts are those of each poll, after a sound start. */
  @ParameterizedTest
  @CsvSource({
    "100, /pay,                 500,   0,   0.1, HEALTHY",
    "100, /pay,                 500,   1,   0.1, HEALTHY",
    "100, /pay,                 500,   4,   0.1, WARNING",
    "100, /pay,                 500,  10,   0.1, CRITICAL",
    "900, /pay,                 500,   5,   0.1, WARNING",
    "  0, /pay,                 500, 0.25,  0.1, CRITICAL",
    "  0, /healthcare,          500,  10,   0.1, CRITICAL",
    "  0, /a/{id}/health,       500,  10,   0.1, CRITICAL",
    "  0, /actuator/health/**,  503,  10,   0.1, HEALTHY",
    "  0, /management/health,   503,  10,   0.1, HEALTHY",
    "  0, /readyz,              503,  10,   0.1, HEALTHY",
    "  0, /**,                  404, 100,   0.1, HEALTHY",
    "  0, /pay,                 200,  10,     2, WARNING",
    "  0, /pay,                 200,   1,    12, CRITICAL",
    " 10, /orders/events,       200,   1,   600, HEALTHY"
  })
  void requests_areRated(
      int quick, String uri, int status, double count, double seconds, Rating expected) {
    var unused = poll(8, () -> answer("/cart", 200, quick, 0.1));

    ClusterStatus last =
        poll(
            20,
            () -> {
              answer("/cart", 200, quick, 0.1);
              answer(uri, status, count, seconds);
            });

    assertThat(last.rating()).as(last.explain()).isEqualTo(expected);
    assertThat(events.isEmpty()).isEqualTo(expected.isHealthy());
    assertThat(poll(6, () -> {}).rating())
        .as("without requests")
        .isIn(Rating.HEALTHY, Rating.WARNING);
    assertThat(poll(5, () -> {}).rating()).as("a little later").isEqualTo(Rating.HEALTHY);
  }

  /** The service is sound with some requests in each poll, and then has only the given ones. */
  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "every request of a quiet service fails,   0.15,    0, 500, 0.15, 0.1, 0,    WARNING",
    "a scanner asks beside such failures,       0.5,    0, 500,  0.5, 0.1, 0.25, WARNING",
    "one request fails in a quiet night,        0.1,    0, 500, 0.05, 0.1, 0,    HEALTHY",
    "every login is refused,                    100,    0, 401,  100, 0.1, 0,    WARNING",
    "some logins are refused,                   100,   50, 401,  100, 0.1, 0,    HEALTHY",
    "a scanner is refused by a new service,       0,    0, 401,  100, 0.1, 0,    HEALTHY",
    "one route stalls among many quick ones,    750,  750, 200,    7,  30, 0,    WARNING",
    "a rare report is slow,                     750,  750, 200,  0.5,  30, 0,    HEALTHY"
  })
  void faultsThatTheWholeServiceHides_warn(
      String name,
      double before,
      double quick,
      int status,
      double count,
      double seconds,
      double notFound,
      Rating expected) {
    var unused = poll(40, () -> answer("/cart", 200, before, 0.02));

    ClusterStatus last =
        poll(
            60,
            () -> {
              answer("/cart", 200, quick, 0.02);
              answer("/pay", status, count, seconds);
              answer("/**", 404, notFound, 0.02);
            });

    assertThat(last.rating()).as(last.explain()).isEqualTo(expected);
    assertThat(events).noneMatch(one -> one.kind() == IncidentEvent.Kind.RESOLVED);
  }

  @Test
  void oneLongDownload_isNoFault() {
    Runnable calm = () -> answer("/cart", 200, 2, 0.1);
    var unused = poll(8, calm);
    answer("/export", 200, 1, 600);

    assertThat(poll(8, calm).rating()).isEqualTo(Rating.HEALTHY);
    assertThat(events).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "_count,        _sum,           60, true,    0, CRITICAL",
    "_gcount,       _gsum,          60, true,  100, CRITICAL",
    "_active_count, _duration_sum,   6, true,    0, CRITICAL",
    "_count,        _sum,            6, true,  100, WARNING",
    "_count,        _sum,            3, true,    0, HEALTHY",
    "_count,        _sum,          200, false, 900, HEALTHY"
  })
  void requestsInProgress_areRatedWithinTwoMinutesOfTheStart(
      String count, String sum, int open, boolean doAge, int completed, Rating expected) {
    metrics.put(ACTIVE + count, (double) open);

    ClusterStatus last =
        poll(
            9,
            () -> {
              answer("/cart", 200, completed, 0.1);
              metrics.merge(ACTIVE + sum, doAge ? 15.0 * open : 0, Double::sum);
            });

    assertThat(last.rating()).as(last.explain()).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({
    "jvm_gc_overhead,           0.05, HEALTHY",
    "jvm_gc_overhead,           0.2,  WARNING",
    "jvm_gc_overhead_percent,   0.6,  CRITICAL",
    "jvm_memory_usage_after_gc, 0.8,  HEALTHY",
    "jvm_memory_usage_after_gc, 0.95, WARNING",
    "process_files_open_files,  900,  WARNING",
    "process_files_open_files,  999,  CRITICAL"
  })
  void jvm_isRated(String metric, double value, Rating expected) {
    metrics.put("process_files_max_files", 1000.0);
    metrics.put(metric, value);

    assertThat(poll(24, () -> {}).rating()).isEqualTo(expected);
  }

  @Test
  void missingTimerOfRequestsInProgress_isNamed() {
    assertThat(poll(8, () -> answer("/cart", 200, 10, 0.1)).unmeasured())
        .contains("service/hanging", ACTIVE);
  }

  @Test
  void start_saysThatRangesFill_andOpensNoIncident() {
    ClusterStatus early = poll(3, () -> {});

    assertThat(early.rating()).isEqualTo(Rating.UNKNOWN);
    assertThat(early.summary()).contains("still filling");
    assertThat(poll(3, () -> {}).rating()).isEqualTo(Rating.HEALTHY);
    assertThat(events).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "requests: http_server_requests_seconds_count, targets: up, failed: { status: 5xx }, healthy: 1%",
        "query: 'sum by (instance) (increase(http_server_requests_seconds_count[20m]))', healthy: value > 0"
      })
  void startOfOtherChecks_opensNoIncident(String check) {
    cluster = withCheck(check);

    assertThat(poll(90, () -> answer("/cart", 200, 10, 0.1)).rating()).isEqualTo(Rating.HEALTHY);
    assertThat(events).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"0", "2"})
  void sourceThatFails_opensAnIncident(int soundPolls) {
    if (soundPolls > 0) {
      var unused = poll(soundPolls, () -> {});
    }
    isReadable = false;

    var unused = poll(4, () -> {});

    assertThat(events).singleElement().matches(one -> one.message().contains("cannot be read"));
  }

  @Test
  void rangesThatNeverFill_openAnIncident() {
    intervalSeconds = 90;

    var unused = poll(8, () -> {});

    assertThat(events).singleElement().matches(one -> one.message().contains("two polls"));
  }

  @Test
  void failuresFromTheStart_openAnIncidentOfTheService() {
    var unused = poll(4, () -> answer("/pay", 500, 50, 0.1));

    assertThat(events).singleElement().matches(one -> one.incident().cause().equals("service"));
  }

  @ParameterizedTest
  @CsvSource({
    "'sum by (instance) (rate(work_seconds[1m]))',                               UNKNOWN",
    "'work_seconds',                                                             UNKNOWN",
    "'sum by (instance, le) (rate(work_seconds_bucket[1m]))',                    CRITICAL",
    "'rate(work_seconds[1m])) or histogram_quantile(0.9, rate(work_seconds_bucket[1m])', CRITICAL"
  })
  void quantileOfSlowRequests_isNeverHealthy(String buckets, Rating expected) {
    cluster =
        withCheck(
            "query: 'histogram_quantile(0.9, %s)', voters: 0, healthy: value < 1"
                .formatted(buckets));
    metrics.put("work_seconds_bucket{le=\"1\"}", 0.0);
    Runnable work =
        () -> {
          metrics.merge("work_seconds_bucket{le=\"60\"}", 10.0, Double::sum);
          metrics.merge("work_seconds_bucket{le=\"+Inf\"}", 10.0, Double::sum);
        };

    assertThat(poll(8, work).ratingOf("shop/own")).isEqualTo(expected);
  }

  /** The series had the value 5000, and was left out for longer than the range. */
  @ParameterizedTest
  @CsvSource({
    "5000, false, HEALTHY",
    "5020, false, HEALTHY",
    "50, false, CRITICAL",
    "6000, true, CRITICAL"
  })
  void counterThatReturns_countsOnlyIfItHasStartedAgain(
      double value, boolean hasRestarted, Rating expected) {
    cluster =
        withCheck("query: 'sum by (instance) (increase(errors_total[1m]))', healthy: value < 10");
    metrics.put("errors_total{db=\"a\"}", 3.0);
    metrics.put("errors_total{db=\"b\"}", 5000.0);
    var unused = poll(8, () -> {});
    metrics.remove("errors_total{db=\"b\"}");
    metrics.put("errors_total{db=\"a\"}", hasRestarted ? 0.0 : 3.0);
    unused = poll(20, () -> {});

    metrics.put("errors_total{db=\"b\"}", value);

    assertThat(poll(2, () -> {}).rating()).isEqualTo(expected);
  }
}
