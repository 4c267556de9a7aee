package dev.panopticon.rules.property;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.check.VoterStatus;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.ServiceState;
import dev.panopticon.rules.RuleFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Generated snapshots and properties of rules whose ratings depend on traffic. */
class TrafficPropertiesIT {
  private static final String RULES =
      """
      panopticon: 1
      cluster: test
      downgrade-unneeded: %s
      components:
        db:
          voters: 2
          checks:
            up: { query: db_up, healthy: value == 1, combine: worst, exporter: scrape }
            primary: { query: primaries, by: [], voters: 1, healthy: value == 1, undercount: value == 0 }
        shop:
          voters: 2
          depends-on: { db: %s }
          checks:
            errors:
              symptom: true
              queries: { requests: requests, failed: failed }
              idle: requests < 0.05
              healthy: failed / requests < 0.01
      """;

  @TempDir private Path folder;

  private Cluster load(boolean isDowngraded, String impact) throws IOException {
    return RuleFiles.load(
        Files.writeString(folder.resolve("cluster.yaml"), RULES.formatted(isDowngraded, impact)));
  }

  @ParameterizedTest
  @CsvSource({"false, hard", "true, soft"})
  void check_blindOrDowngradedComponent_holds(boolean isDowngraded, String impact)
      throws IOException {
    RuleProperties.check(load(isDowngraded, impact));
  }

  @Test
  void generate_startsBusy_andReachesIdleAndBlind() throws IOException {
    Cluster cluster = load(false, "hard");
    SnapshotGenerator generator = new SnapshotGenerator(SimulatedCluster.of(cluster));
    Random random = new Random(Long.getLong("seed", 1));
    List<ClusterStatus> statuses =
        Stream.generate(() -> cluster.evaluate(generator.generate(random).snapshot()))
            .limit(300)
            .toList();

    assertThat(cluster.evaluate(generator.healthy().snapshot()).service())
        .isEqualTo(ServiceState.WORKING);
    assertThat(statuses)
        .anyMatch(status -> status.rating().isHealthy() && isIdle(status))
        .anyMatch(status -> check(status, "db").isBlind());
  }

  private static boolean isIdle(ClusterStatus status) {
    return check(status, "shop").voters().stream().allMatch(VoterStatus::isIdle);
  }

  private static CheckStatus check(ClusterStatus status, String component) {
    return status.component(component).orElseThrow().checks().get(0);
  }
}
