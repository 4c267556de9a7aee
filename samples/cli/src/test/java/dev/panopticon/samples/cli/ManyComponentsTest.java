package dev.panopticon.samples.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.sample.RecordedSamples;
import dev.panopticon.core.sample.SampleText;
import dev.panopticon.rules.RuleFiles;
import dev.panopticon.samples.cli.output.Colours;
import dev.panopticon.samples.cli.status.StatusText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The text of a status with 100 jobs and 400 services. All services need the last job. */
class ManyComponentsTest {
  @TempDir private Path folder;

  private ClusterStatus status(IntPredicate isDown) throws IOException {
    StringBuilder rules =
        new StringBuilder("panopticon: 1\ncluster: shop\nvoters: 1\ncomponents:\n");
    StringBuilder samples = new StringBuilder();
    for (int i = 0; i < 500; i++) {
      rules.append(
          "  c%d: { jobs: c%1$d, group: %s }\n"
              .formatted(i, i < 100 ? "jobs" : "services, depends-on: c99"));
      samples.append(
          "up{job=\"c%d\",instance=\"host%d\"} %d\n".formatted(i, i % 2, isDown.test(i) ? 0 : 1));
    }
    Cluster cluster = RuleFiles.load(Files.writeString(folder.resolve("shop.yaml"), rules));
    return cluster.evaluate(
        RecordedSamples.of(SampleText.parse(samples.toString()), Instant.EPOCH)
            .fetch(cluster.queries()));
  }

  @Test
  void brief_oneFaultThatAffectsHundreds_countsThemByGroup() throws IOException {
    List<String> lines = StatusText.brief(status(i -> i == 99), Colours.OFF).lines().toList();

    assertThat(lines)
        .hasSizeLessThan(25)
        .containsSubsequence(
            "  c99   critical  root cause",
            "  and 389 more: 389 critical",
            "  jobs: 1 critical, 99 healthy",
            "  services: 400 critical");
  }

  @Test
  void brief_manyRootCauses_describesTheFirstAndCountsTheRest() throws IOException {
    List<String> lines = StatusText.brief(status(i -> i < 90), Colours.OFF).lines().toList();

    assertThat(lines)
        .hasSizeLessThan(45)
        .contains("There are 80 more root causes.", "  jobs: 90 critical, 10 healthy");
  }

  @Test
  void brief_sevenCausesWithDetails_doesNotCountTheDetailsAsCauses() {
    StringBuilder rules =
        new StringBuilder("panopticon: 1\ncluster: shop\nvoters: 1\ncomponents:\n");
    StringBuilder samples = new StringBuilder();
    for (int i = 0; i < 7; i++) {
      rules.append(
          "  db%d: { jobs: db%1$d }\n  app%1$d: { jobs: app, depends-on: db%1$d }\n".formatted(i));
      samples.append("up{job=\"db%d\",instance=\"a\"} 0\n".formatted(i));
    }
    samples.append("up{job=\"app\",instance=\"a\"} 1\n");
    Cluster cluster = RuleFiles.parse("shop", rules.toString(), Map.of());
    ClusterStatus status =
        cluster.evaluate(RecordedSamples.of(SampleText.parse(samples.toString()), Instant.EPOCH));

    assertThat(StatusText.brief(status, Colours.OFF))
        .contains("More about db6:")
        .doesNotContain("more root causes");
  }

  @Test
  void whole_listsEachGroupWithItsFaultsFirst() throws IOException {
    assertThat(StatusText.whole(status(i -> i == 321), Colours.OFF).lines().toList())
        .containsSequence("services: 1 critical, 399 healthy", "  c321  critical  root-cause")
        .containsSubsequence("  c499  healthy", "jobs: 100 healthy", "  c99  healthy");
  }
}
