package dev.panopticon.core.internal.promql;

/** Something that has a place in the text of a query. {@link ParsedQuery} reads and replaces it. */
public interface Span {

  /** Returns the index of its first character. */
  int start();

  /** Returns the index after its last character. */
  int end();

  /** Returns whether another part of the same query lies within this one, or is this one. */
  default boolean contains(Span other) {
    return other.start() >= start() && other.end() <= end();
  }
}
