package dev.panopticon.samples.statuspage.json;

import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.VisibleText;
import java.io.StringWriter;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;

/** Writes values as JSON. */
final class JsonWriter {
  private static final JsonFactory FACTORY = new JsonFactory();
  private static final double EXACT = 1L << 53;

  private final JsonGenerator json;

  private JsonWriter(JsonGenerator json) {
    this.json = json;
  }

  static String print(JsonObject document) {
    StringWriter text = new StringWriter();
    try (JsonGenerator json = FACTORY.createGenerator(ObjectWriteContext.empty(), text)) {
      new JsonWriter(json).object(document);
    }
    return text.toString();
  }

  private void object(JsonObject object) {
    json.writeStartObject();
    for (Map.Entry<String, @Nullable Object> property : object.properties().entrySet()) {
      json.writeName(VisibleText.of(property.getKey()));
      value(property.getValue());
    }
    json.writeEndObject();
  }

  private void value(@Nullable Object value) {
    switch (value) {
      case JsonObject object -> object(object);
      case Collection<?> items -> {
        json.writeStartArray();
        items.forEach(this::value);
        json.writeEndArray();
      }
      case Optional<?> optional -> value(optional.orElse(null));
      case null -> json.writeNull();
      default -> plain(value);
    }
  }

  private void plain(Object value) {
    switch (value) {
      case Boolean is -> json.writeBoolean(is);
      case Number number -> number(number.doubleValue());
      case Duration time -> number(time.toNanos() / 1e9);
      case Rating rating -> json.writeString(rating.word());
      default -> json.writeString(VisibleText.of(value.toString()));
    }
  }

  private void number(double number) {
    if (Double.isNaN(number)) {
      json.writeNull();
    } else if (Double.isInfinite(number)) {
      json.writeString(number > 0 ? "+Inf" : "-Inf");
    } else if (number == Math.rint(number) && Math.abs(number) < EXACT) {
      json.writeNumber((long) number);
    } else {
      json.writeNumber(number);
    }
  }
}
