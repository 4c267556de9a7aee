package dev.panopticon.core.check;

import dev.panopticon.core.internal.text.Names;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Sample;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The labels that distinguish the samples that decided a vote from the voter's other samples. */
final class DecidingLabels {
  private DecidingLabels() {}

  /** Returns the labels of the samples in a row, as far as other samples of the voter differ. */
  static Map<String, String> of(Question question, Row row, VoterSamples.OfVoter voter) {
    Map<String, String> labels = new TreeMap<>();
    if (question.fold().isPresent()) {
      return labels;
    }
    Set<String> split =
        question.inputs().get(0).split().map(Question.Split::label).map(Set::of).orElse(Set.of());
    Collection<List<List<Sample>>> groups = voter.groups().values();
    for (int place = 0; place < row.seriesCount(); place++) {
      int column = split.isEmpty() ? place : 0;
      List<Sample> samples = groups.stream().flatMap(group -> group.get(column).stream()).toList();
      differing(row.series(place), samples, split).forEach(labels::putIfAbsent);
    }
    return labels;
  }

  /** Returns the labels in which any of these samples differs, but for the name of the metric. */
  static Map<String, String> differing(Labels own, List<Sample> samples, Set<String> apart) {
    Map<String, String> labels = new TreeMap<>();
    own.forEach((name, value) -> {
      if (!name.equals(Labels.NAME)
          && !apart.contains(name)
          && samples.stream().anyMatch(other -> !other.labels().value(name).equals(value))) {
        labels.put(name, value);
      }
    });
    return labels;
  }

  /** Returns labels as PromQL writes them: {@code device="sda", mountpoint="/var"}. */
  static String text(Map<String, String> labels) {
    return labels.entrySet().stream()
        .map(label -> label.getKey() + "=" + Names.quoted(label.getValue()))
        .collect(Collectors.joining(", "));
  }
}
