package dev.panopticon.core.purpose;

import java.util.List;
import java.util.stream.Stream;

/**
 * What the builder of a query tells a source about it. A source that ignores this gives the same
 * ratings at a higher cost.
 *
 * @param age how old the answer may be
 * @param readers the request checks that decide when the query is needed; none if it always is
 */
public record Purpose(Age age, List<Reader> readers) {
  /** The purpose of a query that is sent in every fetch. */
  public static final Purpose ALWAYS = new Purpose(Age.NOW, List.of());

  /**
   * The plan of a request check. Its methods are in the package {@code plan}, which knows checks.
   */
  public interface Reader {}

  /** Returns the purpose of a query that serves both. */
  public Purpose and(Purpose other) {
    boolean isAlwaysNeeded = readers.isEmpty() || other.readers.isEmpty();
    return new Purpose(
        age.stricter(other.age),
        isAlwaysNeeded
            ? List.of()
            : Stream.concat(readers.stream(), other.readers.stream()).toList());
  }
}
