package dev.panopticon.samples.statuspage.pager;

import dev.panopticon.samples.statuspage.pager.Routing.Group;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A slow and obvious Alertmanager, which {@link AlertmanagerModelIT} compares with a real one.
 *
 * <p>It never repeats a notification: an outage must not have to wait for {@code repeat_interval}.
 */
final class AlertmanagerModel {
  private final Routing routing;
  private final Duration groupWait;
  private final Duration groupInterval;
  private final InstantSource clock;
  private final String config;

  /** The alerts, by their labels. */
  private final Map<Map<String, String>, Alert> alerts = new LinkedHashMap<>();

  private final Map<Group, Instant> nextFlush = new LinkedHashMap<>();
  private final Set<Group> unflushed = new HashSet<>();
  private final Map<Group, Notification> lastSent = new HashMap<>();
  private final Map<String, Silence> silences = new LinkedHashMap<>();
  private int createdSilences;
  private Instant startedAt = Instant.EPOCH;

  /** The HTTP status and the body of a response. */
  record Response(int status, String body) {}

  private record Alert(JsonNode json, Instant end) {}

  private record Silence(ObjectNode json, List<LabelMatcher> matchers, Instant from, Instant to) {
    String state(Instant now) {
      if (!now.isBefore(to)) {
        return "expired";
      }
      return now.isBefore(from) ? "pending" : "active";
    }
  }

  /** Creates one that uses the same interval for {@code group_wait} and {@code group_interval}. */
  AlertmanagerModel(Routing routing, Duration groupInterval, InstantSource clock) {
    this(routing, groupInterval, groupInterval, clock);
  }

  AlertmanagerModel(
      Routing routing, Duration groupWait, Duration groupInterval, InstantSource clock) {
    this.groupWait = groupWait;
    this.routing = routing;
    this.groupInterval = groupInterval;
    this.clock = clock;
    config = routing.shown(groupInterval);
  }

  /** Answers a request whose path is relative to {@code /api/v2/}. */
  Response answer(String method, String path, byte[] body) {
    String resource = path.split("[/?]", 2)[0];
    return switch (method + " " + resource) {
      case "POST alerts" -> receive(JsonMapper.shared().readTree(body));
      case "GET status" -> status();
      case "GET alerts" -> listAlerts();
      case "POST silences" -> silence((ObjectNode) JsonMapper.shared().readTree(body));
      case "GET silences" -> listSilences();
      case "DELETE silence" -> expire(path.substring("silence/".length()));
      default -> throw new AssertionError("the model does not know " + method + " " + path);
    };
  }

  private Response status() {
    ObjectNode status = JsonMapper.shared().createObjectNode().put("uptime", startedAt.toString());
    status.putObject("config").put("original", config);
    return new Response(200, status.toString());
  }

  private Response receive(JsonNode posted) {
    for (JsonNode alert : posted) {
      Instant end = time(alert, "endsAt");
      if (end.isBefore(time(alert, "startsAt"))) {
        return new Response(400, "start time must be before end time");
      }
      Map<String, String> labels = labels(alert.path("labels"));
      Alert old = alerts.get(labels);
      // An update can resolve an alert, but cannot make a firing one expire earlier.
      boolean keepsEnd = old != null && end.isAfter(clock.instant()) && old.end().isAfter(end);
      alerts.put(labels, new Alert(alert, keepsEnd ? old.end() : end));
      // A new group stops waiting for an alert that is as old as group_wait.
      boolean isOld = !time(alert, "startsAt").plus(groupWait).isAfter(clock.instant());
      Group group = routing.group(labels);
      if (nextFlush.putIfAbsent(group, clock.instant().plus(groupWait)) == null) {
        unflushed.add(group);
      }
      if (isOld && unflushed.contains(group)) {
        nextFlush.put(group, clock.instant());
      }
    }
    return new Response(200, "");
  }

  private Response listAlerts() {
    ArrayNode list = JsonMapper.shared().createArrayNode();
    for (Map<String, String> alert : firing()) {
      ObjectNode json = (ObjectNode) alerts.get(alert).json();
      silencing(alert).forEach(json.putObject("status").putArray("silencedBy")::add);
      list.add(json);
    }
    return new Response(200, list.toString());
  }

