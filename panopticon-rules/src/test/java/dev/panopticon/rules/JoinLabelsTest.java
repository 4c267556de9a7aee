package dev.panopticon.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.sample.RecordedSamples;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.sample.SampleText;
import dev.panopticon.rules.live.LiveCheck;
import dev.panopticon.rules.problem.Code;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JoinLabelsTest {
  private static final SampleSource SAMPLES =
      RecordedSamples.of(
          SampleText.parse(
              """
              free{instance="a",mountpoint="/",device="sda"} 1
              total{instance="a",mountpoint="/"} 2
              """),
          Instant.EPOCH);

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          instance, mountpoint         | false
          instance, mountpoint, module | false
          instance, mountpont          | true
          instance, device             | true
          module                       | true
          """)
  void check_joinLabelThatSamplesLack_isReportedUnlessItIsOptional(
      String labels, boolean isReported, @TempDir Path folder) throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("cluster.yaml"),
            """
            panopticon: 1
            cluster: shop
            components:
              db:
                voters: 1
                checks:
                  space: { queries: { free: free, total: total }, join-on: [%s], healthy: free < total }
            """
                .formatted(labels));

    assertThat(LiveCheck.of(file, Map.of(), LocalDate.EPOCH, SAMPLES))
        .filteredOn(problem -> problem.code() == Code.VOTER_LABEL)
        .hasSize(isReported ? 1 : 0);
  }
}
