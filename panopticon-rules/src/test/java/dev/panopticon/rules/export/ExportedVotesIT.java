package dev.panopticon.rules.export;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.SampleText;
import dev.panopticon.rules.export.ExportOptions.Engine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Cases that random rules and samples do not reach, evaluated by Prometheus. */
class ExportedVotesIT {
  @TempDir private Path folder;

  /** Returns a cluster with the check {@code web/works}, whose keys are separated by semicolons. */
  static Path cluster(Path folder, String keys) throws IOException {
    return Files.writeString(
        folder.resolve("cluster.yaml"),
        "panopticon: 1\ncluster: shop\nvoters: 1\ncomponents:\n  web:\n    checks:\n      works:\n"
            + keys.replace("; ", "\n").indent(8));
  }

  private String rules(String keys, ExportOptions options) throws IOException {
    return RuleExport.of(List.of(cluster(folder, keys)), Map.of(), options)
        .files()
        .get("shop.rules.yml");
  }

  /** Reads samples that are separated by semicolons; {@code @} is the host {@code n1}. */
  private static List<Sample> samples(String text) {
    return SampleText.parse(text.replace("@", "instance=\"n1:1\"").replace("; ", "\n") + "\n");
  }

  private RecordedVerdicts evaluate(String keys, ExportOptions options, String samples)
      throws Exception {
    return new Promtool(folder).evaluate(rules(keys, options), List.of(samples(samples))).get(0);
  }

