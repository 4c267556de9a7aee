package dev.panopticon.rules.trial;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MutationRunnerTest {
  @TempDir private Path path;

  private List<String> survivors(String tests) {
    return survivors(TestFolder.RULES, tests);
  }

  private List<String> survivors(String rules, String tests) {
    return new TestFolder(path)
        .load(rules, tests).mutants().stream()
            .filter(Mutant::isSurvivor)
            .map(mutant -> mutant.toString().replace(path + "/", ""))
            .toList();
  }

  @Test
  void mutants_healthyAlone_survivorsWithPlaceAndChange() {
    assertThat(survivors("it: { expect: { cluster: healthy } }"))
        .containsExactly(
            "cluster.yaml:6:26: parameters/least: '1' instead of '2'",
            "cluster.yaml:3:9: cluster/voters: '1' instead of '2'",
            "cluster.yaml:11:22: host/peers/valid: '<' instead of '<='",
            "cluster.yaml:11:25: host/peers/valid: '8' instead of '9'",
            "cluster.yaml:11:25: host/peers/valid: '10' instead of '9'",
            "cluster.yaml:13:24: host/peers/warning: '>' instead of '>='",
            "cluster.yaml:13:27: host/peers/warning: '0' instead of '1'",
            "cluster.yaml:13:27: host/peers/warning: '2' instead of '1'",
            "cluster.yaml:20:18: web/answers/combine: 'quorum' instead of 'worst'",
            "cluster.yaml:15:25: web/depends-on/host: 'soft' instead of 'warn'",
            "cluster.yaml:15:25: web/depends-on/host: 'hard' instead of 'warn'");
  }

  @Test
  void mutants_impactInALongerWord_areTheSame() {
    String rules = TestFolder.RULES.replace("host: warn", "host: warning");

    assertThat(survivors(rules, "it: { expect: { cluster: healthy } }"))
        .contains(
            "cluster.yaml:15:25: web/depends-on/host: 'soft' instead of 'warning'",
            "cluster.yaml:15:25: web/depends-on/host: 'hard' instead of 'warning'");
  }

  @Test
  void mutants_testsAtEachEdge_noneSurvives() {
    assertThat(
            survivors(
                """
                one: { set: { peers: 1 }, expect: { host: warning, web: warning } }
                none: { set: { peers: 0 }, expect: { host: critical, web: warning } }
                most: { set: { peers: 9 }, expect: { host: healthy } }
                more: { set: { 'peers{instance="a:1"}': 10 }, expect: { host/peers/a: silent } }
                web: { set: { web_up: 0 }, expect: { web: critical } }
                mute: { remove: 'web_up{instance="a:2"}', expect: { web: unknown } }
                fine: { expect: { cluster: healthy } }
                """))
        .isEmpty();
  }

  @Test
  void mutants_holdTimesThatNoTestShows_survive() {
    assertThat(holdTimes("it: { set: { web_up: 0 }, expect: { web: critical } }"))
        .containsExactly(
            "cluster.yaml:23:14: web/answers/for: '1m48s' instead of '2m'",
            "cluster.yaml:23:14: web/answers/for: '2m12s' instead of '2m'",
            "cluster.yaml:24:22: web/answers/recover-for: '9s' instead of '10s'",
            "cluster.yaml:24:22: web/answers/recover-for: '11s' instead of '10s'");
  }

  @Test
  void mutants_stepsAtTheEdgesOfHoldTimes_noneSurvives() {
    assertThat(
            holdTimes(
                """
                it:
                  steps:
                    - { at: 1m, set: { web_up: 0 } }
                    - { at: 2m59s, expect: { web: healthy } }
                    - { at: 3m, expect: { web: critical } }
                    - { at: 4m, set: { web_up: 1 } }
                    - { at: 4m9s, expect: { web: critical } }
                    - { at: 4m10s, expect: { web: healthy } }
                """))
        .isEmpty();
  }

  /** The host's own hold time changes nothing, as its only check has another. */
  private List<String> holdTimes(String tests) {
    String rules =
        TestFolder.held("for: 2m", "recover-for: 10s")
            .replace("  host:\n", "  host:\n    for: 1h\n");
    rules = rules.replace("        query: peers\n", "        query: peers\n        for: 0\n");
    return survivors(rules, tests).stream().filter(one -> one.contains("for:")).toList();
  }

  @Test
  void mutants_maxAgeThatNoTestShows_survives() {
    assertThat(maxAge("it: { set: { web_up: 0 }, expect: { web: critical } }"))
        .containsExactly("cluster.yaml:19:18: web/answers/max-age: 'no limit' instead of '5m'");
  }

  @Test
  void mutants_oldSampleThatMustNotCount_noticesThatMaxAgeIsGone() {
    assertThat(
            maxAge(
                """
                it:
                  samples: |
                    web_up{instance="a:2"} 1 1767225600000
                    web_up{instance="b:2"} 1 1767225000000
                  expect: { web/answers/a: healthy, web/answers/b: silent }
                """))
        .isEmpty();
  }

  private List<String> maxAge(String tests) {
    String rules =
        TestFolder.RULES.replace(
            "        query: web_up\n", "        query: web_up\n        max-age: 5m\n");
    return survivors(rules, tests).stream().filter(one -> one.contains("max-age")).toList();
  }

  /** Three servers, whose two healthy ones no test shows: each mistake survives. */
  private static final String THREE =
      """
      panopticon: 1
      cluster: three
      voters: 3
      components:
        web:
          checks:
            answers:
              query: web_up{job="web"}
      """;

  private List<String> mutants(String... keys) {
    String all = String.join("\n", keys);
    String healthy = all.contains("healthy: value") ? "" : "\nhealthy: value == 1";
    return survivorsOf(THREE + (all + healthy).indent(8));
  }

  private List<String> survivorsOf(String rules) {
    TestFolder folder = new TestFolder(path);
    folder.write("cluster.yaml", rules);
    folder.write(
        "tests.yaml",
        """
        panopticon-tests: 1
        rules: cluster.yaml
        samples: |
          web_up{job="web",instance="a:2"} 1
          web_up{job="web",instance="b:2"} 1
          web_up{job="web",instance="c:2"} 1
          up{job="web",instance="a:2"} 1
          up{job="web",instance="b:2"} 1
          up{job="web",instance="c:2"} 1
        tests:
          it: { expect: { cluster: healthy } }
        """);
    return RuleTests.load(path.resolve("tests.yaml")).mutants().stream()
        .filter(Mutant::isSurvivor)
        .filter(mutant -> !mutant.path().equals("cluster/voters")) // no instance vanishes
        .map(mutant -> "%s: %s -> %s".formatted(mutant.path(), mutant.before(), mutant.after()))
        .toList();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          combine: best | web/answers/combine: best -> quorum
          combine: worst | web/answers/combine: worst -> quorum
          combine: quorum | web/answers/combine: quorum -> best, web/answers/combine: quorum -> worst
          combine: majority | web/answers/combine/healthy: majority -> any, web/answers/combine/healthy: majority -> all
          combine: { warning: any } | web/answers/combine/warning: any -> majority
          combine: { warning: 2 } | web/answers/combine/warning: 2 -> 1, web/answers/combine/warning: 2 -> 3
          combine: 50% | web/answers/combine/healthy: 50% -> 1, web/answers/combine/healthy: 50% -> 3
          combine: 90% | web/answers/combine/healthy: 90% -> 2
          silent: unknown | web/answers/silent: unknown -> critical
          at-most: warning | web/answers/at-most: warning -> no limit
          else: warning | web/answers/else: warning -> critical
          fold: max | web/answers/fold: max -> min
          """)
  void mutants_wordThatNoTestShows_survives(String key, String survivors) {
    assertThat(String.join(", ", mutants(key))).isEqualTo(survivors);
  }

  /** The second line is what a mistake would be in. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "voters: 1|combine: majority",
        "at-most: warning|combine: { warning: any }",
        "at-most: warning|else: critical",
        "healthy: value == 0|fold: sum",
      })
  void mutants_wordThatMeansTheSame_areNone(String keys) {
    assertThat(mutants(keys.split("[|]"))).noneMatch(one -> one.contains(keys.split("[|:]")[2]));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          up{job="web"}                | job="web" -> any job
          web_up{job="web"}            |
          web_up{zone!="b",job=~"w.*"} | zone!="b" -> any zone
          """)
  void mutants_matcher_isDroppedWhereOtherSeriesMayHaveTheMetric(String query, String survivor) {
    String rules = THREE.replace("web_up{job=\"web\"}", query) + "healthy: value == 1".indent(8);

    assertThat(survivorsOf(rules))
        .filteredOn(one -> one.contains("query"))
        .isEqualTo(survivor == null ? List.of() : List.of("web/answers/query: " + survivor));
  }

  @Test
  void mutants_otherJobAmongTheSamples_noticesThatTheJobIsGone() {
    TestFolder folder = new TestFolder(path);
    folder.write("cluster.yaml", THREE.replace("web_up{", "up{") + "healthy: value == 1".indent(8));
    folder.write(
        "tests.yaml",
        """
        panopticon-tests: 1
        rules: cluster.yaml
        samples: |
          up{job="web",instance="a:2"} 1
          up{job="web",instance="b:2"} 1
          up{job="web",instance="c:2"} 1
          up{job="db",instance="a:3"} 0
        tests:
          it: { expect: { cluster: healthy } }
        """);

    assertThat(RuleTests.load(path.resolve("tests.yaml")).mutants())
        .filteredOn(mutant -> mutant.path().endsWith("query"))
        .singleElement()
        .matches(mutant -> !mutant.isSurvivor());
  }

  /** Each component has a test of its own, and all are healthy in one more. */
  private int runs(int components) {
    StringBuilder rules =
        new StringBuilder("panopticon: 1\ncluster: many\nvoters: 1\ncomponents:\n");
    StringBuilder tests =
        new StringBuilder("panopticon-tests: 1\nrules: cluster.yaml\nsamples: |\n");
    for (int i = 0; i < components; i++) {
      rules.append(
          "  c-%1$d: { checks: { load: { query: m_%1$d, healthy: value < 9, warning: value < 20 } } }\n"
              .formatted(i));
      tests.append("  m_%d{instance=\"a\"} 1\n".formatted(i));
    }
    tests.append("tests:\n  fine: { expect: { cluster: healthy } }\n");
    for (int i = 0; i < components; i++) {
      tests.append(
          "  t-%1$d: { set: { m_%1$d: 9 }, expect: { cluster: warning }, root-causes: [c-%1$d] }\n"
              .formatted(i));
    }
    TestFolder folder = new TestFolder(path);
    folder.write("cluster.yaml", rules.toString());
    folder.write("tests.yaml", tests.toString());
    List<MutationRunner> runners =
        MutationRunner.runnersOf(RuleTests.load(path.resolve("tests.yaml")).tests());
    assertThat(runners.get(0).mutants(tried -> {})).hasSize(6 * components + 1);
    return runners.get(0).runs();
  }

  @Test
  void mutants_ofTwiceTheRulesAndTests_runTwiceTheTests() {
    assertThat(runs(20)).isEqualTo(2 * runs(10)).isLessThan(6 * 20 * 2);
  }

  @Test
  void mutants_testThatFails_isNotAsked() {
    assertThat(new TestFolder(path).load("it: { expect: { cluster: warning } }").mutants())
        .isEmpty();
  }

  @Test
  void mutants_impactThatCanNeverDiffer_isNone() {
    TestFolder folder = new TestFolder(path);
    folder.load("it: { expect: { cluster: healthy } }");
    folder.write(
        "cluster.yaml",
        TestFolder.RULES
            + """
              shop:
                depends-on: { lane: hard }
              lane:
                depends-on: { host: warn }
            """);
    assertThat(RuleTests.load(path.resolve("tests.yaml")).mutants())
        .extracting(Mutant::path)
        .contains("lane/depends-on/host")
        .doesNotContain("shop/depends-on/lane");
  }
}
