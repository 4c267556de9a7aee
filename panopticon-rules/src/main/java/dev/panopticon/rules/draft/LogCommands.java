package dev.panopticon.rules.draft;

import dev.panopticon.rules.internal.yaml.YamlValues;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Gives a service a runbook with the command that shows its log. The packs must offer two, because
 * they cannot know whether it runs in Kubernetes.
 */
final class LogCommands {
  /** Names come from samples, so only plain ones may be part of a command. */
  private static final Pattern PLAIN = Pattern.compile("\\w[\\w.-]*");

  private static final Pattern HOST_NAME = Pattern.compile("[A-Za-z][\\w-]*");

  private LogCommands() {}

  /** Returns the component with a runbook, if it is a service whose targets show where it runs. */
  static DraftComponent add(DraftComponent component, Inventory inventory) {
    if (!component.isApplication() || component.jobs().size() != 1) {
      return component;
    }
    String job = component.jobs().get(0).name();
    return command(job.substring(job.lastIndexOf('/') + 1), inventory.targets(component.jobs()))
        .map("First: %s, then look at the last release."::formatted)
        .map(text -> component.withKey("runbook", Line.of(YamlValues.doubleQuoted(text))))
        .orElse(component);
  }

  private static Optional<String> command(String name, List<Target> targets) {
    if (targets.isEmpty() || !PLAIN.matcher(name).matches()) {
      return Optional.empty();
    }
    if (targets.stream().allMatch(Target::isPod)) {
      List<String> namespaces =
          targets.stream().map(target -> target.labels().value("namespace")).distinct().toList();
      boolean isKnown = namespaces.size() == 1 && PLAIN.matcher(namespaces.get(0)).matches();
      return Optional.of(
          "`kubectl %slogs --since=10m deploy/%s`"
              .formatted(isKnown ? "-n " + namespaces.get(0) + " " : "", name));
    }
    // A bare address or a generated id may still belong to a pod.
    return targets.stream().allMatch(LogCommands::isOnNamedMachine)
        ? Optional.of("`journalctl -u %s --since -10min` on a failing machine".formatted(name))
        : Optional.empty();
  }

  private static boolean isOnNamedMachine(Target target) {
    return !target.isPod()
        && !target.job().pushes()
        && HOST_NAME.matcher(target.machine()).matches();
  }
}
