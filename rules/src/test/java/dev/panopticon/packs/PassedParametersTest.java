package dev.panopticon.packs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.internal.traffic.Limits;
import dev.panopticon.core.internal.traffic.RatedRequests;
import dev.panopticon.core.sample.Query;
import dev.panopticon.rules.RuleFiles;
import dev.panopticon.rules.problem.Code;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a pack passes to the file that it extends stays its own. */
class PassedParametersTest {
  @TempDir Path folder;

  @BeforeEach
  void writePacksOfATeam() throws IOException {
    for (String limit : List.of("2", "60")) {
      Files.writeString(
          folder.resolve("limit-" + limit + ".yaml"),
          """
          panopticon: 1
          component: limit-%1$s
          extends: classpath:http-service.yaml
          with: { http_errors_warning: %1$s%% }
          """
              .formatted(limit));
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          classpath:http-service.yaml, classpath:service.yaml | http_errors_warning: 5%, service_errors_warning: 80% | 0.05 | 0.8
          classpath:service.yaml, classpath:http-service.yaml | http_errors_warning: 5%, service_errors_warning: 80% | 0.8  | 0.05
          classpath:http-service.yaml, classpath:service.yaml | http_errors_warning: 70%                             | 0.7  | 0.05
          classpath:http-service.yaml, classpath:jvm-service-trends.yaml | service_instances: 1, service_errors_warning: 9% | 0.05 | 0.09
          limit-60.yaml, limit-2.yaml                         | http_latency: 2                                      | 0.6  | 0.02
          limit-60.yaml, limit-2.yaml                         | http_errors_warning: 10%                             | 0.1  | 0.1
          limit-60.yaml, classpath:http-service.yaml          | http_latency: 2                                      | 0.6  | 0.05
          """)
  void twoPacks_keepTheirOwnLimits(String packs, String with, double first, double second)
      throws IOException {
    List<Check> checks = load("", packs, with, "");

    assertThat(checks)
        .filteredOn(check -> check.id().endsWith("requests"))
        .map(check -> limits(check).warning().orElseThrow())
        .containsExactly(first, second);
  }

  @Test
  void twoPacks_keepTheirOwnJobs() throws IOException {
    List<Check> checks =
        load(
            "parameters: { service_job: worker }",
            "classpath:http-service.yaml, classpath:service.yaml",
            "http_latency: 2",
            "");

    assertThat(named("restarts", checks).definition()).contains("shop").doesNotContain("worker");
    assertThat(named("service-restarts", checks).definition())
        .contains("worker")
        .doesNotContain("shop");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void parametersOfAUser_areNotOverwritten(boolean areOfCluster) throws IOException {
    String own = "parameters: { service_job: { type: text, default: mine }, service_latency: 7 }";
    String check =
        "checks: { own: { query: 'lag{job=\"${service_job}\"} / ${service_latency}', healthy: value < 1 } }";

    List<Check> checks =
        load(
            areOfCluster ? own : "",
            "classpath:http-service.yaml",
            "http_latency: 2",
            areOfCluster ? check : check + "\n    " + own);

    assertThat(named("own", checks).queries()).containsExactly(Query.of("lag{job=\"mine\"} / 7"));
    assertThat(named("restarts", checks).definition()).contains("shop").doesNotContain("mine");
    assertThat(limits(named("latency", checks)).healthy()).isEqualTo(2);
  }

  @Test
  void parameter_withOneMeaning_canStillBeSet() throws IOException {
    List<Check> checks = load("", "classpath:http-service.yaml", "service_latency: 3", "");

    assertThat(limits(named("latency", checks)).healthy()).isEqualTo(3);
  }

  @Test
  void limit_thatIsAlsoSetUnderItsPassedName_isReported() throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("cluster.yaml"),
            """
            panopticon: 1
            cluster: site
            components:
              shop:
                extends: classpath:http-service.yaml
                with: { http_job: shop, http_instances: 1, http_latency: 1, service_latency: 9 }
            """);

    assertThat(RuleFiles.lint(file, Map.of(), LocalDate.EPOCH))
        .filteredOn(problem -> problem.message().contains("'http_latency' is not used"))
        .singleElement()
        .asString()
        .contains("cluster.yaml:6:");
  }

  private List<Check> load(String top, String packs, String with, String rest) throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("cluster.yaml"),
            """
            panopticon: 1
            cluster: site
            %s
            components:
              shop:
                extends: [%s]
                with: { http_job: shop, http_instances: 1, %s }
                %s
            """
                .formatted(top, packs, with, rest));
    assertThat(RuleFiles.lint(file, Map.of(), LocalDate.EPOCH))
        .noneMatch(problem -> problem.code() == Code.UNUSED_PARAMETER);
    return RuleFiles.load(file).components().get(0).checks();
  }

  private static Check named(String id, List<Check> checks) {
    return checks.stream().filter(check -> check.id().equals(id)).findFirst().orElseThrow();
  }

  private static Limits limits(Check check) {
    return check.requests().map(RatedRequests::rule).orElseThrow().limits();
  }
}
