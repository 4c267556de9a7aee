package dev.panopticon.samples.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CommitComparisonIT {
  private static final Path ROOT = Path.of("../..");

  @Test
  void comparesTwoCheckouts() throws IOException {
    assertThat(CommitComparison.row(Workload.TOLERANCE, ROOT, ROOT, 2))
        .matches("\\| fault tolerance .*( \\| [0-9.,]+ ms){2} \\| [0-9.]+ \\|");
  }

  /** Otherwise it would silently compare the current libraries with themselves. */
  @Test
  void rejectsACheckoutThatIsNotBuilt(@TempDir Path empty) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> CommitComparison.row(Workload.TOLERANCE, empty, ROOT, 2))
        .withMessageEndingWith("build that checkout first");
  }
}
