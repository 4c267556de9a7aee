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
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Applies small mutations to rules, one at a time, and finds a test that fails because of each.
 *
 * <p>The time grows with the number of mutations, not with their number times that of the checks:
 * only what a mutation changes is read again, and only the tests that it can affect are run.
 */
final class MutationRunner {
  private final Path file;
  private final boolean hasSeries;
  private final List<Variant> variants = new ArrayList<>();

  /** The rules whose values are mutated: those with the default parameters, if they load. */
  private final RuleMutator original;

  /**
   * The rules as one group of tests loads them. Tests can set parameters and discover members, so
   * one file can give several clusters, and each mutation has to be applied to all of them.
   */
  private record Variant(RuleMutator mutator, MutatedRules tests) {}

  private MutationRunner(Path file, List<RuleTest> tests) {
    this.file = file;
    this.hasSeries = tests.stream().anyMatch(RuleTest::hasSeries);
    for (List<RuleTest> group : groupBy(tests, MutationRunner::clusterOf).values()) {
      RuleTest.Setup setup = group.get(0).setup();
      RuleMutator mutator = mutator(setup.rules(), setup.parameters()).orElseThrow();
      variants.add(new Variant(mutator, new MutatedRules(mutator.original().cluster(), group)));
    }
    // Rules with a required parameter do not load with defaults. The first test then provides it.
    RuleMutator first = variants.get(0).mutator();
    RuleMutator withDefaults = mutator(tests.get(0).setup().rules(), Map.of()).orElse(first);
    // Sharing the mutator saves applying each mutation to the same cluster twice.
    boolean isSameCluster = withDefaults.original().cluster().equals(first.original().cluster());
    this.original = isSameCluster ? first : withDefaults;
  }

  private static Cluster clusterOf(RuleTest test) {
    return test.setup().cluster(test.setup().rules()).orElseThrow();
  }

  private static <K> Map<K, List<RuleTest>> groupBy(
      List<RuleTest> tests, Function<RuleTest, K> key) {
    return tests.stream()
        .collect(Collectors.groupingBy(key, LinkedHashMap::new, Collectors.toList()));
  }

  /** Returns empty if the rules do not load with these parameters. */
  private static Optional<RuleMutator> mutator(
      RulesUnderTest rules, Map<String, Entry> parameters) {
    return rules
        .loaded(parameters, new Problems())
        .map(loaded -> new RuleMutator(rules, parameters, loaded));
  }

  /**
   * Tries all mutations of the tested rule files, and reports each as soon as it has been tried.
   */
  static List<Mutant> of(List<RuleTest> tests, Consumer<Mutant> onTried) {
    return runnersOf(tests).stream().flatMap(runner -> runner.mutants(onTried).stream()).toList();
  }

  /**
   * Returns a runner for each rule file. A test that already fails proves nothing, and is left out.
   */
  static List<MutationRunner> runnersOf(List<RuleTest> tests) {
    List<RuleTest> passing = tests.stream().filter(RuleTest::isMet).toList();
    return groupBy(passing, RuleTest::rules).entrySet().stream()
        .map(entry -> new MutationRunner(entry.getKey(), entry.getValue()))
        .toList();
  }

  List<Mutant> mutants(Consumer<Mutant> onTried) {
    return tryEach(MutationFinder.in(original.original(), hasSeries), onTried);
  }

  /** Only a test with series runs the queries, and so can notice a wrong function. */
  List<Mutant> functionMutants(Consumer<Mutant> onTried) {
    return hasSeries
        ? tryEach(MutationFinder.ofFunctions(original.original()), onTried)
        : List.of();
  }

  private List<Mutant> tryEach(List<Mutation> mutations, Consumer<Mutant> onTried) {
    EquivalentMutations equivalent = new EquivalentMutations(original.original().cluster());
    List<Mutant> mutants = new ArrayList<>();
    for (Mutation mutation : mutations) {
      Optional<ChangedParts> changed = original.apply(mutation);
      if (changed.isEmpty() || equivalent.isEquivalent(mutation, changed.get())) {
        continue; // the loader rejects it, or no test could ever notice it
      }
      Optional<RuleTest> failing = firstFailingTest(mutation, changed.get());
      Mutant mutant =
          new Mutant(
              file,
              mutation.path(),
              mutation.place(),
              mutation.before(),
              mutation.after(),
              failing);
      onTried.accept(mutant);
      mutants.add(mutant);
    }
    return mutants;
  }

  private Optional<RuleTest> firstFailingTest(Mutation mutation, ChangedParts changedInOriginal) {
    for (Variant variant : variants) {
      RuleMutator mutator = variant.mutator();
      Optional<ChangedParts> changed =
          mutator == original ? Optional.of(changedInOriginal) : mutator.apply(mutation);
      if (changed.isEmpty()) { // the rules no longer load with these parameters, so all tests fail
        return Optional.of(variant.tests().firstTest());
      }
      Optional<RuleTest> failing = variant.tests().noticing(changed.get());
      if (failing.isPresent()) {
        return failing;
      }
    }
    return Optional.empty();
  }

  /** Returns the total number of test runs for all mutations. */
  int runs() {
    return variants.stream().mapToInt(variant -> variant.tests().runs()).sum();
  }
}
