package dev.panopticon.rules.json;

import dev.panopticon.core.check.CheckStatus.Evidence;
import dev.panopticon.core.check.Ids;
import dev.panopticon.core.cluster.Fault;
import dev.panopticon.core.incident.Incident;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.watch.Acknowledgement;
import dev.panopticon.core.watch.IncidentEvent;
import dev.panopticon.core.watch.Maintenance;
import dev.panopticon.core.watch.SampleOrigin;
import dev.panopticon.core.watch.Standing;
import dev.panopticon.core.watch.Subject;
import dev.panopticon.core.watch.TrackerState;
import dev.panopticon.core.watch.TrackerState.Changes;
import dev.panopticon.core.watch.TrackerState.CheckMemory;
import dev.panopticon.core.watch.TrackerState.Known;
import dev.panopticon.core.watch.TrackerState.Tracked;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Reads the JSON documents of {@link TrackerStateJson}. */
final class TrackerStateReader {
  private final Map<Subject, Tracked> subjects = new LinkedHashMap<>();
  private final Map<Subject, CheckMemory> checks = new LinkedHashMap<>();
  private final Map<Subject, Fault> faults = new LinkedHashMap<>();

  /** The instant of the last snapshot: nothing that is remembered can be later. */
  private Instant at = Instant.MIN;

  TrackerState read(JsonValue root) {
    root.get("schema")
        .expect(TrackerStateJson.SCHEMA, "other numbers are written by newer versions");
    root.withKeys(
        "schema", "cluster", "at", "subjects", "maintenance", "faults", "incidents", "undelivered");
    String cluster = root.get("cluster").text();
    Optional<Instant> last = root.find("at").map(JsonValue::instant);
    last.ifPresent(instant -> at = instant);
    if (!cluster.isEmpty()) {
      root.get("cluster").make(() -> Ids.check("cluster", cluster));
    }
    root.get("subjects").items().forEach(this::subject);
    List<Maintenance> windows = new ArrayList<>();
    root.get("maintenance").items().forEach(window -> windows.add(maintenance(window)));
    root.find("faults").ifPresent(list -> list.items().forEach(this::fault));
    List<Incident> incidents =
        root.find("incidents").stream()
            .flatMap(list -> list.items().stream())
            .map(IncidentJson::read)
            .toList();
    List<IncidentEvent> undelivered =
        root.find("undelivered").stream()
            .flatMap(list -> list.items().stream())
            .map(IncidentEventJson::read)
            .toList();
    return new TrackerState(
        cluster,
        last,
        subjects,
        checks,
        windows,
        List.copyOf(faults.values()),
        incidents,
        undelivered);
  }

  private void subject(JsonValue json) {
    json.withKeys("subject", "now", "before", "told", "acknowledgement", "measured", "check");
    JsonValue name = json.get("subject");
    Subject subject = name.make(() -> Subject.parse(name.text()));
    Tracked tracked =
        new Tracked(
            standing(json.get("now")),
            json.find("before").map(this::standing),
            json.get("told").rating(),
            json.find("acknowledgement").map(this::acknowledgement),
            json.find("measured").stream()
                .flatMap(all -> all.items().stream())
                .map(this::standing)
                .toList());
    name.make(() -> once(subjects, subject, tracked));
    if (subject.isCheck()) {
      // A status that was rated elsewhere leaves no memory of hold times.
      json.find("check").ifPresent(memory -> checks.put(subject, check(memory)));
    } else {
      json.withKeys("subject", "now", "before", "told", "acknowledgement", "measured");
    }
  }

  private static <T> Subject once(Map<Subject, T> known, Subject subject, T value) {
    if (known.putIfAbsent(subject, value) != null) {
      throw new IllegalArgumentException("the subject is a duplicate");
    }
    return subject;
  }

  private Standing standing(JsonValue json) {
    json.withKeys("rating", "since", "reasons");
    return new Standing(
        json.get("rating").rating(),
        json.get("since").instantUntil(at),
        json.get("reasons").texts());
  }

  private Acknowledgement acknowledgement(JsonValue json) {
    json.withKeys("by", "comment", "at");
    String by = json.get("by").text();
    String comment = json.get("comment").text();
    Instant given = json.get("at").instant(); // it keeps its time when the clock is set back
    return json.make(() -> new Acknowledgement(by, comment, given));
  }

