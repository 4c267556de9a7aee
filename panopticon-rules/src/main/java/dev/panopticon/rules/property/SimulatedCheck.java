package dev.panopticon.rules.property;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.check.Question;
import dev.panopticon.core.check.Question.Fold;
import dev.panopticon.core.check.Question.Input;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.rating.Vote;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.Snapshot;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** A check, with values that lead to each vote, and the means to let a voter report them. */
final class SimulatedCheck {
  private final String component;
  private final Check check;
  private final String hostLabel;
  private final SampleFactory samples;
  private final Thresholds thresholds;
  private volatile BoundaryValues.@Nullable Found found;

  private SimulatedCheck(
      String component,
      Check check,
      String hostLabel,
      SampleFactory samples,
      Thresholds thresholds) {
    this.component = component;
    this.check = check;
    this.hostLabel = hostLabel;
    this.samples = samples;
    this.thresholds = thresholds;
  }

  /** The search rates thousands of values, and many properties need it for only a few checks. */
  private BoundaryValues.Found found() {
    BoundaryValues.Found known = found;
    if (known == null) {
      known = BoundaryValues.of(check, hostLabel, samples, thresholds);
      found = known;
    }
    return known;
  }

  /** Returns all checks, in the order of the cluster. */
  static List<SimulatedCheck> of(Cluster cluster) {
    String hostLabel = cluster.hostLabel();
    Map<Query, Set<String>> needed = neededLabels(cluster);
    List<SimulatedCheck> checks = new ArrayList<>();
    for (Component component : cluster.components()) {
      String firstHost = firstHost(component, hostLabel);
      for (Check check : component.checks()) {
        checks.add(
            new SimulatedCheck(
                component.id(),
                check,
                hostLabel,
                new SampleFactory(check, hostLabel, firstHost, needed),
                Thresholds.of(check)));
      }
    }
    return checks;
  }

  /** Returns the labels that checks need to find voters and to join samples, by query. */
  private static Map<Query, Set<String>> neededLabels(Cluster cluster) {
    Map<String, Set<String>> labelsByOrigin = new HashMap<>();
    Map<Query, Set<String>> labelsByQuery = new HashMap<>();
    for (Component component : cluster.components()) {
      for (Check check : component.checks()) {
        List<String> labels = new ArrayList<>(check.voters().by());
        labels.addAll(check.question().joinOn().orElse(List.of()));
        labels.replaceAll(label -> SampleFactory.source(label, cluster.hostLabel()));
        for (Query query : check.queries()) {
          Set<String> ofOrigin =
              labelsByOrigin.computeIfAbsent(
                  SimulatedSeries.Origin.of(query).name(), origin -> new TreeSet<>());
          ofOrigin.addAll(labels);
          labelsByQuery.put(query, ofOrigin);
        }
      }
    }
    return labelsByQuery;
  }

  private static String firstHost(Component component, String hostLabel) {
    return component.checks().stream()
        .map(Check::voters)
        .filter(voters -> voters.by().size() == 1 && !voters.names().isEmpty())
        .filter(voters -> SampleFactory.source(voters.by().get(0), hostLabel).equals(hostLabel))
        .map(voters -> voters.names().get(0))
        .findFirst()
        .orElse("node1");
  }

  /** Returns {@code component/check}. */
  String path() {
    return component + "/" + check.id();
  }

  String component() {
    return component;
  }

  Check check() {
    return check;
  }

  List<Query> queries() {
    return check.queries();
  }

  SampleFactory samples() {
    return samples;
  }

  /** Returns the votes that some values lead to. */
  Set<Vote> votes() {
    return found().byVote().keySet();
  }

  /** Returns the values that lead to a vote, simple ones first; none if none were found. */
  List<VoterValues> values(Vote vote) {
    return found().byVote().getOrDefault(vote, List.of());
  }

  /** Returns the healthy values at which there is nothing to measure, simple ones first. */
  List<VoterValues> idleValues() {
    return found().idle();
  }

  /** Returns the simplest values for each vote. */
  List<VoterValues> oneOfEachVote() {
    return found().byVote().values().stream().map(ofVote -> ofVote.get(0)).toList();
  }

  /** Rates the series. */
  CheckStatus rate(SimulatedSeries series) {
    return check.rate(new Snapshot(SnapshotGenerator.NOON, series.answers(queries())), hostLabel);
  }

  /** Returns numbers for a name at which the rating of a voter may change. */
  Set<Double> targets(String name, Map<String, Double> numbers) {
    boolean isFlag = !samples.isSum() && samples.flagNames().contains(name);
    return isFlag ? new TreeSet<>(List.of(0.0, 1.0)) : thresholds.targets(name, numbers);
  }

  /** Returns the numbers for a name at which a condition changes its result. */
  List<Double> limits(String name, Map<String, Double> numbers) {
    return thresholds.limits(name, numbers);
  }

  /** Returns the samples that a voter has in a query, with values that fold to this number. */
  List<Sample> valued(
      SimulatedSeries series, Input input, Query query, String name, String voter, double number) {
    List<Sample> old = own(series, input, query, name, voter, joined(series, voter));
    return samples.isCount()
        ? old.stream().map(sample -> Sample.of(sample.labels(), number)).toList()
        : spread(query, old, number, new VoterValues(Map.of(), Map.of()));
  }

