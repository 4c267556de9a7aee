package dev.panopticon.rules.live;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.check.Question.Input;
import dev.panopticon.core.check.Question.Split;
import dev.panopticon.core.internal.promql.QueryFacts;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.rules.internal.loader.LoadedCluster.LoadedCheck;
import dev.panopticon.rules.internal.loader.QueryLocation;
import dev.panopticon.rules.internal.loader.source.ShippedPacks;
import dev.panopticon.rules.internal.promql.Answers;
import dev.panopticon.rules.internal.suppress.Findings;
import dev.panopticon.rules.internal.yaml.Node;
import dev.panopticon.rules.internal.yaml.Node.Mapping;
import dev.panopticon.rules.internal.yaml.Node.Sequence;
import dev.panopticon.rules.problem.Code;
import dev.panopticon.rules.problem.Place;
import dev.panopticon.rules.problem.Suggestion;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Compares the samples of a check with its settings: labels, voters, split values and usable
 * numbers.
 */
final class SampleInspector {
  private final Check check;
  private final LoadedCheck loaded;
  private final Snapshot snapshot;
  private final VoterLabels labels;
  private final String hostLabel;
  private final Findings findings;
  private final InspectedCheck inspected;
  private final WrongSizes sizes;

  /** Whether a reported problem explains already why no sample can be used. */
  private boolean isExplained;

  SampleInspector(InspectedCheck inspected, Snapshot snapshot, String hostLabel, WrongSizes sizes) {
    this.inspected = inspected;
    this.check = inspected.check();
    this.loaded = inspected.loaded();
    this.snapshot = snapshot;
    this.labels = new VoterLabels(hostLabel);
    this.hostLabel = hostLabel;
    this.findings = inspected.findings();
    this.sizes = sizes;
  }

  /** Returns the first query of each input that the check needs, and that has no samples. */
  List<QueryLocation> inspect() {
    List<QueryLocation> empty = new ArrayList<>();
    List<QueryLocation> all = QueryLocation.of(loaded);
    for (Input input : check.question().inputs()) {
      List<QueryLocation> alternatives =
          all.stream().filter(one -> one.input().equals(input)).toList();
      List<Sample> samples = samples(input);
      if (samples.isEmpty() && mayBeAbsent(alternatives.get(0))) {
        continue;
      }
      if (samples.isEmpty() && alternatives.get(0).isFirst() && check.voters().expected() == 0) {
        return List.of();
      }
      if (samples.isEmpty()) {
        isExplained = true;
        empty.add(alternatives.get(0));
      } else if (alternatives.get(0).isFirst()) {
        labels(alternatives.get(0), samples);
      } else {
        labels(
            alternatives.get(0),
            samples(input.alternatives().stream().filter(query -> !isTotal(query)).toList()));
      }
    }
    QueryLocation first = all.get(0);
    List<Sample> samples = samples(first.input());
    if (!samples.isEmpty()) {
      SortedSet<String> heard = new TreeSet<>(labels.voters(samples, check.voters().by()));
      heard.addAll(check.exclusion().names());
      heard.addAll(
          labels.voters(
              samples(check.exclusion().targets().stream().map(Query::of).toList()),
              check.voters().by()));
      new VoterCount(inspected, heard, sizes).inspect(first);
      readLabels(samples);
      first.input().split().ifPresent(split -> split(split, samples));
      usable();
    }
    return empty;
  }

  /** With {@code absent}, only the first query needs samples: they identify the voters. */
  private boolean mayBeAbsent(QueryLocation location) {
    return !location.isFirst() && check.question().absent().isPresent();
  }

  /** A total holds for every voter, so it needs no label to be joined by. */
  private boolean isTotal(Query query) {
    List<Sample> samples = samples(List.of(query));
    return samples.size() == 1
        && samples.get(0).labels().without(List.of(Labels.NAME)).equals(Labels.none())
        && QueryFacts.of(query.text()).isTotal();
  }

  private List<Sample> samples(Input input) {
    return samples(input.alternatives());
  }

  private List<Sample> samples(List<Query> queries) {
    return Answers.samples(snapshot, queries).toList();
  }

  /** The first query names the voters; the others are joined with it. */
  private void labels(QueryLocation location, List<Sample> samples) {
    List<String> by =
        check
            .question()
            .joinOn()
            .filter(any -> !location.isFirst())
            .map(this::withoutOptional)
            .orElse(check.voters().by());
    if (hasStandIn(location) && !labels.voters(samples, by).isEmpty()) {
      return;
    }
    String outcome = location.isFirst() ? "their voter is unknown" : "they cannot be joined";
    Optional<String> missing = labels.complaint(samples, by, outcome);
    isExplained |= missing.isPresent();
    missing.ifPresent(message -> findings.add(Code.VOTER_LABEL, location.place(), message));
  }

