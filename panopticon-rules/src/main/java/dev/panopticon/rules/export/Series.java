package dev.panopticon.rules.export;

import dev.panopticon.core.internal.promql.LabelMatcher;
import dev.panopticon.core.internal.text.Durations;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A recorded metric and values of its labels: the result of a rule, and a selector in later ones.
 *
 * @param metric the name of the metric
 * @param labels the values that each label may have; one each in the result of a rule
 * @param excluded the values that labels may not have; none in the result of a rule
 */
record Series(String metric, List<LabelMatcher> labels, List<LabelMatcher> excluded) {
  static final String VOTES = "panopticon:check_votes";
  static final String ANSWERED_RATING = "panopticon:check_answered_rating";
  static final String MEASURED_RATING = "panopticon:check_measured_rating";
  static final String CHECK_RATING = "panopticon:check_rating";
  static final String OWN_RATING = "panopticon:component_own_rating";
  static final String COMPONENT_RATING = "panopticon:component_rating";
  static final String ALERT_RATING = "panopticon:component_alert_rating";
  static final String ROOT_CAUSE = "panopticon:root_cause";
  static final String CLUSTER_RATING = "panopticon:cluster_rating";
  static final String FINGERPRINT = "panopticon:component_fingerprint";
  static final String NO_VOTES = "panopticon:no_votes";
  static final String UNTRUSTED_JOBS = "panopticon:untrusted";

  // Intermediate series, which only other rules read.
  static final String LAST_DATA = "panopticon_numbers:last_data";
  static final String TARGETS = "panopticon_numbers:targets";
  static final String DOWN_TARGETS = "panopticon_numbers:down_targets";
  static final String SOURCES = "panopticon_numbers:sources";
  static final String KEPT = "panopticon_numbers:kept";

  static final String COMPONENT = "component";
  static final String CHECK = "check";
  static final String MATCH = "match";

  Series(String metric) {
    this(metric, List.of(), List.of());
  }

  /** Returns the one with the shortest selector. */
  static Series shortest(Series... equivalent) {
    return Collections.min(
        List.of(equivalent), Comparator.comparingInt(one -> one.selector().length()));
  }

  Series with(String label, String value) {
    return with(label, List.of(value));
  }

  Series with(String label, List<String> values) {
    return new Series(metric, plus(labels, label, values), excluded);
  }

  Series except(String label, List<String> values) {
    return values.isEmpty() ? this : new Series(metric, labels, plus(excluded, label, values));
  }

  private static List<LabelMatcher> plus(
      List<LabelMatcher> all, String label, List<String> values) {
    return Stream.concat(all.stream(), Stream.of(new LabelMatcher(label, values))).toList();
  }

  /** Returns another metric with the same labels. */
  Series named(String other) {
    return new Series(other, labels, excluded);
  }

  Promql select() {
    return Promql.atom(selector());
  }

  Promql range(Duration window) {
    return Promql.atom(selector() + "[" + Durations.printSeconds(window) + "]");
  }

  Promql offset(Duration earlier) {
    return select().offset(earlier);
  }

  String selector() {
    return Stream.concat(
            labels.stream().map(LabelMatcher::toString),
            excluded.stream()
                .map(not -> not.toString().replaceFirst("=", "!").replace("!\"", "!=\"")))
        .collect(Collectors.joining(",", metric + "{", "}"));
  }
}
