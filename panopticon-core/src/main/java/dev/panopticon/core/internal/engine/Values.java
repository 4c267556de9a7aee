package dev.panopticon.core.internal.engine;

import java.util.List;

/** At least one number: the samples of a range, or the values of a group in an aggregation. */
interface Values {
  int size();

  double value(int index);

  /** Returns a view of the values of these elements. */
  static Values of(List<Element> elements) {
    return new Values() {
      @Override
      public int size() {
        return elements.size();
      }

      @Override
      public double value(int index) {
        return elements.get(index).value();
      }
    };
  }
}
