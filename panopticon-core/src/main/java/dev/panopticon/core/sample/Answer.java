package dev.panopticon.core.sample;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** The result of one query to a {@link SampleSource}: either samples or the cause of a failure. */
public sealed interface Answer {

  /** Returns an answer with these samples and no warnings. */
  static Answer of(List<Sample> samples) {
    return new Samples(samples, List.of());
  }

  /** Returns an answer with these samples and no warnings. */
  static Answer of(Sample... samples) {
    return of(List.of(samples));
  }

  /** Returns a failed answer for a source that cannot be reached or is not working. */
  static Answer failed(String cause) {
    return new Failed(cause, Trouble.NO_ANSWER);
  }

  /**
   * Returns a failed answer for a query that this source rejects, although it may be valid. For
   * example, a source of saved samples rejects a {@code rate()} query.
   */
  static Answer rejected(String cause) {
    return new Failed(cause, Trouble.REJECTED);
  }

  /**
   * Returns a failed answer for an invalid query. Every source would reject such a query, so it is
   * a mistake in the rules.
   */
  static Answer wrongQuery(String cause) {
    return new Failed(cause, Trouble.REJECTED, true);
  }

  /** Returns a failed answer for a source that works but has no series for any of the queries. */
  static Answer noData(String cause) {
    return new Failed(cause, Trouble.NO_DATA);
  }

  /** Returns a failed answer for a query whose result is not an instant vector. */
  static Answer noVector(String cause) {
    return new Failed(cause, Trouble.NO_VECTOR);
  }

  /** Returns the kind of samples that the source knows to be missing. */
  default Gap gap() {
    return Gap.NONE;
  }

  /**
   * A successful answer with the samples that the query returned. The list may be empty.
   *
   * @param samples the samples, in no particular order
   * @param warnings warnings from the source, for example that one of its stores was not queried
   * @param missing label sets that describe series which may be missing from this answer. A series
   *     may be missing if it has all labels of one of these sets. For example, a failed scrape is
   *     described by the labels of its target. An empty label set means that any series may be
   *     missing, for example because a store did not respond or the result was truncated.
   * @param lost the samples that a what-if simulation removed when it took a node away. The
   *     instances that reported them are still expected by the check.
   * @param hints the source's advice on how the query is written, for example that a metric might
   *     not be a counter. Hints are for the author of the rules, and do not appear in a status.
   * @param gap the kind of samples that the source knows to be missing
   */
  record Samples(
      List<Sample> samples,
      List<String> warnings,
      List<Labels> missing,
      List<Sample> lost,
      List<String> hints,
      Gap gap)
      implements Answer {
    /**
     * Creates the result of a query that succeeded. The lists are copied. See {@link Samples} for
     * the meaning of each list.
     */
    public Samples {
      samples = SampleList.copyOf(samples);
      warnings = List.copyOf(warnings);
      missing = List.copyOf(missing);
      lost = List.copyOf(lost);
      hints = List.copyOf(hints);
      Objects.requireNonNull(gap, "gap");
    }

    /** Creates a successful query result without a known {@link Gap}. */
    public Samples(
        List<Sample> samples,
        List<String> warnings,
        List<Labels> missing,
        List<Sample> lost,
        List<String> hints) {
      this(samples, warnings, missing, lost, hints, Gap.NONE);
    }

    /**
     * Creates a successful query result that may be incomplete, or changed by a simulated node
     * failure.
     *
     * @param samples the samples that the query returned
     * @param warnings the warnings that the server sent with the samples
     * @param missing label sets that describe the series which may be missing. For example, {@code
     *     {job="db"}} stands for all series of that job. Pass an empty list if the result is
     *     complete
     * @param lost the samples that were removed from the result to simulate the failure of a node.
     *     Pass an empty list for a real result
     */
    public Samples(
        List<Sample> samples, List<String> warnings, List<Labels> missing, List<Sample> lost) {
      this(samples, warnings, missing, lost, List.of());
    }

    /**
     * Creates a successful query result from which some series may be missing.
     *
     * @param samples the samples that the query returned
     * @param warnings the warnings that the server sent with the samples
     * @param missing label sets that describe the series which may be missing. For example, {@code
     *     {job="db"}} stands for all series of that job. Pass an empty list if the result is
     *     complete
     */
    public Samples(List<Sample> samples, List<String> warnings, List<Labels> missing) {
      this(samples, warnings, missing, List.of());
    }

    /**
     * Creates a successful query result that is complete: no series is missing.
     *
     * @param samples the samples that the query returned
     * @param warnings the warnings that the server sent with the samples. They do not mark the
     *     result as incomplete
     */
    public Samples(List<Sample> samples, List<String> warnings) {
      this(samples, warnings, List.of());
    }

    /**
     * Creates a successful query result, and states whether it is complete.
     *
     * @param samples the samples that the query returned
     * @param warnings the warnings that the server sent with the samples
     * @param isPartial true if series may be missing and it is not known which ones, for example
     *     because the server truncated the result
     */
    public Samples(List<Sample> samples, List<String> warnings, boolean isPartial) {
      this(samples, warnings, isPartial ? List.of(Labels.none()) : List.of());
    }

    /**
     * Returns whether series may be missing from this answer. If a missing series could affect a
     * check, the check is rated unknown at best.
     */
    public boolean isPartial() {
      return !missing.isEmpty();
    }

    /** Returns a copy of this answer with the samples replaced and everything else unchanged. */
    public Samples with(List<Sample> others) {
      return new Samples(others, warnings, missing, lost, hints, gap);
    }

    /**
     * Returns a copy of this answer with the given hints instead of its own. A hint is the server's
     * advice on how the query is written, for example that a metric might not be a counter.
     */
    public Samples withHints(List<String> others) {
      return new Samples(samples, warnings, missing, lost, others, gap);
    }

    /**
     * Returns a copy that records the given samples as removed by a simulated node failure. Checks
     * then still expect the instances that reported these samples, and count them as missing.
     *
     * <p>This method only adds to {@link #lost()}. It removes nothing from {@link #samples()}.
     */
    public Samples withLost(List<Sample> more) {
      List<Sample> all = new ArrayList<>(lost);
      all.addAll(more);
      return new Samples(samples, warnings, missing, all, hints, gap);
    }

    /** Returns a copy of this answer that says which kind of samples is missing. */
    public Samples withGap(Gap other) {
      return new Samples(samples, warnings, missing, lost, hints, other);
    }
  }

