package dev.panopticon.packs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.internal.text.Durations;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.RecordedSamples;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.sample.SampleText;
import dev.panopticon.core.watch.StatusTracker;
import dev.panopticon.rules.RuleFiles;
import dev.panopticon.testing.SourceClocks;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * An application rates its own metrics, in simulated time. What was not observed is not healthy.
 */
class WithoutServerTest {
  private static final Instant START = Instant.parse("2026-03-02T12:00:00Z");
  private static final Duration INTERVAL = Duration.ofSeconds(15);
  private static final String SHARE_OF_FAILURES =
      "sum by (instance) (rate(requests_total{code='500'}[5m]))"
          + " / sum by (instance) (rate(requests_total[5m]))";

  private Instant now = START;
  private long succeeded = 1000;
  private long failed = 1000;
  private int successesPerPoll = 150;
  private int failuresPerPoll;
  private boolean isReadable = true;

  private final SampleSource own =
      SourceClocks.follow(SampleSource.ofExposition("shop", "shop1", this::scrape), () -> now);
  private final StatusTracker tracker = StatusTracker.create();

  private String further = "";

  private String scrape() {
    return isReadable
        ? """
        requests_total{code="200"} %d
        requests_total{code="500"} %d
        process_start_time_seconds %d
        queue 3
        """
                .formatted(succeeded, failed, START.getEpochSecond() - 10)
            + further
        : "<html>";
  }

  /** Lets time pass, with one poll after each interval. */
  private ClusterStatus after(String time, Cluster cluster) {
    Instant end = now.plus(Durations.parse(time).orElseThrow());
    ClusterStatus status;
    do {
      pass(INTERVAL);
      status = poll(cluster);
    } while (now.isBefore(end));
    return status;
  }

  private void pass(Duration time) {
    now = now.plus(time);
    succeeded += successesPerPoll * time.dividedBy(INTERVAL);
    failed += failuresPerPoll * time.dividedBy(INTERVAL);
  }

  private ClusterStatus poll(Cluster cluster) {
    return tracker.track(cluster, own.fetch(cluster.queries())).orElseThrow().status();
  }

  private static Cluster rules(String query, String healthy, String... keys) {
    String voters = List.of(keys).contains("by: whole-cluster") ? "" : "voters: 0, ";
    return RuleFiles.parse(
        "shop.yaml",
        """
        panopticon: 1
        cluster: shop
        components:
          shop:
            jobs: shop
            voters: 1
            checks:
              check: { query: "%s", healthy: "%s", %s }
        """
            .formatted(query, healthy, voters + String.join(", ", keys)),
        Map.of());
  }

  private static Cluster service() {
    return RuleFiles.parse(
        "shop.yaml",
        """
        panopticon: 1
        cluster: shop
        components:
          shop:
            extends: classpath:service.yaml
            with: { service_job: shop, service_requests: requests_total }
        """,
        Map.of());
  }

  private static CheckStatus check(ClusterStatus status) {
    return status.components().get(0).checks().stream()
        .filter(one -> one.check().id().equals("check"))
        .findFirst()
        .orElseThrow();
  }

  @Test
  void rate_isNotDilutedByFailedScrapes() {
    Cluster cluster = rules("rate(requests_total{code='500'}[5m])", "value < 5");
    failuresPerPoll = 150;
    isReadable = false;
    var unused = after("3m", cluster);
    isReadable = true;

    assertThat(check(after("15s", cluster)).rating()).isEqualTo(Rating.UNKNOWN);
    assertThat(check(after("15s", cluster)).rating()).isEqualTo(Rating.CRITICAL);
  }

  @ParameterizedTest
  @ValueSource(strings = {"15s", "10m"})
  void rangeThatBeginsInFailedScrapes_isUnknown(String readableBefore) {
    Cluster cluster = rules("increase(requests_total{code='500'}[2m])", "value == 0");
    var unused = after(readableBefore, cluster);
    isReadable = false;
    failuresPerPoll = 10;
    unused = after("3m", cluster);
    isReadable = true;
    failuresPerPoll = 0;

    assertThat(check(after("30s", cluster)).rating()).isEqualTo(Rating.UNKNOWN);
    assertThat(check(after("45s", cluster)).rating()).isEqualTo(Rating.UNKNOWN);
    assertThat(check(after("1m", cluster)).rating()).isEqualTo(Rating.HEALTHY);
  }

