package dev.panopticon.rules.internal.draft.split;

import dev.panopticon.core.evidence.Kind;
import dev.panopticon.core.internal.text.Conventions;
import dev.panopticon.rules.internal.draft.pack.Pack;
import dev.panopticon.rules.internal.draft.pack.Pack.Parameter;
import dev.panopticon.rules.internal.inventory.Job;
import dev.panopticon.rules.internal.inventory.Target;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Tells the probes of ports that services may need, such as that of a mail server, from the probes
 * of what users reach. One component for both would depend on the services that depend on it.
 */
final class ProbedPorts {

  private static final int MAX_PARTS = 10;

  private ProbedPorts() {}

  /**
   * Returns the targets, where the probes of each team, and those ports, are parts of their job.
   *
   * @param selectors returns the selectors of packs that find series of a target
   */
  static List<Target> split(
      Collection<Pack> packs, List<Target> all, Function<Target, Set<String>> selectors) {
    List<String> ofProbes =
        packs.stream()
            .filter(pack -> pack.kind() == Kind.PROBE)
            .flatMap(pack -> pack.parameters().stream())
            .map(Parameter::foundBy)
            .toList();
    List<Target> split = new ArrayList<>();
    Predicate<Target> isProbe = one -> !Collections.disjoint(selectors.apply(one), ofProbes);
    // In one check, the outage of one team would explain the failed probes of another.
    List<Target> byTeam =
        SharedJobs.splitEach(
            all,
            job ->
                job.stream().anyMatch(isProbe) ? SharedJobs.by(Conventions.TEAM_LABELS, job) : job);
    for (List<Target> ofJob : Target.byJob(byTeam)) {
      boolean areProbes = ofJob.stream().anyMatch(isProbe);
      List<Target> ports =
          ofJob.stream().filter(one -> areProbes && Target.isUnscraped(one, byTeam)).toList();
      if (ports.isEmpty() || ports.size() == ofJob.size() || ports.size() > MAX_PARTS) {
        split.addAll(ofJob);
        continue;
      }
      Job job = ofJob.get(0).job();
      List<Target> others = ofJob.stream().filter(one -> !ports.contains(one)).toList();
      Job rest =
          job.selecting(
              job.name(), Map.of("instance", others.stream().map(Target::instance).toList()));
      others.forEach(one -> split.add(one.in(rest)));
      ports.forEach(
          one -> split.add(one.in(job.part(one.instance(), Map.of("instance", one.instance())))));
    }
    return split;
  }
}
