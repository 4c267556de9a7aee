package dev.panopticon.core.internal.lazy;

import java.util.AbstractList;
import java.util.List;
import java.util.function.UnaryOperator;

/** An immutable list that computes an element each time it is read, and so holds none of them. */
public final class MappedList<T> extends AbstractList<T> {
  private final List<T> originals;
  private final UnaryOperator<T> change;

  /** Takes a pure function. */
  public MappedList(List<T> originals, UnaryOperator<T> change) {
    this.originals = List.copyOf(originals);
    this.change = change;
  }

  @Override
  public T get(int index) {
    return change.apply(originals.get(index));
  }

  @Override
  public int size() {
    return originals.size();
  }
}
