package dev.panopticon.samples.quickstart;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.RecordedSamples;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.rules.RuleFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The Java snippets of the pages on families and shared files. */
class SharedRulesTest {
  @Test
  void discover_family_ratesEachMember(@TempDir Path folder) throws IOException {
    Cluster rules =
        RuleFiles.parse(
            "shop.yaml",
            """
            panopticon: 1
            cluster: shop
            components:
              services:
                each: { query: up, label: job }
                jobs: "${name}"
                voters: 1
            """,
            Map.of());
    Path samples =
        Files.writeString(
            folder.resolve("now.prom"),
            """
            up{job="cart",instance="a:80"} 1
            up{job="mail",instance="b:80"} 0
            """);
    SampleSource source = RecordedSamples.read(samples, Instant.EPOCH);

    Cluster found = rules.discover(source);
    ClusterStatus status = found.evaluate(source.fetch(found.queries()));

    assertThat(status.ratingOf("cart")).isEqualTo(Rating.HEALTHY);
    assertThat(status.ratingOf("mail")).isEqualTo(Rating.CRITICAL);
  }

  @Test
  void within_fileBelowTheRoot_marksTheEndOfTheRoot() {
    Path file = RuleFiles.within(Path.of("rules"), Path.of("rules/prod/cluster.yaml"));

    assertThat(file.toString()).isEqualTo(Path.of("rules/././prod/cluster.yaml").toString());
  }
}
