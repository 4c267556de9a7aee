package dev.panopticon.samples.drills;

import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import dev.panopticon.rules.trial.RuleTests;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/** Runs the rule tests of a shop with two tiers of services, which is scraped every 60 seconds. */
class TwoTiersTest {
  @TestFactory
  Stream<DynamicTest> rules() {
    return RuleTests.load(Path.of("src/test/resources/two-tiers-test.yaml")).stream()
        .map(test -> dynamicTest(test.name(), test::verify));
  }
}
