package dev.panopticon.rules.export;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.rules.export.ExportOptions.Alerts;
import dev.panopticon.testing.Generation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Exported alerts while rules are missing, start, collide or run in several groups. */
class ExportRolloutIT {
  private static final String DB = "  db: { jobs: db, voters: 1 }\n";

  /** The keys of a check, the values of its three voters, and the alert at each of ten steps. */
  private static final String STARTS =
      """
      late-scrapes    | for: 1m                          | _ 1x9       | _ _ 1x9  | _ _ _ 1x9 | uuw.......
      late-held       | for: 1m, recover-for: 1m         | _ 1x9       | _ _ 1x9  | _ _ 1x9   | uuuuuu....
      late-unusable   | for: 1m, valid: value >= 0       | -1 -1 1x9   | -1 -1 1x9 | -1 -1 1x9 | uu........
      never-there     | for: 1m                          | _           | _        | _         | uuuucccccc
      never-held      | for: 1m, recover-for: 1m         | _           | _        | _         | uuuucccccc
      one-down        | for: 1m                          | 0x9         | _ _ 1x9  | _ _ 1x9   | uuwwwwwwww
      two-down        | for: 1m                          | 0x9         | 0x9      | _         | cccccccccc
      down-when-seen  | for: 1m                          | _ 0x9       | _ 0x9    | _ 0x9     | uccccccccc
      down-then-gone  | for: 1m                          | 0 stale     | 0 stale  | 0 stale   | cccccccccc
      worst-decides   | for: 1m, combine: worst, silent: critical | 0x9 | _       | _         | cccccccccc
      late-leader     | for: 1m, combine: { exactly: 1 } | 0x9         | 0x9      | _ _ 1x9   | uu........
      two-leaders     | for: 1m, combine: { exactly: 1 } | 1x9         | 1x9      | _         | cccccccccc
      gone-later      | for: 1m                          | 1 stale     | 1 stale  | 1 stale   | .....ccccc
      without-for     | for: 0s                          | _ 1x9       | _ 1x9    | _ 1x9     | c.........
      """;

  @TempDir private Path folder;

  @ParameterizedTest
  @EnumSource
  void start_withAnEmptyStore_missingSamplesAreUnknownDuringTheFirstHoldTime(Generation generation)
      throws Exception {
    StringBuilder components = new StringBuilder();
    Map<String, String> input = new HashMap<>();
    Map<String, String> expected = new HashMap<>();
    for (String line : STARTS.lines().toList()) {
      String[] cells = line.split("\\s*\\|\\s*", -1);
      components.append(
          "  %1$s: { voters: 3, checks: { works: { query: 'works{job=\"%1$s\"}', healthy: value == 1, %2$s } } }\n"
              .formatted(cells[0], cells[1]));
      for (int voter = 0; voter < 3; voter++) {
        input.put(
            "works{job=\"%s\",instance=\"n%d\"}".formatted(cells[0], voter), cells[2 + voter]);
      }
      expected.put(cells[0], cells[5]);
    }
    List<String> files = export(components.toString(), ExportOptions.defaults());

    AlertTimeline timeline = evaluate(generation, files, input, 10);

    Map<String, String> actual = new HashMap<>(expected);
    actual.replaceAll((id, unused) -> timeline.severities("shop/" + id));
    assertThat(actual).containsExactlyInAnyOrderEntriesOf(expected);
  }

  @ParameterizedTest
  @EnumSource
  void recordingRules_neverLoaded_fireAnAlert(Generation generation) throws Exception {
    List<String> alerts = export(DB, ExportOptions.defaults()).subList(1, 2);

    AlertTimeline timeline = evaluate(generation, alerts, Map.of("up{job=\"db\"}", "0x12"), 12);

    assertThat(timeline.severities("shop/ClusterVerdictsMissing")).isEqualTo("........uuuu");
  }

