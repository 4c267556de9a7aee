package dev.panopticon.core.watch;

import dev.panopticon.core.check.Bands;
import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.Check.ExporterSignal;
import dev.panopticon.core.check.Condition;
import dev.panopticon.core.check.HoldTimes;
import dev.panopticon.core.check.Voters;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.cluster.ComponentStatus;
import dev.panopticon.core.cluster.Impact;
import dev.panopticon.core.rating.Combination;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.Snapshot;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A watched cluster whose votes a test dictates. Every component runs on the hosts n1 and n2.
 *
 * <p>Components are written as {@code app: db hard, cache maybe}. Each has the checks {@code up},
 * {@code disk} and the symptom {@code errors}. The id {@code host} represents machines. An id that
 * starts with {@code store} has a separate exporter, the checks {@code login} and {@code primary},
 * and no symptom.
 */
final class BlameScene {
  static final List<String> HOSTS = List.of("n1", "n2");
  static final Duration INTERVAL = Duration.ofSeconds(15);

  private static final String RENAMED_UP = "alive";
  private static final Map<String, Double> VALUES =
      Map.of("critical", 0.0, "undercount", 1.0, "warning", 2.0, "healthy", 3.0, "idle", 4.0);

  private final Map<String, String> votes = new HashMap<>();
  private final Cluster cluster;
  private TrackerState state = TrackerState.empty();
  private Instant now = Given.NOON;

  BlameScene(Cluster cluster) {
    this.cluster = cluster;
  }

  /**
   * Parses components that are separated by semicolons. Hold times in seconds may follow: {@code db
   * for 60 recover-for 30}.
   */
  static Cluster cluster(String text) {
    return cluster(text, "up");
  }

  private static Cluster cluster(String text, String up) {
    return Cluster.of(
        "test", Stream.of(text.split("; ", -1)).map(each -> component(each, up)).toList());
  }

  /**
   * Like {@link #cluster(String)}, but {@code up} has another id, which must change nothing. Votes
   * still call it {@code up}.
   */
  static Cluster withRenamedUp(String text) {
    return cluster(text, RENAMED_UP);
  }

  private static Component component(String text, String up) {
    String[] parts = text.split(": ", -1);
    String[] head = parts[0].split(" for | recover-for ", -1);
    String id = head[0];
    HoldTimes times =
        Given.times(
            head.length > 1 ? Integer.parseInt(head[1]) : 0,
            head.length > 2 ? Integer.parseInt(head[2]) : 0,
            0,
            0);
    String scrapes = "up{job=\"%s\"}".formatted(id);
    Component.Builder component = Component.builder(id);
    if (id.startsWith("store")) {
      component
          .check(checkOf(up, scrapes, times).exporter(ExporterSignal.SCRAPE).build())
          .check(check(id, "login", times).exporter(ExporterSignal.CONNECTION).build())
          .check(check(id, "primary", times).undercount(Condition.equalTo(1)).build());
    } else {
      String errors = "rate(%s_errors[5m])".formatted(id);
      component
          .check(checkOf(up, scrapes, times).build())
          .check(checkOf("errors", errors, times).symptom().idle(Condition.equalTo(4)).build());
    }
    component.check(check(id, "disk", times).build());
    if (id.equals("host")) {
      component.machines();
    }
    for (String edge : parts.length > 1 ? parts[1].split(", ", -1) : new String[0]) {
      component.dependsOn(edge.split(" ", -1)[0], impact(edge.split(" ", -1)[1]));
    }
    return component.build();
  }

  private static Impact impact(String word) {
    return Stream.of(Impact.hard(), Impact.warn(), Impact.soft(), Impact.maybe(), Impact.none())
        .filter(impact -> impact.word().equals(word))
        .findFirst()
        .orElseThrow();
  }

  private static Check.Builder check(String component, String id, HoldTimes times) {
    return checkOf(id, component + "_" + id, times);
  }

  private static Check.Builder checkOf(String id, String query, HoldTimes times) {
    Bands bands = Bands.healthy(Condition.equalTo(3)).withWarning(Condition.equalTo(2));
    return Check.builder(id, query, Voters.hosts(HOSTS.size()).withSilence(Rating.CRITICAL), bands)
        .combine(Combination.worst())
        .holdTimes(times);
  }

  /**
   * Changes votes: {@code db/up critical} on all hosts, {@code db/up@n1 silent} on one. The vote
   * {@code failed} makes the query fail, and {@code source failed} all queries. With {@code wrong},
   * the query is rejected.
   */
  BlameScene set(String changes) {
    for (String change : changes.isEmpty() ? new String[0] : changes.split(", ", -1)) {
      String[] words = change.split(" ", -1);
      if (words[0].contains("@") || words[0].equals("source")) {
        votes.put(words[0], words[1]);
      } else {
        HOSTS.forEach(host -> votes.put(words[0] + "@" + host, words[1]));
      }
    }
    return this;
  }

  Snapshot snapshot() {
    Map<Query, Answer> answers = new HashMap<>();
    for (Component component : cluster.components()) {
      for (Check check : component.checks()) {
        String id = check.id().equals(RENAMED_UP) ? "up" : check.id();
        answers.put(check.queries().get(0), answer(component.id() + "/" + id));
      }
    }
    return new Snapshot(now, answers);
  }

  private Answer answer(String check) {
    List<Sample> samples = new ArrayList<>();
    for (String host : HOSTS) {
      String vote = votes.getOrDefault(check + "@" + host, "healthy");
      if (vote.equals("failed") || "failed".equals(votes.get("source"))) {
        return Answer.failed("timed out");
      }
      if (vote.equals("wrong")) {
        return Answer.wrongQuery("parse error");
      }
      if (!vote.equals("silent")) {
        String job = check.substring(0, check.indexOf('/'));
        Labels labels =
            Labels.of(check.endsWith("/up") ? "up" : "m", "job", job, "instance", host + ":80");
        samples.add(Sample.of(labels, VALUES.get(vote)));
      }
    }
    return Answer.of(samples.toArray(Sample[]::new));
  }

  ClusterStatus evaluate() {
    return cluster.evaluate(snapshot());
  }

  /** Tracks one snapshot, and then lets the given time pass. */
  ClusterStatus step(Duration next) {
    Round round = state.step(cluster, snapshot()).orElseThrow();
    state = round.state();
    now = now.plus(next);
    return round.status();
  }

  /**
   * Plays steps that are separated by {@code >}, each a number of seconds and the changes with
   * which they begin. Returns every change of the root causes, with its time in seconds.
   */
  String play(String steps) {
    List<String> changes = new ArrayList<>();
    String last = "";
    for (String step : steps.split(" > ", -1)) {
      String[] parts = step.split(" ", 2);
      set(parts.length > 1 ? parts[1] : "");
      for (int i = 0; i < Integer.parseInt(parts[0]) / INTERVAL.toSeconds(); i++) {
        ClusterStatus status = step(INTERVAL);
        if (!causes(status).equals(last)) {
          last = causes(status);
          changes.add(
              Duration.between(Given.NOON, status.at()).toSeconds()
                  + " "
                  + (last.isEmpty() ? "none" : last));
        }
      }
    }
    return String.join(" > ", changes);
  }

  static String causes(ClusterStatus status) {
    return status.rootCauses().stream()
        .map(cause ->
            cause.id()
                + " "
                + cause.rating().word()
                + (status.component(cause.id()).filter(ComponentStatus::isRecovering).isPresent()
                    ? " recovering"
                    : ""))
        .collect(Collectors.joining(", "));
  }
}
