package dev.panopticon.core.internal.traffic;

import dev.panopticon.core.internal.lazy.WeakCache;
import dev.panopticon.core.internal.text.Durations;
import dev.panopticon.core.internal.text.Names;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.SampleText;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Writes the queries for one counter of a request check.
 *
 * @param alternatives the names that the counter may have; a voter gets the first that it has
 * @param labels the labels that identify a voter; none for the whole cluster
 * @param hostLabel the label that names the host of a sample
 */
public record CounterQueries(List<Counter> alternatives, List<String> labels, String hostLabel) {
  /** The voter of the series that lack a label. */
  private static final String OTHERS = "others";

  /** The checks of a service count the same requests, and so share these long texts. */
  private static final WeakCache<List<Object>, String> SUMS = new WeakCache<>();

  /** Copies the lists. */
  public CounterQueries {
    alternatives = List.copyOf(alternatives);
    labels = List.copyOf(labels);
  }

  /** Returns the query for the increase in a window. */
  public Query increase(Window window) {
    return Query.of(sum("increase", window.length(), shared()));
  }

  /** Returns the query for the rate between the last two scrapes. */
  public Query pace(Duration window) {
    return Query.of(sum("irate", window, shared()));
  }

  /** Returns the selectors of all alternatives, joined with {@code or}. */
  public String selectors() {
    return alternatives.stream()
        .flatMap(one -> one.parsed().selectorTexts().stream())
        .distinct()
        .collect(Collectors.joining(" or "));
  }

  /**
   * Returns the labels of the counts. The whole cluster is counted by host, so that it shares the
   * queries of a check by host.
   */
  public List<String> shared() {
    return labels.isEmpty() ? List.of(hostLabel) : labels;
  }

  /**
   * Returns the query for the lowest rate in the hour around this time yesterday. It is 0 if the
   * series had disappeared in the hours before, because some exporters drop idle series.
   */
  public Query yesterday() {
    return Query.of(
        "%s or 0 * count_over_time((%s)[4h:1h] offset 24h30m)"
            .formatted(lowest(6, " offset 23h30m"), sum("rate", Duration.ofMinutes(10), labels)));
  }

  /**
   * Returns the query for one of the six rates of which {@link #yesterday} takes the lowest. It is
   * an upper bound of that, and reads far fewer samples.
   */
  public Query upperBound() {
    return Query.of(
        "min_over_time((%s)[10m:10m] offset 1d)"
            .formatted(sum("rate", Duration.ofMinutes(10), labels)));
  }

  /** Returns a query that is 1 if the rate was below a limit around this time a week ago. */
  public Query quietLastWeek(double limit) {
    return Query.of(lowest(6, " offset 167h30m") + " < bool " + SampleText.number(limit));
  }

  /** Returns the query for the highest rate that lasted half an hour, in the last three hours. */
  public Query earlier() {
    return Query.of("max_over_time((%s)[3h:10m] offset 10m)".formatted(lowest(3, "")));
  }

  /**
   * Returns the query for the lowest decile of the rates of a day. That day ended six hours ago, so
   * that it lacks a loss that goes on. There is no result without samples of yesterday, and none if
   * traffic fell sharply at this time a week ago too.
   */
  public Query quietest() {
    return Query.of(
        ("quantile_over_time(0.1, (%1$s)[24h:10m] offset 6h) and count_over_time((%1$s)[60m:10m] offset 23h30m)"
                + " unless 2 * max_over_time((%1$s)[20m:10m] offset 167h40m)"
                + " < min_over_time((%1$s)[20m:10m] offset 191h40m)")
            .formatted(sum("rate", Duration.ofMinutes(10), labels)));
  }

  /** Returns the lowest rate of some steps of ten minutes. A step without a series counts as 0. */
  private String lowest(int steps, String offset) {
    String rates =
        "(%s)[%dm:10m]%s"
            .formatted(sum("rate", Duration.ofMinutes(10), labels), 10 * steps, offset);
    return "min_over_time(%1$s) * (count_over_time(%1$s) >= bool %2$d)".formatted(rates, steps);
  }

  private String sum(String function, Duration range, List<String> by) {
    return SUMS.get(
        List.of(alternatives, hostLabel, function, range, by),
        key -> writeSum(function, Durations.print(range), by));
  }

  private String writeSum(String function, String range, List<String> by) {
    String sum = by.isEmpty() ? "sum" : "sum by (%s) ".formatted(Names.labels(by));
    return alternatives.stream()
        .map(counter -> sum + "(" + counter.apply(function, range) + ")")
        .map(query -> withOthers(query, by))
        .collect(Collectors.joining(" or "));
  }

  /**
   * Names the voter that lacks a label. This must come before {@code or}, where older versions of
   * VictoriaMetrics keep both a series with an empty label and one without it.
   */
  private String withOthers(String sum, List<String> by) {
    String query = sum;
    for (String label : by) {
      if (!List.of("job", "instance", hostLabel).contains(label)) {
        query =
            "label_replace(%1$s, %2$s, \"%3$s\", %2$s, \"\")"
                .formatted(query, Names.quoted(label), OTHERS);
      }
    }
    return query;
  }

  CounterQueries mapQueries(UnaryOperator<String> change) {
    return new CounterQueries(
        alternatives.stream().map(one -> new Counter(change.apply(one.text()))).toList(),
        labels,
        hostLabel);
  }
}
