package dev.panopticon.rules.internal.loader;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.check.NodeMaintenance;
import dev.panopticon.rules.problem.Problems;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RecurringWindowTest {
  private final Problems problems = new Problems();

  @TempDir private Path folder;

  private List<NodeMaintenance> read(String keys, Instant now) throws IOException {
    Path file = folder.resolve("maintenance.yaml");
    Files.writeString(file, "maintenance:\n  - { node: db1, %s }\n".formatted(keys));
    return new MaintenanceReader(problems, now).read(file);
  }

  /** 2026-12-19 is a Saturday. The clocks of Berlin change on 29 March and 25 October. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          day                | 02:00 | 03:00 | 2026-12-19T00:59:59Z |
          day                | 02:00 | 03:00 | 2026-12-19T01:00:00Z | 2026-12-19T02:00:00Z
          day                | 02:00 | 03:00 | 2026-12-19T02:00:00Z |
          day                | 02:00 | 03:00 | 2026-07-01T00:30:00Z | 2026-07-01T01:00:00Z
          saturday           | 23:00 | 1:30  | 2026-12-19T22:00:00Z | 2026-12-20T00:30:00Z
          saturday           | 23:00 | 1:30  | 2026-12-20T00:15:00Z | 2026-12-20T00:30:00Z
          saturday           | 23:00 | 1:30  | 2026-12-19T00:15:00Z |
          [monday, Saturday] | 00:00 | 24:00 | 2026-12-18T23:00:00Z | 2026-12-19T23:00:00Z
          [monday, Saturday] | 00:00 | 24:00 | 2026-12-20T12:00:00Z |
          day                | 02:00 | 03:00 | 2026-03-29T01:30:00Z | 2026-03-29T02:00:00Z
          day                | 02:00 | 02:30 | 2026-10-25T00:00:00Z | 2026-10-25T01:30:00Z
          """)
  void window_isActiveUntil(String every, String from, String to, Instant now, Instant end)
      throws IOException {
    List<NodeMaintenance> windows =
        read(
            "every: %s, from: '%s', to: '%s', zone: Europe/Berlin".formatted(every, from, to), now);

    assertThat(problems.sorted()).isEmpty();
    assertThat(windows.stream().filter(one -> one.isActive(now)).map(NodeMaintenance::to))
        .isEqualTo(end == null ? List.of() : List.of(end));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          every: day, from: "02:00", to: "03:00"                | needs 'zone'
          every: day, to: "03:00", zone: UTC                    | needs 'from'
          every: night, from: "02:00", to: "03:00", zone: UTC   | was 'night'
          every: [], from: "02:00", to: "03:00", zone: UTC      | must name a day
          every: day, from: 2am, to: "03:00", zone: UTC         | a time of day like 23:30
          every: day, from: "2:00", to: "02:00", zone: UTC      | must differ
          every: day, from: "02:00", to: "03:00", zone: Berlin  | a time zone like Europe/Berlin
          to: 2026-12-21T16:00:00Z, zone: UTC                   | add 'every'
          """)
  void mistake_isReported(String keys, String message) throws IOException {
    var unused = read(keys, Instant.EPOCH);

    assertThat(problems.sorted()).singleElement().asString().contains(message);
  }
}
