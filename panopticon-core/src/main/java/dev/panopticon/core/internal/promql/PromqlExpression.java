package dev.panopticon.core.internal.promql;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * A part of a PromQL query. It spans the characters of the query from {@link #start()} up to {@link
 * #end()}. Immutable.
 */
public sealed interface PromqlExpression {
  /** Returns the index of its first character. */
  int start();

  /** Returns the index after its last character. */
  int end();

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

  /** Returns whether this expression has one of these functions, aggregations or operators. */
  default boolean uses(String... names) {
    List<String> wanted = List.of(names);
    return all().stream()
        .anyMatch(
            part ->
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
  record NumberLiteral(int start, int end) implements PromqlExpression {}

  /** A string in quotes. */
  record Text(int start, int end) implements PromqlExpression {}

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
     * {__name__="up"}</code>. Returns empty if the selector fixes no valid name.
     */
    public Optional<String> name() {
      if (metric.isPresent()) {
        return metric;
      }
      try {
        for (Matcher matcher : matchers()) {
          if (matcher.isMetricName()) {
            return Optional.of(matcher.unquotedLabel());
          }
          if (matcher.operator().equals("=") && matcher.unquotedLabel().equals("__name__")) {
            return Optional.of(matcher.unquotedValue());
          }
        }
        return Optional.empty();
      } catch (PromqlException invalidEscape) {
        return Optional.empty();
      }
    }

    /** Returns whether it selects this metric, in any notation. */
    public boolean isOf(String wanted) {
      return name().filter(wanted::equals).isPresent();
    }

    /** Returns its matchers as PromQL without spaces, except those that name the metric. */
    public List<String> labelMatchers() {
      return matchers().stream()
          .filter(one -> !one.isMetricName() && !one.selectsBy("__name__"))
          .map(Matcher::text)
          .toList();
    }

    /**
     * Returns a selector for the series of another metric with the same labels. It keeps the
     * spelling of its query, because recordings hold answers by their text.
     */
    public String withName(String other, String query) {
      return other
          + metric
              .map(own -> query.substring(start + own.length(), end))
              .orElseGet(() -> "{" + String.join(",", labelMatchers()) + "}");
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
   * A matcher in a selector.
   *
   * @param label the label name as it is written, or the metric name with its quotes
   * @param operator one of {@code = != =~ !~}; empty for a metric name
   * @param value the value with its quotes; empty for a metric name
   */
  record Matcher(int start, int end, String label, String operator, String value) {
    /** Returns whether this is a quoted metric name, as in <code>{"my.metric"}</code>. */
    public boolean isMetricName() {
      return operator.isEmpty();
    }

    /**
     * Returns the label name or the metric name, without quotes and with escapes decoded.
     *
     * @throws PromqlException if an escape is invalid
     */
    public String unquotedLabel() {
      return PromqlLexer.unquote(label, start);
    }

    /**
     * Returns the value without quotes and with escapes decoded.
     *
     * @throws PromqlException if an escape is invalid
     */
    public String unquotedValue() {
      return PromqlLexer.unquote(value, valueStart());
    }

    /** Returns whether it requires values of this label, with {@code =} or {@code =~}. */
    public boolean selectsBy(String name) {
      return operator.startsWith("=") && label.indexOf('\\') < 0 && unquotedLabel().equals(name);
    }

    /** Returns the matcher as PromQL without spaces. */
    public String text() {
      return label + operator + value;
    }

    /** Returns the index of the opening quote of the value. */
    public int valueStart() {
      return end - value.length();
    }
  }

  /**
   * A range of samples: {@code up[5m]}, or a subquery such as {@code (up == 1)[30m:1m]}.
   *
   * @param operand what the range is taken of
   * @param isSubquery whether the range has a colon
   */
  record Range(int start, int end, PromqlExpression operand, boolean isSubquery)
      implements PromqlExpression {
    @Override
    public List<PromqlExpression> operands() {
      return List.of(operand);
    }
  }

  /**
   * An expression with a modifier: {@code up offset 5m}, {@code up @ end()}, {@code up smoothed}.
   */
  record Shifted(int start, int end, PromqlExpression operand) implements PromqlExpression {
    @Override
    public List<PromqlExpression> operands() {
      return List.of(operand);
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
   */
  record Binary(
      PromqlExpression left,
      String operator,
      boolean isBool,
      List<Grouping> matching,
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
