package dev.panopticon.rules.property;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.rules.RuleFiles;
import dev.panopticon.rules.trial.RuleTest;
import dev.panopticon.rules.trial.RuleTests;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Predicate;
import java.util.stream.Stream;
import net.jqwik.api.Example;
import net.jqwik.api.RandomGenerator;
import net.jqwik.api.Shrinkable;
import net.jqwik.api.lifecycle.AfterTry;
import net.jqwik.api.lifecycle.BeforeTry;

/** Properties on series over time. */
class HistoriesTest {
  private static final String STORED = "uploads_total{instance=\"a\",state=\"stored\"}";
  private static final String REJECTED = "rejects_total{instance=\"a\"}";
  private static final String QUEUE = "queue{instance=\"a\"}";
  private static final String SHARE =
      "sum by (instance) (rate(rejects_total[3m])) / sum by (instance) (rate(uploads_total[3m]))";

  private Path folder;

  @BeforeTry
  void createFolder() throws IOException {
    folder = Files.createTempDirectory("histories");
  }

  @AfterTry
  void deleteFolder() throws IOException {
    Files.deleteIfExists(folder.resolve("rules.yaml"));
    Files.deleteIfExists(folder.resolve("tests.yaml"));
    Files.delete(folder);
  }

  private Cluster rules(String query) throws IOException {
    return RuleFiles.load(
        Files.writeString(
            folder.resolve("rules.yaml"),
            """
            panopticon: 1
            component: uploads
            voters: 1
            checks:
              rejected: { query: '%s', healthy: value < 0.1, for: 2m }
              queue: { query: [queue, old_queue], healthy: value < 80 }
            """
                .formatted(query)));
  }

  private RuleTest test(String text) throws IOException {
    String head =
        "panopticon-tests: 1\nrules: rules.yaml\nseries: { 'queue{instance=\"b\"}': 99x99 }\ntests:";
    return RuleTests.load(Files.writeString(folder.resolve("tests.yaml"), head + text))
        .tests()
        .get(0);
  }

  private static Histories histories(Cluster cluster) {
    return Histories.of(cluster, Duration.ofSeconds(30), Duration.ofMinutes(10));
  }

  private static Stream<Shrinkable<History>> draw(Histories histories, int count) {
    RandomGenerator<History> generator = histories.arbitrary().generator(1_000);
    return generator.stream(new Random(1)).limit(count);
  }

  @Example
  void seriesThatNoQueryReads_isRejected() throws IOException {
    Histories none = histories(rules(SHARE));

    assertThatThrownBy(() -> none.counter("reject_total{instance=\"a\"}", 0, 1))
        .hasMessageContaining("no query of the rules reads 'reject_total'");
  }

  @Example
  void histories_stayInTheirRanges_andPrintTestsThatPass() throws IOException {
    Histories all =
        histories(rules(SHARE))
            .counter(STORED, 1, 10)
            .counter(REJECTED, 0, 0.7)
            .gauge(QUEUE, -1, 100);
    List<History> drawn = draw(all, 40).map(Shrinkable::value).toList();

    for (History history : drawn) {
      assertThat(history.values(QUEUE)).hasSize(21).allMatch(value -> value >= -1 && value <= 100);
      List<Double> stored = history.values(STORED);
      for (int i = 1; i < stored.size(); i++) {
        assertThat(stored.get(i) - stored.get(i - 1)).isBetween(29.999, 300.001);
      }
      test(history.toString()).verifyStrictly();
    }
    assertThat(drawn)
        .extracting(one -> one.status().rating())
        .contains(Rating.HEALTHY, Rating.CRITICAL);
  }

  @Example
  void failingHistory_ofACounterWithoutRate_shrinksToConstantRates() throws IOException {
    Cluster wrong =
        rules("sum by (instance) (rejects_total) / sum by (instance) (rate(uploads_total[3m]))");
    Histories calm =
        histories(wrong).counter(STORED, 10, 20).counter(REJECTED, 0, 0.5).gauge(QUEUE, 0, 50);
    Predicate<Shrinkable<History>> fails = one -> !one.value().status().rating().isHealthy();

    Optional<Shrinkable<History>> smaller = draw(calm, 100).filter(fails).findFirst();
    Shrinkable<History> smallest = smaller.orElseThrow();
    while (smaller.isPresent()) {
      Shrinkable<History> last = smaller.get();
      smallest = last;
      smaller = last.shrink().filter(one -> one.compareTo(last) < 0).filter(fails).findFirst();
    }

    assertThat(smallest.value().toString())
        .contains(": 0+300x20\n", ": 0x20\n", "- { at: 10m, expect: { cluster: critical } }");
  }

  @Example
  void histories_withBadArguments_areRefused() throws IOException {
    Cluster cluster = rules(SHARE);
    Histories all = histories(cluster).gauge(QUEUE, 0, 1);

    assertThatIllegalArgumentException().isThrownBy(() -> all.gauge(QUEUE, 0, 1));
    assertThatIllegalArgumentException().isThrownBy(() -> all.gauge("rate(x[1m])", 0, 1));
    assertThatIllegalArgumentException().isThrownBy(() -> all.gauge("x", 0, Double.NaN));
    assertThatIllegalArgumentException().isThrownBy(() -> all.counter("x", -1, 1));
    assertThatIllegalArgumentException()
        .isThrownBy(() -> Histories.of(cluster, Duration.ofSeconds(1), Duration.ofDays(1)));
  }

  private SampleSource calm() throws IOException {
    return test("\n  calm: { series: { queue: 5x9, 'uploads_total{instance=\"b\"}': 0+60x9,"
            + " 'rejects_total{instance=\"b\"}': 0x9 }, expect: { cluster: healthy } }")
        .source();
  }

  @Example
  void vanishedMetrics_thatMakeTheirChecksUnknown_pass() throws IOException {
    Cluster cluster = rules(SHARE);

    RuleProperties.checkVanishedMetrics(cluster, calm());
  }

  @Example
  void vanishedMetric_thatAFallbackHides_isFoundUnlessItIsOptional() throws IOException {
    Cluster cluster = rules(SHARE + " or 0 * sum by (instance) (uploads_total)");
    SampleSource calm = calm();

    assertThatThrownBy(() -> RuleProperties.checkVanishedMetrics(cluster, calm))
        .isInstanceOf(AssertionError.class)
        .hasMessageContaining("without rejects_total, still healthy: uploads/rejected")
        .hasMessageNotContaining("uploads_total");
    RuleProperties.checkVanishedMetrics(cluster, calm, "rejects_total");
  }
}
