package dev.panopticon.rules.export;

import dev.panopticon.rules.export.Promql.Matching;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;

/** The rows of numbers that a check rates, with one number for each query, as PromQL vectors. */
interface Rows {
  /**
   * In a check with several queries and no {@code join-on}, more different rows than this make a
   * voter silent.
   */
  int MAX_DIFFERENT = 100;

  /**
   * The samples of one query, for a comparison with a constant.
   *
   * @param absent the number of the rows without a sample, if they have one
   */
  record Samples(RowVector vector, OptionalDouble absent) {}

  /** Returns a series for each row, usable or not, with any value. */
  RowVector all();

  /** Returns the modifier for operators between two vectors with the labels of rows. */
  Matching matching();

  /** Returns the number at this place. Its value may be wrong in a row that is not usable. */
  RowVector column(int place);

  /** Returns what {@link #column} does, in a shorter form that is not suitable for arithmetic. */
  default Samples samples(int place) {
    return new Samples(column(place), OptionalDouble.empty());
  }

  /**
   * Returns the rows that have a usable number at this place.
   *
   * @param isProved whether the caller only looks at rows whose {@link #column} is a number
   */
  RowSet usable(int place, boolean isProved);

  /** Returns the rows that have a sample at this place, even if it is NaN or too old. */
  RowSet present(int place);

  /** Returns the rows that have this value of a label. */
  default RowSet having(String label, String value) {
    return RowSet.of(this, RowVector.byKey(List.of(label), Promql.labelled(label, value)));
  }

  /** Returns the rows in which {@code fold} has merged several numbers at this place. */
  default RowSet merged(int place) {
    return RowSet.none(this);
  }

  /** Returns the rows that can be rated at all: they identify a voter, and are not too many. */
  RowSet ratable();

  /**
   * Returns series with the labels of the voters for which the library rates further rows, if that
   * can happen. They may also have the labels of no voter.
   */
  Optional<Promql> incomplete();

  /** Returns such series of the voters whose rows may not be the library's at all. */
  Optional<Promql> doubtful();

  /** Returns the labels of rows that tell voters apart, before {@link #withVoter}. */
  List<String> voter();

  /** Drops the series of rows that do not vote. */
  default Promql ofVoters(Promql series) {
    return series;
  }

  /** Gives series of rows the labels of their voter. It may keep only the greatest of a target. */
  default Promql withVoter(Promql series) {
    return series;
  }

  /** Returns whether each row is a voter. */
  default boolean areVoters() {
    return false;
  }

  /** Keeps a result while the queries of the check are answered. */
  default Promql whileAnswered(Promql result) {
    return result;
  }

  /** Returns the rules that have to be evaluated first. */
  default List<RecordingRule> rules() {
    return List.of();
  }

  /** Returns these rows for a query that runs at another time than the rules. */
  default Rows atAnyTime() {
    return this;
  }
}
