package dev.panopticon.rules.export;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.panopticon.rules.RuleFilesException;
import dev.panopticon.rules.export.ExportOptions.Engine;
import dev.panopticon.rules.problem.Problem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RuleExportTest {
  private static final Path REFERENCE = Path.of("..", "rules", "swarm-cluster.yaml");
  private static final Path GOLDEN = Path.of("src", "test", "resources", "export");

  @TempDir private Path folder;

  @Test
  void recordingRules_ofASmallCluster_areTheGoldenOnes() throws IOException {
    String name = "shop.rules.yml";
    String text =
        RuleExport.of(List.of(GOLDEN.resolve("shop.yaml")), Map.of(), ExportOptions.defaults())
            .files()
            .get(name);
    Path actual = Files.writeString(Path.of("target", name), text);

    assertThat(GOLDEN.resolve(name))
        .as("after an intended change: cp %s %s", actual, GOLDEN)
        .hasContent(text);
  }

  @Test
  void systemThatMayBeBlind_inhibitsNothing() throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("cluster.yaml"),
            """
            panopticon: 1
            cluster: shop
            voters: 1
            components:
              cache:
                jobs: cache
                checks: { up: { exporter: scrape } }
              web:
                depends-on: { cache: hard }
                checks:
                  errors: { query: errors, symptom: true, idle: value < 0, healthy: value < 1 }
            """);

    assertThat(
            RuleExport.of(List.of(file), Map.of(), ExportOptions.defaults())
                .files()
                .get("alertmanager.yml"))
        .doesNotContain("cache");
  }

  @Test
  void machinesAndGuesses_inhibitNothing() throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("cluster.yaml"),
            """
            panopticon: 1
            cluster: shop
            voters: 1
            components:
              host:
                machines: true
                checks: { disk: { query: disk, healthy: value < 1 } }
              cache:
                depends-on: { host: warn, web: maybe }
                checks: { works: { query: cache, healthy: value < 1 } }
              web:
                depends-on: { cache: hard, queue: maybe }
                checks: { errors: { query: errors, symptom: true, healthy: value < 1 } }
              queue:
                checks: { works: { query: queue, healthy: value < 1 } }
            """);

    Map<String, String> files =
        RuleExport.of(List.of(file), Map.of(), ExportOptions.defaults()).files();

    assertThat(
            files.get("alertmanager.yml").lines().filter(line -> line.contains("source_matchers")))
        .isNotEmpty()
        .allMatch(line -> line.contains("cache"));
    // A full disk must not fire the alert of the cache, which would mute that of the web.
    assertThat(files.get("shop.alerts.yml"))
        .contains("component_alert_rating{cluster=\"shop\",component=\"cache\"}")
        .doesNotContain("component_rating{cluster=\"shop\",component=\"cache\"}");
    assertThat(files.get("shop.rules.yml").split("- record: ", -1))
        .filteredOn(rule -> rule.matches("(?s)\\S*(alert_rating|root_cause).*"))
        .hasSize(4)
        .noneMatch(rule -> rule.contains("host"));
  }

  @Test
  void groups_forMimir_haveAtMost20RulesAndLoseNone() {
    List<Integer> sizes = groupSizes(ExportOptions.defaults().withEngine(Engine.MIMIR));

    assertThat(sizes).hasSizeGreaterThan(1).allMatch(size -> size <= 20);
    assertThat(groupSizes(ExportOptions.defaults().withRulesPerGroup(1000)))
        .containsExactly(sizes.stream().reduce(0, Integer::sum));
  }

  private static List<Integer> groupSizes(ExportOptions options) {
    String rules =
        RuleExport.of(List.of(REFERENCE), Map.of(), options).files().get("docker-swarm.rules.yml");
    return Stream.of(rules.split("- name: "))
        .skip(1)
        .map(group -> group.split("- record: ").length - 1)
        .toList();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          query: a; healthy: labels.a == labels.b | PromQL cannot compare the labels 'a' and 'b'; compare each with a string
          query: scalar(a) + 1; healthy: value > 0 | the query 'scalar(a) + 1' returns a scalar, a string or a range vector; write a query that returns an instant vector
          query: '{__name__=~"a.*"}'; max-age: 1m; healthy: value > 0 | PromQL drops the metric name when it computes the age for 'max-age'; write a query for each metric
          query: info(a); healthy: value > 0 | in the query 'info(a)': info() also reads series that no selector names; join them with '* on (...) group_left (...)' instead
          """)
  void check_withoutTranslation_isRefusedWithPlaceAndReason(String keys, String reason)
      throws IOException {
    assertThat(refusal(keys, ExportOptions.defaults().withMatch("a=\"b\""))).isEqualTo(reason);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          queries: { a: a, b: b }                                 | true
          queries: { a: a, b: b }; join-on: [instance]            | false
          queries: { a: a, b: b }; fold: sum                      | false
          queries: { a: a, b: sum by (instance) (b) }             | false
          """)
  void warnings_nameTheChecksThatAreJoinedOnUnknownLabels(String keys, boolean isNamed)
      throws IOException {
    List<Path> files = List.of(ExportedVotesIT.cluster(folder, keys + "; healthy: a < b"));

    assertThat(RuleExport.of(files, Map.of(), ExportOptions.defaults()).warnings())
        .hasSize(isNamed ? 1 : 0)
        .allMatch(warning -> warning.contains("pair only samples with the same labels"));
  }

  @Test
  void rule_tooLongForVictoriaMetrics_isRefused() throws IOException {
    assertThat(
            refusal(
                "query: ["
                    + "a".repeat(9000)
                    + ",\n  "
                    + "b".repeat(9000)
                    + "]; healthy: value > 0",
                ExportOptions.defaults().withEngine(Engine.VICTORIA)))
        .matches(
            "its rule has \\d\\d,\\d{3} bytes, VictoriaMetrics takes 16,384 \\(-search.maxQueryLen\\); divide it into smaller ones");
  }

  @Test
  void rule_thatDoublesWithEachArgument_isRefused() throws IOException {
    assertThat(
            refusal(
                "query: a; healthy: min(value" + ", value".repeat(100) + ") > 0",
                ExportOptions.defaults()))
        .isEqualTo("its rule has more than a million characters; compute more of it in the query");
  }

  private String refusal(String keys, ExportOptions options) throws IOException {
    List<Path> files = List.of(ExportedVotesIT.cluster(folder, keys));
    List<Problem> leftOut = RuleExport.of(files, Map.of(), options.withLeaveOut()).leftOut();
    assertThat(leftOut).extracting(problem -> problem.place().line()).containsExactly(7);
    assertThatThrownBy(() -> RuleExport.of(files, Map.of(), options))
        .isInstanceOf(RuleFilesException.class)
        .hasMessage(leftOut.get(0).toString());
    return leftOut.get(0).message().replace("'web/works' cannot be exported: ", "");
  }

  @Test
  void clusters_withOneName_areRefused() {
    assertThatThrownBy(
            () -> RuleExport.of(List.of(REFERENCE, REFERENCE), Map.of(), ExportOptions.defaults()))
        .isInstanceOf(RuleFilesException.class)
        .hasMessageContaining("two clusters are called 'docker-swarm'; give each its own id");
  }

  @Test
  void match_severalForms_becomeOneList() {
    assertThat(
            ExportOptions.defaults()
                .withMatch(" { a = \"b\", } ")
                .withMatch("c!~'d|e',f!=\"\"")
                .match())
        .isEqualTo("a=\"b\",c!~'d|e',f!=\"\"");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "a",
        "a=b",
        "a=~\"(\"",
        "a=\"b\"} or x{c=\"d\"",
        "__name__=\"a\"",
        "\"a\"",
        "{a=\"b\"} offset 5m"
      })
  void match_noMatchers_isRefused(String text) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> ExportOptions.defaults().withMatch(text))
        .withMessage("a matcher must be like cluster=\"eu-1\", with the quotes, was '%s'", text);
  }
}
