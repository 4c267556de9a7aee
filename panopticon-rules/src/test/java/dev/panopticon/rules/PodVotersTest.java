package dev.panopticon.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.check.VoterStatus;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.insight.LostNode;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.SampleText;
import dev.panopticon.core.sample.Snapshot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PodVotersTest {
  private static final String RULES =
      "{ panopticon: 1, cluster: site, components: { cart: { jobs: cart, voters: 2 } } }";
  private static final String SAMPLES =
      """
      up{job="cart",instance="%1$s:80",pod="%2$s"} 0 0
      up{job="cart",instance="%1$s:81",pod="%3$s"} 0 0
      up{job="cart",instance="10.244.0.1:80",pod="cart-0"} 1 0
      """;

  @TempDir Path folder;

  @ParameterizedTest
  @CsvSource({
    "10.244.0.2, cart-1, cart-1, cart-1, 0",
    "[fd00::2], cart-1, cart-1, cart-1, 0",
    "cart-1, cart-1, cart-1, cart-1, 0",
    "10.0.0.2, '', '', 10.0.0.2, 1",
    "10.0.0.2, kube-proxy-x2x4b, '', 10.0.0.2, 1",
    "10.0.0.2, kube-proxy-x2x4b, cilium-x2x4b, 10.0.0.2, 1",
    "10.0.0.2, node-exporter-x2x4b, node-exporter-x2x4b, 10.0.0.2, 1",
    "db1, exporter-0, exporter-0, db1, 1"
  })
  void hostWithTwoDeadTargets_isANamedPodOrALostNode(
      String host, String pod, String otherPod, String name, int lostNodes) throws IOException {
    Cluster cluster = RuleFiles.load(Files.writeString(folder.resolve("c.yaml"), RULES));
    Answer up =
        new Answer.Samples(SampleText.parse(SAMPLES.formatted(host, pod, otherPod)), List.of());

    ClusterStatus status =
        cluster.evaluate(
            new Snapshot(
                Instant.EPOCH,
                Map.of(cluster.components().get(0).checks().get(0).queries().get(0), up)));

    assertThat(status.explain()).contains(" " + name + ": 0");
    assertThat(LostNode.in(status)).hasSize(lostNodes);
    assertThat(status.components().get(0).checks().get(0).voters())
        .map(VoterStatus::voter)
        .containsExactly(host, "10.244.0.1");
  }
}
