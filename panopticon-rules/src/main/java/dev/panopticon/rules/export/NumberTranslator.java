package dev.panopticon.rules.export;

import static dev.panopticon.rules.export.Promql.call;
import static dev.panopticon.rules.export.Promql.number;
import static dev.panopticon.rules.export.Promql.on;
import static dev.panopticon.rules.export.Promql.time;

import dev.panopticon.core.check.Question;
import dev.panopticon.core.check.Row;
import dev.panopticon.rules.export.Promql.Matching;
import dev.panopticon.rules.internal.expression.Expression.Numeric;
import dev.panopticon.rules.internal.expression.FoldedOperands;
import dev.panopticon.rules.internal.expression.Operation;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Translates the numbers of conditions to vectors. A row whose number cannot be computed has NaN,
 * or no sample.
 */
record NumberTranslator(Rows rows, Question question) {
  /** Returns the number of places in a row that queries fill. */
  int queried() {
    return question.names().size() - (question.value().isPresent() ? 1 : 0);
  }

  /** Returns what a number stands for: the formula of the key {@code value}, or else itself. */
  Numeric resolved(Numeric numeric) {
    return numeric instanceof Numeric.Column column && column.index() == queried()
        ? (Numeric) question.value().orElseThrow().formula()
        : numeric;
  }

  /** Returns the places of the queried numbers that a number is computed from. */
  @SuppressWarnings("ReferenceEquality") // a shortcut: a shared operand is visited once
  Set<Integer> places(Numeric numeric) {
    Set<Integer> places = new TreeSet<>();
    Numeric resolved = resolved(numeric);
    if (resolved instanceof Numeric.Column column) {
      places.add(column.index());
    } else if (resolved instanceof Numeric.Computed computed) {
      places.addAll(places(computed.left()));
      if (computed.right() != computed.left()) {
        places.addAll(places(computed.right()));
      }
    }
    return places;
  }

  /** Returns a vector, even of a constant. */
  RowVector translate(Numeric numeric) {
    if (numeric instanceof Numeric.Column column) {
      if (column.index() < queried()) {
        return rows.column(column.index());
      }
      RowVector measure = translate(resolved(numeric));
      return measure.reading(union(measure.reads(), Set.of(column.index())));
    }
    Optional<Promql> scalar = scalar(numeric);
    if (scalar.isPresent()) {
      return rows.all().map(all -> scalar.get().apply("*", all.ones()));
    }
    Numeric.Computed computed = (Numeric.Computed) numeric;
    RowVector result = operation(computed);
    return computed.folded().map(operands -> withoutFoldedFirst(result, operands)).orElse(result);
  }

  /** Returns a number that is the same in all rows, if it needs no function. */
  private static Optional<Promql> scalar(Numeric numeric) {
    if (numeric instanceof Numeric.Constant constant) {
      return Optional.of(number(constant.number()));
    }
    if (numeric instanceof Numeric.Now) {
      return Optional.of(time().apply("-", time().apply("%", 1)));
    }
    if (numeric instanceof Numeric.Computed computed
        && (computed.operation() == Operation.ADD || computed.operation() == Operation.SUBTRACT)) {
      String sign = computed.operation() == Operation.ADD ? "+" : "-";
      return scalar(computed.left())
          .flatMap(left -> scalar(computed.right()).map(right -> left.apply(sign, right)));
    }
    return Optional.empty();
  }

  /** Applies an arithmetic operator, or a comparison that filters. */
  RowVector apply(Numeric left, String operator, Numeric right) {
    return scalar(right).isPresent()
        ? apply(translate(left), operator, right)
        : apply(left, operator, translate(right));
  }

  RowVector apply(RowVector left, String operator, Numeric right) {
    return scalar(right)
        .map(onRight -> left.map(numbers -> numbers.apply(operator, onRight)))
        .orElseGet(() -> join(left, operator, translate(right)));
  }

  /** Returns whether a number is a vector whose series have the labels of rows. */
  boolean hasRowLabels(Numeric numeric) {
    return !isScalar(numeric) && translate(numeric).key().isEmpty();
  }

  /** Returns whether a number is a vector that has a series for rows only. */
  boolean isOfRows(Numeric numeric) {
    return !isScalar(numeric) && translate(numeric).isOnlyRows();
  }

  static boolean isScalar(Numeric numeric) {
    return scalar(numeric).isPresent();
  }

  private RowVector apply(Numeric left, String operator, RowVector right) {
    return scalar(left)
        .map(onLeft -> right.map(numbers -> onLeft.apply(operator, numbers)))
        .orElseGet(() -> join(translate(left), operator, right));
  }

