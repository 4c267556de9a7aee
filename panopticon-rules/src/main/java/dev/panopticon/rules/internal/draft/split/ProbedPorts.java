package dev.panopticon.rules.internal.draft.split;

import dev.panopticon.core.internal.text.Conventions;
import dev.panopticon.rules.internal.draft.site.Scrapes;
import dev.panopticon.rules.internal.inventory.Job;
import dev.panopticon.rules.internal.inventory.Target;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Tells the probes of ports that services may need, such as that of a mail server, from the probes
 * of what users reach. One component for both would depend on the services that depend on it.
 */
final class ProbedPorts {

  private static final int MAX_PARTS = 10;

  private ProbedPorts() {}

  /**
   * Returns the targets, where the probes of each team, those ports, and each group of resolvers
   * are parts of their job.
   */
  static List<Target> split(Scrapes scrapes, List<Target> all) {
    List<String> ofProbes = scrapes.catalogue().ofProbes();
    List<Target> split = new ArrayList<>();
    Predicate<Target> isProbe = one -> !Collections.disjoint(scrapes.systems(one), ofProbes);
    // In one check, the outage of one team would explain the failed probes of another.
    List<Target> byTeam =
        SharedJobs.splitEach(
            all,
            job ->
                job.stream().anyMatch(isProbe) ? SharedJobs.by(Conventions.TEAM_LABELS, job) : job);
    for (List<Target> ofJob :
        Target.byJob(SharedJobs.splitEach(byTeam, job -> byResolvers(scrapes, job)))) {
      boolean areProbes = ofJob.stream().anyMatch(isProbe) && !scrapes.areResolvers(ofJob);
      List<Target> ports =
          ofJob.stream().filter(one -> areProbes && Target.isUnscraped(one, byTeam)).toList();
      if (ports.isEmpty() || ports.size() == ofJob.size() || ports.size() > MAX_PARTS) {
        split.addAll(ofJob);
        continue;
      }
      Job job = ofJob.get(0).job();
      List<Target> others = ofJob.stream().filter(one -> !ports.contains(one)).toList();
      split.addAll(inPart(job, job.name(), others));
      ports.forEach(
          one -> split.add(one.in(job.part(one.instance(), Map.of("instance", one.instance())))));
    }
    return split;
  }

  /** Any other probe in their vote would only be a warning when it fails. */
  private static List<Target> byResolvers(Scrapes scrapes, List<Target> ofJob) {
    List<List<Target>> groups =
        scrapes.resolvers().stream()
            .map(keys ->
                ofJob.stream().filter(one -> keys.contains(Target.key(one.labels()))).toList())
            .filter(scrapes::areResolvers)
            .toList();
    if (groups.isEmpty() || groups.contains(ofJob)) {
      return ofJob;
    }
    Job job = ofJob.get(0).job();
    List<Target> others = new ArrayList<>(ofJob);
    groups.forEach(others::removeAll);
    List<Target> split = new ArrayList<>(inPart(job, job.name(), others));
    for (List<Target> group : groups) {
      split.addAll(inPart(job, "dns-" + group.get(0).instance(), group));
    }
    return split;
  }

  private static List<Target> inPart(Job job, String name, List<Target> targets) {
    List<String> instances = targets.stream().map(Target::instance).distinct().toList();
    Job part = job.selecting(name, Map.of("instance", instances));
    return targets.stream().map(one -> one.in(part)).toList();
  }
}
