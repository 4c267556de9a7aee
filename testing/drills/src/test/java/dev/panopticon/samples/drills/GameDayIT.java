package dev.panopticon.samples.drills;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.prometheus.PrometheusSource;
import dev.panopticon.rules.RuleFiles;
import dev.panopticon.rules.draft.ClusterDraft;
import dev.panopticon.rules.draft.DraftException;
import dev.panopticon.samples.lab.ServerProcess;
import dev.panopticon.testing.Polling;
import dev.panopticon.testing.TestSize;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The file that {@code init} writes, without edits, rates a real shop by what its users get. To add
 * an event, add a row to the table and a case to {@code GameDay.cause}.
 */
class GameDayIT {
  // Only successful requests show that Redis works without its exporter, so it stays a root cause.
  private static final String EVENTS =
      """
      event            | requests | service      | rating   | root causes
      nothing          | succeed  | working      | healthy  |
      rolling restart  | succeed  | working      | healthy  |
      users leave      | none     | not-measured | healthy  |
      users return     | succeed  | working      | healthy  |
      Redis dies       | fail     | failing      | critical | redis
      two minutes pass | fail     | failing      | critical | redis
      Redis is back    | succeed  | working      | healthy  |
      bad release      | fail     | failing      | critical | shop
      rollback         | succeed  | working      | healthy  |
      exporter dies    | succeed  | working      | warning  | redis
      a minute passes  | succeed  | working      | warning  | redis
      bad release      | fail     | failing      | critical | shop, redis
      exporter is back | fail     | failing      | critical | shop
      rollback         | succeed  | working      | healthy  |
      """;

  /** Has a result once there are requests, and enough scrapes to measure their interval. */
  private static final Query READY =
      Query.of(
          "count(sum_over_time(up[1m]) >= 11) == 4 and count(rate(http_requests_total[1m])) == 3"
              + " and count(redis_up == 1)");

  @TempDir Path folder;

  @Test
  void rulesFromInit_faultsAndEverydayEvents_areRatedAsUsersSeeThem() throws Exception {
    try (Shop shop = new Shop(folder);
        ServerProcess prometheus = ScrapeTarget.by(folder, shop.targets())) {
      shop.start();
      SampleSource source = PrometheusSource.at(prometheus.uri());
      Polling.await(() -> isReady(source), () -> "the first scrapes");
      Path file = init(source);
      if (TestSize.current() == TestSize.LONG) {
        GameDay.run(shop, RuleFiles.load(file), source, Duration.ofMinutes(15), EVENTS);
      } else {
        SampleSource fast = new AcceleratedSource(source);
        GameDay.run(shop, RuleFiles.load(file), fast, Drill.LATE.multipliedBy(2), EVENTS);
      }
    }
  }

  private static boolean isReady(SampleSource source) {
    return AcceleratedSource.hasSamples(source.fetch(List.of(READY)).answer(READY));
  }

  /** Writes the cluster file in the same steps as {@code panopticon init}. */
  private Path init(SampleSource source) throws DraftException, IOException {
    Path file = folder.resolve("cluster.yaml");
    ClusterDraft first = ClusterDraft.of("game-day", source, Map.of());
    Cluster loaded = RuleFiles.load(Files.writeString(file, first.text()));
    String text = first.fittedTo(loaded, source.fetch(loaded.queries())).text();
    System.out.print(text + "\n");
    return Files.writeString(file, text);
  }
}
