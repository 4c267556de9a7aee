package dev.panopticon.samples.cli.replay;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.watch.Round;
import dev.panopticon.core.watch.Timeline;
import dev.panopticon.prometheus.internal.alerting.NotificationCount;
import dev.panopticon.samples.cli.past.PastWatch;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/**
 * What a replay has found for one cluster.
 *
 * @param components all that existed at some time, by their ids
 * @param latest the status at the last step
 */
record ReplayedCluster(
    Cluster rules,
    Timeline timeline,
    List<NotificationCount.Row> pager,
    List<ReplayedIncident> incidents,
    Map<String, Component> components,
    ObservedTime observed,
    ClusterStatus latest) {

  static ReplayedCluster of(Cluster rules, PastWatch watch, PastWatch.Period period) {
    NotificationCount pager = new NotificationCount();
    List<ReplayedIncident> incidents = new ArrayList<>();
    Map<String, Component> components = new LinkedHashMap<>();
    ObservedTime observed = new ObservedTime();
    AtomicReference<ClusterStatus> latest = new AtomicReference<>();
    Consumer<Round> rest =
        round -> {
          round.status().cluster().components().forEach(one -> components.put(one.id(), one));
          latest.set(round.status());
        };
    Timeline timeline =
        watch.replay(
            rules,
            period,
            pager.andThen(ReplayedIncident.collectInto(incidents)).andThen(observed).andThen(rest));
    return new ReplayedCluster(
        rules,
        timeline,
        pager.rows(),
        incidents,
        components,
        observed,
        Objects.requireNonNull(latest.get()));
  }

  Comparison comparedWith(TeamAlerts alerts) {
    return Comparison.of(incidents, alerts.within(rules), components.values(), observed);
  }
}
