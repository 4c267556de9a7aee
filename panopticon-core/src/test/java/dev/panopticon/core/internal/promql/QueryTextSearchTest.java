package dev.panopticon.core.internal.promql;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Only the packages named {@code promql} search the text of a query for a word. This test knows the
 * usual ways to write such a search, and cannot follow a text through other variables.
 */
class QueryTextSearchTest {
  private static final String CALL =
      "\\s*\\.(contains|startsWith|endsWith|matches|replaceFirst)\\(\\s*";
  private static final String TEXT = "([qQ]uery(\\(\\))?|queries\\(\\)\\.get\\(0\\))";

  private static final Pattern SEARCH =
      Pattern.compile(
          String.join(
              "|",
              TEXT + "(\\s*\\.text\\(\\))?" + CALL + "([A-Z]|\"[^\"\\n]*[a-z]{2})",
              "\\.matcher\\(\\S*" + TEXT + "\\.text\\(\\)",
              "\\.(contains|startsWith|compile)\\(\\s*\"\\W*(up\\\\*\\{|bjob|job=\\\\)"));

  /** It only looks for a label that the query does not have yet. */
  private static final String EXEMPT = "Widening.java";

  @ParameterizedTest
  @ValueSource(
      strings = {
        "panopticon-core",
        "panopticon-rules",
        "panopticon-prometheus",
        "samples/cli",
        "samples/status-page"
      })
  void mainCode_asksQueryFacts(String module) throws IOException {
    List<String> searches = new ArrayList<>();
    try (Stream<Path> files = Files.walk(Path.of("..", module, "src/main/java"))) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        if (!file.getParent().endsWith("promql") && !file.endsWith(EXEMPT)) {
          SEARCH
              .matcher(Files.readString(file))
              .results()
              .forEach(found -> searches.add(file.getFileName() + ": " + found.group()));
        }
      }
    }
    assertThat(searches).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "query.text().contains(\"kube_\")",
        "text.startsWith(\"up{\")",
        "UP.matcher(query.text())",
        "check.queries().get(0).text().contains(HOST)"
      })
  void search_isFound(String code) {
    assertThat(code).containsPattern(SEARCH);
  }
}
