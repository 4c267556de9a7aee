package dev.panopticon.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.Meaning;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MeaningTest {
  @TempDir Path folder;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          # The key decides.
          PODS       | false | means: pods, query: 'team:ready_pods', by: namespace, healthy: value > 0
          STATE      | false | means: state, query: kube_resourcequota, by: namespace, healthy: value > 0
          TRAFFIC    | true  | means: traffic, query: 'orders:rate5m', healthy: value > 0
          PROBE      | false | means: probe, symptom: false, query: ping, healthy: value > 0
          # The names of queries and the values of labels do not.
          PROBE      | true  | symptom: true, queries: { now: a, usual: b }, healthy: now < usual
          STATE      | false | queries: { quietest: a, usual: b }, healthy: quietest < usual
          STATE      | false | queries: { listed_workloads: a }, healthy: listed_workloads > 0
          STATE      | false | queries: { since_removal: a }, healthy: since_removal > 0
          STATE      | false | query: 'lag{job="kube_apps"}', by: namespace, healthy: value > 0
          # Files without the key.
          PODS       | false | query: 'kube_pod_status_ready{pod=~"a.*"}', by: namespace, healthy: value > 0
          WORKLOADS  | false | query: 'kube_pod_status_ready{pod!="a"}', by: namespace, healthy: value > 0
          REMOVAL    | false | queries: { since_removal: kube_x }, by: namespace, healthy: since_removal >= 0
          REQUESTS   | true  | symptom: true, query: a, idle: value == 0, healthy: value < 1
          THROUGHPUT | true  | steady: a_total
          TRAFFIC    | true  | steady: a_total, critical-from: 5
          """)
  void check_hasItsMeaning(Meaning meaning, boolean isSymptom, String keys) throws IOException {
    assertThat(load(keys)).returns(meaning, Check::meaning).returns(isSymptom, Check::isSymptom);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          means: pod, query: a, healthy: value > 0 | must be one of state, requests
          means: pods, query: a                    | a check needs 'healthy'
          means: removal, query: a                 | a component with `each: workload`
          means: removal, query: a, healthy: value > 0   | a component with `each: workload`
          means: pods, query: a, healthy: value > 0      | `by: [namespace, deployment]`
          means: workloads, query: a, healthy: value > 0 | `by: [namespace, deployment]`
          means: probe, exporter: scrape, query: up, healthy: value > 0 | remove 'exporter'
          """)
  void mistake_isRefused(String keys, String message) {
    assertThatThrownBy(() -> load(keys)).hasMessageContaining(message);
  }

  @Test
  void removal_inATemplate_hasNoConditions() {
    String text =
        """
        panopticon: 1
        cluster: site
        components:
          all:
            each: workload
            checks:
              gone: { means: removal, query: seconds_gone, by: [] }
        """;
    assertThat(RuleFiles.parse("site", text, Map.of()).discovery()).isPresent();
    assertThatThrownBy(
            () -> RuleFiles.parse("site", text.replace("[]", "[], warning: value < 9"), Map.of()))
        .hasMessageContaining("remove 'warning'");
  }

  private Check load(String keys) throws IOException {
    String text =
        """
        panopticon: 1
        cluster: site
        components:
          shop:
            voters: 1
            checks:
              one: { %s }
        """;
    Path file = Files.writeString(folder.resolve("site.yaml"), text.formatted(keys));
    return RuleFiles.load(file).components().get(0).checks().get(0);
  }
}
