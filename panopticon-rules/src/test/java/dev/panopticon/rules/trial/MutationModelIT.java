package dev.panopticon.rules.trial;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.rules.internal.loader.Components;
import dev.panopticon.rules.internal.loader.LoadedCluster;
import dev.panopticon.rules.internal.yaml.Node.Entry;
import dev.panopticon.rules.problem.Problems;
import dev.panopticon.rules.trial.ChangedParts.ChangedCheck;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares the tests that {@link MutatedRules} selects with all tests, run on the whole rules. */
class MutationModelIT {
  /** With every third test alone, many mistakes survive. */
  @ParameterizedTest
  @CsvSource({
    "galera, 0", "galera, 1", "galera, 2",
    "patroni, 0", "patroni, 1", "patroni, 2",
    "swarm-mode, 0", "swarm-mode, 1", "swarm-mode, 2"
  })
  void mutants_ofSomeTests_surviveAsIfAllTestsRan(String pack, int third) {
    List<RuleTest> all = RuleTests.load(Path.of("../rules/tests/" + pack + ".yaml")).tests();
    RulesUnderTest rules = all.get(0).setup().rules();
    Map<String, Entry> parameters = all.get(0).setup().parameters();
    LoadedCluster loaded = rules.loaded(parameters, new Problems()).orElseThrow();
    List<RuleTest> tests = new ArrayList<>();
    for (int i = third; i < all.size(); i += 3) {
      if (all.get(i).setup().cluster(rules).orElseThrow() == loaded.cluster()) {
        tests.add(all.get(i));
      }
    }
    Map<String, Boolean> survivors = new TreeMap<>();
    MutationRunner.of(tests, tried -> {})
        .forEach(mutant -> survivors.put(text(mutant.path(), mutant.after()), mutant.isSurvivor()));

    RuleMutator mutator = new RuleMutator(rules, parameters, loaded);
    Map<String, Boolean> expected = new TreeMap<>(survivors);
    for (Mutation mutation : MutationFinder.in(loaded, false)) {
      String text = text(mutation.path(), mutation.after());
      ChangedParts changed = mutator.apply(mutation).orElse(ChangedParts.none());
      if (survivors.containsKey(text)
          && changed.checks().stream().noneMatch(ChangedCheck::asksOtherQueries)) {
        Cluster whole = whole(loaded.cluster(), changed);
        expected.put(text, tests.stream().noneMatch(test -> test.notices(whole, test.snapshots())));
      }
    }
    assertThat(survivors).isEqualTo(expected).containsValues(true, false);
  }

  private static String text(String path, String after) {
    return path + ": " + after;
  }

  private static Cluster whole(Cluster original, ChangedParts changed) {
    List<Component> components = new ArrayList<>();
    for (Component component : original.components()) {
      List<Check> checks = component.checks().stream().map(changed::after).toList();
      components.add(Components.withChecks(checks, changed.after(component)));
    }
    return original.withComponents(components);
  }
}
