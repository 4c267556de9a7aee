package dev.panopticon.samples.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TestCommandTest {
  private static final String RESOURCES = "src/test/resources/";
  private static final String GOOD = RESOURCES + "tests";
  private static final String FAILING = RESOURCES + "trouble/failing.yaml";
  private static final String WRONG = RESOURCES + "trouble/wrong.yaml";

  @TempDir private Path folder;

  @ParameterizedTest
  @ValueSource(strings = {GOOD, GOOD + "/pair-tests.yaml", RESOURCES + "pair.yaml"})
  void test_allPass_counted(String path) {
    assertThat(CommandRun.panopticon("test", path))
        .isEqualTo(new CommandRun(0, "2 tests: 2 passed, 0 failed, 0 wrong\n", ""));
  }

  @Test
  void test_oneFails_expectedAndActualAndWhy() {
    assertThat(CommandRun.panopticon("test", FAILING, GOOD))
        .isEqualTo(
            new CommandRun(
                1,
                """
                failed: one is \\u001b[2Jdown (src/test/resources/trouble/failing.yaml:5:4)
                  web-critical/answers: expected warning, was critical
                    1 of 2 healthy, 2 needed (a: 0, needs value == 1)
                3 tests: 2 passed, 1 failed, 0 wrong
                """,
                ""));
  }

  @Test
  void test_oneIsWrong_65AndWhere() {
    CommandRun ran = CommandRun.panopticon("test", WRONG, FAILING);
    assertThat(ran.exitCode()).isEqualTo(65);
    assertThat(ran.out())
        .startsWith(
            """
            wrong: one is down (src/test/resources/trouble/wrong.yaml:5:3)
              src/test/resources/trouble/wrong.yaml:6:12: error: no sample matches 'web_upp'; did you mean 'web_up'? [PAN-072]
                6 |     set: { web_upp: 0 }
                  |            ^^^^^^^
            """)
        .endsWith("2 tests: 0 passed, 1 failed, 1 wrong\n");
  }

  @Test
  void test_forAnEarlierPack_outdatedWithAdvice() throws IOException {
    Files.writeString(
        folder.resolve("edge.yaml"),
        """
        panopticon: 1
        cluster: edge
        where: { env: prod }
        parameters: { traefik_job: proxy, traefik_servers: 1 }
        components:
          proxy: { extends: ['classpath:traefik.yaml', 'classpath:traefik-trends.yaml'] }
        """);
    Path tests =
        Files.writeString(
            folder.resolve("tests.yaml"),
            """
            panopticon-tests: 1
            rules: edge.yaml
            answer:
              'sum by (router) (rate(traefik_router_requests_total{job="proxy"}[5m]))': 'a{router="r"} 9'
              'sum by (router) (rate(traefik_router_requests_total{job="proxy",code=~"5..",env="prod"}[5m]))': 'b{router="r"} 9'
            tests:
              one: { expect: { proxy/routers: critical } }
              two: { expect: { proxy/routers/r: critical } }
            """);

    assertThat(CommandRun.panopticon("test", tests.toString()))
        .isEqualTo(
            new CommandRun(
                0,
                """
                outdated: one (%1$s:7:3)
                  proxy/routers no longer queries what is given at %1$s:4:4: write traffic: { proxy: 20 a second }
                  proxy/lost-routes has no data in this test: answer proxy/lost-routes/missing, proxy/lost-routes/routed, proxy/lost-routes/earlier
                  proxy/lost-services has no data in this test: answer proxy/lost-services/known, proxy/lost-services/routed, proxy/lost-services/steady, proxy/lost-services/unrouted, proxy/lost-services/usual
                outdated: two (%1$s:8:3)
                2 tests: 0 passed, 0 failed, 0 wrong, 2 outdated; 2 expectations skipped (--strict fails on these tests)
                """
                    .formatted(tests),
                ""));
    assertThat(
            CommandRun.panopticon("test", folder.resolve("tests.yaml").toString(), "--strict")
                .exitCode())
        .isEqualTo(1);
  }

  @Test
  void test_coverage_gapsListed() {
    assertThat(CommandRun.panopticon("test", GOOD, "--coverage").out())
        .isEqualTo(
            """
            2 tests: 2 passed, 0 failed, 0 wrong
            src/test/resources/pair.yaml: tests reach 1 of 1 checks, 2 of 2 rungs, 1 of 2 bands, 1 of 1 edges
              not reached: band web-critical/answers else
            """);
  }

  @Test
  void test_mutate_survivorsListed() {
    CommandRun ran = CommandRun.panopticon("test", GOOD, "--mutate");
    assertThat(ran.exitCode()).isZero();
    assertThat(ran.out())
        .isEqualTo(
            """
            2 tests: 2 passed, 0 failed, 0 wrong
            7 mistakes, 7 noticed
            """);
  }

  @ParameterizedTest
  @CsvSource({"0%, 0", "37.5%, 0", "37.6%, 1", "100 %, 1"})
  void test_minKilled_failsBelowIt(String share, int exitCode) {
    CommandRun ran =
        CommandRun.panopticon(
            "test", RESOURCES + "killed/game-tests.yaml", "--mutate", "--min-killed", share);

    assertThat(ran.exitCode()).isEqualTo(exitCode);
    assertThat(ran.out()).contains("8 mistakes, 3 noticed\n");
    assertThat(ran.out().contains("too few noticed: ")).isEqualTo(exitCode == 1);
  }

  @Test
  void test_tooFewKilled_toldHowManyAreNeeded() {
    assertThat(
            CommandRun.panopticon(
                    "test", RESOURCES + "killed/game-tests.yaml", "--mutate", "--min-killed=90%")
                .out())
        .endsWith("too few noticed: --min-killed 90% needs 8\n");
  }

  @ParameterizedTest
  @ValueSource(strings = {"90", "0.9", "101%", "-1%", "", "most"})
  void test_minKilledThatIsNoShare_usage(String share) {
    assertThat(CommandRun.panopticon("test", GOOD, "--mutate", "--min-killed", share))
        .isEqualTo(
            new CommandRun(
                64,
                "",
                "panopticon test: --min-killed must be a percentage from 0% to 100%, like 90%; was '"
                    + share
                    + "'\n  See 'panopticon test --help'.\n"));
  }

  @Test
  void test_run_onlyTheTestOfThatName() {
    assertThat(CommandRun.panopticon("test", WRONG, GOOD, "--run", "one is down").out())
        .contains("1 wrong")
        .doesNotContain("3 tests");
    assertThat(CommandRun.panopticon("test", GOOD, "--run", "none"))
        .matches(ran -> ran.exitCode() == 64 && ran.err().contains("no test is named 'none'"));
  }

  @Test
  void test_mistakesInFunctions_countOnlyOnRequest() throws IOException {
    Files.writeString(
        folder.resolve("mail.yaml"),
        """
        panopticon: 1
        cluster: post
        components:
          mailer:
            by: whole-cluster
            checks:
              bounces: { query: 'sum(increase(bounces_total[10m]))', healthy: value > 0 }
        """);
    String tests =
        Files.writeString(
                folder.resolve("tests.yaml"),
                """
                panopticon-tests: 1
                rules: mail.yaml
                tests:
                  some: { series: { 'bounces_total{a="b"}': 0+0.05x30 }, expect: { mailer: healthy } }
                  none: { series: { 'bounces_total{a="b"}': 0x30 }, expect: { mailer: critical } }
                """)
            .toString();

    CommandRun listed = CommandRun.panopticon("test", tests, "--mutate", "--min-killed=100%");
    CommandRun counted =
        CommandRun.panopticon("test", tests, "--mutate", "--min-killed=100%", "--count-functions");

    assertThat(listed.out()).contains("3 more in functions", "'delta' instead of 'increase'");
    assertThat(listed.exitCode()).as(listed.out()).isZero();
    assertThat(counted.out()).contains("'delta' instead of 'increase'", "too few noticed");
    assertThat(counted.exitCode()).isOne();
  }

  @Test
  void test_minKilledWithoutMutate_usage() {
    assertThat(CommandRun.panopticon("test", GOOD, "--min-killed", "90%").err())
        .startsWith("panopticon test: --min-killed needs --mutate\n");
  }

  @Test
  void test_junitXml_written() throws IOException {
    Path xml = folder.resolve("results.xml");
    assertThat(CommandRun.panopticon("test", FAILING, "--junit-xml", xml.toString()).exitCode())
        .isOne();
    assertThat(Files.readString(xml))
        .contains("<testsuite name=\"src/test/resources/trouble/failing.yaml\" tests=\"1\"")
        .contains("<failure message=\"web-critical/answers: expected warning, was critical\"");
  }

  /** Without the file a build server shows the results of the build before. */
  @Test
  void test_junitXmlOfTestsThatCannotBeLoaded_writtenWithTheReason() throws IOException {
    Path xml = folder.resolve("results.xml");
    assertThat(
            CommandRun.panopticon("test", "nowhere.yaml", "--junit-xml", xml.toString()).exitCode())
        .isEqualTo(65);
    assertThat(Files.readString(xml))
        .contains("<testsuite name=\"nowhere.yaml\" tests=\"1\" failures=\"0\" errors=\"1\"")
        .contains("nowhere.yaml: error: there is no file nowhere.yaml [PAN-002]</error>");
  }

  @Test
  void test_junitXmlThatCannotBeWritten_usage() {
    CommandRun ran =
        CommandRun.panopticon("test", GOOD, "--junit-xml", folder + "/none/results.xml");
    assertThat(ran.exitCode()).isEqualTo(64);
    assertThat(ran.err())
        .contains("none/results.xml' cannot be written\n  Its folder does not exist.\n");
  }

  @Test
  void test_noPath_usage() {
    assertThat(CommandRun.panopticon("test").exitCode()).isEqualTo(64);
    assertThat(CommandRun.panopticon("test", "").exitCode()).isEqualTo(64);
  }

  @Test
  void test_pathThatDoesNotExist_65() {
    assertThat(CommandRun.panopticon("test", "nowhere.yaml"))
        .isEqualTo(
            new CommandRun(
                65,
                "",
                "panopticon test: the tests cannot be run\n"
                    + "nowhere.yaml: error: there is no file nowhere.yaml [PAN-002]\n"));
  }

  @Test
  void test_help_fitsTheScreen() {
    assertThat(CommandRun.panopticon("test", "--help").out().lines())
        .contains("Usage: panopticon test RULES-OR-TESTS... [--coverage] [--mutate] [--root DIR]")
        .allMatch(line -> line.length() <= 80);
  }
}
