package dev.panopticon.packs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.cluster.Cause;
import dev.panopticon.core.sample.RecordedSamples;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.sample.SampleText;
import dev.panopticon.rules.RuleFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The pods that a cause names in its sentence, its reason and its first step. */
class PodCausesTest {
  private static final String CRASHES =
      """
      kube_pod_container_status_waiting_reason{namespace="a-test",pod="door-5d8c7-aaaaa"} 1
      kube_pod_container_status_waiting_reason{namespace="shop",pod="agent-x2x4b"} 1
      kube_pod_container_status_waiting_reason{namespace="shop",pod="db-0"} 1
      kube_pod_container_status_waiting_reason{namespace="shop",pod="door-5d8c7-bbbbb"} 1
      kube_pod_container_status_waiting_reason{namespace="shop",pod="logs-x2x4b"} 1
      kube_daemonset_status_number_ready{namespace="shop",daemonset="agent"} 3
      kube_daemonset_status_number_ready{namespace="shop",daemonset="logs"} 0
      """;

  @TempDir Path folder;

  private Cause cause(String keys, String samples) throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("cluster.yaml"),
            "panopticon: 1\ncluster: c\ncomponents:\n  it: { %s }\n".formatted(keys));
    // The computed reasons of the packs are left unanswered, so that the test's own are shown.
    SampleSource source = RecordedSamples.of(SampleText.parse(samples), Instant.EPOCH).complete();
    return RuleFiles.load(file).evaluate(source).withReasons(source).causes().stream()
        .filter(one -> one.id().equals("it"))
        .findFirst()
        .orElseThrow();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          door-5d8c7-bbbbb | extends: classpath:kubernetes-pods.yaml, with: { deployment: door, deployment_job: a }, where: { namespace: shop }
          db-0             | extends: classpath:kubernetes-ready-pods.yaml, with: { workloads: [db], workload_namespace: shop }, where: { namespace: a-test, pod: door-* }
          door-5d8c7-bbbbb | where: { namespace: shop, pod: door-* }, checks: { a: { query: missing, voters: 1, healthy: value > 0 } }
          logs-x2x4b       | checks: { a: { query: kube_daemonset_status_number_ready, by: [namespace, daemonset], voters: 2, healthy: value > 0 } }
          """)
  void reason_isThatOfAnOwnPod(String pod, String keys) throws IOException {
    String reasons =
        ", reasons: { own: { query: kube_pod_container_status_waiting_reason, fault: '{{ $labels.pod }}' } }";
    String wanted = "kube_deployment_spec_replicas{namespace=\"shop\",deployment=\"door\"} 1\n";

    assertThat(cause(keys + reasons, CRASHES + wanted).reason()).isEqualTo(pod);
  }

  @ParameterizedTest
  @CsvSource({"0, wiki-5d8c7-bbbbb", "9, deploy/wiki"})
  void firstStep_readsTheLogOfAFailingPod(int errorsOfOther, String read) throws IOException {
    Cause cause =
        cause(
            "runbook: 'First: `kubectl -n a logs --since=10m deploy/wiki`.', checks: { a: { query: errors, by: pod, voters: 2, healthy: value < 1 } }",
            "errors{pod=\"wiki-5d8c7-aaaaa\"} %d\nerrors{pod=\"wiki-5d8c7-bbbbb\"} 9\n"
                .formatted(errorsOfOther));

    assertThat(cause.firstStep()).endsWith("--since=10m " + read + "`.");
  }

  @ParameterizedTest
  @CsvSource({"db-0, on", "db-exporter-c67854969-dpl49, according to"})
  void store_isNotDownOnThePodOfItsExporter(String pod, String words) throws IOException {
    Cause cause =
        cause(
            "extends: classpath:redis.yaml, with: { redis_servers: 1 }",
            "up%1$s 1\nredis_up%1$s 0\n"
                .formatted(
                    "{job=\"redis\",instance=\"10.1.0.1:9121\",namespace=\"a\",pod=\""
                        + pod
                        + "\"}"));

    assertThat(cause.sentence()).contains(words + " " + pod);
  }

  /** kubernetes-workloads.yaml was released with other ids, so it cannot inherit these checks. */
  @ParameterizedTest
  @CsvSource({"pods, deployments", "missing-pods, missing-pods", "rollout, rollouts"})
  void deployments_areRatedAlike_aloneAndTogether(String alone, String together) {
    Map<?, ?> one = check("kubernetes-deployments.yaml", alone);
    Map<?, ?> all = check("kubernetes-workloads.yaml", together);

    for (String key : List.of("value", "healthy", "warning", "else")) {
      assertThat(Pack.text(all, key)).as(key).isEqualTo(Pack.text(one, key));
    }
  }

  private static Map<?, ?> check(String file, String id) {
    return Pack.map(Pack.map(Pack.read(file), "checks"), id);
  }
}
