package dev.panopticon.core.evidence;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.internal.promql.LabelMatcher;
import dev.panopticon.core.internal.text.PodNames;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.testing.GeneratedPods;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WorkloadTest {
  private static Map<String, List<String>> podsByKind(String name) {
    return Map.of(
        Workload.DEPLOYMENT, GeneratedPods.ofDeployment(name),
        Workload.DAEMON_SET, GeneratedPods.ofDaemonSet(name),
        Workload.STATEFUL_SET, List.of(name + "-0", name + "-12"));
  }

  private static List<String> pods(String name) {
    return podsByKind(name).values().stream().flatMap(List::stream).toList();
  }

  private static LabelMatcher wildcard(String name) {
    return new LabelMatcher("pod", List.of(name + "-*"));
  }

  @Test
  void ofPod_nameOfAnyLength_findsTheWorkload() {
    for (String name : GeneratedPods.workloads()) {
      podsByKind(name)
          .forEach((kind, pods) -> {
            Workload owner = new Workload("shop", kind, name);
            Workload expected = name.length() < 57 ? owner : owner.asNamedByPods();
            assertThat(name).startsWith(expected.name());
            assertThat(pods)
                .map(pod ->
                    Workload.ofPod(Labels.of("up", "namespace", "shop", "pod", pod)).orElseThrow())
                .containsOnly(expected);
          });
    }
  }

  @Test
  void wildcard_nameOfAnyLength_selectsItsPodsAndThoseOfItsCanary() {
    for (String name : GeneratedPods.workloads()) {
      assertThat(pods(name))
          .allMatch(wildcard(name)::allows)
          .allMatch(pod -> wildcard(PodNames.stem(pod)).allows(pod));
      assertThat(pods(name + "-canary")).allMatch(wildcard(name)::allows);
      assertThat(PodNames.ofPattern(wildcard(name).pattern())).isEqualTo(name);
    }
  }

  @Test
  void wildcard_whileThePodsDiffer_selectsNoLongerName() {
    for (String name : GeneratedPods.workloads()) {
      for (String ending :
          name.length() < 57 ? List.of("s", "-api", "-exporter") : List.<String>of()) {
        assertThat(pods(name + ending)).as(name).noneMatch(wildcard(name)::allows);
      }
    }
  }

  @ParameterizedTest
  @CsvSource({
    "cart-api-7d9f8b6c5-x2x4b, deployment, cart-api",
    "cart-bcdffdcb-24567, deployment, cart",
    "orders-db-0, statefulset, orders-db",
    "kafka-12, statefulset, kafka",
    "payments-reconciliation-and-settlement-worker-europe-7d9f8x2x4b, deployment, payments-reconciliation-and-settlement-worker-europe",
    "promtail-24567, daemonset, promtail",
    "fluent-bit-x2x4b, daemonset, fluent-bit",
    "calico-node-x2x4b, daemonset, calico-node",
    "node-local-dns-x2x4b, daemonset, node-local-dns"
  })
  void ofPod_readsTheOwnerFromTheName(String pod, String kind, String name) {
    assertThat(Workload.ofPod(Labels.of("up", "namespace", "shop", "pod", pod)))
        .contains(new Workload("shop", kind, name));
  }
}
