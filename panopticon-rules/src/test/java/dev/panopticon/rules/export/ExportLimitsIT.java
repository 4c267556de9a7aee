package dev.panopticon.rules.export;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.rules.export.ExportOptions.Engine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.yaml.snakeyaml.Yaml;

/** Exported files fit the limits of the systems that load them, or the export warns. */
class ExportLimitsIT {
  private static final ExportOptions PLAIN = ExportOptions.defaults();
  private static final ExportOptions MIMIR = PLAIN.withEngine(Engine.MIMIR);
  private static final ExportOptions OPERATOR = PLAIN.withPrometheusRule();

  @TempDir private Path folder;

  @Test
  void prometheusRule_smallCluster_hasTheGroupsOfThePlainFiles() throws IOException {
    RuleExport objects = export(2, 10, OPERATOR);
    Map<String, String> plain = export(2, 10, PLAIN).files();

    assertThat(objects.warnings()).isEmpty();
    for (String kind : List.of("rules", "alerts")) {
      String name = "shop." + kind + ".yml";
      assertThat(parse(objects.files().get(name)))
          .containsEntry("apiVersion", "monitoring.coreos.com/v1")
          .containsEntry("kind", "PrometheusRule")
          .containsEntry("spec", parse(plain.get(name)))
          .extractingByKey("metadata")
          .extracting("name")
          .isEqualTo("panopticon-shop-" + kind);
    }
  }

  @Test
  void prometheusRule_namesThatKubernetesRejects_becomeValidAndStayApart() throws IOException {
    List<String> names = new ArrayList<>();
    for (String cluster : List.of("eu-1", "EU-1", "eu_1", "eu.1", "eu-1.", "A".repeat(200))) {
      String file =
          export(1, 10, OPERATOR.withCluster(cluster)).files().get(cluster + ".rules.yml");
      names.add(((Map<?, ?>) parse(file).get("metadata")).get("name").toString());
    }

    assertThat(names)
        .doesNotHaveDuplicates()
        .allMatch(name -> name.matches("[a-z][a-z0-9-]{0,251}[a-z0-9]"));
  }

  @ParameterizedTest
  @CsvSource({"true, 450000", "false, 1000000"})
  void files_tooLargeForTheEngine_areSplitAndLoseNoRule(boolean isOperator, int maxBytes)
      throws IOException {
    RuleExport export = export(110, 9_000, isOperator ? OPERATOR : MIMIR.withRulesPerGroup(0));
    List<String> parts = recordingRules(export);

    assertThat(parts).hasSizeGreaterThan(1).allMatch(text -> RuleGroups.bytes(text) <= maxBytes);
    assertThat(AlertTimeline.groups(parts)).doesNotHaveDuplicates();
    assertThat(String.join("", parts).lines().filter(line -> line.contains("- record: ")))
        .hasSameSizeAs(
            recordingRules(export(110, 10, MIMIR))
                .get(0)
                .lines()
                .filter(line -> line.contains("- record: "))
                .toList());
    // Groups run at different times, so they must accept each other's older results.
    assertThat(parts.get(parts.size() - 1)).contains("time() - 30");
    assertThat(export.files().get("alertmanager.yml")).contains("group_wait: 75s");
    assertThat(export.warnings().get(0))
        .contains("load all of them: shop.rules.yml, shop.part2.rules.yml");
  }

  @Test
  void plainFile_tooLargeForOtherEngines_staysWholeWithAWarning() throws IOException {
    RuleExport export = export(110, 9_000, PLAIN);

    assertThat(AlertTimeline.groups(recordingRules(export))).hasSize(1);
    assertThat(export.warnings())
        .filteredOn(warning -> !warning.startsWith("shop.alerts.yml has"))
        .singleElement()
        .asString()
        .matches(
            "shop.rules.yml has [\\d,]+ bytes; prometheus-operator takes 524,288, so use --prometheus-rule there; Amazon takes 1,000,000, so use --engine mimir there");
  }

  @Test
  void alert_largerThanAnObject_isReported() throws IOException {
    StringBuilder text = new StringBuilder("panopticon: 1\ncomponent: db\nvoters: 1\nchecks:\n");
    for (int i = 0; i < 60; i++) {
      text.append(
          "  c%d: { query: a, healthy: value == 1, runbook: %s }\n"
              .formatted(i, "x".repeat(9_000)));
    }
    Path file = Files.writeString(folder.resolve("cluster.yaml"), text);

    assertThat(RuleExport.of(List.of(file), Map.of(), OPERATOR).warnings())
        .anyMatch(
            warning -> warning.matches("db.part2.alerts.yml has .* cannot be split to 450,000.*"));
  }

  @Test
  void groups_moreThanMimirTakes_areReported() throws IOException {
    RuleExport large = export(250, 10, MIMIR);

    assertThat(large.warnings())
        .anyMatch(warning ->
            warning.startsWith(
                "the files have %d rule groups, and Mimir takes 70"
                    .formatted(AlertTimeline.groups(large.files().values()).size())));
    assertThat(export(20, 10, MIMIR).warnings()).isEmpty();
  }

  @ParameterizedTest
  @EnumSource
  void rules_checksWithAndWithoutHoldTimes_areNoDuplicatesForPromtool(Engine engine)
      throws IOException {
    StringBuilder text = new StringBuilder("panopticon: 1\ncomponent: db\nvoters: 1\nchecks:\n");
    for (int i = 0; i < 10; i++) {
      text.append(
          "  c%d: { query: a, healthy: value == 1, for: %dm, unknown-grace: %dm }\n"
              .formatted(i, i % 2, i % 3));
    }
    Path file = Files.writeString(folder.resolve("cluster.yaml"), text);

    String rules =
        RuleExport.of(List.of(file), Map.of(), PLAIN.withEngine(engine))
            .files()
            .get("db.rules.yml");

    assertThat(
            Pattern.compile("- record: .*\n *labels: .*")
                .matcher(rules)
                .results()
                .map(MatchResult::group))
        .hasSizeGreaterThan(10)
        .doesNotHaveDuplicates();
  }

  @Test
  void match_withoutAClusterName_isReported() throws IOException {
    ExportOptions east = PLAIN.withMatch("site=\"east\"");

    assertThat(export(1, 10, east).warnings())
        .singleElement()
        .asString()
        .contains("its own --cluster");
    assertThat(export(1, 10, east.withCluster("east")).warnings()).isEmpty();
  }

  private static List<String> recordingRules(RuleExport export) {
    return export.files().entrySet().stream()
        .filter(file -> file.getKey().endsWith(".rules.yml"))
        .map(Map.Entry::getValue)
        .toList();
  }

  private static Map<String, Object> parse(String yaml) {
    return new Yaml().load(yaml);
  }

  /** Exports components with one check each, whose query has a label value of this length. */
  private RuleExport export(int components, int length, ExportOptions options) throws IOException {
    StringBuilder text =
        new StringBuilder("panopticon: 1\ncluster: shop\nvoters: 1\ncomponents:\n");
    for (int i = 0; i < components; i++) {
      text.append(
          "  c%d: { checks: { a: { query: 'a{b=\"%s\"}', healthy: value == 1, for: 1m } } }\n"
              .formatted(i, "x".repeat(length)));
    }
    Path file = Files.writeString(folder.resolve("cluster.yaml"), text);
    return RuleExport.of(List.of(file), Map.of(), options);
  }
}
