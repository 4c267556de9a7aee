package dev.panopticon.packs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.RecordedSamples;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.SampleText;
import dev.panopticon.rules.RuleFiles;
import dev.panopticon.rules.problem.Code;
import dev.panopticon.rules.problem.Problem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What users meet when they make the shipped files their own. */
class AdaptedPacksTest {

  @TempDir private Path folder;

  @ParameterizedTest
  @ValueSource(strings = {"swarm-cluster.yaml", "consul.yaml"})
  void pack_loadsByItsNameInYaml(String name) {
    assertThat(RuleFiles.load("classpath:" + name, Map.of("nodes", 3)).queries())
        .isEqualTo(RuleFiles.load(Path.of(name), Map.of("nodes", 3)).queries());
  }

  @Test
  void referenceCluster_copiedElsewhere_saysWhatToWrite() throws IOException {
    Path copy = Files.copy(Path.of("swarm-cluster.yaml"), folder.resolve("ours.yaml"));

    assertThat(RuleFiles.check(copy))
        .hasSize(7)
        .allMatch(problem -> problem.message().contains("did you mean 'classpath:"));
  }

  @ParameterizedTest
  @CsvSource({"3, HEALTHY", "2, WARNING", "1, CRITICAL"})
  void referenceCluster_ofSevenNodes_mayHaveThreeServersAndBricks(int left, Rating expected) {
    Cluster cluster =
        RuleFiles.load(
            "classpath:swarm-cluster.yaml",
            Map.of("nodes", 7, "consul_peers", 3, "gluster_bricks", 3));
    List<Sample> samples = new ArrayList<>();
    for (int node = 1; node <= 7; node++) {
      String text = "gluster_brick_available{@} %d\n".formatted(left);
      if (node <= left) {
        text +=
            """
            up{job="consul",@} 1
            consul_up{@} 1
            consul_raft_leader{@} 1
            consul_raft_peers{@} 3
            consul_serf_lan_members{@} 7
            consul_health_node_status{check="serfHealth",node="n%d",@} 1
            """
                .formatted(node);
      }
      samples.addAll(SampleText.parse(text.replace("@", "instance=\"n" + node + "\"")));
    }

    ClusterStatus status = cluster.evaluate(RecordedSamples.of(samples, Instant.EPOCH));

    assertThat(status.ratingOf("glusterfs/bricks")).isEqualTo(expected);
    assertThat(status.component("consul").orElseThrow().checks())
        .allMatch(check -> check.rating() == expected);
  }

  @Test
  void override_withACondition_isWarnedOf_andExplained() throws IOException {
    Path file =
        Files.writeString(folder.resolve("c.yaml"), Code.RELEASED_FORMULA.explanation().wrong());
    List<Problem> warnings = new ArrayList<>();

    RuleFiles.load(file.toString(), Map.of(), warnings::add);

    assertThat(warnings).anyMatch(warning -> warning.message().endsWith("`healthy: 0.1%`"));
    assertThat(RuleFiles.explain(file, Map.of()).toString())
        .contains("an earlier release of classpath:http-service.yaml");
  }
}
