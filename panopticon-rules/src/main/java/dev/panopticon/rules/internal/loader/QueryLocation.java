package dev.panopticon.rules.internal.loader;

import dev.panopticon.core.check.Question.Input;
import dev.panopticon.core.internal.promql.QueryFacts;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.rules.internal.loader.LoadedCluster.LoadedCheck;
import dev.panopticon.rules.internal.yaml.Node;
import dev.panopticon.rules.internal.yaml.Node.Mapping;
import dev.panopticon.rules.problem.Place;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A query of a check and its place in a file.
 *
 * @param query the query, with the values of its parameters
 * @param input the input of the check that it provides; several queries for one input are
 *     alternatives
 * @param isFirst whether it belongs to the check's first input, whose series determine the voters
 * @param place its position in the file
 */
public record QueryLocation(Query query, Input input, boolean isFirst, Place place) {
  /** Returns the queries of a check, alternatives included, in their order. */
  public static List<QueryLocation> of(LoadedCheck check) {
    if (check.isRequestCheck()) {
      return ofRequestCheck(check);
    }
    List<Node> inputs = new ArrayList<>();
    check.map().get("query").ifPresent(inputs::add);
    check.map().section("queries").forEach(named -> inputs.add(named.value()));
    List<QueryLocation> locations = new ArrayList<>();
    List<Input> known = check.check().question().inputs();
    for (int i = 0; i < Math.min(inputs.size(), known.size()); i++) {
      List<Node> written = inputs.get(i).items();
      List<Query> queries = known.get(i).alternatives();
      for (int j = 0; j < Math.min(written.size(), queries.size()); j++) {
        locations.add(
            new QueryLocation(queries.get(j), known.get(i), i == 0, written.get(j).place()));
      }
    }
    return locations;
  }

  /** A query is written in the key of its name, or else it follows from the counter. */
  private static List<QueryLocation> ofRequestCheck(LoadedCheck check) {
    Mapping keys = check.map();
    Node counter =
        RequestReader.COUNTERS.stream().flatMap(key -> keys.get(key).stream()).toList().get(0);
    List<QueryLocation> locations = new ArrayList<>();
    for (Input input : check.check().question().inputs()) {
      Place place = keys.get(input.name()).orElse(counter).place();
      boolean isFirst = locations.isEmpty();
      input
          .alternatives()
          .forEach(one -> locations.add(new QueryLocation(one, input, isFirst, place)));
    }
    return locations;
  }

  /** Returns the metric name if the query is a plain selector, and otherwise the empty string. */
  public String metric() {
    return QueryFacts.of(query.text()).selectedMetric();
  }

  /**
   * Returns the labels that the selector matches with {@code =} or {@code =~}, in order, each with
   * its value or pattern. The map is empty if {@link #metric()} is empty.
   */
  public Map<String, String> wanted() {
    Map<String, String> wanted = new LinkedHashMap<>();
    if (!metric().isEmpty()) {
      QueryFacts.of(query.text()).matchers().stream()
          .filter(one -> !one.isNegated() && !one.label().equals(Labels.NAME))
          .forEach(one -> wanted.put(one.label(), one.value()));
    }
    return wanted;
  }
}
