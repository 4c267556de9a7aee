package dev.panopticon.samples.benchmarks;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.sample.SampleText;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.rules.RuleFiles;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.lang.ref.Reference;
import java.lang.reflect.Method;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.Collection;
import java.util.Locale;
import java.util.Map;

/**
 * Prints the memory of a source without a server after a simulated week, and the processor time of
 * its polls. The application has 1,000 series of requests, and the queries select all of them.
 */
public final class ScrapeMemoryCost {
  private static final Duration INTERVAL = Duration.ofSeconds(15);
  private static final Duration WEEK = Duration.ofDays(7);
  private static final int SKIPPED = 16;
  private static final int ROUTES = 250;
  private static final int[] STATUSES = {200, 302, 404, 500};

  /** The last polls are measured. They include the steps of all subqueries. */
  private static final int MEASURED = 400;

  private static final String HEAD = "panopticon: 1\ncluster: shop\ncomponents:\n  shop:\n";

  static final String SERVICE =
      HEAD
          + """
              extends: classpath:service.yaml
              with:
                service_job: shop
                service_requests: http_server_requests_seconds_count
                service_failed: status=~"5.."
                service_route: uri
          """;

  private static final String SHARE =
      HEAD
          + """
              checks:
                errors:
                  query: >-
                    sum by (instance) (rate(http_server_requests_seconds_count{status=~"5.."}[%1$s]))
                    / sum by (instance) (rate(http_server_requests_seconds_count[%1$s]))
                  voters: 1
                  healthy: value < 0.05
          """;

  private Instant now = Instant.parse("2026-03-02T00:00:00Z");
  private String scrape = "";

  private ScrapeMemoryCost() {}

  /** The means of the measured polls, and the state after the last. */
  record Measurement(double megabytes, double pollMillis, double parseMillis, Rating rating) {}

  /**
   * Takes the number of hours at the end of the week with a poll every 15 seconds, by default all.
   * Before them, there is one every 4 minutes.
   */
  public static void main(String[] args) throws ReflectiveOperationException {
    run(System.out, args.length == 0 ? WEEK : Duration.ofHours(Long.parseLong(args[0])));
  }

  private static void run(PrintStream out, Duration dense) throws ReflectiveOperationException {
    out.println("| rules | heap | a poll | parsing | poll / parsing | rating |");
    print(out, "a share of failures over 5m", measure(SHARE.formatted("5m"), WEEK, dense));
    print(out, "`service.yaml`", measure(SERVICE, WEEK, dense));
    print(out, "a share of failures over 1d", measure(SHARE.formatted("1d"), WEEK, dense));
  }

  private static void print(PrintStream out, String name, Measurement one) {
    out.printf(
        Locale.ROOT,
        "| %s | %.1f MB | %.2f ms | %.2f ms | %.1f | %s |%n",
        name,
        one.megabytes(),
        one.pollMillis(),
        one.parseMillis(),
        one.pollMillis() / one.parseMillis(),
        one.rating().word());
  }

  static Measurement measure(String rules, Duration time, Duration dense)
      throws ReflectiveOperationException {
    return new ScrapeMemoryCost().poll(RuleFiles.parse("shop.yaml", rules, Map.of()), time, dense);
  }

  private Measurement poll(Cluster cluster, Duration time, Duration dense)
      throws ReflectiveOperationException {
    Collection<Query> queries = cluster.queries();
    long before = SnapshotMemory.used();
    SampleSource source = simulated(SampleSource.ofExposition("shop", "shop1", () -> scrape));
    long polls = time.dividedBy(INTERVAL);
    long[] nanos = new long[2];
    Rating rating = Rating.UNKNOWN;
    for (long poll = 0; poll <= polls; poll++) {
      now = now.plus(INTERVAL);
      if (poll < polls - dense.dividedBy(INTERVAL) && poll % SKIPPED != 0) {
        continue;
      }
      scrape = scrape(poll);
      long start = processorNanos();
      Snapshot snapshot = source.fetch(queries);
      if (poll > polls - MEASURED) {
        long fetched = processorNanos();
        var _ = SampleText.parse(scrape);
        nanos[0] += fetched - start;
        nanos[1] += processorNanos() - fetched;
      }
      rating = poll == polls ? cluster.evaluate(snapshot).rating() : rating;
    }
    long bytes;
    try {
      bytes = SnapshotMemory.used() - before;
    } finally {
      Reference.reachabilityFence(source);
    }
    double[] millis = Arrays.stream(nanos).mapToDouble(one -> one / 1e6 / MEASURED).toArray();
    return new Measurement(bytes / 1e6, millis[0], millis[1], rating);
  }

  /** Each route fails one request in about a thousand. */
  private static String scrape(long poll) {
    StringBuilder text = new StringBuilder("process_start_time_seconds 1.7E9\n");
    for (int route = 0; route < ROUTES; route++) {
      for (int status : STATUSES) {
        text.append("http_server_requests_seconds_count{error=\"none\",exception=\"none\",")
            .append("method=\"GET\",outcome=\"")
            .append(status == 500 ? "SERVER_ERROR" : "SUCCESS")
            .append("\",status=\"")
            .append(status)
            .append("\",uri=\"/api/items/")
            .append(route)
            .append("\"} ")
            .append(status == 500 ? (poll + route) / 30 : poll * (1 + route % 20))
            .append('\n');
      }
    }
    return text.toString();
  }

  /** The clock of a source is not part of the API. */
  private SampleSource simulated(SampleSource source) throws ReflectiveOperationException {
    Method withClock = source.getClass().getDeclaredMethod("withClock", Clock.class);
    withClock.setAccessible(true);
    InstantSource clock = () -> now;
    return (SampleSource) withClock.invoke(source, clock.withZone(ZoneOffset.UTC));
  }

  private static long processorNanos() {
    return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
  }
}
