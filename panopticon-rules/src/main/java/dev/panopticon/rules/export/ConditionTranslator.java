package dev.panopticon.rules.export;

import dev.panopticon.core.check.Bands;
import dev.panopticon.core.check.Condition.Limit;
import dev.panopticon.core.check.Condition.Test;
import dev.panopticon.core.check.Condition.Truth;
import dev.panopticon.rules.internal.expression.CompiledTest.Chain;
import dev.panopticon.rules.internal.expression.CompiledTest.Comparison;
import dev.panopticon.rules.internal.expression.CompiledTest.Fixed;
import dev.panopticon.rules.internal.expression.CompiledTest.Not;
import dev.panopticon.rules.internal.expression.CompiledTest.SameText;
import dev.panopticon.rules.internal.expression.Expression.Numeric;
import dev.panopticon.rules.internal.expression.Expression.Text;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Translates a condition to the rows in which it holds, or to those in which it fails. A row in
 * which it cannot be computed is in neither set.
 *
 * @param isForUsableRows whether the caller drops the rows that lack a number or the check's value
 */
record ConditionTranslator(NumberTranslator numbers, boolean isForUsableRows) {
  /** Returns the parts of {@code valid} that must all hold. */
  static List<Test> requirements(Bands bands) {
    return bands
        .valid()
        .map(valid ->
            valid.test() instanceof Chain chain && chain.goOn() == Truth.HOLDS
                ? chain.parts()
                : List.of(valid.test()))
        .orElse(List.of());
  }

  /** Returns the result of a comparison for one number. */
  static Truth truth(Limit limit, double number) {
    return truth(asWritten(limit).orElseThrow(), number, limit.limit());
  }

  private static Truth truth(Comparison comparison, double left, double right) {
    if (left == right) {
      return comparison.equal();
    }
    if (left < right) {
      return comparison.less();
    }
    return left > right ? comparison.greater() : Truth.UNDEFINED;
  }

  /**
   * Returns the test as a comparison, if it is one. The number that is nearer to the rows is on the
   * left, because PromQL keeps the values of that side, and further comparisons can then follow.
   */
  Optional<Comparison> comparison(Test test) {
    return asWritten(test)
        .map(both ->
            NumberTranslator.isScalar(both.left())
                    || (numbers.isOfRows(both.right()) && !numbers.isOfRows(both.left()))
                ? mirrored(both)
                : both);
  }

  private static Comparison mirrored(Comparison both) {
    return new Comparison(
        /* left= */ both.right(),
        /* right= */ both.left(),
        /* less= */ both.greater(),
        both.equal(),
        /* greater= */ both.less());
  }

  private static Optional<Comparison> asWritten(Test test) {
    if (test instanceof Limit limit) {
      return Optional.of(
          new Comparison(
              new Numeric.Column(limit.place()),
              new Numeric.Constant(limit.limit()),
              limit.less(),
              limit.equal(),
              limit.greater()));
    }
    return test instanceof Comparison comparison ? Optional.of(comparison) : Optional.empty();
  }

  /** Returns the operator that keeps the numbers for which a comparison has this result. */
  static String sign(Comparison comparison, Truth wanted) {
    boolean allowsEqual = comparison.equal() == wanted;
    if (comparison.less() == comparison.greater()) {
      return allowsEqual ? "==" : "!=";
    }
    return (comparison.less() == wanted ? "<" : ">") + (allowsEqual ? "=" : "");
  }

