package dev.panopticon.rules.trial;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.panopticon.rules.RuleFilesException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Rule tests whose queries run on series. */
class SeriesTest {
  private static final String REJECTED =
      "sum by (instance) (rate(uploads_total{state=\"rejected\"}[3m]))";
  private static final String ALL = "sum by (instance) (rate(uploads_total[3m]))";
  private static final String SHARE = REJECTED + " / " + ALL;

  private static final String RULES =
      """
      panopticon: 1
      component: uploads
      voters: 1
      checks:
        rejected:
          query: %s
          healthy: value < 0.1
          warning: value < 0.4
      """;

  private static final String MORE_AND_MORE =
      """
      tests:
        more and more uploads are rejected:
          interval: 1m
          series:
            'uploads_total{instance="u1:80",state="stored"}': 90000+80x30
            'uploads_total{instance="u1:80",state="rejected"}': 0x10 20+20x9 280+80x9
          steps:
            - { at: 10m, expect: { uploads: healthy } }
            - { at: 20m, expect: { uploads: warning } }
            - { at: 30m, expect: { uploads: critical } }
      """;

  private static final String QUEUE =
      """
      panopticon: 1
      component: queue
      silent: unknown
      voters: 1
      checks:
        full:
          query: sum by (instance) (waiting) / on (instance) room
          healthy: value < 0.5
          for: 3m
        fresh:
          query: waiting
          max-age: 2m
          fold: sum
          healthy: value >= 0
      """;

  private static final String SHARED =
      """
      samples: room{instance="a"} 100
      series:
        'waiting{instance="a",kind="mail"}': 10x20
        'waiting{instance="a",kind="post"}': 20x20
      tests:
        it:
      """;

  @TempDir private Path path;

  private RuleTests load(String rules, String tests) {
    TestFolder folder = new TestFolder(path);
    folder.write("rules.yaml", rules);
    folder.write("tests.yaml", "panopticon-tests: 1\nrules: rules.yaml\n" + tests);
    return RuleTests.load(path.resolve("tests.yaml"));
  }

  private TestResult uploads(String query) {
    return load(RULES.formatted(query), MORE_AND_MORE).run().get(0);
  }

  private TestResult queue(String test) {
    return load(QUEUE, SHARED + test.replace("; ", "\n").indent(4)).run().get(0);
  }

  @Test
  void test_withTheRightQuery_passes() {
    assertThat(uploads(SHARE).details()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "sum by (instance) (rate(upload_total{state=\"rejected\"}[3m])) / " + ALL,
        "sum by (instance) (rate(uploads_total{state=\"stored\"}[3m])) / " + ALL,
        "sum by (instance) (uploads_total{state=\"rejected\"}) / sum by (instance) (uploads_total)",
        ALL + " / " + REJECTED
      })
  void test_withAWrongQuery_fails(String query) {
    assertThat(uploads(query)).isInstanceOf(TestResult.Failed.class);
  }

  @Test
  void failure_showsWhatTheQueryGave() {
    assertThat(uploads(ALL + " / " + REJECTED).details())
        .contains("at 20m: uploads: expected warning, was critical")
        .containsSubsequence(ALL + " / " + REJECTED + " gave\n", "{instance=\"u1:80\"} 5");
    assertThat(uploads("rate(uploads_total[1s])").details())
        .contains("a range of 1s needs two samples: use an 'interval' of at most 500ms");
    assertThat(uploads("rate(uploads_total{state=\"lost\"}[3m]) + " + ALL).details())
        .contains("gave no samples");
  }

