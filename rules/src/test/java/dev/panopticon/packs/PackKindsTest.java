package dev.panopticon.packs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.evidence.Kind;
import dev.panopticon.rules.RuleFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The kind of a pack decides whether the services of a stack are guessed to need it. */
class PackKindsTest {
  @Test
  void packsForAnExporter_stateTheirKind_orInheritIt() throws IOException {
    try (Stream<Path> files = Files.list(Path.of("."))) {
      List<Path> packs = files.filter(file -> file.toString().endsWith(".yaml")).toList();
      assertThat(packs).isNotEmpty();
      for (Path pack : packs) {
        String text = Files.readString(pack);
        if (text.contains("\nneeds:")) {
          assertThat(text).as("%s", pack).containsPattern("(?m)^extends:|^init: .*kind:|^  kind:");
        }
      }
    }
  }

  @ParameterizedTest
  @CsvSource({"redis, redis-trends, 1", "redis-trends, redis, 1", "etcd, etcd-trends, 0"})
  void service_isGuessedToNeedOnlyAStore_inAnyOrderOfItsPacks(
      String first, String second, int guesses, @TempDir Path folder) throws IOException {
    String rules =
        """
        panopticon: 1
        cluster: site
        components:
          web: { stack: a, jobs: web, voters: 1, init: { kind: service } }
          other: { stack: a, extends: [classpath:%s.yaml, classpath:%s.yaml], with: { %s: 3 } }
        """
            .formatted(first, second, first.equals("etcd") ? "etcd_members" : "redis_servers");

    Cluster cluster = RuleFiles.load(Files.writeString(folder.resolve("cluster.yaml"), rules));

    assertThat(cluster.component("web").orElseThrow().dependencies()).hasSize(guesses);
  }

  @ParameterizedTest
  @CsvSource({"etcd, PLATFORM", "ledger, UNKNOWN"})
  void packOfASystem_withoutAKind_isNoDispensableStore(String id, Kind kind, @TempDir Path folder)
      throws IOException {
    Files.writeString(
        folder.resolve("copy.yaml"),
        Files.readString(Path.of("etcd.yaml"))
            .replaceFirst("(?m)^init:.*\n(  .*\n)*", "")
            .replace("component: etcd", "component: " + id));
    String rules =
        """
        panopticon: 1
        cluster: site
        components:
          other: { stack: a, extends: copy.yaml, with: { etcd_members: 3 } }
        """;

    Cluster cluster = RuleFiles.load(Files.writeString(folder.resolve("cluster.yaml"), rules));

    assertThat(cluster.components().get(0).position().kind()).isEqualTo(kind);
  }
}
