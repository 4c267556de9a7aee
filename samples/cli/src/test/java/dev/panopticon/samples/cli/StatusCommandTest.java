package dev.panopticon.samples.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class StatusCommandTest {
  private static final String PAIR = "src/test/resources/pair.yaml";
  private static final String GOOD = "src/test/resources/pair.prom";
  private static final String HALF = "src/test/resources/pair-half.prom";
  private static final String EVIL = "src/test/resources/pair-evil.prom";
  private static final String SWARM = "../../rules/swarm-cluster.yaml";

  private static final String HEALTHY_PAIR =
      """
      pair: HEALTHY at 2026-01-01T00:00:00Z

        web-critical  healthy
        shop          healthy
      """;

  @Test
  void status_ofRecordedSamples_saysTheReason(@TempDir Path files) throws IOException {
    Path rules =
        Files.writeString(
            files.resolve("mail.yaml"),
            """
            panopticon: 1
            cluster: post
            components:
              mail:
                voters: 1
                checks: { backlog: { query: waiting, healthy: value < 10 } }
                reasons: { lock: { query: locked, fault: its queue is locked } }
            """);
    Path samples =
        Files.writeString(files.resolve("now.prom"), "waiting{instance=\"a\"} 99\nlocked 1\n");

    assertThat(
            CommandRun.panopticon("status", rules.toString(), "--samples", samples.toString())
                .out())
        .contains("its queue is locked");
  }

  @Test
  void status_healthy_headlineAndComponents() {
    assertThat(CommandRun.panopticon("status", PAIR, "--samples", GOOD))
        .isEqualTo(new CommandRun(0, HEALTHY_PAIR, ""));
  }

  @Test
  void status_verbose_rolesAndReasons() {
    CommandRun ran = CommandRun.panopticon("status", PAIR, "--samples", HALF, "-v");
    assertThat(ran.exitCode()).isEqualTo(2);
    assertThat(ran.out())
        .startsWith(
            """
            pair: CRITICAL at 2026-01-01T00:00:00Z

              web-critical  critical  root-cause
              shop          critical  affected

            root cause: web-critical is critical, affects shop
              critical: web-critical/answers: It answers: 1 of 2 healthy, 2 needed\
            """)
        .endsWith("\naffected: shop is critical because web-critical is critical (hard)\n")
        .doesNotContain("critical: pair");
    assertThat(ran.err()).isEmpty();
  }

  /** Their writer may have stopped, so the status has the time of the files. */
  @Test
  void status_samplesWithoutTime_areOfTheNewestFile(@TempDir Path folder) throws IOException {
    Path old = scrape(folder, "web/a:80.prom", "2026-01-01T00:00:00Z");
    scrape(folder, "web/b:80.prom", "2026-01-01T10:00:00Z");
    scrape(folder, "web/notes.txt", "2026-01-01T20:00:00Z");
    scrape(folder, "web/deep/er.prom", "2026-01-01T20:00:00Z");
    String[] command = {"status", PAIR, "--samples", folder.toString()};
    assertThat(CommandRun.panopticon(command).out())
        .startsWith("pair: HEALTHY at 2026-01-01T10:00:00Z\n");
    assertThat(
            CommandRun.panopticon("status", PAIR, "--samples", old.toString(), "--format=nagios")
                .out())
        .contains(" 'age'=97445s;;;0\npair: CRITICAL at 2026-01-01T00:00:00Z\n");
  }

  @Test
  void status_samplesOlderThanMaxAge_areNoAnswers(@TempDir Path folder) throws IOException {
    String old = scrape(folder, "web/a:80.prom", "2026-01-01T00:00:00Z").toString();
    CommandRun ran = CommandRun.panopticon("status", PAIR, "--samples", old, "--max-age", "1h");
    assertThat(ran.exitCode()).isEqualTo(3);
    assertThat(ran.out())
        .startsWith("pair: UNKNOWN at 2026-01-01T00:00:00Z\n")
        .contains("the samples are from 2026-01-01T00:00:00Z, older than --max-age 1h");
    CommandRun watched =
        CommandRun.panopticon("watch", PAIR, "--samples", old, "--max-age", "1h", "--count", "1");
    assertThat(watched.exitCode()).isEqualTo(3);
    assertThat(watched.out()).contains(" pair: UNKNOWN. ", "older than --max-age 1h");
  }

  @ParameterizedTest
  @CsvSource({
    "1d, 2026-01-01T03:04:05.678Z, 1d",
    "24h, 2026-01-01T03:04:05.678Z, 1d",
    "1m30s, 2026-01-02T03:02:35.678Z, 1m30s",
    "500ms, 2026-01-02T03:04:05.178Z, 500ms"
  })
  void status_prometheusDurationAsMaxAge_isTheExactLimit(
      String maxAge, Instant oldest, String printed, @TempDir Path folder) throws IOException {
    String file = scrape(folder, "web/a:80.prom", oldest.toString()).toString();
    String[] command = {"status", PAIR, "--samples", file, "--max-age", maxAge};
    assertThat(CommandRun.panopticon(command).exitCode()).isEqualTo(2);

    scrape(folder, "web/a:80.prom", oldest.minusMillis(1).toString());
    CommandRun tooOld = CommandRun.panopticon(command);

    assertThat(tooOld.exitCode()).isEqualTo(3);
    assertThat(tooOld.out()).contains("older than --max-age " + printed);
  }

  @Test
  void status_samplesOfMaxAge_areAnswers(@TempDir Path folder) throws IOException {
    String old = scrape(folder, "web/a:80.prom", "2026-01-02T02:04:05.678Z").toString();
    CommandRun ran = CommandRun.panopticon("status", PAIR, "--samples", old, "--max-age", "1h");
    assertThat(ran.exitCode()).isEqualTo(2);
    scrape(folder, "web/a:80.prom", "2026-01-02T02:04:05.677Z");
    assertThat(
            CommandRun.panopticon("status", PAIR, "--samples", old, "--max-age", "1h").exitCode())
        .isEqualTo(3);
  }

  @ParameterizedTest
  @ValueSource(strings = {"replica", "monitor"})
  void status_samplesOfTwoEqualServers_countOnce(String label, @TempDir Path folder)
      throws IOException {
    Path rules =
        Files.writeString(
            folder.resolve("rules.yaml"),
            """
            panopticon: 1
            cluster: net
            voters: 3
            components:
              routers:
                checks:
                  connections:
                    query: router_connections{state="established"}
                    fold: sum
                    healthy: value >= 2
            """);
    StringBuilder samples = new StringBuilder();
    for (String server : List.of("0", "1")) {
      for (String router : List.of("a", "b", "c")) {
        samples.append(
            "router_connections{instance=\"%s:80\",state=\"established\",%s=\"%s\"} %d 0\n"
                .formatted(router, label, server, router.equals("a") ? 1 : 2));
      }
    }
    Path recorded = Files.writeString(folder.resolve("samples.prom"), samples);

    CommandRun ran =
        CommandRun.panopticon(
            "status",
            rules.toString(),
            "--samples",
            recorded.toString(),
            "-v",
            "--replica-label",
            label.equals("replica") ? "other" : label);

    assertThat(ran.out())
        .isEqualTo(
            """
            net: WARNING at 1970-01-01T00:00:00Z

              routers  warning   root-cause

            root cause: routers is warning
              warning: routers/connections: 2 of 3 healthy, 3 needed, one more loss is critical
                a: 1, needs value >= 2
            remark: two servers store these series (%s: 0, 1); the worse rating counts
            """
                .formatted(label));
  }

  @Test
  void status_maxAgeOfAServer_refused() {
    assertThat(
            CommandRun.panopticon("status", PAIR, "--prometheus", "http://x", "--max-age", "1h")
                .err())
        .isEqualTo(
            """
            panopticon status: --max-age is only for recorded samples
              Remove it, as servers return current samples, or add --samples DIR|FILE.
              See 'panopticon status --help'.
            """);
  }

  private static Path scrape(Path folder, String name, String written) throws IOException {
    Path file = folder.resolve(name);
    Files.createDirectories(file.getParent());
    Files.writeString(file, "web_up 1\n");
    return Files.setLastModifiedTime(file, FileTime.from(Instant.parse(written)));
  }

  @Test
  void status_instancesOnOneHost_advisesToCountEach(@TempDir Path site) throws IOException {
    Path rules =
        Files.writeString(
            site.resolve("cluster.yaml"),
            "panopticon: 1\ncluster: site\ncomponents: { web: { jobs: web, voters: 2 } }\n");
    Path samples =
        Files.writeString(
            site.resolve("up.prom"),
            "up{job=\"web\",instance=\"a:1\"} 1\nup{job=\"web\",instance=\"a:2\"} 1\n");

    CommandRun ran =
        CommandRun.panopticon("status", rules.toString(), "--samples", samples.toString());

    assertThat(ran.out()).contains("give web `by: instance`").doesNotContain("lower");
  }

  @Test
  void status_parameterSet_counts() {
    CommandRun ran = CommandRun.panopticon("status", PAIR, "--samples", GOOD, "--set", "nodes=3");
    assertThat(ran.exitCode()).isEqualTo(1);
    assertThat(ran.out())
        .contains("If 1 instance was removed on purpose, lower `nodes` from 3 to 2.");
  }

  @Test
  void status_severalClusters_eachPrintedAndTheWorstCounts() {
    CommandRun ran = CommandRun.panopticon("status", SWARM, PAIR, "--samples", GOOD);
    assertThat(ran.exitCode()).isEqualTo(2);
    assertThat(ran.out()).startsWith("docker-swarm: CRITICAL at ").endsWith("\n\n" + HEALTHY_PAIR);
  }

  @Test
  void status_terminal_ratingsColoured() {
    assertThat(CommandRun.in(Map.of(), true, "status", PAIR, "--samples", HALF, "-v").out())
        .startsWith(
            """
            pair: R[31mCRITICALR[0m at 2026-01-01T00:00:00Z

              web-critical  R[31mcriticalR[0m  root-cause
              shop          R[31mcriticalR[0m  affected

            root cause: web-critical is R[31mcriticalR[0m, affects shop
              R[31mcriticalR[0m: web-critical/answers: It answers: 1 of 2 healthy, 2 needed\
            """
                .replace('R', '\u001b')
                .replace("\u001bITICAL", "RITICAL"));
  }

  @ParameterizedTest
  @CsvSource({"1", "0", "no"})
  void status_terminalWithNoColor_plain(String value) {
    assertThat(
            CommandRun.in(Map.of("NO_COLOR", value), true, "status", PAIR, "--samples", GOOD).out())
        .isEqualTo(HEALTHY_PAIR);
  }

  @Test
  void status_dumbTerminal_plain() {
    assertThat(CommandRun.in(Map.of("TERM", "dumb"), true, "status", PAIR, "--samples", GOOD).out())
        .isEqualTo(HEALTHY_PAIR);
  }

  @Test
  void status_terminalWithEmptyNoColor_coloured() {
    assertThat(CommandRun.in(Map.of("NO_COLOR", ""), true, "status", PAIR, "--samples", GOOD).out())
        .startsWith("pair: \u001b[32mHEALTHY\u001b[0m at ");
  }

  @Test
  void status_labelValueThatActs_escapedAndOnItsLine() {
    String out = CommandRun.panopticon("status", PAIR, "--samples", EVIL).out();
    assertThat(out)
        .contains("b\\u001b[2J\\u000aroot cause: nobody\\u202e\\u2028\\u007f")
        .doesNotContain("\u001b", "\u202e", "\u2028", "\u007f", "\nroot cause: nobody");
  }

  @Test
  void status_jsonOfLabelValueThatActs_escapedAndOnItsLine() {
    CommandRun ran =
        CommandRun.in(Map.of(), true, "status", PAIR, "--samples", EVIL, "--format", "json");
    assertThat(ran.exitCode()).isEqualTo(2);
    assertThat(ran.out())
        .contains("\"voter\" : \"b\\u001B[2J\\nroot cause: nobody\\u202e\\u2028\\u007f\"")
        .doesNotContain("\u001b", "\u202e", "\u2028", "\u007f");
  }

  @Test
  void status_json_oneDocumentForEachCluster() {
    CommandRun ran =
        CommandRun.panopticon("status", PAIR, PAIR, "--samples", GOOD, "--format", "json");
    assertThat(ran.exitCode()).isZero();
    assertThat(ran.out().split("\n\\{")).hasSize(2);
    assertThat(ran.out())
        .startsWith("{\n  \"schema\" : 1,\n  \"cluster\" : \"pair\",\n  \"rating\" : \"healthy\"")
        .endsWith("}\n");
  }

  @Test
  void status_serverThatRefuses_unknownWithItsCause() {
    CommandRun ran = CommandRun.panopticon("status", PAIR, "--prometheus", "http://127.0.0.1:1");
    assertThat(ran.exitCode()).isEqualTo(3);
    assertThat(ran.out()).contains("\nThe source of samples fails: ", "127.0.0.1:1");
    assertThat(ran.err())
        .isEqualTo(
            "panopticon status: no query was answered (cannot connect to 127.0.0.1:1: connection"
                + " refused): check the address http://127.0.0.1:1, or use a longer --deadline\n");
  }

  @Test
  void status_everyAnswerWithoutSamples_advisesToCheck(@TempDir Path dir) throws IOException {
    Path other = Files.writeString(dir.resolve("other.prom"), "nothing_asked 1\n");

    CommandRun ran = CommandRun.panopticon("status", PAIR, "--samples", other.toString());

    assertThat(ran.exitCode()).isEqualTo(3);
    assertThat(ran.out())
        .contains("The source of samples fails: ", "the recording has no series of these rules");
    assertThat(ran.err())
        .isEqualTo(
            "panopticon status: no query returned a sample: run 'panopticon check' with the same"
                + " rules and --samples to see why\n");
  }

  @Test
  void status_clientFile_isAsked() {
    CommandRun ran =
        CommandRun.panopticon("status", PAIR, "--client", "src/test/resources/client.yaml");
    assertThat(ran.exitCode()).isEqualTo(3);
    assertThat(ran.out()).contains("\nThe source of samples fails: ", "127.0.0.1:1");
    assertThat(ran.err())
        .isEqualTo(
            "panopticon status: no query was answered (cannot connect to 127.0.0.1:1: connection"
                + " refused): check the client file, or use a longer --deadline\n");
  }

  @Test
  void status_clientFileWithExporters_scrapesThem(@TempDir Path dir) throws IOException {
    Path client = dir.resolve("client.yaml");
    Files.writeString(
        client,
        """
        scrape_configs:
          - job_name: web
            static_configs: [{ targets: ['127.0.0.1:1'] }]
        """);

    CommandRun ran =
        CommandRun.panopticon("status", PAIR, "--client", client.toString(), "--deadline", "5s");

    assertThat(ran.exitCode()).isEqualTo(2);
    assertThat(ran.out())
        .contains(
            "\nremark: http://127.0.0.1:1/metrics (job web) is not scraped: cannot connect:"
                + " connection refused\n");
    assertThat(ran.err()).isEmpty();
  }

  @Test
  void status_clientFileWithATargetThatCannotBe_refused(@TempDir Path dir) throws IOException {
    Path client = dir.resolve("client.yaml");
    Files.writeString(
        client, "scrape_configs: [{ job_name: a, static_configs: [{ targets: ['http://a'] }] }]\n");

    assertThat(CommandRun.panopticon("status", PAIR, "--client", client.toString()).err())
        .isEqualTo(
            "panopticon status: --client: the client file cannot be used\n"
                + "  %s:1:62: a target is HOST:PORT without scheme and path, was 'http://a'\n"
                    .formatted(client)
                + "  See 'panopticon status --help'.\n");
  }

  @Test
  void status_packOnTheClassPath_included(@TempDir Path dir) throws IOException {
    Path rules = dir.resolve("hosts.yaml");
    Files.writeString(
        rules,
        """
        panopticon: 1
        cluster: hosts
        parameters:
          nodes: 3
        include: ["classpath:host.yaml"]
        """);
    CommandRun ran =
        CommandRun.panopticon("status", rules.toString(), "--samples", "../lab/healthy");
    assertThat(ran.err()).isEmpty();
    assertThat(ran.exitCode()).isZero();
  }

  @Test
  void status_nodeInMaintenance_othersDecide(@TempDir Path folder) throws IOException {
    Path rules =
        Files.writeString(
            folder.resolve("rules.yaml"),
            """
            panopticon: 1
            cluster: shop
            voters: 3
            components: { web: { jobs: web } }
            """);
    Path samples =
        Files.writeString(
            folder.resolve("samples.prom"),
            """
            up{job="web",instance="node1:80"} 1 1798815600000
            up{job="web",instance="node2:80"} 1 1798815600000
            up{job="web",instance="node3:80"} 0 1798815600000
            """);
    Path maintenance =
        Files.writeString(
            folder.resolve("maintenance.yaml"),
            """
            maintenance:
              - node: node3
                from: 2027-01-01T14:00:00Z
                to: 2027-01-01T16:00:00Z
                by: anna
                comment: kernel update
            """);
    String[] status = {
      "status",
      rules.toString(),
      "--samples",
      samples.toString(),
      "--maintenance",
      "",
      "--format",
      ""
    };
    status[5] = maintenance.toString();
    status[7] = "text";
    assertThat(CommandRun.panopticon(status))
        .isEqualTo(
            new CommandRun(
                0,
                """
                shop: HEALTHY at 2027-01-01T15:00:00Z

                  web  healthy

                remark: web/up: 2 of 3 healthy, one more loss is critical; node3 is in maintenance until 16:00 UTC (anna: kernel update)
                """,
                ""));
    status[7] = "nagios";
    assertThat(CommandRun.panopticon(status).out())
        .startsWith(
            "PANOPTICON OK - shop: healthy, node3 is in maintenance until 16:00 UTC (anna: kernel"
                + " update) | ");
    status[7] = "json";
    assertThat(CommandRun.panopticon(status).out())
        .contains(
            "\"maintenance\" : [ \"node3 is in maintenance until 16:00 UTC (anna: kernel update)\" ]");
    Files.writeString(maintenance, "maintenance: [{ node: node3 }]\n");
    CommandRun refused = CommandRun.panopticon(status);
    assertThat(refused.exitCode()).isEqualTo(64);
    assertThat(refused.err())
        .startsWith("panopticon status: --maintenance: 1 problem\n")
        .contains(":1:15: error: maintenance needs 'to' [PAN-005]\n");
  }
}
