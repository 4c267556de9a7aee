package dev.panopticon.rules.alert;

import dev.panopticon.rules.internal.yaml.YamlValues;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The component that replaces a group of alerts, and the YAML of such components.
 *
 * @param title the name of the group, if its id cannot express it
 */
record ImportedComponent(String id, Optional<String> title, List<AlertCheck> checks) {
  private static final String HEAD =
      """
      panopticon: 1
      cluster: %s
      voters: any        # every instance that reports; write a number to detect missing ones
      silent: unknown    # the alerts did not fire when data was missing
      """;

  private static final String SUPPRESS =
      "suppress:          # remove a line, and `panopticon check` shows what is missing\n";

  /** Returns a single cluster file that contains all components. */
  static String clusterFile(String cluster, List<ImportedComponent> components) {
    StringBuilder text = head(cluster, components).append("components:\n");
    components.forEach(
        one -> text.append("  ").append(one.id).append(":\n").append(one.keys("    ")));
    return text.toString();
  }

  /** Returns a file for each component and a cluster file that includes them, by file name. */
  static Map<String, String> files(String cluster, List<ImportedComponent> components) {
    Map<String, String> files = new LinkedHashMap<>();
    StringBuilder root = head(cluster, components).append("include:\n");
    components.forEach(one -> root.append("  - ").append(one.id).append(".yaml\n"));
    files.put("cluster.yaml", root.toString()); // no component has this name
    components.forEach(one ->
        files.put(one.id + ".yaml", "panopticon: 1\ncomponent: " + one.id + "\n" + one.keys("")));
    return files;
  }

  /** Returns the check that a line of {@link #clusterFile} belongs to, for each such line. */
  static Map<Integer, AlertCheck> checksByLine(String cluster, List<ImportedComponent> components) {
    Map<Integer, AlertCheck> checks = new HashMap<>();
    int line = (int) head(cluster, components).toString().lines().count() + 1;
    for (ImportedComponent component : components) {
      line += 1 + component.firstLines().size();
      for (AlertCheck check : component.checks) {
        for (int left = lines(check).size(); left > 0; left--) {
          checks.put(++line, check);
        }
      }
    }
    return checks;
  }

  /** Starts the cluster file. Lint warnings that nearly every import causes are suppressed. */
  private static StringBuilder head(String cluster, List<ImportedComponent> components) {
    StringBuilder codes = new StringBuilder();
    if (components.stream()
        .anyMatch(one -> one.checks.stream().noneMatch(check -> check.measure().asksUp()))) {
      codes.append("  PAN-048: alerts name no jobs\n");
    }
    if (components.size() > 1) {
      codes.append("  PAN-049: alerts name no dependencies\n");
    }
    if (components.stream()
        .flatMap(one -> one.checks.stream())
        .anyMatch(AlertCheck::lacksRunbook)) {
      codes.append("  PAN-056: some alerts have no runbook\n");
    }
    return new StringBuilder(HEAD.formatted(cluster))
        .append(codes.isEmpty() ? "" : SUPPRESS + codes);
  }

  private String keys(String indentation) {
    return Stream.concat(
            firstLines().stream(), checks.stream().flatMap(check -> lines(check).stream()))
        .map(line -> indentation + line + "\n")
        .collect(Collectors.joining());
  }

  private List<String> firstLines() {
    return title
        .map(text -> List.of("title: " + YamlValues.restOfLine(text), "checks:"))
        .orElse(List.of("checks:"));
  }

  private static List<String> lines(AlertCheck check) {
    return Stream.concat(
            Stream.of("  " + check.id() + ":"), check.lines().stream().map(line -> "    " + line))
        .toList();
  }
}
