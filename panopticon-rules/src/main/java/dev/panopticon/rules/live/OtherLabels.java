package dev.panopticon.rules.live;

import dev.panopticon.core.internal.promql.LabelMatcher;
import dev.panopticon.core.internal.promql.Matcher;
import dev.panopticon.core.internal.promql.PromqlExpression.Selector;
import dev.panopticon.core.internal.text.Text;
import dev.panopticon.core.internal.traffic.LabelCondition;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.rules.internal.loader.QueryLocation;
import dev.panopticon.rules.internal.probe.NearMisses;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Describes how the labels of a metric's samples differ from those that a query selects. */
record OtherLabels(List<Labels> series) {
  private static final int MAX_NAMED = 5;

  private static final int MAX_LENGTH = 60;

  /** Returns the values that the source has for the labels of this query. */
  String instead(QueryLocation location) {
    List<String> others = new ArrayList<>();
    location
        .wanted()
        .forEach((label, wanted) -> {
          List<String> values = NearMisses.values(label, series);
          if (values.contains(wanted + ".0") && !values.contains(wanted)) {
            // Prometheus 3 stores whole numbers in `le` and `quantile` like this.
            others.add("%s \"%s.0\", not \"%2$s\"".formatted(label, wanted));
          } else if (!values.contains(wanted)) {
            others.add(values.isEmpty() ? "no label " + label : label + " " + shown(values));
          }
        });
    String has =
        others.isEmpty() || series.isEmpty() ? "" : ": the source has " + String.join("; ", others);
    return "'%s' has samples, but none with these labels%s".formatted(location.metric(), has);
  }

  /** Returns advice if {@code where} requires a label that the metric does not have. */
  String unlabelled(List<LabelMatcher> where) {
    String labels =
        where.stream()
            .map(LabelMatcher::label)
            .filter(label -> !series.isEmpty() && NearMisses.values(label, series).isEmpty())
            .map(label -> label + ": \"\"")
            .collect(Collectors.joining(", "));
    return labels.isEmpty() ? "" : "; write `where: { %s }` in this check".formatted(labels);
  }

  /**
   * Describes the first label that a selector needs and the metric lacks.
   *
   * @param isRequired whether a missing value counts too, as the selector does not wait for a fault
   */
  Optional<String> unmet(Selector selector, boolean isRequired) {
    for (Matcher matcher :
        NearMisses.unmet(selector, series).filter(one -> !one.isNegated()).toList()) {
      List<String> values = NearMisses.values(matcher.label(), series);
      if (values.isEmpty() && !LabelCondition.isOnlyOnFailures(matcher.label())) {
        return Optional.of("the metric has no label " + matcher.label());
      }
      if (!values.isEmpty() && isRequired) {
        return Optional.of("the source has %s %s".formatted(matcher.label(), shown(values)));
      }
    }
    return Optional.empty();
  }

  private static String shown(List<String> values) {
    return Text.list(values.stream().map(OtherLabels::shown).toList(), MAX_NAMED);
  }

  static String shown(String value) {
    return '"' + Text.visible(Text.abbreviate(value, MAX_LENGTH)) + '"';
  }
}
