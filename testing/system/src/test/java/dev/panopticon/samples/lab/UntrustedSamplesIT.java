package dev.panopticon.samples.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.prometheus.PrometheusSource;
import dev.panopticon.rules.live.LiveCheck;
import dev.panopticon.rules.problem.Code;
import dev.panopticon.rules.problem.Problem;
import dev.panopticon.testing.Backfill;
import dev.panopticon.testing.Generation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** {@code check} warns of the jobs in a real Prometheus that exported rules cannot rate. */
class UntrustedSamplesIT {
  private static final Instant AT = Instant.parse("2026-01-01T01:00:00Z");

  private static final String SAMPLES =
      """
      up{job="once",instance="n1"} 1
      up{job="twice",instance="n1",replica="a"} 1
      up{job="twice",instance="n1",replica="b"} 1
      up{job="shards",instance="n1",replica="a"} 1
      up{job="shards",instance="n2",replica="b"} 1
      x{job="once",instance="n1"} 1
      x{job="twice",instance="n1",replica="a"} 1
      x{job="twice",instance="n1",replica="b"} 1
      x{job="shards",instance="n1",replica="a"} 1
      x{job="shards",instance="n2",replica="b"} 1
      x{job="federated",instance="n1",replica="a"} 1
      x{job="federated",instance="n1",replica="b"} 1
      x{job="otlp",instance="n1"} 1
      x{job="remote",instance="n1"} 1
      target_info{job="otlp",instance="n1"} 1
      """;

  /** The job, whether its {@code up} is expected, the query, and a part of the warning. */
  private static final String CASES =
      """
      once      | up | x$      |
      once      |    | sum(x$) |
      shards    | up | sum(x$) |
      gone      | up | x$      |
      otlp      |    | x$      |
      twice     | up | x$      | several servers store their series (replica: a, b)
      twice     |    | sum(x$) | several servers store their series (replica: a, b)
      federated |    | x$      | several servers store their series (replica: a, b)
      otlp      | up | x$      | push their samples and so have no 'up' ("otlp")
      remote    | up | sum(x$) | push their samples and so have no 'up' ("remote")
      """;

  @TempDir private Path folder;

  @ParameterizedTest
  @EnumSource
  void check_ofReplicasAndPushes_warnsOnlyOfTheJobsOfTheCluster(Generation generation)
      throws Exception {
    Path program = generation.prometheus();
    Backfill.write(
        SAMPLES.lines().map(line -> line + " " + (AT.getEpochSecond() - 10)).toList(), folder);

    try (ServerProcess server =
        ServerProcess.startPrometheus(program, "scrape_configs: []\n", folder)) {
      SampleSource source =
          queries -> {
            try (var snapshots =
                PrometheusSource.at(server.uri())
                    .range(AT, AT, Duration.ofMinutes(1))
                    .snapshots(queries)) {
              return snapshots.findFirst().orElseThrow();
            }
          };
      SoftAssertions each = new SoftAssertions();
      for (String line : CASES.lines().toList()) {
        List<String> row = Stream.of(line.split("\\|", -1)).map(String::strip).toList();
        each.assertThat(warnings(row.get(0), !row.get(1).isEmpty(), row.get(2), source))
            .as(line)
            .hasSize(row.get(3).isEmpty() ? 0 : 1)
            .allMatch(message -> message.contains(row.get(3)));
      }
      each.assertAll();
    }
  }

  private List<String> warnings(String job, boolean expectsUp, String query, SampleSource source)
      throws IOException {
    String yaml =
        """
        panopticon: 1
        cluster: shop
        components:
          web:
            voters: 1
            %s
            checks:
              works: { query: '%s', by: whole-cluster, healthy: value > 0 }
        """
            .formatted(
                expectsUp ? "jobs: " + job : "", query.replace("$", "{job=\"" + job + "\"}"));
    Path file = Files.writeString(folder.resolve("cluster.yaml"), yaml);
    List<Problem> problems = LiveCheck.of(file, Map.of(), LocalDate.EPOCH, source);
    assertThat(problems).noneMatch(problem -> problem.code() == Code.UNANSWERED);
    return problems.stream()
        .filter(problem -> problem.code() == Code.NOT_JOINABLE)
        .map(Problem::message)
        .toList();
  }
}
