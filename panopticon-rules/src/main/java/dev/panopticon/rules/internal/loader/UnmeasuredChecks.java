package dev.panopticon.rules.internal.loader;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.Question;
import dev.panopticon.core.evidence.SwitchedOff;
import dev.panopticon.core.internal.promql.PromqlExpression;
import dev.panopticon.core.internal.promql.QueryFacts;
import dev.panopticon.core.sample.Query;
import dev.panopticon.rules.internal.loader.LoadedCluster.LoadedComponent;
import dev.panopticon.rules.internal.loader.source.SizeBudget;
import dev.panopticon.rules.internal.yaml.Node;
import dev.panopticon.rules.internal.yaml.Node.Mapping;
import dev.panopticon.rules.internal.yaml.Node.Scalar;
import dev.panopticon.rules.problem.Problems;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds what a status may have to list as not measured: checks that are switched off, and needed
 * metrics.
 */
final class UnmeasuredChecks {
  private UnmeasuredChecks() {}

  /** Returns the metrics under {@code needs} in the files and checks of each component. */
  static Map<String, Set<String>> neededMetrics(List<LoadedComponent> components) {
    Map<String, Set<String>> needed = new HashMap<>();
    for (LoadedComponent one : components) {
      List<Mapping> levels = new ArrayList<>(List.of(one.source().map()));
      one.source().bases().forEach(base -> levels.add(base.keys()));
      one.checks().forEach(check -> levels.add(check.map()));
      needed.put(
          one.component().id(),
          levels.stream()
              .flatMap(keys -> keys.section("needs").get("metrics").stream())
              .flatMap(Node::scalars)
              .map(name -> name.text().strip())
              .collect(Collectors.toUnmodifiableSet()));
    }
    return needed;
  }

  /**
   * Returns the checks of one component with {@code enabled: unmeasured}.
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
        .forEach(check -> needed.put(check.id(), needed(check)));
    return enabled.keys().stream()
        .map(id ->
            new SwitchedOff(
                component.component().id() + "/" + id, needed.getOrDefault(id, List.of())))
        .toList();
  }

  /**
   * With {@code absent}, only the first input that measures anything needs samples, and those that
   * give the value or make it valid.
   */
  private static List<List<Query>> needed(Check check) {
    List<List<Query>> needed = new ArrayList<>();
    for (Question.Input input : check.question().inputs()) {
      List<Query> probes =
          input.alternatives().stream().flatMap(UnmeasuredChecks::probes).distinct().toList();
      boolean isNeeded =
          needed.isEmpty()
              || check.question().absent().isEmpty()
              || (!check.isSymptom()
                  && (RatedInputs.isInValue(input, check) || RatedInputs.isInValid(input, check)));
      if (isNeeded && !probes.isEmpty()) {
        needed.add(probes);
      }
    }
    return needed;
  }

  /** Returns the first selector of each part of a query that can have samples by itself. */
  private static Stream<PromqlExpression.Selector> leading(PromqlExpression expression) {
    if (expression instanceof PromqlExpression.Selector selector) {
      return Stream.of(selector).filter(one -> !one.isOf("up"));
    }
    String operator = expression instanceof PromqlExpression.Binary binary ? binary.operator() : "";
    return expression.operands().stream()
        .limit(operator.equals("unless") ? 1 : Long.MAX_VALUE)
        .map(operand -> leading(operand).toList())
        .filter(selectors -> !selectors.isEmpty())
        .limit(operator.equals("or") ? Long.MAX_VALUE : 1)
        .flatMap(List::stream);
  }

  /**
   * A plain selector stays as it is, for sources that cannot compute. In a family, the series of
   * any member count.
   */
  private static Stream<Query> probes(Query query) {
    String text = query.text().strip().replaceAll("(?<!!)=\"\\$\\{name}\"", "!=\"\"");
    return QueryFacts.of(text).parsed().stream()
        .flatMap(parsed -> leading(parsed.root()).map(parsed::text))
        .map(selector -> Query.of(selector.equals(text) ? text : "group(" + selector + ")"));
  }
}
