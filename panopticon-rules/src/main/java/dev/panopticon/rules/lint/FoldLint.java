package dev.panopticon.rules.lint;

import dev.panopticon.core.check.Question.Fold;
import dev.panopticon.core.check.Question.Input;
import dev.panopticon.core.internal.text.Names;
import dev.panopticon.rules.internal.expression.ExpressionNode;
import dev.panopticon.rules.internal.expression.ExpressionNode.Binary;
import dev.panopticon.rules.internal.expression.ExpressionNode.Call;
import dev.panopticon.rules.internal.yaml.Node.Scalar;
import dev.panopticon.rules.lint.Lint.CheckLint;
import dev.panopticon.rules.problem.Code;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * Finds numbers that are folded before they are computed with, where the order matters: the least
 * free space divided by the least size is the share of no file system.
 */
final class FoldLint implements CheckLint {
  private static final List<String> KEYS = List.of("value", "valid", "healthy", "warning");
  private static final String PLAIN = "[\\w:]+(\\{[^{}]*})?";

  @Override
  public void inspect(LintedCheck check) {
    Optional<Fold> fold = check.check().question().fold().filter(by -> by != Fold.COUNT);
    if (fold.isPresent()) {
      KEYS.stream()
          .flatMap(key -> check.scalar(key).stream())
          .filter(text -> part(text, fold.get(), check).isPresent())
          .findFirst()
          .ifPresent(text -> report(text, fold.get(), check));
    }
  }

  /** Returns the outermost part of an expression that computes with what is folded too early. */
  private static Optional<ExpressionNode> part(Scalar text, Fold fold, LintedCheck check) {
    return check.term(text).stream()
        .flatMap(ExpressionNode::all)
        .filter(part -> !operation(part, fold).isEmpty())
        .filter(part -> isOfTwo(part, fold, check))
        .findFirst();
  }

  private static void report(Scalar text, Fold fold, LintedCheck check) {
    ExpressionNode part = part(text, fold, check).orElseThrow();
    check.report(Code.FOLDED_FIRST, ExpressionLint.place(text, part), message(part, fold, check));
  }

  /**
   * Returns the verb for an operation that must precede the fold, or an empty string for any other.
   */
  private static String operation(ExpressionNode part, Fold fold) {
    if (part instanceof Binary binary) {
      boolean isExtreme = fold != Fold.SUM;
      return switch (binary.sign()) {
        case "*" -> "multiplies";
        case "/" -> isExtreme ? "divides" : "";
        default -> isExtreme && binary.isComparison() ? "compares" : "";
      };
    }
    boolean isShare = part instanceof Call call && call.function().equals("percent");
    return isShare && fold != Fold.SUM ? "divides" : "";
  }

  private static boolean isOfTwo(ExpressionNode part, Fold fold, LintedCheck check) {
    Set<String> left = names(part.parts().get(0), fold, check);
    Set<String> right = names(part.parts().get(1), fold, check);
    return left.stream().anyMatch(one -> right.stream().anyMatch(other -> !one.equals(other)));
  }

  /** Returns the queried numbers in an expression; a quotient of two sums is no sum any more. */
  private static Set<String> names(ExpressionNode part, Fold fold, LintedCheck check) {
    Set<String> names = new LinkedHashSet<>();
    part.names().filter(check::isQueried).forEach(names::add);
    boolean isQuotient =
        (part instanceof Binary binary && binary.sign().equals("/"))
            || (part instanceof Call call && call.function().equals("percent"));
    boolean isOfSums =
        fold == Fold.SUM && isQuotient && part.parts().get(1).names().anyMatch(check::isQueried);
    return isOfSums ? Set.of() : names;
  }

  private static String message(ExpressionNode part, Fold fold, LintedCheck check) {
    String one = names(part.parts().get(0), fold, check).iterator().next();
    String other =
        names(part.parts().get(1), fold, check).stream()
            .filter(name -> !name.equals(one))
            .findFirst()
            .orElse(one);
    String by = fold.name().toLowerCase(Locale.ROOT);
    if (fold == Fold.SUM) {
      return "'fold: sum' adds up '%s' and '%s' before it multiplies them; write one query: %s"
          .formatted(one, other, product(one, other, check));
    }
    return "'fold: %s' takes the %s '%s' and the %2$s '%s' before it %s them; remove 'fold', so that matching samples are rated together and the worst rating is used"
        .formatted(
            by, fold == Fold.MIN ? "smallest" : "largest", one, other, operation(part, fold));
  }

  /** Returns the query that multiplies before it adds up. */
  private static String product(String one, String other, LintedCheck check) {
    String host = check.cluster().cluster().hostLabel();
    List<String> by =
        check.check().voters().by().stream()
            .map(label -> label.equals("host") ? host : label)
            .toList();
    return "sum%s(%s * on (%s) %s)"
        .formatted(
            by.isEmpty() ? "" : " by (" + Names.labels(by) + ") ",
            query(one, check),
            Names.label(host),
            query(other, check));
  }

  private static String query(String name, LintedCheck check) {
    return check.check().question().inputs().stream()
        .filter(input -> input.name().equals(name))
        .map(Input::alternatives)
        .map(alternatives -> alternatives.get(0).text())
        .map(text -> text.matches(PLAIN) ? text : "(" + text + ")")
        .findFirst()
        .orElse(name);
  }
}
