package dev.panopticon.prometheus.internal.alerting;

import dev.panopticon.core.incident.AlertMessage;
import java.io.ByteArrayOutputStream;
import java.net.URI;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;

/** Writes and reads alerts as JSON for version 2 of Alertmanager's API. */
final class AlertJson {
  private static final JsonFactory JSON = new JsonFactory();
  private static final AlertMessage HEARTBEAT =
      new AlertMessage(
          "This alert fires for as long as the cluster is being watched.", "", "", "", "");

  /**
   * The annotation that names the labels from the rules. An alert with any other extra label has
   * another sender, such as a Prometheus with exported rules, and must not be taken over.
   */
  private static final String RULE_LABELS = "rule_labels";

  private final JsonGenerator json;
  private final String generatorUrl;

  private AlertJson(JsonGenerator json, AlertSettings settings) {
    this.json = json;
    this.generatorUrl = settings.generatorUrl().map(URI::toASCIIString).orElse("");
  }

  /**
   * Returns an array of all alerts, as UTF-8. The firing ones come first, so that a group is never
   * without one while an alert is replaced.
   */
  static byte[] of(ActiveAlerts.Notice notice, AlertSettings settings, Instant now) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (JsonGenerator json = JSON.createGenerator(ObjectWriteContext.empty(), bytes)) {
      AlertJson writer = new AlertJson(json, settings);
      json.writeStartArray();
      notice.firing().forEach(alert -> writer.write(alert, now.plus(settings.lifetime())));
      notice.resolved().forEach(ended -> writer.write(ended.alert(), ended.at()));
      notice
          .heartbeat()
          .ifPresent(beat -> writer.write(beat, now.plus(settings.heartbeatLifetime())));
      json.writeEndArray();
    }
    return bytes.toByteArray();
  }

  /** Returns the alerts in Alertmanager's list that have exactly the labels that we would send. */
  static List<Alert> read(String document) {
    return read(JsonValue.array(document).orElse(List.of()));
  }

  static List<Alert> read(List<JsonValue> listed) {
    List<Alert> alerts = new ArrayList<>();
    for (JsonValue alert : listed) {
      Map<String, String> labels = labels(alert);
      JsonValue annotations = alert.get("annotations");
      String title = annotations.get("title").text();
      AlertMessage notes =
          new AlertMessage(
              title.isEmpty() ? annotations.get("summary").text() : title,
              annotations.get("explanation").text(),
              annotations.get("runbook").text(),
              annotations.get("links").text(),
              annotations.get("description").text());
      AlertEvidence evidence =
          AlertEvidence.parse(annotations.get("checks").text(), annotations.get("targets").text());
      List<String> custom = List.of(annotations.get(RULE_LABELS).text().split(", ", -1));
      Alert.Name.of(labels, custom)
          .flatMap(name ->
              alert.get("startsAt").instant().map(at -> new Alert(name, at, notes, evidence)))
          .map(one -> one.seen(annotations.get("last_seen").instant().orElse(Instant.EPOCH)))
          .map(one -> one.withOnlySender(annotations.get("only_sender").instant()))
          .ifPresent(alerts::add);
    }
    return alerts;
  }

  /** Returns the labels of each alert in Alertmanager's list. */
  static List<Map<String, String>> labels(List<JsonValue> listed) {
    return listed.stream().map(AlertJson::labels).toList();
  }

  private static Map<String, String> labels(JsonValue alert) {
    Map<String, String> labels = new HashMap<>();
    alert.get("labels").fields().forEach((name, value) -> labels.put(name, value.text()));
    return labels;
  }

  private void write(ActiveAlerts.Heartbeat heartbeat, Instant endsAt) {
    Map<String, String> labels = new LinkedHashMap<>();
    labels.put("alertname", "ClusterHeartbeat");
    labels.put("cluster", heartbeat.cluster());
    labels.put("severity", "none");
    labels.putAll(Alert.groupLabels(heartbeat.cluster(), "heartbeat"));
    write(labels, HEARTBEAT, Map.of(), heartbeat.since(), endsAt);
  }

  private void write(Alert alert, Instant endsAt) {
    Map<String, String> state = new LinkedHashMap<>();
    state.put("title", alert.title());
    state.put("checks", alert.evidence().checksText());
    state.put("targets", alert.evidence().targetsText());
    state.put(RULE_LABELS, String.join(", ", alert.name().custom().keySet()));
    state.put("last_seen", alert.seenAt().equals(Instant.EPOCH) ? "" : alert.seenAt().toString());
    state.put("only_sender", alert.onlySender().map(Instant::toString).orElse(""));
    write(alert.name().labels(), alert.notes(), state, alert.startsAt(), endsAt);
  }

  private void write(
      Map<String, String> labels,
      AlertMessage notes,
      Map<String, String> moreAnnotations,
      Instant startsAt,
      Instant endsAt) {
    json.writeStartObject();
    json.writeObjectPropertyStart("labels");
    labels.forEach(this::write);
    json.writeEndObject();
    json.writeObjectPropertyStart("annotations");
    write("summary", notes.summary());
    write("description", notes.description());
    write("explanation", notes.explanation());
    write("runbook", notes.runbook());
    write("runbook_url", notes.runbookUrl());
    write("links", notes.links());
    moreAnnotations.forEach(this::write);
    json.writeEndObject();
    write("startsAt", startsAt.truncatedTo(ChronoUnit.MILLIS).toString());
    write("endsAt", endsAt.truncatedTo(ChronoUnit.MILLIS).toString());
    write(
        "generatorURL",
        generatorUrl
            .replace("%7Bcomponent%7D", labels.getOrDefault("component", ""))
            .replace("%7Bstart%7D", Long.toString(startsAt.toEpochMilli())));
    json.writeEndObject();
  }

  private void write(String name, String value) {
    if (!value.isEmpty()) {
      json.writeStringProperty(name, value);
    }
  }
}
