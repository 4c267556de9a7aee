package dev.panopticon.samples.statuspage.archive;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.Given;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.core.watch.AcknowledgedFaults;
import dev.panopticon.core.watch.Round;
import dev.panopticon.core.watch.StatusTracker;
import dev.panopticon.core.watch.TrackerState;
import dev.panopticon.samples.statuspage.archive.AcknowledgementRepository.Acknowledgement;
import dev.panopticon.samples.statuspage.archive.MaintenanceRepository.Period;
import dev.panopticon.samples.statuspage.archive.MaintenanceRepository.Window;
import dev.panopticon.samples.statuspage.summary.Summary;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;

/** An archive that gets a round every ten seconds of a simulated clock, and can be restarted. */
final class RecordingArchive extends Clock implements AutoCloseable {
  Cluster rules = Given.cluster(Given.rated("disk"), Given.rated("load"));
  Instant now = Given.NOON;

  /** The rules whose ids name the metrics, if those are not the present ones. */
  Optional<Cluster> sampled = Optional.empty();

  /** How far the samples are ahead of the clock. */
  Duration ahead = Duration.ZERO;

  Archive archive;
  private final Path folder;
  private StatusTracker tracker;
  private Round last;

  RecordingArchive(Path folder) {
    this.folder = folder;
    open();
  }

  void open() {
    archive = Archive.open(folder, "test", Duration.ofSeconds(30), this);
    tracker = StatusTracker.of(archive.remembered());
  }

  void restart() {
    close();
    open();
  }

  /** Rates, reviews and saves one round for each text, such as {@code disk: critical}. */
  void take(String... rounds) {
    for (String ratings : rounds) {
      skip(ratings);
      archive.acknowledgements().review(last, now);
      archive.accept(new Summary(last, "the source"));
    }
  }

  /** Rates rounds that never reach the archive, as when it is too slow for them. */
  void skip(String... rounds) {
    for (String ratings : rounds) {
      now = now.plusSeconds(10);
      Instant at = now.plus(ahead);
      if (tracker.state().at().filter(at::isBefore).isPresent()) {
        tracker.change(state -> state.rewound(at.minusMillis(1))); // as a watch does
      }
      Snapshot samples = Given.evaluate(sampled.orElse(rules), ratings).scenario().snapshot();
      last = tracker.track(rules, new Snapshot(at, samples.answers())).orElseThrow();
    }
  }

  Acknowledgement acknowledge(String component) {
    List<String> ids = List.of(component);
    return archive
        .acknowledgements()
        .add(
            new Acknowledgement(0, ids, "ann", "", now, Optional.of(now.plusSeconds(3600)), false),
            AcknowledgedFaults.of(last, ids, last.status().at()),
            "ann");
  }

  /** Returns the incidents that alerts and acknowledgements read in the last round. */
  TrackerState tracked() {
    return last.state();
  }

  Window maintain(String component) {
    Period hour = new Period(now, now.plusSeconds(3600));
    return archive
        .maintenance()
        .add(new Window(0, Optional.of(component), Optional.empty(), hour, "ann", ""), "ann");
  }

  List<IncidentRepository.Incident> incidents() {
    return archive.incidents().since(Instant.EPOCH);
  }

  @Override
  public Instant instant() {
    return now;
  }

  @Override
  public ZoneId getZone() {
    return ZoneOffset.UTC;
  }

  @Override
  public Clock withZone(ZoneId zone) {
    return this;
  }

  @Override
  public void close() {
    archive.close();
  }
}
