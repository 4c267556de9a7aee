package dev.panopticon.rules.json;

import dev.panopticon.core.incident.Failure;
import dev.panopticon.core.incident.Incident;
import dev.panopticon.core.watch.AcknowledgedFaults;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import tools.jackson.core.JsonGenerator;

/** Writes and reads the incidents in the documents of {@link TrackerStateJson}. */
final class IncidentJson {

  private IncidentJson() {}

  static void write(JsonGenerator json, Incident incident) {
    json.writeStartObject();
    json.writeStringProperty("id", incident.id());
    json.writeStringProperty("cause", incident.cause());
    json.writeStringProperty("since", incident.since().toString());
    json.writeStringProperty("pagedAt", incident.pagedAt().toString());
    json.writeStringProperty("summary", incident.summary());
    JsonText.list(json, "failures", incident.failures(), failure -> write(json, failure));
    JsonText.list(json, "alerts", incident.alerts(), alert -> write(json, alert));
    JsonText.list(json, "ended", incident.ended(), alert -> write(json, alert));
    incident.assignee().ifPresent(person -> write(json, person));
    incident
        .coverage()
        .ifPresent(coverage -> {
          json.writeObjectPropertyStart("coverage");
          write(json, coverage.person());
          json.writeStringProperty("faults", coverage.faults());
          json.writeEndObject();
        });
    json.writeEndObject();
  }

  private static void write(JsonGenerator json, Incident.Assignee person) {
    json.writeObjectPropertyStart("assignee");
    json.writeStringProperty("name", person.name());
    json.writeStringProperty("since", person.since().toString());
    json.writeStringProperty("until", person.until().toString());
    json.writeEndObject();
  }

  private static void write(JsonGenerator json, Failure.History history) {
    json.writeObjectPropertyStart("history");
    JsonText.list(json, "pages", history.pages(), at -> json.writeString(at.toString()));
    json.writeNumberProperty("briefOutages", history.briefOutages());
    history
        .recurringSince()
        .ifPresent(at -> json.writeStringProperty("recurringSince", at.toString()));
    json.writeStringProperty("longest", history.longest().toString());
    json.writeNumberProperty("percent", history.percent());
    json.writeEndObject();
  }

  private static void write(JsonGenerator json, Failure failure) {
    Failure.Place place = failure.place();
    Failure.Course course = failure.course();
    json.writeStartObject();
    json.writeObjectPropertyStart("place");
    json.writeStringProperty("component", place.component());
    json.writeStringProperty("check", place.check());
    json.writeStringProperty("target", place.target());
    JsonText.list(json, "nodes", place.nodes(), json::writeString);
    json.writeStringProperty("family", place.family());
    json.writeBooleanProperty("workload", place.isWorkload());
    json.writeEndObject();
    json.writeStringProperty("severity", failure.severity().word());
    json.writeStringProperty("since", failure.since().toString());
    json.writeStringProperty("notice", failure.notice().name().toLowerCase(Locale.ROOT));
    json.writeStringProperty("state", failure.state().name().toLowerCase(Locale.ROOT));
    json.writeObjectPropertyStart("course");
    json.writeStringProperty("changedAt", course.changedAt().toString());
    json.writeStringProperty("returnedAt", course.returnedAt().toString());
    json.writeNumberProperty("returns", course.returns());
    json.writeStringProperty("longestPause", course.longestPause().toString());
    json.writeNumberProperty("percent", course.percent());
    json.writeStringProperty("improvedAt", course.improvedAt().toString());
    json.writeBooleanProperty("muted", course.wasMuted());
    if (!course.passed().isZero()) {
      json.writeStringProperty("passed", course.passed().toString());
    }
    if (course.seenPercent() > 0) {
      json.writeNumberProperty("seenPercent", course.seenPercent());
    }
    json.writeEndObject();
    if (!failure.history().equals(Failure.History.NONE)) {
      write(json, failure.history());
    }
    json.writeEndObject();
  }

  static void write(JsonGenerator json, Incident.Alert alert) {
    json.writeStartObject();
    json.writeStringProperty("component", alert.component());
    json.writeStringProperty("severity", alert.severity().word());
    json.writeObjectPropertyStart("labels");
    alert.labels().forEach(json::writeStringProperty);
    json.writeEndObject();
    json.writeStringProperty("group", alert.group().name());
    JsonText.list(json, "nodes", alert.group().nodes(), json::writeString);
    json.writeStringProperty("cause", alert.group().cause());
    json.writeStringProperty("since", alert.since().toString());
    alert.reopened().ifPresent(at -> json.writeStringProperty("reopened", at.toString()));
    alert
        .group()
        .stormSince()
        .ifPresent(at -> {
          json.writeStringProperty("service", alert.group().service());
          json.writeStringProperty("stormSince", at.toString());
        });
    if (alert.reason() != Incident.Reason.NEW_FAILURE) {
      json.writeStringProperty("reason", alert.reason().name().toLowerCase(Locale.ROOT));
    }
    json.writeEndObject();
  }

