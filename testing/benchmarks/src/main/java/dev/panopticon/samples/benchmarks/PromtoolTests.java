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

  /** Writes the file for promtool 3, and returns the number of queries in it. */
  static int write(List<RuleTest> tests, Path file) throws IOException {
    return write(tests, file, false);
  }

  /**
   * Writes the file for promtool 2, and returns the number of queries in it.
   *
   * <p>That version compares results exactly, so they are rounded to thousandths. Its ranges
   * include a sample at their very start, so the queries run a millisecond after the last scrape.
   */
  static int writeForVersion2(List<RuleTest> tests, Path file) throws IOException {
    return write(tests, file, true);
  }

  private static int write(List<RuleTest> tests, Path file, boolean isVersion2) throws IOException {
    List<Map<String, Object>> groups = new ArrayList<>();
    int queries = 0;
    for (RuleTest test : tests) {
      TestSeries.Source tested = (TestSeries.Source) test.source();
      TestSeries series = tested.series();
      TestSeries.Source source =
          isVersion2 ? new TestSeries.Source(series, tested.at().plusMillis(1)) : tested;
      List<Query> asked =
          cluster(test).discover(source).queries().stream()
              .map(query -> isVersion2 ? inThousandths(query) : query)
              .toList();
      List<Map<String, Object>> expected = new ArrayList<>();
      source
          .fetch(asked)
          .answers()
          .forEach((query, answer) -> {
            // A rate over fewer than two samples is unknown in a rule test, and empty in
            // promtool.
            if (answer.gap() != Answer.Gap.REFILLING) {
              expected.add(expectation(query, answer, source));
            }
          });
      queries += expected.size();
      groups.add(
          Map.of(
              "name",
              test.toString(),
              "interval",
              series.interval().toMillis() + "ms",
              "input_series",
              series.labels().stream()
                  .map(one ->
                      Map.of("series", one.toString(), "values", notation(series.points(one))))
                  .toList(),
              "promql_expr_test",
              expected));
    }
    Map<String, Object> keys =
        isVersion2 ? Map.of("tests", groups) : Map.of("fuzzy_compare", true, "tests", groups);
    Files.writeString(file, new Yaml().dump(keys));
    return queries;
  }

  private static Query inThousandths(Query query) {
    return Query.of("round(1000 * (" + query.text() + "))");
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
