package dev.panopticon.core.check;

import dev.panopticon.core.internal.text.Numbers;
import dev.panopticon.core.sample.SampleText;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.Predicate;

/**
 * A condition that the sample values of an instance must meet, such as {@code value < 0.9}. It is
 * tested against a {@link Row}, which holds the instance's sample value for each query of the
 * check.
 *
 * <p>{@link #atLeast}, {@link #below} and similar methods compare the check's {@linkplain
 * Row#value() value} with a limit, which must not be NaN. For any other condition, use {@link
 * #of(String, Predicate)}.
 *
 * @param text the condition as written in a rule file, such as {@code value >= nodes}; used in
 *     explanations
 * @param where the values of the parameters used in {@code text}, such as {@code nodes = 3}; may be
 *     empty
 * @param test the function that evaluates the condition; must be thread-safe and free of side
 *     effects
 * @param parts the operands if this condition joins several with {@code &&}; otherwise empty
 */
public record Condition(String text, String where, Test test, List<Condition> parts) {

  /** The result of evaluating a condition. */
  public enum Truth {
    /** The condition holds. */
    HOLDS,
    /** The condition does not hold. */
    FAILS,
    /**
     * The condition cannot be evaluated, for example because of a division by zero or infinity
     * minus infinity.
     */
    UNDEFINED;

    /** Returns {@link #HOLDS} for true and {@link #FAILS} for false. */
    public static Truth of(boolean holds) {
      return holds ? HOLDS : FAILS;
    }
  }

  /** The function that evaluates a condition for a {@link Row} of sample values. */
  @FunctionalInterface
  public interface Test {
    /** Returns whether the condition holds for the sample values in the given row. */
    Truth of(Row row);

    /**
     * Returns the threshold of a simple comparison, such as 0.9 for {@code value < 0.9}. The result
     * is empty unless this test only compares a value with a constant.
     */
    default OptionalDouble constant() {
      return OptionalDouble.empty();
    }

    /**
     * Returns the comparisons of a check's value with a constant that this test consists of, in
     * their order. Each has the results that the value needs for the whole test to hold.
     *
     * @hidden
     */
    default List<Limit> limitsOfValue(Question question) {
      return List.of();
    }
  }

  /** A test that replaces another one, and keeps the original's limits for explanations. */
  private record Replacement(Test test, Test original) implements Test {
    @Override
    public Truth of(Row row) {
      return test.of(row);
    }

    @Override
    public OptionalDouble constant() {
      return original.constant();
    }

    @Override
    public List<Limit> limitsOfValue(Question question) {
      return original.limitsOfValue(question);
    }
  }

  /**
   * A comparison of one number with a constant, which is the most common test. The result for NaN
   * is undefined.
   *
   * @param place the zero-based index of the number in {@link Question#names()}
   * @param limit the constant to compare with
   * @param less the result if the number is less than the limit
   * @param equal the result if the number equals the limit
   * @param greater the result if the number is greater than the limit
   * @hidden
   */
  public record Limit(int place, double limit, Truth less, Truth equal, Truth greater)
      implements Test {
    @Override
    public OptionalDouble constant() {
      return OptionalDouble.of(limit);
    }

    @Override
    public List<Limit> limitsOfValue(Question question) {
      return question.isValue(place) ? List.of(this) : List.of();
    }

    @Override
    public Truth of(Row row) {
      return of(row.number(place));
    }

    /** Returns the result for a number. */
    public Truth of(double number) {
      // These are choices and not branches, because numbers come in no order.
      Truth below = number < limit ? less : Truth.UNDEFINED;
      Truth other = number > limit ? greater : below;
      return number == limit ? equal : other;
    }
  }

  /** A Java predicate. Only its description can name a limit, as {@code value >= 3} does. */
  private record Described(String text, Predicate<Row> holds) implements Test {
    @Override
    public Truth of(Row row) {
      return Truth.of(holds.test(row));
    }

    @Override
    public List<Limit> limitsOfValue(Question question) {
      List<Limit> limits = new ArrayList<>();
      for (String part : text.replace(" ", "").replace("||", "&&").split("&&", -1)) {
        for (String operator : List.of("<", "<=", "==", ">=", ">")) {
          String start = Question.VALUE + operator;
          Double number =
              part.startsWith(start) ? Numbers.parse(part.substring(start.length())) : null;
          if (number != null) {
            limits.add(limit(operator, number));
          }
        }
      }
      return limits;
    }
  }

  /** Comparisons of the value of a check, wherever in the row it is, which must all hold. */
  private record Comparison(List<Limit> limits) implements Test {
    @Override
    public Truth of(Row row) {
      Truth truth = Truth.HOLDS;
      for (int i = 0; i < limits.size() && truth == Truth.HOLDS; i++) {
        truth = limits.get(i).of(row.value());
      }
      return truth;
    }

