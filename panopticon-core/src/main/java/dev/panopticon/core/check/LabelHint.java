package dev.panopticon.core.check;

import dev.panopticon.core.internal.text.Conventions;
import dev.panopticon.core.internal.text.Text;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Sample;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Finds the label that explains why more or fewer voters answered than expected: a second cluster
 * in the same job, or an exporter that reports on several nodes.
 */
final class LabelHint {
  /**
   * Labels that name instances. Others, such as {@code device}, tell the parts of one instance
   * apart: all others may be down.
   */
  private static final List<String> OF_INSTANCES =
      List.of("node", Conventions.POD_LABEL, "host", "hostname", "member", "server");

  private static final int MAX_NAMED = 5;

  /** The series of each voter in the answer to the first query. */
  private final List<List<Labels>> voters = new ArrayList<>();

  private final int expected;

  /**
   * Takes the series of a check.
   *
   * @param heard the names of the voters that answered
   */
  LabelHint(Check check, VoterSamples samples, Collection<String> heard) {
    this.expected = check.voters().expected();
    Set<String> names = new HashSet<>(heard);
    samples.forEach((voter, ofVoter) -> {
      if (names.contains(VoterEvaluator.name(check, voter))) {
        voters.add(
            ofVoter.groups().values().stream()
                .flatMap(group -> group.get(0).stream())
                .map(Sample::labels)
                .toList());
      }
    });
  }

  /**
   * Returns a hint on restricting the check to one of several groups of voters, or an empty string.
   * A label defines such groups if each voter has one value of it, and one group has exactly the
   * expected size.
   */
  String ofTooMany() {
    return labels().stream()
        .flatMap(label -> groups(label).map(groups -> Map.entry(label, groups)).stream())
        .min(Comparator.comparingInt(label -> label.getValue().size()))
        .map(label ->
            ": %s is %s; choose one with 'where'"
                .formatted(label.getKey(), shown(label.getValue())))
        .orElse("");
  }

  private Set<String> labels() {
    Set<String> labels = new TreeSet<>();
    voters.forEach(
        series -> series.forEach(each -> each.forEach((label, value) -> labels.add(label))));
    labels.remove(Labels.NAME);
    return labels;
  }

  /**
   * Returns the number of voters with each value of a label, if the label divides them into groups.
   */
  private Optional<Map<String, Integer>> groups(String label) {
    Map<String, Integer> groups = new TreeMap<>();
    for (List<Labels> series : voters) {
      Set<String> values = values(series, label);
      if (values.size() != 1) {
        return Optional.empty();
      }
      groups.merge(values.iterator().next(), 1, Integer::sum);
    }
    boolean isDivided = groups.size() > 1 && groups.size() < voters.size();
    return isDivided && groups.containsValue(expected) ? Optional.of(groups) : Optional.empty();
  }

  private static Set<String> values(List<Labels> series, String label) {
    return series.stream().map(each -> each.value(label)).collect(Collectors.toSet());
  }

  private static String shown(Map<String, Integer> groups) {
    List<String> shown =
        groups.entrySet().stream()
            .map(group ->
                "%s (%d)"
                    .formatted(
                        group.getKey().isEmpty() ? "missing" : group.getKey(), group.getValue()))
            .toList();
    return Text.list(shown, MAX_NAMED, " or ", " or one of ");
  }

  /**
   * Returns what to write so that a label names the voters. In {@code by}, {@code host} stands for
   * the cluster's host label, so a label of that name needs {@code host-label}.
   */
  static String keyFor(String label, List<String> by) {
    if (!label.equals(HostLabel.HOST)) {
      return "'by: %s'".formatted(label);
    }
    String hostLabel = "'host-label: host' at the top of the cluster file";
    return by.contains(HostLabel.HOST) ? hostLabel : "'by: host', and " + hostLabel;
  }

  /** Returns the label that names the voters of which one exporter reports, if there is one. */
  Optional<String> ofTooFew() {
    return OF_INSTANCES.stream()
        .filter(label -> voters.stream().anyMatch(series -> values(series, label).size() > 1))
        .min(
            Comparator.comparing(label ->
                voters.stream().noneMatch(each -> values(each, label).size() == expected)));
  }
}
