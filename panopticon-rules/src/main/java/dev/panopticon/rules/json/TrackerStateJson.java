package dev.panopticon.rules.json;

import dev.panopticon.core.check.CheckStatus.Evidence;
import dev.panopticon.core.cluster.Fault;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.watch.Acknowledgement;
import dev.panopticon.core.watch.Maintenance;
import dev.panopticon.core.watch.SampleOrigin;
import dev.panopticon.core.watch.Standing;
import dev.panopticon.core.watch.Subject;
import dev.panopticon.core.watch.TrackerState;
import dev.panopticon.core.watch.TrackerState.CheckMemory;
import dev.panopticon.core.watch.TrackerState.Tracked;
import java.time.Instant;
import java.util.Collection;
import java.util.Locale;
import tools.jackson.core.JsonGenerator;

/**
 * Saves the history of a cluster's ratings and faults as JSON, and reads it back, so that the
 * history survives a restart. The history is held in a {@link TrackerState}.
 *
 * <p>Reading a document returns a state equal to the one that was written. The document does not
 * contain the rules, so the state can be restored after the rule files have changed.
 */
public final class TrackerStateJson {
  static final int SCHEMA = 1;

  private final JsonGenerator json;

  private TrackerStateJson(JsonGenerator json) {
    this.json = json;
  }

  /** Returns the state as an indented JSON document with a trailing newline. */
  public static String print(TrackerState state) {
    return JsonText.print(json -> new TrackerStateJson(json).state(state));
  }

  /**
   * Reads the history of a cluster's ratings and faults from JSON that {@link #print} has written.
   * Parsing is strict. It rejects:
   *
   * <ul>
   *   <li>unknown, missing and duplicate keys
   *   <li>an event, such as a change of rating, that is dated after the last evaluation in the
   *       history
   * </ul>
   *
   * @throws IllegalArgumentException if the text is not in the format that this version writes; the
   *     message gives the position and the reason
   */
  public static TrackerState read(String text) {
    try {
      return new TrackerStateReader().read(JsonValue.parse(text));
    } catch (IllegalArgumentException wrong) {
      throw new IllegalArgumentException("saved state: " + wrong.getMessage(), wrong);
    }
  }

  private void state(TrackerState state) {
    json.writeStartObject();
    json.writeNumberProperty("schema", SCHEMA);
    json.writeStringProperty("cluster", state.cluster());
    state.at().ifPresent(at -> instant("at", at));
    json.writeArrayPropertyStart("subjects");
    state.subjects().forEach((subject, tracked) -> subject(state, subject, tracked));
    json.writeEndArray();
    JsonText.list(json, "maintenance", state.maintenance(), this::maintenance);
    if (!state.faults().isEmpty()) {
      JsonText.list(json, "faults", state.faults(), this::fault);
    }
    if (!state.incidents().isEmpty()) {
      JsonText.list(json, "incidents", state.incidents(), one -> IncidentJson.write(json, one));
    }
    if (!state.undelivered().isEmpty()) {
      JsonText.list(
          json, "undelivered", state.undelivered(), one -> IncidentEventJson.write(json, one));
    }
    json.writeEndObject();
  }

  private void subject(TrackerState state, Subject subject, Tracked tracked) {
    json.writeStartObject();
    json.writeStringProperty("subject", subject.toString());
    standing("now", tracked.standing());
    tracked.before().ifPresent(before -> standing("before", before));
    rating("told", tracked.told());
    tracked.acknowledgement().ifPresent(this::acknowledgement);
    if (!tracked.measured().isEmpty()) {
      JsonText.list(json, "measured", tracked.measured(), this::standing);
    }
    CheckMemory memory = state.checks().get(subject);
    if (memory != null) {
      check(memory);
    }
    json.writeEndObject();
  }

  private void standing(String name, Standing standing) {
    json.writeName(name);
    standing(standing);
  }

  private void standing(Standing standing) {
    json.writeStartObject();
    rating("rating", standing.rating());
    instant("since", standing.since());
    texts("reasons", standing.reasons());
    json.writeEndObject();
  }

  private void acknowledgement(Acknowledgement given) {
    json.writeObjectPropertyStart("acknowledgement");
    json.writeStringProperty("by", given.by());
    json.writeStringProperty("comment", given.comment());
    instant("at", given.at());
    json.writeEndObject();
  }

