package dev.panopticon.samples.quickstart;

import dev.panopticon.rules.trial.RuleTests;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class RulesTest {
  @Test
  void rules_areValidAndPassTheirTests() {
    RuleTests.verifyStrictly(Path.of("src/test/rules"));
  }
}
