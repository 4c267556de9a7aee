package dev.panopticon.prometheus.internal.query;

import dev.panopticon.core.internal.plan.QueryAges;
import dev.panopticon.core.internal.promql.LabelMatcher;
import dev.panopticon.core.internal.promql.ParsedQuery;
import dev.panopticon.core.internal.promql.PromqlException;
import dev.panopticon.core.internal.promql.QueryFacts;
import dev.panopticon.core.internal.text.Names;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.ReplicaLabels;
import dev.panopticon.core.sample.ReplicaLabels.Found;
import dev.panopticon.core.sample.Replicas;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.Snapshot;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Finds out whether several equal Prometheus servers stored the same series, and then sends each
 * computed query once for each of them: {@code sum by (instance) (x)} adds up both, and no label is
 * left to show it.
 */
public final class ReplicaQueries {
  /** The label of samples that name a label by which servers differ. */
  private static final String DIFFERS = "differs";

  /**
   * From this number of queries on, a cheap query finds out first whether any series has a replica
   * label. The detection reads all {@code up} series of the store several times, which can cost
   * more than all merged queries together. A smaller fetch saves the second round trip instead.
   */
  private static final int MIN_QUERIES_FOR_PRECHECK = 100;

  private final ReplicaLabels labels;
  private final QueryAges ages;
  private final Query servers;
  private final Query precheck;

  /** The answer to the detection, which further calls of {@link #ask} do not repeat. */
  private final Map<Query, Answer> detection = new HashMap<>();

  private boolean hasNoLabels;

  /** Returns the queries for series in which these labels may tell servers apart. */
  public ReplicaQueries(ReplicaLabels labels, QueryAges ages) {
    this.labels = labels;
    this.ages = ages;
    this.servers = Query.of(servers(labels));
    this.precheck = Query.of(precheck(labels));
  }

  private static String precheck(ReplicaLabels labels) {
    List<String> selectors =
        labels.names().stream().map(name -> "up{%s!=\"\"}".formatted(Names.label(name))).toList();
    return "max by (%s) (%s)"
        .formatted(Names.labels(labels.names()), String.join(" or ", selectors));
  }

  /**
   * Returns a query whose answer has a sample for each server, with the time of its newest 'up'.
   * Other samples name the labels by which servers differ.
   */
  private static String servers(ReplicaLabels labels) {
    String all = Names.labels(labels.names());
    List<String> parts = new ArrayList<>();
    parts.add(
        "max by (%1$s) (timestamp(up) and ignoring (%1$s) (count without (%1$s) (up) > 1))"
            .formatted(all));
    for (String label : labels.declared()) {
      parts.add("max by (%s) (timestamp(up{%s!=\"\"}))".formatted(all, Names.label(label)));
    }
    for (String label : labels.names()) {
      Set<String> others = new TreeSet<>(labels.names());
      others.remove(label);
      parts.add(
          "label_replace(max(count without (%s) (max without (%s) (up))) > 1, \"%s\", \"%s\", \"\", \"\")"
              .formatted(all, Names.labels(others), DIFFERS, label));
    }
    return String.join(" or ", parts);
  }

  /**
   * Returns the answers to these queries, followed by those that {@link #merge} needs. All calls on
   * one instance must be for the same server and time.
   *
   * @param ask sends queries to one server, all for the same time
   */
  public Map<Query, Answer> ask(Function<Set<Query>, Map<Query, Answer>> ask, Set<Query> queries) {
    boolean hasComputed = queries.stream().anyMatch(ReplicaQueries::isComputed);
    Set<Query> first = new LinkedHashSet<>(queries);
    hasNoLabels |=
        !hasNoLabels
            && detection.isEmpty()
            && hasComputed
            && queries.size() >= MIN_QUERIES_FOR_PRECHECK
            && ask.apply(Set.of(precheck)).get(precheck) instanceof Answer.Samples found
            && found.samples().isEmpty()
            && !found.isPartial();
    if (hasComputed && !hasNoLabels && detection.isEmpty()) {
      first.add(servers);
    }
    Map<Query, Answer> answers = new LinkedHashMap<>(ask.apply(first));
    if (!hasComputed && answers.values().stream().anyMatch(this::hasLabel)) {
      answers.putAll(ask.apply(Set.of(servers)));
    }
    answers.putAll(detection);
    Optional.ofNullable(answers.get(servers)).ifPresent(found -> detection.put(servers, found));
    Set<Query> ofEach = new LinkedHashSet<>();
    for (Labels replica : find(answers).all()) {
      for (Query query : queries) {
        if (answers.get(query) instanceof Answer.Samples && isComputed(query)) {
          of(query, replica).ifPresent(ofEach::add);
        }
      }
    }
    ofEach.removeAll(answers.keySet());
    if (!ofEach.isEmpty()) {
      answers.putAll(ask.apply(ofEach));
    }
    return answers;
  }

  /** Returns whether a query computes something from series: they may lose their labels. */
  private static boolean isComputed(Query query) {
    QueryFacts.Form form = QueryFacts.of(query.text()).form();
    return form == QueryFacts.Form.COMPUTED || form == QueryFacts.Form.NOT_PROMQL;
  }

  private boolean hasLabel(Answer answer) {
    return samples(answer).stream()
        .anyMatch(sample -> !sample.labels().only(labels.names()).equals(Labels.none()));
  }

