package dev.panopticon.core.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class BlameRuleTest {
  @Test
  void manual_listsTheRulesAndVetoes_withTheirNamesAndInTheirOrder() throws IOException {
    String manual = Files.readString(Path.of("../docs/concepts/root-causes.md"));

    assertThat(
            Pattern.compile("(?m)^(?:\\d+\\.|-) \\*\\*(.+?)\\.\\*\\*")
                .matcher(manual)
                .results()
                .map(name -> name.group(1).toUpperCase(Locale.ROOT).replace(' ', '_')))
        .as("give each a line in docs/concepts/root-causes.md; then run RecordedDaysIT")
        .containsExactlyElementsOf(
            Stream.<Enum<?>>concat(Stream.of(BlameRule.values()), Stream.of(Veto.values()))
                .map(Enum::name)
                .toList());
  }
}