  private Map<String, Integer> votes(String keys, String samples) throws Exception {
    return evaluate(keys, ExportOptions.defaults(), samples).votes("web", "works");
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          pairs                    | b{@,d="x"} 2; b{@,d="y"} 20                           | 0
          a bad pair               | b{@,d="x"} 2; b{@,d="y"} 5                            | 3
          a missing partner        | b{@,d="x"} 20                                         | silent
          one number for the host  | b{@} 20                                               | 0
          labels of its target     | b{@,env="p"} 5; up{@,env="p"} 1                       | 3
          a partner with more      | b{@,d="x",kind="ssd"} 20                              | several
          a partner without a row  | b{@,d="x"} 2; b{@,d="y"} 20; b{@,d="z"} 20            | several
          two partners             | b{@,d="x"} 2; b{@,d="x",job="j"} 0; b{@,d="y"} 20     | several
          """)
  void pairing_twoSamplesOfAHost_isExactOrSaysSo(String name, String others, String vote)
      throws Exception {
    assertThat(
            votes(
                "queries: { a: a, b: b }; healthy: a < b",
                "a{@,d=\"x\"} 1; a{@,d=\"y\"} 10; " + others))
        .isEqualTo(Map.of(vote, 1));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          sum(b)                 | b{x="1"} 1; b{x="2"} 1 | 0
          sum(b)                 | b{x="1"} NaN           | silent
          sum(b)                 | c 1                    | 3
          b                      | b 2                    | silent
          [b, vector(2)]         | c 1                    | 0
          [b, vector(2)]         | b{@} 1                 | 3
          [b, vector(2)]         | b 2                    | silent
          """)
  void sampleWithoutLabels_holdsForEveryVoter_onlyIfItIsATotal(
      String query, String others, String vote) throws Exception {
    assertThat(
            votes(
                "queries: { a: a, b: " + query + " }; absent: 0; healthy: a < b",
                "a{@} 1; " + others))
        .isEqualTo(Map.of(vote, 1));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          query: 'a or b # a comment)'; healthy: value == 1                | b{@} 1
          query: "-a # a comment\\n + 2"; healthy: value == 1               | a{@} 1
          query: 'a{x="%{HOME} ä: #"}'; healthy: value == 1                | a{@,x="%{HOME} ä: #"} 1
          query: a; healthy: labels.x == '$1 "{{'                          | a{@,x="$1 \\"{{"} 1
          query: a; healthy: labels.__name__ == "a"                        | a{@} 1
          query: a; by: x; voters: ['(a.$1']; healthy: value == 1          | a{x="(a.$1"} 1
          query: [a, b]; by: [vote, cluster]; healthy: value == 1          | a{vote="3",cluster="c",check="k"} 1
          queries: { heard: a, asked: b }; healthy: heard < asked          | a{@} 1; b{@} 2
          """)
  void textOfTheUser_withSyntaxInIt_staysText(String keys, String samples) throws Exception {
    assertThat(votes(keys, samples)).isEqualTo(Map.of("0", 1));
  }

  @ParameterizedTest
  @CsvSource({
    "query: a; healthy: value >= 0, 101, 0",
    "'query: [a, b]; healthy: value < 100', 101, 3",
    "'queries: { a: a, b: vector(0) }; healthy: a >= b', 100, 0",
    "'queries: { a: a, b: vector(0) }; healthy: a >= b', 101, silent"
  })
  void voter_moreThan100DifferentNumbers_isSilentWithSeveralQueries(
      String keys, int numbers, String vote) throws Exception {
    String samples =
        IntStream.range(0, 220)
            .mapToObj(i -> "a{@,i=\"" + i + "\"} " + i % numbers)
            .collect(Collectors.joining("; "));

    assertThat(votes(keys, samples)).isEqualTo(Map.of(vote, 1));
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "a counter that stands still, a{@} 7, a{@} 7, 3",
    "a counter that rises, a{@} 7, a{@} 8, 0",
    "a counter without series, b{@} 7, b{@} 7, 0",
    "an excuse, a{@} 7, a{@} 7; off{@} 1, 0"
  })
  void steadyTraffic_withTheLimitZero_needsNoPast(
      String name, String before, String after, String vote) throws Exception {
    String keys = "steady: a; targets: up; unless: off; healthy: 0; else: critical";

    List<RecordedVerdicts> steps =
        new Promtool(folder)
            .evaluate(
                rules(keys, ExportOptions.defaults()),
                List.of(samples("up{@} 1; " + before), samples("up{@} 1; " + after)));

    assertThat(steps.get(1).votes("web", "works")).isEqualTo(Map.of(vote, 1));
  }

  @ParameterizedTest
  @CsvSource({"1799999941, 0", "1799999940, 3", "0, 3", "1799999999000, silent"})
  void now_besideATime_takesSecondsOnly(String last, String vote) throws Exception {
    String rules =
        rules(
            "queries: { last: a }; value: now - last; healthy: value < 60",
            ExportOptions.defaults());

    List<RecordedVerdicts> steps =
        new Promtool(folder)
            .evaluate(
                rules,
                List.of(List.of(), samples("a{@} " + last)),
                Duration.ofSeconds(1_800_000_000));

    assertThat(steps.get(1).votes("web", "works")).isEqualTo(Map.of(vote, 1));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          b{@,d="x"} 2; b{@,d="y"} 20 | 0
          b{@,d="x"} 2; b{@,d="y"} 5  | 3
          b{@} 20                     | 0
          c 1                         | 3
          b{@,d="x"} 20               | several
          b{@,e="x"} 20; b{@,e="y"} 5 | several
          """)
  void pairing_firstQueryHasOneSample_ratesThePartsOfTheOthers(String others, String vote)
      throws Exception {
    assertThat(
            votes(
                "queries: { on: up, a: a, b: b }; absent: 0; healthy: a < b",
                "up{@} 1; a{@,d=\"x\"} 1; a{@,d=\"y\"} 10; " + others))
        .isEqualTo(Map.of(vote, 1));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          absent: 9     | a{@} NaN; b{@} 0                | 0
          absent: 9     | a{@} NaN; b{@} 5                | silent
          valid: b >= 0 | a{@} 7; b{@} -1                 | silent
          valid: a >= 0 | a{@} NaN; b{@} 0                | 0
          fold: max     | a{@} NaN; a{@,x="1"} 7; b{@} 0  | 0
          fold: max     | a{@} 7; b{@} NaN; b{@,x="1"} 0  | silent
          else: warning | b{@} 0                          | silent
          else: warning | a 7; b{@} 0                     | 0
          """)
  void idle_comesAfterValidAndBeforeNan(String keys, String samples, String vote) throws Exception {
    assertThat(votes("queries: { b: b, a: a }; idle: b < 1; healthy: a < 1; " + keys, samples))
        .isEqualTo(Map.of(vote, 1));
  }

  @Test
  void replicas_inOneStore_areUnknownUnlessOneIsChosen() throws Exception {
    String keys = "query: up; fold: sum; healthy: value >= 2";
    String samples = "up{@,replica=\"a\"} 1; up{@,replica=\"b\"} 1";

    assertThat(evaluate(keys, ExportOptions.defaults(), samples).rootCauses())
        .isEqualTo(Map.of("source", Rating.UNKNOWN));
    assertThat(
            evaluate(keys, ExportOptions.defaults().withMatch("replica=~\"|a\""), samples)
                .rootCauses())
        .isEqualTo(Map.of("web", Rating.CRITICAL));
  }

  @Test
  void replicas_whoseUpTheMatchExcludes_areUnknown() throws Exception {
    String keys = "query: a; fold: sum; healthy: value >= 2";
    String series = "a{@,ns=\"shop\",replica=\"a\"} 1; a{@,ns=\"shop\",replica=\"b\"} 1";
    String up = "; up{@,ns=\"ops\",replica=\"a\"} 1; up{@,ns=\"ops\",replica=\"b\"} 1";
    ExportOptions options = ExportOptions.defaults().withMatch("ns=\"shop\"");

    assertThat(evaluate(keys, options, series + up).rootCauses())
        .isEqualTo(Map.of("source", Rating.UNKNOWN));
    assertThat(evaluate(keys, options, series + "; up{@,ns=\"ops\"} 1").rootCauses()).isEmpty();
  }

  @Test
  void check_leftOut_isUnknown() throws Exception {
    RecordedVerdicts recorded =
        evaluate(
            "query: a; healthy: labels.x == labels.y",
            ExportOptions.defaults().withLeaveOut(),
            "a{@} 1");

    assertThat(recorded.rating("check_rating", "web", "works")).isEqualTo(Rating.UNKNOWN);
    assertThat(recorded.rootCauses()).isEqualTo(Map.of("source", Rating.UNKNOWN));
  }

  /** promtool stops at a rule that fails, so its last results are given as series that just end. */
  @ParameterizedTest
  @CsvSource({"PROMETHEUS, 1", "MIMIR, 3", "VICTORIA, 5"})
  void rule_stopsWriting_itsOldResultsBecomeUnknown(Engine engine, int healthySteps)
      throws Exception {
    String keys = "query: a; healthy: value == 1";
    ExportOptions options = ExportOptions.defaults().withEngine(engine);
    List<Sample> lastVotes =
        evaluate(keys, options, "a{@} 1").samples().stream()
            .filter(sample -> sample.labels().metric().equals(Series.VOTES))
            .map(sample -> sample.at(Instant.EPOCH))
            .toList();
    String rules = rules(keys, options).replace("record: " + Series.VOTES, "record: lost");

    List<RecordedVerdicts> steps =
        new Promtool(folder).evaluate(rules, Collections.nCopies(healthySteps + 1, lastVotes));

    assertThat(steps)
        .extracting(step -> step.rating("check_rating", "web", "works"))
        .endsWith(Rating.HEALTHY, Rating.UNKNOWN);
    assertThat(steps.get(healthySteps).rootCauses()).containsOnlyKeys("source");
  }

  @Test
  void sampleWithoutLabels_ofAnAggregationByVoter_putsTheCheckInDoubt() throws Exception {
    assertThat(
            votes(
                "queries: { a: a, b: sum by (instance) (b) }; absent: 9; healthy: a < b",
                "a{@} 1; b{x=\"1\"} 2"))
        .containsEntry(VotesRule.SEVERAL, 1);
  }

  @Test
  void numbers_leftOverFromBeforeARestart_doNotVote() throws Exception {
    String rules =
        rules("queries: { a: a, b: b }; absent: 0; healthy: a == 1", ExportOptions.defaults());
    String metric = rules.replaceFirst("(?s).*record: (panopticon_numbers:[0-9a-f]{8})\n.*", "$1");
    List<Sample> leftOver =
        Stream.of("a", "b", ":heard")
            .map(name -> Labels.of(metric, "_host", "n1", NumberSeries.NAME, name))
            .map(series -> Sample.of(series, 1).at(Instant.EPOCH))
            .toList();

    List<RecordedVerdicts> steps =
        new Promtool(folder).evaluate(rules, List.of(leftOver, leftOver));

    assertThat(steps)
        .extracting(step -> step.votes("web", "works"))
        .containsExactly(Map.of("0", 1), Map.of("unheard", 1));
  }
}
