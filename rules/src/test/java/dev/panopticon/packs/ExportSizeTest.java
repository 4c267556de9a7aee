package dev.panopticon.packs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.rules.export.ExportOptions;
import dev.panopticon.rules.export.RuleExport;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ExportSizeTest {
  /** Keeps the rules from growing unnoticed. */
  @Test
  void export_tenCommonPacks_takesLessThan150Kilobytes() {
    Path file = Path.of("src", "test", "resources", "ten-packs.yaml");

    RuleExport export = RuleExport.of(List.of(file), Map.of(), ExportOptions.defaults());

    assertThat(export.files().get("site.rules.yml")).hasSizeLessThan(150_000);
  }
}
