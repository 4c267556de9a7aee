package dev.panopticon.samples.statuspage;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.evidence.RecentChange;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.RecordedSamples;
import dev.panopticon.core.sample.SampleText;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.core.watch.Maintenance;
import dev.panopticon.core.watch.Round;
import dev.panopticon.core.watch.StatusTracker;
import dev.panopticon.rules.RuleFiles;
import dev.panopticon.samples.statuspage.archive.Alerting;
import dev.panopticon.samples.statuspage.archive.Archive;
import dev.panopticon.samples.statuspage.summary.Summary;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * A shop whose rounds are saved in simulated time. A round is written as its faults: {@code db} has
 * no primary, {@code disk} is a warning, {@code backup} is critical without harm to users, {@code
 * slow} makes requests slow, {@code blind} fails all queries, and a number is the share of requests
 * that fail.
 */
public final class SimulatedShop implements AutoCloseable {
  public static final String RULES =
      """
      panopticon: 1
      cluster: shop
      title: Shop
      by: []
      parameters:
        errors_allowed: { default: 0.01 }
      components:
        hosts:
          title: Hosts
          checks:
            disk: { title: Free disk, fault: run out of disk, query: disk_free, unit: ratio, healthy: value >= 0.15, else: warning }
        backup:
          title: Backups
          checks:
            last: { title: Last run, fault: have failed, query: backup_ok, healthy: value == 1 }
        db:
          title: Orders DB
          runbook: "First: `patronictl list`, then read the log of the last primary."
          depends-on: { hosts: warn, backup: maybe }
          checks:
            primary: { title: Primary, fault: has no primary, query: db_primaries, healthy: value == 1 }
        web:
          title: Web shop
          depends-on: { db: maybe, backup: soft }
          checks:
            requests:
              title: Failed requests
              fault: fails requests
              query: [web_failed_ratio, old_failed_ratio]
              unit: ratio
              symptom: true
              idle: value < 0
              healthy: value <= errors_allowed
              warning: value <= 0.05
            latency: { title: Response time, fault: is slow, query: web_seconds, unit: seconds, symptom: true, healthy: value < 1 }
      """;

  public final Cluster cluster;
  public final Archive archive;
  public final StatusTracker tracker = StatusTracker.create();
  public Instant now;
  public Alerting alerting = Alerting.NONE;
  public Summary last;
  private Map<String, RecentChange> changes = Map.of();

  /** Writes the rules into a folder, and opens the archive of a page there. */
  public SimulatedShop(Path folder, Instant start, Duration validity) throws IOException {
    now = start;
    cluster = RuleFiles.load(Files.writeString(folder.resolve("shop.yaml"), RULES), Map.of());
    InstantSource time = () -> now;
    archive =
        Archive.open(
            folder.resolve("data-of-the-page"), "shop", validity, time.withZone(ZoneOffset.UTC));
  }

  public static String samples(String faults) {
    List<String> words = List.of(faults.split(" ", -1));
    return "disk_free %s\nbackup_ok %d\ndb_primaries %d\nweb_failed_ratio %s\nweb_seconds %s\n"
        .formatted(
            words.contains("disk") ? "0.1" : "0.6",
            words.contains("backup") ? 0 : 1,
            words.contains("db") ? 0 : 1,
            words.stream().filter(word -> word.matches("-?[0-9.]+")).findFirst().orElse("0"),
            words.contains("slow") ? "3" : "0.1");
  }

  /** Saves a round now, and lets its result stand for a time. */
  public Summary play(String faults, Duration time) {
    Snapshot snapshot =
        faults.contains("blind")
            ? new Snapshot(
                now,
                cluster.queries().stream()
                    .collect(Collectors.toMap(query -> query, query -> Answer.failed("timed out"))))
            : RecordedSamples.of(SampleText.parse(samples(faults)), now).fetch(cluster.queries());
    Round round = tracker.track(cluster, snapshot).orElseThrow();
    ClusterStatus status = round.status().withChanges(changes);
    last =
        new Summary(
            new Round(status, round.state(), round.transitions(), round.remarks()), "Prometheus");
    archive.accept(last, alerting, last.round().state());
    now = now.plus(time);
    return last;
  }

  /** Saves rounds that are separated by commas, a minute apart. */
  public Summary play(String rounds) {
    for (String faults : rounds.split(",", -1)) {
      play(faults.strip(), Duration.ofMinutes(1));
    }
    return last;
  }

  /** Lets the next fault of a component follow a release by 40 seconds. */
  public void release(String id, String from, String to) {
    Instant at = now.minusSeconds(40);
    changes = Map.of(id, new RecentChange(RecentChange.Kind.VERSION, id, at, List.of(), from, to));
  }

  public void maintain(String component, Duration time) {
    tracker.change(
        state -> state.with(Maintenance.ofComponent(component, now, now.plus(time), "")));
  }

  @Override
  public void close() {
    archive.close();
  }
}