  /**
   * Drops the join labels that no query has, unless they look misspelt. Such a label keeps no
   * samples apart, and another version or setup of the exporter may have it.
   */
  private List<String> withoutOptional(List<String> joinOn) {
    SortedSet<String> seen = new TreeSet<>();
    samples(check.queries()).forEach(sample -> seen.addAll(sample.labels().asMap().keySet()));
    List<String> needed =
        joinOn.stream()
            .filter(label ->
                label.equals("host")
                    || seen.contains(label)
                    || Suggestion.nearest(label, seen).isPresent())
            .toList();
    return needed.isEmpty() ? joinOn : needed;
  }

  /**
   * A label that one sample has may be absent from others; one that none has is misspelt. But a
   * pack also reads labels that only some versions or installations have.
   */
  private void readLabels(List<Sample> samples) {
    SortedSet<String> seen = new TreeSet<>();
    samples.forEach(sample -> seen.addAll(sample.labels().asMap().keySet()));
    seen.remove("__name__");
    loaded
        .readLabels()
        .forEach((place, label) -> {
          if (!ShippedPacks.contain(place)
              && samples.stream().allMatch(one -> one.labels().value(label).isEmpty())) {
            findings.add(
                Code.LABEL_UNSEEN,
                place,
                "no sample of this query has a label '%s', so it is always empty%s"
                    .formatted(label, Suggestion.of(label, seen)),
                Suggestion.notes(place, label, seen));
          }
        });
  }

  private void split(Split split, List<Sample> samples) {
    Set<String> seen = new TreeSet<>();
    samples.forEach(sample -> seen.add(sample.labels().value(split.label())));
    List<Place> places = places(split);
    for (int i = 0; i < split.values().size(); i++) {
      String value = split.values().get(i);
      if (!seen.contains(value) && isWrong(value, split, seen)) {
        isExplained = true;
        findings.add(
            Code.SPLIT_UNSEEN,
            places.get(i),
            (check.question().absent().isPresent()
                    ? "no sample has %s=\"%s\", so it always counts as absent: correct it (%s)"
                    : "no sample has %s=\"%s\", so every voter is silent: correct it"
                        + " (%s), or write 'absent: 0' if no series means 0")
                .formatted(
                    split.label(),
                    value,
                    "the source has "
                        + seen.stream()
                            .map(one -> one.isEmpty() ? "no such label" : one)
                            .collect(Collectors.joining(", "))));
      }
    }
  }

  /** A pack may add a sample with fewer labels by {@code or}, to say that nothing is wrong. */
  private static boolean hasStandIn(QueryLocation location) {
    return ShippedPacks.contain(location.place())
        && QueryFacts.of(location.query().text()).uses("or");
  }

  /**
   * With {@code absent}, a missing value is a mistake only if the label is missing, too, or the
   * source has a similar value.
   */
  private boolean isWrong(String value, Split split, Set<String> seen) {
    List<String> unlisted =
        seen.stream().filter(one -> !split.values().contains(one) && !one.isEmpty()).toList();
    return check.question().absent().isEmpty()
        || seen.equals(Set.of(""))
        || Suggestion.nearest(value, unlisted).isPresent();
  }

  private List<Place> places(Split split) {
    Node by = loaded.map().get("split-by").orElse(loaded.map());
    Node values = by instanceof Mapping map ? map.get(split.label()).orElse(map) : by;
    return values instanceof Sequence list
        ? list.items().stream().map(Node::place).toList()
        : List.of(values.place());
  }

  /** If no other problem was found, the numbers themselves are unusable. */
  private void usable() {
    CheckStatus status = check.rate(snapshot, hostLabel);
    boolean isUsable = status.votes().map(votes -> votes.usable() > 0).orElse(false);
    if (!isUsable && !isExplained) {
      Node node =
          loaded.map().get("value").or(() -> loaded.map().get("healthy")).orElse(loaded.map());
      String reason =
          status.voters().isEmpty()
              ? "all samples are older than 'max-age'"
              : status.voters().get(0).toString();
      findings.add(Code.NEVER_USABLE, node.place(), "no voter has usable numbers: " + reason);
    }
  }
}
