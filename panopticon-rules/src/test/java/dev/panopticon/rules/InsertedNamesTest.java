package dev.panopticon.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.check.About;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Parameters in the commands and links of a component. */
class InsertedNamesTest {
  @TempDir private Path folder;

  private About about(String key, String value, String job) {
    return new RuleFolder(folder)
        .cluster(
            """
            components:
              a:
                parameters: { job: { type: text }, wiki: "https://wiki:8443/ops" }
                voters: 1
                jobs: a
                %s: %s
            """
                .formatted(key, value))
        .load(Map.of("job", job))
        .components()
        .get(0)
        .about();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          `logs deploy/${job}`      | shop/cart-1  | `logs deploy/shop/cart-1`
          `logs deploy/${job}`      | A & B (EU)   | `logs deploy/'A & B (EU)'`
          `logs ${job}` of ${job}   | $(date)      | `logs '$(date)'` of $(date)
          it's `logs ${job}`        | Ann's        | it's `logs 'Ann'\\''s'`
          `grep 'a ${job}' ${job}`  | Ann's        | `grep 'a Ann'\\''s' 'Ann'\\''s'`
          `grep "${job}"`           | "$a" b       | `grep "\\"\\$a\\" b"`
          `logs ${job}`             | a`date`      | `logs 'a?date?'`
          `logs ${job}` of ${job}   | --all        | `logs JOB` of --all
          `grep '${job}' a/${job}`  | -r           | `grep 'JOB' a/-r`
          `${job} get pods`         | kubectl -n a | `kubectl -n a get pods`
          ${wiki}/${job} for ${job} | a b          | https://wiki:8443/ops/a%20b for a b
          `logs ${other}`           | a b          | `logs ${other}`
          """)
  void runbook_keepsAValueInOneWord(String runbook, String job, String expected) {
    assertThat(about("runbook", "'" + runbook.replace("'", "''") + "'", job).runbook())
        .isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ${wiki}?job=${job}&to={to} | a&b=/c#d | https://wiki:8443/ops?job=a%26b%3D%2Fc%23d&to={to}
          https://${job}/logs        | logs:80  | https://logs:80/logs
          /pages/${job}              | a/b c?   | /pages/a/b%20c%3F
          """)
  void link_encodesAValue(String link, String job, String expected) {
    assertThat(about("links", "{ logs: '" + link + "' }", job).links())
        .containsEntry("logs", expected);
  }
}
