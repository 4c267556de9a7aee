package dev.panopticon.samples.statuspage.archive;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.Given;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.core.watch.Round;
import dev.panopticon.core.watch.StatusTracker;
import dev.panopticon.core.watch.Subject;
import dev.panopticon.samples.statuspage.summary.Summary;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;

/** An archive in a temporary folder, with a cluster of one component. */
abstract class ArchiveFixture {
  static final Cluster CLUSTER = Given.cluster(Given.rated("disk"));
  static final Subject DISK = Subject.component("disk");
  static final Instant NOON = Given.NOON;
  static final Duration SPEAKS = Duration.ofSeconds(30);
  static final Clock LATER = Clock.fixed(NOON.plus(Duration.ofDays(100)), ZoneOffset.UTC);

  @TempDir Path folder;
  StatusTracker tracker = StatusTracker.create();

  Archive open() {
    return Archive.open(folder, "test", SPEAKS, LATER);
  }

  static Instant at(long seconds) {
    return NOON.plusSeconds(seconds);
  }

  void take(Archive archive, long seconds, String rating) {
    ClusterStatus measured = Given.evaluate(CLUSTER, "disk: " + rating);
    Snapshot snapshot = new Snapshot(at(seconds), measured.scenario().snapshot().answers());
    Round round = tracker.track(CLUSTER, snapshot).orElseThrow();
    archive.accept(new Summary(round, "the source"));
  }

  static List<String> spans(Archive archive, Subject subject, long from, long to) {
    return archive.ratings().spans(subject, at(from), at(to)).stream()
        .map(span ->
            "%d-%d %s"
                .formatted(
                    Duration.between(NOON, span.from()).toSeconds(),
                    Duration.between(NOON, span.to()).toSeconds(),
                    span.rating()))
        .toList();
  }
}
