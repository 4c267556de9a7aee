package dev.panopticon.samples.cli.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.rules.RuleFiles;
import dev.panopticon.samples.cli.CommandRun;
import dev.panopticon.samples.cli.output.Colours;
import dev.panopticon.samples.cli.status.ComponentSelection;
import dev.panopticon.samples.cli.status.WatchedClusters;
import dev.panopticon.samples.options.SampleFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The sentences of {@code status} and {@code watch}, for a shop with a database and a cache. */
class StatusSentencesTest {
  private static final String RULES = "src/test/resources/shop.yaml";
  private static final String HEALTHY =
      "db1.up=1 db2.up=1 db1.connected=1 db2.connected=1 db1.primary=1 db2.primary=0 db1.free=0.5"
          + " db2.free=0.5 cache1.up=1 web1.up=1 web1.requests=100 web1.failed=0";
  private static final String DEAD_PRIMARY = "db1.connected=0 db1.primary= db1.free=";

  @TempDir Path folder;

  /** Writes the healthy samples with changes such as {@code db1.up=0}; no value removes one. */
  private Path samples(String changes, int minute) throws IOException {
    Map<String, String> lines = new LinkedHashMap<>();
    for (String word : (HEALTHY + " " + changes).strip().split(" ", -1)) {
      String[] part = word.split("[.=]", 3);
      lines.put(
          part[0] + part[1],
          part[2].isEmpty()
              ? ""
              : "%s{job=\"%s\",instance=\"%s:1\"} %s %d\n"
                  .formatted(
                      part[1],
                      part[0].replaceAll("\\d", ""),
                      part[0],
                      part[2],
                      1_767_225_600_000L + minute * 60_000L));
    }
    return Files.writeString(folder.resolve("now.prom"), String.join("", lines.values()));
  }

  private String status(String changes, String... more) throws IOException {
    List<String> words = new ArrayList<>(List.of("status", RULES, "--samples"));
    words.add(samples(changes, 0).toString());
    words.addAll(List.of(more));
    return CommandRun.panopticon(words.toArray(String[]::new)).out();
  }

  @Test
  void status_outage_saysWhoIsHurtWhatBrokeAndWhatToType() throws IOException {
    assertThat(status(DEAD_PRIMARY + " web1.failed=24.4"))
        .isEqualTo(
            """
            shop: CRITICAL at 2026-01-01T00:00:00Z, 24 % of the requests to web fail

            PostgreSQL has no primary (0 primaries instead of 1): it does not answer on db1.
              First: `pg_isready`, then read the server's log.
              Also failing: web.

              postgres  critical  root cause
              web       critical  also failing
              cache     healthy

            'panopticon status -v' shows all reasons
            """);
  }

  @Test
  void status_twoOutages_showsBothFaultsAndFirstStepsBeforeTheirEffects() throws IOException {
    List<String> lines =
        status("db1.up=0 db1.connected= db1.primary= db1.free= cache1.up=0 web1.failed=50")
            .lines()
            .toList();

    assertThat(lines.subList(2, 7))
        .satisfiesExactly(
            line -> assertThat(line).startsWith("PostgreSQL has no primary"),
            line -> assertThat(line).startsWith("  First: "),
            line -> assertThat(line).startsWith("No answer from the exporter of Redis"),
            line -> assertThat(line).isEqualTo("More about postgres:"),
            line -> assertThat(line).isEqualTo("  Also failing: web."));
  }

  @Test
  void status_deadExporterBesideAMeasuredFault_isNotCalledAnOutage() throws IOException {
    assertThat(status(DEAD_PRIMARY + " cache1.up=0 web1.failed=50"))
        .contains("No answer from the exporter of Redis (cache) on cache1.");
  }

