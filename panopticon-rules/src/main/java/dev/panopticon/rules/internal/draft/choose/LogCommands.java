package dev.panopticon.rules.internal.draft.choose;

import dev.panopticon.core.evidence.Kind;
import dev.panopticon.core.evidence.Workload;
import dev.panopticon.core.internal.text.Conventions;
import dev.panopticon.core.internal.text.PodNames;
import dev.panopticon.rules.internal.counter.Shapes;
import dev.panopticon.rules.internal.draft.part.Part;
import dev.panopticon.rules.internal.draft.part.Size;
import dev.panopticon.rules.internal.draft.part.Value;
import dev.panopticon.rules.internal.draft.site.Site;
import dev.panopticon.rules.internal.inventory.Job;
import dev.panopticon.rules.internal.inventory.Target;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Gives a service or proxy a runbook with the command that shows its log. That of the packs suits a
 * service outside Kubernetes that is named like its job.
 */
final class LogCommands {
  /** Names come from samples, so only plain ones may be part of a command. */
  private static final Pattern PLAIN = Pattern.compile("\\w[\\w./-]*");

  private LogCommands() {}

  /** Returns the component with a runbook, if its targets show where it runs. */
  static Part add(Part part, Site site) {
    boolean isOtherPod =
        (part.kind() == Kind.UNKNOWN || part.kind() == Kind.PROXY)
            && site.targets(part.jobs()).stream().anyMatch(Target::isPod);
    if (!(part.isApplication() || part.has(Shapes.PACK) || isOtherPod)
        || isImplied(part, site)
        || part.jobs().size() != 1) {
      return part;
    }
    return command(part.job(), site.targets(part.jobs()))
        .map("First: %s, then look at the last release."::formatted)
        .map(text -> part.withKey("runbook", Value.sentence(text)))
        .orElse(part);
  }

  /** The packs give the same command to a service that names its deployment and its namespace. */
  private static boolean isImplied(Part part, Site site) {
    return part.isApplication()
        && !site.isOneNamespace()
        && part.size().rule() == Size.Rule.AS_DEPLOYED
        && PodNames.isStem(part.workloads().get(0).name())
        && !Collections.disjoint(part.selection().where().keySet(), Conventions.NAMESPACE_LABELS);
  }

  /** The pods of a daemon set fail one by one, so the log of an arbitrary one would not help. */
  private static Optional<String> argument(Workload workload) {
    String kind = workload.is(Workload.DEPLOYMENT) ? "deploy" : workload.kind();
    return workload.is(Workload.DAEMON_SET)
        ? Optional.empty()
        : Optional.of(kind + "/" + workload.name());
  }

  private static Optional<String> command(Job job, List<Target> targets) {
    if (targets.stream().anyMatch(Target::isPod)) {
      String kubectl =
          "`kubectl -n "
              + Target.common(targets, Target::namespace)
                  .filter(PLAIN.asMatchPredicate())
                  .orElse("NAMESPACE");
      String name =
          Target.common(targets, Target::workloadName).filter(PLAIN.asMatchPredicate()).orElse("");
      // After the next release, cart-blue may have no pods.
      return Optional.of(
          Target.workload(targets)
              .filter(one -> one.name().equals(name))
              .flatMap(LogCommands::argument)
              .map(workload -> kubectl + " logs --since=10m " + workload + "`")
              .orElse(
                  kubectl
                      + " get pods -o wide%s`, and the log of the pod that fails"
                          .formatted(name.isEmpty() ? "" : " | grep " + name)));
    }
    String name = job.name().replaceFirst(".*/", "");
    String unit = PLAIN.matcher(name).matches() ? name : "UNIT";
    return unit.equals(job.label())
        ? Optional.empty()
        : Optional.of("`journalctl -u %s --since -10min` on a failing machine".formatted(unit));
  }
}