  private Response silence(ObjectNode json) {
    if (!time(json, "endsAt").isAfter(clock.instant())) {
      return new Response(400, "end time can't be in the past");
    }
    silences.remove(json.path("id").asString("")); // a renewal leaves no expired silence
    List<LabelMatcher> matchers = new ArrayList<>();
    for (JsonNode one : json.path("matchers")) {
      matchers.add(
          LabelMatcher.of(
              one.path("name").asString(),
              one.path("value").asString(),
              one.path("isRegex").asBoolean(),
              one.path("isEqual").asBoolean(true)));
    }
    String id = "silence-" + ++createdSilences;
    Instant from = time(json, "startsAt");
    Instant start = from.isBefore(clock.instant()) ? clock.instant() : from;
    json.put("id", id).put("startsAt", start.toString());
    silences.put(id, new Silence(json, matchers, start, time(json, "endsAt")));
    return new Response(200, "{\"silenceID\":\"" + id + "\"}");
  }

  private Response listSilences() {
    ArrayNode list = JsonMapper.shared().createArrayNode();
    for (Silence silence : silences.values()) {
      silence.json().putObject("status").put("state", silence.state(clock.instant()));
      list.add(silence.json().put("endsAt", silence.to().toString()));
    }
    return new Response(200, list.toString());
  }

  private Response expire(String id) {
    Silence old = silences.get(id);
    if (old == null) {
      return new Response(404, "");
    }
    silences.put(id, new Silence(old.json(), old.matchers(), old.from(), clock.instant()));
    return new Response(200, "");
  }

  /** Loses all alerts, as any restart does. A crash also loses what was not saved to disk. */
  void restart(boolean isCrash) {
    startedAt = clock.instant();
    alerts.clear();
    nextFlush.clear();
    if (isCrash) {
      lastSent.clear();
      silences.clear();
    }
  }

  /** Returns the labels of the firing alerts, whether or not they are muted. */
  List<Map<String, String>> firing() {
    return alerts.keySet().stream().filter(this::isFiring).toList();
  }

  /** Returns an annotation of a firing alert. */
  String annotation(Map<String, String> alert, String name) {
    return alerts.get(alert).json().path("annotations").path(name).asString("");
  }

  private boolean isFiring(Map<String, String> alert) {
    return alerts.get(alert).end().isAfter(clock.instant());
  }

  /** Returns whether a silence or an inhibit rule mutes an alert. */
  boolean isMuted(Map<String, String> alert) {
    return !silencing(alert).isEmpty()
        || firing().stream().anyMatch(source -> routing.inhibits(source, alert));
  }

  private List<String> silencing(Map<String, String> alert) {
    return silences.keySet().stream()
        .filter(id -> silences.get(id).state(clock.instant()).equals("active"))
        .filter(id -> LabelMatcher.allMatch(silences.get(id).matchers(), alert))
        .toList();
  }

  /** Returns the notifications of the groups whose interval has passed. */
  List<Notification> flush() {
    List<Notification> sent = new ArrayList<>();
    for (Group group : List.copyOf(nextFlush.keySet())) {
      if (!nextFlush.get(group).isAfter(clock.instant())) {
        Notification next = collect(group);
        if (isNews(next)) {
          lastSent.put(group, next);
          sent.add(next);
        }
      }
    }
    return sent;
  }

  /** Returns the group's alerts that are not muted, and forgets the resolved ones. */
  private Notification collect(Group group) {
    Set<Map<String, String>> firing = new HashSet<>();
    Set<Map<String, String>> resolved = new HashSet<>();
    nextFlush.remove(group);
    unflushed.remove(group);
    for (Map<String, String> alert : List.copyOf(alerts.keySet())) {
      if (routing.group(alert).equals(group)) {
        if (!isMuted(alert)) {
          (isFiring(alert) ? firing : resolved).add(alert);
        }
        if (isFiring(alert)) {
          nextFlush.put(group, clock.instant().plus(groupInterval));
        } else {
          alerts.remove(alert);
        }
      }
    }
    return new Notification(group, firing, resolved);
  }

  private boolean isNews(Notification next) {
    Notification last = lastSent.get(next.group());
    if (last == null) {
      return !next.firing().isEmpty();
    }
    if (next.firing().isEmpty()) {
      return !next.resolved().isEmpty() && !last.firing().isEmpty();
    }
    return !last.firing().containsAll(next.firing())
        || !last.resolved().containsAll(next.resolved());
  }

  /** Returns the labels in a JSON object, without the empty ones. */
  static Map<String, String> labels(JsonNode json) {
    Map<String, String> labels = new HashMap<>();
    json.forEachEntry((name, value) -> labels.put(name, value.asString()));
    labels.values().removeIf(String::isEmpty);
    return Map.copyOf(labels);
  }

  private static Instant time(JsonNode json, String name) {
    return Instant.parse(json.path(name).asString());
  }
}
