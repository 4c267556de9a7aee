package dev.panopticon.samples.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.rules.trial.RuleTest;
import dev.panopticon.rules.trial.RuleTests;
import dev.panopticon.testing.Generation;
import dev.panopticon.testing.Sampled;
import dev.panopticon.testing.TestSize;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The series of the packs' rule tests give the same results in a real Prometheus. */
@Sampled
class PromtoolTestsIT {
  @ParameterizedTest
  @EnumSource(Generation.class)
  void queriesOfThePacks_onTheSeriesOfTheirTests_giveWhatPromtoolComputes(
      Generation generation, @TempDir Path folder) throws Exception {
    List<RuleTest> tests =
        RuleTests.load(Path.of("../../rules/tests/series")).stream()
            .filter(test -> TestSize.includes(test.file().getFileName() + test.name(), 8))
            .toList();
    Path file = folder.resolve("tests.yml");
    Path log = folder.resolve("promtool.log");

    int queries =
        generation == Generation.STABLE
            ? PromtoolTests.writeForVersion2(tests, file)
            : PromtoolTests.write(tests, file);

    assertThat(queries).isGreaterThan(100);
    Process promtool =
        new ProcessBuilder(generation.promtool().toString(), "test", "rules", file.toString())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();

    assertThat(promtool.waitFor(10, TimeUnit.MINUTES)).isTrue();
    assertThat(promtool.exitValue()).as(Files.readString(log)).isZero();
  }
}