  private void check(CheckMemory memory) {
    json.writeObjectPropertyStart("check");
    rating("measured", memory.measured());
    evidence(memory.evidence());
    memory
        .known()
        .ifPresent(known -> {
          json.writeObjectPropertyStart("known");
          rating("rating", known.rating());
          evidence(known.evidence());
          instant("at", known.at());
          json.writeStringProperty("rule", known.rule());
          json.writeEndObject();
        });
    json.writeObjectPropertyStart("standing");
    memory.standing().forEach((rating, since) -> instant(rating.word(), since));
    json.writeEndObject();
    texts("changes", memory.changes().at().stream().map(Instant::toString).toList());
    json.writeBooleanProperty("flapping", memory.changes().flapping());
    texts("voters", memory.voters());
    if (!memory.votes().isEmpty()) {
      json.writeObjectPropertyStart("votes");
      memory.votes().forEach(this::rating);
      json.writeEndObject();
    }
    if (!memory.failing().isEmpty()) {
      texts("failing", memory.failing());
    }
    if (!memory.streaks().isEmpty()) {
      json.writeObjectPropertyStart("streaks");
      memory
          .streaks()
          .forEach((rating, times) ->
              texts(rating.word(), times.stream().map(Instant::toString).toList()));
      json.writeEndObject();
    }
    if (!memory.interrupted().isEmpty()) {
      json.writeObjectPropertyStart("interrupted");
      memory.interrupted().forEach((rating, since) -> instant(rating.word(), since));
      json.writeEndObject();
    }
    memory.gapSince().ifPresent(since -> instant("gapSince", since));
    memory.doubtedSince().ifPresent(since -> instant("doubtedSince", since));
    if (!memory.origins().isEmpty()) {
      json.writeArrayPropertyStart("origins");
      memory.origins().forEach(this::origin);
      json.writeEndArray();
    }
    json.writeEndObject();
  }

  private void origin(SampleOrigin origin) {
    json.writeStartObject();
    json.writeStringProperty("query", origin.query());
    json.writeStringProperty("instance", origin.instance());
    if (!origin.failing().isEmpty()) {
      json.writeObjectPropertyStart("failing");
      origin.failing().forEach(this::rating);
      json.writeEndObject();
    }
    origin.missingSince().ifPresent(since -> instant("missingSince", since));
    origin.downAt().ifPresent(at -> instant("downAt", at));
    json.writeEndObject();
  }

  private void maintenance(Maintenance window) {
    json.writeStartObject();
    texts("components", window.components());
    texts("nodes", window.nodes());
    instant("from", window.from());
    instant("to", window.to());
    json.writeStringProperty("comment", window.comment());
    json.writeEndObject();
  }

  private void fault(Fault fault) {
    json.writeStartObject();
    json.writeStringProperty("component", fault.component());
    json.writeStringProperty("check", fault.check());
    rating("rating", fault.rating());
    instant("since", fault.since());
    json.writeBooleanProperty("firstSeen", fault.isFirstSeen());
    texts("instances", fault.instances());
    texts("recentInstances", fault.recentInstances());
    json.writeNumberProperty("maxFailing", fault.maxFailing());
    if (fault.isHarmless()) {
      json.writeBooleanProperty("harmless", true);
    }
    JsonText.list(json, "causes", fault.causes(), this::cause);
    json.writeEndObject();
  }

  private void cause(Fault.Cause cause) {
    json.writeStartObject();
    json.writeStringProperty("component", cause.component());
    json.writeStringProperty("check", cause.check());
    rating("rating", cause.rating());
    instant("since", cause.since());
    json.writeBooleanProperty("guess", cause.isGuess());
    json.writeBooleanProperty("inEffect", cause.wasInEffect());
    cause.ended().ifPresent(ended -> instant("ended", ended));
    json.writeEndObject();
  }

  private void rating(String name, Rating rating) {
    json.writeStringProperty(name, rating.word());
  }

  private void evidence(Evidence evidence) {
    json.writeStringProperty("evidence", evidence.name().toLowerCase(Locale.ROOT));
  }

  private void instant(String name, Instant instant) {
    json.writeStringProperty(name, instant.toString());
  }

  private void texts(String name, Collection<String> texts) {
    JsonText.list(json, name, texts, json::writeString);
  }
}
