package dev.panopticon.core.sample;

import dev.panopticon.core.purpose.Age;
import dev.panopticon.core.purpose.Purpose;

/**
 * A PromQL query. The source of samples receives the text unchanged.
 *
 * @param text the PromQL text, which must not be blank
 * @param isTimed whether each returned sample must carry the time at which it was scraped. If true,
 *     the text must be a plain {@link Selector}, such as {@code up{job="db"}}. If false, the
 *     timestamp of a sample says nothing about its age
 */
public record Query(String text, boolean isTimed) {
  /**
   * Creates a query from PromQL text. If {@code isTimed} is true, the query also asks when each
   * sample was scraped. That works only for a plain selector, because a computed result such as a
   * rate has no scrape time.
   *
   * @throws IllegalArgumentException if the text is blank, or is not a plain selector when one is
   *     needed
   */
  public Query {
    if (text.isBlank()) {
      throw new IllegalArgumentException("a query must not be blank, was \"" + text + "\"");
    }
    if (isTimed) {
      requirePlain(text);
    }
  }

  private static void requirePlain(String text) {
    try {
      var _ = Selector.parse(text);
    } catch (IllegalArgumentException computed) {
      throw new IllegalArgumentException(
          "only samples of a plain selector have an age: " + computed.getMessage(), computed);
    }
  }

  /**
   * Returns an ordinary query with the given PromQL text. To also learn when each sample was
   * scraped, call {@link #timed()} on the result.
   */
  public static Query of(String text) {
    return new Query(text, false);
  }

  /**
   * Returns a copy of this query that requests the time at which each sample was scraped.
   *
   * @throws IllegalArgumentException if this query is not a plain selector
   */
  public Query timed() {
    return new Query(text, true);
  }

  /**
   * Returns this query.
   *
   * @deprecated The plan of a cluster says how old an answer may be.
   * @hidden
   */
  @Deprecated
  @SuppressWarnings({"exports", "InlineMeSuggester"})
  public Query withAge(Age age) {
    return this;
  }

  /**
   * Returns this query.
   *
   * @deprecated The plan of a cluster says when a query is needed.
   * @hidden
   */
  @Deprecated
  @SuppressWarnings({"exports", "InlineMeSuggester"})
  public Query withPurpose(Purpose purpose) {
    return this;
  }

  /**
   * Returns the purpose of a query that is read in every fetch.
   *
   * @deprecated The plan of a cluster says when a query is needed.
   * @hidden
   */
  @Deprecated
  @SuppressWarnings({"exports", "InlineMeSuggester"})
  public Purpose purpose() {
    return new Purpose(Age.NOW);
  }

  // Written by hand, because linking the generated method adds 5 ms to the start of a process.
  @Override
  public boolean equals(Object other) {
    return other instanceof Query query && isTimed == query.isTimed && text.equals(query.text);
  }

  @Override
  public int hashCode() {
    return text.hashCode();
  }

  @Override
  public String toString() {
    return text;
  }
}
