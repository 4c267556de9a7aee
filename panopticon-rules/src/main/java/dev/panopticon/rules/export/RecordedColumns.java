package dev.panopticon.rules.export;

import dev.panopticon.rules.export.Promql.Matching;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Rows whose usable numbers are recorded, by one rule for each query. This keeps the rule of a long
 * condition within the length that VictoriaMetrics accepts.
 *
 * @param queried the rows that are recorded
 * @param size the number of queries
 */
record RecordedColumns(Rows queried, int size, NumberSeries numbers) implements Rows {
  /** The numbers have no name, so that they keep the labels of the rows. */
  private static final String NUMBER = "";

  @Override
  public List<RecordingRule> rules() {
    List<RecordingRule> rules = new ArrayList<>(queried.rules());
    for (int place = 0; place < size; place++) {
      Promql usable = queried.usable(place, false).filter(queried.column(place).series());
      Promql named = queried.whileAnswered(NumberSeries.named(Map.of(NUMBER, usable)));
      rules.add(numbers.column(place).rule(named));
    }
    return rules;
  }

  @Override
  public RowVector column(int place) {
    return read(place, numbers.column(place).select(List.of(NUMBER)));
  }

  @Override
  public RowSet usable(int place, boolean isProved) {
    return isProved ? RowSet.all(this) : RowSet.of(this, column(place));
  }

  private RowVector read(int place, Promql series) {
    return queried.column(place).map(same -> series);
  }

  @Override
  public Promql whileAnswered(Promql result) {
    Promql answered = result;
    for (int place = 0; place < size; place++) {
      answered = numbers.column(place).whileFresh(answered);
    }
    return answered;
  }

  /** Rows that have ended have no numbers, so they are silent until their voter has ended too. */
  @Override
  public RowVector all() {
    return queried.atAnyTime().all();
  }

  @Override
  public Matching matching() {
    return queried.matching();
  }

  @Override
  public RowSet present(int place) {
    return queried.present(place);
  }

  @Override
  public RowSet having(String label, String value) {
    return queried.having(label, value);
  }

  /** Samples that have ended can only make a row silent here. */
  @Override
  public RowSet merged(int place) {
    return queried.atAnyTime().merged(place);
  }

  /** A row with a number that is left over from an earlier evaluation is silent. */
  @Override
  public RowSet ratable() {
    RowSet ratable = queried.ratable();
    for (int place = 0; place < size; place++) {
      Promql ended = numbers.column(place).leftOver(List.of(NUMBER));
      ratable = ratable.and(RowSet.of(this, read(place, ended)).not());
    }
    return ratable;
  }

  @Override
  public Optional<Promql> incomplete() {
    return queried.incomplete();
  }

  @Override
  public Optional<Promql> doubtful() {
    return queried.doubtful();
  }

  @Override
  public List<String> voter() {
    return queried.voter();
  }

  @Override
  public Promql ofVoters(Promql series) {
    return queried.ofVoters(series.and(Promql.on(voter()), queried.all().series()));
  }

  @Override
  public Promql withVoter(Promql series) {
    return queried.withVoter(series);
  }

  @Override
  public Rows atAnyTime() {
    return new RecordedColumns(queried.atAnyTime(), size, numbers.atAnyTime());
  }
}
