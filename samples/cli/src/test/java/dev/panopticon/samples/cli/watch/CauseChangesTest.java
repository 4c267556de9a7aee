package dev.panopticon.samples.cli.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.rules.RuleFiles;
import dev.panopticon.samples.cli.CommandRun;
import dev.panopticon.samples.cli.status.WatchedClusters;
import dev.panopticon.samples.options.MaintenanceFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The lines of {@code watch} while the source fails, rules change and nodes are in maintenance. */
class CauseChangesTest {
  private static final Instant NOON = Instant.parse("2026-01-01T12:00:00Z");
  private static final String DB =
      "  db: { voters: 3, checks: { up: { query: db, healthy: value == 1 } } }\n";
  private static final String MAIL =
      "  mail: { voters: 1, checks: { up: { query: mail, healthy: value == 1 } } }\n";
  private static final String WINDOW =
      "maintenance: [{ node: n1, from: 2026-01-01T12:01:00Z, to: 2026-01-01T12:03:00Z }]\n";

  @TempDir Path folder;
  private Path maintenance;
  private MaintenanceFile windows;
  private WatchedClusters watched;
  private Cluster cluster;
  private WatchReport report = new WatchReport(false);
  private int minute;

  @BeforeEach
  void prepare() throws IOException {
    cluster = RuleFiles.load(rules(DB + MAIL));
    maintenance = Files.writeString(folder.resolve("maintenance.yaml"), "maintenance: []\n");
    windows = MaintenanceFile.open(maintenance);
    watched = new WatchedClusters(Duration.ofMinutes(1), windows);
  }

  @Test
  void sourceFails_openCauseNeitherEndsNorBeginsAgain() {
    assertThat(rounds("001 1", "? ?", "? ?", "001 1", "? ?", "111 1"))
        .containsExactly(
            "00 CRITICAL. Root cause db is critical",
            "01 UNKNOWN. The source of samples fails",
            "03 CRITICAL. The source of samples answers again.",
            "04 UNKNOWN. The source of samples fails",
            "05 HEALTHY. db is healthy again.",
            "05 HEALTHY. The source of samples answers again.");
  }

  @Test
  void nodeIsLost_isOneLineForAllItsComponents() throws IOException {
    cluster = RuleFiles.load(rules(DB + MAIL.replace("voters: 1", "voters: 3")));

    assertThat(rounds("110 110", "111 111"))
        .satisfiesExactly(
            line ->
                assertThat(line)
                    .startsWith("00 WARNING. n3 is gone, with an instance of db, mail."),
            line -> assertThat(line).isEqualTo("01 HEALTHY. n3 no longer counts as lost."));
  }

  @Test
  void componentIsRemoved_isNoRecovery() throws IOException {
    rounds("001 1");
    cluster = RuleFiles.load(rules(MAIL));

    assertThat(rounds("001 1"))
        .containsExactly("01 HEALTHY. db is no longer in the rules. It was last rated critical.");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          111 1, 011 1, 011 1, 111 1 | 00 HEALTHY
          111 1, 111 0, 111 0, 111 1 | 00 HEALTHY
          111 1, 011 1, 011 1, 011 1 | 00 HEALTHY; 03 WARNING. Root cause db is warning
          111 1, 111 0, 111 0, 111 0 | 00 HEALTHY; 03 CRITICAL. Root cause mail is critical
          111 1, 011 1, 001 1        | 00 HEALTHY; 02 CRITICAL. Root cause db is critical
          111 1, 101 1               | 00 HEALTHY; 01 WARNING. Root cause db is warning
          111 0, 111 0, 111 1        | 00 CRITICAL. Root cause mail is critical; 02 HEALTHY. mail is healthy again.
          011 1, 011 1               | 00 WARNING. Root cause db is warning; 01 HEALTHY. db counts as healthy
          """)
  void maintenance_excusesAndMutesOnlyItsNode(String rounds, String lines) throws IOException {
    Files.writeString(maintenance, WINDOW);

    assertThat(rounds(rounds.split(", ", -1))).containsExactly(lines.split("; ", -1));
  }

  @Test
  void maintenance_mutesVerboseLinesToo() throws IOException {
    Files.writeString(maintenance, WINDOW);
    report = new WatchReport(true);

    assertThat(rounds("111 1", "011 0", "111 1")).isEmpty();
  }

  @Test
  void maintenance_fileGetsErrors_previousWindowsStay() throws IOException {
    Files.writeString(maintenance, WINDOW);
    rounds("111 1");
    Files.writeString(maintenance, "maintenance: [{ node: n1 }]\n");

    assertThat(rounds("011 0")).isEmpty();
    assertThat(windows.problem().orElseThrow())
        .startsWith("1 problem in the maintenance file, the previous windows stay in effect: ");
  }

  @ParameterizedTest
  @CsvSource({"011 1, 0", "001 1, 2", "101 1, 1"})
  void watchAndStatus_sameMaintenance_sameExitCode(String values, int code) throws IOException {
    Files.writeString(maintenance, WINDOW);
    StringBuilder text = new StringBuilder();
    for (int node = 0; node < 3; node++) {
      text.append(
          "db{instance=\"n%d:80\"} %c %d\n"
              .formatted(node + 1, values.charAt(node), NOON.plusSeconds(90).toEpochMilli()));
    }
    String samples = Files.writeString(folder.resolve("db.prom"), text).toString();
    String rules = rules(DB).toString();
    String file = maintenance.toString();

    assertThat(
            List.of(
                CommandRun.panopticon("status", rules, "--samples", samples, "--maintenance", file),
                CommandRun.panopticon(
                    "watch", rules, "--samples", samples, "--maintenance", file, "--count", "1")))
        .extracting(CommandRun::exitCode)
        .containsOnly(code);
  }

  private Path rules(String components) throws IOException {
    return Files.writeString(
        folder.resolve("shop.yaml"), "panopticon: 1\ncluster: shop\ncomponents:\n" + components);
  }

  /**
   * Polls once a minute, and returns the minute and the beginning of each line.
   *
   * @param rounds the values of db and of mail on the nodes n1 to n3, or {@code ?} for no answer
   */
  private List<String> rounds(String... rounds) {
    List<String> lines = new ArrayList<>();
    for (String round : rounds) {
      String[] values = round.split(" ", -1);
      Snapshot snapshot =
          new Snapshot(
              NOON.plusSeconds(60L * minute++),
              Map.of(
                  Query.of("db"),
                  answer("db", values[0]),
                  Query.of("mail"),
                  answer("mail", values[1])));
      lines.addAll(report.changes(watched.fetch(List.of(cluster), queries -> snapshot).rounds()));
    }
    return lines.stream()
        .map(line -> line.replaceFirst("^\\S+T12:(\\d\\d):00Z shop: ([^:]*).*", "$1 $2"))
        .toList();
  }

  private static Answer answer(String job, String values) {
    if (values.equals("?")) {
      return Answer.failed("connection refused");
    }
    return Answer.of(
        IntStream.range(0, values.length())
            .mapToObj(i ->
                Sample.of(
                    Labels.of("up", "job", job, "instance", "n" + (i + 1) + ":80"),
                    values.charAt(i) - '0'))
            .toArray(Sample[]::new));
  }
}
