package dev.panopticon.samples.lab;

import dev.panopticon.core.internal.promql.Matcher;
import dev.panopticon.core.internal.promql.ParsedQuery;
import dev.panopticon.core.internal.promql.PromqlExpression;
import dev.panopticon.core.internal.promql.PromqlExpression.Binary;
import dev.panopticon.core.internal.promql.PromqlExpression.Call;
import dev.panopticon.core.internal.promql.PromqlExpression.Selector;
import dev.panopticon.core.sample.Query;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Makes up series that queries select, with all labels that they group by, join on or read. */
final class SelectedSeries {
  private static final Set<String> NOT_ADDED = Set.of("le", "__name__");

  private SelectedSeries() {}

  /** Returns a series for each selector. Labels that no matcher fixes get the given value. */
  static Set<PackSeries> of(Collection<Query> queries, String value) {
    Map<String, Set<String>> usedLabels = new HashMap<>();
    Map<Selector, String> selectors = new LinkedHashMap<>();
    for (Query query : queries) {
      List<PromqlExpression> parts = ParsedQuery.parse(query.text()).root().all();
      List<String> labels = parts.stream().flatMap(part -> labels(part, query.text())).toList();
      for (PromqlExpression part : parts) {
        if (part instanceof Selector selector && selector.name().isPresent()) {
          selectors.put(selector, selector.name().get());
          usedLabels.computeIfAbsent(selector.name().get(), key -> new HashSet<>()).addAll(labels);
        }
      }
    }
    Set<PackSeries> series = new LinkedHashSet<>();
    selectors.forEach((selector, metric) -> {
      Map<String, String> labels = new TreeMap<>(Map.of("job", "any", "instance", value));
      usedLabels.get(metric).stream()
          .filter(label -> !NOT_ADDED.contains(label))
          .forEach(label -> labels.putIfAbsent(label, value));
      selector.matchers().forEach(matcher -> satisfy(matcher, labels, value));
      labels.remove("__name__");
      labels.values().removeIf(String::isEmpty);
      series.add(new PackSeries(metric, labels));
    });
    return series;
  }

  private static Stream<String> labels(PromqlExpression part, String query) {
    if (part instanceof Binary binary) {
      return binary.matching().stream().limit(1).flatMap(on -> on.labels().stream());
    }
    if (part instanceof Call call && call.name().equals("label_replace")) {
      PromqlExpression source = call.operands().get(3);
      return Stream.of(query.substring(source.start() + 1, source.end() - 1))
          .filter(label -> !label.isEmpty());
    }
    return part instanceof Call call
        ? call.grouping().stream().flatMap(by -> by.labels().stream())
        : Stream.of();
  }

  private static void satisfy(Matcher matcher, Map<String, String> labels, String value) {
    String label = matcher.label();
    String text = matcher.value();
    String current = labels.getOrDefault(label, "");
    switch (matcher.operator()) {
      case EQUAL -> labels.put(label, text);
      case MATCHES ->
          labels.put(label, !current.isEmpty() && current.matches(text) ? current : example(text));
      case NOT_EQUAL -> labels.put(label, current.equals(text) ? value : current);
      default -> labels.put(label, current.matches(text) ? value : current);
    }
  }

  /** Takes the first choice wherever a pattern has one. */
  private static String example(String pattern) {
    String plain =
        pattern
            .replace("(?i)", "")
            .replace("[^.]", "x")
            .replaceAll("\\[(.)[^]]*]", "$1")
            .replaceAll("\\.[*+]", "x")
            .replace("\\", "");
    while (plain.contains("(")) {
      plain = plain.replaceAll("\\((?:\\?:)?([^()|]*)[^()]*\\)", "$1");
    }
    return Stream.of(plain.replaceAll("[?+*]", "").split("\\|"))
        .filter(choice -> !choice.isEmpty())
        .findFirst()
        .orElse("");
  }
}
