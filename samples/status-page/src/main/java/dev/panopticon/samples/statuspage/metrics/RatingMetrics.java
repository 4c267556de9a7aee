package dev.panopticon.samples.statuspage.metrics;

import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.ComponentStatus;
import dev.panopticon.core.internal.series.RatingSeries;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.rating.Votes;
import dev.panopticon.samples.statuspage.live.LiveCluster;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Collects the ratings and votes of the last status. A rating is a series for each possible value,
 * of which one is 1, and also one series as in exported rules. Removed components and checks have
 * no series. Compact metrics lack the votes and the zeros of checks, which are most of the series.
 */
final class RatingMetrics implements MultiCollector {
  private static final String COMPONENT = "component";
  private static final String CHECK = "check";
  private static final String RATING = "rating";

  private final Supplier<List<LiveCluster>> clusters;
  private final boolean isCompact;

  RatingMetrics(Supplier<List<LiveCluster>> clusters, boolean isCompact) {
    this.isCompact = isCompact;
    this.clusters = clusters;
  }

  @Override
  public MetricSnapshots collect() {
    List<ClusterStatus> all = clusters.get().stream().map(LiveCluster::status).toList();
    GaugeSnapshot.Builder cluster =
        gauge("panopticon_cluster_rating", "1 for the rating of the cluster, 0 for all others");
    GaugeSnapshot.Builder components =
        gauge("panopticon_component_rating", "1 for the rating of a component, 0 for all others");
    GaugeSnapshot.Builder checks =
        gauge("panopticon_check_rating", "1 for the rating of a check, 0 for all others");
    GaugeSnapshot.Builder votes =
        gauge("panopticon_votes", "Votes of the voters of a check; absent if its queries failed");
    for (ClusterStatus now : all) {
      Labels ofCluster = Labels.of("cluster", now.cluster().id());
      ratings(cluster, ofCluster.merge(custom(now.cluster().labels())), now.rating());
      Labels common = all.size() > 1 ? ofCluster : Labels.EMPTY;
      for (ComponentStatus component : now.components()) {
        String id = component.component().id();
        Labels labels = common.add(COMPONENT, id).merge(custom(now.cluster().labelsOf(id)));
        ratings(components, labels, component.rating());
        for (CheckStatus check : component.checks()) {
          Labels both = labels.add(CHECK, check.check().id());
          if (isCompact) {
            point(checks, both.add(RATING, check.rating().word()), 1);
          } else {
            ratings(checks, both, check.rating());
            check.votes().ifPresent(counted -> votes(votes, both, counted));
          }
        }
      }
    }
    MetricSnapshots.Builder metrics = MetricSnapshots.builder();
    Stream.concat(Stream.of(cluster, components, checks, votes), asExported())
        .forEach(gauge -> metrics.metricSnapshot(gauge.build()));
    return metrics.build();
  }

  /** Leaves out verdicts that exported rules recorded, or the page would read its own output. */
  private Stream<GaugeSnapshot.Builder> asExported() {
    List<ClusterStatus> rated =
        clusters.get().stream()
            .filter(live -> live.plan().verdicts().isEmpty())
            .map(LiveCluster::status)
            .toList();
    return Stream.of(RatingSeries.values())
        .filter(series -> !isCompact || series != RatingSeries.VOTES)
        .map(series -> {
          GaugeSnapshot.Builder gauge = gauge(series.metric(), series.help());
          for (ClusterStatus status : rated) {
            series.forEach(status, (labels, value) -> point(gauge, Labels.of(labels), value));
          }
          return gauge;
        });
  }

  private static Labels custom(Map<String, String> labels) {
    return Labels.of(List.copyOf(labels.keySet()), List.copyOf(labels.values()));
  }

  private static GaugeSnapshot.Builder gauge(String name, String help) {
    return GaugeSnapshot.builder().name(name).help(help);
  }

  private static void ratings(GaugeSnapshot.Builder gauge, Labels labels, Rating rating) {
    for (Rating state : Rating.values()) {
      point(gauge, labels.add(RATING, state.word()), state == rating ? 1 : 0);
    }
  }

  private static void votes(GaugeSnapshot.Builder gauge, Labels labels, Votes votes) {
    for (Rating rating : Rating.values()) {
      point(gauge, labels.add("vote", rating.word()), votes.count(rating));
    }
    point(gauge, labels.add("vote", "silent"), votes.silent());
  }

  private static void point(GaugeSnapshot.Builder gauge, Labels labels, double value) {
    gauge.dataPoint(GaugeDataPointSnapshot.builder().labels(labels).value(value).build());
  }
}
