package dev.panopticon.rules.internal.loader;

import dev.panopticon.core.check.About;
import dev.panopticon.core.check.Bands;
import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.Condition;
import dev.panopticon.core.check.Condition.Truth;
import dev.panopticon.core.check.HoldTimes;
import dev.panopticon.core.check.Question;
import dev.panopticon.core.check.Voters;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.internal.text.Names;
import dev.panopticon.core.rating.Combination;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.SampleText;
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
record Family(
    LoadedComponent template,
    Lookup each,
    int atLeast,
    Optional<Lookup> calls,
    Optional<Targets> targets,
    HoldTimes holdTimes) {
  static final String EACH = "each";
  static final String CALLS = "calls";
  static final int MAX_MEMBERS = 2_000;
  static final int MAX_CALLS = 50_000;
  static final int MAX_NAME_LENGTH = 256;
  private static final int CHARACTERS_PER_CHECK = 2_000;

  /** The label that gives the check of the discovery its only voter. */
  private static final String VOTER = "family";

  String id() {
    return template.component().id();
  }

  String label() {
    return each.labels().get(0);
  }

  /** Returns whether a label of its members only says in which of its stacks they are. */
  boolean namesStacks(String label) {
    return label.contains("namespace") && template.source().map().has(Stacks.KEY);
  }

  /**
   * Returns the labels that were found for a member, also under the other names that {@code each}
   * gives them. A member in several namespaces gets none of them as such a label.
   */
  Map<String, String> withOtherNames(Map<String, String> found) {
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
  int size() {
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
    Stream<Lookup> ofTargets = targets.stream().flatMap(of -> Stream.of(of.all(), of.down()));
    return Stream.of(Stream.of(each), calls.stream(), ofTargets).flatMap(all -> all).toList();
  }

  /** Returns the heading under which status pages list the family. */
  String heading() {
    String group = template.component().displayGroup();
    return group.isEmpty() || isOfMember(group) ? id() : group;
  }

  /** Returns the family's own component, which rates nothing but the discovery. */
  Component component(FamilyFindings found, List<String> problems) {
    Component written = template.component();
    Map<String, String> labels = new HashMap<>(written.labels());
    labels.values().removeIf(Family::isOfMember);
    Component.Builder component =
        Component.builder(id())
            .about(new About("", "The discovery of the members of this family.", "", Map.of()))
            .displayGroup(heading())
            .labels(labels)
            .check(check(found, String.join("; ", problems)));
    written.atMost().ifPresent(component::atMost);
    return component.build();
  }

  private static boolean isOfMember(String text) {
    return text.contains(ParameterScope.NAME_REFERENCE);
  }

  /**
   * Returns the check of the discovery. Without a problem, it counts the current members. A cluster
   * that is not discovered again, such as an exported one, is then unknown once there are more.
   *
   * @param problem the reason why the check is unknown, or an empty string
   */
  Check check(FamilyFindings found, String problem) {
    Query count =
        Query.of(
            "label_replace(count(group by (%s) (%s)), \"%s\", \"%s\", \"\", \"\")"
                .formatted(Names.label(label()), each.written(), VOTER, id()));
    double limit = found.isAsWritten() ? Double.POSITIVE_INFINITY : found.count();
    Condition isKnown =
        new Condition(
            "value <= " + SampleText.number(limit),
            "members at the time of discovery",
            new Condition.Limit(
                0, problem.isEmpty() ? limit : -1, Truth.HOLDS, Truth.HOLDS, Truth.FAILS),
            List.of());
    // A rule test discovers once and then changes its samples, so its voters count the members.
    int expected = found.isAsWritten() && each.remember().isZero() ? atLeast : Math.min(1, atLeast);
    Voters voters =
        new Voters(
            List.of(found.isAsWritten() ? label() : VOTER),
            // Remembered members must not hide that all series are gone.
            problem.isEmpty() ? expected : 0,
            List.of(),
            Optional.of(Rating.UNKNOWN),
            true);
    return Check.builder(
            "discovery",
            Question.of(found.isAsWritten() ? each.saved().selector() : count),
            voters,
            Bands.healthy(isKnown).withOtherwise(Rating.UNKNOWN))
        .about(
            new About(
                "Discovery of members",
                "Whether every member of the family '%s' is known and rated.".formatted(id()),
                "Run the query of 'each': " + each.written(),
                Map.of()))
        .combine(Combination.worst())
        .holdTimes(holdTimes)
        .unknownBecause(problem)
        .build();
  }
}
