package dev.panopticon.rules.export;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.internal.series.CheckFingerprint;
import dev.panopticon.rules.RuleFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The fingerprint of a component changes exactly if its recorded ratings can. */
class FingerprintTest {
  private static final String RULES =
      """
      panopticon: 1
      cluster: shop
      parameters: { limit: 4, scale: 2 }
      components:
        db:
          voters: 3
          checks:
            load:
              title: Load
              queries: { load: db_load, cores: db_cores }
              value: load / cores * scale
              healthy: value < limit
              warning: value < 8
              combine: quorum
              for: 1m
      """;

  @TempDir private Path folder;

  @Test
  void fingerprint_thatRulersHaveRecorded_neverChanges() throws IOException {
    assertThat(fingerprint(RULES)).isEqualTo(3_488_831_032L);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          limit: 4        | limit: 5                  | true
          scale: 2        | scale: 3                  | true
          db_load         | db_load5                  | true
          value < 8       | value < 9                 | true
          load / cores    | cores / load              | true
          voters: 3       | voters: 5                 | true
          voters: 3       | voters: [a, b, c]         | true
          combine: quorum | combine: worst            | true
          combine: quorum | combine: { exactly: 1 }   | true
          for: 1m         | for: 2m                   | true
          for: 1m         | recover-for: 1m           | true
          title: Load     | unknown-grace: 1m         | true
          title: Load     | at-most: warning          | true
          title: Load     | silent: unknown           | true
          title: Load     | else: unknown             | true
          title: Load     | valid: cores > 0          | true
          title: Load     | idle: load == 0           | true
          title: Load     | by: instance              | true
          title: Load     | join-on: [host, disk]     | true
          title: Load     | fold: max                 | true
          title: Load     | max-age: 1m               | true
          title: Load     | title: Work               | false
          title: Load     | runbook: Add cores.       | false
          cluster: shop   | cluster: other            | false
          """)
  void fingerprint_changedKey_differsIfRatingsCan(String old, String changed, boolean differs)
      throws IOException {
    assertThat(fingerprint(RULES.replace(old, changed)) != fingerprint(RULES)).isEqualTo(differs);
  }

  private long fingerprint(String rules) throws IOException {
    Cluster cluster = RuleFiles.load(Files.writeString(folder.resolve("cluster.yaml"), rules));
    return CheckFingerprint.of(cluster.components().get(0).checks(), cluster.hostLabel());
  }
}