  @Test
  void firstScrape_isNoFailureOfARate() {
    String rules = RULES.formatted(SHARE) + "    recover-for: 5m\n";
    String tests =
        MORE_AND_MORE.replace(
            "steps:\n", "steps:\n      - { at: 2m, expect: { uploads: unknown } }\n");

    assertThat(load(rules, tests).run().get(0).details()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          drop_total{job="shop"}   | no query of the rules reads 'drop_total', so this changes nothing
          drops_total{jb="shop"}   | they select job="shop"
          drops_total{job="shops"} | they select job="shop"
          """)
  void seriesThatNoQueryReads_isAMistake(String series, String message) {
    String rules = RULES.formatted("rate(drops_total{job=\"shop\"}[3m]) or vector(0)");
    String values = "series: { '%s': 0+6000x20 }".formatted(series);
    String expectation = "expect: { uploads: critical }";

    assertThat(
            load(rules, "tests:\n  it: { %s, %s }".formatted(values, expectation))
                .run()
                .get(0)
                .details())
        .contains(message);
    assertThatThrownBy(() -> load(rules, "%s\ntests:\n  it: { %s }".formatted(values, expectation)))
        .hasMessageContaining(message);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "expect: { queue: healthy }",
        "series: { waiting: 30x20 }; expect: { queue/full: critical }",
        "series: { waiting: 30x20, 'waiting{kind=\"post\"}': 0x20 }; expect: { queue: healthy }",
        "series: { room: 100x19 50 }; expect: { queue/full: critical }",
        "series: { 'waiting{instance=\"a\",kind=\"new\"}': _x20 20 }; expect: { queue/full: critical }",
        "series: { waiting: 10x19 stale }; expect: { queue/full: unknown }",
        "series: { waiting: 10x16 _x4 }; expect: { queue/full: healthy, queue/fresh: unknown }",
        "interval: 1s; series: { waiting: 10x16 _x4 }; expect: { queue: healthy }",
        "set: { room: 60 }; expect: { queue/full: critical }",
        "add: { 'waiting{instance=\"a\",kind=\"new\"}': 20 }; expect: { queue/full: critical }",
        "remove: room; expect: { queue/full: unknown }",
        "without: a; expect: { queue/full/a: silent }",
        "answer: { queue/full: 'share{instance=\"a\"} 0.9' }; expect: { queue/full: critical }",
        "fail: { queue/full: too slow }; expect: { queue/full: unknown }",
        "samples: 'waiting{instance=\"a\"} 1'; expect: { queue/full: unknown, queue/fresh: healthy }",
        "series: { waiting: 10x4 30x15 }; steps:; - { at: 7m, expect: { queue: healthy } }"
            + "; - { at: 8m, expect: { queue: critical } }",
        "steps:; - { at: 5m, set: { room: 60 } }; - { at: 7m59s, expect: { queue: healthy } }"
            + "; - { at: 8m, expect: { queue: critical } }",
        "steps:; - { at: 5m, remove: room }"
            + "; - { at: 6m, add: { 'room{instance=\"a\"}': 99 } }; - { at: 20m, expect: { queue: healthy } }"
      })
  void test_thatChangesTheSeriesOfItsFile_passes(String test) {
    TestResult result = queue(test);

    assertThat(result.details()).isEmpty();
    assertThat(result.isPassed()).isTrue();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          series: { waiting: 1+x3 }            | :9:24: error: '1+x3' is not a value
          series: { waiting: [1, 2] }          | :9:24: error: the series 'waiting' needs values in one string
          series: { waiting: 1x100000 }        | :9:24: error: a series can have at most 100000 values
          series: { waiting: 1x2000000000 }    | :9:24: error: a series can have at most 100000 values
          series: { 'waiting{kind="post"}': 9, waiting: 1 } | error: this replaces all values of 'waiting{kind="post"}'
          series: { 'rate(waiting)': 1 }       | :9:16: error: 'rate(waiting)' is not a series
          series: { 'room{a=~"b"}': 1 }        | :9:16: error: 'room{a=~"b"}' is not a series
          series: { wating: 1x20 }             | :9:15: error: no query of the rules reads 'wating', so this changes nothing
          series: { 'room{a="1"}': 1, 'room{a="1",}': 2 } | error: the series room{a="1"} is written twice
          interval: 0s                         | :9:15: error: 'interval' must be a duration like 1m
          samples: room 1; interval: 1m        | error: 'interval' has no effect in a test without 'series'
          set: { 'room{instance="b"}': 1 }     | error: no series matches 'room{instance="b"}'; there are room{instance="a"}
          add: { 'room{instance="a"}': 1 }     | already has a sample
          traffic: { queue: none }             | error: use either 'traffic' or 'series', not both
          steps: [{ at: 90s, set: { room: 1 } }] | error: series can only change at a multiple of their interval, 1m
          steps: [{ at: 4d }]                  | error: a test with 'series' must have fewer than 5000 rounds
          interval: 1ms; steps: [{ at: 300d }] | error: a test can have at most 2000000 values
          """)
  void test_withBadInput_isBrokenAndSaysWhere(String test, String message) {
    TestResult result = queue(test + "; expect: { queue: healthy }");

    assertThat(result).isInstanceOf(TestResult.Broken.class);
    assertThat(result.details()).contains(message);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          series: { room: 100x10 }; expect: { queue: unknown }  | room{instance="a"} stop at 10m, but the test is rated at 20m
          series: { room: 100x19 }; expect: { queue: healthy }  | room{instance="a"} stop at 19m, but the test is rated at 20m
          steps: [{ at: 30m, expect: { queue: unknown } }]      | kind="mail"} stop at 20m, but the test is rated at 30m
          """)
  void test_whoseSeriesRunOut_isBroken(String test, String message) {
    TestResult result = queue(test);

    assertThat(result).isInstanceOf(TestResult.Broken.class);
    assertThat(result.details()).contains(message, "end them with 'stale' or '_'");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "series: { room: 100x10 stale }; expect: { queue: unknown }",
        "series: { room: 100x10 _ }; expect: { queue: unknown }",
        "series: { room: 100x10 }; steps: [{ at: 10m, expect: { queue: healthy } }]",
        "series: { room: 100x4 }; steps: [{ at: 5m, set: { room: 90 } }, { at: 20m, expect: { queue: healthy } }]"
      })
  void test_whoseSeriesEndOnPurposeOrLater_passes(String test) {
    queue(test).test().verifyStrictly();
  }

  @Test
  void file_withTooManyValues_isRefused() {
    StringBuilder tests = new StringBuilder("series:\n");
    for (int i = 0; i < 60; i++) {
      tests.append("  'waiting{kind=\"%d\"}': _x100000\n".formatted(i));
    }

    assertThatThrownBy(() -> load(QUEUE, tests + "tests: { it: { expect: { queue: healthy } } }"))
        .isInstanceOf(RuleFilesException.class)
        .hasMessageContaining("the series of a file can have at most 5000000 values");
  }

  @Test
  void mutants_ofAQueryThatRunsOnSeries_changeItsMetricsMatchersAndOperators() {
    assertThat(load(RULES.formatted(SHARE), MORE_AND_MORE).mutants())
        .filteredOn(mutant -> mutant.path().equals("uploads/rejected/query"))
        .noneMatch(Mutant::isSurvivor)
        .extracting(Mutant::after)
        .containsExactly(
            "*", "uploads_total_misspelt", "state!=\"rejected\"", "uploads_total_misspelt");
  }

  @Test
  void mutant_ofAPartOfAQueryThatNoSeriesReaches_isNotNoticedByAStatedAnswer() {
    String stated =
        """
          stated:
            series: { 'uploads_total{instance="u1:80"}': 0+1x9 }
            answer: { uploads/rejected: 'share{instance="u1:80"} 0' }
            expect: { uploads: healthy }
          without series:
            samples: other 1
            answer: { uploads/rejected: 'share{instance="u1:80"} 0' }
            expect: { uploads: healthy }
        """;

    assertThat(survivors(load(RULES.formatted(SHARE + " or old_share"), MORE_AND_MORE + stated)))
        .contains("uploads/rejected/query: old_share_misspelt");
  }

  @Test
  void mutants_ofAConditionWhosePartsOnlyFailTogether_showTheGap() {
    String rules =
        """
        panopticon: 1
        component: store
        voters: 1
        checks:
          ready:
            queries: { open: store_open, writable: store_writable }
            healthy: open == 1 && writable == 1
        """;
    String tests =
        """
        samples: |
          store_open{instance="db1:9000"} 1
          store_writable{instance="db1:9000"} 1
        tests:
          it works: { expect: { store: healthy } }
          it is closed: { set: { store_open: 0, store_writable: 0 }, expect: { store: critical } }
        """;
    String readOnly =
        "  it is read-only: { set: { store_writable: 0 }, expect: { store: critical } }\n";

    assertThat(survivors(load(rules, tests))).contains("store/ready/healthy: ||");
    assertThat(survivors(load(rules, tests + readOnly))).doesNotContain("store/ready/healthy: ||");
  }

  @Test
  void mutant_withFewerVoters_isNoticedByAnInstanceThatVanishes() {
    TestFolder folder = new TestFolder(path);
    String works = "it works: { expect: { cluster: healthy } }\n";
    String vanishes =
        "one vanishes: { remove: 'web_up{instance=\"a:2\"}', expect: { web: unknown } }";

    assertThat(survivors(folder.load(works))).contains("cluster/voters: 1");
    assertThat(survivors(folder.load(works + vanishes))).doesNotContain("cluster/voters: 1");
  }

  @Test
  void mutant_ofAnInheritedKey_isNoticedByATestWithOtherParameters() {
    String tests =
        """
        it works: { expect: { cluster: healthy } }
        one vanishes:
          parameters: { least: 1 }
          remove: 'web_up{instance="a:2"}'
          expect: { web: unknown }
        """;

    assertThat(survivors(new TestFolder(path).load(tests))).doesNotContain("cluster/voters: 1");
  }

  private static List<String> survivors(RuleTests tests) {
    assertThat(tests.run()).extracting(TestResult::details).allMatch(String::isEmpty);
    return tests.mutants().stream()
        .filter(Mutant::isSurvivor)
        .map(mutant -> mutant.path() + ": " + mutant.after())
        .toList();
  }
}
