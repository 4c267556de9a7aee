package dev.panopticon.core.evidence;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.sample.Labels;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WorkloadTest {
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
