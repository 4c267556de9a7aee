package dev.panopticon.samples.cli.replay;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.internal.promql.ClusterLabels;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.prometheus.internal.alerting.ActiveAlerts;
import dev.panopticon.prometheus.internal.query.ClusterScope;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The alerts of the team's own rules in a period, from the series of Prometheus and Grafana.
 *
 * @param alerts the oldest first
 * @param failure why some or all are missing
 */
record TeamAlerts(List<TeamAlert> alerts, Optional<String> failure) {
  private static final int STEPS_PER_REQUEST = 240;

  private static final List<String> METRICS = List.of("ALERTS", "GRAFANA_ALERTS");

  /** Our own alerts, and those that fire by design. */
  private static final Set<String> IGNORED =
      Set.of(
          ActiveAlerts.ALERT_NAME,
          "StatusPageStopped",
          "StatusPageCannotAlert",
          "StatusPageRefusesRules",
          "Watchdog",
          "DeadMansSwitch",
          "InfoInhibitor");

  /** Reads the period in parts, and stops after the first that is incomplete. */
  static TeamAlerts read(
      SampleSource source, Instant first, Instant last, Duration step, Consumer<Instant> progress) {
    // The range finds the alerts that fired only between two steps.
    String query =
        METRICS.stream()
            .map(metric -> metric + "{alertstate=\"firing\"}")
            .map(firing ->
                "%1$s or max_over_time(%1$s[%2$ss])"
                    .formatted(firing, Math.max(1, step.toSeconds())))
            .collect(
                Collectors.joining(
                    " or ",
                    "max without (alertstate, grafana_alertstate, prometheus_replica) (",
                    ")"));
    Reader reader = new Reader(Query.of(query));
    Instant from = first;
    while (!from.isAfter(last) && reader.failure.isEmpty()) {
      progress.accept(from);
      Instant to = from.plus(step.multipliedBy(STEPS_PER_REQUEST - 1));
      List<Snapshot> part =
          source.history(Set.of(reader.query), from, to.isAfter(last) ? last : to, step).toList();
      if (part.isEmpty()) {
        reader.failure = Optional.of("the server does not answer");
      }
      part.forEach(reader::add);
      from = to.plus(step);
    }
    return new TeamAlerts(
        Stream.concat(reader.ended.stream(), reader.firing.values().stream())
            .sorted(
                Comparator.comparing(TeamAlert::from)
                    .thenComparing(alert -> alert.labels().toString()))
            .toList(),
        reader.failure);
  }

  /** Returns a copy without the alerts that name another cluster of the same store. */
  TeamAlerts within(Cluster cluster) {
    List<TeamAlert> own = new ArrayList<>(alerts);
    ClusterScope.of(cluster.queries())
        .labels()
        .forEach((label, value) -> {
          if (ClusterLabels.NAMES.contains(label)) {
            own.removeIf(alert -> !List.of("", value).contains(alert.labels().value(label)));
          }
        });
    return new TeamAlerts(own, failure);
  }

  /** Joins consecutive samples into periods. */
  private static final class Reader {
    private final Query query;
    private final List<TeamAlert> ended = new ArrayList<>();
    private Map<Labels, TeamAlert> firing = new HashMap<>();
    private Optional<String> failure = Optional.empty();

    Reader(Query query) {
      this.query = query;
    }

    void add(Snapshot snapshot) {
      Answer answer = snapshot.answer(query);
      if (answer instanceof Answer.Failed failed) {
        failure = Optional.of(failed.cause());
      } else if (answer instanceof Answer.Samples found) {
        if (found.isPartial()) {
          failure = Optional.of("the answer is partial");
        }
        advance(found.samples(), snapshot.at());
      }
    }

    private void advance(List<Sample> samples, Instant at) {
      Map<Labels, TeamAlert> now = new HashMap<>();
      for (Sample sample : samples) {
        TeamAlert before = firing.remove(sample.labels());
        TeamAlert alert = new TeamAlert(sample.labels(), before == null ? at : before.from(), at);
        if (!alert.name().isEmpty() && !IGNORED.contains(alert.name())) {
          now.putIfAbsent(sample.labels(), alert);
        }
      }
      ended.addAll(firing.values());
      firing = now;
    }
  }
}
