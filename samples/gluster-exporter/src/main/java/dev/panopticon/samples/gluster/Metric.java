package dev.panopticon.samples.gluster;

import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** The gauges of the exporter, named as {@code rules/glusterfs.yaml} queries them. */
enum Metric {
  UP("1 if the local glusterd answers"),
  PEERS_CONNECTED("Other peers that are connected and members of the pool"),
  PEER_CONNECTED("1 if the peer is connected and a member of the pool"),
  VOLUME_STATUS("0 created, 1 started, 2 stopped"),
  BRICK_UP("1 if the brick is online"),
  BRICK_AVAILABLE(
      "Peers with bricks, minus the offline bricks of the worst subvolume; 0 if it accepts no"
          + " writes"),
  HEAL_INFO_FILES_COUNT("Entries to heal, summed over the bricks that answer"),
  MOUNT_SUCCESSFUL("1 if the volume is mounted at this path and responds"),
  VOLUME_WRITEABLE("1 if a file could be written, synced and deleted"),
  EXPORTER_PROBE_SUCCESS("1 if the last run of the probe had no error"),
  EXPORTER_PROBE_START_TIMESTAMP_SECONDS("Start of the run whose results are served");

  private final String help;

  /** The value of one series. */
  record Reading(Metric metric, Labels labels, double value) {}

  Metric(String help) {
    this.help = help;
  }

  /** Returns a reading, with labels as pairs of name and value. */
  Reading of(double value, String... labels) {
    return new Reading(this, Labels.of(labels), value);
  }

  Reading of(boolean holds, String... labels) {
    return of(holds ? 1 : 0, labels);
  }

  /** Returns this gauge with its readings. Of several for one series, the first number counts. */
  GaugeSnapshot snapshot(List<Reading> readings) {
    GaugeSnapshot.Builder gauge =
        GaugeSnapshot.builder().name("gluster_" + name().toLowerCase(Locale.ROOT)).help(help);
    Map<Labels, Double> series = new HashMap<>();
    for (Reading reading : readings) {
      if (reading.metric() == this) {
        series.merge(
            reading.labels(), reading.value(), (first, next) -> first.isNaN() ? next : first);
      }
    }
    series.forEach((labels, value) ->
        gauge.dataPoint(GaugeDataPointSnapshot.builder().labels(labels).value(value).build()));
    return gauge.build();
  }
}