  private RowVector join(RowVector left, String operator, RowVector right) {
    Matching matching = left.key().isEmpty() ? rows.matching() : Matching.ALL_LABELS;
    if (left.key().isEmpty() && right.key().isPresent()) {
      matching = on(right.key().get()).manyToOne();
    } else if (left.key().isPresent() && right.key().isEmpty()) {
      matching = on(left.key().get()).oneToMany();
    }
    return new RowVector(
        left.series().apply(operator, matching, right.series()),
        right.key().isEmpty() ? right.key() : left.key(),
        left.isOnlyRows() || right.isOnlyRows(),
        union(left.reads(), right.reads()));
  }

  private RowVector operation(Numeric.Computed computed) {
    Numeric left = computed.left();
    Numeric right = computed.right();
    return switch (computed.operation()) {
      case ADD -> apply(left, "+", right);
      case SUBTRACT -> apply(left, "-", right);
      case MULTIPLY -> apply(left, "*", right);
      case REMAINDER -> apply(left, "%", right);
      case DIVIDE -> divide(left, right);
      case PERCENT ->
          divide(Numeric.of(Operation.MULTIPLY, new Numeric.Constant(100), left), right);
      case MIN -> extreme("clamp_max", "<=", left, right);
      case MAX -> extreme("clamp_min", ">=", left, right);
      case QUORUM -> translate(left).map(all -> call("floor", all.apply("/", 2)).apply("+", 1));
      case ABS -> translate(left).map(numbers -> call("abs", numbers));
      case FLOOR -> translate(left).map(numbers -> call("floor", numbers));
      case CEIL -> translate(left).map(numbers -> call("ceil", numbers));
      case ROUND -> translate(left).map(numbers -> call("floor", numbers.apply("+", 0.5)));
      case ROOT -> translate(left).map(numbers -> call("sqrt", clamped("clamp_min", numbers, 0)));
      case SECONDS ->
          translate(left)
              .map(time -> time.apply("<=", Row.MOST_SECONDS).apply(">=", -Row.MOST_SECONDS));
    };
  }

  /** A division by zero cannot be computed, whereas PromQL makes it infinite. */
  private RowVector divide(Numeric left, Numeric right) {
    if (right instanceof Numeric.Constant constant) {
      return apply(left, "/", constant.number() == 0 ? new Numeric.Constant(Double.NaN) : right);
    }
    return apply(left, "/", translate(right).map(divisor -> divisor.apply("!=", 0)));
  }

  private RowVector extreme(String clamp, String wins, Numeric left, Numeric right) {
    if (left instanceof Numeric.Constant limit) {
      return translate(right).map(numbers -> clamped(clamp, numbers, limit.number()));
    }
    if (right instanceof Numeric.Constant limit) {
      return translate(left).map(numbers -> clamped(clamp, numbers, limit.number()));
    }
    RowVector one = translate(left);
    RowVector other = translate(right);
    RowVector first = join(one, wins, other);
    PromqlPrinter.requireNotEndless(first.series());
    Matching matching = first.key().isEmpty() ? rows.matching() : Matching.ALL_LABELS;
    return first.map(winners -> winners.or(matching, join(other, wins, one).series()));
  }

  /** In Go, the minimum or maximum of NaN and an infinity may be the infinity. */
  private static Promql clamped(String clamp, Promql numbers, double limit) {
    return Double.isNaN(limit)
        ? numbers.times(limit)
        : call(clamp, Double.isFinite(limit) ? numbers : numbers.withoutNan(), number(limit));
  }

  /** Drops the rows in which both operands were folded, since they may be of different series. */
  private RowVector withoutFoldedFirst(RowVector result, FoldedOperands operands) {
    Optional<RowSet> wrong =
        question
            .fold()
            .flatMap(fold ->
                switch (fold) {
                  case MIN, MAX -> Optional.of(bothMerged(operands.left(), operands.right()));
                  case SUM -> operands.sums().map(sums -> bothMerged(sums.left(), sums.right()));
                  case COUNT -> Optional.empty();
                });
    return wrong.map(set -> result.map(set.not()::filter)).orElse(result);
  }

  private RowSet bothMerged(Set<Integer> left, Set<Integer> right) {
    RowSet both = RowSet.none(rows);
    for (int one : new TreeSet<>(left).headSet(queried())) {
      RowSet others = RowSet.none(rows);
      for (int other : new TreeSet<>(right).headSet(queried())) {
        others = one == other ? others : others.or(rows.merged(other));
      }
      both = both.or(rows.merged(one).and(others));
    }
    return both;
  }

  private static Set<Integer> union(Set<Integer> one, Set<Integer> other) {
    Set<Integer> both = new HashSet<>(one);
    both.addAll(other);
    return both;
  }
}