  static Incident read(JsonValue json) {
    json.withKeys(
        "id",
        "cause",
        "since",
        "pagedAt",
        "summary",
        "failures",
        "alerts",
        "ended",
        "assignee",
        "coverage");
    return new Incident(
        json.get("id").text(),
        json.get("cause").text(),
        json.get("since").instant(),
        json.get("pagedAt").instant(),
        json.get("summary").text(),
        json.get("failures").items().stream().map(IncidentJson::failure).toList(),
        json.get("alerts").items().stream().map(IncidentJson::alert).toList(),
        json.get("ended").items().stream().map(IncidentJson::alert).toList(),
        json.find("assignee").map(IncidentJson::assignee),
        json.find("coverage").map(IncidentJson::coverage));
  }

  private static Failure failure(JsonValue json) {
    json.withKeys("place", "severity", "since", "notice", "state", "course", "history");
    return new Failure(
        place(json.get("place")),
        json.get("severity").rating(),
        json.get("since").instant(),
        json.get("notice").word(Failure.Notice.class),
        json.get("state").word(Failure.State.class),
        course(json.get("course")),
        json.find("history").map(IncidentJson::history).orElse(Failure.History.NONE));
  }

  private static Failure.Place place(JsonValue json) {
    json.withKeys("component", "check", "target", "nodes", "family", "workload");
    return new Failure.Place(
        json.get("component").text(),
        json.get("check").text(),
        json.get("target").text(),
        json.get("nodes").texts(),
        json.get("family").text(),
        json.get("workload").isTrue());
  }

  private static Failure.Course course(JsonValue json) {
    json.withKeys(
        "changedAt",
        "returnedAt",
        "returns",
        "longestPause",
        "percent",
        "improvedAt",
        "muted",
        "passed",
        "seenPercent");
    JsonValue pause = json.get("longestPause");
    String text = pause.text();
    return new Failure.Course(
        json.get("changedAt").instant(),
        json.get("returnedAt").instant(),
        json.get("returns").count(),
        pause.make(() -> duration(text)),
        json.get("percent").count(),
        json.get("improvedAt").instant(),
        json.get("muted").isTrue(),
        json.find("passed")
            .map(time -> time.make(() -> duration(time.text())))
            .orElse(Duration.ZERO),
        json.find("seenPercent").map(JsonValue::count).orElse(0));
  }

  private static Duration duration(String text) {
    try {
      return Duration.parse(text);
    } catch (DateTimeParseException malformed) {
      throw new IllegalArgumentException("must be a duration such as PT1M30S", malformed);
    }
  }

  static Incident.Alert alert(JsonValue json) {
    json.withKeys(
        "component",
        "severity",
        "labels",
        "group",
        "nodes",
        "cause",
        "since",
        "reopened",
        "service",
        "stormSince",
        "reason");
    Map<String, String> labels = new TreeMap<>();
    json.get("labels").fields().forEach((name, value) -> labels.put(name, value.text()));
    return new Incident.Alert(
        json.get("component").text(),
        json.get("severity").rating(),
        labels,
        new Incident.Grouping(
            json.get("group").text(),
            json.get("nodes").texts(),
            json.get("cause").text(),
            json.find("service").orElse(json.get("group")).text(),
            json.find("stormSince").map(JsonValue::instant)),
        json.get("since").instant(),
        json.find("reopened").map(JsonValue::instant),
        json.find("reason")
            .map(one -> one.word(Incident.Reason.class))
            .orElse(Incident.Reason.NEW_FAILURE));
  }

  private static Incident.Assignee assignee(JsonValue json) {
    json.withKeys("name", "since", "until");
    String name = json.get("name").text();
    Instant since = json.get("since").instant();
    Instant until = json.get("until").instant();
    return json.make(() -> new Incident.Assignee(name, since, until));
  }

  private static Incident.Coverage coverage(JsonValue json) {
    json.withKeys("assignee", "faults");
    String faults = json.get("faults").text();
    return new Incident.Coverage(
        assignee(json.get("assignee")),
        json.get("faults").make(() -> AcknowledgedFaults.parse(faults).toString()));
  }

  private static Failure.History history(JsonValue json) {
    json.withKeys("pages", "briefOutages", "recurringSince", "longest", "percent");
    String longest = json.get("longest").text();
    return new Failure.History(
        json.get("pages").items().stream().map(JsonValue::instant).toList(),
        json.get("briefOutages").count(),
        json.find("recurringSince").map(JsonValue::instant),
        json.get("longest").make(() -> duration(longest)),
        json.get("percent").count());
  }
}