  /** Returns the rows in which a test has this result, which is not {@code UNDEFINED}. */
  RowSet where(Test test, Truth wanted) {
    if (test instanceof Not not) {
      return where(not.test(), opposite(wanted));
    }
    if (test instanceof Chain chain) {
      return where(chain, wanted);
    }
    Optional<Comparison> comparison = comparison(test);
    if (comparison.isPresent()
        && comparison.get().left() instanceof Numeric.Constant left
        && comparison.get().right() instanceof Numeric.Constant right) {
      return constant(truth(comparison.get(), left.number(), right.number()) == wanted);
    }
    if (comparison.isPresent()) {
      return withNumbers(comparison.get()).and(compare(test, comparison.get(), wanted));
    }
    RowSet holds =
        test instanceof SameText same
            ? sameText(same.left(), same.right())
            : constant(((Fixed) test).truth() == Truth.HOLDS);
    return wanted == Truth.HOLDS ? holds : holds.not();
  }

  /** A chain ends at the first part that does not go on, even if that part cannot be computed. */
  private RowSet where(Chain chain, Truth wanted) {
    List<Test> parts = chain.parts();
    if (wanted == chain.goOn()) {
      return parts.stream().map(part -> where(part, wanted)).reduce(constant(true), RowSet::and);
    }
    RowSet ends = constant(false);
    for (int i = parts.size() - 1; i >= 0; i--) {
      Test part = parts.get(i);
      RowSet later = isComputable(part) ? ends : where(part, chain.goOn()).and(ends);
      ends = where(part, wanted).or(later);
    }
    return ends;
  }

  /** Returns the rows in which a test either holds or fails. */
  RowSet whereComputable(Test test) {
    if (test instanceof Not not) {
      return whereComputable(not.test());
    }
    if (test instanceof Chain chain) {
      RowSet rest = constant(true);
      for (int i = chain.parts().size() - 1; i >= 0; i--) {
        Test part = chain.parts().get(i);
        rest = whereComputable(part).and(where(part, opposite(chain.goOn())).or(rest));
      }
      return rest;
    }
    return asWritten(test)
        .map(both -> computable(both.left()).and(computable(both.right())))
        .orElseGet(() -> constant(true));
  }

  private RowSet withNumbers(Comparison comparison) {
    Set<Integer> places = new TreeSet<>();
    if (!isForUsableRows) {
      places.addAll(numbers.places(comparison.left()));
      places.addAll(numbers.places(comparison.right()));
    }
    return places.stream()
        .map(place -> rows().usable(place, /* isProved= */ false))
        .reduce(constant(true), RowSet::and);
  }

  private RowSet compare(Test test, Comparison comparison, Truth wanted) {
    String sign = sign(comparison, wanted);
    if (test instanceof Limit limit
        && !Double.isNaN(limit.limit())
        && numbers.resolved(comparison.left()) instanceof Numeric.Column column) {
      return compareSamples(limit, comparison, wanted, column.index());
    }
    if (!sign.equals("!=")) {
      return RowSet.of(rows(), numbers.apply(comparison.left(), sign, comparison.right()));
    }
    // In PromQL, NaN is unequal to every number.
    return computable(comparison.left())
        .and(computable(comparison.right()))
        .and(RowSet.of(rows(), numbers.apply(comparison.left(), "==", comparison.right())).not());
  }

  /** Decides here how the number of {@code absent} compares, so that the rule need not. */
  private RowSet compareSamples(Limit limit, Comparison comparison, Truth wanted, int place) {
    Rows.Samples samples = rows().samples(place);
    OptionalDouble absent = samples.absent();
    boolean includesAbsent = absent.isPresent() && truth(limit, absent.getAsDouble()) == wanted;
    String sign = sign(comparison, includesAbsent ? opposite(wanted) : wanted);
    RowVector kept = samples.vector().map(all -> all.apply(sign, limit.limit()));
    RowSet set = RowSet.of(rows(), sign.equals("!=") ? kept.reading(Set.of()) : kept);
    return includesAbsent ? set.not() : set;
  }

  private RowSet computable(Numeric numeric) {
    boolean isSample = numbers.resolved(numeric) instanceof Numeric.Column;
    return isSample || isComputable(numeric)
        ? constant(true)
        : RowSet.of(rows(), numbers.translate(numeric).map(Promql::withoutNan));
  }