  /** The kind of samples that a source knows to be missing. Messages say the same for people. */
  enum Gap {
    /** The source knows of no gap. */
    NONE,
    /** The newest samples are too old to be rated. */
    LATE,
    /** Samples have begun, or have resumed after a gap, and are still too few to be rated. */
    REFILLING,
    /** Earlier traffic could not be read, so the answer cannot end an open fault. */
    UNREAD_PAST,
    /** One of the stores behind the source failed, and the answer has the series of the others. */
    FAILED_STORE,
    /** A storage node failed that holds some series of each target, and the answer has the rest. */
    FAILED_SHARD
  }

  /** The reason why a query failed, such as an unreachable server or a rejected query. */
  enum Trouble {
    /** The source cannot be reached, refuses access, takes too long, or is not working. */
    NO_ANSWER,
    /** The source rejects this query. */
    REJECTED,
    /** The result is a range vector or a string instead of an instant vector. */
    NO_VECTOR,
    /** The source works, but has no series for any of the queries and had none earlier. */
    NO_DATA
  }

  /**
   * A failed query, with its cause.
   *
   * @param cause a one-line description that an operator can act on
   * @param trouble what kind of failure it is
   * @param isWrongQuery whether the query itself is known to be invalid, as opposed to a valid
   *     query that this source cannot answer
   * @param gap the kind of missing samples that made the query fail, if any
   */
  record Failed(String cause, Trouble trouble, boolean isWrongQuery, Gap gap) implements Answer {
    /** Creates the result of a query that did not fail for a {@link Gap}. */
    public Failed(String cause, Trouble trouble, boolean isWrongQuery) {
      this(cause, trouble, isWrongQuery, Gap.NONE);
    }

    /**
     * Creates the result of a failed query.
     *
     * @param cause a message for operators; must not be blank
     * @param trouble the kind of failure, such as a server that does not answer
     * @param isWrongQuery whether the query itself is invalid, so that no source can answer it
     * @param gap the kind of missing samples that made the query fail, if any
     */
    public Failed {
      Objects.requireNonNull(trouble, "trouble");
      Objects.requireNonNull(gap, "gap");
      if (cause.isBlank()) {
        throw new IllegalArgumentException("cause must say something, was \"" + cause + "\"");
      }
    }

    /**
     * Creates the result of a failed query.
     *
     * @param cause a one-line description that an operator can act on; must not be blank
     * @param trouble the kind of failure. Only {@link Trouble#NO_VECTOR} (the result is not an
     *     instant vector) counts as a mistake in the query, and makes {@link #isWrongQuery()} true
     */
    public Failed(String cause, Trouble trouble) {
      this(cause, trouble, trouble == Trouble.NO_VECTOR);
    }
  }
}
