package dev.panopticon.rules.trial;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.internal.promql.PromqlExpression.Selector;
import dev.panopticon.core.internal.promql.QueryFacts;
import dev.panopticon.core.internal.traffic.Window;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.rules.internal.probe.NearMisses;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Compares the counters of request checks with the samples of a test. Stated traffic reaches a
 * check whatever it selects, so without this a misspelt counter would pass every test.
 */
final class MisspeltCounters {

  private MisspeltCounters() {}

  /** Returns a message if a check of a component narrowly misses a counter among the samples. */
  static Optional<String> find(Component component, List<Sample> samples) {
    List<Labels> counters =
        samples.stream()
            .map(Sample::labels)
            .filter(one -> one.metric().endsWith("_total") || one.metric().endsWith("_count"))
            .toList();
    if (counters.isEmpty()) {
      return Optional.empty();
    }
    return component.checks().stream()
        .filter(check -> RequestQueries.rule(check).isPresent())
        .flatMap(check ->
            selectors(check)
                .flatMap(selector -> hint(selector, counters).stream())
                .map(hint ->
                    "this traffic would not reach '%s/%s', which misses its counter in the samples; %s"
                        .formatted(component.id(), check.id(), hint)))
        .findFirst();
  }

  /** Leaves out counters with alternatives, most of which are meant to match nothing. */
  private static Stream<Selector> selectors(Check check) {
    List<String> counts =
        List.of(Window.MEDIUM.name(Window.REQUESTS), Window.MEDIUM.name(Window.FAILED));
    return check.question().inputs().stream()
        .filter(input -> counts.contains(input.name()))
        .map(input -> QueryFacts.of(input.alternatives().get(0).text()).selectors())
        .filter(all -> all.size() == 1)
        .flatMap(List::stream);
  }

  private static Optional<String> hint(Selector selector, List<Labels> counters) {
    String metric = selector.name().orElse("");
    return NearMisses.ofMetric(selector, counters)
        .or(() ->
            NearMisses.ofValue(
                selector, counters.stream().filter(one -> one.metric().equals(metric)).toList()));
  }
}
