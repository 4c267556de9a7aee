package dev.panopticon.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.Question.Input;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.rating.Combination;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.SampleText;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.core.watch.StatusTracker;
import dev.panopticon.core.watch.TrackerState;
import dev.panopticon.rules.json.TrackerStateJson;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks that are written as a counter and limits. */
class RequestChecksTest {
  private static final String ERRORS = "requests: r_total, failed: { code: 5.. }, healthy: 1%";

  @TempDir private Path folder;

  private Cluster load(String check) throws IOException {
    String text =
        """
        panopticon: 1
        cluster: shop
        parameters: { codes: [500, 503], limit: 0.02, slow: 250ms }
        components:
          web:
            voters: 3
            checks:
              c: { %s }
        """;
    return RuleFiles.load(Files.writeString(folder.resolve("shop.yaml"), text.formatted(check)));
  }

  private Check check(String keys) throws IOException {
    return load(keys).components().get(0).checks().get(0);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          requests: r, failed: { code: 5.. }, healthy: 1% | recent_failed | sum by (instance) (increase(r{code=~"5.."}[1m]))
          requests: r, failed: { code: [5xx, 429] }, healthy: 1% | recent_failed | `sum by (instance) (increase(r{code=~"5..|429"}[1m]))`
          requests: r, failed: { code: 5.. }, healthy: 1%, where: { site: a } | failed_5m | sum by (instance) (increase(r{site="a",code=~"5.."}[5m]))
          requests: r, failed: [{ a: 1, b: 2 }, c!="ok"], healthy: 1% | failing | sum by (instance) (irate(r{a=~"1",b=~"2"}[1m]) or irate(r{c!="ok"}[1m]))
          requests: a + b, failed: b, healthy: 1%, window: 45s | recent_requests | sum by (instance) (increase(a[45s]) + increase(b[45s]))
          requests: [a, { counter: b, failed: c }], failed: d, healthy: 1% | failed_30m | sum by (instance) (increase(d[30m])) or sum by (instance) (increase(c[30m]))
          durations: t_ms, healthy: 1s, by: job | seconds_5m | sum by (job) ((increase(t_ms_sum[5m]) / 1000))
          requests: n, durations: t / 60, healthy: 1s | seconds_5m | sum by (instance) (increase(t[5m]) / 60)
          steady: r, by: a, relabel: { a: b } | recent_requests | label_replace(sum by (a) (label_replace(increase(r[5m]), "a", "$1", "b", "(.+)")), "a", "others", "a", "")
          """)
  void load_counter_becomesQueries(String keys, String name, String query) throws IOException {
    assertThat(check(keys).question().inputs())
        .filteredOn(input -> input.name().equals(name))
        .flatExtracting(Input::alternatives)
        .containsExactly(Query.of(query));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          requests: r, failed: f, healthy: 0.5% | at most 0.5 % failed requests
          requests: r, failed: f, healthy: 2 * limit | at most 4 % failed requests
          durations: t, healthy: slow | at most 0.25 s on average
          durations: t, healthy: 1.5s | at most 1.5 s on average
          steady: r | requests, if at least 0.2 a second are usual
          """)
  void load_limit_isReadInItsUnit(String keys, String requirement) throws IOException {
    assertThat(check(keys).bands().healthy().text()).isEqualTo(requirement);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          requests: r, healthy: 1% | say which of these requests failed
          requests: r, failed: f | the check needs 'healthy': the share
          requests: r, failed: f, healthy: 1%, critical: 5% | still a warning: `warning: 5%`
          requests: r, failed: f, healthy: 5 | from 0% to 100%; was '5'
          requests: r, failed: f, healthy: 1 | from 0% to 100%; was '1'
          requests: r, failed: f, healthy: 1s | from 0% to 100%; was '1s'
          requests: r, failed: f, healthy: value < 0.01 | from 0% to 100%; was 'value < 0.01'
          requests: 'rate(r[5m])', failed: f, healthy: 1% | write the counter itself
          requests: [], failed: f, healthy: 1% | 'requests' must have 1 to 20 entries
          requests: [{ failed: f }], healthy: 1% | a map with the key 'counter'
          requests: r, failed: f, healthy: 1%, absent: 0 | remove 'absent'
          requests: r, failed: f, healthy: 1%, unless: x | it is for a check with 'steady'
          requests: r, failed: f, healthy: 1%, window: 0 | the window must be at least 1s
          durations: t_seconds_bucket, healthy: 1s | without _sum, _count or _bucket
          durations: t, healthy: 1% | such as 500ms; was '1%'
          steady: r, warning: 1 | 'steady' takes one counter and one limit
          query: up, healthy: value == 1, failed: f | 'failed' is for a check with 'requests'
          """)
  void load_mistake_saysWhatToWrite(String keys, String message) {
    assertThatThrownBy(() -> load(keys))
        .isInstanceOf(RuleFilesException.class)
        .hasMessageContaining(message);
  }

  @Test
  void load_byAnotherLabel_expectsAnyVoters_andTheWorstDecides() throws IOException {
    Check check = check(ERRORS + ", by: route");

    assertThat(check.voters().expected()).isEqualTo(1);
    assertThat(check.combination()).isEqualTo(Combination.worst());
    assertThat(check.silence()).isEqualTo(Rating.UNKNOWN);
    assertThat(check.isSymptom()).isTrue();
    assertThat(check(ERRORS).voters().expected()).isEqualTo(3);
  }

  @Test
  void savedState_ofAnOutageThatWentSilent_keepsIt() throws IOException {
    Cluster cluster = load(ERRORS + ", by: whole-cluster, recover-for: 0");
    TrackerState failing =
        TrackerState.empty().step(cluster, all(cluster, 0, 100)).orElseThrow().state();

    TrackerState read = TrackerStateJson.read(TrackerStateJson.print(failing));

    assertThat(read).isEqualTo(failing);
    assertThat(StatusTracker.of(read).track(cluster, all(cluster, 3_600, 0)).orElseThrow().status())
        .satisfies(status -> assertThat(status.rating()).isEqualTo(Rating.CRITICAL));
    assertThat(cluster.evaluate(all(cluster, 3_600, 0)).rating()).isEqualTo(Rating.HEALTHY);
  }

  private static Snapshot all(Cluster cluster, int second, int count) {
    Map<Query, Answer> answers = new HashMap<>();
    cluster
        .queries()
        .forEach(query -> answers.put(query, Answer.of(SampleText.parse("n " + count))));
    return new Snapshot(Instant.ofEpochSecond(second), answers);
  }
}
