package dev.panopticon.core.check;

import dev.panopticon.core.internal.machine.Addresses;
import dev.panopticon.core.internal.text.PodNames;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Completes the commands of a runbook with the names of what fails. A placeholder stays if its
 * value is not known, or could be taken for anything but text.
 */
final class RunbookCommands {
  private static final Pattern COMMAND = Pattern.compile("`[^`]*`");

  /** A word in capitals that is neither a variable of the shell nor part of a longer name. */
  private static final Pattern PLACEHOLDER =
      Pattern.compile("(?<=[ =/@])[A-Z][A-Z_]++(?![\\w=.-])");

  private static final Pattern LOGS =
      Pattern.compile(
          "(?<=^`kubectl)(.* (?:logs|exec) (?:-\\S+ )*)(?:deploy|statefulset|daemonset)/([a-z0-9.-]+)");
  private static final Pattern OBJECT_NAME = Pattern.compile("[a-z0-9][a-z0-9.-]*");
  private static final Pattern PLAIN = Pattern.compile("[\\w/][\\w./:@-]*");

  /** Text that single quotes protect, and that is no option. */
  private static final Pattern QUOTABLE =
      Pattern.compile("(?![-@])(?!.* {2})[ -~\\p{L}&&[^'`]]+(?<!\\\\)");

  /** In these commands, quotes are nested, or are removed before another shell reads the value. */
  private static final Pattern DEFEATS_QUOTES =
      Pattern.compile("['\"\\\\]|\\b(ssh|eval|watch|su|(ba|z)?sh|exe)\\b");

  private static final Pattern ADDRESS =
      Pattern.compile("(?:\\w+://)?([\\w.-]+)(:\\d+)?(?:[/?].*)?");
  private static final List<String> KINDS = List.of("deployment", "statefulset", "daemonset");
  private static final int MAX_VALUE_LENGTH = 500;

  private final CheckStatus check;
  private final VoterStatus voter;

  private RunbookCommands(CheckStatus check, VoterStatus voter) {
    this.check = check;
    this.voter = voter;
  }

  /** Replaces the placeholders by the labels of the worst of some voters of a check. */
  static String complete(String runbook, CheckStatus check, Predicate<VoterStatus> which) {
    return check.voters().stream()
        .filter(which)
        .filter(VoterStatus::provesFault)
        .max(Comparator.comparing(VoterStatus::rating))
        .map(voter -> new RunbookCommands(check, voter))
        .map(commands ->
            COMMAND
                .matcher(runbook)
                .replaceAll(one ->
                    Matcher.quoteReplacement(commands.filled(commands.withPod(one.group())))))
        .orElse(runbook);
  }

  /** Given a workload, {@code kubectl} picks any of its pods, and prefers a healthy one. */
  private String withPod(String command) {
    Matcher logs = LOGS.matcher(command);
    String pod = voter.displayName();
    return logs.find()
            && OBJECT_NAME.matcher(pod).matches()
            && PodNames.stem(pod).equals(logs.group(2))
            && !check.voters().stream().allMatch(VoterStatus::provesFault)
        ? logs.replaceFirst("$1" + pod)
        : command;
  }

  private String filled(String command) {
    return PLACEHOLDER
        .matcher(command)
        .replaceAll(word -> {
          String before = command.substring(0, word.start());
          // Between quotes, a word such as GROUP is more likely to be SQL.
          boolean isQuoted =
              Stream.of('"', '\'')
                  .anyMatch(quote -> before.chars().filter(one -> one == quote).count() % 2 == 1);
          String value = isQuoted && !before.endsWith("/") ? "" : value(word.group(), command);
          return Matcher.quoteReplacement(argument(value, command, before).orElse(word.group()));
        });
  }

