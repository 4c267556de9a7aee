package dev.panopticon.packs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The page on well-known outages names only checks that are shipped. */
class KnownOutagesTest {
  private static final Path PAGE = Path.of("..", "docs", "rules", "shipped-rules.md");
  private static final Pattern CHECK = Pattern.compile("`([a-z0-9-]+/[a-z0-9-]+)`");

  @Test
  void page_namesOnlyShippedChecks() throws IOException {
    List<String> shipped =
        Pack.all().stream()
            .flatMap(pack ->
                pack.map("checks").keySet().stream()
                    .map(id -> pack.file().replace(".yaml", "/" + id)))
            .toList();

    assertThat(CHECK.matcher(Files.readString(PAGE)).results().map(id -> id.group(1)))
        .isNotEmpty()
        .isSubsetOf(shipped);
  }

  @Test
  void page_hasACheckForThreeOutagesOfTwentySystems() throws IOException {
    assertThat(rows())
        .hasSize(20)
        .allSatisfy(row ->
            assertThat(row.split("<br>", -1))
                .hasSizeGreaterThanOrEqualTo(3)
                .allMatch(CHECK.asPredicate()));
  }

  private static List<String> rows() throws IOException {
    return Files.readAllLines(PAGE).stream().filter(line -> line.startsWith("| ")).skip(1).toList();
  }
}
