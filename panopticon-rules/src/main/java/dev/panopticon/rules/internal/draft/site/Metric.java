package dev.panopticon.rules.internal.draft.site;

import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.Selector;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * A metric of one job.
 *
 * @param series those with the highest values, without the labels of their targets
 * @param isCounter whether its name or its history shows that it only grows
 */
public record Metric(String name, List<Sample> series, boolean isCounter) {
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
