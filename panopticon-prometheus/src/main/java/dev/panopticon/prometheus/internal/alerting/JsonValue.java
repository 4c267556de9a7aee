package dev.panopticon.prometheus.internal.alerting;

import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.json.JsonFactory;

/**
 * A part of Alertmanager's reply. What is missing or has another type reads as empty.
 *
 * @param text a string, number or boolean, as a string
 * @param items the elements of an array
 * @param fields the properties of an object
 */
record JsonValue(String text, List<JsonValue> items, Map<String, JsonValue> fields) {
  private static final JsonFactory JSON = new JsonFactory();
  private static final JsonValue MISSING = new JsonValue("", List.of(), Map.of());

  /** Returns the elements of an array; empty if the document is something else. */
  static Optional<List<JsonValue>> array(String document) {
    try (JsonParser json = JSON.createParser(ObjectReadContext.empty(), document)) {
      return json.nextToken() == JsonToken.START_ARRAY
          ? Optional.of(read(json).items())
          : Optional.empty();
    } catch (JacksonException malformed) {
      return Optional.empty();
    }
  }

  private static JsonValue read(JsonParser json) {
    if (json.currentToken() == JsonToken.START_ARRAY) {
      List<JsonValue> items = new ArrayList<>();
      while (json.nextToken() != JsonToken.END_ARRAY) {
        items.add(read(json));
      }
      return new JsonValue("", items, Map.of());
    }
    if (json.currentToken() == JsonToken.START_OBJECT) {
      Map<String, JsonValue> fields = new LinkedHashMap<>();
      for (String name = json.nextName(); name != null; name = json.nextName()) {
        json.nextToken();
        fields.put(name, read(json));
      }
      return new JsonValue("", List.of(), fields);
    }
    return json.currentToken() == JsonToken.VALUE_NULL
        ? MISSING
        : new JsonValue(json.getString(), List.of(), Map.of());
  }

  JsonValue get(String name) {
    return fields.getOrDefault(name, MISSING);
  }

  Optional<Instant> instant() {
    try {
      return Optional.of(OffsetDateTime.parse(text).toInstant());
    } catch (DateTimeParseException malformed) {
      return Optional.empty();
    }
  }
}
