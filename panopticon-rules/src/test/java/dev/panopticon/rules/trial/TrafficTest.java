package dev.panopticon.rules.trial;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Sample;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TrafficTest {
  private static final String RULES =
      """
      panopticon: 1
      cluster: shop
      components:
        shop:
          jobs: shop
          voters: 2
          checks:
            errors:
              requests: &all http_seconds_count{job="shop"}
              failed: { code: 5.. }
              targets: up{job="shop"}
              healthy: 1%
              warning: 5%
            routes: { requests: *all, failed: { code: 5.. }, by: uri, voters: 0, healthy: 50% }
            requests:
              requests: *all
              failed: { code: 5.. }
              targets: count(up{job="shop"})
              by: whole-cluster
              healthy: 5%
            abandoned:
              requests: *all
              failed: { code: 499 }
              targets: vector(1)
              by: whole-cluster
              healthy: 50%
            latency: { durations: 'http_seconds{job="shop"}', by: uri, voters: 0, healthy: 1s }
            traffic: { steady: *all, by: whole-cluster, targets: 'count(up{job="shop"})' }
      """;

  private static final String HEAD =
      """
      panopticon-tests: 1
      rules: cluster.yaml
      samples: |
        up{job="shop",instance="web1:80"} 1
        up{job="shop",instance="web2:80"} 1
      """;

  @TempDir Path folder;

  @TestFactory
  Stream<DynamicTest> traffic_givesTheRatings() {
    return load(
            RULES,
            """
            tests:
              nothing is said:
                expect: { shop: healthy, shop/errors/web1: idle }
              all checks of the counter agree:
                traffic: { shop: "20 a second, 30 % fail" }
                expect: { shop/errors/web2: critical, shop/requests: critical, shop/routes: healthy, shop/abandoned: healthy }
                explains: 360 of 1200
              another kind of failure:
                traffic: { shop/abandoned: all fail, shop: 20 a second }
                expect: { shop/abandoned: critical, shop/errors: healthy, shop/requests: healthy }
              one instance:
                traffic: { shop: 20 a second, shop/errors/web1: 20 % fail }
                expect: { shop/errors/web1: critical, shop/errors/web2: healthy, shop/requests: critical }
                explains: 120 of 1200
              one route:
                traffic: { shop: 100 a second, 'shop{uri="/pay"}': 30 a minute and all fail and 3 s each }
                expect: { shop/routes//pay: critical, shop/routes/others: healthy, shop/latency//pay: critical, shop/errors: healthy }
              a lost host:
                without: web1
                traffic: { shop: 20 a second }
                expect: { shop/errors/web1: silent, shop/errors/web2: healthy, shop/requests: healthy }
              no target is left:
                remove: up
                traffic: { shop: 20 a second }
                expect: { shop/requests: unknown }
              an answer comes first:
                traffic: { shop: 20 a second }
                fail: { shop/errors/recent_failed: timeout }
                expect: { shop/errors: unknown }
              traffic has stopped:
                traffic: { shop: "none, 20 a second earlier" }
                expect: { shop/traffic: warning }
                explains: instead of 20 a second
              it stopped yesterday too:
                traffic: { shop: "none, 20 a second earlier, none yesterday" }
                expect: { shop/traffic: healthy }
              a day off:
                traffic: { shop: "none, 20 a second yesterday, none last week" }
                expect: { shop/traffic: healthy }
              hold times run between the steps:
                traffic: { shop: 20 a second }
                steps:
                  - { at: 1m, traffic: { shop: 30 % fail }, expect: { shop: healthy } }
                  - { at: 2m, traffic: { shop: 20 a second }, expect: { shop/errors: critical } }
                  - { at: 2m30s, expect: { shop/errors: critical } }
                  - { at: 4m, expect: { shop: healthy } }
              the shop fails, and its users give up:
                steps:
                  - { at: 0m, traffic: { shop: 20 a second }, expect: { shop: healthy } }
                  - { at: 1m, traffic: { shop: 30 % fail } }
                  - { at: 2m, traffic: { shop: none }, expect: { shop/errors: critical } }
                  - { at: 1h, expect: { shop/errors: critical, shop/traffic: warning } }
                  - { at: 30d, expect: { shop/errors: critical, shop/traffic: warning } }
              a later statement covers the routes:
                traffic: { 'shop{uri="/pay"}': "5 a second, all fail" }
                steps:
                  - { at: 0m, traffic: { shop: none fail }, expect: { shop: healthy } }
                  - { at: 1m, traffic: { shop: none } }
                  - { at: 3m, expect: { shop/routes//pay: idle } }
            """)
        .stream()
        .map(test -> DynamicTest.dynamicTest(test.name(), test::verify));
  }

  @ParameterizedTest
  @CsvSource({
    "errors/recent_requests, 330",
    "errors/recent_failed, 15",
    "errors/requests_5m, 2730",
    "errors/requests_30m, 17730",
    "errors/failing, 0.5",
    "latency/recent_seconds, 63",
    "traffic/earlier, 10",
    "traffic/usual, 10",
    "traffic/targets, 2"
  })
  void windows_halfAMinuteAfterAChange_holdBothRates(String input, double expected) {
    RuleTest test =
        load(
                RULES,
                """
                traffic: { shop: 10 a second }
                tests:
                  it:
                    steps:
                      - { at: 1m, traffic: { shop: "3600 an hour, 50 % fail, 2 s each" } }
                      - { at: 90s, expect: { shop/up: healthy } }
                """)
            .tests()
            .get(0);
    Cluster cluster = test.setup().cluster(test.setup().rules()).orElseThrow();
    String[] path = input.split("/", 2);

    Answer answer =
        cluster.component("shop").orElseThrow().checks().stream()
            .filter(check -> check.id().equals(path[0]))
            .flatMap(check -> check.question().inputs().stream())
            .filter(one -> one.name().equals(path[1]))
            .map(one -> test.snapshots().get(6).answer(one.alternatives().get(0)))
            .findFirst()
            .orElseThrow();

    assertThat(((Answer.Samples) answer).samples().stream().mapToDouble(Sample::value).sum())
        .isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          shpo: 20 a second                                | did you mean 'shop'
          shop/up: 20 a second                             | names no check with 'requests'
          shop: 20 a second, 30 % fail                     | put the traffic in quotes
          shop: 20                                         | write traffic like
          shop: 1 a second and 101 % fail                  | write traffic like
          shop: 1 a second and none                        | write traffic like
          shop: [none]                                     | write traffic like
          shop: all fail                                   | add a rate
          shop: 1 a second, shop/errors/web3: all fail     | add a rate
          'shop{url="/pay"}': 1 a second                   | did you mean 'uri'
          'shop{uri=~"/pay"}': 1 a second                  | write labels with '='
          shop/requests/web1: 1 a second                   | by its labels
          shop/latency: 1 a second and all fail            | no failures are rated here
          shop/errors: 1 a second and 3 s each             | no durations are rated here
          """)
  void traffic_withAMistake_saysWhatToWrite(String traffic, String hint) {
    TestResult result =
        load(
                RULES,
                "tests: { it: { traffic: { %s }, expect: { shop: healthy } } }".formatted(traffic))
            .run()
            .get(0);

    assertThat(result).isInstanceOf(TestResult.Broken.class);
    assertThat(result.details()).contains(hint);
  }

  @Test
  void steps_withTooManyRounds_areRefused() {
    String steps =
        IntStream.range(0, 30)
            .mapToObj("{ at: %dd, expect: { shop: healthy } }"::formatted)
            .collect(Collectors.joining(", "));

    TestResult result =
        load(RULES, "tests: { it: { traffic: { shop: none }, steps: [%s] } }".formatted(steps))
            .run()
            .get(0);

    assertThat(result.details()).contains("fewer than 5000 rounds");
  }

  @Test
  void traffic_withoutSamples_goesToTheExpectedInstances() {
    TestFolder files = new TestFolder(folder);
    files.write(
        "cluster.yaml",
        """
        panopticon: 1
        cluster: shop
        components:
          shop:
            voters: 3
            checks: { errors: { requests: calls, failed: { code: 5.. }, healthy: 1% } }
        """);
    files.write(
        "tests.yaml",
        """
        panopticon-tests: 1
        rules: cluster.yaml
        tests: { it: { traffic: { shop: 20 a second }, expect: { shop: healthy } } }
        """);

    assertThat(RuleTests.load(folder.resolve("tests.yaml")).run().get(0).details()).isEmpty();
  }

  @Test
  void coverageAndMutations_ofRequestChecks_canBeCompleted() {
    String rules =
        """
        panopticon: 1
        cluster: shop
        components:
          shop:
            parameters: { slow: { type: duration, default: 1s } }
            by: whole-cluster
            jobs: shop
            checks:
              up: { by: host, voters: 1 }
              errors: { requests: calls, failed: { code: 5.. }, targets: vector(1), healthy: 1%, warning: 5% }
              latency: { durations: time, by: uri, voters: 0, healthy: slow, symptom: true }
              traffic: { steady: calls, targets: vector(1), healthy: 2 }
        """;
    String tests =
        """
        tests:
          well: { traffic: { shop: "50 a second, 1 % fail, 1 s each" }, expect: { shop: healthy } }
          some: { traffic: { shop: "50 a second, 2 % fail" }, expect: { shop/errors: warning } }
          more: { traffic: { shop: "50 a second, 5 % fail" }, expect: { shop/errors: warning } }
          many: { traffic: { shop: "50 a second, 9 % fail" }, expect: { shop/errors: critical } }
          slow: { traffic: { shop: "50 a second, 2 s each" }, expect: { shop/latency: critical } }
          down: { set: { up: 0 }, expect: { shop: critical } }
          gone: { remove: up, expect: { shop/up: critical } }
          quiet: { traffic: { shop: "none, 1 a second earlier" }, expect: { shop: healthy } }
        """;
    String stopped =
        "  stopped: { traffic: { shop: 'none, 2 a second earlier' }, expect: { shop: warning } }";

    RuleTests all = load(rules, tests + stopped);

    assertThat(all.run()).extracting(TestResult::details).containsOnly("");
    assertThat(all.coverage().missing()).isEmpty();
    assertThat(all.mutants())
        .noneMatch(Mutant::isSurvivor)
        .filteredOn(mutant -> !mutant.path().startsWith("shop/up"))
        .extracting(Mutant::after)
        .containsExactly("500ms", "2s", "0.5%", "2%", "2.5%", "10%", "1", "4");
    assertThat(load(rules, tests).mutants())
        .filteredOn(Mutant::isSurvivor)
        .extracting(Mutant::after)
        .containsExactly("4");
  }

  private RuleTests load(String rules, String tests) {
    TestFolder files = new TestFolder(folder);
    files.write("cluster.yaml", rules);
    files.write("tests.yaml", HEAD + tests);
    return RuleTests.load(folder.resolve("tests.yaml"));
  }
}
