package dev.panopticon.core.check;

import dev.panopticon.core.sample.Query;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;

/**
 * The queries of a check, and the way their results are joined.
 *
 * <p>Each query has a name, by which conditions refer to its result. Samples that belong together
 * are joined into a {@link Row}, which has one number for each name. By default, samples belong
 * together if they come from the same instance and agree in their common labels.
 *
 * @param inputs the named queries; at least one
 * @param value the formula that computes the check's value from the query results, if there is one
 * @param joinOn the labels on which the results of several queries are joined; if empty, they are
 *     joined on the labels that identify an instance
 * @param fold the aggregation, such as a sum, that reduces an instance's samples of each query to
 *     one number; if empty, each combination of samples is rated as a separate row
 * @param absent the number that fills a gap in a row, such as 0 for an error counter that does not
 *     exist yet. It replaces a missing sample of any query but the first. If a query is {@linkplain
 *     Split split by a label}, it replaces the sample of a missing label value. It is not used for
 *     an instance without any samples
 */
public record Question(
    List<Input> inputs,
    Optional<Measure> value,
    Optional<List<String>> joinOn,
    Optional<Fold> fold,
    OptionalDouble absent) {

  /**
   * The name {@code value}, as in the condition {@code value < 0.9}. It stands for the number that
   * a check rates: the result of its only query, or of a formula over its queries.
   */
  public static final String VALUE = "value";

  /**
   * A query with the name by which conditions refer to its result.
   *
   * @param name the name used in conditions
   * @param alternatives the query, optionally followed by fallback queries. Each instance is rated
   *     by the first query that has a sample for that instance
   * @param split the label that splits the result into several named values, if any
   * @param maxAge the maximum age of a usable sample, if any. If it is set, the queries also
   *     {@linkplain Query#isTimed() fetch the scrape time} of each sample. A sample without a
   *     scrape time is then unusable
   */
  public record Input(
      String name, List<Query> alternatives, Optional<Split> split, Optional<Duration> maxAge) {
    /**
     * Creates a named query. The list {@code alternatives} holds the query, followed by any
     * fallback queries.
     *
     * <p>If {@code maxAge} is set, older samples are unusable. To tell their age, the queries also
     * fetch the time of each scrape. This only works for plain selectors, such as <code>
     * up{job="db"}</code>.
     *
     * @throws IllegalArgumentException if {@code alternatives} is empty, if {@code maxAge} is not
     *     positive, or if {@code maxAge} is set for a query that is not a plain selector
     */
    public Input {
      Objects.requireNonNull(name, "name");
      alternatives =
          maxAge.isPresent()
              ? alternatives.stream().map(Query::timed).toList()
              : List.copyOf(alternatives);
      if (alternatives.isEmpty()) {
        throw new IllegalArgumentException("an input must have at least 1 query, had 0");
      }
      if (maxAge.isPresent() && maxAge.get().compareTo(Duration.ZERO) <= 0) {
        throw new IllegalArgumentException("maxAge must be above 0, was " + maxAge.get());
      }
    }

    /** Creates a named query without a maximum sample age. */
    public Input(String name, List<Query> alternatives, Optional<Split> split) {
      this(name, alternatives, split, Optional.empty());
    }

    /**
     * Returns a copy that treats samples older than the given age as unusable.
     *
     * <p>This only works for plain selectors, such as <code>up{job="db"}</code>. A computed result,
     * such as a rate, does not tell when its samples were scraped.
     *
     * @throws IllegalArgumentException if the query or one of its fallback queries is not a plain
     *     selector
     */
    public Input withMaxAge(Duration most) {
      return new Input(name, alternatives, split, Optional.of(most));
    }

    /**
     * Returns a query with the name by which conditions refer to its result. Any further queries
     * are fallbacks: each instance is rated by the first query that has a sample for that instance.
     */
    public static Input of(String name, Query... alternatives) {
      return new Input(name, List.of(alternatives), Optional.empty());
    }
  }

  /**
   * Splits the result of one query into several named values, according to a label. For example,
   * splitting by {@code state} lets a condition compare {@code used} with {@code free}. Samples
   * form a row if they agree in all other labels.
   *
   * @param label the label to split by
   * @param values the label values that become names in conditions; at least one
   */
  public record Split(String label, List<String> values) {
    /**
     * Defines how a label splits the result of one query into named values. For example, the label
     * {@code state} with the values {@code used} and {@code free} allows the condition {@code used
     * < free}. The list is copied.
     *
     * @throws IllegalArgumentException if {@code values} is empty
     */
    public Split {
      values = List.copyOf(values);
      if (values.isEmpty()) {
        throw new IllegalArgumentException("a split must list at least 1 value, listed 0");
      }
    }
  }

  /** An aggregation that reduces several samples of one instance to a single number. */
  public enum Fold {
    /** The sum of the sample values. */
    SUM,
    /** The smallest sample value. */
    MIN,
    /** The largest sample value. */
    MAX,
    /** The number of series. */
    COUNT
  }

  /**
   * Defines the queries of a check, and the way their results are joined. The lists are copied.
   *
   * <p>The arguments must follow these rules:
   *
   * <ul>
   *   <li>{@code inputs} holds at least one query.
   *   <li>The names by which conditions refer to the results are all different.
   *   <li>If a query is {@linkplain Split split by a label}, there is no other query.
   *   <li>{@code absent}, the number that replaces a missing sample, is not NaN.
   * </ul>
   *
   * @throws IllegalArgumentException if one of these rules is broken
   */
  public Question {
    inputs = List.copyOf(inputs);
    joinOn = joinOn.map(List::copyOf);
    if (inputs.isEmpty()) {
      throw new IllegalArgumentException("a check must have at least 1 query, had 0");
    }
    if (inputs.size() > 1 && inputs.stream().anyMatch(input -> input.split().isPresent())) {
      throw new IllegalArgumentException("a split query must be the only one of its check");
    }
    if (absent.isPresent() && Double.isNaN(absent.getAsDouble())) {
      throw new IllegalArgumentException("absent must be a number, was NaN");
    }
    List<String> names = names(inputs, value.isPresent());
    if (new HashSet<>(names).size() < names.size()) {
      throw new IllegalArgumentException("names must differ, were " + names);
    }
  }

  /**
   * Defines a single query for a check. Conditions refer to its result as {@code value}. Any
   * further arguments are fallback queries: each instance uses the first query that returns a
   * sample for it.
   */
  public static Question of(Query... alternatives) {
    return of(Input.of(VALUE, alternatives));
  }

  /**
   * Defines several named queries for a check, such as {@code used} and {@code total}. Their
   * samples are matched by instance, so that a condition can compare the values of the same
   * instance.
   */
  public static Question of(Input... inputs) {
    return new Question(
        List.of(inputs),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        OptionalDouble.empty());
  }

  /**
   * Returns a copy in which the check's value is computed from the query results by the given
   * formula.
   */
  public Question withValue(Measure measure) {
    return new Question(inputs, Optional.of(measure), joinOn, fold, absent);
  }

  /**
   * Returns the names by which conditions refer to the query results, such as {@code used} and
   * {@code total}. The position of a name is its index for {@link Row#number}. If a formula
   * computes {@code value}, that name comes last.
   */
  public List<String> names() {
    return names(inputs, value.isPresent());
  }

  /**
   * Returns whether a row ends with the number the check is about: its only query, or a measure.
   */
  boolean isAboutOneNumber() {
    return value.isPresent() || (inputs.size() == 1 && inputs.get(0).split().isEmpty());
  }

  /** Returns whether a place in a row holds the number that the check is about. */
  boolean isValue(int place) {
    List<String> names = names();
    return (isAboutOneNumber() && place == names.size() - 1)
        || value.filter(measure -> names.indexOf(measure.text()) == place).isPresent();
  }

  private static List<String> names(List<Input> inputs, boolean measured) {
    List<String> names = new ArrayList<>();
    for (Input input : inputs) {
      if (input.split().isPresent()) {
        names.addAll(input.split().get().values());
      } else {
        names.add(input.name());
      }
    }
    if (measured) {
      names.add(VALUE);
    }
    return List.copyOf(names);
  }

  /**
   * Returns all queries, without duplicates. This includes the fallback queries, which are used
   * when the preferred query has no sample for an instance.
   */
  public List<Query> queries() {
    Set<Query> queries = new LinkedHashSet<>();
    for (Input input : inputs) {
      queries.addAll(input.alternatives());
    }
    return List.copyOf(queries);
  }
}
