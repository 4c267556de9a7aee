package dev.panopticon.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.RecordedSamples;
import dev.panopticon.core.sample.SampleText;
import dev.panopticon.core.sample.Selector;
import dev.panopticon.rules.trial.RuleTests;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The key {@code where}: queries that are limited to the series of one cluster. */
class WhereTest {
  private static final String PACK =
      """
      panopticon: 1
      component: db
      jobs: db
      checks:
        ready: { query: 'ready{job="db"}', healthy: value == 1 }
        errors: { query: 'sum by (instance) (rate(errors[5m]))', healthy: value < 1 }
      """;

  @TempDir private Path temporary;
  private RuleFolder folder = new RuleFolder(Path.of(""));

  @BeforeEach
  void folder() {
    folder = new RuleFolder(temporary);
  }

  private List<String> queries(String component) {
    return folder.component(component).checks().stream()
        .flatMap(check -> check.queries().stream().map(Query::text))
        .toList();
  }

  @Test
  void where_ofAnInclude_limitsEveryQuery() {
    folder
        .write("db.yaml", PACK)
        .cluster(
            """
            voters: 2
            include:
              - { file: db.yaml, as: east, where: { cluster: east } }
              - { file: db.yaml, as: both, where: { cluster: [east, we.st] } }
              - { file: db.yaml, as: all }
            """);

    assertThat(queries("east"))
        .containsExactly(
            "up{job=\"db\",cluster=\"east\"}",
            "ready{job=\"db\",cluster=\"east\"}",
            "sum by (instance) (rate(errors{cluster=\"east\"}[5m]))");
    assertThat(queries("both")).contains("ready{job=\"db\",cluster=~\"east|we\\\\.st\"}");
    assertThat(queries("all")).contains("ready{job=\"db\"}");
  }

  @Test
  void where_onSeveralLevels_innermostValueOfEachLabelWins() {
    folder
        .write("db.yaml", PACK)
        .cluster(
            """
            parameters: { site: 'a"b' }
            voters: 2
            where: { cluster: all, site: "x-${site}" }
            include: { file: db.yaml, where: { cluster: east } }
            override:
              db/ready: { where: { cluster: "" } }
            components:
              own:
                where: { rack: 7 }
                checks: { c: { query: up, healthy: value == 1 } }
            """);

    assertThat(queries("db"))
        .startsWith(
            "up{job=\"db\",cluster=\"east\",site=\"x-a\\\"b\"}",
            "ready{job=\"db\",cluster=\"\",site=\"x-a\\\"b\"}");
    assertThat(queries("own")).containsExactly("up{cluster=\"all\",site=\"x-a\\\"b\",rack=\"7\"}");
  }

  @ParameterizedTest
  @CsvSource({
    "cart-7d9f8b6c5-x2x4b, true",
    "cart-canary-7d9f8b6c5-x2x4b, true",
    "cart-0, true",
    "cart-x2x4b, true",
    "cart-api-7d9f8b6c5-x2x4b, false",
    "cart-v2-7d9f8b6c5-x2x4b, false",
    "cart-db-0, false",
    "cart-agent-x2x4b, false",
    "carts-0, false"
  })
  void where_podWithAWildcard_selectsOneWorkload(String pod, boolean isSelected) {
    folder.cluster("components: { cart: { jobs: apps, voters: 1, where: { pod: cart-* } } }");

    assertThat(
            Selector.parse(queries("cart").get(0))
                .matches(Labels.of("up", "job", "apps", "pod", pod)))
        .isEqualTo(isSelected);
  }

  @ParameterizedTest
  @ValueSource(strings = {"cart*", "cart-.*", "cart-*-*", "*"})
  void where_podWithAnotherPattern_saysWhatToWrite(String pod) {
    folder.cluster(
        "components: { cart: { jobs: apps, voters: 1, where: { pod: '%s' } } }".formatted(pod));

    assertThat(folder.problems()).singleElement().asString().endsWith("like cart-*");
  }

  @Test
  void where_mistakes_areErrors() {
    folder.cluster(
        """
        voters: 2
        where: { "a=b": x, c: ~, d: [], e: "${none}" }
        components:
          own:
            checks:
              c: { query: 'a if b', healthy: value == 1, where: { f: g } }
        """);

    assertThat(folder.problems())
        .containsExactlyInAnyOrder(
            "cluster.yaml:4:11: 'a=b' in 'where' is not a valid label name",
            "cluster.yaml:4:23: the value of 'c' must be a string or a list of strings, found nothing; series without the label are `c: \"\"`",
            "cluster.yaml:4:29: the value of 'd' must be a string or a list of strings, found an empty list; series without the label are `d: \"\"`",
            "cluster.yaml:4:37: the parameter 'none' is not declared in this file",
            "cluster.yaml:8:20: 'where' cannot be added to this query: expected an operator or the end, found 'if'");
  }

  @Test
  void twoClustersInOneStore_oneIsBroken_onlyItsComponentIsCritical() {
    folder.cluster(
        """
        voters: 2
        components:
          east: { where: { cluster: east }, jobs: db }
          west: { where: { cluster: west }, jobs: db }
        """);
    Cluster cluster = folder.load();
    String samples =
        """
        up{job="db",cluster="east",instance="a:1"} 1
        up{job="db",cluster="east",instance="b:1"} 1
        up{job="db",cluster="west",instance="c:1"} 0
        up{job="db",cluster="west",instance="d:1"} 0
        """;

    ClusterStatus status =
        cluster.evaluate(
            RecordedSamples.of(SampleText.parse(samples), Instant.EPOCH).fetch(cluster.queries()));

    assertThat(status.components())
        .extracting(component -> component.rating())
        .containsExactly(Rating.HEALTHY, Rating.CRITICAL);
  }

  /** Each query gets the samples of its own cluster. */
  @Test
  void ruleTest_ofALimitedQuery_namesItAsTheFileHasIt() {
    folder
        .cluster(
            """
            voters: 1
            components:
              east: { where: { cluster: east }, checks: { c: &c { query: 'rate(x[5m])', healthy: value < 1 } } }
              west: { where: { cluster: west }, checks: { c: *c } }
            """)
        .write(
            "tests.yaml",
            """
            panopticon-tests: 1
            rules: cluster.yaml
            samples: 'other{instance="a"} 1'
            tests:
              west fails:
                answer:
                  rate(x[5m]): |
                    x{cluster="east",instance="a"} 0
                    x{cluster="west",instance="a"} 5
                expect: { east: healthy, west: critical }
            """);

    assertThat(RuleTests.load(temporary.resolve("tests.yaml")).tests())
        .hasSize(1)
        .allSatisfy(test -> test.verify());
  }
}