  @ParameterizedTest
  @ValueSource(strings = {"requests_total{code=\"503\"}", "rejections_total"})
  void counterThatBeginsWithItsFirstFailures_countsThem(String series) {
    Cluster cluster = rules("increase(%s[2m])".formatted(series.replace('"', '\'')), "value == 0");
    assertThat(check(after("5m", cluster)).rating()).isEqualTo(Rating.HEALTHY);

    further = series + " 500\n";

    assertThat(check(after("15s", cluster)).rating()).isEqualTo(Rating.CRITICAL);
    assertThat(check(after("2m", cluster)).rating()).isEqualTo(Rating.HEALTHY);
  }

  @Test
  void metricThatComesBack_isNoNewCounter() {
    Cluster cluster = rules("increase(rejections_total[2m])", "value == 0");
    further = "rejections_total 500\n";
    var unused = after("5m", cluster);
    further = "";
    unused = after("10m", cluster);
    further = "rejections_total 500\n";

    assertThat(check(after("30s", cluster)).rating()).isEqualTo(Rating.HEALTHY);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      quoteCharacter = '`',
      textBlock =
          """
          2 * sum by (instance) (increase(requests_total[1d])) > 0; value == 0;  CRITICAL
          max_over_time(queue[1h]);                                 value < 2;   CRITICAL
          increase(requests_total{code='200'}[1d]) < 9000;          value < 0;   UNKNOWN
          increase(requests_total{code='200'}[1d]) < bool 9000;     value == 0;  UNKNOWN
          9000 - increase(requests_total{code='200'}[1h]);          value < 50;  UNKNOWN
          -1 * increase(requests_total{code='200'}[1h]);            value < -9e4; UNKNOWN
          increase(requests_total[1d]) / increase(requests_total[1d]); value < 0.1; UNKNOWN
          avg_over_time(queue[1h]);                                 value < 2;   UNKNOWN
          predict_linear(queue[1h], 3600);                          value < 2;   UNKNOWN
          max_over_time(queue[20s:]);                               value < 2;   UNKNOWN
          """)
  void failureInAPartOfARange_countsIfMoreTimeCouldOnlyAddToIt(
      String query, String healthy, Rating rating) {
    assertThat(check(after("90s", rules(query, healthy))).rating()).isEqualTo(rating);
  }

  @Test
  void shareOfTwoQueries_isUnknownInAPartOfItsRange() {
    Cluster cluster =
        RuleFiles.parse(
            "shop.yaml",
            """
            panopticon: 1
            component: shop
            voters: 1
            checks:
              check:
                queries:
                  failed: sum by (instance) (increase(requests_total{code="500"}[1d]))
                  all: sum by (instance) (increase(requests_total[1d]))
                value: failed / all
                healthy: value < 0.01
            """,
            Map.of());
    failuresPerPoll = 50;

    assertThat(check(after("90s", cluster)).rating()).isEqualTo(Rating.UNKNOWN);
  }

