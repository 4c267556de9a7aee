package dev.panopticon.rules.lint;

import dev.panopticon.rules.internal.expression.ExpressionNode;
import dev.panopticon.rules.internal.expression.ExpressionNode.Label;
import dev.panopticon.rules.internal.loader.source.ShippedPacks;
import dev.panopticon.rules.internal.suppress.Findings;
import dev.panopticon.rules.internal.yaml.Node.Entry;
import dev.panopticon.rules.internal.yaml.Node.Scalar;
import dev.panopticon.rules.lint.Lint.CheckLint;
import dev.panopticon.rules.problem.Code;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds queried numbers that do not affect the rating. */
final class UnratedNumberLint implements CheckLint {
  private static final List<String> RATINGS =
      List.of("healthy", "warning", "value", "idle", "undercount");

  @Override
  public void inspect(LintedCheck check) {
    List<ExpressionNode> ratings =
        RATINGS.stream().flatMap(key -> check.term(key).stream()).toList();
    if (!check.map().has("healthy")) {
      return; // a removal has no conditions
    }
    Set<String> used = ratings.stream().flatMap(ExpressionNode::names).collect(Collectors.toSet());
    boolean readsLabels =
        ratings.stream().flatMap(ExpressionNode::all).anyMatch(part -> part instanceof Label);
    boolean namesVoters = readsLabels || check.map().has("absent");
    Stream<Scalar> ofQueries =
        check.map().section("queries").stream()
            .map(Entry::key)
            .skip(namesVoters ? 1 : 0); // the first does
    Stream<Scalar> ofSplit = check.map().section("split-by").scalars();
    Stream.concat(ofQueries, ofSplit)
        .filter(name -> !used.contains(name.text().strip()))
        .forEach(name -> unrated(name, check));
  }

  private static void unrated(Scalar name, LintedCheck check) {
    // An override need not use every query of a shipped pack, which may gain some.
    Findings findings =
        ShippedPacks.contain(name.place()) ? check.findings().muted() : check.findings();
    findings.add(
        Code.UNRATED_NUMBER,
        name.place(),
        "'%s' does not affect the rating; use it in 'healthy' or 'warning', or remove it"
            .formatted(name.text().strip()));
  }
}