  @Test
  void status_checkWithoutASingleValue_namesTheInstance() throws IOException {
    Path rules =
        Files.writeString(
            folder.resolve("disks.yaml"),
            """
            panopticon: 1
            cluster: shop
            components:
              db:
                voters: 1
                checks:
                  space:
                    fault: is filling up
                    queries: { free: free, primary: primary }
                    healthy: free > 0.2 || primary == 0
                    combine: worst
            """);
    String samples = samples("db1.free=0.1 db2.free= db2.primary=", 0).toString();

    assertThat(CommandRun.panopticon("status", rules.toString(), "--samples", samples).out())
        .contains("db is filling up (on db1).");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          web1.failed=0 | shop: HEALTHY at 2026-01-01T00:00:00Z, web serves its requests
          web1.requests=0 | shop: HEALTHY at 2026-01-01T00:00:00Z
          web1.failed=2 | web answers with errors (2 %, above the limit of 1 %); the checks of postgres and cache do not explain this, so its cause may not be measured.
          web1.failed=50 | web answers with errors (50 %, above the limit of 5 %); the checks of postgres and cache do not explain this, so its cause may not be measured.
          web1.failed=99.99 | shop: CRITICAL at 2026-01-01T00:00:00Z, 99 % of the requests to web fail
          db2.free=0.1 | PostgreSQL runs out of space on db2 (10 %, below the limit of 20 %).
          db2.free=0.01 | PostgreSQL runs out of space on db2 (1 %, below the limit of 5 %).
          db2.free=0.01 | shop: CRITICAL at 2026-01-01T00:00:00Z, but web serves its requests
          db2.free=0.01 | Runbook: https://example.org/postgres
          db1.free=0.02 db2.free=0.01 | PostgreSQL runs out of space (1 % on db2, below the limit of 5 %).
          db2.primary=1 db2.free=0.1 | Also: PostgreSQL runs out of space on db2 (10 %, below the limit of 20 %).
          db2.free= | The check "Free space" of PostgreSQL has no usable sample for 1 of 2 instances.
          cache1.up=0 | Cannot see Redis: its exporter on cache1 does not answer, and web serves its requests.
          cache1.up=0 | First: read the log of the exporter, and start it if it has stopped.
          cache1.up=0 web1.requests=0 | No answer from the exporter of Redis (cache) on cache1.
          cache1.up=0 web1.failed=50 | No answer from the exporter of Redis (cache) on cache1.
          db1.up=0 db1.connected= db1.primary= db1.free= web1.failed=50 | PostgreSQL has no primary (0 primaries instead of 1): the exporter on db1 does not answer.
          web1.up=0 web1.requests= web1.failed= | No answer from web on web1.
          db2.up= db2.connected= db2.primary= db2.free= | If 1 instance was removed on purpose, lower `servers` from 2 to 1.
          """)
  void status_fault_hasThisLine(String changes, String line) throws IOException {
    assertThat(status(changes).lines().map(String::strip)).contains(line);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          value <= 0.5 | 1.12881 | (1.13 requests a second on web1, above the limit of 0.5)
          value <= 1   | 1.00012 | (1.00012 requests a second on web1, above the limit of 1)
          value <= 1   | 12345   | (12345 requests a second on web1, above the limit of 1)
          value > 0    | 0       | (0 requests a second on web1)
          """)
  void status_symptomThatIsNoShare_saysThatUsersAreAffected(
      String healthy, String failed, String number) throws IOException {
    Path rules =
        Files.writeString(
            folder.resolve("proxy.yaml"),
            """
            panopticon: 1
            cluster: shop
            components:
              proxy:
                voters: 1
                checks:
                  errors:
                    fault: fails requests
                    symptom: true
                    unit: requests a second
                    query: failed
                    healthy: %s
            """
                .formatted(healthy));
    String samples = samples("web1.failed=" + failed, 0).toString();

    assertThat(CommandRun.panopticon("status", rules.toString(), "--samples", samples).out())
        .contains("Z, users are affected: proxy fails requests " + number + "\n");
  }

  @Test
  void status_instanceThatIsDown_isNotTakenForARemovedOne() throws IOException {
    assertThat(status("db2.up=0 db2.connected= db2.primary= db2.free=")).doesNotContain("removed");
  }