  private static List<Sample> samples(@Nullable Answer answer) {
    return answer instanceof Answer.Samples samples ? samples.samples() : List.of();
  }

  /**
   * Returns a query for the series of one server and those that belong to all; nothing if the query
   * cannot be read.
   */
  private Optional<Query> of(Query query, Labels replica) {
    Set<String> names = new TreeSet<>(labels.declared());
    names.addAll(replica.asMap().keySet());
    List<LabelMatcher> matchers = new ArrayList<>();
    for (String name : names) {
      String value = replica.value(name);
      matchers.add(new LabelMatcher(name, value.isEmpty() ? List.of("") : List.of("", value)));
    }
    try {
      return Optional.of(ages.rewrite(query, ParsedQuery.addMatchers(matchers, query.text())));
    } catch (PromqlException unreadable) {
      return Optional.empty();
    }
  }

  /** Returns the replicas that appear in the answers. */
  private Found find(Map<Query, Answer> answers) {
    Set<String> counting = new TreeSet<>(labels.declared());
    List<Sample> detected = samples(answers.get(servers));
    detected.forEach(sample -> counting.add(sample.labels().value(DIFFERS)));
    counting.remove("");
    Map<Labels, Long> newest = new HashMap<>();
    for (Sample sample : detected) {
      long millis = Math.round(sample.value() * 1_000);
      newest.merge(sample.labels().only(counting), millis, Math::max);
    }
    Set<Labels> replicas = new HashSet<>(newest.keySet());
    if (!labels.declared().isEmpty()) {
      answers.values().stream()
          .flatMap(answer -> samples(answer).stream())
          .filter(sample -> !sample.labels().only(labels.declared()).equals(Labels.none()))
          .forEach(sample -> replicas.add(sample.labels().only(counting)));
    }
    replicas.remove(Labels.none());
    return Found.of(replicas, newest);
  }

  /**
   * Returns a snapshot that knows the servers, and has the answers of each to computed queries. The
   * samples of late servers are left out.
   *
   * @param answered one instant of what {@link #ask} returned
   * @param queries those that were to be asked
   */
  public Snapshot merge(Snapshot answered, Set<Query> queries) {
    Answer detected = answered.answers().get(servers);
    if (detected == null) {
      return answered;
    }
    Map<Query, Answer> answers = new LinkedHashMap<>(answered.answers());
    if (detected instanceof Answer.Failed && !isStoredOnce(answers, queries)) {
      answers.replaceAll(
          (query, answer) -> isComputed(query) || hasLabel(answer) ? detected : answer);
      return answered.with(answers);
    }
    Found found = find(answers);
    if (found.all().isEmpty()) {
      return answered;
    }
    for (Query query : queries) {
      if (answers.get(query) instanceof Answer.Samples samples) {
        answers.put(
            query,
            isComputed(query)
                ? ofAll(query, found.current(), answers)
                : samples.with(found.current(samples.samples())));
      }
    }
    List<String> remarks = new ArrayList<>(answered.remarks());
    remarks.addAll(found.remarks());
    if (samples(detected).stream().anyMatch(server -> server.labels().equals(Labels.none()))) {
      remarks.add(
          "a server without a replica label stores the same targets as another (%s), so sums may count them twice; give each server its own label"
              .formatted(Replicas.of(found.all())));
    }
    return new Snapshot(answered.at(), answers, remarks, found.current());
  }

  /** Returns whether there are samples that would have a label if they were stored twice. */
  private boolean isStoredOnce(Map<Query, Answer> answers, Set<Query> queries) {
    List<Answer> plain =
        queries.stream().filter(query -> !isComputed(query)).map(answers::get).toList();
    return plain.stream().anyMatch(answer -> !samples(answer).isEmpty())
        && plain.stream().noneMatch(this::hasLabel);
  }

  /**
   * Returns the answers of all replicas to a computed query, with the replica label on each sample.
   */
  private Answer ofAll(Query query, Replicas replicas, Map<Query, Answer> answers) {
    List<Sample> samples = new ArrayList<>();
    Set<String> warnings = new LinkedHashSet<>();
    Set<String> hints = new LinkedHashSet<>();
    Set<Labels> missing = new LinkedHashSet<>();
    for (Labels replica : replicas.all()) {
      Optional<Query> own = of(query, replica);
      if (own.isEmpty()) {
        return Answer.rejected(
            "several servers store these series (%s), and this query cannot be limited to one of them"
                .formatted(replicas));
      }
      if (!(answers.get(own.get()) instanceof Answer.Samples answer)) {
        return Objects.requireNonNullElse(answers.get(own.get()), Answer.failed("not asked"));
      }
      answer.samples().forEach(sample -> samples.add(storedBy(replica, sample)));
      warnings.addAll(answer.warnings());
      hints.addAll(answer.hints());
      missing.addAll(answer.missing());
    }
    return new Answer.Samples(samples, List.copyOf(warnings), List.copyOf(missing))
        .withHints(List.copyOf(hints));
  }

  private static Sample storedBy(Labels replica, Sample sample) {
    Map<String, String> labels = new HashMap<>(sample.labels().asMap());
    labels.putAll(replica.asMap());
    return new Sample(Labels.of(labels), sample.value(), sample.epochMillis());
  }
}
