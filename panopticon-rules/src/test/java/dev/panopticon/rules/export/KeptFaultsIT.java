package dev.panopticon.rules.export;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.rules.export.ExportOptions.Engine;
import dev.panopticon.testing.Generation;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** In Prometheus, an exported alert outlasts the loss of its samples, but not a repair. */
class KeptFaultsIT {
  private static final String COMPONENT =
      """
      panopticon: 1
      component: %1$s
      needs: { exporter: any, transient: [%2$s] }
      jobs: %1$s
      voters: any
      checks:
        up: { silent: unknown, else: unknown }
        full: { query: 'full{job="%1$s"}', voters: 0, healthy: value == 0, combine: worst, for: 15s }
      """;

  /**
   * A name, the transient metrics, the {@code up} and the metric of the failing target, those of
   * another target, and the alert at each step.
   */
  private static final String CASES =
      """
      scrape-fails    | full | 1 1 1 0x20      | 1 1 1 stale             | 1x20       | 0x20      | cccccccccccccccc
      back-and-broken | full | 1 1 1 0x4 1x20  | 1 1 1 stale _x4 1x20    | 1x20       | 0x20      | cccccccccccccccc
      back-and-well   | full | 1 1 1 0x4 1x20  | 1 1 1 stale _x4 0x20    | 1x20       | 0x20      | cccccccc........
      dropped         |      | 1x20            | 1 1 1 stale             | 1x20       | 0x20      | cccccccccccccccc
      no-target-left  |      | 1 1 1 stale     | 1 1 1 stale             | _          | _         | cccccccccccccccc
      may-end         | full | 1x20            | 1 1 1 stale             | 1x20       | 0x20      | ccc.............
      repaired        |      | 1x20            | 1 1 1 0x20              | 1x20       | 0x20      | ccc.............
      removed         |      | 1 1 1 stale     | 1 1 1 stale             | 1x20       | 0x20      | ccc.............
      down-removed    |      | 1 1 1 0x4 stale | 1 1 1 stale             | 1x20       | 0x20      | cccccccc........
      other-is-down   |      | 1x20            | 1x10 0x20               | 1 0x20     | 0 stale   | cccccccccccuuuuu
      other-is-new    |      | 1x20            | 1 1 1 0x20              | _ _ _ 0x20 | _         | cccuuuuuuuuuuuuu
      never-failed    |      | 1 1 1 0x20      | 0 0 0 stale             | 1x20       | 0x20      | ...uuuuuuuuuuuuu
      not-in-effect   |      | 1 1 1 0x20      | 0 0 1 stale             | 1x20       | 0x20      | ...uuuuuuuuuuuuu
      """;

  /** Only its series show which targets this component has. */
  private static final String WITHOUT_JOB =
      """
      panopticon: 1
      component: %1$s
      needs: { exporter: any, transient: [%2$s] }
      checks:
        full: { query: 'full{site="%1$s"}', voters: any, healthy: value == 0, combine: worst, for: 15s }
      """;

  /** The columns are those of {@link #CASES}. */
  private static final String CASES_WITHOUT_JOB =
      """
      scrape-fails  | full | 1x6 0x20      | 1x6 stale          | 1x20     | 0x20      | cccccccccccccccc
      back-and-well | full | 1x6 0x2 1x20  | 1x6 stale _x2 0x20 | 1x20     | 0x20      | cccccccccc......
      may-end       | full | 1x20          | 1x6 stale          | 1x20     | 0x20      | ccccccc.........
      down-removed  | full | 1x6 0x2 stale | 1x6 stale          | 1x20     | 0x20      | cccccccccc......
      other-is-down | full | 1x20          | 1x6 0x20           | 1x6 0x20 | _         | ccccccc.........
      """;

  @ParameterizedTest
  @CsvSource({"STABLE, PROMETHEUS", "CURRENT, PROMETHEUS", "CURRENT, MIMIR"})
  void alert_ofACheckThatLosesItsSamples_endsOnlyWithEvidence(
      Generation generation, Engine engine, @TempDir Path folder) throws Exception {
    assertAlerts(COMPONENT, CASES, generation, engine, folder);
  }

  @ParameterizedTest
  @CsvSource({"CURRENT, PROMETHEUS", "CURRENT, MIMIR"})
  void alert_ofACheckThatNamesNoJob_staysWhileItsOwnTargetIsDown(
      Generation generation, Engine engine, @TempDir Path folder) throws Exception {
    assertAlerts(WITHOUT_JOB, CASES_WITHOUT_JOB, generation, engine, folder);
  }

  private static void assertAlerts(
      String component, String cases, Generation generation, Engine engine, Path folder)
      throws Exception {
    StringBuilder cluster = new StringBuilder("panopticon: 1\ncluster: shop\ninclude:\n");
    Map<String, String> input = new HashMap<>();
    Map<String, String> expected = new TreeMap<>();
    for (String line : cases.lines().toList()) {
      String[] cells = line.split("\\s*\\|\\s*", -1);
      Files.writeString(
          folder.resolve(cells[0] + ".yaml"), component.formatted(cells[0], cells[1]));
      cluster.append("  - %s.yaml\n".formatted(cells[0]));
      for (int target = 0; target < 2; target++) {
        String labels =
            "{job=\"%1$s\",site=\"%1$s\",instance=\"n%2$d\"}".formatted(cells[0], target);
        input.put("up" + labels, cells[2 + 2 * target]);
        input.put("full" + labels, cells[3 + 2 * target]);
      }
      expected.put(cells[0], cells[6]);
    }
    Path file = Files.writeString(folder.resolve("shop.yaml"), cluster);
    Map<String, String> exported =
        RuleExport.of(List.of(file), Map.of(), ExportOptions.defaults().withEngine(engine)).files();
    List<String> files = List.of(exported.get("shop.rules.yml"), exported.get("shop.alerts.yml"));

    AlertTimeline timeline =
        AlertTimeline.of(generation, folder, files, AlertTimeline.groups(files), input, 16);

    Map<String, String> actual = new TreeMap<>(expected);
    actual.replaceAll((id, unused) -> timeline.severities("shop/" + id));
    assertThat(actual).isEqualTo(expected);
  }
}
