package dev.panopticon.rules.internal.draft.survey;

import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.rules.internal.inventory.Job;
import dev.panopticon.rules.internal.inventory.Target;
import dev.panopticon.rules.internal.inventory.Target.State;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The targets that were renamed, replaced or given up. A restart of Prometheus leaves no staleness
 * markers, so they would look like instances that fell silent. If the server does not answer, there
 * are none.
 *
 * @param targets their last state
 */
record RetiredTargets(List<Target> targets) {
  private static final String UP = "up{%s}".formatted(Job.NO_SIDECAR);

  /** The age of the first sample of each current target that is under an hour old. */
  private static final String BEGUN =
      "(time() - min_over_time(timestamp(%1$s)[65m:1m])) and %1$s unless %1$s offset 65m"
          .formatted(UP);

  /** The age of the last sample of each target that has missed the longest usual interval. */
  private static final String ENDED =
      "time() - (timestamp(%1$s) or max_over_time(timestamp(%1$s)[65m:1m])) > 130".formatted(UP);

  /** The targets that answered their last scrape. */
  private static final String ORDERLY = "last_over_time(%s[65m]) == 1".formatted(UP);

  /**
   * The targets that answered until just before Prometheus loaded its configuration. Two samples in
   * the range rule out one that is merely scraped seldom.
   */
  private static final String RELOADED =
      ("max_over_time((%1$s == 1 and time() - timestamp(%1$s) > 130 and count_over_time(%1$s[5m]) > 1"
              + " and scalar(max(prometheus_config_last_reload_success_timestamp_seconds)) - timestamp(%1$s) > 0 < 90)[65m:1m])")
          .formatted(UP);

  private static final String FAILED = "max_over_time(%1$s[1d]) == 0 unless %1$s".formatted(UP);
  private static final String ANSWERED = "max_over_time(up{%s}[7d]) > 0";

  /** How exactly the queries know when a target began or ended. */
  private static final double STEP_SECONDS = 60;

  /** The longest restart of Prometheus after which a new address stands for an old one. */
  private static final double RESTART_SECONDS = 300;

  static RetiredTargets find(TargetReader reader) {
    List<Target> retired = new ArrayList<>(renamed(reader));
    retired.addAll(removedJobs(reader));
    retired.addAll(givenUp(reader));
    return new RetiredTargets(retired);
  }

  /** Returns the targets whose address went on in another job, or whose job got a new one then. */
  private static List<Target> renamed(TargetReader reader) {
    Map<Target, Double> begun = ask(reader, BEGUN);
    Map<Target, Double> ended = begun.isEmpty() ? Map.of() : ask(reader, ENDED);
    begun.keySet().removeAll(ended.keySet());
    List<Target> renamed = new ArrayList<>();
    Set<Target> successors = new HashSet<>();
    for (Target old : sorted(ended.keySet())) {
      double end = ended.getOrDefault(old, 0.0);
      List<Target> later =
          sorted(begun.keySet()).stream()
              .filter(one -> begun.getOrDefault(one, 0.0) <= end + STEP_SECONDS)
              .toList();
      if (later.stream().anyMatch(one -> hasSameAddress(one, old))
          || later.stream()
              .filter(one -> one.job().equals(old.job()) && !one.isPod())
              .filter(one -> begun.getOrDefault(one, 0.0) >= end - RESTART_SECONDS)
              .filter(one -> ended.keySet().stream().noneMatch(any -> hasSameAddress(any, one)))
              .anyMatch(successors::add)) {
        renamed.add(old);
      }
    }
    renamed.addAll(replaced(reader, begun, ended));
    return renamed;
  }

  /**
   * Returns the targets of a configuration that was replaced as a whole: they answered until the
   * moment at which the oldest of today's targets began. If any went on, an agent may have died.
   */
  private static List<Target> replaced(
      TargetReader reader, Map<Target, Double> begun, Map<Target, Double> ended) {
    if (begun.isEmpty() || ended.isEmpty()) {
      return List.of();
    }
    Set<Target> orderly = ask(reader, ORDERLY).keySet();
    if (!orderly.stream().allMatch(one -> begun.containsKey(one) || ended.containsKey(one))) {
      return List.of();
    }
    double start = Collections.max(begun.values());
    Set<Job> current = begun.keySet().stream().map(Target::job).collect(Collectors.toSet());
    return sorted(ended.keySet()).stream()
        .filter(old -> orderly.contains(old) && !current.contains(old.job()))
        .filter(old -> ended.getOrDefault(old, 0.0) >= start - STEP_SECONDS)
        .filter(old -> ended.getOrDefault(old, 0.0) <= start + RESTART_SECONDS)
        .toList();
  }

  /** Returns the targets that ended with a reload or a restart, and have not come back. */
  private static List<Target> removedJobs(TargetReader reader) {
    Set<Target> removed = ask(reader, RELOADED).keySet();
    if (!removed.isEmpty()) {
      removed.retainAll(ask(reader, ENDED).keySet());
    }
    return sorted(removed);
  }

  /** The address of a pod may go to any other pod. */
  private static boolean hasSameAddress(Target one, Target other) {
    return one.instance().equals(other.instance())
        && one.host().equals(other.host())
        && one.pod().equals(other.pod());
  }

  private static List<Target> sorted(Set<Target> targets) {
    return targets.stream().sorted(Comparator.comparing(one -> one.labels().toString())).toList();
  }

  /** Returns the targets that are no longer scraped, and have not answered once in a week. */
  private static List<Target> givenUp(TargetReader reader) {
    Set<Target> failed = ask(reader, FAILED).keySet();
    if (failed.isEmpty()) {
      return List.of();
    }
    String jobs = Job.among(Job.labels(sorted(failed).stream().map(Target::job).toList()));
    return reader
        .server()
        .tryToAsk(ANSWERED.formatted(jobs))
        .map(found -> found.stream().map(one -> target(reader, one).identity()).toList())
        .map(answered -> failed.stream().filter(one -> !answered.contains(one.identity())).toList())
        .orElse(List.of());
  }

  private static Map<Target, Double> ask(TargetReader reader, String query) {
    Map<Target, Double> values = new HashMap<>();
    for (Sample sample : reader.server().tryToAsk(query).orElse(List.of())) {
      values.put(target(reader, sample), sample.value());
    }
    return values;
  }

  private static Target target(TargetReader reader, Sample sample) {
    return reader.target(Job.UP, sample, State.GONE);
  }

  /** Returns some targets, of which those that are retired are gone. */
  List<Target> markIn(List<Target> all) {
    Set<Labels> retired = targets.stream().map(Target::labels).collect(Collectors.toSet());
    return all.stream()
        .map(one ->
            retired.contains(one.labels())
                ? new Target(one.job(), one.labels(), one.host(), State.GONE)
                : one)
        .toList();
  }

  /** Returns the retired instances of a job, unless one of its other targets has the same name. */
  List<String> instances(Job job, List<Target> present) {
    List<Target> own =
        targets.stream().filter(one -> one.job().label().equals(job.label())).toList();
    List<String> instances = new ArrayList<>(Target.values(own, Target::instance));
    instances.removeAll(Target.values(present, Target::instance));
    return instances;
  }
}
