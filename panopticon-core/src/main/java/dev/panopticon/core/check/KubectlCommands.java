package dev.panopticon.core.check;

import dev.panopticon.core.internal.text.PodNames;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Completes the kubectl commands of a runbook with the names of what fails. */
final class KubectlCommands {
  private static final Pattern COMMAND = Pattern.compile("`kubectl [^`]*`");
  private static final Pattern LOGS =
      Pattern.compile("( logs (?:-\\S+ )*)(?:deploy|statefulset|daemonset)/([a-z0-9.-]+)");

  /** Names come from samples, so only plain ones may be part of a command. */
  private static final Pattern PLAIN = Pattern.compile("[a-z0-9][a-z0-9.-]*");

  private KubectlCommands() {}

  /**
   * Replaces NAMESPACE, POD and KIND/NAME by the labels of a check's worst voter, if it has them.
   */
  static String complete(String runbook, CheckStatus check) {
    return check.voters().stream()
        .filter(VoterStatus::provesFault)
        .max(Comparator.comparing(VoterStatus::rating))
        .map(
            voter ->
                COMMAND
                    .matcher(runbook)
                    .replaceAll(
                        command ->
                            Matcher.quoteReplacement(
                                complete(withPod(command.group(), voter, check), voter))))
        .orElse(runbook);
  }

  /** Given a workload, {@code kubectl logs} picks any of its pods, and prefers a healthy one. */
  private static String withPod(String command, VoterStatus voter, CheckStatus check) {
    Matcher logs = LOGS.matcher(command);
    String pod = voter.displayName();
    return logs.find()
            && PLAIN.matcher(pod).matches()
            && PodNames.stem(pod).equals(logs.group(2))
            && !check.voters().stream().allMatch(VoterStatus::provesFault)
        ? logs.replaceFirst("$1" + pod)
        : command;
  }

  private static String complete(String command, VoterStatus voter) {
    String namespace =
        voter.label(
            voter.label("exported_namespace").isEmpty() ? "namespace" : "exported_namespace");
    String text = replace(command, "-n NAMESPACE", "-n ", namespace);
    for (String kind : List.of("deployment", "statefulset", "daemonset")) {
      text = replace(text, "(KIND|" + kind + ")/NAME", kind + "/", voter.label(kind));
    }
    return replace(text, " POD", " ", voter.label("pod"));
  }

  private static String replace(String command, String placeholder, String prefix, String name) {
    return PLAIN.matcher(name).matches()
        ? command.replaceAll(placeholder + "\\b", prefix + name)
        : command;
  }
}
