package dev.panopticon.core.sample;

import dev.panopticon.core.internal.promql.QueryFacts;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.DoublePredicate;

/**
 * The query results that a {@link SampleSource} returned for a set of queries at one instant.
 *
 * @param at the instant at which the queries were evaluated
 * @param answers the answer to each query; a query without an entry was not run
 * @param remarks messages about the source as a whole rather than one answer, for example that one
 *     of its servers failed
 * @param replicas the Prometheus replicas whose samples are in the answers; each check is rated
 *     once per replica
 */
public record Snapshot(
    Instant at, Map<Query, Answer> answers, List<String> remarks, Replicas replicas) {
  private static final Answer NOT_ASKED = Answer.failed("the source was not asked this query");

  /** Creates a snapshot with unmodifiable copies of the answers and remarks, in the same order. */
  public Snapshot {
    Objects.requireNonNull(at, "at");
    answers = FixedAnswers.copyOf(answers);
    remarks = List.copyOf(remarks);
    Objects.requireNonNull(replicas, "replicas");
  }

  /**
   * Creates a snapshot whose samples are treated as coming from a single Prometheus server.
   *
   * @param at the instant at which the queries were evaluated
   * @param answers the result of each query
   * @param remarks notes for the user about the source as a whole, for example that a server was
   *     slow
   */
  public Snapshot(Instant at, Map<Query, Answer> answers, List<String> remarks) {
    this(at, answers, remarks, Replicas.none());
  }

  /**
   * Creates a snapshot from query results alone. Its list of {@link #remarks()} is empty, and its
   * samples are treated as coming from a single Prometheus server.
   */
  public Snapshot(Instant at, Map<Query, Answer> answers) {
    this(at, answers, List.of());
  }

  /**
   * Returns a copy of this snapshot that has only the given query results. The old results are
   * dropped; everything else is kept.
   */
  public Snapshot with(Map<Query, Answer> others) {
    return new Snapshot(at, others, remarks, replicas);
  }

  /** Returns the answer to a query, or a failed answer if the query is not in this snapshot. */
  public Answer answer(Query query) {
    return answers.getOrDefault(query, NOT_ASKED);
  }

  /**
   * Returns whether the source responded but found no data at all. All of these must be true:
   *
   * <ul>
   *   <li>At least one query succeeded.
   *   <li>No query returned a sample.
   *   <li>No result is {@linkplain Answer.Samples#isPartial() marked as incomplete}.
   * </ul>
   *
   * <p>Results that need no stored series are ignored, such as those of {@code vector(1)} and
   * {@code absent(up)}.
   */
  public boolean isEmpty() {
    boolean isAnyEmpty = false;
    for (Map.Entry<Query, Answer> entry : answers.entrySet()) {
      if (entry.getValue() instanceof Answer.Samples found) {
        if (found.samples().isEmpty() && !found.isPartial()) {
          isAnyEmpty = true;
        } else if (mayHaveData(entry.getKey(), found)) {
          return false;
        }
      }
    }
    return isAnyEmpty;
  }

  private static boolean mayHaveData(Query query, Answer.Samples found) {
    QueryFacts facts = QueryFacts.of(query.text());
    if (facts.form() == QueryFacts.Form.WITHOUT_SERIES) {
      return false;
    }
    DoublePredicate needsNoSeries = facts.valuesWithoutSeries();
    return found.isPartial()
        || found.samples().stream()
            .anyMatch(one -> !one.labels().metric().isEmpty() || !needsNoSeries.test(one.value()));
  }

  /**
   * Returns a copy in which every successful query has failed with "no data" ({@link
   * Answer.Trouble#NO_DATA}). Use it when {@linkplain #isEmpty() no query found a sample}. The
   * status then blames the source of the samples, instead of reporting every instance as missing.
   *
   * @param cause the message of the failures
   */
  public Snapshot withoutData(String cause) {
    Map<Query, Answer> failed = new LinkedHashMap<>(answers);
    failed.replaceAll(
        (query, answer) -> answer instanceof Answer.Samples ? Answer.noData(cause) : answer);
    return with(failed);
  }
}
