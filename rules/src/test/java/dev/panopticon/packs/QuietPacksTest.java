package dev.panopticon.packs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.rules.RuleFiles;
import dev.panopticon.rules.problem.Problem;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Users cannot correct a shipped file, so loading one must log nothing. */
class QuietPacksTest {
  /** These have no checks, and need the other components of {@code swarm-cluster.yaml}. */
  private static final List<String> OF_SWARM =
      List.of("application.yaml", "docker.yaml", "docker-swarm.yaml");

  /** This has no checks either, and is only meant to be extended. */
  private static final String REASONS = "kubernetes-pod-reasons.yaml";

  static Stream<Pack> files() {
    return Pack.files()
        .filter(pack -> !OF_SWARM.contains(pack.file()) && !pack.file().equals(REASONS));
  }

  @ParameterizedTest
  @MethodSource("files")
  void load_shippedFile_hasNoWarnings(Pack pack, @TempDir Path folder) throws IOException {
    String file =
        pack.keys().containsKey("cluster") ? pack.file() : pack.writeAlone(folder, "").toString();
    List<Problem> warnings = new ArrayList<>();
    for (int size : List.of(1, 2, 3)) {
      RuleFiles.load(file, pack.required(size), warnings::add);
    }
    assertThat(warnings).isEmpty();
  }
}
