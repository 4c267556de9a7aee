package dev.panopticon.core.internal.engine;

import java.util.List;

/** A compiled part of a query. There is one kind for each {@link Type}. */
sealed interface Node {

  /** Computes one number. */
  @FunctionalInterface
  non-sealed interface Scalar extends Node {
    double at(Evaluation evaluation, long time);
  }

  /** Computes an instant vector, in which no two elements have the same labels. */
  @FunctionalInterface
  non-sealed interface Vector extends Node {
    List<Element> at(Evaluation evaluation, long time);
  }

  /** Computes a range vector. */
  @FunctionalInterface
  non-sealed interface Matrix extends Node {
    List<Window> at(Evaluation evaluation, long time);
  }

  /** A string, which is always a literal. */
  record Literal(String value) implements Node {}
}
