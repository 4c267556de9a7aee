package dev.panopticon.rules.json;

import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.check.VoterStatus;
import dev.panopticon.core.cluster.Cause;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.ComponentStatus;
import dev.panopticon.core.cluster.RootCause;
import dev.panopticon.core.rating.Votes;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import tools.jackson.core.JsonGenerator;

/**
 * Writes the status of a cluster as JSON. Later versions may add keys, but will not remove or
 * change existing ones.
 *
 * <p>Each instance that a check rates is listed as a <em>voter</em>. The {@code value} of a voter
 * is a JSON number, or the string {@code +Inf} or {@code -Inf}. It is omitted if the voter has no
 * value. Label values are escaped only for JSON, so a consumer must escape them again before it
 * shows them in HTML or a terminal.
 *
 * <p>If there are root causes, the list {@code causes} has them as people see them: lost nodes and
 * the components that they explain are one entry, whose {@code kind} is {@code nodes}. A cause that
 * explains other faults says {@linkplain Cause#why() why} in the list {@code why}. The key {@code
 * unmeasured} is present if {@linkplain ClusterStatus#unmeasured() something was not measured}.
 *
 * <p>The cluster and each component have the key {@code service}, which says how well they serve
 * their users: {@code working}, {@code degraded}, {@code failing} or {@code not-measured}.
 *
 * <p>The cluster and each component also have the key {@code labels} if the rules define labels for
 * them. The labels of a component include those that it inherits from the cluster.
 *
 * <p>The following keys are present only where they apply. In a {@linkplain ComponentStatus
 * component}:
 *
 * <ul>
 *   <li>{@code causeRating}: the component is a {@linkplain RootCause root cause}, and this is the
 *       rating of the fault that makes it one
 *   <li>{@code since}: the time at which the worst fault of the component started
 *   <li>{@code firstSeen}: that fault was already present when tracking began, so it may be older
 *   <li>{@code recovering}: the component is a root cause whose fault has ended, while the faults
 *       that it caused elsewhere have not
 *   <li>{@code explainedBy}: the ids of the root causes that explain the failing checks of the
 *       component
 *   <li>{@code guess}: the causes in {@code explainedBy} are only probable
 * </ul>
 *
 * <p>In a check:
 *
 * <ul>
 *   <li>{@code symptom}: the check measures what users get, such as failed requests
 *   <li>{@code blind}: the exporter has failed, so the state of the system is unknown
 * </ul>
 *
 * <p>In a voter, {@code idle} means that there is nothing to measure, for example no traffic.
 */
public final class StatusJson {
  private static final int SCHEMA = 1;

  private final JsonGenerator json;
  private final Map<String, RootCause> causes = new HashMap<>();

  private StatusJson(JsonGenerator json) {
    this.json = json;
  }

  /** Returns the status as an indented JSON document with a trailing newline. */
  public static String print(ClusterStatus status) {
    return JsonText.print(json -> new StatusJson(json).cluster(status));
  }

  /** Returns a cause as the status lists it, in a document of its own. */
  public static String printCause(Cause cause) {
    return JsonText.print(json -> new StatusJson(json).cause(cause));
  }

  private void cluster(ClusterStatus status) {
    json.writeStartObject();
    json.writeNumberProperty("schema", SCHEMA);
    json.writeStringProperty("cluster", status.cluster().id());
    labels(status.cluster().labels());
    json.writeStringProperty("rating", status.rating().word());
    json.writeStringProperty("service", status.service().word());
    json.writeStringProperty("at", status.at().toString());
    String unmeasured = status.unmeasured();
    if (!unmeasured.isEmpty()) {
      json.writeStringProperty("unmeasured", unmeasured);
    }
    texts("rootCauses", status.rootCauses().stream().map(RootCause::id).toList());
    if (!status.rootCauses().isEmpty()) {
      JsonText.list(json, "causes", status.causes(), this::cause);
    }
    texts("remarks", status.remarks());
    json.writeArrayPropertyStart("components");
    status.rootCauses().forEach(cause -> causes.put(cause.id(), cause));
    status
        .components()
        .forEach(one -> component(one, status.cluster().labelsOf(one.component().id())));
    json.writeEndArray();
    json.writeEndObject();
  }