  private RowSet sameText(Text left, Text right) {
    if (left instanceof Text.Label label && right instanceof Text.Literal value) {
      return rows().having(CheckLabels.exported(label.name()), value.text());
    }
    if (left instanceof Text.Label one && right instanceof Text.Label other) {
      throw new NotExportableException(
          "PromQL cannot compare the labels '%s' and '%s'; compare each with a string"
              .formatted(one.name(), other.name()));
    }
    return right instanceof Text.Label
        ? sameText(/* left= */ right, /* right= */ left)
        : constant(left.equals(right));
  }

  /**
   * Returns whether two comparisons in these tests may read different samples of one query for the
   * same row. A comparison with a constant reads all samples, and any other reads the greatest. A
   * row could then fail although it passes with each single sample.
   */
  boolean mayMixSamples(List<Test> tests) {
    List<Comparison> all = tests.stream().flatMap(this::comparisons).toList();
    for (Comparison one : all) {
      if (numbers.resolved(one.left()) instanceof Numeric.Column column
          && one.right() instanceof Numeric.Constant
          && rows().samples(column.index()).vector().key().isPresent()
          && all.stream().filter(other -> reads(other, column.index())).count() > 1) {
        return true;
      }
    }
    return false;
  }

  private Stream<Comparison> comparisons(Test test) {
    if (test instanceof Chain chain) {
      return chain.parts().stream().flatMap(this::comparisons);
    }
    return test instanceof Not not ? comparisons(not.test()) : asWritten(test).stream();
  }

  private boolean reads(Comparison comparison, int place) {
    return numbers.places(comparison.left()).contains(place)
        || numbers.places(comparison.right()).contains(place);
  }

  /** Returns whether it is certain that a test holds or fails in each row that counts. */
  boolean isComputable(Test test) {
    if (test instanceof Chain chain) {
      return chain.parts().stream().allMatch(this::isComputable);
    }
    if (test instanceof Not not) {
      return isComputable(not.test());
    }
    return asWritten(test)
        .map(both -> isComputable(both.left()) && isComputable(both.right()))
        .orElse(true);
  }

  /** Returns whether it is certain that a number is not NaN in any row that counts. */
  @SuppressWarnings("ReferenceEquality") // a shortcut: a shared operand is visited once
  boolean isComputable(Numeric numeric) {
    if (numeric instanceof Numeric.Computed computed) {
      Numeric left = computed.left();
      Numeric right = computed.right();
      return switch (computed.operation()) {
            case ADD, SUBTRACT -> isFinite(left) || isFinite(right);
            case MULTIPLY -> computed.folded().isEmpty() && (isFactor(left) || isFactor(right));
            case DIVIDE, PERCENT -> isFactor(right);
            case REMAINDER, SECONDS -> false;
            case MIN, MAX, QUORUM, ABS, FLOOR, CEIL, ROUND, ROOT -> true;
          }
          && isComputable(left)
          && (right == left || isComputable(right));
    }
    if (numeric instanceof Numeric.Constant constant) {
      return !Double.isNaN(constant.number());
    }
    return isForUsableRows || numeric instanceof Numeric.Now;
  }

  private static boolean isFinite(Numeric numeric) {
    return numeric instanceof Numeric.Now
        || (numeric instanceof Numeric.Constant constant && Double.isFinite(constant.number()));
  }

  /** Returns whether it is a constant whose product with any number is a number. */
  private static boolean isFactor(Numeric numeric) {
    return numeric instanceof Numeric.Constant constant
        && Double.isFinite(constant.number())
        && constant.number() != 0;
  }

  private RowSet constant(boolean holds) {
    return holds ? RowSet.all(rows()) : RowSet.none(rows());
  }

  private Rows rows() {
    return numbers.rows();
  }

  private static Truth opposite(Truth truth) {
    return truth == Truth.HOLDS ? Truth.FAILS : Truth.HOLDS;
  }
}
