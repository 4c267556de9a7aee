package dev.panopticon.samples.statuspage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.testing.Polling;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MetricsTest {
  private static final Pattern DOCUMENTED = Pattern.compile("(?m)^\\| `(panopticon_\\w+)` \\|");
  private static final Pattern SERVED = Pattern.compile("(?m)^# TYPE (\\w+) ");

  /** These are only served with an Alertmanager, as in {@link AlertDeliveryTest}. */
  private static final String OF_ALERTS =
      """
      # TYPE panopticon_alert_delivery_failing gauge
      # TYPE panopticon_alert_delivery_failures_total counter
      """;

  @TempDir Path data;

  private static List<String> names(Pattern pattern, String text) {
    return pattern.matcher(text).results().map(found -> found.group(1)).toList();
  }

  @Test
  void metrics_andTheStatus_haveTheLabelsOfTheRules() throws Exception {
    Path rules =
        Files.writeString(
            data.resolve("shop.yaml"),
            """
            panopticon: 1
            cluster: shop
            labels: { env: prod }
            components: { web: { jobs: web, voters: 1, labels: { team: search } } }
            """);
    Path samples =
        Files.writeString(data.resolve("shop.prom"), "up{job=\"web\",instance=\"a\"} 1\n");
    try (RunningPage page =
        RunningPage.command(data.resolve("data"), rules, "--samples", samples)) {
      Polling.await().until(() -> page.get("/badge.svg").text().contains("healthy"));

      assertThat(page.get("/metrics").text().lines())
          .contains(
              "panopticon_cluster_rating{cluster=\"shop\",env=\"prod\",rating=\"healthy\"} 1.0",
              "panopticon_component_rating{component=\"web\",env=\"prod\",rating=\"healthy\",team=\"search\"} 1.0");
      assertThat(page.get("/api/v1/status").text())
          .contains("\"labels\":{\"env\":\"prod\",\"team\":\"search\"}");
    }
  }

  @Test
  void compactMetrics_lackOnlyTheVotesAndTheZerosOfChecks() throws Exception {
    List<String> all = ratingSeries("all");
    Pattern leftOut = Pattern.compile("^panopticon(_votes|:check_votes|_check_rating\\S+ 0\\.0$)");

    assertThat(all).anyMatch(leftOut.asPredicate());
    assertThat(ratingSeries("compact", "--compact-metrics"))
        .contains("panopticon_check_rating{check=\"up\",component=\"web\",rating=\"critical\"} 1.0")
        .isEqualTo(all.stream().filter(leftOut.asPredicate().negate()).toList());
  }

  private List<String> ratingSeries(String folder, Object... options) throws Exception {
    Path rules =
        Files.writeString(
            data.resolve("shop.yaml"),
            "panopticon: 1\ncluster: shop\ncomponents: { web: { jobs: web, voters: 1, for: 0s } }\n");
    Path samples =
        Files.writeString(data.resolve("shop.prom"), "up{job=\"web\",instance=\"a\"} 0\n");
    Object[] arguments =
        Stream.concat(Stream.of(rules, "--samples", samples), Stream.of(options)).toArray();
    try (RunningPage page = RunningPage.command(data.resolve(folder), arguments)) {
      Polling.await().until(() -> page.get("/badge.svg").text().contains("critical"));
      return page.get("/metrics")
          .text()
          .lines()
          .filter(line -> line.matches("panopticon(:|_votes|_\\w+_rating).*"))
          .toList();
    }
  }

  @Test
  void metrics_areThoseOfTheDocs_andTellTheStatus() throws Exception {
    try (RunningPage page = RunningPage.start(data, "leader-lost")) {
      page.awaitRating("critical");
      Polling.await()
          .until(() ->
              page.get("/metrics")
                  .text()
                  .contains(
                      "panopticon_transitions_total{check=\"\",component=\"cluster\","
                          + "rating=\"critical\"} 1.0"));
      RunningPage.Reply reply = page.get("/metrics");

      assertThat(reply.headers().get("content-type").get(0)).startsWith("text/plain");
      assertThat(names(SERVED, reply.text() + OF_ALERTS))
          .as("list each metric in docs/reference/status-page-api.md")
          .containsExactlyInAnyOrderElementsOf(
              names(
                  DOCUMENTED,
                  Files.readString(Path.of("../../docs/reference/status-page-api.md"))));
      assertThat(reply.text().lines())
          .contains(
              "panopticon_cluster_rating{cluster=\"docker-swarm\",rating=\"critical\"} 1.0",
              "panopticon_cluster_rating{cluster=\"docker-swarm\",rating=\"healthy\"} 0.0",
              "panopticon_component_rating{component=\"weave-net\",rating=\"warning\"} 1.0",
              "panopticon_check_rating{check=\"raft-leader\",component=\"consul\","
                  + "rating=\"critical\"} 1.0",
              "panopticon_votes{check=\"raft-leader\",component=\"consul\",vote=\"critical\"} 3.0",
              "panopticon_votes{check=\"raft-leader\",component=\"consul\",vote=\"silent\"} 0.0",
              "panopticon_problems_total 0.0",
              "panopticon_readers 0.0");
      assertThat(
              page.get("/metrics", "Accept", "application/openmetrics-text; version=1.0.0").text())
          .endsWith("# EOF\n");
    }
  }
}
