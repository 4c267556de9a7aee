package dev.panopticon.rules.internal.discovery;

import dev.panopticon.core.internal.text.Text;
import dev.panopticon.rules.internal.loader.Family;
import dev.panopticon.rules.internal.loader.Lookup;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * What the queries of one family have found. Equal findings give equal components.
 *
 * @param members the labels of each member, by its name
 * @param count the number of members, plus one if some series lack the label
 * @param calls pairs of the names of a caller and a callee
 * @param problems the reasons why members or calls may be missing
 * @param isAsWritten whether the source has no past, as with saved samples
 */
record FamilyFindings(
    Map<String, Map<String, String>> members,
    int count,
    Set<List<String>> calls,
    List<String> problems,
    boolean isAsWritten) {
  static final FamilyFindings NOTHING_YET =
      new FamilyFindings(
          Map.of(),
          0,
          Set.of(),
          List.of(
              "its members have not been discovered; call Cluster.discover(source) before fetching samples"),
          false);

  /**
   * Returns the findings of a round. Whatever went wrong, no previous member or call is lost.
   *
   * @param max the most members that the family can have
   * @param kept the members that stay because they still have a target
   */
  static FamilyFindings of(
      Family family,
      int max,
      Map<Lookup, Lookups.Result> results,
      Map<String, Map<String, String>> kept,
      FamilyFindings previous) {
    Lookups.Result each = Objects.requireNonNull(results.get(family.each()));
    Map<String, Map<String, String>> members = members(family, each.rows());
    kept.forEach(members::putIfAbsent);
    boolean hasNameless = members.remove("") != null;
    List<String> problems = new ArrayList<>();
    if (members.keySet().removeIf(name -> name.length() > Family.MAX_NAME_LENGTH)) {
      problems.add(
          "a value of the label '%s' has more than %d characters, and is not rated; exclude it in the query of 'each'"
              .formatted(family.label(), Family.MAX_NAME_LENGTH));
    }
    problem(family, max, each.failure(), members.size(), hasNameless).ifPresent(problems::add);
    if (!problems.isEmpty()) {
      previous.members().forEach(members::putIfAbsent);
    }
    if (members.size() > max) {
      members = previous.members();
    }
    Set<List<String>> calls =
        family
            .calls()
            .map(results::get)
            .map(result -> calls(result, previous, problems))
            .orElse(Set.of());
    return new FamilyFindings(
        members, members.size() + (hasNameless ? 1 : 0), calls, problems, each.isAsWritten());
  }

  /**
   * If the rows of a member disagree on a label, its first value that is not empty is used. A
   * member may be in several stacks, so a family with stacks lists all its namespaces.
   */
  static Map<String, Map<String, String>> members(Family family, Set<List<String>> rows) {
    Map<String, Map<String, String>> members = new TreeMap<>();
    for (List<String> row : rows) {
      Map<String, String> labels = members.computeIfAbsent(row.get(0), name -> new HashMap<>());
      for (int i = 1; i < row.size(); i++) {
        if (!row.get(i).isEmpty()) {
          String label = family.each().labels().get(i);
          labels.merge(
              label, row.get(i), (old, next) -> family.namesStacks(label) ? old + "," + next : old);
        }
      }
    }
    return members;
  }

  private static Optional<String> problem(
      Family family, int max, String failure, int found, boolean hasNameless) {
    if (!failure.isEmpty()) {
      return Optional.of("the discovery of members failed: " + failure);
    }
    if (found > max) {
      return Optional.of(
          "discovery found %d members, but this family can have at most %d; narrow the query of 'each', or choose a label with fewer values"
              .formatted(found, max));
    }
    if (found == 0 && hasNameless) {
      return Optional.of(
          "no series that the query of 'each' returns has the label '%s'; correct 'label' or the query"
              .formatted(family.label()));
    }
    return found >= family.atLeast()
        ? Optional.empty()
        : Optional.of(
            "discovery found %s, but expects at least %d; check the query of 'each', or lower 'at-least'"
                .formatted(Text.count(found, "member"), family.atLeast()));
  }

  private static Set<List<String>> calls(
      Lookups.Result result, FamilyFindings previous, List<String> problems) {
    if (!result.failure().isEmpty()) {
      if (problems.stream().noneMatch(problem -> problem.endsWith(result.failure()))) {
        problems.add("the discovery of calls failed: " + result.failure());
      }
      return previous.calls().isEmpty() && result.rows().size() <= Family.MAX_CALLS
          ? result.rows()
          : previous.calls();
    }
    if (result.rows().size() > Family.MAX_CALLS) {
      problems.add(
          "discovery found %d calls, but a family can have at most %d; narrow the query of 'calls'"
              .formatted(result.rows().size(), Family.MAX_CALLS));
      return previous.calls();
    }
    return result.rows();
  }

  /** Returns whether nothing is known about the members. */
  boolean isBlind() {
    return members.isEmpty() && !problems.isEmpty();
  }
}
