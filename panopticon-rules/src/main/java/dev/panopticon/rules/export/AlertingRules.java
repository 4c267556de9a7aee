package dev.panopticon.rules.export;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.cluster.RootCause;
import dev.panopticon.core.internal.text.Durations;
import dev.panopticon.rules.export.ExportOptions.Alerts;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The alerting rules of one cluster, with the name, labels and annotations that a watch sends.
 *
 * <p>The alerts of components have no {@code for}: the hold times are in the recorded ratings.
 */
final class AlertingRules {
  static final String ALERT_NAME = "ClusterTrouble";
  static final String MISSING = "ClusterVerdictsMissing";
  static final String CONFLICT = "ClusterVerdictsConflict";

  /** How long an alert keeps its last rating when the rating is no longer recorded. */
  private static final String KEPT = "6h";

  private static final Duration MIN_PATIENCE = Duration.ofMinutes(2);

  /** Enough evaluations for the first results to reach the cluster's rating on any engine. */
  private static final int PATIENCE_INTERVALS = 8;

  private final Ruler ruler;
  private final Cluster cluster;
  private final RecordingRules recorded;
  private final PassedRatings passed;
  private final Map<String, Integer> mutedLevels;
  private final RuleGroups groups;

  AlertingRules(Ruler ruler, Cluster cluster, RecordingRules recorded) {
    this.recorded = recorded;
    this.ruler = ruler;
    this.cluster = cluster;
    this.passed = new PassedRatings(cluster);
    this.mutedLevels = AlertmanagerConfig.mutedLevels(cluster);
    this.groups =
        new RuleGroups(
            ruler,
            RuleGroups.Kind.ALERTS,
            "If a rating is no longer recorded, its alert keeps the last one for " + KEPT + ".");
    groups.add(List.of(missing(), conflict(), source()));
    // Dependencies come first, so that their alerts are sent before those that they mute.
    for (Component component : cluster.order()) {
      if (ruler.options().alerts() == Alerts.ALL) {
        add(component, isTroubled(component));
      } else if (!component.checks().isEmpty()) {
        add(component, isRootCause(component));
      }
    }
  }

  RuleGroups groups() {
    return groups;
  }

  private String missing() {
    String expression =
        "absent(count(group by (component) (%s)) >= %d and on () %s)"
            .formatted(
                ruler.series(Series.COMPONENT_RATING).selector(),
                cluster.components().size(),
                ruler.series(Series.CLUSTER_RATING).selector());
    return Quoted.comment(
            "A ruler that is down sends no alerts, so also copy this rule to a server that receives the ratings.")
        + aboutRules(
            MISSING,
            expression,
            "ratings are not recorded",
            "Recording rules of this cluster are missing or fail, so new faults go unnoticed."
                + " Check that the ruler has loaded every *.rules.yml of the export.");
  }

  /** Rulers have their own labels, so only exports that write the same series are counted. */
  private String conflict() {
    String expression =
        "group(count without (%s) (timestamp(%s) >= time() - %d) > 1)"
            .formatted(
                Series.MATCH,
                ruler.series(Series.FINGERPRINT).selector(),
                patience().toSeconds() / 2);
    return aboutRules(
        CONFLICT,
        expression,
        "two exports overwrite each other's ratings",
        "Exports with different --match use the same cluster name, so faults can go unnoticed."
            + " Export each with its own --cluster.");
  }

  private String aboutRules(String name, String expression, String summary, String explanation) {
    return alert(name, expression)
        + "  for: %s\n".formatted(Durations.print(patience()))
        + labels(RootCause.SOURCE, "unknown")
        + annotations(summary, explanation, "", "");
  }

  private Duration patience() {
    return Collections.max(
        List.of(MIN_PATIENCE, ruler.options().interval().multipliedBy(PATIENCE_INTERVALS)));
  }

  private String source() {
    Series rootCause = ruler.series(Series.ROOT_CAUSE).with(Series.COMPONENT, RootCause.SOURCE);
    return alert(ALERT_NAME, rootCause.selector())
        + labels(RootCause.SOURCE, "unknown")
        + annotations(
            "source is unknown",
            "A recording rule fails, no query returned a sample that the rules can use, or a job is stored"
                + " twice or pushes its samples. Check the ruler's errors, and run 'panopticon check --prometheus'.",
            "",
            "");
  }

  /**
   * With several groups, the rating of a dependent recovers later than that of its dependency. An
   * alert therefore stays until all alerts that it mutes have ended.
   */
  private String isTroubled(Component component) {
    Series rating = rating(component);
    Duration longer =
        ruler.options().delay().multipliedBy(mutedLevels.getOrDefault(component.id(), 0));
    String current =
        longer.isZero()
            ? rating.selector()
            : "max_over_time(%s[%s])"
                .formatted(rating.selector(), Durations.printSeconds(longer.plusMillis(1)));
    return "(%s or on () %s) > 0".formatted(current, last(rating));
  }

  private String isRootCause(Component component) {
    Series rating = rating(component);
    return "%s > 0 and %s or (%s > 0 unless on () %1$s) and on () %s"
        .formatted(
            rating.selector(),
            rating.named(Series.ROOT_CAUSE).selector(),
            last(rating),
            rating.named("ALERTS").with("alertname", ALERT_NAME).selector());
  }

  private static String last(Series rating) {
    return "last_over_time(%s[%s])".formatted(rating.selector(), KEPT);
  }

  private Series rating(Component component) {
    return ruler.series(
        passed.hasAlertRating(component) ? Series.ALERT_RATING : Series.COMPONENT_RATING,
        component);
  }

  private void add(Component component, String expression) {
    AlertTemplates templates = new AlertTemplates(ruler, component, recorded);
    String severity = AlertTemplates.word("$value");
    groups.add(
        List.of(
            alert(ALERT_NAME, expression)
                + labels(component.id(), severity)
                + annotations(
                    component.id() + " is " + severity,
                    templates.explanation(),
                    templates.runbook(),
                    templates.links())));
  }

  private static String alert(String name, String expression) {
    return "- alert: %s\n  expr: %s\n".formatted(name, Quoted.yaml(expression));
  }

  /**
   * Repeats labels of the series, as promtool takes rules with equal labels for duplicates.
   *
   * <p>Common inhibit rules let a critical alert mute all warnings with the same name and the same
   * {@code namespace} or {@code service}, so each component has its own value for both.
   */
  private String labels(String component, String severity) {
    String group = Quoted.template(ruler.cluster() + "/" + component);
    Map<String, String> labels = new LinkedHashMap<>();
    labels.put("cluster", Quoted.template(ruler.cluster()));
    labels.put("component", component);
    labels.put("namespace", group);
    labels.put("service", group);
    labels.put("severity", severity);
    // The quotes keep YAML from reading a name such as null or on as something else.
    cluster
        .labelsOf(component)
        .forEach((name, value) -> labels.put(Quoted.yaml(name), Quoted.template(value)));
    return mapping("labels", labels);
  }

  private static String annotations(
      String summary, String explanation, String runbook, String links) {
    Map<String, String> annotations = new LinkedHashMap<>();
    annotations.put("summary", summary);
    annotations.put("explanation", explanation);
    annotations.put("runbook", runbook);
    annotations.put("links", links);
    annotations.values().removeIf(String::isEmpty);
    return mapping("annotations", annotations);
  }

  private static String mapping(String key, Map<String, String> templates) {
    StringBuilder text = new StringBuilder("  " + key + ":\n");
    templates.forEach(
        (name, template) -> text.append("    %s: %s\n".formatted(name, Quoted.yaml(template))));
    return text.toString();
  }
}
