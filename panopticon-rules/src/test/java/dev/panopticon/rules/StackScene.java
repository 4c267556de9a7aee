package dev.panopticon.rules;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.core.watch.StatusTracker;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A watched site whose faults a test dictates.
 *
 * <p>Components are separated by semicolons, and written like {@code web: stack: a}. Each has one
 * instance on a machine of its own name. Ids that start with {@code db} are stores, and {@code
 * hosts} stands for the machines. Events are written like {@code 60 web errors}: from that second
 * on, the component has {@code errors}, is {@code down} or is {@code fine} again, or its machine is
 * {@code full}. It can also get a {@code restart} or a {@code release}. Ids that start with {@code
 * busy} also have their traffic rated, and can become {@code quiet}.
 */
final class StackScene implements SampleSource {
  private static final Instant START = Instant.parse("2027-01-01T00:00:00Z");
  private static final int INTERVAL_SECONDS = 30;

  private static final String TRAFFIC =
      ", traffic: { means: traffic, query: 'calls{job=\"%s\"}', healthy: value > 0 }";

  private final Cluster cluster;
  private final List<Event> events = new ArrayList<>();

  private record Event(int second, String component, String what) {}

  StackScene(Cluster cluster, String events) {
    this.cluster = cluster;
    for (String event : events.split(", ", -1)) {
      String[] words = event.split(" ", -1);
      this.events.add(new Event(Integer.parseInt(words[0]), words[1], words[2]));
    }
  }

  static Cluster load(Path folder, String components) {
    StringBuilder text = new StringBuilder("voters: 1\ncomponents:\n");
    for (String component : components.split("; *", -1)) {
      String[] parts = component.split(": ", 2);
      text.append(
          parts[0].equals("hosts")
              ? "  hosts: { %s, checks: { disk: { query: full, healthy: value == 0, combine: worst } } }\n"
                  .formatted(parts[1])
              : """
                %1$s: { %2$s, jobs: %1$s,
                  changes: { restart: 'started{job="%1$s"}', version: 'build{job="%1$s"}' },
                  checks: { errors: {
                    query: 'rate(errors{job="%1$s"}[2m])', healthy: value == 0, idle: value < 0, symptom: %3$s }%4$s } }
              """
                  .formatted(
                      parts[0],
                      parts[1],
                      !parts[0].startsWith("db"),
                      parts[0].startsWith("busy") ? TRAFFIC.formatted(parts[0]) : ""));
    }
    return new RuleFolder(folder).cluster(text.toString()).load();
  }

  /** Returns the status of each round, up to a minute after the last event. */
  List<ClusterStatus> rounds() {
    StatusTracker tracker = StatusTracker.create();
    Instant end = START.plusSeconds(events.get(events.size() - 1).second() + 60L);
    return history(cluster.queries(), START, end, Duration.ofSeconds(INTERVAL_SECONDS))
        .map(snapshot -> tracker.track(cluster, snapshot).orElseThrow())
        .map(round -> tracker.lookUpChanges(round, this, () -> false).status())
        .toList();
  }

  ClusterStatus last() {
    List<ClusterStatus> rounds = rounds();
    return rounds.get(rounds.size() - 1);
  }

  @Override
  public Snapshot fetch(Collection<Query> queries) {
    return snapshot(queries, START);
  }

  @Override
  public Stream<Snapshot> history(Set<Query> queries, Instant from, Instant to, Duration step) {
    return Stream.iterate(from, at -> !at.isAfter(to), at -> at.plus(step))
        .map(at -> snapshot(queries, at));
  }

  private Snapshot snapshot(Collection<Query> queries, Instant at) {
    Map<Query, Answer> answers = new HashMap<>();
    for (Query query : queries) {
      answers.put(
          query,
          Answer.of(
              cluster.components().stream()
                  .map(Component::id)
                  .filter(
                      id -> query.text().equals("full") || query.text().contains('"' + id + '"'))
                  .flatMap(id -> sample(query.text().split("[{]", 2)[0], id, at))
                  .toList()));
    }
    return new Snapshot(at, answers);
  }

  private Stream<Sample> sample(String metric, String id, Instant at) {
    Labels labels = Labels.of(metric.equals("up") ? "up" : "metric", "job", id, "instance", id);
    String state = latest(id, at, "errors", "down", "fine").what();
    return Stream.ofNullable(
        switch (metric) {
          case "up" -> Sample.of(labels, state.equals("down") ? 0 : 1);
          case "rate(errors" ->
              state.equals("down") ? null : Sample.of(labels, state.equals("errors") ? 1 : 0);
          case "calls" -> Sample.of(labels, latest(id, at, "quiet").what().equals("quiet") ? 0 : 1);
          case "full" ->
              Sample.of(labels, latest(id, at, "full", "fine").what().equals("full") ? 1 : 0);
          case "started" ->
              Sample.of(
                  labels,
                  (double) START.getEpochSecond() + latest(id, at, "restart", "release").second());
          case "build" ->
              Sample.of(labels.with("version", "v" + latest(id, at, "release").second()), 1);
          default -> null;
        });
  }

  private Event latest(String id, Instant at, String... kinds) {
    return events.stream()
        .filter(one -> one.component().equals(id) && List.of(kinds).contains(one.what()))
        .filter(one -> !START.plusSeconds(one.second()).isAfter(at))
        .reduce(new Event(-9_000, id, "fine"), (first, later) -> later);
  }
}
