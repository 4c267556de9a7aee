package dev.panopticon.rules.export;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.testing.Generation;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * The alerts that fire at each evaluation of rule files in promtool, 15 seconds apart.
 *
 * @param steps the alerts of each step, such as {@code shop/db critical}. For alerts other than
 *     {@code ClusterTrouble}, the name takes the place of the component
 */
record AlertTimeline(List<Set<String>> steps) {
  private static final Pattern GROUP = Pattern.compile("(?m)^ *- name: (.*)");
  private static final Pattern ALERT =
      Pattern.compile(
          "alertname=\"(\\w+)\".*?cluster=\"(.*?)\", component=\"(.*?)\".*?severity=\"(\\w+)\"");

  /** Returns the names of the groups in these files, in their order. */
  static List<String> groups(Collection<String> files) {
    List<String> groups = new ArrayList<>();
    files.forEach(file -> GROUP.matcher(file).results().forEach(name -> groups.add(name.group(1))));
    return groups;
  }

  /**
   * Evaluates rule files.
   *
   * @param order the order in which the groups are evaluated
   * @param input the values of each series, in the notation of promtool
   */
  static AlertTimeline of(
      Generation generation,
      Path folder,
      List<String> files,
      List<String> order,
      Map<String, String> input,
      int steps)
      throws Exception {
    List<String> names = new ArrayList<>();
    for (String file : files) {
      names.add(names.size() + ".yml");
      Files.writeString(folder.resolve(names.get(names.size() - 1)), file);
    }
    StringBuilder test =
        new StringBuilder(
            "rule_files: %s\ngroup_eval_order: %s\nevaluation_interval: 15s\ntests:\n- interval: 15s\n  input_series:\n"
                .formatted(names, order));
    input.forEach((series, values) ->
        test.append("  - { series: '%s', values: '%s' }\n".formatted(series, values)));
    test.append("  promql_expr_test:\n");
    for (int step = 0; step < steps; step++) {
      // The test expects nothing, so promtool prints the result of each step.
      test.append(
          "  - { expr: 'ALERTS{alertstate=\"firing\"} or vector(0)', eval_time: %ds }\n"
              .formatted(step * 15));
    }
    Files.writeString(folder.resolve("test.yml"), test);
    String output = run(generation, folder);
    List<Set<String>> found =
        output
            .lines()
            .filter(line -> line.strip().startsWith("got:"))
            .map(AlertTimeline::alerts)
            .toList();
    assertThat(found).as(output).hasSize(steps);
    return new AlertTimeline(found);
  }

  private static Set<String> alerts(String line) {
    Set<String> alerts = new TreeSet<>();
    for (Matcher alert = ALERT.matcher(line); alert.find(); ) {
      String what = alert.group(alert.group(1).equals(AlertingRules.ALERT_NAME) ? 3 : 1);
      alerts.add(alert.group(2) + "/" + what + " " + alert.group(4));
    }
    return alerts;
  }

  /** Runs {@code test.yml} in the folder, and returns the output. */
  static String run(Generation generation, Path folder) throws Exception {
    Path log = folder.resolve("promtool.log");
    Process process =
        new ProcessBuilder(generation.promtool().toString(), "test", "rules", "test.yml")
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    try {
      assertThat(process.waitFor(10, TimeUnit.MINUTES)).isTrue();
    } finally {
      process.destroyForcibly();
    }
    return Files.readString(log);
  }

  /** Returns the first letter of an alert's severity at each step, or a dot if it does not fire. */
  String severities(String alert) {
    StringBuilder letters = new StringBuilder();
    for (Set<String> firing : steps) {
      letters.append(
          firing.stream()
              .filter(one -> one.startsWith(alert + " "))
              .map(one -> one.charAt(alert.length() + 1))
              .findFirst()
              .orElse('.'));
    }
    return letters.toString();
  }

  /** Returns the steps at which an alert fires with this severity. */
  List<Integer> stepsOf(String alertAndSeverity) {
    return IntStream.range(0, steps.size())
        .filter(step -> steps.get(step).contains(alertAndSeverity))
        .boxed()
        .toList();
  }
}
