package dev.panopticon.rules.internal.expression;

import dev.panopticon.core.check.Condition;
import dev.panopticon.core.check.Condition.Limit;
import dev.panopticon.core.check.Condition.Test;
import dev.panopticon.core.check.Condition.Truth;
import dev.panopticon.core.check.Measure;
import dev.panopticon.core.check.Question;
import dev.panopticon.core.check.Row;
import dev.panopticon.rules.internal.expression.Expression.Numeric;
import dev.panopticon.rules.internal.expression.Expression.Text;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The tests that conditions are compiled to, besides {@link Condition.Limit}. They keep their
 * structure, so that it can be translated to PromQL.
 */
public sealed interface CompiledTest extends Test {
  /** {@code true} or {@code false}. */
  record Fixed(Truth truth) implements CompiledTest {
    @Override
    public Truth of(Row row) {
      return truth;
    }
  }

  /**
   * A comparison of two numbers. It looks up its result in an array, because sample values come in
   * no order and the processor would often mispredict a branch.
   */
  final class Comparison implements CompiledTest {
    private static final int LESS = 1;
    private static final int GREATER = 2;
    private static final int EQUAL = LESS + GREATER;

    private final Numeric left;
    private final Numeric right;

    /**
     * The results by index. Index 0 is for NaN, for which neither {@code <=} nor {@code >=} holds.
     */
    private final Truth[] results;

    /** Creates a comparison with its results for a left number that is less, equal or greater. */
    public Comparison(Numeric left, Numeric right, Truth less, Truth equal, Truth greater) {
      this.left = left;
      this.right = right;
      this.results = new Truth[] {Truth.UNDEFINED, less, greater, equal};
    }

    @Override
    public Truth of(Row row) {
      double one = Numeric.value(left, row);
      double other = Numeric.value(right, row);
      return results[(one <= other ? LESS : 0) + (one >= other ? GREATER : 0)];
    }

    @Override
    public List<Limit> limitsOfValue(Question question) {
      int place = question.names().size() - 1;
      Object value = question.value().map(Measure::formula).orElse(null);
      if (left.equals(value) && right instanceof Numeric.Constant limit) {
        return List.of(new Limit(place, limit.number(), less(), equal(), greater()));
      }
      return right.equals(value) && left instanceof Numeric.Constant limit
          ? List.of(new Limit(place, limit.number(), greater(), equal(), less()))
          : List.of();
    }

    /** Returns the left operand. */
    public Numeric left() {
      return left;
    }

    /** Returns the right operand. */
    public Numeric right() {
      return right;
    }

    /** Returns the result if the left number is less than the right one. */
    public Truth less() {
      return results[LESS];
    }

    /** Returns the result if the numbers are equal. */
    public Truth equal() {
      return results[EQUAL];
    }

    /** Returns the result if the left number is greater than the right one. */
    public Truth greater() {
      return results[GREATER];
    }

    @Override
    public boolean equals(@Nullable Object object) {
      return object instanceof Comparison other
          && left.equals(other.left)
          && right.equals(other.right)
          && Arrays.equals(results, other.results);
    }

    @Override
    public int hashCode() {
      return Objects.hash(left, right, Arrays.hashCode(results));
    }

    @Override
    public String toString() {
      return "Comparison" + List.of(left, right, less(), equal(), greater());
    }
  }

  /** The equality of two strings. */
  record SameText(Text left, Text right) implements CompiledTest {
    @Override
    public Truth of(Row row) {
      return Truth.of(left.of(row).equals(right.of(row)));
    }
  }

  /** A negation. */
  record Not(Test test) implements CompiledTest {
    @Override
    public Truth of(Row row) {
      return opposite(Condition.of(test, row));
    }

    @Override
    public List<Limit> limitsOfValue(Question question) {
      return test.limitsOfValue(question).stream()
          .map(one ->
              new Limit(
                  one.place(),
                  one.limit(),
                  opposite(one.less()),
                  opposite(one.equal()),
                  opposite(one.greater())))
          .toList();
    }

    private static Truth opposite(Truth truth) {
      return switch (truth) {
        case HOLDS -> Truth.FAILS;
        case FAILS -> Truth.HOLDS;
        case UNDEFINED -> Truth.UNDEFINED;
      };
    }
  }

  /**
   * Tests joined by {@code &&} or {@code ||}, which run from left to right until the result is
   * known. They are kept in an array, which is measurably faster here than a list.
   */
  final class Chain implements CompiledTest {
    private final Test[] parts;
    private final Truth goOn;

    /** Creates a chain of at least one test; see {@link #goOn()}. */
    public Chain(List<Test> parts, Truth goOn) {
      this.parts = parts.toArray(new Test[0]);
      this.goOn = goOn;
    }

    @Override
    public Truth of(Row row) {
      Truth truth = goOn;
      for (int i = 0; i < parts.length && truth == goOn; i++) {
        truth = Condition.of(parts[i], row);
      }
      return truth;
    }

    /** A choice of several values, as in {@code oneOf}, has no single limit. */
    @Override
    public List<Limit> limitsOfValue(Question question) {
      List<Limit> limits =
          parts().stream().flatMap(part -> part.limitsOfValue(question).stream()).toList();
      boolean isChoice =
          goOn == Truth.FAILS
              && limits.size() > 1
              && limits.stream().allMatch(one -> one.less() == one.greater());
      return isChoice ? List.of() : limits;
    }

    /** Returns the tests, of which there is at least one. */
    public List<Test> parts() {
      return List.of(parts);
    }

    /**
     * Returns the result after which the next test runs: holds for {@code &&}, fails for {@code
     * ||}.
     */
    public Truth goOn() {
      return goOn;
    }

    @Override
    public boolean equals(@Nullable Object object) {
      return object instanceof Chain other
          && goOn == other.goOn
          && Arrays.equals(parts, other.parts);
    }

    @Override
    public int hashCode() {
      return Objects.hash(Arrays.hashCode(parts), goOn);
    }

    @Override
    public String toString() {
      return "Chain" + List.of(parts(), goOn);
    }
  }
}
