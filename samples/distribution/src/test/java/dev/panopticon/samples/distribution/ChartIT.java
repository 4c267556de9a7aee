package dev.panopticon.samples.distribution;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.testing.Generation;
import dev.panopticon.testing.Programs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.yaml.snakeyaml.Yaml;

/** The chart, as Helm renders it without a cluster. */
class ChartIT {
  @TempDir private Path folder;

  @Test
  void chart_passesTheLinter() throws Exception {
    assertThat(run(helm(), "lint", "--strict", "chart", "--set=image=x"))
        .contains("0 chart(s) failed");
  }

  @Test
  void defaults_areAPairThatWritesItsRules_withARandomPassword() throws Exception {
    YamlTree chart = render();

    assertThat(chart.at("StatefulSet", "spec", "replicas")).isEqualTo(2);
    assertThat(pod(chart).at("initContainers", 0, "args"))
        .isEqualTo(List.of("init", "--wait", "--cluster=kubernetes"));
    assertThat(arguments(chart)).contains("--password-file=").doesNotContain("--alertmanager");
    assertThat(chart.at("Secret", "data", "password"))
        .isNotEqualTo(render().at("Secret", "data", "password"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "http://a | --alertmanager=http://a]",
        "{http://a,http://b} | --alertmanager=http://a, --alertmanager=http://b]"
      })
  void alertmanager_isOneAddressOrAList(String value, String end) throws Exception {
    assertThat(arguments(render("--set=alertmanager=" + value))).endsWith(end);
  }

  @Test
  void givenRules_stayText_andReplaceInit() throws Exception {
    String rules = "  # \"Köln\" <&>\r\n---\nfault: '{{ $labels.pod }}'\n";
    YamlTree chart =
        render("--set-file=rules=" + Files.writeString(folder.resolve("rules"), rules));

    assertThat(chart.at("ConfigMap", "data", "cluster.yaml")).isEqualTo(rules);
    assertThat(pod(chart).at("initContainers")).isNull();
    assertThat(arguments(chart)).startsWith("[serve, /etc/panopticon/cluster.yaml,");
  }

  @Test
  void chart_agreesWithThePlainManifest() throws Exception {
    YamlTree chart = render();
    YamlTree manifest =
        YamlTree.byKind(Files.readString(Path.of("../status-page/deploy/kubernetes.yaml")));
    YamlTree plainPod = manifest.below("Deployment", "spec", "template", "spec");

    for (String key : List.of("securityContext", "automountServiceAccountToken")) {
      assertThat(pod(chart).at(key)).isNotNull().isEqualTo(plainPod.at(key));
    }
    for (String key :
        List.of(
            "ports",
            "startupProbe",
            "livenessProbe",
            "readinessProbe",
            "resources",
            "securityContext")) {
      assertThat(pod(chart).at("containers", 0, key))
          .isNotNull()
          .isEqualTo(plainPod.at("containers", 0, key));
    }
    assertThat(chart.at("Service", "spec", "ports"))
        .isEqualTo(manifest.at("Service", "spec", "ports"));
    assertThat(
            alerts(chart)
                .replace(",namespace=\"monitoring\"", "")
                .replaceFirst("\\((up.*?)\\) unless .*? 1200", "$1"))
        .isEqualTo(alerts(manifest));
  }

  @Test
  void alertAboutItself_waitsForTheFirstStart() throws Exception {
    Files.writeString(
        folder.resolve("rules.yml"), new Yaml().dump(render().at("PrometheusRule", "spec")));
    String test =
        """
        rule_files: [rules.yml]
        tests:
          - interval: 1m
            input_series:
              - { series: 'kube_statefulset_created{statefulset="status-page",namespace="monitoring"}', values: 0x30 }
            promql_expr_test:
              - { expr: count(ALERTS), eval_time: 19m, exp_samples: [] }
              - { expr: 'count(ALERTS{alertstate="firing"})', eval_time: 23m, exp_samples: [value: 1] }
        """;
    Path file = Files.writeString(folder.resolve("test.yml"), test);

    assertThat(run(Generation.CURRENT.promtool(), "test", "rules", file.toString()))
        .contains("SUCCESS");
  }

  private static String alerts(YamlTree objects) {
    return objects.at("PrometheusRule", "spec").toString().replaceAll("`.*?`", "");
  }

  private static YamlTree pod(YamlTree chart) {
    return chart.below("StatefulSet", "spec", "template", "spec");
  }

  private static String arguments(YamlTree chart) {
    return pod(chart).at("containers", 0, "args").toString();
  }

  private static YamlTree render(String... settings) throws Exception {
    Stream<String> fixed =
        Stream.of("template", "status-page", "chart", "--namespace=monitoring", "--set=image=x");
    return YamlTree.byKind(
        run(helm(), Stream.concat(fixed, Stream.of(settings)).toArray(String[]::new)));
  }

  private static Path helm() {
    return Programs.requireOfConda("helm", "kubernetes-helm");
  }

  private static String run(Path program, String... arguments) throws Exception {
    Process process =
        new ProcessBuilder(
                Stream.concat(Stream.of(program.toString()), Stream.of(arguments)).toList())
            .redirectErrorStream(true)
            .start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertThat(process.waitFor()).as(output).isZero();
    return output;
  }
}
