package dev.panopticon.rules.export;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.rules.RuleFiles;
import dev.panopticon.testing.TestSize;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Checks without {@code join-on}, on series whose label names differ within a metric. PromQL cannot
 * see label names, so exported rules cannot always pair these as the library does. {@code
 * -Dexport.cases=1000} makes a long run.
 */
class MixedLabelsExportIT {
  private static final int CASES =
      Integer.getInteger("export.cases", TestSize.isQuick() ? 30 : 300);
  private static final List<String> METRICS = List.of("a", "b", "c");
  private static final String RULES =
      """
      panopticon: 1
      cluster: shop
      components:
        db:
          voters: 1
          checks:
            works: { %s, combine: worst }
      """;

  @TempDir private Path folder;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          1 | queries: { a: a, b: b }, healthy: a <= b
          2 | queries: { a: a, b: b }, healthy: a <= b, absent: 2
          4 | queries: { a: a, b: b, c: c }, healthy: a <= b && b <= c + 1
          3 | queries: { a: a, b: b, c: c }, healthy: a <= b && b <= c + 1, absent: 2
          """)
  void rules_randomLabels_giveTheLibrarysRating_orWereWarnedOf(int seed, String keys)
      throws Exception {
    Path file = Files.writeString(folder.resolve("shop.yaml"), RULES.formatted(keys));
    Cluster cluster = RuleFiles.load(file);
    Random random = new Random(seed);
    List<List<Sample>> steps = Stream.generate(() -> samples(random)).limit(CASES).toList();
    RuleExport export = RuleExport.of(List.of(file), Map.of(), ExportOptions.defaults());
    List<RecordedVerdicts> recorded =
        Promtool.alternating(folder, seed).evaluate(export.files().get("shop.rules.yml"), steps);

    for (int step = 0; step < CASES; step++) {
      List<Sample> samples = steps.get(step);
      Snapshot snapshot = RandomCluster.snapshot(cluster, samples, Promtool.at(step));
      Rating library = cluster.evaluate(snapshot).components().get(0).checks().get(0).rating();
      Rating exported = recorded.get(step).rating("check_rating", "db", "works");
      boolean isSeveral = recorded.get(step).votes("db", "works").containsKey(VotesRule.SEVERAL);
      if (isSeveral || exported != library) {
        assertThat(RandomCluster.warnsOfJoins(file, samples)).as("warns of %s", samples).isTrue();
      }
      if (isSeveral || haveExactPartners(samples)) {
        assertThat(exported).as("%s", samples).isEqualTo(isSeveral ? Rating.UNKNOWN : library);
      }
    }
  }

  private static boolean haveExactPartners(List<Sample> samples) {
    return METRICS.stream().map(metric -> series(samples, metric)).distinct().count() == 1;
  }

  private static Set<Labels> series(List<Sample> samples, String metric) {
    return samples.stream()
        .map(Sample::labels)
        .filter(labels -> labels.metric().equals(metric))
        .map(labels -> labels.without(List.of(Labels.NAME)))
        .collect(Collectors.toSet());
  }

  /** Returns the samples of one target. Most metrics have the same parts, and most are healthy. */
  private static List<Sample> samples(Random random) {
    Labels up = Labels.of("up", "job", "j", "instance", "n1:1", "env", pick(random, "p", ""));
    List<Labels> parts =
        Stream.generate(() -> part(random, up)).limit(1 + random.nextInt(4)).distinct().toList();
    List<Sample> samples = new ArrayList<>(List.of(Sample.of(up, 1)));
    for (String metric : METRICS) {
      List<Labels> series =
          switch (random.nextInt(8)) {
            case 0 -> List.of(random.nextBoolean() ? up : part(random, up));
            case 1, 2 -> parts.stream().filter(part -> random.nextInt(3) > 0).toList();
            default -> parts;
          };
      for (Labels labels : series) {
        int least = metric.equals("a") || random.nextInt(3) == 0 ? 1 : 2;
        samples.add(Sample.of(labels.with(Labels.NAME, metric), least + random.nextInt(2)));
      }
    }
    return samples;
  }

  /** Returns a series that may have the labels x and y, and rarely its own value of env. */
  private static Labels part(Random random, Labels up) {
    Labels part = up.with("x", pick(random, "", "1", "2")).with("y", pick(random, "", "1", "2"));
    return random.nextInt(10) == 0 ? part.with("env", pick(random, "q", "")) : part;
  }

  private static String pick(Random random, String... choices) {
    return choices[random.nextInt(choices.length)];
  }
}
