package dev.panopticon.samples.cli.month;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.panopticon.rules.draft.DraftException;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A Kubernetes that only OpenTelemetry's collector reports. */
class UnratedKubernetesIT {
  private static final String SAID = "nodes and workloads of Kubernetes";
  private static final String POD = "k8s_namespace_name=shop,k8s_pod_name=cart-7d9f8b6c5d-x2x4b";

  private final Scrapes scrapes = new Scrapes();

  @Test
  void isListedAsNotMeasured_whileThereIsNoKubeStateMetrics(@TempDir Path folder) throws Exception {
    Instant withoutTargets = run("k8s_pod_phase");
    Instant ofCluster = run("up", "k8s_pod_phase");
    Instant ofKubelets = run("up", "k8s_pod_memory_usage_bytes");
    Instant ofNone = run("up");
    Instant ofBoth = run("up", "k8s_pod_phase", "kube_node_info");

    try (SiteServer server = new SiteServer(scrapes, folder)) {
      String rules = server.init(ofCluster);

      assertThatThrownBy(() -> server.init(withoutTargets))
          .isInstanceOfSatisfying(
              DraftException.class,
              refusal -> assertThat(refusal.advice().toString()).contains(SAID));
      assertThat(server.draft(ofCluster).summary().toString()).contains("Not measured", SAID);
      assertThat(server.unmeasured(rules, ofCluster)).contains(SAID);
      assertThat(server.unmeasured(rules, ofKubelets)).contains(SAID);
      assertThat(server.unmeasured(rules, ofNone)).doesNotContain(SAID);
      assertThat(server.unmeasured(rules, ofBoth)).doesNotContain(SAID);
    }
  }

  /** Records some metrics for five minutes, and returns the time of the last scrape. */
  private Instant run(String... metrics) {
    for (int i = 0; i < 10; i++, scrapes.next()) {
      for (String metric : metrics) {
        scrapes.gauge(metric, metric.equals("up") ? "job=cart,instance=cart:80" : POD, 1);
      }
    }
    return scrapes.now().minus(Scrapes.INTERVAL);
  }
}
