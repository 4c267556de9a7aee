package dev.panopticon.rules.internal.draft.print;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.rules.internal.yaml.Node.Mapping;
import dev.panopticon.rules.internal.yaml.YamlReader;
import dev.panopticon.rules.problem.Problems;
import dev.panopticon.rules.problem.Source;
import org.junit.jupiter.api.Test;

class BlockTest {
  private static Block db(String keys) {
    String text = "db: " + keys;
    Mapping file =
        YamlReader.read(Source.of("cluster.yaml", text), text, new Problems()).orElseThrow();
    return new Block(text, file.section("db"));
  }

  @Test
  void replacing_changesOfAWorkload_switchesOnWhatOnlyTheSharedRulesSwitchOff() {
    Block shared = db("{ checks: { lag: { enabled: false }, replicas: { enabled: unmeasured } } }");

    assertThat(db("{ checks: { lag: { enabled: false } } }").replacing("db", shared).text())
        .isEqualTo("  db: {checks: {lag: {enabled: \"false\"}, replicas: ~}}\n");
    assertThat(db("{ stack: shop }").replacing("db", shared).text())
        .isEqualTo("  db: {stack: \"shop\", checks: ~}\n");
  }

  @Test
  void relaxed_countsUnmeasuredChecksAndRaisedLatencyLimits() {
    assertThat(
            db("{ with: { http_latency: 4 }, checks: { lag: { enabled: unmeasured } } }").relaxed())
        .isEqualTo(2);
  }
}
