package dev.panopticon.rules.export;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.SampleText;
import dev.panopticon.testing.Generation;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/** Evaluates rules with the engine of Prometheus, through {@code promtool test rules}. */
record Promtool(Path folder, Generation generation) {
  static final Duration INTERVAL = Duration.ofSeconds(15);

  private static final Pattern SAMPLE =
      Pattern.compile("\\{__name__=\"([^\"]+)\", ([^}]*)} ([-+.0-9E]+|NaN)");

  Promtool(Path folder) {
    this(folder, Generation.STABLE);
  }

  /** Returns Prometheus 2 for even numbers and Prometheus 3 for odd ones. */
  static Promtool alternating(Path folder, int number) {
    return new Promtool(folder, number % 2 == 0 ? Generation.STABLE : Generation.CURRENT);
  }

  static Instant at(int step) {
    return Instant.EPOCH.plus(INTERVAL.multipliedBy(step));
  }

  List<RecordedVerdicts> evaluate(String rules, List<List<Sample>> steps) throws Exception {
    return evaluate(rules, steps, INTERVAL);
  }

  /**
   * Returns the results at each step. The test expects nothing, so promtool prints all that it got.
   */
  List<RecordedVerdicts> evaluate(String rules, List<List<Sample>> steps, Duration interval)
      throws Exception {
    long seconds = interval.toSeconds();
    List<String> groups =
        Pattern.compile("(?m)^ *- name: (.*)")
            .matcher(rules)
            .results()
            .map(name -> name.group(1))
            .toList();
    StringBuilder test =
        new StringBuilder(
            """
            rule_files: [rules.yml]
            group_eval_order: %s
            evaluation_interval: %ds
            tests:
            - interval: %<ds
              input_series:
            """
                .formatted(groups, seconds));
    series(steps, interval)
        .forEach((labels, values) ->
            test.append(
                "  - { series: %s, values: '%s' }\n"
                    .formatted(Quoted.yaml(labels.toString()), String.join(" ", values))));
    test.append("  promql_expr_test:\n");
    for (int step = 0; step < steps.size(); step++) {
      test.append(
          "  - { expr: '{__name__=~\"panopticon:.*\"}', eval_time: %ds }\n"
              .formatted(step * seconds));
    }
    Files.writeString(folder.resolve("rules.yml"), rules);
    Files.writeString(folder.resolve("test.yml"), test);
    String output = run(1, List.of("test", "rules", "test.yml"));
    List<RecordedVerdicts> results =
        output
            .lines()
            .filter(line -> line.strip().startsWith("got:"))
            .map(Promtool::parse)
            .toList();
    assertThat(results).as(output).hasSameSizeAs(steps);
    return results;
  }

  /**
   * A series ends where a step lacks it, and is not scraped where its sample is older than the
   * step.
   */
  private static Map<Labels, String[]> series(List<List<Sample>> steps, Duration interval) {
    Map<Labels, String[]> series = new LinkedHashMap<>();
    for (int step = 0; step < steps.size(); step++) {
      for (Sample sample : steps.get(step)) {
        boolean isOld =
            sample.time().isPresent() && sample.epochMillis() < step * interval.toMillis();
        series
                .computeIfAbsent(
                    sample.labels(),
                    labels -> Collections.nCopies(steps.size(), "stale").toArray(String[]::new))[
                step] =
            isOld ? "_" : SampleText.number(sample.value());
      }
    }
    return series;
  }

  private static RecordedVerdicts parse(String line) {
    return new RecordedVerdicts(
        SAMPLE
            .matcher(line)
            .results()
            .flatMap(got ->
                SampleText.parse("%s{%s} %s\n".formatted(got.group(1), got.group(2), got.group(3)))
                    .stream())
            .toList());
  }

  /** Runs promtool in the folder, and returns its output. */
  String run(int exitCode, List<String> arguments) throws Exception {
    List<String> command = new ArrayList<>(arguments);
    command.add(0, generation.promtool().toString());
    Path log = folder.resolve("promtool.log");
    Process process =
        new ProcessBuilder(command)
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    try {
      assertThat(process.waitFor(10, TimeUnit.MINUTES)).isTrue();
    } finally {
      process.destroyForcibly();
    }
    String output = Files.readString(log);
    assertThat(process.exitValue()).as(output).isEqualTo(exitCode);
    return output;
  }
}
