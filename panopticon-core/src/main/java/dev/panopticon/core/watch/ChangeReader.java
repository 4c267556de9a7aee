package dev.panopticon.core.watch;

import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.evidence.RecentChange;
import dev.panopticon.core.evidence.RecentChange.Kind;
import dev.panopticon.core.internal.machine.MachineNames;
import dev.panopticon.core.internal.text.Conventions;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.Snapshot;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Reads the changes of one component from consecutive snapshots. */
final class ChangeReader {

  /** A process loads its configuration within this time of its start. That is no reload. */
  private static final Duration STARTUP = Duration.ofMinutes(1);

  private static final String REPLICA_SETS = "kube_replicaset_spec_replicas";

  private final String component;
  private final String hostLabel;
  private final List<RecentChange> found = new ArrayList<>();

  private ChangeReader(String component, String hostLabel) {
    this.component = component;
    this.hostLabel = hostLabel;
  }

  /**
   * Returns the changes that the snapshots show, which must be in the order of time.
   *
   * @param namespaces those that count; empty for all
   */
  static List<RecentChange> read(
      Component component, String hostLabel, Set<String> namespaces, List<Snapshot> past) {
    ChangeReader reader = new ChangeReader(component.id(), hostLabel);
    component.changes().forEach((kind, query) -> reader.read(kind, steps(query, namespaces, past)));
    return reader.found.stream().filter(change -> !reader.isPartOfStart(change)).toList();
  }

  private void read(Kind kind, Map<Instant, List<Sample>> steps) {
    if (kind == Kind.ROLLOUT
        && steps.values().stream()
            .flatMap(List::stream)
            .allMatch(sample -> sample.labels().metric().equals(REPLICA_SETS))) {
      replicaSets(steps);
      return;
    }
    if (kind != Kind.VERSION) {
      rises(kind, steps);
      return;
    }
    int before = found.size();
    for (String label : Conventions.VERSION_LABELS) {
      if (found.size() == before) {
        versions(label, steps);
      }
    }
  }

  /** Returns nothing if an answer is incomplete, because its gaps would look like changes. */
  private static Map<Instant, List<Sample>> steps(
      Query query, Set<String> namespaces, List<Snapshot> past) {
    Map<Instant, List<Sample>> steps = new LinkedHashMap<>();
    for (Snapshot snapshot : past) {
      if (!(snapshot.answer(query) instanceof Answer.Samples all) || all.isPartial()) {
        return Map.of();
      }
      steps.put(
          snapshot.at(), all.samples().stream().filter(one -> isIn(namespaces, one)).toList());
    }
    return steps;
  }

  /** Finds the versions that appear on an instance. The old series may last beside the new one. */
  private void versions(String label, Map<Instant, List<Sample>> steps) {
    Map<String, NavigableMap<Instant, List<Sample>>> byMetric = new TreeMap<>();
    steps.forEach((at, samples) ->
        samples.stream()
            .filter(sample -> !sample.labels().value(label).isEmpty())
            .forEach(sample ->
                byMetric
                    .computeIfAbsent(sample.labels().metric(), metric -> new TreeMap<>())
                    .computeIfAbsent(at, time -> new ArrayList<>())
                    .add(sample)));
    for (NavigableMap<Instant, List<Sample>> series : byMetric.values()) {
      Map<String, List<String>> last = new HashMap<>();
      series.forEach((at, samples) -> {
        for (Sample sample : samples) {
          String version = sample.labels().value(label);
          List<String> old =
              last.computeIfAbsent(instance(sample), added -> replaced(label, version, at, series));
          if (!old.isEmpty() && !old.contains(version)) {
            found.add(
                new RecentChange(
                    Kind.VERSION, component, at, hosts(sample), old.get(old.size() - 1), version));
          }
        }
        last.putAll(
            samples.stream()
                .collect(
                    Collectors.groupingBy(
                        ChangeReader::instance,
                        Collectors.mapping(
                            one -> one.labels().value(label), Collectors.toList()))));
      });
    }
  }