  private static Optional<String> argument(String value, String command, String before) {
    if (value.length() > MAX_VALUE_LENGTH) {
      return Optional.empty();
    }
    if (command.startsWith("`kubectl ") && !before.contains(" -- ")) {
      return Optional.of(value).filter(OBJECT_NAME.asMatchPredicate());
    }
    if (PLAIN.matcher(value).matches()) {
      return Optional.of(value);
    }
    return QUOTABLE.matcher(value).matches() && !DEFEATS_QUOTES.matcher(command).find()
        ? Optional.of("'" + value + "'")
        : Optional.empty();
  }

  /** Returns the module of the blackbox exporter's default configuration that suits an address. */
  private static String usualModule(String address) {
    if (address.matches("https?://.*")) {
      return "http_2xx";
    }
    return address.matches("[^/]+:\\d+")
        ? "tcp_connect"
        : address.matches("[\\w.-]+") ? "icmp" : "";
  }

  /** Returns the value of a placeholder, or an empty string. */
  private String value(String placeholder, String command) {
    return switch (placeholder) {
      case "NAMESPACE" -> namespace(command);
      case "POD" -> pod();
      case "KIND" -> kind().orElseGet(() -> label("customresource_kind"));
      case "NAME" ->
          kind()
              .filter(kind -> command.contains("KIND/NAME") || command.contains(kind + "/NAME"))
              .map(voter::label)
              .orElseGet(() -> label("secret_name", "connector", "name"));
      case "HOST" -> host();
      case "TARGET" -> label("target", "instance");
      case "MODULE" ->
          label("module").isEmpty() ? usualModule(label("target", "instance")) : label("module");
      case "TLS_ADDRESS" -> tlsAddress();
      case "UPSTREAM" -> Addresses.withoutPort(label("to"));
      case "APP", "UNIT" -> label("name");
      case "JOB" -> label("job_name", "exported_job");
      case "GROUP" -> label("consumergroup");
      case "STREAM" -> label("stream_name");
      case "CONSUMER" -> label("consumer_name");
      case "MASTER" -> label("master_name");
      case "DATABASE" -> label("datname", "database");
      case "INTERFACE" -> label("device");
      case "CNPG_CLUSTER" ->
          label("pod").matches(".+-\\d+") ? label("pod").replaceFirst("-\\d+$", "") : "";
      case "CLAIM" -> label("persistentvolumeclaim");
      case "MOUNTPOINT", "NODE", "SCOPE", "VHOST", "VOLUME" ->
          label(placeholder.toLowerCase(Locale.ROOT));
      default -> "";
    };
  }

  /** Returns the first of some labels that the failing series has. */
  private String label(String... names) {
    return Stream.of(names)
        .map(voter::seriesLabel)
        .filter(one -> !one.isEmpty())
        .findFirst()
        .orElse("");
  }

  private Optional<String> kind() {
    return KINDS.stream().filter(one -> !voter.label(one).isEmpty()).findFirst();
  }

  /** The namespace of a target is that of its pod, but not that of the objects which it reports. */
  private String namespace(String command) {
    if (!voter.label("namespace").isEmpty()) {
      return voter.label(
          voter.label("exported_namespace").isEmpty() ? "namespace" : "exported_namespace");
    }
    if (command.contains(" POD") && isOwnInstance()) {
      return label("namespace");
    }
    return isOfInstances() ? label("exported_namespace") : label("exported_namespace", "namespace");
  }

  private String pod() {
    return isOwnInstance() ? label("pod") : voter.label("pod");
  }

  private String host() {
    return Addresses.withoutPort(
        isOwnInstance() ? label(HostLabel.HOST, "instance") : voter.label("zk_host"));
  }

  private boolean isOfInstances() {
    return !voter.label(HostLabel.HOST).isEmpty() || !voter.label("instance").isEmpty();
  }

  /** An exporter in a pod of its own is not where its system runs. */
  private boolean isOwnInstance() {
    return isOfInstances() && !PodNames.isOfExporter(label("pod"));
  }

  private String tlsAddress() {
    Matcher address =
        ADDRESS.matcher(
            voter.label("instance").isEmpty() ? label("cn") : label("target", "instance"));
    return address.matches()
        ? address.group(1) + Objects.requireNonNullElse(address.group(2), ":443")
        : "";
  }
}
