package dev.panopticon.rules.property;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.Question;
import dev.panopticon.core.check.Question.Input;
import dev.panopticon.core.check.Voters;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Creates the samples with which a voter reports values to a check, and tells whose a sample is.
 */
final class SampleFactory {
  private static final String HOST = "host";
  private static final String COPY = "copy";

  /** The most samples of one voter that are counted. */
  static final int MAX_COUNTED = 20;

  private final Check check;
  private final String hostLabel;

  /** The labels that each query selects. */
  private final Map<Query, Map<String, String>> selected = new HashMap<>();

  private final String firstHost;
  private final Map<Query, Set<String>> needed;

  /**
   * Creates the samples of a check.
   *
   * @param firstHost the host from which samples about the whole cluster come
   * @param needed the labels that all checks together need of each query
   */
  SampleFactory(Check check, String hostLabel, String firstHost, Map<Query, Set<String>> needed) {
    this.check = check;
    this.firstHost = firstHost;
    this.needed = needed;
    this.hostLabel = hostLabel;
    check.queries().forEach(query -> selected.put(query, SelectedLabels.of(query)));
  }

  /** Returns the names of the expected voters, or of one possible voter if none is expected. */
  List<String> expectedVoters() {
    Voters voters = check.voters();
    if (voters.by().isEmpty()) {
      return List.of("cluster");
    }
    return voters.names().isEmpty()
        ? IntStream.rangeClosed(1, Math.max(1, voters.expected()))
            .mapToObj(i -> named(label -> selectable(source(label), "node" + i)))
            .distinct()
            .toList()
        : voters.names();
  }

  /** Returns the name of a voter that is not expected. */
  String unexpectedVoter() {
    return named(label -> "stranger");
  }

  private String named(UnaryOperator<String> valueOfLabel) {
    return check.voters().by().stream().map(valueOfLabel).collect(Collectors.joining(", "));
  }

  /** Returns the preferred value of a label, unless the first query selects only other values. */
  private String selectable(String label, String preferred) {
    Query query = voterQueries().get(0);
    Map<String, String> required = selected.getOrDefault(query, Map.of());
    String example = required.get(label);
    if (example == null) {
      return preferred;
    }
    Sample sample = Sample.of(Labels.of(required).with(label, preferred), 0);
    return SimulatedSeries.Origin.of(query).has(sample) ? preferred : example;
  }

  /** Returns the names of the numbers that samples give. */
  List<String> numberNames() {
    List<String> names = check.question().names();
    return check.question().value().isPresent() ? names.subList(0, names.size() - 1) : names;
  }

  /** Returns the names of the numbers that the samples of a query give. */
  static List<String> names(Input input) {
    return input.split().map(Question.Split::values).orElse(List.of(input.name()));
  }

  /** Returns whether each host is a voter. */
  boolean isByHost() {
    List<String> by = check.voters().by();
    return by.size() == 1 && source(by.get(0)).equals(hostLabel);
  }

  /** Returns the smallest number of labels that one of the queries selects by. */
  int selectedLabels() {
    return selected.values().stream().mapToInt(Map::size).min().orElse(0);
  }

  /** Returns whether the samples of a voter are counted. */
  boolean isCount() {
    return check.question().fold().equals(Optional.of(Question.Fold.COUNT));
  }

  /** Returns whether the samples of a voter are added up. */
  boolean isSum() {
    return check.question().fold().equals(Optional.of(Question.Fold.SUM));
  }

  /** Returns the names of the numbers that are 0 or 1, because their metrics say what is up. */
  Set<String> flagNames() {
    return check.question().inputs().stream()
        .filter(input -> input.alternatives().stream().allMatch(SampleFactory::isFlag))
        .flatMap(input -> names(input).stream())
        .collect(Collectors.toSet());
  }

  static boolean isFlag(Query query) {
    String metric = SelectedLabels.of(query).getOrDefault(Labels.NAME, "");
    return metric.equals("up") || metric.endsWith("_up");
  }

  /**
   * Returns the samples of a voter, by query.
   *
   * @param voter its name; empty for a sample without a voter
   * @param alternative which alternative of each query has its samples; the last where there are
   *     fewer
   * @param copy tells several samples of one voter apart; empty for the first
   */
  Map<Query, List<Sample>> of(String voter, VoterValues said, int alternative, String copy) {
    Map<Query, List<Sample>> samples = new LinkedHashMap<>();
    Question question = check.question();
    for (Input input : question.inputs()) {
      Query query =
          input.alternatives().get(Math.min(alternative, input.alternatives().size() - 1));
      List<Sample> ofQuery = samples.computeIfAbsent(query, key -> new ArrayList<>());
      Labels labels = labels(query, voter, said, copy);
      for (String name : names(input)) {
        @Nullable Double number = said.numbers().get(name);
        if (number != null) {
          Labels whole =
              input.split().map(split -> labels.with(split.label(), name)).orElse(labels);
          numbered(whole, number, query)
              .map(sample -> query.isTimed() ? sample.at(SnapshotGenerator.NOON) : sample)
              .forEach(ofQuery::add);
        }
      }
    }
    return samples;
  }

