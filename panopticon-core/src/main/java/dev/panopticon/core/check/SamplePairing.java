package dev.panopticon.core.check;

import dev.panopticon.core.check.PairingIndex.Partial;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Sample;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The samples of several queries that belong together, within one voter.
 *
 * <p>Two samples belong together if they agree in every label that both have. A row takes one
 * sample of each query, all of which belong together.
 *
 * <p>Two queries may each have samples with different label names, such as a total and its parts.
 * Samples that both have an <em>exact partner</em>, one with the same shared labels, are then not
 * paired with each other. A part without one <em>borrows</em> the sample with fewer labels, which
 * may be a default. But that may also be a total, so the part still counts as unpaired.
 *
 * <p>Samples are found by the labels that queries share, so the time grows with the samples and the
 * rows, not with the combinations.
 */
final class SamplePairing {
  /** The place of a query in a row that has no sample of it. */
  static final int ABSENT = -1;

  /** The maximum by which the number of rows may exceed the number of samples. */
  private static final int MAX_EXTRA_ROWS = 10_000;

  /**
   * A sample that is in no row, or only in rows that borrow.
   *
   * @param column the place of its query
   * @param sample its index among the samples of the query
   */
  record Unpaired(int column, int sample) {}

  private final List<List<Sample>> columns;

  /** The labels that two or more queries have. */
  private final List<String> shared;

  private final List<PairingIndex> indexed = new ArrayList<>();

  /** For each query the samples that are in a row that borrows none. */
  private final List<BitSet> paired = new ArrayList<>();

  private final List<int[]> rows = new ArrayList<>();
  private final List<Unpaired> unpaired = new ArrayList<>();
  private boolean hasTooManyRows;

  private SamplePairing(List<List<Sample>> columns, List<String> shared) {
    this.columns = columns;
    this.shared = shared;
  }

  /**
   * Pairs the samples, or returns nothing if every combination is rated: no labels tell the samples
   * apart, no row can be made, or a query has no usable number anyway.
   *
   * @param columns the samples of each query; a query without any takes no part
   * @param apart the labels that samples of different queries need not agree in
   * @param hasAbsent whether a number stands in for a sample that the first query's sample lacks
   */
  static Optional<SamplePairing> of(
      List<List<Sample>> columns, Set<String> apart, boolean hasAbsent) {
    if (columns.stream().allMatch(samples -> samples.size() <= 1)) {
      return Optional.empty();
    }
    List<String> shared = shared(columns, apart);
    if (shared.isEmpty() || columns.stream().anyMatch(SamplePairing::isUnusable)) {
      return Optional.empty();
    }
    SamplePairing pairing = new SamplePairing(columns, shared);
    return pairing.pair(hasAbsent) ? Optional.of(pairing) : Optional.empty();
  }

  private static boolean isUnusable(List<Sample> samples) {
    return !samples.isEmpty() && samples.stream().allMatch(sample -> Double.isNaN(sample.value()));
  }

  private static List<String> shared(List<List<Sample>> columns, Set<String> apart) {
    Set<String> once = new HashSet<>();
    Set<String> shared = new HashSet<>();
    for (List<Sample> samples : columns) {
      Set<String> names = new HashSet<>();
      samples.forEach(sample -> sample.labels().forEach((name, value) -> names.add(name)));
      names.removeAll(apart);
      names.stream().filter(name -> !once.add(name)).forEach(shared::add);
    }
    return shared.stream().sorted().toList();
  }

  /** Returns the rows: for each query the index of its sample, or {@link #ABSENT}. */
  List<int[]> rows() {
    return rows;
  }

  /** Returns the samples that are in no row. */
  List<Unpaired> unpaired() {
    return unpaired;
  }

  boolean hasTooManyRows() {
    return hasTooManyRows;
  }

  private boolean pair(boolean hasAbsent) {
    columns.forEach(samples -> indexed.add(new PairingIndex(samples, shared, indexed.size())));
    indexed.forEach(index -> index.findExactPartners(indexed));
    columns.forEach(samples -> paired.add(new BitSet()));
    List<Partial> first = new ArrayList<>();
    for (int i = 0; i < columns.get(0).size(); i++) {
      first.add(indexed.get(0).begin(i, columns.size()));
    }
    join(first, false);
    if (rows.isEmpty() && !hasTooManyRows) {
      return false;
    }
    if (hasAbsent) {
      join(first.stream().filter(begun -> !isPaired(0, begun.picks()[0])).toList(), true);
    }
    for (int column = 0; column < columns.size(); column++) {
      for (int i = 0; i < columns.get(column).size(); i++) {
        if (!isPaired(column, i)) {
          unpaired.add(new Unpaired(column, i));
        }
      }
    }
    return true;
  }

  private boolean isPaired(int column, int sample) {
    return paired.get(column).get(column == 0 ? sample : indexed.get(column).firstEqual(sample));
  }

  /** Adds the rows that begin so; with absence, a query without a sample that fits is left out. */
  private void join(List<Partial> begun, boolean hasAbsent) {
    int most = MAX_EXTRA_ROWS + columns.stream().mapToInt(List::size).sum();
    List<Partial> partial = begun;
    for (int column = 1; column < columns.size(); column++) {
      List<Partial> longer = new ArrayList<>();
      for (Partial row : partial) {
        int before = longer.size();
        indexed.get(column).extend(row, indexed, /* mayBorrow= */ !hasAbsent, longer);
        if (longer.size() == before && (hasAbsent || columns.get(column).isEmpty())) {
          longer.add(row);
        }
        if (longer.size() > most) {
          hasTooManyRows = true;
          return;
        }
      }
      partial = longer;
    }
    for (Partial row : partial) {
      rows.add(row.picks());
      for (int column = 0; column < row.picks().length; column++) {
        if (row.picks()[column] != ABSENT && !row.isBorrowed()) {
          paired.get(column).set(row.picks()[column]);
        }
      }
    }
  }

  /**
   * Returns why a sample is in no row: {@code no total for mountpoint="/data"}.
   *
   * @param names the names of the queries
   */
  String problem(Unpaired lone, List<String> names) {
    Labels labels = columns.get(lone.column()).get(lone.sample()).labels();
    List<String> missing = new ArrayList<>();
    List<String> others = new ArrayList<>();
    for (int column = 0; column < columns.size(); column++) {
      if (column != lone.column() && !columns.get(column).isEmpty()) {
        others.add(names.get(column));
        if (columns.get(column).stream().noneMatch(other -> agree(labels, other.labels()))) {
          missing.add(names.get(column));
        }
      }
    }
    Map<String, String> distinguishing =
        DecidingLabels.differing(labels, columns.get(lone.column()), Set.of());
    distinguishing.keySet().retainAll(shared);
    return "no %s for %s"
        .formatted(
            String.join(" and ", missing.isEmpty() ? others : missing.subList(0, 1)),
            DecidingLabels.text(distinguishing));
  }

  private boolean agree(Labels one, Labels other) {
    return shared.stream()
        .allMatch(
            name ->
                one.value(name).isEmpty()
                    || other.value(name).isEmpty()
                    || one.value(name).equals(other.value(name)));
  }
}
