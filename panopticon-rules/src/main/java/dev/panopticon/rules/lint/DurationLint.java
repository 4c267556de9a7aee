package dev.panopticon.rules.lint;

import dev.panopticon.core.check.Question;
import dev.panopticon.core.internal.promql.QueryFacts;
import dev.panopticon.core.internal.text.Durations;
import dev.panopticon.rules.internal.expression.ExpressionNode;
import dev.panopticon.rules.internal.expression.ExpressionNode.Binary;
import dev.panopticon.rules.internal.expression.ExpressionNode.Literal;
import dev.panopticon.rules.internal.expression.ExpressionNode.Name;
import dev.panopticon.rules.internal.yaml.Node.Scalar;
import dev.panopticon.rules.lint.Lint.CheckLint;
import dev.panopticon.rules.problem.Code;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds a duration that is compared with a number of hours, milliseconds or the like. A duration
 * stands for its seconds, so such a limit is either never or always reached.
 */
final class DurationLint implements CheckLint {

  @Override
  public void inspect(LintedCheck check) {
    for (String key : List.of("valid", "idle", "healthy", "warning")) {
      Optional<String> mistake = check.scalar(key).flatMap(text -> mistake(check, text));
      if (mistake.isPresent()) {
        check.report(Code.WRONG_UNIT, check.place(key), mistake.get());
        return;
      }
    }
  }

  private static Optional<String> mistake(LintedCheck check, Scalar condition) {
    return check.term(condition).stream()
        .flatMap(ExpressionNode::all)
        .filter(node -> node instanceof Binary binary && binary.isComparison())
        .flatMap(comparison -> mistake(check, condition, terms(comparison).toList()).stream())
        .findFirst();
  }

  private static Optional<String> mistake(
      LintedCheck check, Scalar condition, List<ExpressionNode> terms) {
    Optional<String> duration =
        terms.stream().flatMap(term -> duration(check, condition, term).stream()).findFirst();
    for (ExpressionNode term : duration.isPresent() ? terms : List.<ExpressionNode>of()) {
      if (term instanceof Name number && check.numbers().contains(number.name())) {
        TimeScale scale = scale(check, number.name()).orElse(TimeScale.SECONDS);
        if (scale != TimeScale.SECONDS) {
          return Optional.of(
              "'%1$s' stands for its seconds, but '%2$s' seems to be in %3$s; write '%2$s * %4$s' in its place"
                  .formatted(duration.orElseThrow(), number.name(), scale.word(), scale.one()));
        }
      }
    }
    return Optional.empty();
  }

  /** Returns the operands of comparisons, sums and differences, which must have one unit. */
  private static Stream<ExpressionNode> terms(ExpressionNode node) {
    return node instanceof Binary binary
            && (binary.isComparison() || binary.sign().equals("+") || binary.sign().equals("-"))
        ? node.parts().stream().flatMap(DurationLint::terms)
        : Stream.of(node);
  }

  /** Returns the text of a term, if it is a duration or a parameter that is one. */
  private static Optional<String> duration(
      LintedCheck check, Scalar condition, ExpressionNode term) {
    if (term instanceof Name name) {
      return Optional.of(name.name())
          .filter(one -> check.parameters().get(one) instanceof Duration);
    }
    if (term instanceof Literal literal && literal.number() != 0) {
      int start = term.extent().offset();
      return Optional.of(condition.text().substring(start, start + term.extent().length()))
          .filter(text -> Durations.parse(text).isPresent());
    }
    return Optional.empty();
  }

  /** The key {@code unit} only changes how a value is shown, so the query counts first. */
  private static Optional<TimeScale> scale(LintedCheck check, String number) {
    Optional<TimeScale> queried =
        QueryFacts.of(check.asQuery(number)).tree().flatMap(TimeScale::of);
    return queried.isPresent() || !number.equals(Question.VALUE)
        ? queried
        : TimeScale.named(check.map().text("unit"));
  }
}
