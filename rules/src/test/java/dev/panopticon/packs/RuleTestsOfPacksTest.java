package dev.panopticon.packs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import dev.panopticon.rules.draft.RulePack;
import dev.panopticon.rules.trial.Coverage;
import dev.panopticon.rules.trial.RuleTests;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The tests of the shipped rules, written as their users would write them. */
class RuleTestsOfPacksTest {
  private static final RuleTests TESTS = RuleTests.load(Path.of("tests"));

  @TestFactory
  Stream<DynamicTest> rules() {
    return TESTS.stream().map(test -> dynamicTest(test.name(), test::verify));
  }

  /** The other tests of these packs use the reference cluster, which switches hold times off. */
  @TestFactory
  Stream<DynamicTest> holdTimes() {
    return RuleTests.load(Path.of("src/test/hold-times")).stream()
        .map(test -> dynamicTest(test.name(), test::verify));
  }

  @Test
  void tests_ofTheShippedRules_areUpToDate() {
    assertThat(TESTS.run())
        .filteredOn(result -> result.isPassed() && !result.details().isEmpty())
        .extracting(result -> result.test() + ": " + result.details())
        .isEmpty();
  }

  /** Packs without checks have no tests of their own. */
  static Stream<Path> testsOfPacks() {
    return RulePack.all().stream().map(pack -> Path.of("tests", pack.file())).filter(Files::exists);
  }

  @ParameterizedTest
  @MethodSource("testsOfPacks")
  void tests_ofAPack_haveThreeOutagesAndThreeEverydayEvents(Path tests) throws IOException {
    for (String kind : List.of("outage", "everyday event")) {
      assertThat(Files.readAllLines(tests))
          .filteredOn(line -> line.matches("  [\"']?" + kind + ", .*"))
          .as("tests named '%s, ...'", kind)
          .hasSizeGreaterThanOrEqualTo(3);
    }
  }

  @Test
  void coverage_ofTheShippedRules_isWhole() {
    Coverage coverage = TESTS.coverage();

    assertThat(coverage.missing()).isEmpty();
    assertThat(coverage.goals()).isNotEmpty();
  }
}
