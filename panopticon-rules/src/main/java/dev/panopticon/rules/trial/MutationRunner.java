package dev.panopticon.rules.trial;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.rules.internal.yaml.Node.Entry;
import dev.panopticon.rules.problem.Problems;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Applies small mutations to rules, one at a time, and finds a test that fails because of each.
 *
 * <p>The time grows with the number of mutations, not with their number times that of the checks:
 * only what a mutation changes is read again, and only the tests that it can affect are run.
 */
final class MutationRunner {
  private final Path file;
  private final RuleMutator original;

  /** The tests with the same parameters, and the rules that these give. */
  private final Map<RuleMutator, MutatedRules> byParameters = new LinkedHashMap<>();

  private MutationRunner(Path file, List<RuleTest> tests) {
    this.file = file;
    RulesUnderTest rules = tests.get(0).setup().rules();
    Map<Cluster, List<RuleTest>> byCluster = new LinkedHashMap<>();
    for (RuleTest test : tests) {
      Cluster cluster = test.setup().cluster(test.setup().rules()).orElseThrow();
      byCluster.computeIfAbsent(cluster, first -> new ArrayList<>()).add(test);
    }
    byCluster.forEach(
        (cluster, group) ->
            byParameters.put(
                mutator(group.get(0).setup().rules(), group.get(0).setup().parameters())
                    .orElseThrow(),
                new MutatedRules(cluster, group)));
    RuleMutator first = byParameters.keySet().iterator().next();
    this.original = // the parameters of a test give what has no default
        mutator(rules, Map.of())
            .map(one -> one.original().cluster().equals(first.original().cluster()) ? first : one)
            .orElse(first);
  }

  private static Optional<RuleMutator> mutator(
      RulesUnderTest rules, Map<String, Entry> parameters) {
    return rules
        .loaded(parameters, new Problems())
        .map(loaded -> new RuleMutator(rules, parameters, loaded));
  }

  static List<Mutant> of(List<RuleTest> tests, Consumer<Mutant> onTried) {
    return runnersOf(tests).stream().flatMap(runner -> runner.mutants(onTried).stream()).toList();
  }

  /** Returns a runner for each rule file. */
  static List<MutationRunner> runnersOf(List<RuleTest> tests) {
    Map<Path, List<RuleTest>> byRules = new LinkedHashMap<>();
    tests.stream()
        .filter(RuleTest::isMet)
        .forEach(
            test -> byRules.computeIfAbsent(test.rules(), file -> new ArrayList<>()).add(test));
    return byRules.entrySet().stream()
        .map(entry -> new MutationRunner(entry.getKey(), entry.getValue()))
        .toList();
  }

  List<Mutant> mutants(Consumer<Mutant> onTried) {
    EquivalentMutations equivalent = new EquivalentMutations(original.original().cluster());
    List<Mutant> mutants = new ArrayList<>();
    for (Mutation mutation : MutationFinder.in(original.original())) {
      Optional<ChangedParts> changed = original.apply(mutation);
      if (changed.isPresent() && !equivalent.isEquivalent(mutation, changed.get())) {
        Mutant mutant =
            new Mutant(
                file,
                mutation.path(),
                mutation.place(),
                mutation.before(),
                mutation.after(),
                noticing(mutation, changed.get()));
        onTried.accept(mutant);
        mutants.add(mutant);
      }
    }
    return mutants;
  }

  private Optional<RuleTest> noticing(Mutation mutation, ChangedParts ofOriginal) {
    for (Map.Entry<RuleMutator, MutatedRules> rules : byParameters.entrySet()) {
      Optional<ChangedParts> changed =
          rules.getKey() == original ? Optional.of(ofOriginal) : rules.getKey().apply(mutation);
      Optional<RuleTest> noticed =
          changed.isPresent()
              ? rules.getValue().noticing(changed.get())
              : Optional.of(rules.getValue().firstTest()); // which cannot load the rules any more
      if (noticed.isPresent()) {
        return noticed;
      }
    }
    return Optional.empty();
  }

  /** Returns the total number of test runs for all mutations. */
  int runs() {
    return byParameters.values().stream().mapToInt(MutatedRules::runs).sum();
  }
}
