package dev.panopticon.rules.internal.counter;

import dev.panopticon.core.internal.text.Names;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.Selector;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A metric of one job.
 *
 * @param series those with the highest values, without the labels of their targets
 * @param isCounter whether its name or its history shows that it only grows
 */
public record Metric(String name, List<Sample> series, boolean isCounter) {
  /** The number of series that is read of each metric of a job. */
  public static final int MAX_SERIES = 30;

  /** Groups the series of a job by name, and takes each metric for a counter. */
  public static List<Metric> of(List<Sample> series, Set<String> targetLabels) {
    Map<String, List<Sample>> byName = new TreeMap<>();
    for (Sample one : series) {
      byName
          .computeIfAbsent(one.labels().metric(), name -> new ArrayList<>())
          .add(Sample.of(one.labels().without(targetLabels), one.value()));
    }
    return byName.entrySet().stream()
        .filter(one -> Names.isMetric(one.getKey()))
        .map(one -> new Metric(one.getKey(), one.getValue(), /* isCounter= */ true))
        .toList();
  }

  /** Returns whether its name is that of a counter, given all metrics of its job. */
  public boolean isNamedLikeCounter(List<Metric> all) {
    return name.endsWith("_total") || isOfHistogram(all);
  }

  /** Returns whether it is the count of a histogram or summary, given all metrics of its job. */
  public boolean isOfHistogram(List<Metric> all) {
    String sum = name.replaceFirst("_count$", "_sum");
    return !sum.equals(name) && all.stream().anyMatch(one -> one.name.equals(sum));
  }

  /** Returns the names of its labels. */
  public Set<String> labels() {
    Set<String> labels = new TreeSet<>();
    series.forEach(one -> labels.addAll(one.labels().asMap().keySet()));
    labels.remove(Labels.NAME);
    return labels;
  }

  /** Returns the values of a label, sorted. */
  public List<String> values(String label) {
    return series.stream()
        .map(one -> one.labels().value(label))
        .filter(value -> !value.isEmpty())
        .distinct()
        .sorted()
        .toList();
  }

  /** Returns the series that a plain selector matches. */
  public List<Sample> select(String selector) {
    Selector parsed = Selector.parse(selector);
    return series.stream().filter(one -> parsed.matches(one.labels())).toList();
  }
}
