package dev.panopticon.rules.live;

import dev.panopticon.core.internal.promql.LabelMatcher;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.SampleSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Finds the samples that exported rules cannot pair in a check without {@code join-on} and {@code
 * fold}. They pair the samples of one <em>part</em> of a voter, such as a file system: those that
 * agree in all labels except the job, the instance and the host.
 */
final class UnpairedSamples {
  private final String hostLabel;
  private final SampleSource source;

  /** The labels of each job's {@code up} by instance; empty if the query has failed. */
  private final Map<String, Optional<Map<String, List<Labels>>>> targets = new HashMap<>();

  UnpairedSamples(String hostLabel, SampleSource source) {
    this.hostLabel = hostLabel;
    this.source = source;
  }

  /**
   * Returns why the samples of one voter cannot be paired, if they cannot.
   *
   * @param later the samples of each further query that has any
   * @param voter the labels that identify a voter
   * @param areAllPaired whether the library finds a row for each sample
   */
  Optional<String> problem(
      List<Sample> first, List<List<Sample>> later, List<String> voter, boolean areAllPaired) {
    List<Map<Labels, List<Sample>>> parts = later.stream().map(this::byPart).toList();
    if (parts.stream().flatMap(of -> of.values().stream()).anyMatch(UnpairedSamples::differ)) {
      return Optional.of(
          "several exporters of one voter report different values; add 'instance' to 'by' or 'join-on',"
              + " or set 'fold'");
    }
    return arePaired(first, parts, voter, areAllPaired)
        ? Optional.empty()
        : Optional.of(
            "the samples of its queries do not have the same labels; set 'join-on' or 'fold'");
  }

  private boolean arePaired(
      List<Sample> first,
      List<Map<Labels, List<Sample>>> later,
      List<String> voter,
      boolean areAllPaired) {
    Map<Labels, List<Sample>> ofFirst = byPart(first);
    Map<Labels, List<Sample>> several = new HashMap<>();
    later.stream().filter(of -> of.size() > 1).forEach(several::putAll);
    if (ofFirst.size() == 1 && several.isEmpty()) {
      return areAllPaired;
    }
    // If the first query has one number, as 'up' has, the parts of the other queries are the rows.
    boolean arePartsRows = ofFirst.size() == 1 && !differ(first);
    Map<Labels, List<Sample>> byRow = arePartsRows ? several : ofFirst;
    Set<Labels> rows = byRow.keySet();
    boolean haveSameNames = rows.stream().map(row -> row.asMap().keySet()).distinct().count() == 1;
    if (!haveSameNames && byRow.values().stream().anyMatch(row -> areOfWholeVoter(row, voter))) {
      return false;
    }
    List<Set<Labels>> paired = new ArrayList<>();
    for (Map<Labels, List<Sample>> parts : later) {
      if (rows.containsAll(parts.keySet())) {
        paired.add(parts.keySet());
      } else if (!holdsForAll(parts, rows, voter)) {
        return false;
      }
    }
    boolean mayLackPartners = haveSameNames && !arePartsRows;
    return (mayLackPartners || paired.stream().allMatch(rows::equals))
        && (!arePartsRows
            || (rows.containsAll(ofFirst.keySet())
                ? haveSameNames
                : holdsForAll(ofFirst, rows, voter)));
  }

  /** Returns whether a query has one part, which belongs to every row. */
  private boolean holdsForAll(
      Map<Labels, List<Sample>> parts, Set<Labels> rows, List<String> voter) {
    Labels own = parts.keySet().iterator().next().without(voter);
    return parts.size() == 1
        && rows.stream().allMatch(row -> row.only(own.asMap().keySet()).equals(own))
        && parts.values().stream().allMatch(samples -> areOfWholeVoter(samples, voter));
  }

  /** Returns whether the samples of a part have only the labels of their voter and target. */
  private boolean areOfWholeVoter(List<Sample> samples, List<String> voter) {
    Set<String> ignored = new HashSet<>(voter);
    ignored.addAll(apart());
    return samples.stream()
        .map(Sample::labels)
        .allMatch(
            labels -> labels.without(ignored).equals(Labels.none()) || isLikeUp(labels, ignored));
  }

  /** Returns whether a sample has the labels of its target's {@code up}, or that is not known. */
  private boolean isLikeUp(Labels sample, Set<String> ignored) {
    return targets
        .computeIfAbsent(sample.value("job"), this::fetchTargets)
        .map(ofJob -> ofJob.getOrDefault(sample.value("instance"), List.of()))
        .map(
            ups -> ups.stream().anyMatch(up -> up.without(ignored).equals(sample.without(ignored))))
        .orElse(true);
  }

  private Optional<Map<String, List<Labels>>> fetchTargets(String job) {
    Query up = Query.of("up{" + new LabelMatcher("job", List.of(job)) + "}");
    return source.fetch(List.of(up)).answer(up) instanceof Answer.Samples answer
        ? Optional.of(
            answer.samples().stream()
                .map(Sample::labels)
                .collect(Collectors.groupingBy(labels -> labels.value("instance"))))
        : Optional.empty();
  }

  /**
   * Returns whether samples differ, or may do so during a fault because they are of several parts,
   * as the error counts of two topics are. Exporters that report on the same part usually agree.
   */
  boolean mayDiffer(List<Sample> samples) {
    return differ(samples) || byPart(samples).size() > 1;
  }

  private Map<Labels, List<Sample>> byPart(List<Sample> samples) {
    return samples.stream().collect(Collectors.groupingBy(one -> one.labels().without(apart())));
  }

  private List<String> apart() {
    return List.of(Labels.NAME, "job", "instance", hostLabel);
  }

  static boolean differ(List<Sample> samples) {
    return samples.stream().map(Sample::value).distinct().count() > 1;
  }
}