  @ParameterizedTest
  @EnumSource
  void recordingRules_removedDuringAnOutage_doNotResolveIt(Generation generation) throws Exception {
    List<String> alerts = new ArrayList<>();
    Map<String, String> input = new HashMap<>();
    for (Alerts mode : Alerts.values()) {
      ExportOptions options =
          ExportOptions.defaults().withAlerts(mode).withCluster(mode.toString());
      alerts.add(export(DB + "  web: { jobs: web, voters: 1 }\n", options).get(1));
      String labels = "{cluster=\"" + mode + "\"";
      input.put("panopticon:cluster_rating" + labels + "}", "3x3 stale");
      input.put("panopticon:component_rating" + labels + ",component=\"db\"}", "3x3 stale");
      input.put("panopticon:root_cause" + labels + ",component=\"db\"}", "3x3 stale");
      input.put("panopticon:component_rating" + labels + ",component=\"web\"}", "3 3 0 0 stale");
      input.put("panopticon:root_cause" + labels + ",component=\"web\"}", "3 3 stale");
    }

    AlertTimeline timeline = evaluate(generation, alerts, input, 40);

    for (Alerts mode : Alerts.values()) {
      assertThat(timeline.severities(mode + "/db")).matches("c{40}");
      assertThat(timeline.severities(mode + "/web")).matches("cc\\.{38}");
      assertThat(timeline.severities(mode + "/ClusterVerdictsMissing")).matches("\\.{12}u{28}");
    }
  }

  @ParameterizedTest
  @EnumSource
  void recordingRules_ofOneComponentMissing_fireAnAlert(Generation generation) throws Exception {
    List<String> files =
        List.of(
            export(DB, ExportOptions.defaults()).get(0),
            export(DB + "  web: { jobs: web, voters: 1 }\n", ExportOptions.defaults()).get(1));

    AlertTimeline timeline =
        evaluate(generation, files, Map.of("up{job=\"db\",instance=\"a\"}", "1x9"), 9);

    assertThat(timeline.steps().get(8)).containsExactly("shop/ClusterVerdictsMissing unknown");
  }

  /** The rule would have found any replicas, so healthy samples prove nothing without it. */
  @ParameterizedTest
  @EnumSource
  void ruleOfUntrustedJobs_recordsNothing_checksAreUnknown(Generation generation) throws Exception {
    String anyJob =
        "  any: { checks: { up: { query: 'up{job!=\"x\"}', voters: 1, healthy: value == 1 } } }\n";
    List<String> files = new ArrayList<>(export(DB + anyJob, ExportOptions.defaults()));
    Map<String, String> input = Map.of("up{job=\"db\",instance=\"a\"}", "1x2");
    assertThat(evaluate(generation, files, input, 2).steps().get(1)).isEmpty();

    files.set(0, files.get(0).replace("record: panopticon:untrusted", "record: lost"));

    assertThat(evaluate(generation, files, input, 2).steps().get(1))
        .contains("shop/source unknown", "shop/db unknown", "shop/any unknown");
  }

  @ParameterizedTest
  @EnumSource
  void exports_twoMatchesWithOneName_fireAnAlert(Generation generation) throws Exception {
    ExportOptions east = ExportOptions.defaults().withMatch("site=\"east\"");
    ExportOptions west = ExportOptions.defaults().withMatch("site=\"west\"");
    List<String> files = new ArrayList<>(export(DB, east));
    // promtool stops if two rules record different values, so these two select the same series.
    files.add(
        export(DB, east.withMatch("job!=\"\"")).get(0).replace("'panopticon shop'", "'the other'"));
    files.addAll(export(DB, east.withCluster("east")));
    files.addAll(export(DB, west.withCluster("west")));
    Map<String, String> input =
        Map.of(
            "up{job=\"db\",instance=\"a\",site=\"east\"}", "1x9",
            "up{job=\"db\",instance=\"a\",site=\"west\"}", "0x9");

    AlertTimeline timeline = evaluate(generation, files, input, 10);

    assertThat(timeline.steps().get(9))
        .contains("shop/ClusterVerdictsConflict unknown", "west/db critical")
        .filteredOn(alert -> !alert.startsWith("shop/"))
        .hasSize(1);
  }

