package dev.panopticon.rules.lint;

import dev.panopticon.core.check.Question;
import dev.panopticon.core.sample.SampleText;
import dev.panopticon.rules.internal.expression.ExpressionCompiler;
import dev.panopticon.rules.internal.expression.ExpressionNode;
import dev.panopticon.rules.internal.expression.ExpressionNode.Binary;
import dev.panopticon.rules.internal.expression.ExpressionNode.Call;
import dev.panopticon.rules.internal.expression.ExpressionNode.Extent;
import dev.panopticon.rules.internal.expression.ExpressionNode.Literal;
import dev.panopticon.rules.internal.expression.ExpressionNode.Name;
import dev.panopticon.rules.internal.suppress.Findings;
import dev.panopticon.rules.internal.yaml.Node.Scalar;
import dev.panopticon.rules.lint.Lint.CheckLint;
import dev.panopticon.rules.problem.Code;
import dev.panopticon.rules.problem.Place;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Finds majorities computed by hand, and literals where the number of voters is meant. */
final class ExpressionLint implements CheckLint {
  static final List<String> CONDITIONS = List.of("valid", "healthy", "warning", "expect");

  @Override
  public void inspect(LintedCheck check) {
    for (String key : CONDITIONS) {
      check.scalar(key).ifPresent(text -> condition(text, check));
    }
    List<Scalar> computed = new ArrayList<>();
    CONDITIONS.forEach(key -> check.scalar(key).ifPresent(computed::add));
    check.scalar("value").ifPresent(computed::add);
    check.scalar("voters").ifPresent(computed::add);
    check
        .map()
        .section("combine")
        .scalars()
        .filter(rung -> !rung.text().strip().endsWith("%"))
        .forEach(computed::add);
    computed.forEach(text -> quorum(text, check.terms(), check.findings()));
  }

  private static void condition(Scalar text, LintedCheck check) {
    Optional<ExpressionNode> term = check.term(text);
    if (term.isPresent()) {
      halves(text, term.get(), check);
      sizes(check)
          .forEach((name, size) -> literals(text, term.get(), Map.entry(name, size), check));
    }
  }

  /** The parameters that say how many voters there are; a size of 1 equals too many literals. */
  private static Map<String, Double> sizes(LintedCheck check) {
    Map<String, Double> sizes = new java.util.TreeMap<>();
    Map<String, Object> known = check.parametersOfVoters();
    check.voters().stream()
        .flatMap(ExpressionNode::names)
        .filter(name -> known.get(name) instanceof Double)
        .forEach(name -> sizes.put(name, (Double) known.get(name)));
    sizes.values().removeIf(size -> size <= 1);
    return sizes;
  }

  private static void literals(
      Scalar text, ExpressionNode term, Map.Entry<String, Double> size, LintedCheck check) {
    term.all()
        .filter(part -> part instanceof Binary binary && binary.isOrdering())
        .filter(part -> !part.isConstant(check.numbers()) && !isShare(part, check))
        .flatMap(part -> part.parts().stream())
        .filter(part -> part instanceof Literal literal && literal.number() == size.getValue())
        .forEach(literal ->
            check.report(
                Code.LITERAL_SIZE,
                place(text, literal),
                "%s equals the number of voters, '%s'; if that is meant, %s the parameter, so that the check stays correct if the number changes"
                    .formatted(
                        SampleText.number(size.getValue()),
                        size.getKey(),
                        check.knows(size.getKey(), text) ? "write" : "declare and write")));
  }

  /** A quotient counts no voters, whatever it is compared with. */
  private static boolean isShare(ExpressionNode comparison, LintedCheck check) {
    boolean isOfValue = comparison.names().anyMatch(Question.VALUE::equals);
    Stream<ExpressionNode> value = check.term("value").filter(any -> isOfValue).stream();
    return Stream.concat(Stream.of(comparison), value)
        .flatMap(ExpressionNode::all)
        .filter(part -> !part.isConstant(check.numbers()))
        .anyMatch(part ->
            (part instanceof Binary binary && binary.sign().equals("/"))
                || (part instanceof Call call && call.function().equals("percent")));
  }

  /** Reports half of the voters as a limit. */
  private static void halves(Scalar text, ExpressionNode term, LintedCheck check) {
    Set<String> sizes = sizes(check).keySet();
    term.all()
        .filter(part -> part instanceof Binary binary && binary.isOrdering())
        .flatMap(comparison -> comparison.parts().stream())
        .filter(side ->
            MajorityPattern.halfOf(side)
                .filter(whole -> whole instanceof Name name && sizes.contains(name.name()))
                .isPresent())
        .forEach(side ->
            check.report(
                Code.HAND_WRITTEN_QUORUM,
                place(text, side),
                "half of the voters are not a majority; compare with >= quorum(%s), or < quorum(%1$s)"
                    .formatted(side.names().findFirst().orElseThrow())));
  }

  /** Reports majorities that are computed by hand. */
  static void quorum(Scalar text, ExpressionCompiler terms, Findings findings) {
    for (ExpressionNode term : terms.term(text).stream().flatMap(ExpressionNode::all).toList()) {
      Optional<ExpressionNode> whole = MajorityPattern.of(term);
      if (whole.isPresent()) {
        findings.add(
            Code.HAND_WRITTEN_QUORUM,
            place(text, term),
            "this computes a majority by hand, and division does not round; write quorum(%s)"
                .formatted(part(text, whole.get())));
      }
    }
  }

  /** Returns a term as it is written. */
  static String part(Scalar text, ExpressionNode term) {
    Extent extent = term.extent();
    return text.text().substring(extent.offset(), extent.offset() + extent.length());
  }

  static Place place(Scalar text, ExpressionNode term) {
    return text.place(term.extent().offset(), term.extent().length());
  }
}
