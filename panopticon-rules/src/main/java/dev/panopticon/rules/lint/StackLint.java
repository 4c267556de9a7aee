package dev.panopticon.rules.lint;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.internal.text.Text;
import dev.panopticon.rules.internal.loader.ComponentKind;
import dev.panopticon.rules.internal.loader.LoadedCluster.LoadedComponent;
import dev.panopticon.rules.internal.yaml.Node;
import dev.panopticon.rules.internal.yaml.Node.Scalar;
import dev.panopticon.rules.lint.Lint.LintedCluster;
import dev.panopticon.rules.problem.Code;
import dev.panopticon.rules.problem.Suggestion;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Finds components whose place in a stack is wrong or unclear: a mistyped name, or no kind. */
record StackLint(LintedCluster cluster) {
  private static final int MAX_SHORT_WORD = 5;

  void inspect() {
    findMistypedNames();
    cluster.components().forEach(this::findMissingKind);
  }

  private void findMissingKind(LoadedComponent component) {
    ComponentKind kind = ComponentKind.of(component);
    // A working service also shows that only the exporter of a store is down.
    boolean hasExporter =
        component.component().checks().stream().anyMatch(one -> one.exporter().isPresent());
    if ((kind.isInDoubt() && cluster.cluster().downgradesUnneeded())
        || (kind.mayBePlatform() && hasExporter)) {
      stacks(component)
          .findFirst()
          .ifPresent(stack ->
              cluster.report(
                  component,
                  Code.MISSING_KIND,
                  stack.place(),
                  ("'%s' states no kind, which decides whether services that work can lower its rating;"
                          + " add `init: { kind: platform }` to it if no request passes through it, `%s` if requests do, or `unknown` if its outage must always page")
                      .formatted(
                          component.component().id(),
                          component.component().checks().stream().anyMatch(Check::isSymptom)
                              ? "service"
                              : "store")));
    }
  }

  private void findMistypedNames() {
    Map<String, Integer> sizes = new TreeMap<>(Map.of("all", 0));
    cluster.components().stream()
        .flatMap(StackLint::stacks)
        .forEach(name -> sizes.merge(name.text(), 1, Integer::sum));
    for (LoadedComponent component : cluster.components()) {
      stacks(component)
          .filter(name ->
              sizes.getOrDefault(name.text(), 0) == 1 && !isConfirmed(name.text(), component))
          .forEach(name ->
              meant(name.text(), sizes.keySet())
                  .ifPresent(other ->
                      cluster.report(
                          component,
                          Code.ORPHAN,
                          name.place(),
                          "'%s' is alone in the stack '%s', so it is not linked to the faults of others; did you mean '%s'?"
                              .formatted(component.component().id(), name.text(), other))));
    }
  }

  private static Stream<Scalar> stacks(LoadedComponent component) {
    return component.source().map().get("stack").stream().flatMap(Node::scalars);
  }

  /** A name is no mistake if it is a default, or if the component has it a second time. */
  private boolean isConfirmed(String stack, LoadedComponent component) {
    return Set.of("main", "all").contains(stack)
        || cluster.isOfFamily(component)
        || component.component().id().contains(stack)
        || Stream.of("where", "labels")
            .flatMap(key -> component.source().map().section(key).scalars())
            .anyMatch(value -> value.text().equals(stack));
  }

  /** Names such as team-a and team-b, or shop1 and shop2, differ on purpose. */
  private static Optional<String> meant(String stack, Set<String> all) {
    return Suggestion.nearest(
            stack,
            all.stream()
                .filter(other -> other.length() > 2 && !stem(other).equals(stem(stack)))
                .toList())
        .filter(other -> other.equalsIgnoreCase(stack) || isSlip(stack, other));
  }

  /** One other letter makes another short word, as in mail and main. */
  private static boolean isSlip(String stack, String other) {
    boolean isOtherWord =
        stack.length() == other.length()
            && stack.length() <= MAX_SHORT_WORD
            && stack.chars().sum() != other.chars().sum();
    return !isOtherWord && Text.editDistance(stack, other, 1) <= 1;
  }

  private static String stem(String name) {
    return name.replaceAll("[-_.][a-z]{1,2}$|[-_.]?\\d+", "");
  }
}
