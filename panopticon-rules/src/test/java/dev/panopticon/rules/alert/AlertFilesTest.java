package dev.panopticon.rules.alert;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.rules.RuleFiles;
import dev.panopticon.rules.internal.yaml.YamlValues;
import dev.panopticon.testing.TestSize;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.UnaryOperator;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** No alert is lost without a word, whatever file it is in. */
class AlertFilesTest {
  private static final String RULE = "{ alert: A, expr: a > 1, labels: { severity: page } }";

  /** Each puts a list of rules into a document. */
  private static final List<UnaryOperator<String>> WRAPPERS =
      List.of(
          rules -> rules,
          AlertFilesTest::groups,
          rules -> manifest("PrometheusRule", "spec", groups(rules)),
          rules -> manifest("VMRule", "spec", groups(rules)),
          rules -> under("prometheusRule", under("additionalRules", rules)),
          rules -> manifest("HelmRelease", "spec", under("values", under("own", groups(rules)))),
          rules -> manifest("ConfigMap", "data", text("rules.yml", groups(rules))),
          rules ->
              manifest("ConfigMap", "data", "a: " + YamlValues.doubleQuoted(groups(rules)) + "\n"),
          rules ->
              manifest(
                  "Application",
                  "spec",
                  under("helm", text("values", under("files", text("a.yml", groups(rules)))))),
          rules ->
              manifest("PrometheusRule", "spec", groups(rules))
                  + under("metadata", under("annotations", text("last-applied", groups(rules)))));

  private static final List<String> OTHER_DOCUMENTS =
      List.of(
          "kind: ConfigMap\ndata: { scopes: email groups }\n",
          "kind: SecurityContextConstraints\ngroups: [system:admins]\n",
          "kind: CustomResourceDefinition\nspec:\n  alert:\n    type: string\n  expr:\n    type: string\n",
          "Name: !Ref groups\n",
          "# - alert: Old\n#   expr: old > 1\n",
          groups("- { record: a:sum, expr: sum(a) }\n"));

  /** {@code M} is the metric, which is different in each alert. */
  private static final List<String> EXPRESSIONS =
      List.of(
          "M > 1",
          "M > 010",
          "M < 1_000",
          "M >= 1e308",
          "M != NaN",
          "M > 1 / 0",
          "M == -0",
          "M > 1" + " + 1".repeat(240),
          "M / M > 0.5 or M < 1",
          "M[5m]",
          "rate(M) > 1",
          "'M'",
          "max by (\"a.b\", \"c d\", \"e,f\", host) (M) > 1",
          "max by (le) (M) > 1",
          "absent(M)",
          "absent({\"M.seconds\"})",
          "M.size > 1",
          "M > bool 1",
          "M{a=\"\\q\"} > 1",
          "M{a=\"$b\"}",
          "M{a='${1}'} > 1",
          "M > fill (0) on_call",
          "rate(M[5m * 2] smoothed) > step()",
          "histogram_quantile(0.9, M) > 1",
          "histogram_quantile() > M",
          "count() > M",
          "topk(M)",
          "label_replace(M, \"a\", \"${b}\", \"c\", \"(?P<b>.*)\") > 1",
          "M{a=\"" + "é\t".repeat(1_500) + "\"}",
          "{app=\"M\"} |= \"error\"",
          "M > 1 # why\n",
          "M >",
          "M > 1;",
          "M\u00a0> 1");

  private static final List<String> NAMES =
      List.of(
          "Disk",
          "Up",
          "up down",
          "1",
          "磁盘",
          "cluster",
          "No",
          "a: b #c",
          "${x}",
          "Long".repeat(300));

  private static final List<String> KEYS =
      List.of(
          "labels: { severity: critical }",
          "labels: { level: info }",
          "labels: { severity: 磁 }",
          "for: 10y",
          "keep_firing_for: 1ms",
          "labels: ~",
          "enabled: false",
          "annotations: { summary: '~', description: '${a} {{ $labels.host }}' }",
          "annotations: { runbook_url: '{{ $labels.a }}', _url: a b, A_url: x, a_url: 'javascript:y' }",
          "annotations: { summary: '{{ index $labels \"a\\b\" }} {{ $labels.__name__ }}' }");

