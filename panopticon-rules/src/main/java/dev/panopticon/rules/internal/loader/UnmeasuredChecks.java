package dev.panopticon.rules.internal.loader;

import dev.panopticon.core.check.Question;
import dev.panopticon.core.evidence.SwitchedOff;
import dev.panopticon.core.sample.Query;
import dev.panopticon.rules.internal.loader.LoadedCluster.LoadedComponent;
import dev.panopticon.rules.internal.loader.source.SizeBudget;
import dev.panopticon.rules.internal.promql.Queries;
import dev.panopticon.rules.internal.yaml.Node;
import dev.panopticon.rules.internal.yaml.Node.Mapping;
import dev.panopticon.rules.internal.yaml.Node.Scalar;
import dev.panopticon.rules.problem.Problems;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Finds the checks with {@code enabled: unmeasured}, and the metrics that they wait for. */
final class UnmeasuredChecks {
  private UnmeasuredChecks() {}

  /**
   * Returns those of one component.
   *
   * @param cluster the keys that components inherit
   */
  static List<SwitchedOff> of(LoadedComponent component, Mapping cluster) {
    Mapping keys = component.source().map();
    Mapping enabled = Mapping.empty(keys.place());
    for (Node.Entry check : keys.section("checks")) {
      if (check.value() instanceof Mapping own && CommonKeysReader.isUnmeasured(own)) {
        enabled = enabled.with(check.key(), own.without("enabled"));
      }
    }
    if (enabled.keys().isEmpty()) {
      return List.of();
    }
    // Their mistakes were reported when the component was read.
    Problems ignored = new Problems();
    Map<String, List<List<Query>>> needed = new HashMap<>();
    new ComponentReader(
            component.source().withMap(keys.with(Scalar.of("checks", keys.place()), enabled)),
            cluster,
            new Context(ignored, component.parameters(), new SizeBudget(ignored)),
            new Dependencies(ignored))
        .readMember()
        .checks()
        .forEach(check -> needed.put(check.id(), needed(check.question())));
    return enabled.keys().stream()
        .map(
            id ->
                new SwitchedOff(
                    component.component().id() + "/" + id, needed.getOrDefault(id, List.of())))
        .toList();
  }

  /** With {@code absent}, only the first input that measures anything needs samples. */
  private static List<List<Query>> needed(Question question) {
    return question.inputs().stream()
        .map(
            input ->
                input.alternatives().stream().flatMap(UnmeasuredChecks::probes).distinct().toList())
        .filter(probes -> !probes.isEmpty())
        .limit(question.absent().isPresent() ? 1 : question.inputs().size())
        .toList();
  }

  /**
   * A plain selector stays as it is, for sources that cannot compute. In a family, the series of
   * any member count.
   */
  private static Stream<Query> probes(Query query) {
    String text = query.text().strip().replaceAll("(?<!!)=\"\\$\\{name}\"", "!=\"\"");
    return Queries.selectors(text).stream()
        .filter(selector -> selector.name().filter("up"::equals).isEmpty())
        .map(selector -> text.substring(selector.start(), selector.end()))
        .map(selector -> Query.of(selector.equals(text) ? text : "group(" + selector + ")"));
  }
}
