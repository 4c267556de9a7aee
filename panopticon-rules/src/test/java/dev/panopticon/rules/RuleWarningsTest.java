package dev.panopticon.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.rules.problem.Code;
import dev.panopticon.rules.problem.Problem;
import dev.panopticon.testing.Logged;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RuleWarningsTest {
  @TempDir private Path folder;

  @ParameterizedTest
  @ValueSource(ints = {0, 2_000})
  void load_mistakeAmongAnyNumberOfChecks_isLogged(int others) throws Exception {
    try (Logged logged = Logged.by(RuleFiles.class)) {
      RuleFiles.load(write(others));

      assertThat(logged.await(folder.toString()).message()).contains("wrong unit");
    }
  }

  @Test
  void warnings_whileTheLoggerIsOff_areStillFound() throws IOException {
    Logger logger = Logger.getLogger(RuleFiles.class.getName());
    Level before = logger.getLevel();
    logger.setLevel(Level.OFF);
    try (RuleWatch watch = RuleFiles.watch(write(0))) {
      assertThat(watch.warnings()).map(Problem::code).containsExactly(Code.WRONG_UNIT);
    } finally {
      logger.setLevel(before);
    }
  }

  private Path write(int others) throws IOException {
    return Files.writeString(
        folder.resolve("shop.yaml"),
        """
        panopticon: 1
        cluster: shop
        components:
          shop:
            voters: 1
            checks:
              cache: { query: cache_used_ratio, healthy: value < 80 }
        """
            + IntStream.range(0, others)
                .mapToObj("      c%d: { query: queued, healthy: value < 5 }\n"::formatted)
                .collect(Collectors.joining()));
  }
}
