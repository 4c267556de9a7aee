package dev.panopticon.rules.internal.loader;

import dev.panopticon.core.internal.text.Conventions;
import dev.panopticon.core.internal.text.PodNames;
import dev.panopticon.rules.internal.loader.source.PackHeader;
import dev.panopticon.rules.internal.yaml.Node;
import dev.panopticon.rules.internal.yaml.Node.Mapping;
import dev.panopticon.rules.internal.yaml.Node.Scalar;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Adapts the runbooks of adaptable packs to a component that runs on Kubernetes, so that the first
 * command says where. Those that a user wrote stay as they are.
 *
 * @param namespace the namespace of the component; empty if it is not known to have one
 * @param workload the name of its workload; empty if it is not known, or there are several
 * @param kind its kind for {@code kubectl}; empty if that is not known
 * @param isDeployment whether the component names a deployment whose log is its own
 * @param hasPods whether a pack rates its pods, whose namespace may be unknown
 */
record PodRunbooks(
    String namespace, String workload, String kind, boolean isDeployment, boolean hasPods) {
  private static final String KEY = "runbook";
  private static final String FIRST = "First: ";
  private static final String NAME = "[a-z0-9][a-z0-9.-]*";

  /** The clients that come with a store, and reach the server in their own container. */
  private static final Pattern CLIENT =
      Pattern.compile(
          "`(mysql(admin)?|psql|pg_isready|patronictl|redis-cli|mongo(sh)?|rabbitmq(ctl|-diagnostics)|nodetool|clickhouse-client|etcdctl)[ `]");

  /** Takes the place from the component's parameters, or from {@code where}. */
  static PodRunbooks of(Mapping component, Context context) {

    Map<String, Object> parameters = context.parameters(component.place());
    if (parameters.get("workload_namespace") instanceof String namespace
        && parameters.get("workloads") instanceof List<?> names) {
      return new PodRunbooks(
          namespace,
          names.size() == 1 ? names.get(0).toString() : "",
          kindOf(component),
          false,
          true);
    }
    Mapping where = component.section(WhereReader.KEY);
    String selected =
        Conventions.NAMESPACE_LABELS.stream().map(where::text).collect(Collectors.joining());
    if (parameters.get("deployment") instanceof String name
        && name.matches(NAME)
        && parameters.containsKey("deployment_job")) {
      return new PodRunbooks(selected, name, "deploy", true, true);
    }
    String pods = PodNames.LABELS.stream().map(where::text).collect(Collectors.joining());
    return new PodRunbooks(
        component.has(Stacks.KEY) ? selected : "",
        pods.replace(PodNames.WILDCARD, ""),
        "",
        false,
        parameters.containsKey("daemon_sets"));
  }

  /** A discovered workload has only the checks of its own kind. */
  private static String kindOf(Mapping component) {
    Mapping checks = component.section("checks");
    if (checks.has("missing-pods") == checks.has("unready-pods")) {
      return "";
    }
    return checks.has("missing-pods") ? "deploy" : "statefulset";
  }

  private static Optional<Scalar> ofPack(Mapping keys) {
    return keys.get(KEY).stream()
        .flatMap(Node::scalars)
        .filter(text -> PackHeader.isDefault(text.place()))
        .findFirst();
  }

  /** Returns the keys of the component, or of one of its checks, with the adapted runbook. */
  Mapping adapt(Mapping keys) {
    return ofPack(keys)
        .filter(text ->
            (hasPods || namespace.matches(NAME)) && text.text().matches(FIRST + "(?s)`[^`]+`.*"))
        .map(text ->
            keys.with(
                Scalar.of(KEY, keys.keyPlace(KEY)),
                Scalar.of(adapt(text.text().substring(FIRST.length())), text.place())))
        .orElse(keys);
  }

  /** Limits a command for all namespaces to that of the component, if that is known. */
  String inNamespace(String runbook) {
    return namespace.matches(NAME)
        ? runbook.replaceFirst("^(First: `kubectl)([^`]*) -A\\b", "$1 -n " + namespace + "$2")
        : runbook;
  }

  private String adapt(String written) {
    String steps = written.replaceFirst("^`[^`]+`; on Kubernetes,\\s+", "");
    boolean needsMachine = steps.matches("(?s)`(journalctl|systemctl|docker) .*");
    if (!namespace.matches(NAME)) {
      return FIRST
          + (needsMachine && isDeployment
              ? "`kubectl get pods -A -o wide | grep %s`, and `kubectl logs` of the one that fails."
                  .formatted(workload)
              : steps);
    }
    String flag = "-n " + namespace;
    if (steps.startsWith("`kubectl ")) {
      int end = steps.indexOf('`', 1);
      return FIRST + withNamespace(steps.substring(0, end), flag) + steps.substring(end);
    }
    String pods =
        "`kubectl %s get pods -o wide%s`"
            .formatted(flag, workload.matches(NAME) ? " | grep " + workload : "");
    if (CLIENT.matcher(steps).lookingAt()) {
      boolean isKnown = !kind.isEmpty() && workload.matches(NAME);
      return FIRST
          + (isKnown ? "" : pods + ", and ")
          + "`kubectl %s exec %s -- ".formatted(flag, isKnown ? kind + "/" + workload : "POD")
          + steps.substring(1);
    }
    if (needsMachine && isDeployment) {
      return FIRST
          + "`kubectl %s logs --since=10m deploy/%s`, then look at the last release."
              .formatted(flag, workload);
    }
    return FIRST
        + pods
        + ", and "
        + (needsMachine ? "`kubectl %s logs POD` of the one that fails.".formatted(flag) : steps);
  }

  /**
   * The placeholder NAMESPACE of a proxy stands for that of a backend, and is filled in from its
   * voters.
   */
  private static String withNamespace(String command, String flag) {
    if (command.contains("${deployment}") || command.contains("-n NAMESPACE POD")) {
      return command.replaceFirst("-n NAMESPACE|-A\\b", flag);
    }
    if (command.contains(" -n ") || command.contains(" -A")) {
      return command.replaceFirst("-n " + NAME, flag);
    }
    return command.replaceFirst("kubectl( cnpg \\w+)?", "$0 " + flag);
  }
}