  @Test
  void shareOfFailures_isUnknownThenCriticalThenHealthy() {
    Cluster cluster = rules(SHARE_OF_FAILURES, "value < 0.05");
    failuresPerPoll = 150;

    CheckStatus first = check(poll(cluster));
    assertThat(first.rating()).isEqualTo(Rating.UNKNOWN);
    assertThat(first.reason()).contains("two scrapes", "after the next poll");
    assertThat(after("15s", cluster).rating()).isEqualTo(Rating.CRITICAL);
    failuresPerPoll = 0;
    assertThat(after("5m", cluster).rating()).isEqualTo(Rating.HEALTHY);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          rate(requests_total{code='500'}[5m])                      | value == 0 |           | 15s
          increase(requests_total{code='500'}[1h])                  | value == 0 |           | 1h
          rate(requests_total{code='500'}[1h])                      | value == 0 |           | 1h
          increase(requests_total{code='500'}[10m]) > 0             | value == 0 |           | 10m
          increase(requests_total{code='200'}[10m])                 | value > 5000 |         | 10m
          sum(increase(other_total[10m])) or vector(0)              | value == 0 | by: whole-cluster | 10m
          max_over_time(queue[20m])                                 | value < 5  |           | 20m
          max_over_time((queue * 2)[20m:1m])                        | value < 9  |           | 20m
          queue - queue offset 30m                                  | value == 0 |           | 30m
          queue unless queue offset 30m                             | value == 0 |           | 30m
          rate(requests_total{code='500'}[5m] offset 30m)           | value == 0 |           | 35m
          absent_over_time(queue{job='shop'}[10m])                  | value == 0 | by: job | 10m
          """)
  void check_isUnknownUntilItsTimeWasObserved(
      String query, String healthy, @Nullable String key, String needed) {
    Cluster cluster = rules(query, healthy, key == null ? "" : key);
    Instant known = START.plus(Durations.parse(needed).orElseThrow());

    for (; now.isBefore(known); pass(INTERVAL)) {
      assertThat(poll(cluster).rating()).as("at %s", now).isEqualTo(Rating.UNKNOWN);
    }
    assertThat(poll(cluster).rating()).isEqualTo(Rating.HEALTHY);
  }

  @Test
  void unknownCheck_saysWhenItWillBeKnown() {
    Cluster cluster = rules("increase(requests_total{code='500'}[1d])", "value == 0");
    var unused = poll(cluster);

    assertThat(check(after("2m", cluster)).reason())
        .contains(
            "the query reads the last 1d, which will have been scraped by 2026-03-03T12:00:00Z");
  }

  @Test
  void defaultForAbsentSeries_doesNotStandInForUnobservedTime() {
    Cluster cluster =
        RuleFiles.parse(
            "shop.yaml",
            """
            panopticon: 1
            cluster: shop
            components:
              shop:
                checks:
                  check:
                    queries: { running: up, before: queue offset 1h }
                    absent: 0
                    voters: 1
                    value: before
                    healthy: value == 0
            """,
            Map.of());

    assertThat(after("2m", cluster).rating()).isEqualTo(Rating.UNKNOWN);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          increase(requests_total{code='500'}[1d]) | value == 0   | else: critical      | CRITICAL
          increase(requests_total{code='500'}[1d]) | value == 0   | warning: value < 99 | UNKNOWN
          increase(requests_total{code='200'}[1d]) | value > 9000 | else: critical      | UNKNOWN
          absent_over_time(backup[1d])             | value == 0   | by: whole-cluster   | UNKNOWN
          """)
  void failureInAPartOfTheRange_countsIfTheRestCannotChangeIt(
      String query, String healthy, String key, Rating expected) {
    failuresPerPoll = 1;

    assertThat(after("2m", rules(query, healthy, key)).rating()).isEqualTo(expected);
  }

  @Test
  void rate_ofAYoungSource_isNotTooLow() {
    Cluster cluster = rules("rate(requests_total{code='500'}[5m])", "value < 5");
    failuresPerPoll = 90;

    assertThat(after("30s", cluster).rating()).isEqualTo(Rating.CRITICAL);
  }

  @Test
  void pauseInThePolls_isNotObserved() {
    Cluster cluster = rules("max_over_time(queue[20m])", "value < 5");
    assertThat(after("21m", cluster).rating()).isEqualTo(Rating.HEALTHY);

    pass(Duration.ofMinutes(6));

    assertThat(after("20m", cluster).rating()).isEqualTo(Rating.UNKNOWN);
    assertThat(after("15s", cluster).rating()).isEqualTo(Rating.HEALTHY);
  }