  private void cause(Cause cause) {
    json.writeStartObject();
    json.writeStringProperty("id", cause.id());
    json.writeStringProperty("kind", cause.kind());
    json.writeStringProperty("rating", cause.rating().word());
    cause.since().ifPresent(since -> json.writeStringProperty("since", since.toString()));
    texts("nodes", cause.nodes());
    texts("components", cause.components());
    texts("affected", cause.affected());
    json.writeStringProperty("sentence", cause.sentence());
    if (!cause.reason().isEmpty()) {
      json.writeStringProperty("reason", cause.reason());
    }
    if (!cause.change().isEmpty()) {
      json.writeStringProperty("change", cause.change());
    }
    json.writeStringProperty("firstStep", cause.firstStep());
    List<String> why = cause.why();
    if (!why.isEmpty()) {
      texts("why", why);
    }
    json.writeEndObject();
  }

  private void component(ComponentStatus status, Map<String, String> labels) {
    json.writeStartObject();
    json.writeStringProperty("id", status.component().id());
    labels(labels);
    json.writeStringProperty("rating", status.rating().word());
    json.writeStringProperty("own", status.own().word());
    json.writeStringProperty("role", status.role().word());
    json.writeStringProperty("service", status.service().word());
    blame(status);
    texts("because", status.because());
    JsonText.list(json, "checks", status.checks(), check -> check(status, check));
    json.writeEndObject();
  }

  private void blame(ComponentStatus status) {
    RootCause cause = causes.get(status.component().id());
    if (cause != null) {
      json.writeStringProperty("causeRating", cause.rating().word());
    }
    status.since().ifPresent(since -> json.writeStringProperty("since", since.toString()));
    flag("firstSeen", status.isFirstSeen());
    flag("recovering", status.isRecovering());
    List<String> explainedBy = status.explainedBy();
    if (!explainedBy.isEmpty()) {
      texts("explainedBy", explainedBy);
    }
    status.link().ifPresent(link -> json.writeStringProperty("link", link.word()));
    flag("guess", status.isExplainedByGuess());
  }

  private void check(ComponentStatus component, CheckStatus status) {
    json.writeStartObject();
    json.writeStringProperty("id", status.check().id());
    json.writeStringProperty("rating", status.rating().word());
    flag("symptom", status.check().isSymptom());
    flag("blind", status.measured().isBlind());
    status.votes().ifPresent(this::votes);
    component.fault(status).ifPresent(fault -> json.writeStringProperty("fault", fault));
    json.writeStringProperty("reason", status.reason());
    status.check().unit().ifPresent(unit -> json.writeStringProperty("unit", unit.name()));
    texts("remarks", status.remarks());
    if (!status.maintenance().isEmpty()) {
      texts("maintenance", status.maintenance());
    }
    JsonText.list(json, "voters", status.voters(), this::voter);
    json.writeEndObject();
  }

  private void votes(Votes votes) {
    json.writeObjectPropertyStart("votes");
    json.writeNumberProperty("healthy", votes.healthy());
    json.writeNumberProperty("warning", votes.warning());
    json.writeNumberProperty("unknown", votes.unknown());
    json.writeNumberProperty("critical", votes.critical());
    json.writeNumberProperty("silent", votes.silent());
    json.writeNumberProperty("expected", votes.expected());
    json.writeEndObject();
  }

  private void voter(VoterStatus status) {
    json.writeStartObject();
    json.writeStringProperty("voter", status.voter());
    json.writeStringProperty("rating", status.rating().word());
    flag("idle", status.isIdle());
    value(status.value());
    labels(status.labels());
    json.writeStringProperty("reason", status.reason());
    json.writeEndObject();
  }

  /** Writes labels, if there are any. */
  private void labels(Map<String, String> labels) {
    if (!labels.isEmpty()) {
      json.writeObjectPropertyStart("labels");
      labels.forEach(json::writeStringProperty);
      json.writeEndObject();
    }
  }

  private void value(OptionalDouble value) {
    if (value.isEmpty()) {
      return;
    }
    double number = value.getAsDouble();
    if (Double.isInfinite(number)) {
      json.writeStringProperty("value", number > 0 ? "+Inf" : "-Inf");
    } else if (number == Math.rint(number) && Math.abs(number) < 1L << 53) {
      json.writeNumberProperty("value", (long) number);
    } else {
      json.writeNumberProperty("value", number);
    }
  }

  /** Writes a flag if it is set. */
  private void flag(String name, boolean isSet) {
    if (isSet) {
      json.writeBooleanProperty(name, true);
    }
  }

  private void texts(String name, List<String> texts) {
    JsonText.list(json, name, texts, json::writeString);
  }
}
