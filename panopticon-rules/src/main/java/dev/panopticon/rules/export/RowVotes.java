package dev.panopticon.rules.export;

import static dev.panopticon.rules.export.ConditionTranslator.sign;

import dev.panopticon.core.check.Bands;
import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.Condition;
import dev.panopticon.core.check.Condition.Test;
import dev.panopticon.core.check.Condition.Truth;
import dev.panopticon.core.rating.Combination;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.rules.internal.expression.CompiledTest.Comparison;
import dev.panopticon.rules.internal.expression.Expression.Numeric;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The vote of each row of a check, as a number. The expression is a list of alternatives, joined by
 * {@code or}, of which the first that has the row decides.
 *
 * <p>PromQL has no variables, so each use of a query repeats its text and reads its samples again.
 * Where several forms give the same votes, this class builds them all and takes the shortest.
 */
final class RowVotes {
  private final Check check;
  private final Bands bands;
  private final Rows rows;
  private final NumberTranslator numbers;
  private final ConditionTranslator conditions;

  /** The warning condition, unless the votes are the same without it. */
  private final Optional<Test> warning;

  private final int otherwise;

  RowVotes(Check check, Rows rows) {
    this.check = check;
    this.bands = check.bands();
    this.rows = rows;
    this.numbers = new NumberTranslator(rows, check.question());
    this.conditions = new ConditionTranslator(numbers, /* isForUsableRows= */ true);
    this.warning =
        bands
            .warning()
            .map(Condition::test)
            .filter(test -> bands.otherwise() != Rating.WARNING || !conditions.isComputable(test));
    this.otherwise = RatingValue.code(bands.otherwise());
  }

  /** Returns the number of a silent row. The half makes it worse than a vote of the same rating. */
  double silent() {
    return RatingValue.code(check.silence()) + 0.5;
  }

  /**
   * Returns the voters that PromQL cannot rate, by their numbers. If the rows that it does rate are
   * real, a critical one is certain to be the worst, and so has a greater number.
   */
  SortedMap<Double, Promql> several() {
    // With 'exactly', it matters whether a voter that is not healthy is also silent.
    boolean isCriticalCertain =
        !conditions.mayMixSamples(tests()) && !(check.combination() instanceof Combination.Exactly);
    SortedMap<Double, Promql> voters = new TreeMap<>();
    rows.incomplete().ifPresent(series -> voters.put(isCriticalCertain ? 2.9 : 9, series));
    rows.doubtful().ifPresent(series -> voters.merge(9.0, series, Promql::or));
    return voters;
  }

  private List<Test> tests() {
    return Stream.of(bands.valid(), check.idle(), Optional.of(bands.healthy()), bands.warning())
        .flatMap(Optional::stream)
        .map(Condition::test)
        .toList();
  }

  Promql expression() {
    RowSet idle = idle();
    Promql rated =
        idle.isNone()
            ? rated(rows.ratable())
            : rows.ratable().filter(first(List.of(voting(0, idle), rated(RowSet.all(rows)))));
    Promql votes = rows.ofVoters(first(List.of(rated, voting(silent(), RowSet.all(rows)))));
    for (Map.Entry<Double, Promql> voters : several().entrySet()) {
      votes = voters.getValue().by("group", rows.voter()).times(voters.getKey()).or(votes);
    }
    return votes;
  }

  /** Returns a series for each row that is neither healthy nor idle. */
  Promql troubled() {
    return conditions.where(bands.healthy().test(), Truth.HOLDS).not().and(idle().not()).series();
  }

  /** A row is idle even if some of its numbers are NaN, unless it is known to be invalid. */
  private RowSet idle() {
    if (check.idle().isEmpty()) {
      return RowSet.none(rows);
    }
    ConditionTranslator anyRow = new ConditionTranslator(numbers, /* isForUsableRows= */ false);
    RowSet idle = anyRow.where(check.idle().get().test(), Truth.HOLDS);
    if (bands.valid().isPresent()) {
      idle = idle.and(anyRow.where(bands.valid().get().test(), Truth.FAILS).not());
    }
    Set<Integer> proved = idle.proved();
    for (int place = 0; place < numbers.queried(); place++) {
      idle = proved.contains(place) ? idle : idle.and(rows.present(place));
    }
    return idle;
  }

  /** Returns the votes of those of these rows that are not silent. */
  private Promql rated(RowSet ratable) {
    RowSet valid = ratable;
    for (Test requirement : ConditionTranslator.requirements(bands)) {
      valid = valid.and(conditions.where(requirement, Truth.HOLDS));
    }
    Test healthy = bands.healthy().test();
    List<Promql> forms = new ArrayList<>();
    ofOneComparison(valid).ifPresent(forms::add);
    RowSet holds = conditions.where(healthy, Truth.HOLDS);
    RowSet fails = conditions.where(healthy, Truth.FAILS);
    forms.addAll(worstFirst(valid, fails, holds));
    if (warning.map(conditions::isComputable).orElse(true)) {
      // Each failing row has a vote by then, so the rest is healthy if it can be computed.
      RowSet computable = conditions.whereComputable(healthy);
      forms.addAll(worstFirst(valid, fails, computable));
      forms.addAll(worstFirst(valid, computable.and(holds.not()), computable));
    }
    return shortest(forms);
  }

