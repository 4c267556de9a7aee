package dev.panopticon.rules.trial;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AnswersByNameTest {
  private static final String RULES =
      """
      panopticon: 1
      cluster: shop
      components:
        shop:
          voters: 1
          checks:
            queue:
              query: [ 'rate(waiting[5m])', 'rate(queued[5m])' ]
              healthy: value < 10
            disk:
              queries:
                growth: [ 'deriv(used[5m])', 'deriv(used[1h])' ]
                slowly: deriv(used[1h])
              healthy: growth + slowly < 10
      """;

  @TempDir Path folder;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          answer: { shop/queue: 'a{instance="a"} 3' }                                                    | shop/queue: healthy
          answer: { shop/queue/value: 'a{instance="a"} 30' }                                             | shop/queue: critical
          answer: { 'rate(queued[5m])': 'a{instance="b"} 30', shop/queue: 'a{instance="a"} 3' }          | shop/queue: healthy
          answer: { shop/disk/growth: 'a{instance="a"} 6', shop/disk/slowly: 'a{instance="a"} 3' }       | shop/disk: healthy
          answer: { shop/disk/slowly: 'a{instance="a"} 3', shop/disk/growth: 'a{instance="a"} 6' }       | shop/disk: healthy
          answer: { shop/disk/slowly: 'a{instance="a"} 3', shop/disk/growth: 'a{instance="a"} 7' }       | shop/disk: critical
          """)
  void answer_byPath_answersThatQuery(String answer, String expected) {
    TestResult result =
        new TestFolder(folder).run(RULES, answer + "\nexpect: { " + expected + " }");

    assertThat(result.details()).isEmpty();
  }

  @Test
  void fail_byPath_replacesTheAnswerOfTheFile() {
    TestFolder files = new TestFolder(folder);
    files.write("cluster.yaml", RULES);
    files.write(
        "tests.yaml",
        """
        panopticon-tests: 1
        rules: cluster.yaml
        answer: { shop/queue: 'a{instance="a"} 3' }
        tests:
          well: { expect: { shop/queue: healthy } }
          slow: { fail: { shop/queue: timeout }, expect: { shop/queue: unknown }, explains: timeout }
        """);

    assertThat(RuleTests.load(folder.resolve("tests.yaml")).run())
        .extracting(TestResult::details)
        .containsExactly("", "");
  }

  @ParameterizedTest
  @CsvSource({"shop/qeue, did you mean 'shop/queue'", "shop/disk, shop/disk/growth"})
  void answer_withAWrongPath_suggestsTheRightOne(String path, String hint) {
    TestResult result =
        new TestFolder(folder)
            .run(RULES, "answer: { %s: a 1 }\nexpect: { shop: healthy }".formatted(path));

    assertThat(result).isInstanceOf(TestResult.Broken.class);
    assertThat(result.details()).contains("the rules have no query", hint);
  }
}
