package dev.panopticon.rules.export;

import dev.panopticon.core.check.Question;
import dev.panopticon.core.internal.text.Names;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.rules.internal.loader.LoadedCluster.LoadedCheck;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The labels that a check uses, by their names in exported rules.
 *
 * @param hostSource the label that the host is derived from
 * @param voter the labels that identify a voter
 * @param join the labels that queries are joined on
 * @param read the labels that conditions read, or that split the query
 * @param quoted the original names of those labels that need quotes in PromQL
 */
record CheckLabels(
    String hostSource,
    List<String> voter,
    List<String> join,
    List<String> read,
    List<String> quoted) {
  /** A label of its own, as overwriting the {@code host} of a series can make two series equal. */
  private static final String HOST = "_host";

  /** A copy of the metric's name, which most operators drop. */
  private static final String METRIC = "_name";

  /** The prefix of a label whose own name needs quotes. */
  private static final String RENAMED = "panopticon_label_";

  /** A URL and a bare IPv6 address stay whole; anything else loses its port. */
  private static final String WITHOUT_PORT = "(.*://.*|([\\da-fA-F.]*:){2,}\\d+|.*?)(:\\d+)?";

  static CheckLabels of(LoadedCheck loaded, String hostSource) {
    Question question = loaded.check().question();
    List<String> by = loaded.check().voters().by();
    List<String> read = new ArrayList<>(exported(loaded.readLabels().values()));
    Optional<String> split = question.inputs().get(0).split().map(Question.Split::label);
    split.ifPresent(label -> read.add(ofSeries(label)));
    List<String> join = question.joinOn().orElse(by);
    List<String> quoted =
        Stream.of(
                List.of(hostSource),
                by,
                join,
                loaded.readLabels().values(),
                split.stream().toList())
            .flatMap(Collection::stream)
            .filter(label -> !Names.isLabel(label))
            .distinct()
            .sorted()
            .toList();
    return new CheckLabels(ofSeries(hostSource), exported(by), exported(join), read, quoted);
  }

  private static List<String> exported(Collection<String> labels) {
    return labels.stream().map(CheckLabels::exported).toList();
  }

  /** Returns the exported name of a label, where {@code host} means the derived one. */
  static String exported(String label) {
    return label.equals("host") ? HOST : ofSeries(label);
  }

  /** Returns the exported name of a label that series have themselves. */
  static String ofSeries(String label) {
    if (!Names.isLabel(label)) {
      return label
          .chars()
          .mapToObj(
              c -> c != '_' && Names.isPart((char) c) ? Character.toString(c) : "_%x_".formatted(c))
          .collect(Collectors.joining("", RENAMED, ""));
    }
    return label.equals(Labels.NAME) ? METRIC : label;
  }

  /** Returns the labels of the samples that are rated together. */
  List<String> group() {
    return Stream.concat(voter.stream(), join.stream()).distinct().toList();
  }

  /** Returns the labels in which a pair of samples of two queries may differ. */
  Set<String> unpaired() {
    Set<String> labels = new TreeSet<>(List.of("job", "instance", hostSource, HOST, METRIC));
    labels.removeAll(voter);
    return labels;
  }

  /** Returns the labels in which the samples of one row of a split query may differ. */
  List<String> withinRow(String split) {
    return Stream.of(ofSeries(split), METRIC, HOST, Labels.NAME)
        .distinct()
        .filter(label -> !voter.contains(label))
        .toList();
  }

  /** Returns the labels that tell no parts of a voter apart. */
  Set<String> ofWholeVoter() {
    Set<String> labels = unpaired();
    labels.addAll(voter);
    return labels;
  }

  /** Returns the labels of voters that the targets of a scrape have too. */
  List<String> voterOfTargets() {
    return voter.stream().filter(List.of("job", "instance", hostSource, HOST)::contains).toList();
  }

  static List<String> plus(Collection<String> labels, String label) {
    return Stream.concat(labels.stream(), Stream.of(label)).distinct().toList();
  }

  /**
   * Returns these labels with the source of the host in its place, if each target of a host can be
   * rated on its own. Otherwise, returns them as they are.
   *
   * @param isJoined whether the check joins or folds samples
   */
  CheckLabels withoutHost(boolean isJoined) {
    if (read.contains(HOST) || (isJoined && (join.contains(HOST) || !join.contains(hostSource)))) {
      return this;
    }
    List<String> targets =
        voter.stream().map(label -> label.equals(HOST) ? hostSource : label).distinct().toList();
    return new CheckLabels(hostSource, targets, isJoined ? join : targets, read, quoted);
  }

  /** Returns the rows that have at least one label of a voter. */
  RowSet identified(Rows rows) {
    // vector(1) has no labels, so it matches the rows that have none of them.
    return voter.isEmpty()
        ? RowSet.all(rows)
        : RowSet.of(rows, RowVector.byKey(voter, Promql.vector(1))).not();
  }

  /** Gives labels their exported names, and adds the host if the check uses it. */
  Promql withHost(Promql samples) {
    return addHost(renamed(samples));
  }

  /** Adds the host to series whose labels have their exported names, if the check uses it. */
  Promql addHost(Promql series) {
    return uses(HOST) ? series.replaceLabel(HOST, "$1", hostSource, WITHOUT_PORT) : series;
  }

  /** Returns whether a selector can match on an exported label: the series have it already. */
  static boolean isStored(String label) {
    return !label.equals(HOST) && !label.equals(METRIC) && !label.startsWith(RENAMED);
  }

  /**
   * Renames the labels that need quotes. Prometheus 3.5 drops the quotes in {@code on (...)} and
   * {@code ignoring (...)} when it loads a rule, and then fails to evaluate it.
   */
  Promql renamed(Promql samples) {
    Promql renamed = samples;
    for (String label : quoted) {
      renamed = renamed(renamed, label);
    }
    return renamed;
  }

  static Promql renamed(Promql samples, String label) {
    return samples.replaceLabel(ofSeries(label), "$1", label, "((?s).+)").withLabel(label, "");
  }

  boolean needsMetric(UserQuery query) {
    return uses(METRIC) || query.mayMixMetrics();
  }

  /** Returns the samples of a query, with a copy of the metric's name if that is needed. */
  Promql samples(UserQuery query) {
    return needsMetric(query) ? withMetric(query.operand()) : query.operand();
  }

  static Promql withMetric(Promql samples) {
    return samples.replaceLabel(METRIC, "$1", Labels.NAME, "(.*)");
  }

  private boolean uses(String label) {
    return group().contains(label) || read.contains(label);
  }
}