  @ParameterizedTest
  @EnumSource
  void recovery_groupsInAnyOrder_dependenciesOutlastTheAlertsThatTheyMute(Generation generation)
      throws Exception {
    List<String> chain = List.of("db", "api", "web", "edge");
    StringBuilder components = new StringBuilder(DB);
    Map<String, String> input =
        new HashMap<>(Map.of("up{job=\"db\",instance=\"a\"}", "1x9 0x7 1x20"));
    for (int i = 1; i < chain.size(); i++) {
      components.append(
          "  %1$s: { jobs: %1$s, voters: 1, depends-on: %2$s }\n"
              .formatted(chain.get(i), chain.get(i - 1)));
      input.put("up{job=\"%s\",instance=\"a\"}".formatted(chain.get(i)), "1x40");
    }
    List<String> files =
        export(components.toString(), ExportOptions.defaults().withRulesPerGroup(6));
    List<String> order = AlertTimeline.groups(files);
    Collections.reverse(order);

    for (int seed = 0; seed < 3; seed++) {
      AlertTimeline timeline = AlertTimeline.of(generation, folder, files, order, input, 36);

      for (int i = 1; i < chain.size(); i++) {
        List<Integer> muting = timeline.stepsOf("shop/" + chain.get(i - 1) + " critical");
        List<Integer> muted = timeline.stepsOf("shop/" + chain.get(i) + " critical");
        assertThat(Collections.max(muting)).as("%s", order).isGreaterThan(Collections.max(muted));
      }
      assertThat(timeline.steps().get(35)).isEmpty();
      Collections.shuffle(order, new Random(seed));
    }
  }

  @ParameterizedTest
  @EnumSource
  void explanation_failingChecks_namesTheirBadVoters(Generation generation) throws Exception {
    List<String> files =
        export(
            """
              db:
                jobs: db
                voters: 4
                checks:
                  lag:
                    query: lag{note!="`{{ %s }}"}
                    by: [topic, group]
                    voters: 1
                    healthy: value < 10
                    warning: value < 100
                    combine: worst
              many:
                checks:
                  load: { query: load, voters: 12, healthy: value < 1 }
            """,
            ExportOptions.defaults());
    Map<String, String> input = new HashMap<>();
    for (int node = 0; node < 12; node++) {
      input.put("load{instance=\"n%d\"}".formatted(node), "5");
    }
    input.put("up{job=\"db\",instance=\"a:1\"}", "1");
    input.put("up{job=\"db\",instance=\"b:1\"}", "0");
    input.put("up{job=\"db\",instance=\"c:1\"}", "1");
    input.put("lag{topic=\"orders\",group=\"mail\"}", "50");
    input.put("lag{topic=\"orders\",group=\"shop\"}", "0");
    evaluate(generation, files, input, 1);
    Path test = folder.resolve("test.yml");
    String setup = Files.readString(test).replaceFirst("(?s)  promql_expr_test.*", "");
    Files.writeString(
        test, setup + "  alert_rule_test: [{ eval_time: 0s, alertname: ClusterTrouble }]\n");

    assertThat(AlertTimeline.run(generation, folder))
        .contains(
            "explanation=\"up is critical on b:1 (1 without samples)\\nlag is warning on mail orders\\n\"")
        .containsPattern("load is critical on n\\d+(, n\\d+){9} and more");
  }

  private AlertTimeline evaluate(
      Generation generation, List<String> files, Map<String, String> input, int steps)
      throws Exception {
    return AlertTimeline.of(generation, folder, files, AlertTimeline.groups(files), input, steps);
  }

  /** Returns the recording rules and the alerts of a cluster with these components. */
  private List<String> export(String components, ExportOptions options) throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("cluster.yaml"),
            "panopticon: 1\ncluster: shop\ncomponents:\n" + components);
    return List.copyOf(RuleExport.of(List.of(file), Map.of(), options).files().values())
        .subList(0, 2);
  }
}
