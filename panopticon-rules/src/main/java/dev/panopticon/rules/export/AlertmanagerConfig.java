package dev.panopticon.rules.export;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.cluster.Dependency;
import dev.panopticon.core.cluster.Group;
import dev.panopticon.core.internal.text.Durations;
import dev.panopticon.core.rating.Rating;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The parts of an Alertmanager's configuration that let only root causes notify. */
final class AlertmanagerConfig {
  private static final List<Rating> SEVERITIES =
      List.of(Rating.WARNING, Rating.UNKNOWN, Rating.CRITICAL);

  /** The alerts of a component that have one of these severities. */
  private record Alerts(String component, List<Rating> severities) {}

  private record Inhibition(Alerts source, Alerts target) {}

  private AlertmanagerConfig() {}

  /**
   * Returns the start of the file, with a route that waits until causes have arrived. The route
   * continues, so it never takes an alert away from the routes that follow it.
   *
   * @param fresh how much older than a rule its inputs may be
   */
  static String route(Duration interval, Duration fresh) {
    return """
    # Written by 'panopticon export'. Merge it into the configuration of your Alertmanager.
    # Put this route after your own: it groups the alerts that go to the default receiver.
    # Copy its group_by and group_wait to those of your routes that get these alerts.
    route:
      routes:
        - matchers: ['alertname="%s"']
          group_by: [cluster]
          group_wait: %s
          continue: true
    """
        .formatted(
            AlertingRules.ALERT_NAME, Durations.printSeconds(interval.multipliedBy(3).plus(fresh)));
  }

  /**
   * Returns, for each component whose alert mutes others, the length of the longest chain of alerts
   * that starts there: 1 if the alerts that it mutes do not mute any themselves.
   */
  static Map<String, Integer> mutedLevels(Cluster cluster) {
    Map<String, Integer> levels = new HashMap<>();
    List<Component> order = cluster.order();
    for (int i = order.size() - 1; i >= 0; i--) {
      int above = levels.getOrDefault(order.get(i).id(), 0) + 1;
      for (Inhibition inhibition : inhibitions(cluster, order.get(i))) {
        levels.merge(inhibition.source().component(), above, Math::max);
      }
    }
    return levels;
  }

  /** Returns the inhibit rules; clusters with the same dependency share one. */
  static String inhibitRules(Map<String, Cluster> byName) {
    Map<Inhibition, List<String>> clusters = new LinkedHashMap<>();
    for (Map.Entry<String, Cluster> cluster : new TreeMap<>(byName).entrySet()) {
      for (Component component : cluster.getValue().components()) {
        for (Inhibition inhibition : inhibitions(cluster.getValue(), component)) {
          clusters.computeIfAbsent(inhibition, key -> new ArrayList<>()).add(cluster.getKey());
        }
      }
    }
    StringBuilder text = new StringBuilder(clusters.isEmpty() ? "" : "inhibit_rules:\n");
    clusters.forEach((inhibition, names) ->
        text.append(
            """
              - source_matchers: %s
                target_matchers: %s
                equal: [cluster]
            """
                .formatted(
                    matchers(names, inhibition.source()), matchers(names, inhibition.target()))));
    return text.toString();
  }

  /**
   * A dependency mutes a component up to the severity that it passes on, which is the definition of
   * a root cause. A group is never one. Machines mute nothing, because their alert may be about
   * another machine.
   */
  private static List<Inhibition> inhibitions(Cluster cluster, Component component) {
    List<Inhibition> inhibitions = new ArrayList<>();
    for (Dependency dependency : component.dependencies()) {
      if (PassedRatings.mutesNothing(cluster, cluster.component(dependency.on()).orElseThrow())) {
        continue;
      }
      for (Rating passed : SEVERITIES) {
        List<Rating> sources =
            SEVERITIES.stream().filter(one -> dependency.impact().passes(one) == passed).toList();
        List<Rating> targets = SEVERITIES.stream().filter(one -> !one.isWorseThan(passed)).toList();
        if (!sources.isEmpty()) {
          inhibitions.add(
              new Inhibition(
                  new Alerts(dependency.on(), sources), new Alerts(component.id(), targets)));
        }
      }
    }
    for (String member : component.group().map(Group::members).orElse(List.of())) {
      inhibitions.add(
          new Inhibition(new Alerts(member, SEVERITIES), new Alerts(component.id(), SEVERITIES)));
    }
    return inhibitions;
  }

  private static String matchers(List<String> clusters, Alerts alerts) {
    return Stream.of(
            matcher("alertname", List.of(AlertingRules.ALERT_NAME)),
            matcher("cluster", clusters),
            matcher("component", List.of(alerts.component())),
            matcher("severity", alerts.severities().stream().map(Rating::word).toList()))
        .map(Quoted::yaml)
        .collect(Collectors.joining(", ", "[", "]"));
  }

  private static String matcher(String label, List<String> values) {
    if (values.size() == 1) {
      return label + "=" + quoted(values.get(0));
    }
    Stream<String> literals =
        values.stream().map(value -> value.replaceAll("[\\\\.+*?()|\\[\\]{}^$]", "\\\\$0"));
    return label + "=~" + quoted(literals.collect(Collectors.joining("|")));
  }

  /** Matchers of Alertmanager know these three escapes only. */
  private static String quoted(String value) {
    return '"' + value.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n") + '"';
  }
}