  @Test
  void only_cycleOfGuesses_selectsAllOfIt() throws IOException {
    Path rules =
        Files.writeString(
            folder.resolve("cycle.yaml"),
            """
            panopticon: 1
            cluster: cycle
            together: 4m
            downgrade-unneeded: true
            components:
              a: { jobs: a, voters: 1, depends-on: { b: maybe } }
              b: { jobs: b, voters: 1, depends-on: { c: maybe } }
              c: { jobs: c, voters: 1, depends-on: { a: maybe } }
              d: { jobs: d, voters: 1 }
            """);
    for (String id : List.of("a", "b", "c")) {
      Cluster selected =
          new ComponentSelection(List.of(id)).of(List.of(RuleFiles.load(rules))).get(0);

      assertThat(selected.components()).map(one -> one.id()).containsExactly("a", "b", "c");
      assertThat(selected.together()).isEqualTo(Duration.ofMinutes(4));
      assertThat(selected.downgradesUnneeded()).isTrue();
    }
    assertThat(CommandRun.panopticon("graph", rules.toString(), "-o", "dot").out())
        .contains("n3 -> n1 [label=\"maybe\", style=dotted]");
  }

  @ParameterizedTest
  @CsvSource({
    "postgres: maybe, postgres: none, ~ web depends-on postgres",
    "symptom: true, symptom: false, ~ web/errors symptom",
    "idle: requests < 1, idle: requests < 2, ~ web/errors idle",
    "undercount: value == 0, undercount: value < 0, ~ postgres/primary undercount",
    "exporter: connection, exporter: scrape, ~ postgres/connected exporter",
    "together: 10m, together: 5m, ~ cluster together"
  })
  void diff_changedKey_isReported(String before, String after, String line) throws IOException {
    String changed = Files.readString(Path.of(RULES)).replace(before, after);
    Path file = Files.writeString(folder.resolve("after.yaml"), changed);

    assertThat(CommandRun.panopticon("diff", RULES, file.toString()).out()).contains(line);
  }

  @Test
  void watch_outageAndRepair_printsALineForEachChangeOfTheCause() throws IOException {
    List<Cluster> clusters = List.of(RuleFiles.load(Path.of(RULES)));
    WatchedClusters watched = new WatchedClusters(Duration.ofMinutes(1));
    WatchReport report = new WatchReport(false);
    String outage = DEAD_PRIMARY + " web1.failed=50";
    List<String> rounds = List.of("", "", outage, outage, "web1.failed=30", "", "");
    List<String> lines = new ArrayList<>();
    List<String> screens = new ArrayList<>();

    for (int minute = 0; minute < rounds.size(); minute++) {
      Path file = samples(rounds.get(minute), minute);
      WatchedClusters.Result seen =
          watched.fetch(
              clusters, SampleFiles.once("--samples", file, Clock.systemUTC(), List.of()));
      lines.addAll(report.changes(seen.rounds()));
      screens.add(report.status(seen.statuses().get(0), Colours.OFF));
    }

    assertThat(String.join("\n", lines) + "\n")
        .isEqualTo(
            """
            2026-01-01T00:00:00Z shop: HEALTHY, web serves its requests
            2026-01-01T00:02:00Z shop: CRITICAL, 50 % of the requests to web fail. Root cause postgres is critical: PostgreSQL has no primary (0 primaries instead of 1): it does not answer on db1. First: `pg_isready`, then read the server's log.
            2026-01-01T00:04:00Z shop: CRITICAL, 30 % of the requests to web fail. PostgreSQL passes its checks again, but what failed with it has not recovered yet.
            2026-01-01T00:06:00Z shop: HEALTHY, web serves its requests. postgres is healthy again.
            """);
    assertThat(screens.get(3)).contains("postgres  critical  root cause  since 00:02 UTC (1 min)");
    assertThat(screens.get(4))
        .contains("postgres  healthy   root cause, recovering")
        .doesNotContain("First:");
  }
}
