package dev.panopticon.core.internal.engine;

import java.util.List;
import java.util.function.BooleanSupplier;

/** One run of a query. It counts the work, and ends the run at a limit or the deadline. */
final class Evaluation {
  /** The most samples that a query may read. It is the default of Prometheus. */
  static final int MAX_SAMPLES = 50_000_000;

  /** The most steps that all subqueries of a query may have together. */
  static final int MAX_STEPS = 100_000;

  /** The most samples that the subqueries of a query may compute, because they take memory. */
  static final int MAX_SUBQUERY_SAMPLES = 2_000_000;

  /** The clock is read after this much work. */
  private static final int SAMPLES_PER_CHECK = 10_000;

  private final SeriesStore store;
  private final Observations observations;
  private final long queryTime;
  private final BooleanSupplier isLate;
  private long samples;
  private long nextCheck;
  private long steps;
  private long subquerySamples;

  Evaluation(SeriesStore store, Observations observations, long queryTime, BooleanSupplier isLate) {
    this.observations = observations;
    this.store = store;
    this.queryTime = queryTime;
    this.isLate = isLate;
  }

  /** Returns the time of the whole query. The steps of a subquery have other times. */
  long queryTime() {
    return queryTime;
  }

  Observations observations() {
    return observations;
  }

  List<Series> select(SeriesFilter filter, long until) {
    List<Series> selected = store.select(filter, until);
    countSamples(selected.size());
    return selected;
  }

  void countSamples(int more) {
    samples += more;
    if (samples > MAX_SAMPLES) {
      throw tooMany("reads", MAX_SAMPLES, "samples: select fewer series or a shorter range");
    }
    if (samples >= nextCheck) {
      nextCheck = samples + SAMPLES_PER_CHECK;
      checkDeadline();
    }
  }

  /** Counts the steps of a subquery before it runs. */
  void countSteps(long more) {
    steps += more;
    if (steps > MAX_STEPS) {
      throw tooManySteps();
    }
  }

  /** Counts the result of one step of a subquery. */
  void countSubquerySamples(int more) {
    subquerySamples += more;
    if (subquerySamples > MAX_SUBQUERY_SAMPLES) {
      throw tooMany("computes", MAX_SUBQUERY_SAMPLES, "samples in subqueries: use a longer step");
    }
    checkDeadline();
  }

  private void checkDeadline() {
    if (isLate.getAsBoolean()) {
      throw new RefusalException(
          Result.Kind.TOO_EXPENSIVE, "the query was not finished by the deadline");
    }
  }

  static RefusalException tooManySteps() {
    return tooMany("has", MAX_STEPS, "steps in subqueries: use a longer step");
  }

  private static RefusalException tooMany(String verb, int limit, String rest) {
    return new RefusalException(
        Result.Kind.TOO_EXPENSIVE, "the query %s more than %d %s".formatted(verb, limit, rest));
  }
}
