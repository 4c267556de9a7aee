package dev.panopticon.core.internal.pairing;

import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Pairs the samples that several queries return for one voter. Not thread-safe.
 *
 * <p>Samples pair only if they agree in the labels that both have. Two kinds of labels are not
 * compared: those of the target, and those for which the queries themselves select different
 * values, as {@code memory{type="used"}} and {@code memory{type="total"}} do.
 */
public final class SamplePairing {
  private final List<SelectedValues> selected;
  private final Set<String> ofTargets;

  /**
   * Creates the pairing of a check.
   *
   * @param queries the alternatives of each named query
   * @param hostLabel the label that the host of a sample is derived from
   */
  public SamplePairing(List<List<Query>> queries, String hostLabel) {
    this.selected = queries.stream().map(SelectedValues::new).toList();
    this.ofTargets = new HashSet<>(List.of(Labels.NAME, "job", "instance", hostLabel));
  }

  /**
   * Returns the rows, or nothing if no label tells the samples apart, so that every combination of
   * them is a row.
   *
   * @param columns the samples of each query; a later query without any takes no part
   * @param hasAbsent whether a number stands in for a partner that is missing
   */
  public Optional<PairedSamples> pair(List<List<Sample>> columns, boolean hasAbsent) {
    Set<String> compared = new TreeSet<>();
    for (int place = 0; place < columns.size(); place++) {
      for (int other = 0; other < place; other++) {
        addCommonLabels(columns.get(place), columns.get(other), compared);
      }
    }
    compared.removeIf(label -> isSelectedApart(label, columns));
    return compared.isEmpty()
        ? Optional.empty()
        : Optional.of(new PairedSamples(columns, compared, hasAbsent));
  }

  /** Adds the labels that both queries have, unless all their samples have the same value. */
  private void addCommonLabels(List<Sample> one, List<Sample> other, Set<String> labels) {
    Set<String> seen = new HashSet<>();
    for (Sample sample : one) {
      sample
          .labels()
          .forEach((label, value) -> {
            if (!ofTargets.contains(label)
                && (one.size() == 1 || seen.add(label))
                && (anyDiffers(other, label, value) || anyDiffers(one, label, value))
                && anyDiffers(other, label, "")) {
              labels.add(label);
            }
          });
    }
  }

  static boolean anyDiffers(List<Sample> samples, String label, String value) {
    for (Sample sample : samples) {
      if (!sample.labels().value(label).equals(value)) {
        return true;
      }
    }
    return false;
  }

  private boolean isSelectedApart(String label, List<List<Sample>> columns) {
    for (int place = 0; place < columns.size(); place++) {
      for (int other = 0; other < place; other++) {
        if (selected.get(place).excludes(label, columns.get(other))
            && selected.get(other).excludes(label, columns.get(place))) {
          return true;
        }
      }
    }
    return false;
  }
}