  /**
   * Returns the versions that a new instance replaces. If its own is running already, as at the end
   * of a canary release, these are the versions of the instances that leave at about that time.
   */
  private static List<String> replaced(
      String label, String version, Instant at, NavigableMap<Instant, List<Sample>> series) {
    if (at.equals(series.firstKey())) {
      return List.of();
    }
    List<String> running =
        series.lowerEntry(at).getValue().stream().map(one -> one.labels().value(label)).toList();
    if (!running.contains(version)) {
      return running;
    }
    Set<String> staying =
        series.lastEntry().getValue().stream()
            .map(ChangeReader::instance)
            .collect(Collectors.toSet());
    return series.subMap(at.minus(STARTUP), at).values().stream()
        .flatMap(List::stream)
        .filter(one -> !staying.contains(instance(one)))
        .map(one -> one.labels().value(label))
        .filter(old -> !old.equals(version))
        .toList();
  }

  private static String instance(Sample sample) {
    return sample.labels().value("instance");
  }

  /**
   * Finds the times when a replica set gets pods that was not among the last to have any. So
   * scaling is no rollout, even from zero. A change during a gap does not count.
   */
  private void replicaSets(Map<Instant, List<Sample>> steps) {
    Map<String, Set<String>> lastInUse = new HashMap<>();
    steps.forEach((at, samples) -> {
      Map<String, Set<String>> inUse = replicaSetsInUse(samples);
      lastInUse.keySet().retainAll(inUse.keySet());
      inUse.values().removeIf(Set::isEmpty);
      inUse.forEach((namespace, sets) -> {
        Set<String> before = lastInUse.put(namespace, sets);
        if (before != null && !before.containsAll(sets)) {
          found.add(new RecentChange(Kind.ROLLOUT, component, at, List.of(), "", ""));
        }
      });
    });
  }

  /** Returns the replica sets that want pods, for each namespace that has a sample. */
  private static Map<String, Set<String>> replicaSetsInUse(List<Sample> samples) {
    return samples.stream()
        .collect(
            Collectors.groupingBy(
                one -> one.labels().value(Conventions.NAMESPACE_LABEL),
                HashMap::new,
                Collectors.filtering(
                    one -> one.value() > 0,
                    Collectors.mapping(
                        one -> one.labels().value("replicaset"), Collectors.toSet()))));
  }

  /** Finds series whose value rose. A generation that rose during a gap does not count. */
  private void rises(Kind kind, Map<Instant, List<Sample>> steps) {
    Map<Labels, Double> last = new HashMap<>();
    steps.forEach((at, samples) -> {
      for (Sample sample : samples) {
        double old = last.getOrDefault(sample.labels(), 0.0);
        if (old > 0 && sample.value() > old) {
          Instant time =
              kind == Kind.ROLLOUT ? at : Instant.ofEpochMilli((long) (sample.value() * 1000));
          found.add(new RecentChange(kind, component, time, hosts(sample), "", ""));
        }
      }
      if (kind == Kind.ROLLOUT) {
        last.clear();
      }
      samples.forEach(sample -> last.put(sample.labels(), sample.value()));
    });
  }

  private static boolean isIn(Set<String> namespaces, Sample sample) {
    String own = sample.labels().value(Conventions.NAMESPACE_LABEL);
    return namespaces.isEmpty() || own.isEmpty() || namespaces.contains(own);
  }

  private boolean isPartOfStart(RecentChange change) {
    return change.kind() == Kind.RELOAD
        && found.stream()
            .filter(other -> other.kind() == Kind.RESTART && other.hosts().equals(change.hosts()))
            .anyMatch(
                start -> Duration.between(start.at(), change.at()).abs().compareTo(STARTUP) <= 0);
  }

  private List<String> hosts(Sample sample) {
    String host = MachineNames.host(sample.labels().value(hostLabel));
    return host.isEmpty() ? List.of() : List.of(host);
  }
}
