package dev.panopticon.samples.lab;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.RecordedSamples;
import dev.panopticon.prometheus.PrometheusSource;
import dev.panopticon.rules.RuleFiles;
import dev.panopticon.testing.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.yaml.snakeyaml.Yaml;

/** The queries of all packs, before a real Prometheus. */
class PacksIT {
  private static final Path RULES = Path.of("..", "..", "rules");
  private static final Path HOSTS_WITH_UNITS = Path.of("src/test/resources/hosts-with-units.yaml");

  @TempDir Path temp;

  private static Set<Query> queries() {
    return Stream.of(RULES.resolve("stack-cluster.yaml"), HOSTS_WITH_UNITS)
        .flatMap(file -> RuleFiles.load(file).queries().stream())
        .collect(Collectors.toCollection(LinkedHashSet::new));
  }

  @Test
  void everyQuery_ofAServerThatKnowsNothing_isUnderstood() throws IOException {
    try (ServerProcess prometheus =
        ServerProcess.startPrometheus(Programs.require("prometheus"), "global: {}\n", temp)) {
      Map<Query, Answer> answers =
          PrometheusSource.at(prometheus.uri())
              .withDeadline(Duration.ofMinutes(2))
              .fetch(queries())
              .answers();

      assertThat(answers).hasSizeGreaterThan(300);
      assertThat(answers)
          .allSatisfy(
              (query, answer) ->
                  assertThat(answer)
                      .as(query.text())
                      .isInstanceOfSatisfying(
                          Answer.Failed.class,
                          failed ->
                              assertThat(failed.trouble()).isEqualTo(Answer.Trouble.NO_DATA)));
    }
  }

  static List<Path> expectations() throws IOException {
    try (Stream<Path> files = Files.list(Path.of("src", "test", "resources", "promtool"))) {
      return files.sorted().toList();
    }
  }

  @ParameterizedTest
  @MethodSource("expectations")
  void recordedSeries_asPrometheusComputesThem_giveWhatPacksExpect(Path file) throws Exception {
    Path log = temp.resolve("promtool.log");
    Process promtool =
        new ProcessBuilder(
                Programs.require("promtool", "prometheus").toString(),
                "test",
                "rules",
                file.toString())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();

    assertThat(promtool.waitFor(120, SECONDS)).isTrue();
    assertThat(promtool.exitValue()).as(Files.readString(log)).isZero();
  }

  /** Results are expected of queries that the packs still ask. */
  @Test
  void expectedQueries_areAskedByThePacks() throws IOException {
    Set<String> expected = new TreeSet<>();
    for (Path file : expectations()) {
      Map<String, List<Map<String, List<Map<String, String>>>>> tests =
          new Yaml().load(Files.readString(file));
      tests.get("tests").stream()
          .flatMap(test -> test.get("promql_expr_test").stream())
          .map(test -> test.get("expr"))
          .filter(query -> !query.contains("nobody"))
          .forEach(expected::add);
    }

    assertThat(unanswered()).containsAll(expected);
  }

  private static List<String> unanswered() {
    return RecordedSamples.of(List.of(), Instant.EPOCH)
        .complete()
        .fetch(queries())
        .answers()
        .entrySet()
        .stream()
        .filter(entry -> entry.getValue() instanceof Answer.Failed)
        .map(entry -> entry.getKey().text())
        .toList();
  }
}
