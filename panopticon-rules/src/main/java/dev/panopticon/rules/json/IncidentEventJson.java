package dev.panopticon.rules.json;

import dev.panopticon.core.incident.AlertMessage;
import dev.panopticon.core.watch.IncidentEvent;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import tools.jackson.core.JsonGenerator;

/** Writes and reads the undelivered events in the documents of {@link TrackerStateJson}. */
final class IncidentEventJson {

  private IncidentEventJson() {}

  static void write(JsonGenerator json, IncidentEvent event) {
    json.writeStartObject();
    json.writeStringProperty("kind", event.kind().name().toLowerCase(Locale.ROOT));
    json.writeStringProperty("cluster", event.cluster());
    json.writeName("incident");
    IncidentJson.write(json, event.incident());
    JsonText.list(json, "alerts", event.alerts(), alert -> IncidentJson.write(json, alert));
    json.writeObjectPropertyStart("messages");
    event.messages().forEach((component, message) -> write(json, component, message));
    json.writeEndObject();
    json.writeEndObject();
  }

  private static void write(JsonGenerator json, String component, AlertMessage message) {
    json.writeObjectPropertyStart(component);
    json.writeStringProperty("summary", message.summary());
    json.writeStringProperty("explanation", message.explanation());
    json.writeStringProperty("runbook", message.runbook());
    json.writeStringProperty("links", message.links());
    json.writeStringProperty("description", message.description());
    json.writeEndObject();
  }

  static IncidentEvent read(JsonValue json) {
    json.withKeys("kind", "cluster", "incident", "alerts", "messages");
    Map<String, AlertMessage> messages = new LinkedHashMap<>();
    json.get("messages").fields().forEach((id, value) -> messages.put(id, message(value)));
    return new IncidentEvent(
        json.get("kind").word(IncidentEvent.Kind.class),
        IncidentJson.read(json.get("incident")),
        json.get("alerts").items().stream().map(IncidentJson::alert).toList(),
        json.get("cluster").text(),
        messages);
  }

  private static AlertMessage message(JsonValue json) {
    json.withKeys("summary", "explanation", "runbook", "links", "description");
    return new AlertMessage(
        json.get("summary").text(),
        json.get("explanation").text(),
        json.get("runbook").text(),
        json.get("links").text(),
        json.get("description").text());
  }
}
