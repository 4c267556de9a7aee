package dev.panopticon.core.internal.lazy;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A value that is computed when it is first read. Two threads may both compute it. */
public final class Memoized<T> implements Supplier<T> {
  private final Supplier<T> computation;
  private volatile @Nullable T value;

  /** Prepares the computation. */
  public Memoized(Supplier<T> computation) {
    this.computation = computation;
  }

  @Override
  public T get() {
    T known = value;
    if (known == null) {
      known = computation.get();
      value = known;
    }
    return known;
  }
}
