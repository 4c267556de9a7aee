package dev.panopticon.rules.internal.loader;

import dev.panopticon.core.check.About;
import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.HoldTimes;
import dev.panopticon.rules.internal.loader.LoadedCluster.LoadedComponent;
import dev.panopticon.rules.internal.loader.parameter.ParameterScope;
import dev.panopticon.rules.internal.yaml.Node.Mapping;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A component with the key {@code each}: a template for components that are found in the data.
 *
 * @param template the component as it is written, in which {@code ${name}} stands for itself
 * @param each finds the members. Its first label names them, and the others become their labels
 * @param atLeast the smallest plausible number of members
 * @param calls finds pairs of a caller and a callee
 * @param targets finds the scrape targets that keep members from being forgotten
 * @param holdTimes the hold times of the check that reports a failed discovery
 */
public record Family(
    LoadedComponent template,
    Lookup each,
    int atLeast,
    Optional<Lookup> calls,
    Optional<Targets> targets,
    HoldTimes holdTimes) {
  public static final String EACH = "each";
  static final String CALLS = "calls";
  public static final int MAX_MEMBERS = 2_000;
  public static final int MAX_CALLS = 50_000;
  public static final int MAX_NAME_LENGTH = 256;
  private static final int CHARACTERS_PER_CHECK = 2_000;

  /** Returns the id of its template. */
  public String id() {
    return template.component().id();
  }

  /** Returns the label whose values name its members. */
  public String label() {
    return each.labels().get(0);
  }

  /** Returns whether a label of its members only says in which of its stacks they are. */
  public boolean namesStacks(String label) {
    return label.contains("namespace") && template.source().map().has(Stacks.KEY);
  }

  /**
   * Returns the labels that were found for a member, also under the other names that {@code each}
   * gives them. A member in several namespaces gets none of them as such a label.
   */
  public Map<String, String> withOtherNames(Map<String, String> found) {
    Map<String, String> all = new HashMap<>(found);
    Mapping names = template.source().map().section(EACH).section(LabelsReader.KEY);
    for (String name : names.keys()) {
      String label = names.text(name);
      String value = found.get(label);
      if (value != null && !(namesStacks(label) && value.contains(","))) {
        all.put(name, value);
      }
    }
    return all;
  }

  /** Returns how much of the cluster's limit on checks one member uses. Long texts use more. */
  public int size() {
    long characters = length(template.component().about());
    for (Check check : template.component().checks()) {
      characters += length(check.about()) + check.fault().length();
      characters +=
          check.question().queries().stream().mapToLong(query -> query.text().length()).sum();
    }
    return (int) Math.max(Math.max(1, template.checks().size()), characters / CHARACTERS_PER_CHECK);
  }

  private static long length(About about) {
    return Stream.concat(
            Stream.of(about.title(), about.description(), about.runbook()),
            about.links().values().stream())
        .mapToLong(String::length)
        .sum();
  }

  List<Lookup> lookups() {
    return Stream.concat(Stream.of(each), calls.stream()).toList();
  }

  /** Returns the heading under which status pages list the family. */
  public String heading() {
    String group = template.component().displayGroup();
    return group.isEmpty() || isOfMember(group) ? id() : group;
  }

  /** Returns whether a string has the name of a member in it. */
  public static boolean isOfMember(String text) {
    return text.contains(ParameterScope.NAME_REFERENCE);
  }
}
