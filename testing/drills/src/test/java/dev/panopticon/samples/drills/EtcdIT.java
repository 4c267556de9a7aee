package dev.panopticon.samples.drills;

import dev.panopticon.prometheus.PrometheusSource;
import dev.panopticon.samples.lab.ServerProcess;
import dev.panopticon.testing.Sampled;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** etcd by its own metrics: a majority of the members serves. */
@Sampled
class EtcdIT {
  @TempDir Path folder;

  @Test
  void threeMembers_killedPausedAndStarted_areRatedAsTheyServe() throws IOException {
    drill(
        3,
        "etcd-three.yaml",
        """
        faults                       | served | verdict  | healthy votes
        nothing                      | yes    | healthy  | etcd/up 3 of 3
        kill leader                  | yes    | warning  | etcd/up 2 of 3
        pause follower               | no     | critical | etcd/up 1 of 3
        resume all                   | yes    | warning  | etcd/up 2 of 3
        start all                    | yes    | healthy  | etcd/up 3 of 3
        pause leader                 | yes    | warning  | etcd/up 2 of 3
        resume all                   | yes    | healthy  | etcd/peers 3 of 3
        kill 2 followers             | no     | critical | etcd/up 1 of 3
        kill member                  | no     | critical | etcd/up 0 of 3
        start 2 members              | yes    | warning  | etcd/up 2 of 3
        start all                    | yes    | healthy  | etcd/peers 3 of 3
        """);
  }

  @Test
  void fiveMembers_killedPausedAndStarted_areRatedAsTheyServe() throws IOException {
    drill(
        5,
        "etcd-five.yaml",
        """
        faults                       | served | verdict  | healthy votes
        nothing                      | yes    | healthy  | etcd/up 5 of 5
        kill leader                  | yes    | warning  | etcd/up 4 of 5
        pause leader                 | yes    | warning  | etcd/up 3 of 5
        kill follower                | no     | critical | etcd/up 2 of 5
        resume all                   | yes    | warning  | etcd/up 3 of 5
        start all                    | yes    | healthy  | etcd/peers 5 of 5
        """);
  }

  /**
   * A lost member might be a second leader, so after a minute the number of leaders is unknown.
   * Because of that minute, this drill only runs with {@code -Plong}.
   */
  @Test
  @EnabledIfSystemProperty(named = "tests.size", matches = "LONG")
  void threeMembers_scrapedWithoutPrometheus_areNotKnownToServeWithoutOne() throws IOException {
    try (Etcd etcd = Etcd.start(3, folder)) {
      Drill.run(
          etcd,
          DrillRules.load("etcd-three.yaml"),
          ScrapeTarget.directly(folder, etcd.targets()),
          """
          faults                       | served | verdict  | healthy votes
          nothing                      | yes    | healthy  | etcd/up 3 of 3
          kill leader                  | yes    | unknown  | source, etcd/up 2 of 3
          pause follower               | no     | critical | source, etcd/up 1 of 3
          resume all                   | yes    | unknown  | source, etcd/up 2 of 3
          start all                    | yes    | healthy  | etcd/peers 3 of 3
          """);
    }
  }

  /** The alarm outlives the lack of space, and no metric shows it: refused writes do. */
  @Test
  void fullDatabase_takesNoWritesUntilTheAlarmIsDisarmed() throws IOException {
    drill(
        3,
        "etcd-trends.yaml",
        """
        faults                       | served | verdict  | healthy votes
        nothing                      | yes    | healthy  | etcd/database 3 of 3
        fill the database            | no     | critical | etcd-trends/refused 0 of 3, etcd/database 0 of 3
        compact and defragment       | no     | critical | etcd-trends/refused 0 of 3
        """,
        "--quota-backend-bytes=4194304");
  }

  /** Runs on demand, with any number of faults. */
  @Test
  @EnabledIfSystemProperty(named = "drills.random", matches = "\\d+")
  void fiveMembers_lostAndBackAtRandom_areRatedAsTheyServe() throws IOException {
    try (Etcd etcd = Etcd.start(5, folder);
        ServerProcess prometheus = ScrapeTarget.by(folder, etcd.targets())) {
      RandomDrill.run(
          etcd,
          DrillRules.load("etcd-five.yaml"),
          PrometheusSource.at(prometheus.uri()),
          Integer.getInteger("drills.random"),
          Long.getLong("seed", 1));
    }
  }

  private void drill(int size, String file, String table, String... options) throws IOException {
    try (Etcd etcd = Etcd.start(size, folder, options);
        ServerProcess prometheus = ScrapeTarget.by(folder, etcd.targets())) {
      Drill.run(etcd, DrillRules.load(file), PrometheusSource.at(prometheus.uri()), table);
    }
  }
}