  @TempDir Path folder;

  private static String under(String key, String yaml) {
    return key + ":\n" + yaml.indent(2);
  }

  private static String text(String key, String yaml) {
    return key + ": |\n" + yaml.indent(2);
  }

  private static String groups(String rules) {
    return "groups:\n- name: shop\n" + under("rules", rules).indent(2);
  }

  private static String manifest(String kind, String key, String yaml) {
    return "kind: " + kind + "\n" + under(key, yaml);
  }

  private static <T> T any(List<T> choices, Random random) {
    return choices.get(random.nextInt(choices.size()));
  }

  @Property(tries = 300)
  void alerts_areTakenOrReported_andTheResultLoads(@ForAll long seed) throws IOException {
    Random random = new Random(seed);
    List<String> documents = new ArrayList<>();
    int alerts = 0;
    do {
      StringBuilder rules = new StringBuilder();
      do {
        rules.append(
            "- alert: %s\n  expr: %s\n  %s\n"
                .formatted(
                    YamlValues.doubleQuoted(any(NAMES, random) + " n" + ++alerts),
                    YamlValues.doubleQuoted(
                        any(EXPRESSIONS, random).replace("M", "m" + alerts + "x")),
                    any(KEYS, random)));
      } while (random.nextInt(3) > 0);
      documents.add(any(WRAPPERS, random).apply(rules.toString()));
      documents.add(random.nextInt(documents.size() + 1), any(OTHER_DOCUMENTS, random));
    } while (random.nextBoolean());
    String text = String.join("---\n", documents);
    String saved =
        any(List.of("", "\uFEFF"), random) + text.replace("\n", any(List.of("\n", "\r\n"), random));
    Path directory = Files.createTempDirectory("alerts");
    Path file =
        Files.writeString(directory.resolve("a.yml"), saved, any(List.of(UTF_8, UTF_16LE), random));
    try {
      AlertImport imported = AlertImport.of(List.of(file), random.nextBoolean());

      assertThat(imported.problems()).as(text).isEmpty();
      String cluster = imported.clusterFile("x");
      int taken = 0;
      for (int i = 1; i <= alerts; i++) {
        String line = " n" + i + ": left out: ";
        boolean isReported = imported.report().stream().anyMatch(one -> one.contains(line));
        assertThat(cluster.contains("m" + i + "x"))
            .as("%d of %s", i, text)
            .isNotEqualTo(isReported);
        taken += isReported ? 0 : 1;
      }
      assertThat(imported.report().get(imported.report().size() - 1))
          .startsWith(alerts + " alert")
          .endsWith(": %d taken, %d left out".formatted(taken, alerts - taken));
      if (taken > 0) {
        assertThat(RuleFiles.check(Files.writeString(file, cluster))).as(cluster).isEmpty();
        for (Map.Entry<String, String> one : imported.files("x").entrySet()) {
          Files.writeString(directory.resolve(one.getKey()), one.getValue());
        }
        assertThat(RuleFiles.check(directory.resolve("cluster.yaml"))).as(cluster).isEmpty();
      }
    } finally {
      try (var files = Files.list(directory)) {
        for (Path one : files.toList()) {
          Files.delete(one);
        }
      }
      Files.delete(directory);
    }
  }

