package dev.panopticon.core.watch;

import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.evidence.RecentChange;
import dev.panopticon.core.evidence.RecentChange.Kind;
import dev.panopticon.core.machine.MachineNames;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.Snapshot;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Reads the changes of one component from consecutive snapshots. */
final class ChangeReader {
  /** If no version changed, a new revision counts. */
  private static final List<String> VERSION_LABELS =
      List.of("version", "service_version", "revision");

  /** A process loads its configuration within this time of its start. That is no reload. */
  private static final Duration STARTUP = Duration.ofMinutes(1);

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
    if (kind != Kind.VERSION) {
      rises(kind, steps);
      return;
    }
    int before = found.size();
    for (String label : VERSION_LABELS) {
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

  /**
   * Finds instances that have a new version, and new instances with a version that no other had.
   * Only the first sighting counts, because the old series may last for a while beside the new one.
   */
  private void versions(String label, Map<Instant, List<Sample>> steps) {
    Map<List<String>, String> last = new HashMap<>();
    Set<List<String>> seen = new HashSet<>();
    steps.forEach(
        (at, samples) -> {
          Map<List<String>, String> earlier = Map.copyOf(last);
          for (Sample sample : samples) {
            String version = sample.labels().value(label);
            if (version.isEmpty()) {
              continue;
            }
            String metric = sample.labels().metric();
            String instance = sample.labels().value("instance");
            List<String> own = List.of(metric, instance);
            boolean isNew = seen.add(List.of(metric, version));
            boolean isNewHere = seen.add(List.of(metric, instance, version));
            String old = earlier.getOrDefault(own, isNew ? earlier.get(List.of(metric)) : null);
            if (isNewHere && old != null) {
              found.add(new RecentChange(Kind.VERSION, component, at, hosts(sample), old, version));
            }
            last.put(own, version);
            last.put(List.of(metric), version);
          }
        });
  }

  /** Finds series whose value rose. A generation that rose during a gap does not count. */
  private void rises(Kind kind, Map<Instant, List<Sample>> steps) {
    Map<Labels, Double> last = new HashMap<>();
    steps.forEach(
        (at, samples) -> {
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
    String own = sample.labels().value("namespace");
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