    @Override
    public OptionalDouble constant() {
      return limits.size() == 1 ? limits.get(0).constant() : OptionalDouble.empty();
    }

    @Override
    public List<Limit> limitsOfValue(Question question) {
      return limits;
    }
  }

  /**
   * Creates a condition that sample values must meet, such as {@code value < 0.9}. For a condition
   * like {@code a && b}, the list {@code parts} holds {@code a} and {@code b}. The list is copied.
   * {@code where} gives the values of the parameters in the text, such as {@code nodes = 3}, and
   * may be empty.
   */
  public Condition {
    Objects.requireNonNull(text, "text");
    Objects.requireNonNull(where, "where");
    Objects.requireNonNull(test, "test");
    parts = List.copyOf(parts);
  }

  /** Returns the condition {@code value == number}. */
  public static Condition equalTo(double number) {
    return comparison("==", number);
  }

  /** Returns the condition {@code value != number}. */
  public static Condition notEqualTo(double number) {
    return comparison("!=", number);
  }

  /** Returns the condition {@code value >= limit}. */
  public static Condition atLeast(double limit) {
    return comparison(">=", limit);
  }

  /** Returns the condition {@code value <= limit}. */
  public static Condition atMost(double limit) {
    return comparison("<=", limit);
  }

  /** Returns the condition {@code value > limit}. */
  public static Condition above(double limit) {
    return comparison(">", limit);
  }

  /** Returns the condition {@code value < limit}. */
  public static Condition below(double limit) {
    return comparison("<", limit);
  }

  /**
   * Returns the condition {@code value >= least && value <= most}.
   *
   * @throws IllegalArgumentException if {@code least} is greater than {@code most}
   */
  public static Condition between(double least, double most) {
    if (least > most) {
      throw new IllegalArgumentException(
          "least must be at most %s, was %s"
              .formatted(SampleText.number(most), SampleText.number(least)));
    }
    Condition lower = atLeast(least);
    Condition upper = atMost(most);
    Test both = new Comparison(List.of(limit(">=", least), limit("<=", most)));
    return new Condition(lower + " && " + upper, "", both, List.of(lower, upper));
  }

  private static Condition comparison(String operator, double limit) {
    if (Double.isNaN(limit)) {
      throw new IllegalArgumentException("a limit must be a number, was NaN");
    }
    String text = "value " + operator + " " + SampleText.number(limit);
    return new Condition(text, "", new Comparison(List.of(limit(operator, limit))), List.of());
  }

  private static Limit limit(String operator, double limit) {
    boolean isNegated = operator.equals("!=");
    return new Limit(
        0,
        limit,
        Truth.of(operator.startsWith("<") || isNegated),
        Truth.of(operator.endsWith("=") && !isNegated),
        Truth.of(operator.startsWith(">") || isNegated));
  }

  /**
   * Returns whether this condition is known to read {@link Row#value()}, so that it only suits a
   * check that has a single value.
   */
  boolean needsValue() {
    return test instanceof Comparison;
  }

  /**
   * Returns a condition that is evaluated by a Java predicate.
   *
   * @param text the description of the condition that explanations show
   * @param test the predicate; must not throw
   */
  public static Condition of(String text, Predicate<Row> test) {
    return new Condition(text, "", new Described(text, test), List.of());
  }

  /**
   * Returns a copy that is evaluated by the given function. Explanations still show the text of the
   * original condition. This is useful for wrapping a condition, for example to record its results.
   */
  public Condition withTest(Test other) {
    return new Condition(text, where, new Replacement(other, test), parts);
  }

  /**
   * Returns the first limit in this condition that the value of a check misses. A comparison with
   * {@code !=} sets no limit.
   *
   * @hidden
   */
  public Optional<Limit> missedLimit(Question question, double value) {
    return test.limitsOfValue(question).stream()
        .filter(one -> one.of(value) == Truth.FAILS)
        .filter(one -> one.less() == Truth.FAILS || one.greater() == Truth.FAILS)
        .findFirst();
  }

  /** Evaluates this condition for the sample values in the given row. */
  public Truth of(Row row) {
    return of(test, row);
  }

  /**
   * Evaluates a condition, given as its {@link Test} function, for the sample values in a row. This
   * is a faster form of {@code test.of(row)}: it lets the JVM inline simple comparisons.
   */
  public static Truth of(Test test, Row row) {
    return test instanceof Limit limit ? limit.of(row) : test.of(row);
  }

  /**
   * Returns the condition followed by the values of its parameters, such as {@code value >= nodes
   * (nodes = 3)}.
   */
  @Override
  public String toString() {
    return where.isEmpty() ? text : text + " (" + where + ")";
  }
}
