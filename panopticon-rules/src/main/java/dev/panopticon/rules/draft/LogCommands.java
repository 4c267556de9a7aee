package dev.panopticon.rules.draft;

import dev.panopticon.core.evidence.Workload;
import dev.panopticon.core.text.PodNames;
import dev.panopticon.rules.internal.loader.Kind;
import dev.panopticon.rules.internal.yaml.YamlValues;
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
  static DraftComponent add(DraftComponent component, Inventory inventory) {
    boolean isOtherPod =
        (component.packs().isEmpty() || component.kind() == Kind.PROXY)
            && inventory.targets(component.jobs()).stream().anyMatch(Target::isPod);
    if (!(component.isApplication() || isOtherPod) || component.jobs().size() != 1) {
      return component;
    }
    return command(component.jobs().get(0), inventory.targets(component.jobs()))
        .map("First: %s, then look at the last release."::formatted)
        .map(text -> component.withKey("runbook", Line.of(YamlValues.doubleQuoted(text))))
        .orElse(component);
  }

  /** The packs give the same command to a service that names its deployment and its namespace. */
  static DraftComponent removeIfImplied(DraftComponent component) {
    Line deployment = component.parameters().get("deployment");
    boolean isImplied =
        component.isApplication()
            && deployment != null
            && PodNames.isStem(deployment.yaml())
            && component
                .keys()
                .getOrDefault(TargetKeys.WHERE, Line.of(""))
                .yaml()
                .contains("namespace: ");
    return isImplied ? component.withoutKey("runbook") : component;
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
