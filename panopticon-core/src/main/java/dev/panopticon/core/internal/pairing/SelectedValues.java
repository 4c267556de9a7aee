package dev.panopticon.core.internal.pairing;

import dev.panopticon.core.internal.promql.Matcher;
import dev.panopticon.core.internal.promql.ParsedQuery;
import dev.panopticon.core.internal.promql.PromqlException;
import dev.panopticon.core.internal.promql.PromqlExpression;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.Selector;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The label values that the matchers of one named query allow. Not thread-safe. */
final class SelectedValues {
  private static final String METRIC = "m";

  private final List<Query> alternatives;

  /** For each label, the selectors that have matchers for it, reduced to those matchers. */
  private final Map<String, List<Selector>> selectors = new HashMap<>();

  SelectedValues(List<Query> alternatives) {
    this.alternatives = alternatives;
  }

  /** Returns whether the query cannot return the value that any of these samples has. */
  boolean excludes(String label, List<Sample> samples) {
    List<Selector> ofLabel = selectors.computeIfAbsent(label, this::parse);
    return !ofLabel.isEmpty()
        && !samples.isEmpty()
        && samples.stream()
            .map(sample -> sample.labels().only(List.of(label)).with(Labels.NAME, METRIC))
            .noneMatch(series -> ofLabel.stream().anyMatch(one -> one.matches(series)));
  }

  private List<Selector> parse(String label) {
    List<Selector> parsed = new ArrayList<>();
    try {
      for (Query query : alternatives) {
        for (PromqlExpression.Selector selector : ParsedQuery.parse(query.text()).selectors()) {
          String matchers = Matcher.join(selector.matchers(label));
          if (!matchers.isEmpty()) {
            parsed.add(Selector.parse(METRIC + "{" + matchers + "}"));
          }
        }
      }
      return parsed;
    } catch (PromqlException | IllegalArgumentException unreadable) {
      return List.of(); // The label is then compared, which is safe.
    }
  }
}
