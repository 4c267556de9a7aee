package dev.panopticon.rules.internal.promql;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.sample.RecordedSamples;
import dev.panopticon.rules.RuleFiles;
import dev.panopticon.rules.export.ExportOptions;
import dev.panopticon.rules.export.RuleExport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The dotted and quoted names of Prometheus 3, in every place of a rule file. */
class QuotedNamesTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '→',
      textBlock =
          """
          {"my.metric", "my.label"="x"} → healthy
          {"my.metric", "my.label"="y"} → critical
          {"my.größe"}                  → healthy
          {"my.other"}                  → unknown
          """)
  void evaluate_quotedNames_selectSavedSamples(String query, String verdict, @TempDir Path folder)
      throws IOException {
    Path samples = folder.resolve("samples");
    Files.writeString(
        Files.createDirectories(samples.resolve("app")).resolve("n1.prom"),
        """
        # TYPE "my.metric" gauge
        {"my.metric","my.label"="x"} 1
        {"my.metric","my.label"="y"} 0
        {"my.größe"} 1
        """);
    Path file =
        Files.writeString(
            folder.resolve("cluster.yaml"),
            """
            panopticon: 1
            cluster: c
            components:
              app:
                voters: 1
                checks:
                  ready:
                    query: '%s'
                    healthy: value == 1
            """
                .formatted(query));
    Cluster cluster = RuleFiles.load(file);
    RecordedSamples source = RecordedSamples.read(samples, cluster.queries(), Instant.EPOCH);

    assertThat(cluster.evaluate(source.fetch(cluster.queries())).explain()).startsWith(verdict);
  }

  private static Path cluster(Path folder, String clusterKeys, String checkKeys)
      throws IOException {
    return Files.writeString(
        folder.resolve("cluster.yaml"),
        """
        panopticon: 1
        cluster: c
        %s
        components:
          app:
            voters: any
            checks:
              queue: { combine: worst, %s }
        """
            .formatted(clusterKeys, checkKeys));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '→',
      quoteCharacter = '~',
      textBlock =
          """
          by: k8s.pod.name → query: '{"queue.size"}', healthy: value < 100 → critical → "$1","k8s.pod.name"
          by: '"k8s.pod.name"' → query: '{"queue.size"}', healthy: value < 900 → healthy → "$1","k8s.pod.name"
          by: "pod-name" → query: '{"queue.size"}', healthy: value < 900 → healthy → "$1","pod-name"
          host-label: k8s.pod.name → query: '{"queue.size"}', healthy: value < 100 → critical → "$1","k8s.pod.name"
          by: k8s.pod.name → query: '{"queue.size"}', where: { a.io/part-of: cart }, healthy: value < 100 → healthy → {"queue.size","a.io/part-of"="cart"}
          by: k8s.pod.name → query: '{"queue.size"}', healthy: 'value < 100 || labels["a.io/part-of"] == "mail"' → healthy → "$1","a.io/part-of"
          by: a.io/part-of → queries: { n: '{"queue.size"}', most: '{"queue.max"}' }, join-on: k8s.pod.name, healthy: n < most → healthy → "$1","k8s.pod.name"
          by: whole-cluster → query: '{"queue.size"}', split-by: { a.io/part-of: [cart, mail] }, fold: sum, healthy: cart < mail → healthy → "$1","a.io/part-of"
          """)
  void labelWithDots_inAnyKey_isRatedAndExported(
      String clusterKeys, String checkKeys, String verdict, String exported, @TempDir Path folder)
      throws IOException {
    Path samples =
        Files.writeString(
            folder.resolve("all.prom"),
            """
            {"queue.size","k8s.pod.name"="p1","pod-name"="p1","a.io/part-of"="cart"} 4
            {"queue.size","k8s.pod.name"="p2","pod-name"="p2","a.io/part-of"="mail"} 500
            {"queue.max","k8s.pod.name"="p1"} 10
            {"queue.max","k8s.pod.name"="p2"} 1000
            """);
    Path file = cluster(folder, clusterKeys, checkKeys);
    Cluster cluster = RuleFiles.load(file);
    RecordedSamples source = RecordedSamples.read(samples, cluster.queries(), Instant.EPOCH);
    ExportOptions options = ExportOptions.defaults();

    assertThat(cluster.evaluate(source.fetch(cluster.queries())).explain()).startsWith(verdict);
    assertThat(RuleExport.of(List.of(file), Map.of(), options).files().values())
        .anyMatch(rules -> rules.contains(exported))
        .noneMatch(Pattern.compile("(?:on|ignoring) ?\\([^)]*[.\"]").asPredicate());
  }

  @Test
  void export_matchOfALabelWithDots_isAddedToQueries(@TempDir Path folder) throws IOException {
    Path file = cluster(folder, "", "query: a, healthy: value < 1");
    ExportOptions options = ExportOptions.defaults().withMatch("\"service.name\"=\"cart\"");

    assertThat(RuleExport.of(List.of(file), Map.of(), options).files().values())
        .anyMatch(rules -> rules.contains("a{\"service.name\"=\"cart\"}"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '→',
      textBlock =
          """
          queue.size → {"queue.size"}
          rate(http.server.requests[5m]) → rate({"http.server.requests"}[5m])
          load.1m{job="a"} / 2 → {"load.1m", job="a"} / 2
          queue.size{} → {"queue.size"}
          {queue.size} → {"queue.size"}
          sum by (job, k8s.pod.name) (a) → sum by (job, "k8s.pod.name") (a)
          a * on (job) group_left () queue.size → a * on (job) group_left () {"queue.size"}
          """)
  void query_dottedNameWithoutQuotes_getsTheQuotedForm(String query, String repaired) {
    PromqlMistake mistake = PromqlMistake.in(query).orElseThrow();
    int end = mistake.offset() + mistake.length();

    assertThat(mistake.message()).startsWith("a name with dots must be in quotes: write ");
    assertThat(query.substring(0, mistake.offset()) + mistake.instead() + query.substring(end))
        .isEqualTo(repaired);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "a / 1_000",
        "rate(a[5m * 2] anchored)",
        "a offset (1h + step()) @ 100s",
        "a + fill (0) b",
        "histogram_count(h </ 0.5)",
        "max_over_time(a[max_of(range(), 5m):step()])"
      })
  void where_newSyntax_isLimitedToo(String query, @TempDir Path folder) throws IOException {
    Path file =
        cluster(folder, "where: { a.b: c }", "query: '%s', healthy: value < 1".formatted(query));

    assertThat(RuleFiles.load(file).queries())
        .allMatch(one -> one.text().contains("{\"a.b\"=\"c\"}"));
  }

  @Test
  void query_dottedLabelWithoutQuotes_isLeftToVictoriaMetrics() {
    assertThat(PromqlMistake.in("a{service.name='x'}")).isEmpty();
  }
}
