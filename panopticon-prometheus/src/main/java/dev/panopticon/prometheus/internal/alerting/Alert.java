package dev.panopticon.prometheus.internal.alerting;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.rating.Rating;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * An alert as it is sent to Alertmanager, with the failing checks behind it.
 *
 * @param name the labels that identify it
 * @param startsAt the time at which it began to fire
 * @param notes the annotations, which may change while it is firing
 * @param evidence the checks that must be seen to recover before the alert may end
 * @param seenAt when its fault was last measured; the epoch if that is not known
 */
record Alert(Name name, Instant startsAt, Notes notes, AlertEvidence evidence, Instant seenAt) {
  /** The recommended {@code group_wait}, less the time that a request may take. */
  private static final Duration FIRST_NOTIFICATION = Duration.ofSeconds(25);

  Alert(Name name, Instant startsAt, Notes notes, AlertEvidence evidence) {
    this(name, startsAt, notes, evidence, Instant.EPOCH);
  }

  Alert(Name name, Instant startsAt, Notes notes) {
    this(name, startsAt, notes, AlertEvidence.NONE);
  }

  /**
   * The labels of an alert.
   *
   * @param component a component's id, or {@code source}
   * @param nodes the lost nodes because of which the alert began; usually none
   * @param cause the {@link #fault} of the cause whose group it shares; usually empty
   * @param reopened the time of the acknowledgement that this alert overrides, or the start of a
   *     later outage; usually empty
   * @param hasGroup false only for an alert that an older release began without the group labels
   * @param custom the labels that the rules had when the alert began
   */
  record Name(
      String cluster,
      String component,
      Rating severity,
      List<String> nodes,
      String cause,
      String reopened,
      boolean hasGroup,
      Map<String, String> custom) {

    Name(String cluster, String component, Rating severity) {
      this(cluster, component, severity, List.of(), "", "", true, Map.of());
    }

    /**
     * Returns the name that has exactly these labels, if there is one.
     *
     * @param customNames the names of the labels that come from the rules
     */
    static Optional<Name> of(Map<String, String> labels, List<String> customNames) {
      Map<String, String> custom = new TreeMap<>(labels);
      custom.keySet().retainAll(customNames);
      String node = labels.getOrDefault("node", "");
      String cluster = labels.getOrDefault("cluster", "");
      String group = labels.getOrDefault("service", "").replaceFirst("^[^/]*/", "");
      String component = labels.getOrDefault("component", "");
      return Stream.of(Rating.WARNING, Rating.UNKNOWN, Rating.CRITICAL)
          .map(
              severity ->
                  new Name(
                      cluster,
                      component,
                      severity,
                      node.isEmpty() ? List.of() : List.of(node.split(",", -1)),
                      node.isEmpty() && !group.equals(component) ? group : "",
                      labels.getOrDefault("reopened", ""),
                      labels.containsKey("namespace"),
                      custom))
          .filter(name -> name.labels().equals(labels) && !name.nodes().contains(""))
          .findFirst();
    }

    /** Returns a copy for the current round. A healthy severity stands for no alert. */
    Name with(Rating newSeverity, List<String> lost, String guessed) {
      return new Name(
          cluster, component, newSeverity, List.copyOf(lost), guessed, reopened, true, custom);
    }

    /** Returns the name of an alert that begins now, with the labels of the current rules. */
    Name begun(Rating newSeverity, Optional<Instant> newFault, Cluster rules) {
      String time = newFault.map(Instant::toString).orElse(reopened);
      return new Name(
          cluster, component, newSeverity, nodes, cause, time, true, rules.labelsOf(component));
    }

    /** Returns the component or the lost nodes by which the alert is grouped. */
    String fault() {
      String own = nodes.isEmpty() ? component : "node/" + String.join(",", nodes);
      return cause.isEmpty() ? own : cause;
    }

    boolean hasLabelsOf(String other, Cluster rules) {
      return custom.equals(rules.labelsOf(other));
    }

    Map<String, String> labels() {
      String node = String.join(",", nodes);
      Map<String, String> labels = new LinkedHashMap<>();
      labels.put("alertname", ActiveAlerts.ALERT_NAME);
      labels.put("cluster", cluster);
      labels.put("component", component);
      labels.put("severity", severity.word());
      if (hasGroup) {
        labels.putAll(groupLabels(cluster, fault()));
      }
      labels.put("node", node);
      labels.put("reopened", reopened);
      custom.forEach(labels::putIfAbsent);
      labels.putIfAbsent("cause", cause); // the rules are free to use this name
      labels.values().removeIf(String::isEmpty);
      return labels;
    }
  }

  /** The annotations; those that are empty are left out. */
  record Notes(String summary, String explanation, String runbook, String links) {
    /** Returns a copy whose summary begins with a sentence. */
    Notes startingWith(String sentence) {
      return summary.contains(sentence)
          ? this
          : new Notes((sentence + " " + summary).strip(), explanation, runbook, links);
    }
  }

  /**
   * Returns the labels by which the stock configurations of kube-prometheus and Debian group and
   * inhibit alerts. The slash keeps the values apart from real namespaces and services.
   */
  static Map<String, String> groupLabels(String cluster, String fault) {
    Map<String, String> labels = new LinkedHashMap<>();
    labels.put("namespace", cluster + "/" + fault);
    labels.put("service", cluster + "/" + fault);
    return labels;
  }

  Rating severity() {
    return name.severity();
  }

  /** Returns whether it is a symptom in the group of its cause. */
  boolean hasJoined() {
    return !name.cause().isEmpty();
  }

  /** Returns whether it is too late for another alert to share its first notification. */
  boolean hasNotified(Instant now) {
    return !now.isBefore(startsAt.plus(FIRST_NOTIFICATION));
  }

  Alert startedAt(Instant start) {
    return new Alert(name, start, notes, evidence, seenAt);
  }

  Alert with(AlertEvidence newer) {
    return new Alert(name, startsAt, notes, newer, seenAt);
  }

  Alert with(Notes newer) {
    return new Alert(name, startsAt, newer, evidence, seenAt);
  }

  Alert seen(Instant at) {
    return new Alert(name, startsAt, notes, evidence, at);
  }
}
