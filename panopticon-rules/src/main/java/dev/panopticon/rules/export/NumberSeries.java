package dev.panopticon.rules.export;

import static dev.panopticon.rules.export.Promql.call;
import static dev.panopticon.rules.export.Promql.vector;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.cluster.Component;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * The intermediate results of a check: named vectors that one rule records in one metric.
 *
 * @param isReadByRule whether a later rule reads them, which must not see those that have ended
 */
record NumberSeries(Ruler ruler, String metric, boolean isReadByRule) {
  /** The label with the name. Names that are not those of queries have a colon, so none clash. */
  static final String NAME = "_n";

  private static final String PREFIX = "panopticon_numbers:";

  /** The series that each evaluation writes. */
  private static final String ASKED = ":asked";

  /** The metric differs for the clusters {@code a-b}, {@code a_b} and {@code a.b}. */
  static NumberSeries of(Ruler ruler, Component component, Check check) {
    String cluster = ruler.cluster().replace("_", ":5f").replace(".", ":2e");
    String name = String.join(":", cluster, component.id(), check.id()).replace('-', '_');
    return new NumberSeries(ruler, PREFIX + name, /* isReadByRule= */ true);
  }

  /** Returns series that have a hash for their name. Other names have at least three parts. */
  NumberSeries abbreviated() {
    String hash = UUID.nameUUIDFromBytes(metric.getBytes(UTF_8)).toString().substring(28);
    return new NumberSeries(ruler, PREFIX + hash, isReadByRule);
  }

  /** Returns the series of a rule before this one. */
  NumberSeries raw() {
    return new NumberSeries(ruler, metric + ":raw", isReadByRule);
  }

  /** Returns the series of a rule that lists the voters that cannot be rated. */
  NumberSeries several() {
    return new NumberSeries(ruler, metric + ":several", isReadByRule);
  }

  /** Returns the series of a rule that records the number at one place of the rows. */
  NumberSeries column(int place) {
    return new NumberSeries(ruler, metric + ":" + place, isReadByRule);
  }

  /** Returns these series for a query that runs at another time than the rules. */
  NumberSeries atAnyTime() {
    return new NumberSeries(ruler, metric, /* isReadByRule= */ false);
  }

  /** Selects the samples that earlier rules have written in this evaluation of their group. */
  static Promql ofThisInstant(Series series) {
    return call("last_over_time", series.range(Duration.ofMillis(1)));
  }

  /** Returns the union of the vectors, each with its name. */
  static Promql named(Map<String, Promql> vectors) {
    return vectors.entrySet().stream()
        .map(named -> named.getValue().withLabel(NAME, named.getKey()))
        .reduce(vector(1).withLabel(NAME, ASKED), Promql::or);
  }

  RecordingRule rule(Promql named) {
    return ruler.rule(new Series(metric), named);
  }

  /**
   * Selects by name. Old series may be among them: after a restart, a ruler does not mark those
   * that have ended.
   */
  Promql select(List<String> names) {
    return series(names).select();
  }

  /** Returns the series that the last evaluation wrote, with any values. */
  Promql written(List<String> names) {
    if (!isReadByRule || ruler.isInOrder()) {
      return values(names);
    }
    return call("timestamp", select(names)).apply(">=", lastEvaluation());
  }

  /** Returns the series that the last evaluation did not write, with any values. */
  Promql leftOver(List<String> names) {
    return call("timestamp", select(names)).apply("<", lastEvaluation());
  }

  private Promql lastEvaluation() {
    return call("scalar", call("max", call("timestamp", select(List.of(ASKED)))));
  }

  /** Returns the values that the last evaluation wrote. */
  Promql values(List<String> names) {
    if (!isReadByRule) {
      return select(names);
    }
    return ruler.isInOrder()
        ? ofThisInstant(series(names))
        : select(names).apply("and", written(names));
  }

  /** Keeps a result while the rule does not fail. */
  Promql whileFresh(Promql result) {
    return result.when(ruler.fresh(series(List.of(ASKED))));
  }

  private Series series(List<String> names) {
    return new Series(metric).with(NAME, names);
  }
}
