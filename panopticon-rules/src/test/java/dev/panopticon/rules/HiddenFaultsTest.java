package dev.panopticon.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.sample.Query;
import dev.panopticon.rules.problem.Code;
import dev.panopticon.rules.problem.Problem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Ordinary mistakes that leave rules healthy in an outage are reported when the rules load. */
class HiddenFaultsTest {

  @TempDir private Path folder;

  private Path write(String parameters, String with, String check) throws IOException {
    Files.writeString(
        folder.resolve("web.yaml"),
        """
        panopticon: 1
        component: web
        parameters: { %s }
        voters: 1
        checks:
          c: { %s }
        """
            .formatted(parameters, check));
    return Files.writeString(
        folder.resolve("shop.yaml"),
        "panopticon: 1\ncluster: shop\ninclude: [{ file: web.yaml, with: { %s } }]\n"
            .formatted(with));
  }

  private static String warnings(Path file) {
    List<String> found = new ArrayList<>();
    RuleFiles.load(file.toString(), Map.of(), warning -> found.add(warning.message()));
    return String.join("\n", found);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          query: disk, unit: ratio, healthy: value < @ | 90 | 0.9 | so write 0.9
          query: disk_ratio, healthy: value < 0.8, warning: value < @ | 90 | 0.9 | so write 0.9
          query: 1 - fs_free_bytes / fs_size_bytes, healthy: value < @ | 85 | 0.85 | so write 0.85
          queries: { a: open_fds, b: max_fds }, value: a / b, healthy: value < @ | 80 | 0.8 | so write 0.8
          query: 100 * fs_free_bytes / fs_size_bytes, healthy: value > @ | 0.1 | 10 | so write 10
          query: fs_free_bytes, healthy: value > @ | 10 | 10e9 | is in bytes
          query: cert_expiry - time(), healthy: value > @ | 14 | 14 * 86400 | many days
          query: probe_duration_seconds, healthy: value < @ | 500 | 0.5 | so write 0.5
          query: pg_up, healthy: value == @ | 0 | 1 | describe the fault
          query: queue_length, healthy: value @ 100 | > | < | describe the fault
          query: fs_free_bytes, healthy: value @ 1e9 | < | > | describe the fault
          query: q, healthy: value @ 10, warning: value @ 99 | > | < | 'warning' must accept more
          durations: t, healthy: @ | 500 | 500 s | as in 500ms
          durations: t, healthy: @ | 500m | 500 ms | m means minutes
          durations: t, healthy: 2s, warning: @ | 1s | 3s | is beyond that for a warning
          requests: r, failed: f, healthy: @ | 0.5 | 50% | as in 0.5%
          requests: r, failed: f, healthy: @ | 99.9% | 0.1% | the share that may fail
          requests: r, failed: { code: @ }, healthy: 1% | 4xx | 400-599 | 500, 502, 503 and 504
          requests: r, failed: { code: @ }, healthy: 1% | 500 | 502-504 | codes 502, 503 and 504
          requests: 'r{code=~"@"}', failed: { code: 5xx }, healthy: 1% | 200 | .+ | no status code matches
          """)
  void mistake_isReported_andItsRepairIsNot(
      String check, String wrong, String right, String message) throws IOException {
    assertThat(warnings(write("", "", check.replace("@", wrong)))).contains(message);
    assertThat(warnings(write("", "", check.replace("@", right)))).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "20%, '', 0.2",
    "500 ms, '', 0.5",
    "1.5s, '', 1.5",
    "0.1, p: 20 %, 0.2",
    "1, p: 500ms, 0.5"
  })
  void parameter_withAUnit_isAShareOrSeconds(String byDefault, String with, String limit)
      throws IOException {
    Path file = write("p: " + byDefault, with, "query: q, healthy: value < p");

    assertThat(RuleFiles.bands(file, Map.of()).get("web/c").toString())
        .startsWith("healthy below " + limit + " ");
  }

  @ParameterizedTest
  @CsvSource({"p: 90, p: 80%", "p_ms: 100, p_ms: 1s", "p: 5%, p: 1s"})
  void parameter_ofAnotherUnit_isRejected(String declared, String with) throws IOException {
    assertThat(RuleFiles.check(write(declared, with, "query: q, healthy: value < 1")))
        .extracting(Problem::code)
        .containsExactly(Code.PARAMETER_VALUE);
  }

  @Test
  void parameter_thatIsInsertedAsText_staysText() throws IOException {
    Path file = write("p: 20%", "", "query: 'q{step=\"${p}\"}', healthy: value < 1");

    assertThat(RuleFiles.load(file).queries()).containsExactly(Query.of("q{step=\"20%\"}"));
  }

  @Test
  void parameter_thatReachesNoComponent_isReportedByAWatch() throws IOException {
    write("p: 1", "p: 9", "query: q, healthy: value < p");
    Path production =
        Files.writeString(
            folder.resolve("prod.yaml"),
            "panopticon: 1\ncluster: prod\nextends: shop.yaml\nparameters: { p: 5 }");

    try (RuleWatch watch = RuleFiles.watch(production)) {
      assertThat(watch.warnings()).singleElement().asString().contains("'p' reaches no component");
    }
  }
}