  /** Returns the problems, or else the report. */
  private String outcome(byte[]... contents) throws IOException {
    List<Path> files = new ArrayList<>();
    for (byte[] content : contents) {
      files.add(Files.write(folder.resolve((files.size() + 1) + ".yml"), content));
    }
    AlertImport imported = AlertImport.of(files, /* withInfo= */ false);
    List<String> problems =
        imported.problems().stream().map(one -> one.place() + ": " + one.message()).toList();
    return String.join("; ", problems.isEmpty() ? imported.report() : problems)
        .replace(folder + "/", "");
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiterString = "~>",
      quoteCharacter = '\u0001',
      textBlock =
          """
          rules: { Long: { expr: a > 1, labels: { severity: page } } } ~> 1 alert: 1 taken, 0 left out
          [{ op: add, path: /spec/groups/0/rules/-, value: RULE }] ~> 1 alert: 1 taken, 0 left out
          {¶→"groups": [{¶→→"rules": [RULE]}]} ~> 1 alert: 1 taken, 0 left out
          own: { enabled: false, rules: [RULE] } ~> A: left out: it is switched off with 'enabled: false'; 1 alert: 0 taken
          parameters: [{ name: 'rules[0].alert', value: A }] ~> A: left out: it is set by parameters of a Helm chart; render it first
          values: |¶  rules:¶  - alert: A¶    expr: a > 1¶    expr: b ~> A: left out: 1.yml:2, in 'values':4:3: duplicate key 'expr'; 1 alert: 0 taken
          values: |¶  rules:¶  {{- if .Values.a }}¶  - RULE ~> A: left out: 1.yml:2, in 'values': it is in a template; render it first
          groups:¶{{- if .Values.a }}¶- rules: [RULE] ~> 1.yml:2:1: this is a template of Helm or a similar tool, not YAML: render it first
          ---¶kind: PrometheusRule¶spec: {{ toYaml .Values.rules }} ~> 1.yml:3:7: this is a template of Helm
          groups:¶- rules:¶  - alert: A¶    expr: a > 1¶    annotations:¶      summary: {{ $value }} ~> 1.yml:6:
          groups: [{ rules: [GRAFANA, GRAFANA] }] ~> 1.yml:1:1: Grafana's alerts cannot be imported; write each query
          kind: ConfigMap¶data:¶  a.yaml: |¶    groups: [{ rules: [GRAFANA] }] ~> Wait: left out: Grafana's alerts cannot be imported
          groups:¶→- rules: [RULE] ~> 1.yml:2:1:
          """)
  void file_ofAnyForm_isReadOrRefusedWithTheCause(String text, String outcome) throws IOException {
    String yaml =
        text.replace("¶", "\n")
            .replace("→", "\t")
            .replace("RULE", RULE)
            .replace(
                "GRAFANA",
                "{ title: Wait, condition: B, data: [{ datasourceUid: p, model: { expr: a } }] }");

    assertThat(outcome(yaml.getBytes(UTF_8))).startsWith(outcome);
  }

  @Test
  void file_withoutRulesAmongOthers_isNamed() throws IOException {
    assertThat(
            outcome(
                groups("- " + RULE).getBytes(UTF_16),
                "kind: HelmRelease\nspec: { values: { replicas: 2 } }".getBytes(UTF_8),
                "kind: Service\nname: {{ .Release.Name }}-alertmanager".getBytes(UTF_8)))
        .isEqualTo(
            "2.yml: ignored, because it has no Prometheus rules; 3.yml: ignored, because it has no"
                + " Prometheus rules; 1 alert: 1 taken, 0 left out");
  }

  @Test
  void file_inAnotherEncoding_isRefusedWithTheCause() throws IOException {
    String rules = groups("- " + RULE) + "# Größe\n";

    assertThat(outcome(rules.getBytes(ISO_8859_1), rules.getBytes(Charset.forName("UTF-32LE"))))
        .isEqualTo(
            "1.yml: line 5 is not UTF-8 text: save the file as UTF-8; 2.yml: the file is binary or"
                + " UTF-32: save it as UTF-8");
  }

  @Test
  void aliases_thatMultiplyValues_areRefused() throws IOException {
    StringBuilder yaml =
        new StringBuilder("a0: &a0 " + "groups ".repeat(TestSize.isQuick() ? 1 : 100) + "\n");
    for (int i = 1; i < 30; i++) {
      yaml.append("a%1$d: &a%1$d [*a%2$d, *a%2$d]\n".formatted(i, i - 1));
    }

    assertThat(outcome(yaml.toString().getBytes(UTF_8))).contains("more than 5000000 values");
  }
}
