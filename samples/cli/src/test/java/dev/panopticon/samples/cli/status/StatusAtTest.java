package dev.panopticon.samples.cli.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.samples.cli.CommandRun;
import dev.panopticon.samples.cli.RangeServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** One of two hosts is down from 12:00 to 12:10, and its check waits for five minutes. */
class StatusAtTest {
  private static final String RULES =
      """
      panopticon: 1
      cluster: pair
      components:
        web:
          voters: 2
          checks:
            answers: { query: web_up, healthy: value == 1, combine: worst, for: 5m }
      """;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --at=2026-01-01T11:59:00Z                | 0  | pair: HEALTHY at 2026-01-01T11:59:00Z
          --at=2026-01-01T12:04:00Z                | 0  | since 2026-01-01T12:00:00Z and not yet for 5m
          --at=2026-01-01T12:05:00Z                | 2  | root cause  since 12:00 UTC (5 min)
          --at=2026-01-01T12:05:00Z -v             | 2  | b: 0, needs value == 1
          --at=2026-01-01T12:05:00Z --only=web     | 2  | CRITICAL at 2026-01-01T12:05:00Z
          --at=2026-01-01T12:05:00Z -o=json        | 2  | "at" : "2026-01-01T12:05:00Z"
          --at=2026-01-01T12:10:00Z                | 0  | pair: HEALTHY at 2026-01-01T12:10:00Z
          --at=15h                                 | 0  | since 2026-01-01T12:00:05.678Z and not yet for 5m
          --at=2026-01-03                          | 64 | --at must not be in the future
          --at=1h --maintenance=maintenance.yaml   | 64 | --at cannot be combined with
          --at=1h --only=webs                      | 64 | webs
          """)
  void statusAtAMoment_isThatOfAWatch(
      String arguments, int exitCode, String text, @TempDir Path folder) throws IOException {
    Path rules = Files.writeString(folder.resolve("pair.yaml"), RULES);
    try (RangeServer server = RangeServer.start()) {
      List<String> all =
          new ArrayList<>(List.of("status", rules.toString(), "--prometheus", server.url()));
      all.addAll(List.of(arguments.split(" ", -1)));

      CommandRun ran = CommandRun.panopticon(all.toArray(String[]::new));

      assertThat(ran.out() + ran.err()).contains(text);
      assertThat(ran.exitCode()).isEqualTo(exitCode);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "--prometheus=http://127.0.0.1:1, 3, no query was answered",
    "--samples=../lab/leader-lost, 64, --at needs Prometheus"
  })
  void sourceWithoutThePast_isNotHealthy(String source, int exitCode, String text) {
    CommandRun ran =
        CommandRun.panopticon("status", "src/test/resources/pair.yaml", source, "--at=1h");

    assertThat(ran.err()).contains(text);
    assertThat(ran.exitCode()).isEqualTo(exitCode);
  }
}
