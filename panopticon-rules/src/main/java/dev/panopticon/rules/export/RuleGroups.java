package dev.panopticon.rules.export;

import dev.panopticon.core.internal.text.Durations;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Divides the recording or alerting rules of a cluster into groups and files that fit the engine.
 */
final class RuleGroups {
  /** Leaves room for the header of a file and of a group. */
  private static final int HEADER_BYTES = 5_000;

  private static final int MAX_OBJECT_NAME = 200;

  private final Ruler ruler;
  private final Kind kind;
  private final String comment;
  private final List<List<String>> groups = new ArrayList<>();
  private long bytesOfLastGroup;

  /**
   * The two kinds of files. They are loaded separately, so that alerts can report missing rules.
   */
  enum Kind {
    RULES,
    ALERTS;

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /**
   * Creates an empty list of groups.
   *
   * @param comment the text at the start of each file
   */
  RuleGroups(Ruler ruler, Kind kind, String comment) {
    this.ruler = ruler;
    this.kind = kind;
    this.comment = comment;
    groups.add(new ArrayList<>());
  }

  /** Returns whether these rules, as items of a YAML list, still fit into the current group. */
  boolean fits(List<String> rules) {
    ExportOptions options = ruler.options();
    int max = options.rulesPerGroup();
    return last().isEmpty()
        || !options.hasSeveralGroups()
        || ((max == 0 || last().size() + rules.size() <= max)
            && bytesOfLastGroup + bytes(indented(rules)) <= options.maxFileBytes() - HEADER_BYTES);
  }

  void startGroup() {
    groups.add(new ArrayList<>());
    bytesOfLastGroup = 0;
  }

  /** Adds rules to one group, so that they see each other's results of the same evaluation. */
  void add(List<String> rules) {
    if (!fits(rules)) {
      startGroup();
    }
    last().addAll(rules);
    bytesOfLastGroup += bytes(indented(rules));
  }

  int count() {
    return groups.size();
  }

  /** Returns the text of each file by its name. */
  Map<String, String> files() {
    List<StringBuilder> parts = new ArrayList<>();
    long room = 0;
    for (int i = 0; i < groups.size(); i++) {
      String group = group(i);
      if (bytes(group) > room) {
        parts.add(new StringBuilder(header(parts.size() + 1)));
        room = (long) ruler.options().maxFileBytes() - bytes(header(parts.size()));
      }
      parts.get(parts.size() - 1).append(group);
      room -= bytes(group);
    }
    Map<String, String> files = new LinkedHashMap<>();
    for (int part = 1; part <= parts.size(); part++) {
      String number = part == 1 ? "" : ".part" + part;
      files.put(ruler.cluster() + number + "." + kind + ".yml", parts.get(part - 1).toString());
    }
    return files;
  }

  private String header(int part) {
    String text =
        Quoted.comment(
            "Written by 'panopticon export'. Do not edit: change the rule files and export again.\n"
                + comment);
    if (!ruler.options().writesPrometheusRules()) {
      return text + "groups:\n";
    }
    return """
    ---
    %sapiVersion: monitoring.coreos.com/v1
    kind: PrometheusRule
    metadata:
      name: panopticon-%s-%s%s
      labels:
        app.kubernetes.io/name: panopticon
    spec:
      groups:
    """
        .formatted(text, objectName(), kind, part == 1 ? "" : "-" + part);
  }

  /** Returns the cluster's name as part of a Kubernetes name. A hash keeps changed names apart. */
  private String objectName() {
    String name = ruler.cluster();
    String allowed = name.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]", "-");
    return allowed.equals(name) && name.length() <= MAX_OBJECT_NAME
        ? name
        : allowed.substring(0, Math.min(allowed.length(), MAX_OBJECT_NAME))
            + "-%08x".formatted(name.hashCode());
  }

  private String group(int index) {
    String name =
        "panopticon "
            + ruler.cluster()
            + (kind == Kind.ALERTS ? " alerts" : "")
            + (groups.size() == 1 ? "" : " " + (index + 1));
    return "- name: %s\n  interval: %s\n  rules:\n"
            .formatted(Quoted.yaml(name), Durations.printSeconds(ruler.options().interval()))
            .indent(margin())
        + indented(groups.get(index));
  }

  private String indented(List<String> rules) {
    return String.join("", rules).indent(margin() + 2).replaceAll("(?m)^ {2,4}\n", "\n");
  }

  /** Returns the indentation of the list of groups. */
  private int margin() {
    return ruler.options().writesPrometheusRules() ? 2 : 0;
  }

  private List<String> last() {
    return groups.get(groups.size() - 1);
  }

  static int bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8).length;
  }
}
