package dev.panopticon.samples.cli.status;

import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.prometheus.PrometheusSource;
import dev.panopticon.samples.options.CommandException;
import dev.panopticon.samples.options.SampleFeed;
import java.time.Duration;

/** Whether a single evaluation asks Prometheus when its faults started. */
enum FaultStarts {
  /** They are not looked up. */
  IGNORED,
  /** They are shown, and help to find the root causes. */
  SHOWN,
  /** In addition, a fault that is younger than its hold time does not count. */
  HELD;

  /** Rejects {@code --hold} for a source that has no history. */
  void requireHistory(SampleSource source) {
    if (this == HELD && !(source instanceof PrometheusSource)) {
      throw CommandException.usage(
          "--hold needs Prometheus, as recorded samples and exporters have no history",
          "Use --prometheus URL, or 'panopticon watch', which applies hold times itself.");
    }
  }

  /**
   * Returns the status with the starts and the reasons of its faults, if they can be looked up in
   * time.
   *
   * @param spent the part of the source's deadline that is used up
   */
  ClusterStatus add(ClusterStatus status, SampleFeed feed, Duration spent) {
    if (this == IGNORED) {
      return status;
    }
    if (!(feed.source() instanceof PrometheusSource prometheus)) {
      return status.withReasons(feed.source());
    }
    Duration left = feed.deadline().minus(spent);
    if (left.toMillis() < 1) {
      return status;
    }
    PrometheusSource limited = prometheus.withDeadline(left);
    return this == HELD ? limited.lookBackAndHold(status) : limited.lookBack(status);
  }
}
