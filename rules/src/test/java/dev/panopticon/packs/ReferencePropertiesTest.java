package dev.panopticon.packs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.RecordedSamples;
import dev.panopticon.rules.RuleFiles;
import dev.panopticon.rules.property.Incident;
import dev.panopticon.rules.property.Incidents;
import dev.panopticon.rules.property.RuleProperties;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Collections;
import java.util.Map;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Assume;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

/** Properties of rules, written as their users would write them. */
class ReferencePropertiesTest {
  static final Path RULES = Path.of("swarm-cluster.yaml");
  static final Cluster CLUSTER = RuleFiles.load(RULES);

  @Example
  void consul_withoutAMajority_isCritical() {
    RuleProperties.checkLostMajority(
        "consul", nodes -> RuleFiles.load(RULES, Map.of("nodes", nodes)));
  }

  @Property
  boolean swarm_withoutConsul_isNotHealthy(@ForAll("incidents") Incident incident) {
    ClusterStatus status = incident.status();
    return status.component("consul").orElseThrow().rating().isHealthy()
        || !status.component("docker-swarm").orElseThrow().rating().isHealthy();
  }

  @Property
  void consul_mostServersWithoutALeader_isCritical(@ForAll("leaderless") Incident incident) {
    Assume.that(Collections.frequency(incident.values("consul/raft-leader").values(), 0.0) >= 2);
    assertThat(incident.status().rating()).isEqualTo(Rating.CRITICAL);
  }

  @Provide
  Arbitrary<Incident> incidents() throws IOException {
    return nearHealthy().arbitrary();
  }

  @Provide
  Arbitrary<Incident> leaderless() throws IOException {
    return nearHealthy().inCheck("consul/raft-leader").between(0, 0).losing(0, 1).arbitrary();
  }

  private static Incidents nearHealthy() throws IOException {
    RecordedSamples healthy =
        RecordedSamples.read(Path.of("../samples/lab/healthy"), Instant.now());
    return Incidents.near(CLUSTER, healthy.fetch(CLUSTER.queries()));
  }
}
