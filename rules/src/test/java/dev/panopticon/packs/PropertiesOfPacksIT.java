package dev.panopticon.packs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.rules.RuleFiles;
import dev.panopticon.rules.property.RuleProperties;
import dev.panopticon.rules.property.Snapshots;
import dev.panopticon.testing.TestSize;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import net.jqwik.api.RandomGenerator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What every rule file must satisfy, of every shipped one, for clusters of several sizes. */
@Execution(ExecutionMode.CONCURRENT)
class PropertiesOfPacksIT {
  private static final Path RULES = Path.of("swarm-cluster.yaml");

  /** This pack votes by a label for which its selectors allow only one value. */
  private static final String FIXED_VOTER = "kubernetes-ready-pods.yaml";

  @TempDir Path folder = Path.of("");

  static List<Integer> sizes() {
    return TestSize.isQuick() ? List.of(5) : List.of(1, 5);
  }

  @ParameterizedTest
  @MethodSource("sizes")
  void shippedRules_satisfyAllProperties(int nodes) {
    Cluster cluster = RuleFiles.load(RULES, Map.of("nodes", nodes, "lost_peers_tolerated", 1));

    assertThatCode(() -> RuleProperties.check(cluster)).doesNotThrowAnyException();
  }

  static Stream<Pack> packsAlone() {
    return Pack.all().stream().filter(Pack::isAlone).filter(pack -> !pack.map("checks").isEmpty());
  }

  static Stream<Pack> families() {
    return packsAlone().filter(PropertiesOfPacksIT::isFamily);
  }

  static Stream<Pack> packsWithoutFamilies() {
    return packsAlone()
        .filter(pack -> !isFamily(pack))
        .filter(pack -> pack.file().equals(FIXED_VOTER) || TestSize.includes(pack.file(), 5));
  }

  private static boolean isFamily(Pack pack) {
    return pack.keys().containsKey("each");
  }

  @ParameterizedTest
  @MethodSource("families")
  void snapshots_ofAFamilyBeforeItsDiscovery_areNeverHealthy(Pack pack) throws IOException {
    Cluster cluster = pack.alone(folder, 3);
    RandomGenerator<Snapshot> snapshots = Snapshots.of(cluster).generator(1_000);
    Random random = new Random(Long.getLong("seed", 1));

    assertThat(Stream.generate(() -> snapshots.next(random).value()).limit(TestSize.of(200)))
        .noneMatch(snapshot -> cluster.evaluate(snapshot).rating().isHealthy());
  }

  /** Otherwise, properties would hardly ever see that a component is healthy. */
  @ParameterizedTest
  @MethodSource("packsWithoutFamilies")
  void snapshots_ofEveryPack_areOftenHealthy(Pack pack) throws IOException {
    assertOftenHealthy(pack.alone(folder, 3));
  }

  @Test
  void snapshots_ofTheReferenceCluster_areOftenHealthy() {
    assertOftenHealthy(RuleFiles.load(RULES));
  }

  private static void assertOftenHealthy(Cluster cluster) {
    RandomGenerator<Snapshot> snapshots = Snapshots.of(cluster).generator(1_000);
    Random random = new Random(Long.getLong("seed", 1));

    assertThat(
            Stream.generate(() -> snapshots.next(random).value())
                .limit(1_000)
                .filter(snapshot -> cluster.evaluate(snapshot).rating().isHealthy())
                .limit(50))
        .hasSize(50);
  }

  static Stream<String> electing() {
    return Stream.of("consul-servers", "etcd", "zookeeper", "nomad", "vault", "mongodb")
        .limit(TestSize.isQuick() ? 2 : Long.MAX_VALUE);
  }

  @ParameterizedTest
  @MethodSource("electing")
  void lostMajority_ofServersThatElect_isCritical(String name) {
    Pack pack =
        Pack.all().stream()
            .filter(one -> one.file().equals(name + ".yaml"))
            .findFirst()
            .orElseThrow();

    assertThatCode(() -> RuleProperties.checkLostMajority(name, size -> alone(pack, size)))
        .doesNotThrowAnyException();
  }

  private Cluster alone(Pack pack, int size) {
    try {
      return pack.alone(folder, size);
    } catch (IOException unexpected) {
      throw new UncheckedIOException(unexpected);
    }
  }

  @ParameterizedTest
  @MethodSource("packsAlone")
  void pack_ofAnySize_isWithoutProblems(Pack pack) throws IOException {
    int largest = TestSize.includes(pack.file(), 5) ? 7 : 1;
    for (int size = 1; size <= largest; size++) {
      assertThat(pack.alone(folder, size).components()).hasSize(1);
    }
  }

  @Test
  void shippedFiles_exceptFamilies_areAllInAClusterThatIsShipped() {
    List<String> included =
        Pack.files()
            .flatMap(PropertiesOfPacksIT::includedOrExtended)
            .map(include -> include instanceof Map<?, ?> keys ? Pack.text(keys, "file") : include)
            .map(Object::toString)
            .distinct()
            .toList();

    assertThat(Pack.all())
        .filteredOn(pack -> !isFamily(pack))
        .extracting(Pack::file)
        .isSubsetOf(included);
  }

  private static Stream<Object> includedOrExtended(Pack file) {
    List<Object> used = new ArrayList<>(Pack.list(file.keys().get("include")));
    used.addAll(Pack.list(file.keys().get("extends")));
    for (Object component : file.map("components").values()) {
      used.addAll(Pack.list(((Map<?, ?>) component).get("extends")));
    }
    return used.stream();
  }
}
