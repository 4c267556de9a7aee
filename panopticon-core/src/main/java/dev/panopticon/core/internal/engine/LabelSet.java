package dev.panopticon.core.internal.engine;

import dev.panopticon.core.internal.text.Names;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The labels of a series, including its metric name. An empty value is the same as no label.
 * Immutable.
 *
 * <p>The package of the public {@code Labels} depends on the evaluator, so it cannot be used here.
 * {@code Labels.of(set.pairs())} and {@code LabelSet.ofSorted(labels::forEach)} convert between the
 * two.
 */
public final class LabelSet {
  static final String NAME = "__name__";
  static final LabelSet NONE = new LabelSet(new String[0]);

  private static final int MAX_CHANGES = 6;

  /** Names and values in turn, sorted by name. */
  private final String[] pairs;

  private final int hash;

  /** Kept because nearly every function drops the name. A race is harmless. */
  private @Nullable LabelSet withoutName;

  /** The results of some changes, because the same queries run on a series in every poll. */
  private @Nullable Changed changed;

  /** A change of labels that is a pure function, so that its results can be kept. */
  static final class Change {
    private final String name;
    private final UnaryOperator<LabelSet> function;

    /**
     * Creates a change.
     *
     * @param definition all that its results depend on, apart from the labels
     */
    Change(List<String> definition, UnaryOperator<LabelSet> function) {
      this.name = String.join(",", definition.stream().map(Names::quoted).toList()).intern();
      this.function = function;
    }

    LabelSet apply(LabelSet labels) {
      Changed first = labels.changed;
      for (Changed known = first; known != null; known = known.next()) {
        if (known.name().equals(name)) {
          return known.result();
        }
      }
      LabelSet result = function.apply(labels);
      int count = first == null ? 0 : first.count();
      // The empty set is shared by all stores, and would keep its results for good.
      if (count < MAX_CHANGES && labels.pairs.length > 0) {
        labels.changed = new Changed(name, result, count + 1, first);
      }
      return result;
    }
  }

  private record Changed(String name, LabelSet result, int count, @Nullable Changed next) {}

  private LabelSet(String[] pairs) {
    this.pairs = pairs;
    this.hash = Arrays.hashCode(pairs);
  }

  /** Returns the labels with these names and values. */
  public static LabelSet of(Map<String, String> labels) {
    List<String> pairs = new ArrayList<>(2 * labels.size());
    for (Map.Entry<String, String> label : new TreeMap<>(labels).entrySet()) {
      if (!label.getValue().isEmpty()) {
        pairs.add(label.getKey());
        pairs.add(label.getValue());
      }
    }
    return new LabelSet(pairs.toArray(String[]::new));
  }

  /** Returns the labels that {@code Labels.forEach} passes on: sorted, and none of them empty. */
  public static LabelSet ofSorted(Consumer<BiConsumer<String, String>> forEach) {
    List<String> pairs = new ArrayList<>(16);
    forEach.accept((name, value) -> {
      pairs.add(name);
      pairs.add(value);
    });
    return new LabelSet(pairs.toArray(String[]::new));
  }

  /** Returns the names and values in turn, sorted by name. */
  public List<String> pairs() {
    return Collections.unmodifiableList(Arrays.asList(pairs));
  }

  /** Returns the value of a label, or the empty string. */
  public String value(String name) {
    for (int i = 0; i < pairs.length; i += 2) {
      if (pairs[i].equals(name)) {
        return pairs[i + 1];
      }
    }
    return "";
  }

  /**
   * Returns an equal set whose strings are shared, which saves memory and makes comparisons quick.
   */
  LabelSet interned() {
    return new LabelSet(Arrays.stream(pairs).map(String::intern).toArray(String[]::new));
  }

  String metric() {
    return value(NAME);
  }

  /** Returns a copy in which a label has this value. An empty value removes the label. */
  LabelSet with(String name, String value) {
    int before = 0;
    while (before < pairs.length && pairs[before].compareTo(name) < 0) {
      before += 2;
    }
    int rest = before < pairs.length && pairs[before].equals(name) ? before + 2 : before;
    int newRest = value.isEmpty() ? before : before + 2;
    String[] copy = Arrays.copyOf(pairs, newRest + pairs.length - rest);
    if (!value.isEmpty()) {
      copy[before] = name;
      copy[before + 1] = value;
    }
    System.arraycopy(pairs, rest, copy, newRest, pairs.length - rest);
    return new LabelSet(copy);
  }

  LabelSet withoutName() {
    LabelSet known = withoutName;
    if (known == null) {
      known = without(List.of(NAME));
      withoutName = known;
    }
    return known;
  }

  LabelSet only(List<String> names) {
    return filtered(names, /* isKept= */ true);
  }

  LabelSet without(List<String> names) {
    return filtered(names, /* isKept= */ false);
  }

  private LabelSet filtered(List<String> names, boolean isKept) {
    String[] kept = new String[pairs.length];
    int length = 0;
    for (int i = 0; i < pairs.length; i += 2) {
      if (names.contains(pairs[i]) == isKept) {
        kept[length++] = pairs[i];
        kept[length++] = pairs[i + 1];
      }
    }
    return length == pairs.length ? this : new LabelSet(Arrays.copyOf(kept, length));
  }

  /** Returns whether it has all labels of another set, as a series has those of its target. */
  boolean includes(LabelSet other) {
    for (int i = 0; i < other.pairs.length; i += 2) {
      if (!value(other.pairs[i]).equals(other.pairs[i + 1])) {
        return false;
      }
    }
    return true;
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof LabelSet that && hash == that.hash && Arrays.equals(pairs, that.pairs);
  }

  @Override
  public int hashCode() {
    return hash;
  }

  /** Returns the labels as a selector, such as <code>up{job="db"}</code>. */
  @Override
  public String toString() {
    String metric = Names.isMetric(metric()) ? metric() : "";
    String[] rest = metric.isEmpty() ? pairs : withoutName().pairs;
    List<String> matchers = new ArrayList<>();
    for (int i = 0; i < rest.length; i += 2) {
      matchers.add(Names.label(rest[i]) + "=" + Names.quoted(rest[i + 1]));
    }
    return matchers.isEmpty() && !metric.isEmpty()
        ? metric
        : metric + "{" + String.join(",", matchers) + "}";
  }
}
