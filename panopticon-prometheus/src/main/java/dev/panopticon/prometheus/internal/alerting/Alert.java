package dev.panopticon.prometheus.internal.alerting;

import dev.panopticon.core.incident.AlertMessage;
import dev.panopticon.core.incident.Incident;
import dev.panopticon.core.internal.incident.FoundAlert;
import dev.panopticon.core.rating.Rating;
import java.time.Instant;
import java.time.format.DateTimeParseException;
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
 * @param title its own summary, if {@link GroupSummaries} has replaced that; otherwise empty
 * @param onlySender when its sender lost the source, if that sender knew of no other blind replica
 */
record Alert(
    Name name,
    Instant startsAt,
    AlertMessage notes,
    AlertEvidence evidence,
    Instant seenAt,
    String title,
    Optional<Instant> onlySender) {

  Alert(Name name, Instant startsAt, AlertMessage notes, AlertEvidence evidence, Instant seenAt) {
    this(name, startsAt, notes, evidence, seenAt, "", Optional.empty());
  }

  Alert(Name name, Instant startsAt, AlertMessage notes, AlertEvidence evidence) {
    this(name, startsAt, notes, evidence, Instant.EPOCH);
  }

  Alert(Name name, Instant startsAt, AlertMessage notes) {
    this(name, startsAt, notes, AlertEvidence.NONE);
  }

  /**
   * The labels of an alert.
   *
   * @param component a component's id, or {@code source}
   * @param group its name is empty only if an older release began the alert without group labels
   * @param reopened a time that has Alertmanager notify again; usually empty
   * @param custom the labels that the rules had when the alert began
   */
  record Name(
      String cluster,
      String component,
      Rating severity,
      Incident.Grouping group,
      Optional<Instant> reopened,
      Map<String, String> custom) {

    /** The label that the alerts of a storm share, such as {@code db@2026-01-01T12:00:00Z}. */
    static final String STORM = "alert_storm";

    Name {
      if (custom.containsKey("cause")) { // the rules are free to use this name
        group = group.withOrigin(group.nodes(), "");
      }
      if (custom.containsKey(STORM)) {
        group = new Incident.Grouping(group.service(), group.nodes(), group.cause());
      }
    }

    Name(String cluster, String component, Rating severity) {
      this(
          cluster,
          component,
          severity,
          new Incident.Grouping(component, List.of(), ""),
          Optional.empty(),
          Map.of());
    }

    static Name of(String cluster, Incident.Alert alert) {
      return new Name(
          cluster,
          alert.component(),
          alert.severity(),
          alert.group(),
          alert.reopened(),
          alert.labels());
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
      String storm = labels.getOrDefault(STORM, "");
      Optional<Instant> stormSince = time(storm.substring(storm.indexOf('@') + 1));
      return Stream.of(Rating.WARNING, Rating.UNKNOWN, Rating.CRITICAL)
          .map(severity ->
              new Name(
                  cluster,
                  component,
                  severity,
                  new Incident.Grouping(
                      stormSince.isPresent() ? storm : group,
                      node.isEmpty() ? List.of() : List.of(node.split(",", -1)),
                      labels.getOrDefault("cause", ""),
                      group,
                      stormSince),
                  time(labels.getOrDefault("reopened", "")),
                  custom))
          .filter(name -> name.labels().equals(labels) && !name.nodes().contains(""))
          .findFirst();
    }

    private static Optional<Instant> time(String text) {
      try {
        return text.isEmpty() ? Optional.empty() : Optional.of(Instant.parse(text));
      } catch (DateTimeParseException foreign) {
        return Optional.empty();
      }
    }

    List<String> nodes() {
      return group.nodes();
    }

    /** Returns the name by which the alert is grouped. */
    String fault() {
      return group.service().isEmpty() ? component : group.service();
    }

    Map<String, String> labels() {
      String node = String.join(",", nodes());
      Map<String, String> labels = new LinkedHashMap<>();
      labels.put("alertname", ActiveAlerts.ALERT_NAME);
      labels.put("cluster", cluster);
      labels.put("component", component);
      labels.put("severity", severity.word());
      if (!group.service().isEmpty()) {
        labels.putAll(groupLabels(cluster, fault()));
      }
      labels.put("node", node);
      labels.put("reopened", reopened.map(Instant::toString).orElse(""));
      custom.forEach(labels::putIfAbsent);
      labels.putIfAbsent("cause", group.cause());
      group.stormSince().ifPresent(any -> labels.put(STORM, group.name()));
      labels.values().removeIf(String::isEmpty);
      return labels;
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

  /** Returns it in the form in which incidents take it over. */
  FoundAlert asFound() {
    return new FoundAlert(
        new Incident.Alert(
            name.component(), severity(), name.custom(), name.group(), startsAt, name.reopened()),
        evidence.checks(),
        evidence.targets(),
        seenAt);
  }

  Alert startedAt(Instant start) {
    return new Alert(name, start, notes, evidence, seenAt);
  }

  Alert with(AlertEvidence newer) {
    return new Alert(name, startsAt, notes, newer, seenAt);
  }

  Alert with(AlertMessage newer) {
    return new Alert(name, startsAt, newer, evidence, seenAt);
  }

  Alert seen(Instant at) {
    return new Alert(name, startsAt, notes, evidence, at);
  }

  Alert withOnlySender(Optional<Instant> blindSince) {
    return new Alert(name, startsAt, notes, evidence, seenAt, title, blindSince);
  }
}
