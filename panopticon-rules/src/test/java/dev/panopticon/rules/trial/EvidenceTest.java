package dev.panopticon.rules.trial;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests, coverage and mutants of rules with symptoms, exporters and guessed dependencies. */
class EvidenceTest {
  private static final String RULES =
      """
      panopticon: 1
      cluster: pair
      voters: 2
      together: 1m
      components:
        store:
          depends-on: { web: none }
          checks:
            up: { query: peers, healthy: value == 2, exporter: scrape }
        web:
          depends-on: { store: maybe }
          checks:
            answers: { query: web_up, symptom: true, idle: value < 0, healthy: value == 1,
              recover-for: 30s }
      """;

  @TempDir private Path path;

  private RuleTests load(String tests) {
    return new TestFolder(path).load(RULES, tests);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "service: { cluster: working, web: working, store: not-measured } |",
        "set: { web_up: 0 }, service: { web: failing } |",
        "set: { web_up: -1 }, expect: { web/answers/a: idle, web/answers/b: healthy } |",
        "set: { peers: 0 }, expect: { store: unknown }, recovering: [] |",
        "expect: { web/answers/a: idle } | web/answers/a: expected idle, was healthy",
        "recovering: store | recovering: expected store, was none",
        "set: { web_up: -1 }, service: { web: working } | web/answers is healthy, but sees no traffic",
        "service: { store: working } | service of store: expected working, was not-measured",
        "service: { wep: working } | there is no component 'wep'",
        "service: { web: healthy } | a service must be one of working, degraded, failing, not-measured",
        "expect: { web: idle } | a rating must be one of healthy, warning, unknown, critical, was"
      })
  void run_expectation_passesOrSaysWhyNot(String test, String failure) {
    TestResult result = load("it: { " + test + " }").run().get(0);

    assertThat(result.isPassed()).as(result.details()).isEqualTo(failure == null);
    assertThat(result.details()).contains(failure == null ? "" : failure);
  }

  @Test
  void run_steps_seeTimeAndAftermath() {
    load(
            """
            aftermath:
              steps:
                - { at: 10s, set: { peers: 0, web_up: 0 }, root-causes: [store], recovering: [] }
                - { at: 20s, set: { peers: 2 }, root-causes: [store], recovering: [store] }
                - { at: 5m, root-causes: [web], recovering: [] }
            an old fault:
              steps:
                - { at: 10s, set: { peers: 0, web_up: -1 }, root-causes: [store] }
                - { at: 3m, set: { web_up: 0 }, root-causes: [web, store] }
            """)
        .stream()
        .forEach(RuleTest::verify);
  }

  @Test
  void coverage_idleIsAGoal_butNoEdgeThatPassesNothing() {
    assertThat(load("it: { expect: { web: healthy } }").coverage().text())
        .contains("0 of 0 edges", "not reached: band web/answers idle");
    assertThat(load("it: { set: { web_up: -1 }, expect: { web: healthy } }").coverage().text())
        .doesNotContain("idle")
        .contains("not reached: band web/answers else");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "expect: { cluster: healthy } | ''",
        "set: { web_up: -1 }, expect: { web/answers/a: idle } | idle",
        "set: { web_up: 0 }, service: { web: failing } | symptom",
        "set: { web_up: 0, peers: 0 }, root-causes: [store] | symptom",
        "service: { cluster: working } | idle symptom",
        "set: { peers: 0 }, expect: { store/up: unknown } | idle symptom"
      })
  void mutants_withoutIdleOrSymptom_areNoticedByTestsThatDependOnThem(String test, String noticed) {
    List<Mutant> mutants =
        load("it: { " + test + " }").mutants().stream()
            .filter(mutant -> mutant.path().matches(".*/(idle|symptom)"))
            .toList();

    assertThat(mutants)
        .extracting(Mutant::path)
        .containsExactly("web/answers/idle", "web/answers/symptom");
    assertThat(
            mutants.stream()
                .filter(mutant -> !mutant.isSurvivor())
                .map(mutant -> mutant.path().substring("web/answers/".length())))
        .containsExactly(noticed.isEmpty() ? new String[0] : noticed.split(" ", -1));
  }

  @Test
  void mutants_componentThatExtendsAFile_changeTheChecksOfThatFile() {
    TestFolder folder = new TestFolder(path);
    folder.write(
        "base.yaml",
        """
        panopticon: 1
        component: base
        voters: 2
        parameters: { least: 2 }
        checks:
          peers: { query: peers, healthy: value >= least, symptom: true }
        """);
    String rules = "panopticon: 1\ncluster: pair\ncomponents: { web: { extends: [base.yaml] } }\n";
    RuleTests tests = folder.load(rules, "it: { set: { peers: 1 }, service: { web: failing } }");

    assertThat(tests.mutants().stream().filter(mutant -> !mutant.isSurvivor()))
        .extracting(Mutant::path)
        .containsExactlyInAnyOrder("parameters/least", "web/peers/symptom");
  }

  @Test
  void mutants_edgeThatWouldCloseAForbiddenCycle_isLeftOut() {
    RuleTests tests =
        new TestFolder(path)
            .load(RULES.replace("maybe", "hard"), "it: { expect: { cluster: healthy } }");

    assertThat(tests.mutants())
        .extracting(Mutant::path)
        .contains("web/depends-on/store")
        .doesNotContain("store/depends-on/web");
  }
}
