package dev.panopticon.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.panopticon.core.check.NodeMaintenance;
import dev.panopticon.rules.problem.ProblemText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MaintenanceFileTest {
  private static final Instant END = Instant.parse("2026-12-21T16:00:00Z");

  @TempDir private Path folder;

  private Path file(String text) throws IOException {
    return Files.writeString(folder.resolve("maintenance.yaml"), text);
  }

  @Test
  void read_windows_inTheirOrder() throws IOException {
    Path file =
        file(
            """
            maintenance:
              - node: node3
                from: 2026-12-21T15:00:00+01:00
                to: 2026-12-21T17:00:00+01:00
                by: anna
                comment: kernel update
              - { node: node4, to: 2026-12-21 18:00 +0200, comment: new disks }
              - { node: node5, to: 2026-12-21T16:00:00Z }
            """);

    assertThat(RuleFiles.maintenance(file))
        .containsExactly(
            new NodeMaintenance(
                "node3", Instant.parse("2026-12-21T14:00:00Z"), END, "anna: kernel update"),
            new NodeMaintenance("node4", Instant.MIN, END, "new disks"),
            new NodeMaintenance("node5", Instant.MIN, END, ""));
    assertThat(RuleFiles.maintenance(file("maintenance: []\n"))).isEmpty();
  }

  @Test
  void read_mistakes_tellsThemAll() throws IOException {
    Path file =
        file(
            """
            maintenance:
              - { node: node3 }
              - { component: web, to: 2026-12-21T16:00:00Z }
              - { node: node3, to: 2026-12-21T16:00:00 }
              - { node: node3, to: today at four }
              - { nod: node3, to: 2026-12-21T16:00:00Z }
              - { node: node3, from: 2026-12-21T16:00:00Z, to: 2026-12-21T16:00:00Z }
              - node3
            """);

    RuleFilesException refused =
        catchThrowableOfType(RuleFilesException.class, () -> RuleFiles.maintenance(file));

    assertThat(ProblemText.print(refused.problems()).replace(folder + "/", ""))
        .isEqualTo(
            """
            maintenance.yaml:2:5: error: maintenance needs 'to' [PAN-005]
              2 |   - { node: node3 }
                |     ^
            maintenance.yaml:3:7: error: only a node can be in maintenance here, because maintenance of a component would hide failures of the components that depend on it: use a downtime in Nagios, or a silence in Alertmanager [PAN-004]
              3 |   - { component: web, to: 2026-12-21T16:00:00Z }
                |       ^^^^^^^^^
            maintenance.yaml:4:24: error: 'to' needs a time zone: write 2026-12-21T16:00:00Z for UTC, or an offset like 2026-12-21T16:00:00+01:00 [PAN-007]
              4 |   - { node: node3, to: 2026-12-21T16:00:00 }
                |                        ^^^^^^^^^^^^^^^^^^^
            maintenance.yaml:5:24: error: 'to' must be a time like 2026-12-21T16:00:00Z, was 'today at four' [PAN-007]
              5 |   - { node: node3, to: today at four }
                |                        ^^^^^^^^^^^^^
            maintenance.yaml:6:7: error: maintenance has no key 'nod'; did you mean 'node'? [PAN-004]
              6 |   - { nod: node3, to: 2026-12-21T16:00:00Z }
                |       ^^^
              write `node`
            maintenance.yaml:7:48: error: 'to' must be later than 'from' [PAN-007]
              7 |   - { node: node3, from: 2026-12-21T16:00:00Z, to: 2026-12-21T16:00:00Z }
                |                                                ^^
            maintenance.yaml:8:5: error: maintenance must be a map like { node: node3, to: 2026-12-21T16:00:00Z }, found a string [PAN-006]
              8 |   - node3
                |     ^^^^^\
            """);
  }
}
