package dev.panopticon.core.internal.series;

import java.util.List;

/** A formula from a rule file. Its text names its parameters, but does not show their values. */
public interface CompiledFormula {
  /** Returns the constant operands from left to right, including the values of parameters. */
  List<Double> constants();
}
