package dev.panopticon.core.sample;

import java.util.AbstractList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.RandomAccess;
import java.util.function.IntPredicate;

/**
 * A list of samples, stored by column to save two thirds of the memory. Series with the same label
 * names share them. Immutable.
 *
 * <p>{@link #get} creates a new sample on each call. To read many samples, use {@link #value} and
 * {@link #label} instead.
 *
 * <p><b>Internal:</b> public for the other modules of Panopticon. Use any {@code List<Sample>}.
 *
 * @hidden
 */
public final class SampleList extends AbstractList<Sample> implements RandomAccess {
  private static final SampleList EMPTY = new SampleList(List.of());

  private final double[] values;

  /** The time of each sample, or of all. */
  private final long[] times;

  /** The label names of each sample. */
  private final String[][] names;

  /** The label values of all samples, one sample after the other. */
  private final String[] texts;

  /** Where the label values of each sample begin. */
  private final int[] begins;

  private SampleList(Collection<Sample> samples) {
    int size = samples.size();
    values = new double[size];
    names = new String[size][];
    begins = new int[size];
    int labels = 0;
    for (Sample sample : samples) {
      labels += sample.labels().size();
    }
    texts = new String[labels];
    long[] ofEach = new long[size];
    Map<List<String>, String[]> known = new HashMap<>();
    int place = 0;
    int begin = 0;
    boolean hasOneTime = true;
    for (Sample sample : samples) {
      values[place] = sample.value();
      ofEach[place] = sample.epochMillis();
      hasOneTime &= ofEach[place] == ofEach[0];
      begins[place] = begin;
      String[] before = place == 0 ? new String[0] : names[place - 1];
      names[place] = sample.labels().names(before, known);
      begin = sample.labels().copyValues(texts, begin);
      place++;
    }
    times = hasOneTime ? Arrays.copyOf(ofEach, Math.min(1, size)) : ofEach;
  }

  /** Creates a subset that shares the label values of the full list. */
  private SampleList(SampleList all, int[] kept) {
    values = new double[kept.length];
    names = new String[kept.length][];
    begins = new int[kept.length];
    texts = all.texts;
    times =
        all.times.length == 1
            ? all.times
            : Arrays.stream(kept).mapToLong(i -> all.times[i]).toArray();
    for (int place = 0; place < kept.length; place++) {
      values[place] = all.values[kept[place]];
      names[place] = all.names[kept[place]];
      begins[place] = all.begins[kept[place]];
    }
  }

  /** Returns the samples whose index passes a test. */
  public SampleList filter(IntPredicate isKept) {
    int[] kept = new int[size()];
    int count = 0;
    for (int index = 0; index < kept.length; index++) {
      if (isKept.test(index)) {
        kept[count++] = index;
      }
    }
    return count == size() ? this : new SampleList(this, Arrays.copyOf(kept, count));
  }

  /** Returns a list of these samples. */
  public static SampleList copyOf(Collection<Sample> samples) {
    if (samples instanceof SampleList list) {
      return list;
    }
    return samples.isEmpty() ? EMPTY : new SampleList(samples);
  }

  @Override
  public int size() {
    return values.length;
  }

  @Override
  public Sample get(int index) {
    return new Sample(labels(index), values[index], times[times.length == 1 ? 0 : index]);
  }

  /** Returns the value of the sample at an index. */
  public double value(int index) {
    return values[index];
  }

  /** Returns the labels of a sample. */
  public Labels labels(int index) {
    return Labels.of(names[index], texts, begins[index]);
  }

  /** Returns a label of a sample, or the empty string if it is absent. */
  public String label(int index, String name) {
    String[] all = names[index];
    for (int i = 0; i < all.length; i++) {
      if (all[i].equals(name)) {
        return texts[begins[index] + i];
      }
    }
    return "";
  }
}
