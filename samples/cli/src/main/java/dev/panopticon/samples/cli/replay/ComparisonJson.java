package dev.panopticon.samples.cli.replay;

import dev.panopticon.samples.cli.output.JsonText;
import java.util.Locale;
import tools.jackson.core.JsonGenerator;

/** Writes the key {@code comparison} of a timeline. */
final class ComparisonJson {
  private final JsonGenerator json;

  ComparisonJson(JsonGenerator json) {
    this.json = json;
  }

  void write(Comparison comparison) {
    json.writeObjectPropertyStart("comparison");
    comparison.failure().ifPresent(cause -> json.writeStringProperty("failure", cause));
    boolean isComplete = comparison.failure().isEmpty() && !comparison.alerts().isEmpty();
    json.writeBooleanProperty("isComplete", isComplete);
    if (isComplete) {
      json.writeNumberProperty(
          "missed", comparison.alerts().stream().filter(Comparison.Theirs::isMissed).count());
    }
    JsonText.objects(json, "alerts", comparison.alerts(), this::theirs);
    JsonText.objects(json, "incidents", comparison.incidents(), this::ours);
    json.writeEndObject();
  }

  private void theirs(Comparison.Theirs theirs) {
    alert(theirs.alert());
    json.writeStringProperty(
        "outcome", theirs.outcome().name().toLowerCase(Locale.ROOT).replace('_', '-'));
    json.writeBooleanProperty("isMissed", theirs.isMissed());
    JsonText.texts(json, "openPages", theirs.openPages());
  }

  private void ours(Comparison.Ours ours) {
    ReplayedIncident incident = ours.incident();
    json.writeStringProperty("cause", incident.cause());
    json.writeStringProperty("severity", incident.severity().word());
    json.writeStringProperty("title", incident.title());
    json.writeStringProperty("from", incident.from().toString());
    json.writeStringProperty("to", incident.to().toString());
    incident.pagedAt().ifPresent(at -> json.writeStringProperty("pagedAt", at.toString()));
    ours.lead().ifPresent(lead -> json.writeNumberProperty("leadMillis", lead.toMillis()));
    json.writeBooleanProperty("isOnlyOurs", ours.isOnlyOurs());
    JsonText.objects(json, "covers", ours.covered(), this::alert);
  }

  private void alert(TeamAlert alert) {
    json.writeStringProperty("name", alert.name());
    json.writeObjectPropertyStart("labels");
    alert.labels().forEach(json::writeStringProperty);
    json.writeEndObject();
    json.writeStringProperty("from", alert.from().toString());
    json.writeStringProperty("to", alert.to().toString());
    json.writeBooleanProperty("isCritical", alert.isCritical());
  }
}
