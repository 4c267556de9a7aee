package dev.panopticon.samples.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.prometheus.PrometheusSource;
import dev.panopticon.rules.RuleFiles;
import dev.panopticon.testing.Programs;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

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
          .allSatisfy((query, answer) ->
              assertThat(answer)
                  .as(query.text())
                  .isInstanceOfSatisfying(
                      Answer.Failed.class,
                      failed -> assertThat(failed.trouble()).isEqualTo(Answer.Trouble.NO_DATA)));
    }
  }
}
