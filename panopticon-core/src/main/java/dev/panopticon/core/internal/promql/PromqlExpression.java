package dev.panopticon.core.internal.promql;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;

/** A node in the tree of a PromQL query, with its values decoded. Immutable. */
public sealed interface PromqlExpression extends Span {

  /** Returns the expressions that it consists of, in the order of the text. */
  default List<PromqlExpression> operands() {
    return List.of();
  }

  /** Returns this expression and everything in it, in the order of the text. */
  default List<PromqlExpression> all() {
    return walk(/* isIntoArguments= */ true);
  }

  /** Returns the selectors in this expression, in the order of the text. */
  default List<Selector> selectors() {
    return all().stream().filter(Selector.class::isInstance).map(Selector.class::cast).toList();
  }

  /** Returns this expression without the parentheses around it. */
  default PromqlExpression bare() {
    PromqlExpression inner = this;
    while (inner instanceof Parentheses parentheses) {
      inner = parentheses.operand();
    }
    return inner;
  }

  /** Returns the value of arithmetic on literal numbers, or empty if this is not constant. */
  default OptionalDouble constant() {
    return Constants.value(this);
  }

  /** Returns whether this expression has a part of some kind. */
  default boolean has(Class<? extends PromqlExpression> kind) {
    return all().stream().anyMatch(kind::isInstance);
  }

  /** Returns whether this expression has one of these functions, aggregations or operators. */
  default boolean uses(String... names) {
    List<String> wanted = List.of(names);
    return all().stream()
        .anyMatch(part ->
            (part instanceof Call call && wanted.contains(call.name().toLowerCase(Locale.ROOT)))
                || (part instanceof Binary binary && wanted.contains(binary.operator())));
  }

  /** Returns whether the result is a scalar: one number without labels. */
  default boolean isScalar() {
    return walk(/* isIntoArguments= */ false).stream()
        .noneMatch(part -> isSourceOfVector(part) || part instanceof Text || part instanceof Range);
  }

  /** Returns whether the result is an instant vector, rather than a scalar, a string or a range. */
  default boolean isVector() {
    return walk(/* isIntoArguments= */ false).stream().anyMatch(PromqlExpression::isSourceOfVector);
  }

  /**
   * Returns whether the only sample has no labels by design, as in {@code hour()} or {@code
   * count(up)}. Such a value applies to every voter. {@code sum by (instance) (ready)} is no total:
   * if the series have no {@code instance} label, its result would be mistaken for the value of
   * each voter.
   */
  default boolean isTotal() {
    Deque<PromqlExpression> open = new ArrayDeque<>(List.of(this));
    while (!open.isEmpty()) {
      PromqlExpression next = open.pop();
      switch (next) {
        case Selector _ -> {
          return false;
        }
        case Call call when call.isAggregation() || call.name().equals("scalar") -> {
          if (call.grouping().isPresent()) {
            return false;
          }
        }
        case Binary set when Precedence.of(set.operator()) == Precedence.AND ->
            open.push(set.left());
        default -> next.operands().forEach(open::push);
      }
    }
    return true;
  }

  private static boolean isSourceOfVector(PromqlExpression part) {
    return part instanceof Selector
        || (part instanceof Call call && !Call.SCALAR_FUNCTIONS.contains(call.name()));
  }

  /**
   * Lists the parts without recursion, because the tree of a long sum is deep.
   *
   * @param isIntoArguments whether to include the operands of calls and ranges
   */
  private List<PromqlExpression> walk(boolean isIntoArguments) {
    List<PromqlExpression> parts = new ArrayList<>();
    Deque<PromqlExpression> open = new ArrayDeque<>();
    open.push(this);
    while (!open.isEmpty()) {
      PromqlExpression next = open.pop();
      parts.add(next);
      if (isIntoArguments || !(next instanceof Call || next instanceof Range)) {
        List<PromqlExpression> operands = next.operands();
        for (int i = operands.size() - 1; i >= 0; i--) {
          open.push(operands.get(i));
        }
      }
    }
    return parts;
  }

  /** A number, or a duration that stands for its seconds. */
  record NumberLiteral(int start, int end, double value) implements PromqlExpression {}

  /** A string, without its quotes and with escapes decoded. */
  record Text(int start, int end, String value) implements PromqlExpression {}

  /**
   * A selector of series: {@code up}, {@code up{job="a"}} or <code>{job="a"}</code>.
   *
   * @param metric the name before the braces
   * @param braces the matchers, if there are braces
   */
  record Selector(int start, int end, Optional<String> metric, Optional<Braces> braces)
      implements PromqlExpression {
    /**
     * Returns the name of the metric in any notation: {@code up}, <code>{"up"}</code> or <code>
     * {__name__="up"}</code>. Returns empty if the selector fixes no name.
     */
    public Optional<String> name() {
      if (metric.isPresent()) {
        return metric;
      }
      return matchers().stream()
          .filter(one -> one.fixes(Matcher.NAME))
          .map(Matcher::value)
          .findFirst();
    }

    /** Returns the name of its metric, or else its patterns for names. */
    public List<String> names() {
      return name()
          .map(List::of)
          .orElseGet(() ->
              matchers().stream()
                  .filter(one -> one.selectsBy(Matcher.NAME))
                  .map(Matcher::value)
                  .toList());
    }

    /** Returns whether it selects this metric, in any notation. */
    public boolean isOf(String wanted) {
      return name().filter(wanted::equals).isPresent();
    }

    /** Returns its matchers, except those on the name of the metric. */
    public List<Matcher> labelMatchers() {
      return matchers().stream().filter(one -> !one.label().equals(Matcher.NAME)).toList();
    }

    /** Returns its matchers that select jobs, with {@code =} or {@code =~}. */
    public List<Matcher> jobs() {
      return matchers().stream().filter(one -> one.selectsBy(Matcher.JOB)).toList();
    }

    /** Returns its matchers as PromQL, in {@linkplain Matcher#normalized one spelling}. */
    public List<String> normalizedMatchers() {
      return matchers().stream().map(Matcher::normalized).toList();
    }

    /** Returns whether it has this matcher, in any spelling. */
    public boolean has(Matcher matcher) {
      return matchers().stream().anyMatch(matcher::meansSame);
    }

    /** Returns its matchers on a label. */
    public List<Matcher> matchers(String label) {
      return matchers().stream().filter(one -> one.label().equals(label)).toList();
    }

    /** Returns the matchers in the braces, or an empty list if there are no braces. */
    public List<Matcher> matchers() {
      return braces.isPresent() ? braces.get().matchers() : List.of();
    }
  }

