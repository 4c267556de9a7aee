package dev.panopticon.packs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.rules.export.ExportOptions;
import dev.panopticon.rules.export.RuleExport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The packs avoid the PromQL that some engines refuse or evaluate differently. */
class PortableQueriesTest {
  @TempDir private Path folder;

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          __name__ *(=~|!~)                       ; Google refuses patterns on names
          \\ble="\\d+(\\.0)?"                     ; Prometheus 2 stores 1, and Prometheus 3 stores 1.0
          \\bhistogram_(count|sum|fraction)\\(    ; VictoriaMetrics lacks these functions
          \\b(changes|delta)\\(                   ; VictoriaMetrics counts the first sample
          ^(?!.*min_over_time).*increase\\([^]]*\\[\\d ; VictoriaMetrics counts the first sample
          """)
  void packs_avoid(String pattern, String reason) throws IOException {
    for (Pack pack : Pack.all()) {
      assertThat(Files.readAllLines(Path.of(pack.file())))
          .as("%s: %s", pack, reason)
          // Each service names its build_info differently. If that lookup fails, no rating changes.
          .filteredOn(line -> !line.startsWith("  version: '{__name__=~"))
          .noneMatch(
              line -> line.matches(".*?(?:" + pattern + ").*") && !line.strip().startsWith("#"));
    }
  }

  @Test
  void export_withALongClusterName_readsNativeHistogramsWhereTheEngineHasThem() throws IOException {
    assertThat(exportMimir(ExportOptions.Engine.PROMETHEUS)).contains("histogram_count(");
    assertThat(exportMimir(ExportOptions.Engine.VICTORIA)).doesNotContain("histogram_count(");
  }

  private String exportMimir(ExportOptions.Engine engine) throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("cluster.yaml"),
            "panopticon: 1\ncluster: %s\ninclude: classpath:mimir-trends.yaml\n"
                .formatted("production-".repeat(5) + "one"));
    return RuleExport.of(
            List.of(file),
            Map.of("mimir_job", "monitoring/mimir-distributor", "mimir_instances", 3),
            ExportOptions.defaults().withEngine(engine))
        .files()
        .toString();
  }
}
