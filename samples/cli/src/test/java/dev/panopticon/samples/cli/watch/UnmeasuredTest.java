package dev.panopticon.samples.cli.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.StatusSummary;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.core.watch.Round;
import dev.panopticon.core.watch.StatusTracker;
import dev.panopticon.rules.RuleFiles;
import dev.panopticon.rules.json.StatusJson;
import dev.panopticon.samples.cli.output.Colours;
import dev.panopticon.samples.cli.status.StatusText;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UnmeasuredTest {
  private static final String HTTP =
      "{ extends: 'classpath:http-service.yaml', with: { http_job: web, http_instances: 1 } }";

  /** All targets are up, and only http_requests_total has requests, of which none fails. */
  private static ClusterStatus status(String web, boolean hasCounter) {
    Cluster cluster =
        RuleFiles.parse(
            "shop.yaml",
            "panopticon: 1\ncluster: shop\ncomponents:\n  db: { jobs: db, voters: 1 }\n  web: "
                + web
                + "\n",
            Map.of());
    Map<Query, Answer> answers = new HashMap<>();
    for (Query query : cluster.queries()) {
      String text = query.text();
      boolean isUp = text.matches("(count\\()?up\\{.*");
      boolean isCount =
          hasCounter
              && text.contains("increase(http_requests_total")
              && !text.contains("5..")
              && !text.contains("label_replace");
      Labels labels = Labels.of(Map.of("instance", "a"));
      answers.put(
          query, isUp || isCount ? Answer.of(Sample.of(labels, isUp ? 1 : 600)) : Answer.of());
    }
    return cluster.evaluate(new Snapshot(Instant.EPOCH, answers));
  }

  @Test
  void serviceWithoutCounter_isHealthy_andEveryOutputSaysWhy() {
    ClusterStatus status = status(HTTP, false);
    String line =
        "Not measured: the requests of web have no counter, or there are no requests yet.";

    assertThat(status.causes()).isEmpty();
    assertThat(status.summary()).isEqualTo("shop is healthy. " + line);
    assertThat(status).hasToString("shop is healthy. " + line);
    assertThat(StatusJson.print(status)).contains("\"unmeasured\"", line);
    for (String text :
        List.of(
            status.explain(),
            StatusText.brief(status, Colours.OFF),
            StatusText.whole(status, Colours.OFF))) {
      assertThat(text).containsOnlyOnce(line);
      assertThat(text.lines()).element(1).isEqualTo(line);
    }
    Round round = StatusTracker.create().track(status).orElseThrow();
    CauseChanges watch = new CauseChanges();
    assertThat(watch.next(round)).singleElement().asString().endsWith("HEALTHY. " + line);
    assertThat(watch.next(round)).isEmpty();
  }

  @Test
  void serviceWithCounter_listsNoOptionalCheck() {
    ClusterStatus status = status(HTTP, true);

    assertThat(status.summary()).isEqualTo("shop is healthy; web serves its requests.");
    assertThat(StatusJson.print(status)).doesNotContain("unmeasured");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          { checks: { c: { query: typo, voters: 1, healthy: value == 1 } } }                       | false
          { jobs: web, voters: 1, checks: { c: { query: typo, voters: 0, healthy: value == 1 } } } | false
          { depends-on: { db: hard } }                                                             | false
          { depends-on: { db: maybe } }                                                            | true
          """)
  void component_isListed_ifNothingCanMakeItFail(String web, boolean isListed) {
    assertThat(status(web, false).unmeasured())
        .isEqualTo(isListed ? "Not measured: web has no working check." : "");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          failed: { code: 5.. }      | 1%   | true
          failed: { code: 5.. }      | 100% | false
          failed: typo_total         | 1%   | false
          """)
  void service_isOnlySaidToServe_ifAFailureWouldShow(String failed, String limit, boolean serves) {
    String web =
        "{ checks: { c: { requests: { counter: http_requests_total, %s }, by: whole-cluster, healthy: %s } } }"
            .formatted(failed, limit);

    assertThat(StatusSummary.of(status(web, true)).users())
        .isEqualTo(serves ? "web serves its requests" : "");
  }
}
