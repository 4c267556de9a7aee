package dev.panopticon.core.cluster;

import dev.panopticon.core.evidence.Signs;
import dev.panopticon.core.internal.promql.QueryFacts;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Snapshot;
import java.util.Collections;
import java.util.List;
import java.util.function.DoublePredicate;
import java.util.stream.Stream;

/**
 * Tells an exporter that waits for its system from one that is dead. The scrapes of a dead one fail
 * at once, so scrapes that time out are a sign that the system is stuck or cut off.
 */
final class HangingExporters {
  private static final double MIN_SECONDS = 1;

  private HangingExporters() {}

  /**
   * Returns the queries for the duration of the scrapes, which only the guesses of a stack need.
   */
  static Stream<Query> queries(Component component) {
    return scrapes(component).map(HangingExporters::duration);
  }

  static boolean hasAny(Component component, Snapshot snapshot) {
    return scrapes(component)
        .anyMatch(
            up ->
                !Collections.disjoint(
                    instances(snapshot.answer(up), value -> value == 0),
                    instances(snapshot.answer(duration(up)), seconds -> seconds >= MIN_SECONDS)));
  }

  private static Stream<Query> scrapes(Component component) {
    return component.checks().stream()
        .filter(
            check ->
                Signs.isScrape(check)
                    && !component.position().stacks().isEmpty()
                    && !component.representsMachines())
        .flatMap(check -> check.queries().stream())
        .filter(query -> QueryFacts.of(query.text()).isSelectorOf("up"));
  }

  private static Query duration(Query up) {
    return Query.of(QueryFacts.of(up.text()).withMetric("scrape_duration_seconds"));
  }

  private static List<String> instances(Answer answer, DoublePredicate test) {
    return answer instanceof Answer.Samples found
        ? found.samples().stream()
            .filter(one -> test.test(one.value()))
            .map(one -> one.labels().value("instance"))
            .toList()
        : List.of();
  }
}
