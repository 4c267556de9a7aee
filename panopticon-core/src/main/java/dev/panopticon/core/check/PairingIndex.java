package dev.panopticon.core.check;

import static dev.panopticon.core.check.SamplePairing.ABSENT;

import dev.panopticon.core.sample.Sample;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Finds the samples of one query that {@link SamplePairing} can add to a row, by the labels that
 * the query shares with others.
 */
final class PairingIndex {
  /**
   * A row that has samples of the first queries only.
   *
   * @param picks the samples that it has
   * @param values the values of the shared labels that any of them has, else an empty string
   * @param isBorrowed whether a sample without an exact partner has that of another sample
   */
  @SuppressWarnings("ArrayRecordComponent") // never compared, and made in large numbers
  record Partial(int[] picks, String[] values, boolean isBorrowed) {
    private Partial with(int column, int sample, String[] more, Fit fit) {
      int[] longer = picks.clone();
      longer[column] = sample;
      String[] merged = values.clone();
      for (int i = 0; i < merged.length; i++) {
        merged[i] = merged[i].isEmpty() ? more[i] : merged[i];
      }
      return new Partial(longer, merged, isBorrowed || fit == Fit.BORROWED);
    }
  }

  /**
   * The properties of a sample that decide how it is paired, apart from the values of its labels.
   *
   * @param names the shared labels that it has
   * @param partners the queries in which it has an exact partner. This only matters if the samples
   *     of both queries differ in their label names, and is not looked up otherwise
   */
  private record Kind(BitSet names, BitSet partners) {
    boolean hasNamesOf(Kind other) {
      return other.names.stream().allMatch(names::get);
    }
  }

  /** How well samples whose labels agree fit into one row. */
  private enum Fit {
    PROPER,
    BORROWED,
    NONE
  }

  /** The place of the query in a row. */
  private final int column;

  /** For each sample the values of the shared labels. */
  private final List<String[]> values = new ArrayList<>();

  /** These values as a set, if the samples differ in their label names. */
  private final Set<List<String>> mixed = new HashSet<>();

  private final int[] firstEqual;
  private final List<Kind> kinds = new ArrayList<>();
  private final Map<Kind, List<Integer>> byKind = new HashMap<>();

  /** The samples of a kind, by the values of those labels that a row has too. */
  private final Map<List<Object>, Map<List<String>, List<Integer>>> byValues = new HashMap<>();

  PairingIndex(List<Sample> samples, List<String> shared, int column) {
    this.column = column;
    this.firstEqual = new int[samples.size()];
    Map<List<Object>, Integer> known = new HashMap<>();
    for (int i = 0; i < firstEqual.length; i++) {
      Sample sample = samples.get(i);
      String[] own = shared.stream().map(sample.labels()::value).toArray(String[]::new);
      values.add(own);
      kinds.add(new Kind(names(own), new BitSet(0)));
      List<Object> same = new ArrayList<>(Arrays.asList(own));
      same.add(sample.value());
      Integer first = known.putIfAbsent(same, i);
      firstEqual[i] = first == null ? i : first;
    }
    if (kinds.stream().anyMatch(kind -> !kind.equals(kinds.get(0)))) {
      values.forEach(own -> mixed.add(List.of(own)));
    }
  }

  /** Completes the index. Call this once, when the indexes of all queries exist. */
  void findExactPartners(List<PairingIndex> all) {
    for (int i = 0; i < firstEqual.length; i++) {
      Kind kind = kinds.get(i);
      for (int other = 0; other < all.size() && !mixed.isEmpty(); other++) {
        kind.partners().set(other, all.get(other).mixed.contains(List.of(values.get(i))));
      }
      if (firstEqual[i] == i) {
        byKind.computeIfAbsent(kind, first -> new ArrayList<>()).add(i);
      }
    }
  }

  /** Returns the first sample that equals this one in its number and in the shared labels. */
  int firstEqual(int sample) {
    return firstEqual[sample];
  }

  /** Returns a row with only this sample of the first query. */
  Partial begin(int sample, int size) {
    int[] picks = new int[size];
    Arrays.fill(picks, ABSENT);
    picks[0] = sample;
    return new Partial(picks, values.get(sample), /* isBorrowed= */ false);
  }

  /** Adds the row to {@code longer} once for each sample that belongs to it. */
  void extend(Partial row, List<PairingIndex> all, boolean mayBorrow, Collection<Partial> longer) {
    BitSet names = names(row.values());
    byKind.forEach(
        (kind, samples) -> {
          Fit fit = fit(kind, row, all);
          if (fit == Fit.NONE || (fit == Fit.BORROWED && !mayBorrow)) {
            return;
          }
          BitSet common = (BitSet) kind.names().clone();
          common.and(names);
          byValues
              .computeIfAbsent(List.of(kind, common), key -> index(samples, common))
              .getOrDefault(values(row.values(), common), List.of())
              .forEach(i -> longer.add(row.with(column, i, values.get(i), fit)));
        });
  }

  private Fit fit(Kind kind, Partial row, List<PairingIndex> all) {
    Fit fit = Fit.PROPER;
    for (int earlier = 0; earlier < column; earlier++) {
      int pick = row.picks()[earlier];
      if (pick == ABSENT) {
        continue;
      }
      Kind picked = all.get(earlier).kinds.get(pick);
      boolean isTaken = kind.partners().get(earlier);
      boolean isPickedTaken = picked.partners().get(column);
      if (isTaken && isPickedTaken && !kind.names().equals(picked.names())) {
        return Fit.NONE;
      }
      if ((isTaken && !kind.hasNamesOf(picked)) || (isPickedTaken && !picked.hasNamesOf(kind))) {
        fit = Fit.BORROWED;
      }
    }
    return fit;
  }

  private Map<List<String>, List<Integer>> index(List<Integer> samples, BitSet common) {
    Map<List<String>, List<Integer>> index = new HashMap<>();
    for (int sample : samples) {
      index
          .computeIfAbsent(values(values.get(sample), common), key -> new ArrayList<>(1))
          .add(sample);
    }
    return index;
  }

  private static BitSet names(String[] values) {
    BitSet names = new BitSet();
    for (int i = 0; i < values.length; i++) {
      names.set(i, !values[i].isEmpty());
    }
    return names;
  }

  private static List<String> values(String[] values, BitSet common) {
    return common.stream().mapToObj(i -> values[i]).toList();
  }
}
