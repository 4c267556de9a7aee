package dev.panopticon.rules.internal.loader;

import dev.panopticon.core.internal.promql.QueryFacts;
import dev.panopticon.core.sample.Query;
import dev.panopticon.rules.internal.loader.LoadedCluster.LoadedComponent;
import dev.panopticon.rules.internal.yaml.Node;
import dev.panopticon.rules.internal.yaml.Node.Mapping;
import dev.panopticon.rules.internal.yaml.Node.Scalar;
import dev.panopticon.rules.problem.Place;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/**
 * Finds the entries of {@code needs.transient} that name no metric of the queries. The intended
 * metric would count as lasting, so that its faults never end.
 */
public final class TransientNames {
  private TransientNames() {}

  /** Reports the place of each such entry with a message. */
  public static void reportUnread(LoadedComponent component, BiConsumer<Place, String> report) {
    List<Scalar> names =
        component.source().map().section("needs").get("transient").stream()
            .flatMap(Node::scalars)
            .toList();
    for (Scalar name : names) {
      String metric = name.text().strip();
      if (queries(component).noneMatch(query -> QueryFacts.of(query).reads(metric))) {
        report.accept(
            name.place(),
            "no query of this file reads a metric '%s'; list the whole name of each metric, like `transient: [a, b]`"
                .formatted(metric));
      }
    }
  }

  /** The written checks include those that an override has switched off. */
  private static Stream<String> queries(LoadedComponent component) {
    return Stream.concat(
        component.component().checks().stream()
            .flatMap(check -> check.queries().stream())
            .map(Query::text),
        texts(component.written().section("checks")));
  }

  private static Stream<String> texts(Node node) {
    return node instanceof Mapping map
        ? map.stream().flatMap(entry -> texts(entry.value()))
        : node.scalars().map(Scalar::text);
  }
}
