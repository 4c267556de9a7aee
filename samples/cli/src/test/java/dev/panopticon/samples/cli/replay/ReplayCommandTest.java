package dev.panopticon.samples.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.prometheus.internal.alerting.NotificationCount;
import dev.panopticon.rules.RuleFiles;
import dev.panopticon.samples.cli.CommandRun;
import dev.panopticon.samples.cli.RangeServer;
import dev.panopticon.samples.options.CheckSetting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReplayCommandTest {
  private static final String PAIR = "src/test/resources/pair.yaml";
  private static final String FROM = "2026-01-01T11:00:00Z";
  private static final String TO = "2026-01-01T13:00:00Z";
  private static final String REFUSING = "http://127.0.0.1:1";

  @Test
  void replay_aSpanWithTrouble_sharesIncidentsAndTransitions() throws IOException {
    assertThat(remembered("--from", FROM, "--to", TO, "--transitions"))
        .isEqualTo(
            new CommandRun(
                0,
                """
                pair from 2026-01-01T11:00:00Z to 2026-01-01T13:00:00Z, snapshots: 121, time: 2h

                ALERTS and GRAFANA_ALERTS have none of your own alerts in this period, so nothing was compared.

                Incidents:
                  2026-01-01T12:00:00Z  10m  critical  The check "It answers" of Web fails on b (0 instead of 1). This affects shop.
                    panopticon status src/test/resources/pair.yaml --prometheus URL --at 2026-01-01T12:00:00Z
                To keep one as a rule test: panopticon replay src/test/resources/pair.yaml --prometheus URL --save-test MOMENT

                The pager would have got 1 page and 0 warnings:
                  web-critical/answers: 1 page and 0 warnings; it has no parameter, so change its 'healthy' or 'for'
                A watch also sees shorter faults. To count them, add --step 15s.

                The worst rating in each 2m (. healthy, - warning, ? unknown, # critical):
                  web-critical  ..............................#####.........................
                  shop          ..............................#####.........................

                Time in each rating:
                  cluster: healthy 91.66 %, critical 8.34 %, 1 incident of 10m
                  web-critical: healthy 91.66 %, critical 8.34 %, 1 incident of 10m
                  shop: healthy 91.66 %, critical 8.34 %, 1 incident of 10m

                2026-01-01T12:00:00Z pair: web-critical/answers is critical, was healthy: 1 of 2 healthy, 2 needed (b: 0, needs value == 1)
                2026-01-01T12:00:00Z pair: web-critical is critical, was healthy: answers is critical: 1 of 2 healthy, 2 needed (b: 0, needs value == 1)
                2026-01-01T12:00:00Z pair: shop is critical, was healthy: web-critical is critical (hard)
                2026-01-01T12:00:00Z pair is critical, was healthy: web-critical is critical: answers is critical: 1 of 2 healthy, 2 needed (b: 0, needs value == 1)
                2026-01-01T12:10:00Z pair: web-critical/answers is healthy, was critical: 2 of 2 healthy, one more loss is critical
                2026-01-01T12:10:00Z pair: web-critical is healthy, was critical
                2026-01-01T12:10:00Z pair: shop is healthy, was critical
                2026-01-01T12:10:00Z pair is healthy, was critical
                """,
                ""));
  }

  @Test
  void replay_inAPipe_listsTheTransitionsUnlessToldNotTo() throws IOException {
    String outage = "2026-01-01T12:00:00Z pair is critical, was healthy";

    assertThat(remembered("--from", FROM, "--to", TO).out()).contains(outage);
    assertThat(remembered("--from", FROM, "--to", TO, "--transitions=false").out())
        .doesNotContain(outage);
  }

  @Test
  void replay_ofALongPeriod_saysWhatItCanMiss_unlessEveryStepIsRated() throws IOException {
    String from = "--from=2026-01-01T09:00:00Z";
    String quick = remembered(from, "--to", TO, "--step=15s").out();
    String full = remembered(from, "--to", TO, "--step=15s", "--every-step").out();

    assertThat(quick).contains("1 page", "add --every-step");
    assertThat(quick.replaceAll("(?s)This replay rated.*--every-step\\.\n", "")).isEqualTo(full);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --save-test=2026-01-01T11:30:00Z         | this replay has no incident of a component at 2026-01-01T11:30:00Z
          --save-test=12:00                        | --save-test must be a time such as
          --save-test=shop                         | missing required option: '--from=MOMENT'
          --save-test=shops --from=1h              | there is no component 'shops'
          --save-test=shop --from=7h               | a test can cover at most 6 hours
          --save-test=shop --from=1h --format=json | --save-test always writes YAML
          --save-test=3h --from=1h                 | --from must not be after --save-test
          --save-test=3h --from=1h --to=30m        | --save-test must be within the replayed period
          --from=2026-01-03                        | --from must not be in the future
          --save-test=2026-01-03T00:00:00Z         | --save-test must not be in the future
          """)
  void saveTest_wrongArguments_toldWhy(String arguments, String message) throws IOException {
    CommandRun ran = remembered(arguments.split(" ", -1));

    assertThat(ran.exitCode()).isEqualTo(64);
    assertThat(ran.err()).contains(message);
  }

  @Test
  void replay_inAPipe_hasALineForEachHealthyComponent() throws IOException {
    assertThat(remembered("--from", "3h", "--to", "2h", "--step", "1h").out())
        .endsWith("  web-critical: healthy 100 %\n  shop: healthy 100 %\n");
  }

  @Test
  void replay_withoutTrouble_sharesAlone() throws IOException {
    assertThat(
            remembered("--from", "3h", "--to", "2h", "--step", "1h", "--transitions=false").out())
        .isEqualTo(
            """
            pair from 2026-01-02T00:04:05.678Z to 2026-01-02T01:04:05.678Z, snapshots: 2, time: 1h

            ALERTS and GRAFANA_ALERTS have none of your own alerts in this period, so nothing was compared.

            The pager would have got 0 pages and 0 warnings.
            A watch also sees shorter faults. To count them, add --step 15s.

            Time in each rating:
              cluster: healthy 100 %
              always healthy: web-critical, shop
            """);
  }

  @ParameterizedTest
  @CsvSource({"web_build_info, 0", "unavailable, 1"})
  void replay_lookupOfChanges_warnsOnceIfItFails(String metric, int warnings, @TempDir Path folder)
      throws IOException {
    String rules =
        Files.readString(Path.of(PAIR))
            .replace("voters: nodes", "voters: nodes\n    changes: { version: " + metric + " }");
    String file = Files.writeString(folder.resolve("pair.yaml"), rules).toString();

    try (RangeServer server = RangeServer.start()) {
      CommandRun ran =
          CommandRun.panopticon(
              "replay", file, "--prometheus", server.url(), "--from", FROM, "--to", TO);

      assertThat(ran.exitCode()).as(ran.err()).isZero();
      assertThat(ran.out()).contains("critical 8.34 %, 1 incident of 10m");
      assertThat(ran.err().lines())
          .hasSize(warnings)
          .allSatisfy(line ->
              assertThat(line)
                  .startsWith("panopticon replay: some earlier samples could not be read (")
                  .contains("HTTP 503")
                  .endsWith("use a longer --deadline"));
    }
  }

  @Test
  void pager_namesTheParametersOfAPack(@TempDir Path folder) throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("shop.yaml"),
            "panopticon: 1\ncluster: shop\ninclude: [{ file: 'classpath:http-service.yaml', as: web, with: { http_job: web, http_instances: 1, http_errors_warning: 0.2 } }]\n");

    String text =
        ReplayedPager.text(
            List.of(new NotificationCount.Row("web/requests", 2, 1)),
            CheckSetting.of(RuleFiles.explain(file, Map.of())),
            Duration.ofSeconds(15));

    assertThat(text)
        .contains("web/requests: 2 pages and 1 warning; set by ", "http_errors_warning: 0.2")
        .doesNotContain("--step");
  }

  @Test
  void replay_json_oneDocument() throws IOException {
    CommandRun ran = remembered("--from", FROM, "--to", TO, "--format", "json");
    assertThat(ran.exitCode()).isZero();
    assertThat(ran.out())
        .startsWith(
            """
            {
              "schema" : 1,
              "cluster" : "pair",
              "from" : "2026-01-01T11:00:00Z",
              "to" : "2026-01-01T13:00:00Z",
              "snapshots" : 121,
              "unseenMillis" : 0,
              "subjects" : [ {
                "subject" : "cluster",
                "shares" : {
                  "healthy" : 0.9166666666666666,
                  "warning" : 0.0,
                  "unknown" : 0.0,
                  "critical" : 0.08333333333333333
                },
                "incidents" : [ {
                  "from" : "2026-01-01T12:00:00Z",
                  "to" : "2026-01-01T12:10:00Z",
                  "unseenMillis" : 0,
                  "worst" : "critical",
                  "isOver" : true,
                  "cause" : "web-critical"
                } ]
              }, {
                "subject" : "web-critical",
            """)
        .endsWith(
            """
              }, {
                "at" : "2026-01-01T12:10:00Z",
                "subject" : "cluster",
                "before" : "critical",
                "rating" : "healthy",
                "reasons" : [ ]
              } ]
            }
            """);
  }

  @Test
  void replay_serverThatRefuses_3AndAdvice() {
    CommandRun ran = replay("--prometheus", REFUSING, "--from", "10m");
    assertThat(ran.exitCode()).isEqualTo(3);
    assertThat(ran.out()).contains("\n  cluster: unknown 100 %, 1 incident of 10m\n");
    assertThat(ran.err())
        .isEqualTo(
            "panopticon replay: no query was answered (cannot connect to 127.0.0.1:1: connection"
                + " refused): check the address http://127.0.0.1:1, or use a longer --deadline\n");
  }

  @Test
  void replay_noServer_toldWhatThereIs() {
    assertThat(replay("--from", "10m"))
        .isEqualTo(usage("no server is given\n  Add --prometheus URL or --client FILE."));
  }

  @Test
  void replay_twoWays_refused() {
    assertThat(replay("--prometheus", REFUSING, "--client", "x.yaml", "--from", "10m"))
        .isEqualTo(usage("--prometheus and --client cannot be combined\n  Use only one of them."));
  }

  @Test
  void replay_exporters_refused(@TempDir Path folder) throws IOException {
    Path client =
        Files.writeString(
            folder.resolve("client.yaml"),
            "scrape_configs: [{ job_name: a, static_configs: [{ targets: ['127.0.0.1:1'] }] }]\n");
    assertThat(replay("--client", client.toString(), "--from", "10m"))
        .isEqualTo(
            usage(
                "--client: the file names exporters, which have no history\n"
                    + "  Name servers in it, or use --prometheus."));
  }

  @Test
  void replay_noBeginning_toldSo() {
    assertThat(replay("--prometheus", REFUSING))
        .isEqualTo(usage("missing required option: '--from=MOMENT'"));
  }

  @Test
  void replay_endBeforeBeginning_refused() {
    assertThat(replay("--prometheus", REFUSING, "--from", "2026-01-02", "--to", "1d"))
        .isEqualTo(
            usage(
                "--from must not be after --to, was 2026-01-02T00:00:00Z and"
                    + " 2026-01-01T03:04:05.678Z\n  For example: --from 2h --to 1h"));
  }

  @Test
  void replay_moreStepsThanAnybodyWaitsFor_refused() {
    assertThat(replay("--prometheus", REFUSING, "--from", "10000d", "--step", "1s"))
        .isEqualTo(
            usage(
                "864,000,000 steps are too many, at most 1,000,000 are possible\n"
                    + "  Use a shorter period, or a longer --step."));
  }

  @ParameterizedTest
  @CsvSource({
    "yesterday",
    "2026-13-01",
    "2026-01-01T12:00:00",
    "-999999999-01-01",
    "+1000000001-01-01",
    "5x",
    "30m1h",
    "1000000d",
    "''"
  })
  void replay_momentThatIsNone_toldHow(String moment) {
    assertThat(replay("--prometheus", REFUSING, "--from=" + moment))
        .isEqualTo(
            usage(
                "invalid value for option '--from': must be a time such as 2026-11-24T07:00:00Z or"
                    + " 2026-11-24, an age such as 30m, 2h or 7d, or now, was '"
                    + moment
                    + "'"));
  }

  @ParameterizedTest
  @CsvSource({
    "2026-01-01T12:00:00Z, 2026-01-01T12:00:00Z",
    "2026-01-01T12:00+01:00, 2026-01-01T11:00:00Z",
    "2026-01-01, 2026-01-01T00:00:00Z",
    "90s, 2026-01-02T03:02:35.678Z",
    "30m, 2026-01-02T02:34:05.678Z",
    "2h, 2026-01-02T01:04:05.678Z",
    "7d, 2025-12-26T03:04:05.678Z",
    "0s, 2026-01-02T03:04:05.678Z",
    "007m, 2026-01-02T02:57:05.678Z",
    "1h30m, 2026-01-02T01:34:05.678Z",
    "1w, 2025-12-26T03:04:05.678Z",
    "1y, 2025-01-02T03:04:05.678Z",
    "now, 2026-01-02T03:04:05.678Z",
  })
  void replay_moment_isThatInstant(String moment, String instant) {
    assertThat(
            replay("--prometheus", REFUSING, "--from", moment, "--to", moment, "--step", "24h")
                .out())
        .startsWith("pair from %s to %s,".formatted(instant, instant));
  }

  private static CommandRun remembered(String... args) throws IOException {
    try (RangeServer server = RangeServer.start()) {
      CommandRun ran =
          replay(
              Stream.concat(Stream.of("--prometheus", server.url()), Arrays.stream(args))
                  .toArray(String[]::new));
      return new CommandRun(ran.exitCode(), ran.out().replace(server.url(), "URL"), ran.err());
    }
  }

  private static CommandRun replay(String... args) {
    return CommandRun.panopticon(
        Stream.concat(Stream.of("replay", PAIR), Arrays.stream(args)).toArray(String[]::new));
  }

  private static CommandRun usage(String problem) {
    return new CommandRun(
        64, "", "panopticon replay: %s\n  See 'panopticon replay --help'.\n".formatted(problem));
  }
}
