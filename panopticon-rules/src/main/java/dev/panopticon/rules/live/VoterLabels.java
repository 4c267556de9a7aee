package dev.panopticon.rules.live;

import dev.panopticon.core.check.Voters;
import dev.panopticon.core.sample.Sample;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Reads the names of voters from the labels of their samples. */
record VoterLabels(String hostLabel) {
  private static final String HOST = "host";
  private static final String EXPORTED = "exported_";

  String value(Sample sample, String label) {
    return label.equals(HOST)
        ? Voters.host(sample.labels(), hostLabel)
        : sample.labels().value(label);
  }

  private boolean lacks(Sample sample, List<String> labels) {
    return labels.stream().allMatch(label -> value(sample, label).isEmpty());
  }

  /**
   * Prometheus renames a label that the target has as well. Rules that list both names need only
   * one of them.
   */
  private static List<String> spellings(String label, List<String> by) {
    return by.stream()
        .filter(other ->
            other.equals(label) || other.equals(EXPORTED + label) || label.equals(EXPORTED + other))
        .toList();
  }

  /** Returns the names of the voters, without those samples that name none. */
  SortedSet<String> voters(List<Sample> samples, List<String> by) {
    SortedSet<String> voters = new TreeSet<>();
    for (Sample sample : samples) {
      if (by.isEmpty()) {
        voters.add("cluster");
      } else if (!lacks(sample, by)) {
        voters.add(
            by.stream().map(label -> value(sample, label)).collect(Collectors.joining(", ")));
      }
    }
    return voters;
  }

  /**
   * Returns a message if some samples lack all labels, or all samples lack one of them.
   *
   * @param outcome the consequence, for the message
   */
  Optional<String> complaint(List<Sample> samples, List<String> by, String outcome) {
    if (by.isEmpty() || samples.isEmpty()) {
      return Optional.empty();
    }
    List<String> missing =
        samples.stream().anyMatch(sample -> lacks(sample, by))
            ? by
            : by.stream()
                .filter(label -> samples.stream().allMatch(one -> lacks(one, spellings(label, by))))
                .toList();
    List<Sample> lacking = samples.stream().filter(sample -> lacks(sample, missing)).toList();
    if (missing.isEmpty()) {
      return Optional.empty();
    }
    SortedSet<String> others = new TreeSet<>();
    lacking.forEach(sample -> others.addAll(sample.labels().asMap().keySet()));
    others.remove("__name__");
    String names =
        missing.stream()
            .map(label -> label.equals(HOST) ? hostLabel : label)
            .collect(Collectors.joining("', '"));
    return Optional.of(
        "%d of %d samples have no label '%s', so %s; they have %s%s"
            .formatted(
                lacking.size(),
                samples.size(),
                names,
                missing.equals(by) ? outcome : "it cannot distinguish voters",
                others.isEmpty() ? "none" : String.join(", ", others),
                missing.contains(HOST) && others.contains(HOST)
                    ? "; write 'host-label: host' at the top of the cluster file"
                    : ""));
  }
}
