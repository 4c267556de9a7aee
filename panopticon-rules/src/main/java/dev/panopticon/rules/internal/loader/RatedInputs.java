package dev.panopticon.rules.internal.loader;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.Question.Input;
import java.util.List;

/** Says which queries a check cannot do without, although {@code absent} stands in for them. */
public final class RatedInputs {
  private RatedInputs() {}

  /** Returns whether the formula of its value reads an input. */
  public static boolean isInValue(Input input, Check check) {
    return check.question().value().filter(value -> reads(value.text(), input)).isPresent();
  }

  /** Returns whether its condition {@code valid} reads an input. */
  public static boolean isInValid(Input input, Check check) {
    return check.bands().valid().filter(valid -> reads(valid.text(), input)).isPresent();
  }

  private static boolean reads(String formula, Input input) {
    return List.of(formula.split("\\W+", -1)).contains(input.name());
  }
}