  /**
   * The braces of a selector.
   *
   * @param start the index of the opening brace
   * @param matchers the matchers, including a quoted metric name
   */
  record Braces(int start, List<Matcher> matchers) {
    /** Copies the matchers. */
    public Braces {
      matchers = List.copyOf(matchers);
    }
  }

  /**
   * A length of time in a range or an offset.
   *
   * @param value empty if it is not constant, as in {@code step()}, or too long for Prometheus
   * @param isConstant whether it is a literal or arithmetic on literals, such as {@code 5m * 2}
   */
  record Length(Optional<Duration> value, boolean isConstant) {}

  /**
   * A range of samples: {@code up[5m]}, or a subquery such as {@code (up == 1)[30m:1m]}.
   *
   * @param operand what the range is taken of
   * @param isSubquery whether the range has a colon
   * @param step the resolution of a subquery, if it is written
   */
  record Range(
      int start,
      int end,
      PromqlExpression operand,
      Length length,
      boolean isSubquery,
      Optional<Length> step)
      implements PromqlExpression {
    @Override
    public List<PromqlExpression> operands() {
      return List.of(operand);
    }
  }

  /**
   * An expression with a modifier: {@code up offset 5m}, {@code up @ end()}, {@code up smoothed}.
   */
  record Shifted(int start, int end, PromqlExpression operand, Modifier modifier)
      implements PromqlExpression {
    @Override
    public List<PromqlExpression> operands() {
      return List.of(operand);
    }
  }

  /** A modifier of a selector or a range, such as {@code offset 5m}. */
  sealed interface Modifier {
    /** An {@code offset}, which is negative if it looks ahead. */
    record Offset(Length length) implements Modifier {}

    /** An {@code @} with a time. */
    record At(double epochSeconds) implements Modifier {}

    /** The modifiers without a value: {@code @ start()}, {@code @ end()} and two keywords. */
    enum Keyword implements Modifier {
      START,
      END,
      ANCHORED,
      SMOOTHED
    }
  }

  /**
   * A function or an aggregation.
   *
   * @param name its name, as it is written
   * @param grouping the labels of an aggregation, if it names any
   * @param operands its arguments
   */
  record Call(
      int start, int end, String name, Optional<Grouping> grouping, List<PromqlExpression> operands)
      implements PromqlExpression {
    private static final Set<String> AGGREGATIONS =
        Set.of("sum", "min", "max", "avg", "count", "group", "stddev", "stdvar", "quantile");
    private static final Set<String> SCALAR_FUNCTIONS =
        Set.of("scalar", "time", "pi", "start", "end", "step", "range", "min_of", "max_of");

    /** Copies the arguments. */
    public Call {
      operands = List.copyOf(operands);
    }

    /** Returns whether this is an aggregation that drops all labels but those that it names. */
    public boolean isAggregation() {
      return AGGREGATIONS.contains(name.toLowerCase(Locale.ROOT));
    }
  }

  /**
   * A keyword with labels: {@code by (job)}, {@code on (instance)}.
   *
   * @param keyword {@code by}, {@code without}, {@code on}, {@code ignoring}, {@code group_left} or
   *     {@code group_right}
   * @param labels the label names, without quotes and with escapes decoded
   */
  record Grouping(String keyword, List<String> labels) {
    /** Copies the labels. */
    public Grouping {
      labels = List.copyOf(labels);
    }
  }

  /**
   * An expression with a sign before it.
   *
   * @param sign {@code +} or {@code -}
   */
  record Signed(int start, int end, String sign, PromqlExpression operand)
      implements PromqlExpression {
    @Override
    public List<PromqlExpression> operands() {
      return List.of(operand);
    }
  }

  /**
   * Two expressions with an operator between them.
   *
   * @param operator the operator, in lower case
   * @param isBool whether {@code bool} follows the operator
   * @param matching how series are matched: {@code on} or {@code ignoring}, then {@code group_left}
   *     or {@code group_right}
   * @param hasFill whether it has {@code fill}, {@code fill_left} or {@code fill_right}
   */
  record Binary(
      PromqlExpression left,
      String operator,
      boolean isBool,
      List<Grouping> matching,
      boolean hasFill,
      PromqlExpression right)
      implements PromqlExpression {
    /** Copies the matching. */
    public Binary {
      matching = List.copyOf(matching);
    }

    @Override
    public int start() {
      return left.start();
    }

    @Override
    public int end() {
      return right.end();
    }

    @Override
    public List<PromqlExpression> operands() {
      return List.of(left, right);
    }
  }

  /** An expression in parentheses. */
  record Parentheses(int start, int end, PromqlExpression operand) implements PromqlExpression {
    @Override
    public List<PromqlExpression> operands() {
      return List.of(operand);
    }
  }
}
