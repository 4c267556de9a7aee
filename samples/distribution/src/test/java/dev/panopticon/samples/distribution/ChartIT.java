package dev.panopticon.samples.distribution;

import static dev.panopticon.samples.distribution.Helm.arguments;
import static dev.panopticon.samples.distribution.Helm.helm;
import static dev.panopticon.samples.distribution.Helm.pod;
import static dev.panopticon.samples.distribution.Helm.render;
import static dev.panopticon.samples.distribution.Helm.run;
import static dev.panopticon.samples.distribution.Helm.start;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.testing.Generation;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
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
    assertThat(pod(chart).at("initContainers", 0, "args")).isEqualTo(List.of("init", "--wait"));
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
  void usualValues_reachThePod() throws Exception {
    YamlTree chart =
        render(
            "--set=podAnnotations.a=b,podLabels.c=d,nodeSelector.e=f,tolerations[0].key=g",
            "--set=podSecurityContext.runAsUser=7,securityContext.runAsGroup=8",
            "--set=volumes[0].name=more,volumeMounts[0].name=more");

    YamlTree metadata = chart.below("StatefulSet", "spec", "template", "metadata");
    assertThat(metadata.at("annotations")).isEqualTo(Map.of("a", "b"));
    assertThat(metadata.at("labels", "c")).isEqualTo("d");
    assertThat(pod(chart).at("nodeSelector")).isEqualTo(Map.of("e", "f"));
    assertThat(pod(chart).at("tolerations")).isEqualTo(List.of(Map.of("key", "g")));
    assertThat(pod(chart).at("securityContext")).isEqualTo(Map.of("runAsUser", 7));
    assertThat(pod(chart).at("volumes").toString()).endsWith("{name=more}]");
    for (String kind : List.of("initContainers", "containers")) {
      assertThat(pod(chart).at(kind, 0, "securityContext")).isEqualTo(Map.of("runAsGroup", 8));
      assertThat(pod(chart).at(kind, 0, "volumeMounts").toString()).endsWith("{name=more}]");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "image=r:1, r:1",
    "image.repository=r, r:0.1.0",
    "'image.repository=r,image.tag=2', r:2"
  })
  void image_isANameOrItsParts(String value, String expected) throws Exception {
    YamlTree chart = YamlTree.byKind(run(helm(), "template", "page", "chart", "--set=" + value));

    assertThat(pod(chart).at("containers", 0, "image")).isEqualTo(expected);
  }

  @Test
  void onOpenShift_thePodHasNoFixedIds() throws Exception {
    YamlTree chart = render("--api-versions=security.openshift.io/v1");

    assertThat(pod(chart).at("securityContext"))
        .isEqualTo(
            Map.of("runAsNonRoot", true, "seccompProfile", Map.of("type", "RuntimeDefault")));
  }

  @Test
  void credentials_becomeAClientFileNextToTheirSecret() throws Exception {
    YamlTree chart =
        render(
            "--set=existingSecret=login,prometheusClient.existingSecret=token",
            "--set=prometheusClient.config.authorization.credentials_file=token");

    String encoded = chart.at("Secret", "data", "prometheus.yaml").toString();
    assertThat(new String(Base64.getDecoder().decode(encoded), UTF_8))
        .isEqualTo(
            "authorization:\n  credentials_file: token\nservers:\n- http://prometheus-operated:9090");
    assertThat(pod(chart).at("volumes").toString())
        .contains("path=client.yaml}]}}, {secret={name=token}}");
    String option = "--client=/etc/panopticon-prometheus/client.yaml";
    assertThat(arguments(chart)).contains(option);
    assertThat(pod(chart).at("initContainers", 0, "args").toString()).contains(option);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --set=replicas=many | replicas
          --set=prometheusClient.secret=a | secret
          --set=alertmanagerClient.config.basic_auth.username=a | needs both alertmanager and
          --api-versions=monitoring.coreos.com/v1 --set=monitoring.labels.a=b | helm diff and helmfile, so each sync would change it
          --api-versions=monitoring.coreos.com/v1 --set=existingSecret=a | helm diff and helmfile: set monitoring.labels
          """)
  void unusableValues_areRefused(String options, String message) throws Exception {
    Process helm = start(helm(), ("template page chart --set=image=x " + options).split(" "));

    assertThat(new String(helm.getInputStream().readAllBytes(), UTF_8)).contains(message);
    assertThat(helm.waitFor()).isNotZero();
  }

  @Test
  void withoutLookups_givenValuesRenderTheSameEachTime() throws Exception {
    String[] options = {
      "--api-versions=monitoring.coreos.com/v1", "--set=existingSecret=a,monitoring.labels.b=c"
    };

    assertThat(render(options).at()).isEqualTo(render(options).at());
  }

  @ParameterizedTest
  @CsvSource({
    "http://prometheus-operated:9090, monitoring",
    "http://stack-prometheus.metrics.svc:9090, metrics",
    "http://thanos-query:9090,"
  })
  void serviceOfAnOperator_getsAnAlertOnShards(String address, String namespace) throws Exception {
    String rules = render("--set=prometheus=" + address).at("PrometheusRule").toString();

    assertThat(Pattern.compile("spec_shards.namespace=\"(.*?)\"").matcher(rules).results())
        .map(match -> match.group(1))
        .isEqualTo(Stream.ofNullable(namespace).toList());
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
    return objects.at("PrometheusRule", "spec", "groups", 0).toString().replaceAll("`.*?`", "");
  }
}
