package dev.panopticon.prometheus.internal.alerting;

import dev.panopticon.core.internal.text.Text;
import dev.panopticon.core.rating.Rating;
import java.io.ByteArrayOutputStream;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;

/** A silence as Alertmanager stores it, without its id and state. */
public record SilenceContent(
    List<SilenceMatcher> matchers, Instant from, Instant to, String by, String comment) {
  private static final JsonFactory JSON = new JsonFactory();

  /** Returns a silence whose texts are safe to print. */
  public static SilenceContent of(
      List<SilenceMatcher> matchers, Instant from, Instant to, String by, String comment) {
    return new SilenceContent(matchers, from, to, Text.visible(by), Text.visible(comment));
  }

  /** Returns the matchers for the alerts of some components, up to a severity. */
  public static List<SilenceMatcher> matchers(
      String cluster, List<String> components, Rating severity) {
    List<SilenceMatcher> matchers = new ArrayList<>();
    matchers.add(SilenceMatcher.anyOf("alertname", List.of(ActiveAlerts.ALERT_NAME)));
    matchers.add(SilenceMatcher.anyOf("cluster", List.of(cluster)));
    matchers.add(SilenceMatcher.anyOf("component", components));
    if (severity != Rating.CRITICAL) {
      Stream<Rating> covered =
          Stream.of(Rating.WARNING, Rating.UNKNOWN).filter(one -> !one.isWorseThan(severity));
      matchers.add(SilenceMatcher.anyOf("severity", covered.map(Rating::word).toList()));
    }
    return matchers;
  }

  /** Returns a copy for another period. */
  public SilenceContent between(Instant start, Instant end) {
    return new SilenceContent(matchers, start, end, by, comment);
  }

  /** Returns whether another silence is this one, for a part of its period. */
  public boolean includes(SilenceContent other) {
    return Set.copyOf(matchers).equals(Set.copyOf(other.matchers))
        && from.toEpochMilli() <= other.from.toEpochMilli()
        && to.toEpochMilli() >= other.to.toEpochMilli()
        && by.equals(other.by)
        && comment.equals(other.comment);
  }

  /** Returns the body of the request that creates it, or that updates the one with an id. */
  public byte[] json(Optional<String> id) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (JsonGenerator json = JSON.createGenerator(ObjectWriteContext.empty(), bytes)) {
      json.writeStartObject();
      id.ifPresent(known -> json.writeStringProperty("id", known));
      json.writeArrayPropertyStart("matchers");
      for (SilenceMatcher matcher : matchers) {
        json.writeStartObject();
        json.writeStringProperty("name", matcher.label());
        json.writeStringProperty("value", matcher.value());
        json.writeBooleanProperty("isRegex", matcher.isRegex());
        json.writeEndObject();
      }
      json.writeEndArray();
      json.writeStringProperty("startsAt", from.toString());
      json.writeStringProperty("endsAt", to.toString());
      json.writeStringProperty("createdBy", by);
      json.writeStringProperty("comment", comment);
      json.writeEndObject();
    }
    return bytes.toByteArray();
  }
}
