package dev.panopticon.core.cluster;

import dev.panopticon.core.evidence.Signs;
import dev.panopticon.core.internal.promql.QueryFacts;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.Snapshot;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Tells an exporter that waits for its system from one that is dead. The scrapes of a dead one fail
 * at once, so scrapes that time out are a sign that the system is stuck or cut off.
 */
final class HangingExporters {
  private static final double MIN_SECONDS = 1;

  private HangingExporters() {}

  /**
   * Returns the queries for the duration of the scrapes, which only the guesses of a stack and
   * {@link TimedOutProbes} need.
   */
  static Stream<Query> queries(Component component) {
    return scrapes(component).map(HangingExporters::duration);
  }

  static boolean hasAny(Component component, Snapshot snapshot) {
    return scrapes(component).anyMatch(up -> !timedOut(up, snapshot).isEmpty());
  }

  /** Returns the durations of the scrapes that have timed out. */
  static List<Sample> timedOut(Query up, Snapshot snapshot) {
    Set<Labels> down =
        samples(snapshot.answer(up)).stream()
            .filter(one -> one.value() == 0)
            .map(HangingExporters::target)
            .collect(Collectors.toSet());
    return down.isEmpty()
        ? List.of()
        : samples(snapshot.answer(duration(up))).stream()
            .filter(one -> one.value() >= MIN_SECONDS && down.contains(target(one)))
            .toList();
  }

  static Stream<Query> scrapes(Component component) {
    boolean isGuessed = !component.position().stacks().isEmpty() && !component.representsMachines();
    return component.checks().stream()
        .filter(Signs::isScrape)
        .filter(check -> isGuessed || component.checks().stream().anyMatch(Signs::isBlackboxProbe))
        .flatMap(check -> check.queries().stream())
        .filter(query -> QueryFacts.of(query.text()).isSelectorOf("up"));
  }

  private static Query duration(Query up) {
    return Query.of(QueryFacts.of(up.text()).withMetric("scrape_duration_seconds"));
  }

  static Labels target(Sample sample) {
    return sample.labels().without(List.of(Labels.NAME));
  }

  static List<Sample> samples(Answer answer) {
    return answer instanceof Answer.Samples found ? found.samples() : List.of();
  }
}
