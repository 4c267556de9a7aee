package dev.panopticon.samples.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.rules.draft.ClusterDraft;
import dev.panopticon.rules.draft.DraftException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Compares the file and the summary of {@code init} for each {@link RecordedSite} with those beside
 * the recording. {@code -Dinit.record} writes them again, so that the diff shows what a change
 * does.
 */
class InitFilesTest {
  static List<String> sites() throws IOException {
    return RecordedSite.names();
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("sites")
  void draft_isThePinnedFile(String site) throws IOException, DraftException {
    ClusterDraft draft = RecordedSite.read(site).draft();
    String actual = draft.text() + "---\n" + String.join("\n", draft.summary()) + "\n";
    Path pinned = RecordedSite.FOLDER.resolve(site + ".txt");
    if (RecordedSite.IS_RECORDING) {
      Files.writeString(pinned, actual);
    }

    assertThat(pinned)
        .as("if this is intended, run with -Dinit.record; after a change of queries, the ITs first")
        .usingCharset(StandardCharsets.UTF_8)
        .hasContent(actual);
  }
}
