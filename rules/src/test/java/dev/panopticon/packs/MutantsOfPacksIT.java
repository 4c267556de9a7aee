package dev.panopticon.packs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.rules.trial.Mutant;
import dev.panopticon.rules.trial.RuleTests;
import dev.panopticon.testing.TestSize;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The tests of the shipped rules must notice mistakes that are planted in them. */
class MutantsOfPacksIT {
  /**
   * The share of mistakes that the tests notice at least. Most of the others are a dropped label or
   * another {@code fold}: a test notices those only if a voter has several samples. The rest are
   * mostly changes of a query that hardly alter its result.
   */
  private static final double NOTICED = 0.98;

  @Test
  void mutants_ofTheShippedRules_areNoticed() throws IOException {
    List<Mutant> mutants = RuleTests.load(testFiles()).mutants();
    List<Mutant> survivors = mutants.stream().filter(Mutant::isSurvivor).toList();

    assertThat(mutants).isNotEmpty();
    assertThat(1 - (double) survivors.size() / mutants.size())
        .as(() -> survivors.stream().map(Mutant::toString).collect(Collectors.joining("\n")))
        .isGreaterThanOrEqualTo(NOTICED);
  }

  /**
   * Chooses by the rules under test, because several test files may cover the same rules together.
   */
  private static List<Path> testFiles() throws IOException {
    List<Path> chosen = new ArrayList<>();
    try (Stream<Path> files = Files.walk(Path.of("tests"))) {
      for (Path file : files.filter(one -> one.toString().endsWith(".yaml")).sorted().toList()) {
        String rules =
            Files.readAllLines(file).stream()
                .filter(line -> line.startsWith("rules: "))
                .findFirst()
                .orElseThrow();
        if (TestSize.includes(rules.replace("../../", "../"), 8)) {
          chosen.add(file);
        }
      }
    }
    return chosen;
  }
}
