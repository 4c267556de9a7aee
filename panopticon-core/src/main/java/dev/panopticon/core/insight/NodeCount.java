package dev.panopticon.core.insight;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.Question;
import dev.panopticon.core.check.Question.Fold;
import dev.panopticon.core.check.Question.Input;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Sample;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A number in a check that counts nodes, and so falls by one for each lost node.
 *
 * @param check whose number it is
 * @param input the query it comes from
 * @param splitValue the label value it is the number of, where the query is split
 * @param counted the nodes that it counts now
 */
record NodeCount(Check check, Input input, Optional<String> splitValue, Set<String> counted) {

  /**
   * Returns the number with this name; none where it is computed, or the number of series, so that
   * no sample holds it.
   */
  static Optional<NodeCount> of(Check check, String name, Set<String> counted) {
    Question question = check.question();
    if (question.fold().equals(Optional.of(Fold.COUNT))) {
      return Optional.empty();
    }
    for (Input input : question.inputs()) {
      boolean isSplit = input.split().isPresent();
      if (isSplit && input.split().get().values().contains(name)) {
        return Optional.of(new NodeCount(check, input, Optional.of(name), counted));
      }
      if (!isSplit && input.name().equals(name)) {
        return Optional.of(new NodeCount(check, input, Optional.empty(), counted));
      }
    }
    return Optional.empty();
  }

  boolean isSum() {
    return check.question().fold().equals(Optional.of(Fold.SUM));
  }

  private boolean isOne(Sample sample) {
    return splitValue.isEmpty()
        || input
            .split()
            .filter(s -> sample.labels().value(s.label()).equals(splitValue.get()))
            .isPresent();
  }

  /**
   * Returns the values of samples after this many counted nodes were lost, in their order.
   *
   * <p>A number never falls below 0: a count of 0 cannot have included the node. In a sum, the
   * largest part is lowered.
   */
  double[] fallen(List<Sample> samples, int lost, SampleNodes sampleNodes) {
    double[] values = samples.stream().mapToDouble(Sample::value).toArray();
    for (List<Integer> places : numbers(samples, sampleNodes)) {
      int steps = places.size() == 1 ? 1 : lost;
      for (int i = 0; i < steps; i++) {
        int largest = places.get(0);
        for (int place : places) {
          largest = values[place] > values[largest] ? place : largest;
        }
        values[largest] = less(values[largest], places.size() == 1 ? lost : 1);
      }
    }
    return values;
  }

  private static double less(double value, int by) {
    return value > 0 ? Math.max(0, value - by) : value;
  }

  /** Returns each voter's sum if the check sums its samples, or else the value of each sample. */
  List<Double> values(List<Sample> samples, SampleNodes sampleNodes) {
    List<Double> values = new ArrayList<>();
    for (List<Integer> places : numbers(samples, sampleNodes)) {
      values.add(places.stream().mapToDouble(place -> samples.get(place).value()).sum());
    }
    return values;
  }

  /** Returns the places of the samples that make a number each. */
  private List<List<Integer>> numbers(List<Sample> samples, SampleNodes sampleNodes) {
    Set<String> labels = new LinkedHashSet<>(check.voters().by());
    check.question().joinOn().ifPresent(labels::addAll);
    Map<Object, List<Integer>> numbers = new LinkedHashMap<>();
    for (int place = 0; place < samples.size(); place++) {
      Sample sample = samples.get(place);
      if (isOne(sample)) {
        Object number = isSum() ? sum(sample.labels(), labels, sampleNodes) : place;
        numbers.computeIfAbsent(number, key -> new ArrayList<>()).add(place);
      }
    }
    return List.copyOf(numbers.values());
  }

  /** Returns the key of the sum that a series belongs to. */
  private static List<Object> sum(Labels series, Set<String> labels, SampleNodes sampleNodes) {
    List<Object> sum = new ArrayList<>(List.of(sampleNodes.replica(series)));
    labels.forEach(label -> sum.add(sampleNodes.label(series, label)));
    return sum;
  }
}
