package dev.panopticon.packs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.rules.RuleFiles;
import dev.panopticon.rules.trial.RuleTests;
import dev.panopticon.rules.trial.TestResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the manual says about {@link OurRulesTest} is true. */
class TutorialPropertyTest {
  private static final Path TESTS = OurRulesTest.RULES.resolveSibling("tests/shop.yaml");

  @Test
  void files_ofTheProperty_areThoseOfTheTutorial() throws IOException {
    assertThat(Files.readString(Path.of("../docs/rules/writing-rules.md")))
        .contains(Files.readString(OurRulesTest.RULES) + "```", Files.readString(TESTS) + "```");
  }

  @Test
  void missingCombine_passesTheRuleTests_butNotTheProperty(@TempDir Path folder)
      throws IOException {
    Path rules = folder.resolve("shop.yaml");
    Files.writeString(rules, Files.readString(OurRulesTest.RULES).replace("combine: worst", ""));
    Files.copy(TESTS, Files.createDirectory(folder.resolve("tests")).resolve("shop.yaml"));
    Cluster mistaken = RuleFiles.load(rules);

    assertThat(RuleTests.load(rules).run())
        .hasSize(5)
        .extracting(TestResult::details)
        .containsOnly("");
    assertThat(new OurRulesTest().fullQueues().sampleStream().limit(200))
        .extracting(incident -> mistaken.evaluate(incident.snapshot()).rating())
        .contains(Rating.WARNING);
  }
}