  @Test
  void shortPause_doesNotHideTheFailuresAtTheStartOfARange() {
    Cluster cluster = rules("increase(requests_total{code='500'}[3m])", "value == 0");
    assertThat(after("4m", cluster).rating()).isEqualTo(Rating.HEALTHY);

    pass(Duration.ofMinutes(4));
    failed += 50;

    assertThat(after("30s", cluster).rating()).isEqualTo(Rating.UNKNOWN);
  }

  @Test
  void pollsThatAreTooRare_sayWhatIsNeeded() {
    Cluster cluster = rules("rate(requests_total[10s])", "value < 99");

    assertThat(check(after("1m", cluster)).reason()).contains("two polls are less than 10s apart");
  }

  @Test
  void failedScrapes_leaveTooFewForARate() {
    Cluster cluster = rules("rate(requests_total{code='500'}[1m])", "value == 0");
    assertThat(after("2m", cluster).rating()).isEqualTo(Rating.HEALTHY);

    isReadable = false;
    assertThat(after("2m", cluster).rating()).isEqualTo(Rating.UNKNOWN);
    isReadable = true;

    assertThat(after("15s", cluster).rating()).isEqualTo(Rating.UNKNOWN);
    assertThat(after("15s", cluster).rating()).isEqualTo(Rating.HEALTHY);
  }

  @Test
  void savedScrape_answersSumsButNoRanges() {
    RecordedSamples saved =
        RecordedSamples.of(
            SampleText.parse(scrape() + "up{job=\"shop\",instance=\"shop1\"} 1"), START);

    assertThat(
            rules("sum(requests_total)", "value == 2000", "by: whole-cluster")
                .evaluate(saved)
                .rating())
        .isEqualTo(Rating.HEALTHY);
    ClusterStatus status = rules(SHARE_OF_FAILURES, "value < 0.05").evaluate(saved);
    assertThat(status.explain())
        .startsWith("unknown")
        .contains("more samples are needed for shop/check");
    assertThat(status.summary())
        .contains("The samples are not enough for all checks: ", "need a watch that scrapes");
  }

  @Test
  void family_isDiscoveredInEachPollAlthoughItsPastIsUnknown() {
    Cluster rules =
        RuleFiles.parse(
            "shop.yaml",
            """
            panopticon: 1
            cluster: shop
            components:
              queues:
                each: { query: queue, label: instance }
                checks:
                  length: { query: 'queue{instance="${name}"}', voters: 1, healthy: value < 5 }
            """,
            Map.of());

    for (int i = 0; i < 4; i++) {
      ClusterStatus status = after("15s", rules.discover(own));
      assertThat(status.ratingOf("shop1/length")).isEqualTo(Rating.HEALTHY);
      assertThat(status.rating()).as(status.explain()).isEqualTo(Rating.HEALTHY);
    }
  }

  @Test
  void service_isRatedAfterItsShortWindow() {
    Cluster cluster = service();
    assertThat(poll(cluster).rating()).isEqualTo(Rating.UNKNOWN);

    assertThat(after("90s", cluster).ratingOf("shop/requests")).isEqualTo(Rating.HEALTHY);
    ClusterStatus young = after("270s", cluster);
    assertThat(young.components().get(0).checks())
        .as(young.explain())
        .filteredOn(check -> !check.rating().isHealthy())
        .map(check -> check.check().id())
        .containsExactly("restarts");
    assertThat(after("9m", cluster).rating()).isEqualTo(Rating.HEALTHY);
  }

  @Test
  void service_failsFromItsStartAndRecovers() {
    Cluster cluster = service();
    failuresPerPoll = 150;

    assertThat(after("45s", cluster).ratingOf("shop/requests")).isEqualTo(Rating.CRITICAL);
    failuresPerPoll = 0;
    assertThat(after("2m", cluster).ratingOf("shop/requests")).isEqualTo(Rating.HEALTHY);
  }

  @Test
  void service_noticesThatItsTrafficHasStopped() {
    Cluster cluster = service();
    assertThat(after("1h", cluster).rating()).isEqualTo(Rating.HEALTHY);

    successesPerPoll = 0;

    assertThat(after("15m", cluster).ratingOf("shop/traffic")).isEqualTo(Rating.WARNING);
  }
}