  /**
   * Returns a form such as {@code 3 * (x < bool 5)}, if {@code healthy} is one comparison. With a
   * warning, the worst rows come first, and the comparison rates the rest.
   */
  private Optional<Promql> ofOneComparison(RowSet valid) {
    if (!warning.map(conditions::isComputable).orElse(true)) {
      return Optional.empty();
    }
    return comparisonOfRows(bands.healthy().test())
        .map(comparison -> {
          RowVector left = numbers.translate(comparison.left());
          RowSet known =
              valid.proved().containsAll(left.reads())
                  ? valid
                  : valid.and(RowSet.of(rows, left.map(Promql::withoutNan)));
          RowSet usable = usable(known, Set.of()).and(RowSet.of(rows, left)).limitedToRows();
          RowVector values = usable.withValuesOf(left);
          Promql fails = failing(values, comparison);
          return usable
              .without(values)
              .filter(
                  warning
                      .map(test -> first(List.of(worst(values, comparison, test), fails)))
                      .orElseGet(() -> fails.times(otherwise)));
        });
  }

  /** Returns the votes of the values that fail both a comparison and the warning condition. */
  private Promql worst(RowVector values, Comparison healthy, Test warning) {
    RowSet worst =
        RowSet.of(rows, numbers.apply(values, sign(healthy, Truth.FAILS), healthy.right()))
            .and(conditions.where(warning, Truth.FAILS));
    return voting(otherwise, worst);
  }

  /**
   * Returns forms that list the rows that are not healthy, and then the passing ones. The
   * conditions that both lists have follow once, at the end.
   */
  private List<Promql> worstFirst(RowSet valid, RowSet failing, RowSet passing) {
    RowSet forFailing = usable(valid, failing.proved());
    RowSet forPassing = usable(valid, passing.proved());
    RowSet common = forFailing.commonWith(forPassing);

    List<Promql> forms = new ArrayList<>();
    for (RowSet shared : List.of(common, common.withoutRows())) {
      List<Promql> alternatives = new ArrayList<>();
      if (!failing.isNone()) {
        alternatives.add(worse(forFailing.without(shared).and(failing)));
      }
      alternatives.add(voting(0, forPassing.without(shared).and(passing)));
      forms.add(shared.filter(first(alternatives)));
    }
    return forms;
  }

  /** Returns the votes of rows that are not healthy. */
  private Promql worse(RowSet failing) {
    if (warning.isEmpty()) {
      return voting(otherwise, failing);
    }
    RowSet worst = conditions.where(warning.get(), Truth.FAILS);
    RowSet warned =
        conditions.isComputable(warning.get())
            ? RowSet.all(rows)
            : conditions.where(warning.get(), Truth.HOLDS);
    List<Promql> forms = new ArrayList<>();
    comparisonOfRows(warning.get())
        .ifPresent(comparison -> {
          RowVector left = numbers.translate(comparison.left());
          Promql isWorst = failing(left.map(all -> failing.seriesOf(left)), comparison);
          forms.add(Promql.number(1).apply("+", isWorst.times(otherwise - 1)));
        });
    forms.add(failing.filter(first(List.of(voting(otherwise, worst), voting(1, warned)))));
    forms.add(
        first(List.of(voting(otherwise, failing.and(worst)), voting(1, failing.and(warned)))));
    return shortest(forms);
  }

  /** Returns the test if it is a comparison that never fails, with a number of rows on the left. */
  private Optional<Comparison> comparisonOfRows(Test test) {
    return conditions
        .comparison(test)
        .filter(of -> conditions.isComputable(test) && numbers.hasRowLabels(of.left()));
  }

  /** Returns 1 for the values for which a comparison fails, and 0 for the others. */
  private Promql failing(RowVector values, Comparison comparison) {
    return numbers
        .apply(values, sign(comparison, Truth.FAILS) + " bool", comparison.right())
        .series();
  }

  /**
   * Returns those of the valid rows that have all their numbers.
   *
   * @param read the places that the caller has already found to be numbers
   */
  private RowSet usable(RowSet valid, Set<Integer> read) {
    RowSet usable = valid;
    Set<Integer> proved = new HashSet<>(read);
    proved.addAll(usable.proved());
    Numeric measure = new Numeric.Column(numbers.queried());
    if (check.question().value().isPresent()
        && !proved.contains(numbers.queried())
        && !conditions.isComputable(numbers.resolved(measure))) {
      usable = usable.and(RowSet.of(rows, numbers.translate(measure).map(Promql::withoutNan)));
      proved.addAll(usable.proved());
    }
    for (int place = 0; place < numbers.queried(); place++) {
      usable = usable.and(rows.usable(place, proved.contains(place)));
    }
    return usable;
  }

  private static Promql voting(double vote, RowSet set) {
    return set.series().ones().times(vote);
  }

  private Promql first(List<Promql> alternatives) {
    return alternatives.stream().reduce((one, next) -> one.or(rows.matching(), next)).orElseThrow();
  }

  private static Promql shortest(List<Promql> forms) {
    return forms.stream().min(Comparator.comparingInt(PromqlPrinter::length)).orElseThrow();
  }
}