  private CheckMemory check(JsonValue json) {
    json.withKeys(
        "measured",
        "evidence",
        "known",
        "standing",
        "changes",
        "flapping",
        "voters",
        "votes",
        "failing",
        "interrupted",
        "streaks",
        "origins",
        "gapSince",
        "doubtedSince");
    return new CheckMemory(
        json.get("measured").rating(),
        json.get("evidence").word(Evidence.class),
        json.find("known").map(this::known),
        byRating(json.get("standing")),
        new Changes(changes(json.get("changes")), json.get("flapping").isTrue()),
        json.find("voters").map(JsonValue::texts).orElse(List.of()),
        byVoter(json.find("votes")),
        json.find("failing").map(JsonValue::texts).orElse(List.of()),
        json.find("interrupted").map(this::byRating).orElse(Map.of()),
        json.find("streaks").map(this::streaks).orElse(Map.of()),
        json.find("origins").stream()
            .flatMap(all -> all.items().stream())
            .map(TrackerStateReader::origin)
            .toList(),
        json.find("gapSince").map(since -> since.instantUntil(at)),
        json.find("doubtedSince").map(since -> since.instantUntil(at)));
  }

  private static SampleOrigin origin(JsonValue json) {
    json.withKeys("query", "instance", "failing", "missingSince", "downAt");
    return new SampleOrigin(
        json.get("query").text(),
        json.get("instance").text(),
        byVoter(json.find("failing")),
        json.find("missingSince").map(JsonValue::instant),
        json.find("downAt").map(JsonValue::instant));
  }

  private static Map<String, Rating> byVoter(Optional<JsonValue> json) {
    Map<String, Rating> votes = new LinkedHashMap<>();
    json.ifPresent(all -> all.fields().forEach((voter, vote) -> votes.put(voter, vote.rating())));
    return votes;
  }

  private Map<Rating, List<Instant>> streaks(JsonValue json) {
    Map<Rating, List<Instant>> streaks = new EnumMap<>(Rating.class);
    json.withKeys("warning", "critical");
    for (Rating rating : Rating.values()) {
      json.find(rating.word()).ifPresent(times -> streaks.put(rating, changes(times)));
    }
    return streaks;
  }

  private Map<Rating, Instant> byRating(JsonValue json) {
    Map<Rating, Instant> times = new EnumMap<>(Rating.class);
    json.withKeys("healthy", "warning", "unknown", "critical");
    for (Rating rating : Rating.values()) {
      json.find(rating.word()).ifPresent(since -> times.put(rating, since.instantUntil(at)));
    }
    return times;
  }

  private Known known(JsonValue json) {
    json.withKeys("rating", "evidence", "at", "rule");
    return new Known(
        json.get("rating").rating(),
        json.get("evidence").word(Evidence.class),
        json.get("at").instantUntil(at),
        json.find("rule").map(JsonValue::text).orElse(""));
  }

  private List<Instant> changes(JsonValue json) {
    List<Instant> changes = new ArrayList<>();
    Instant latest = at;
    for (int i = json.items().size() - 1; i >= 0; i--) {
      latest = json.items().get(i).instantUntil(latest);
      changes.add(0, latest);
    }
    return changes;
  }

  private void fault(JsonValue json) {
    json.withKeys(
        "component",
        "check",
        "rating",
        "since",
        "firstSeen",
        "instances",
        "recentInstances",
        "maxFailing",
        "harmless",
        "causes");
    Subject subject = failingCheck(json);
    Fault fault =
        new Fault(
            subject.component(),
            subject.check(),
            json.get("rating").rating(),
            json.get("since").instantUntil(at),
            json.get("firstSeen").isTrue(),
            json.get("instances").texts(),
            json.find("recentInstances").map(JsonValue::texts).orElse(List.of()),
            json.get("maxFailing").count(),
            json.find("harmless").map(JsonValue::isTrue).orElse(false),
            json.get("causes").items().stream().map(this::cause).toList());
    json.make(() -> once(faults, subject, fault));
  }

  private Fault.Cause cause(JsonValue json) {
    json.withKeys("component", "check", "rating", "since", "guess", "inEffect", "ended");
    Subject subject = failingCheck(json);
    return new Fault.Cause(
        subject.component(),
        subject.check(),
        json.get("rating").rating(),
        json.get("since").instantUntil(at),
        json.get("guess").isTrue(),
        json.get("inEffect").isTrue(),
        json.find("ended").map(ended -> ended.instantUntil(at)));
  }

  private static Subject failingCheck(JsonValue json) {
    String component = json.get("component").text();
    String check = json.get("check").text();
    return json.make(
        () -> Subject.check(Ids.check("component", component), Ids.check("check", check)));
  }

  private static Maintenance maintenance(JsonValue json) {
    json.withKeys("components", "nodes", "from", "to", "comment");
    Set<String> components = Set.copyOf(json.get("components").texts());
    Set<String> nodes = Set.copyOf(json.get("nodes").texts());
    Instant from = json.get("from").instant();
    Instant to = json.get("to").instant();
    String comment = json.get("comment").text();
    return json.make(() -> new Maintenance(components, nodes, from, to, comment));
  }
}
