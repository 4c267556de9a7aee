package dev.panopticon.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.RecordedSamples;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.SampleText;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.core.watch.StatusTracker;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The sentence of a cause says nothing twice, and nothing that misleads. */
class CauseSentencesTest {
  private static final Cluster RULES =
      RuleFiles.parse(
          "shop",
          """
          panopticon: 1
          cluster: shop
          components:
            store:
              jobs: store
              voters: 1
              checks:
                answers: { query: answers, healthy: value == 1 }
                rejected: { query: rejected, healthy: value <= 5, else: warning, silent: unknown }
            web:
              voters: 1
              depends-on: { store: maybe }
              checks:
                requests: { query: failed, healthy: value < 0.05, symptom: true, recover-for: 1m }
          """,
          Map.of());

  private final StatusTracker tracker = StatusTracker.create();

  @Test
  void repair_isNoMissingSample_untilTheRateHasHadTimeToFill() {
    sentence(0, "answers 1,rejected 0,failed 0");
    sentence(15, "answers 0,rejected 0,failed 1");
    sentence(30, "answers 0,failed 1");

    for (int second = 45; second < 165; second += 15) {
      assertThat(sentence(second, "answers 1,failed 0"))
          .containsAnyOf("passes its checks again", "is back")
          .doesNotContain("rejected");
    }
    assertThat(sentence(180, "answers 1,failed 0"))
        .contains("\"rejected\" of store has no usable sample");
  }

  @Test
  void podWithTwoTargets_isNamedOnce() {
    Cluster rules =
        RuleFiles.parse(
            "shop",
            "panopticon: 1\ncluster: shop\ncomponents: { store: { jobs: store, voters: 2 } }",
            Map.of());
    List<Sample> samples =
        Stream.of("10.0.0.1:80", "10.0.0.2:80")
            .map(address ->
                Sample.of(
                    Labels.of(
                        "up",
                        "job",
                        "store",
                        "instance",
                        address,
                        "namespace",
                        "a",
                        "pod",
                        "store-0"),
                    0))
            .toList();

    assertThat(
            rules.evaluate(RecordedSamples.of(samples, Instant.EPOCH)).causes().get(0).sentence())
        .containsOnlyOnce("store-0");
  }

  private String sentence(int second, String values) {
    String text =
        ("up 1," + values + ",")
            .replace(',', '\n')
            .replace(" ", "{job=\"store\",instance=\"n1:1\"} ");
    Snapshot snapshot =
        RecordedSamples.of(SampleText.parse(text), Instant.EPOCH.plusSeconds(second))
            .fetch(RULES.queries());
    return tracker.track(RULES, snapshot).orElseThrow().status().causes().toString();
  }
}