  /** Lets a voter report these values to the check, and nothing else. */
  void report(SimulatedSeries series, String voter, VoterValues said) {
    Map<Query, List<Sample>> fresh = samples.of(voter, said, 0, "");
    Set<Labels> joined = joined(series, voter);
    for (Input input : check.question().inputs()) {
      for (String name : SampleFactory.names(input)) {
        @Nullable Double number = said.numbers().get(name);
        boolean isFound = false;
        for (Query query : input.alternatives()) {
          List<Sample> old = own(series, input, query, name, voter, joined);
          if (!old.isEmpty()) {
            List<Sample> others =
                number != null && !isFound ? spread(query, old, number, said) : List.of();
            series.replace(query, old, others);
            isFound = true;
          }
        }
        Query first = input.alternatives().get(0);
        if (number != null && !isFound) {
          series.replace(
              first,
              List.of(),
              fresh.getOrDefault(first, List.of()).stream()
                  .filter(sample -> isNamed(input, name, sample))
                  .map(sample -> samples.isCount() ? likeOthers(sample, series, first) : sample)
                  .toList());
        }
      }
    }
  }

  /**
   * Gives each host one series of a query.
   *
   * @param first the number of the first host; NaN for no series
   * @param others the number of all others; NaN for no series
   */
  void distribute(
      SimulatedSeries series, Query query, List<String> hosts, double first, double others) {
    List<Sample> old = series.samples(query);
    Sample like = old.isEmpty() ? samples.ofAll(query) : old.get(0);
    List<Sample> distributed = new ArrayList<>();
    for (int i = 0; i < hosts.size(); i++) {
      double target = i == 0 ? first : others;
      double number = SampleFactory.isFlag(query) ? Math.signum(Math.max(0, target)) : target;
      if (!Double.isNaN(number)) {
        distributed.add(samples.onHost(Sample.of(like.labels(), number), hosts.get(i)));
      }
    }
    series.replace(query, old, distributed);
  }

  /** Where samples are counted, their numbers may matter to other checks. */
  private static Sample likeOthers(Sample sample, SimulatedSeries series, Query query) {
    return series.samples(query).stream()
        .findFirst()
        .map(other -> Sample.of(sample.labels(), other.value()))
        .orElse(sample);
  }

  /** Returns the numbers that a voter reports now. */
  Map<String, Double> numbers(SimulatedSeries series, String voter) {
    Map<String, Double> numbers = new LinkedHashMap<>();
    Set<Labels> joined = joined(series, voter);
    for (Input input : check.question().inputs()) {
      for (String name : SampleFactory.names(input)) {
        for (Query query : input.alternatives()) {
          List<Sample> own = own(series, input, query, name, voter, joined);
          if (!own.isEmpty()) {
            numbers.putIfAbsent(name, folded(own));
          }
        }
      }
    }
    return numbers;
  }

  private double folded(List<Sample> samples) {
    return switch (check.question().fold().orElse(Fold.MAX)) {
      case SUM -> samples.stream().mapToDouble(Sample::value).sum();
      case COUNT -> samples.size();
      case MIN -> samples.stream().mapToDouble(Sample::value).min().orElse(0);
      case MAX -> samples.stream().mapToDouble(Sample::value).max().orElse(0);
    };
  }

  private static boolean isNamed(Input input, String name, Sample sample) {
    return input.split().filter(s -> !sample.labels().value(s.label()).equals(name)).isEmpty();
  }

  /** Returns the samples of a query that give a voter's number of this name. */
  private List<Sample> own(
      SimulatedSeries series,
      Input input,
      Query query,
      String name,
      String voter,
      Set<Labels> joined) {
    Question question = check.question();
    boolean isJoined =
        question.joinOn().isPresent()
            && !input.equals(question.inputs().get(0))
            && !check.voters().by().isEmpty();
    return series.samples(query).stream()
        .filter(sample -> isNamed(input, name, sample))
        .filter(sample ->
            isJoined
                ? joined.contains(samples.joined(sample))
                : samples.voter(sample).equals(voter))
        .toList();
  }

  /** Returns the labels on which a voter's samples are joined with those of other queries. */
  private Set<Labels> joined(SimulatedSeries series, String voter) {
    Set<Labels> joined = new HashSet<>();
    for (Query query : samples.voterQueries()) {
      series.samples(query).stream()
          .filter(sample -> samples.voter(sample).equals(voter))
          .forEach(sample -> joined.add(samples.joined(sample)));
    }
    return joined;
  }

  /** Returns samples of the same series that are folded to a number. */
  private List<Sample> spread(Query query, List<Sample> old, double number, VoterValues said) {
    Fold fold = check.question().fold().orElse(Fold.MAX);
    List<Sample> spread = new ArrayList<>();
    for (int i = 0; i < old.size(); i++) {
      Sample sample = samples.labelled(old.get(i), said);
      switch (fold) {
        case SUM -> spread.add(Sample.of(sample.labels(), part(query, old, i, number)));
        case COUNT -> {
          if (i < number) {
            spread.add(sample);
          }
        }
        default -> spread.add(Sample.of(sample.labels(), number));
      }
    }
    if (fold == Fold.COUNT) {
      for (int i = old.size(); i < Math.min(number, SampleFactory.MAX_COUNTED); i++) {
        spread.add(samples.another(spread.isEmpty() ? old.get(0) : spread.get(0), i));
      }
    }
    return spread;
  }

  /** Flags stay flags: a sum of 2 over three of them is 1, 1 and 0. */
  private static double part(Query query, List<Sample> old, int place, double sum) {
    boolean areFlags = old.stream().allMatch(sample -> sample.value() == 0 || sample.value() == 1);
    boolean isSumOfFlags = sum >= 0 && sum <= old.size() && sum == Math.rint(sum);
    if (SampleFactory.isFlag(query) || (areFlags && isSumOfFlags)) {
      return place < sum ? 1 : 0;
    }
    return place == 0 ? sum : 0;
  }
}
