package dev.panopticon.samples.statuspage.live;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.insight.FaultTolerance;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.rules.RuleFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ToleranceCacheTest {
  private static final int NODES = 22;

  private final Deque<Runnable> searches = new ArrayDeque<>();
  private final ToleranceCache cache = new ToleranceCache(searches::add);

  private Optional<Integer> survived(Cluster cluster, int minute, int down) {
    List<Sample> up =
        IntStream.range(0, NODES)
            .mapToObj(node ->
                Sample.of(
                    Labels.of("up", "job", "db", "instance", "n" + node), node < down ? 0 : 1))
            .toList();
    Snapshot snapshot =
        new Snapshot(
            Instant.ofEpochSecond(60L * minute),
            Map.of(cluster.queries().iterator().next(), Answer.of(up)));
    return cache.quick(cluster.evaluate(snapshot)).map(FaultTolerance::survivedLosses);
  }

  @Test
  void tolerance_ofManyNodes_isSearchedAside_andOnlyHoldsForTheSameVotes(@TempDir Path folder)
      throws IOException {
    String rules =
        """
        panopticon: 1
        cluster: big
        components:
          db: { jobs: db, voters: 22, checks: { up: { combine: { healthy: 22, warning: 20 } } } }
        """;
    Cluster cluster =
        RuleFiles.load(Files.writeString(folder.resolve("big.yaml"), rules), Map.of());

    assertThat(survived(cluster, 0, 0)).isEmpty();
    assertThat(survived(cluster, 0, 0)).isEmpty();
    searches.remove().run();
    assertThat(survived(cluster, 1, 0)).hasValue(2);
    assertThat(searches).isEmpty();

    assertThat(survived(cluster, 1, 1)).as("after a loss").isEmpty();
    searches.remove().run();
    assertThat(survived(cluster, 3, 1)).as("while it is renewed").hasValue(1);
    assertThat(searches).hasSize(1);
    assertThat(survived(cluster, 5, 1)).as("too old").isEmpty();
  }
}
