package dev.panopticon.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.rules.problem.Problem;
import dev.panopticon.rules.trial.Mutant;
import dev.panopticon.rules.trial.RuleTest;
import dev.panopticon.rules.trial.RuleTests;
import dev.panopticon.rules.trial.TestResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Plants mistakes that are easily made into tested rules, and shows what finds each of them.
 *
 * <p>{@code first.yaml} has the two tests that everybody writes first. They notice no mistake, but
 * mutants name the keys in which it would go unnoticed. {@code whole.yaml} has a test for each of
 * these.
 */
class PlantedMistakesTest {
  private static final Path PLANTED = Path.of("src/test/resources/planted");
  private static final LocalDate TODAY = LocalDate.of(2026, 1, 1);

  @TempDir private Path folder;

  private Path rules(String right, String wrong) throws IOException {
    String rules = Files.readString(PLANTED.resolve("shop.yaml"));
    assertThat(rules).containsOnlyOnce(right);
    Files.createDirectories(folder.resolve("tests"));
    for (String tests : List.of("first.yaml", "whole.yaml")) {
      Path copy = folder.resolve("tests").resolve(tests);
      Files.writeString(copy, Files.readString(PLANTED.resolve("tests").resolve(tests)));
    }
    return Files.writeString(folder.resolve("shop.yaml"), rules.replace(right, wrong));
  }

  private static String failed(Path tests) {
    return RuleTests.load(tests).run().stream()
        .filter(result -> !result.isPassed())
        .map(TestResult::test)
        .map(RuleTest::name)
        .collect(Collectors.joining(", "));
  }

  private static List<String> survivors(String tests) {
    return RuleTests.load(PLANTED.resolve("tests").resolve(tests)).mutants().stream()
        .filter(Mutant::isSurvivor)
        .map(mutant -> "%s: %s".formatted(mutant.path(), mutant.after()))
        .toList();
  }

  private static List<String> warnings(Path rules) {
    return RuleFiles.lint(rules, Map.of(), TODAY).stream()
        .map(Problem::message)
        .map(message -> message.replaceFirst(";.*", ""))
        .toList();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      nullValues = "-",
      textBlock =
          """
          combine: majority | combine: best  | database/leader/combine/healthy: any | two servers have lost the leader | -
          up{job="web"}     | up             | frontend/up/query: any job           | the database is down             | -
          database: hard    | database: soft | frontend/depends-on/database: warn   | the database is down             | -
          free / total      | total / free   | database/space/healthy: 0.22         | the disks are nearly full        | the division fails if 'free' is 0, and the instance then counts as silent + 'healthy' seems to describe the fault, as an alert would (healthy from 0.2 · critical below 0.2)
          value < 0.5       | value < 500    | database/latency/healthy: 0.55       | the database is slow             | the limit 500 seems to be in the wrong unit: the value is in seconds, so write 0.5 for that many milliseconds
          fold: sum         | fold: max      | frontend/requests/fold: max          | requests wait in both queues     | -
          """)
  void mistake_planted_isFound(
      String right, String wrong, String mutant, String test, String warning) throws IOException {
    Path planted = rules(right, wrong);

    assertThat(failed(folder.resolve("tests/first.yaml"))).isEmpty();
    assertThat(survivors("first.yaml")).contains(mutant);
    assertThat(failed(folder.resolve("tests/whole.yaml"))).isEqualTo(test);
    assertThat(warnings(planted))
        .filteredOn(one -> !warnings(PLANTED.resolve("shop.yaml")).contains(one))
        .isEqualTo(warning == null ? List.of() : List.of(warning.split(" \\+ ")));
  }

  @Test
  void rules_withoutMistake_noneOfTheirMutantsSurvivesTheWholeTests() {
    assertThat(failed(PLANTED.resolve("tests"))).isEmpty();
    assertThat(survivors("whole.yaml")).isEmpty();
  }
}
