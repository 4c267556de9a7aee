package dev.panopticon.samples.benchmarks;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.internal.engine.SeriesNotation.Point;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.SampleText;
import dev.panopticon.rules.RuleFiles;
import dev.panopticon.rules.internal.promql.TestSeries;
import dev.panopticon.rules.trial.RuleTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import org.yaml.snakeyaml.Yaml;

/** Writes rule tests with series as tests of promtool, which expect the results that we compute. */
final class PromtoolTests {
  private PromtoolTests() {}

  /** Writes the file, and returns the number of queries in it. */
  static int write(List<RuleTest> tests, Path file) throws IOException {
    List<Map<String, Object>> groups = new ArrayList<>();
    int queries = 0;
    for (RuleTest test : tests) {
      TestSeries.Source source = (TestSeries.Source) test.source();
      TestSeries series = source.series();
      List<Map<String, Object>> expected = new ArrayList<>();
      source
          .fetch(cluster(test).discover(source).queries())
          .answers()
          .forEach((query, answer) -> expected.add(expectation(query, answer, source)));
      queries += expected.size();
      groups.add(
          Map.of(
              "name",
              test.toString(),
              "interval",
              series.interval().toMillis() + "ms",
              "input_series",
              series.labels().stream()
                  .map(
                      one ->
                          Map.of("series", one.toString(), "values", notation(series.points(one))))
                  .toList(),
              "promql_expr_test",
              expected));
    }
    Files.writeString(file, new Yaml().dump(Map.of("fuzzy_compare", true, "tests", groups)));
    return queries;
  }

  private static Cluster cluster(RuleTest test) throws IOException {
    Map<String, Map<String, Map<String, Map<String, Object>>>> file =
        new Yaml().load(Files.readString(test.file()));
    return RuleFiles.load(
        test.rules(),
        file.getOrDefault("tests", Map.of())
            .getOrDefault(test.name(), Map.of())
            .getOrDefault("parameters", Map.of()));
  }

  private static Map<String, Object> expectation(
      Query query, Answer answer, TestSeries.Source source) {
    List<Sample> samples = ((Answer.Samples) answer).samples();
    return Map.of(
        "expr", query.text(),
        "eval_time", source.at().toEpochMilli() + "ms",
        "exp_samples",
            samples.stream()
                .map(one -> Map.of("labels", one.labels().toString(), "value", one.value()))
                .toList());
  }

  /** Writes runs with equal steps as one term, as the author of a test would. */
  private static String notation(List<Point> points) {
    StringJoiner terms = new StringJoiner(" ");
    for (int start = 0; start < points.size(); start++) {
      if (points.get(start) instanceof Point.Value first) {
        double step = value(points, start + 1) - first.value();
        int repeats = 0;
        while (value(points, start + repeats + 1) == value(points, start + repeats) + step) {
          repeats++;
        }
        String number = SampleText.number(first.value());
        terms.add(
            repeats == 0
                ? number
                : "%s%s%sx%d"
                    .formatted(number, step < 0 ? "" : "+", SampleText.number(step), repeats));
        start += repeats;
      } else {
        terms.add(points.get(start) == Point.Gap.STALE ? "stale" : "_");
      }
    }
    return terms.toString();
  }

  private static double value(List<Point> points, int index) {
    return index < points.size() && points.get(index) instanceof Point.Value sample
        ? sample.value()
        : Double.NaN;
  }
}