  /** Returns one sample with this number, or as many as it says: where flags are added up, too. */
  private Stream<Sample> numbered(Labels labels, double number, Query query) {
    if (!isCount() && !(isSum() && number > 1 && isFlag(query))) {
      return Stream.of(Sample.of(labels, number));
    }
    Sample first = Sample.of(labels, 1);
    return IntStream.range(0, (int) Math.min(number, MAX_COUNTED))
        .mapToObj(i -> i == 0 ? first : another(first, i));
  }

  private Labels labels(Query query, String voter, VoterValues said, String copy) {
    Map<String, String> labels = new TreeMap<>(selected.getOrDefault(query, Map.of()));
    List<String> by = check.voters().by();
    String name = by.isEmpty() ? firstHost : Voters.identity(voter).get(0);
    Set<String> others = needed.getOrDefault(query, Set.of());
    if (!labels.isEmpty() || others.contains(hostLabel)) {
      boolean isOfHost = by.stream().map(this::source).anyMatch(hostLabel::equals);
      labels.putIfAbsent(hostLabel, isOfHost ? name : firstHost);
    }
    others.forEach(label -> labels.putIfAbsent(label, name));
    said.labels().forEach((label, text) -> labels.put(source(label), text));
    List<String> parts = Voters.identity(voter);
    for (int i = 0; i < by.size(); i++) {
      labels.put(source(by.get(i)), parts.size() == by.size() ? parts.get(i) : voter);
    }
    if (!copy.isEmpty()) {
      labels.put(COPY, copy);
    }
    return Labels.of(labels);
  }

  /** Returns a sample with the labels that a voter reports. */
  Sample labelled(Sample sample, VoterValues said) {
    Labels labels = sample.labels();
    for (Map.Entry<String, String> label : said.labels().entrySet()) {
      labels = labels.with(source(label.getKey()), label.getValue());
    }
    return Sample.of(labels, sample.value());
  }

  /** Returns a sample of a query that is about the whole cluster. */
  Sample ofAll(Query query) {
    return Sample.of(labels(query, "", new VoterValues(Map.of(), Map.of()), ""), 0);
  }

  /** Returns the host that a sample comes from, or an empty string if it has none. */
  String host(Sample sample) {
    return Voters.host(sample.labels(), hostLabel);
  }

  /** Returns the same sample of another host. */
  Sample onHost(Sample sample, String host) {
    return Sample.of(sample.labels().with(hostLabel, host), sample.value());
  }

  /** Returns one more sample of the same voter. */
  Sample another(Sample sample, int number) {
    boolean isOfAll = check.voters().by().isEmpty();
    return Sample.of(
        isOfAll
            ? sample.labels().with(hostLabel, "node" + (number + 1))
            : sample.labels().with(COPY, String.valueOf(number + 1)),
        sample.value());
  }

  /** Returns the labels on which a sample is joined with those of other queries. */
  Labels joined(Sample sample) {
    return sample
        .labels()
        .only(check.question().joinOn().orElse(List.of()).stream().map(this::source).toList());
  }

  private String source(String label) {
    return source(label, hostLabel);
  }

  /** Returns the label of samples from which a voter label is read. */
  static String source(String label, String hostLabel) {
    return label.equals(HOST) ? hostLabel : label;
  }

  /** Returns the name of the voter of a sample of the first query, as in statuses. */
  String voter(Sample sample) {
    List<String> by = check.voters().by();
    if (by.isEmpty()) {
      return "cluster";
    }
    List<String> parts =
        by.stream()
            .map(label ->
                label.equals(HOST)
                    ? Voters.host(sample.labels(), hostLabel)
                    : sample.labels().value(label))
            .toList();
    return parts.stream().allMatch(String::isEmpty)
        ? "(no " + by.get(0) + ")"
        : String.join(", ", parts);
  }

  /** Returns the queries whose samples identify voters. */
  List<Query> voterQueries() {
    Question question = check.question();
    return question.joinOn().isPresent()
        ? question.inputs().get(0).alternatives()
        : question.queries();
  }
}
