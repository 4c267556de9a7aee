package dev.panopticon.rules.lint;

import dev.panopticon.rules.internal.expression.ExpressionNode;
import dev.panopticon.rules.internal.expression.ExpressionNode.Binary;
import dev.panopticon.rules.internal.expression.ExpressionNode.Call;
import dev.panopticon.rules.internal.expression.ExpressionNode.Flag;
import dev.panopticon.rules.internal.expression.ExpressionNode.Label;
import dev.panopticon.rules.internal.expression.ExpressionNode.Name;
import dev.panopticon.rules.internal.yaml.Node.Scalar;
import dev.panopticon.rules.lint.Lint.CheckLint;
import dev.panopticon.rules.problem.Code;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds conditions, and parts of them, whose result does not depend on any sample. */
final class ConstantConditionLint implements CheckLint {
  /** The last two are reported only if they are constant as a whole. */
  private static final List<String> KEYS =
      List.of("valid", "healthy", "warning", "expect", "idle", "undercount");

  /** Of these, only parts: {@link BandLint} reports the whole. */
  private static final Set<String> RATINGS = Set.of("healthy", "warning");

  @Override
  public void inspect(LintedCheck check) {
    ThresholdSample sample = new ThresholdSample(check);
    for (String key : KEYS) {
      ExpressionNode term = check.term(key).orElse(null);
      if (term != null
          && (ExpressionLint.CONDITIONS.contains(key) || term.isConstant(check.numbers()))) {
        new Condition(key, check.scalar(key).orElseThrow(), check).inspect(term, sample);
      }
    }
  }

  /** Equality may be meant: whole numbers equal their floor. */
  static boolean isWithItself(ExpressionNode term, LintedCheck check) {
    return term instanceof Binary comparison
        && comparison.isOrdering()
        && comparison.parts().stream().anyMatch(Name.class::isInstance)
        && numbers(comparison.left(), check).size() == 1
        && numbers(comparison.left(), check).equals(numbers(comparison.right(), check))
        && comparison.all().noneMatch(Label.class::isInstance);
  }

  private static Set<String> numbers(ExpressionNode term, LintedCheck check) {
    return term.names().filter(check.numbers()::contains).collect(Collectors.toSet());
  }

  private record Condition(String key, Scalar text, LintedCheck check) {
    void inspect(ExpressionNode whole, ThresholdSample sample) {
      if (whole.isConstant(check.numbers())) {
        add(
            whole,
            "'%s' does not depend on any number: it %s; compare a number, or remove it"
                .formatted(key, outcome(whole)));
        return;
      }
      whole
          .all()
          .filter(part -> isComparison(part) && part.names().findAny().isEmpty())
          .filter(part -> part.isConstant(check.numbers()))
          .forEach(part ->
              add(
                  part,
                  "this part does not depend on anything: it %s; remove it"
                      .formatted(outcome(part))));
      List<ExpressionNode> withItself =
          whole.all().filter(part -> isWithItself(part, check)).toList();
      withItself.forEach(part ->
          add(
              part,
              "'%s' is compared with a value computed from itself; compare it with a number or a parameter"
                  .formatted(numbers(part, check).iterator().next())));
      if (withItself.isEmpty()) {
        required(whole, !RATINGS.contains(key), sample);
      }
    }

    /** Of several parts joined by {@code ||}, one that always held would make the whole hold. */
    private void required(ExpressionNode part, boolean isRequired, ThresholdSample sample) {
      boolean isAnd = part instanceof Binary binary && binary.sign().equals("&&");
      if (!isAnd && isRequired && !isSwitch(part) && sample.alwaysHolds(part, text)) {
        String what =
            part.extent().length() == text.text().length() ? "'" + key + "'" : "this part";
        add(part, what + " always holds, whatever the sample is; correct or remove it");
      } else if (isAnd || (part instanceof Binary binary && binary.sign().equals("||"))) {
        part.parts().forEach(half -> required(half, isAnd, sample));
      }
    }

    /** A comparison of parameters may be meant to switch the rest off. */
    private boolean isSwitch(ExpressionNode part) {
      return part.all().anyMatch(one -> isComparison(one) && one.isConstant(check.numbers()));
    }

    private static boolean isComparison(ExpressionNode term) {
      return term instanceof Flag
          || (term instanceof Binary binary && binary.isComparison())
          || (term instanceof Call call && call.isOneOf());
    }

    private String outcome(ExpressionNode term) {
      return switch (term.truth(check.parameters())) {
        case HOLDS -> "always holds";
        case FAILS -> "never holds";
        case UNDEFINED -> "can never be computed";
      };
    }

    private void add(ExpressionNode part, String message) {
      check.report(Code.CONSTANT_CONDITION, ExpressionLint.place(text, part), message);
    }
  }
}
