package dev.panopticon.rules.trial;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.Question.Input;
import dev.panopticon.core.check.Voters;
import dev.panopticon.core.cluster.Change;
import dev.panopticon.core.cluster.Change.Scenario;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.insight.WhatIf;
import dev.panopticon.core.internal.promql.QueryFacts;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.SampleText;
import dev.panopticon.core.sample.SampleTextException;
import dev.panopticon.core.sample.Selector;
import dev.panopticon.rules.internal.loader.LoadedCluster.WrittenQuery;
import dev.panopticon.rules.internal.mapping.MappingReader;
import dev.panopticon.rules.internal.promql.Answers;
import dev.panopticon.rules.internal.promql.Queries;
import dev.panopticon.rules.internal.promql.TestSeries;
import dev.panopticon.rules.internal.yaml.Node;
import dev.panopticon.rules.internal.yaml.Node.Entry;
import dev.panopticon.rules.internal.yaml.Node.Mapping;
import dev.panopticon.rules.internal.yaml.Node.Scalar;
import dev.panopticon.rules.problem.Code;
import dev.panopticon.rules.problem.Notes;
import dev.panopticon.rules.problem.Problems;
import dev.panopticon.rules.problem.Replacement;
import dev.panopticon.rules.problem.Suggestion;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads the keys of a test that change its samples, and applies them. A change that affects no
 * sample is a problem.
 */
final class ChangeReader {
  static final String TRAFFIC_WITH_SERIES =
      "use either 'traffic' or 'series', not both: write the counters of the requests as series, or give the test its own 'samples', so that it inherits no series";

  private static final int MAX_LISTED = 5;
  private static final Pattern PATH = Pattern.compile("[\\w.-]+/[\\w./-]+");

  /**
   * The rules that a test is about.
   *
   * @param cluster the cluster
   * @param written the queries that {@code where} limits, by their text with its matchers
   * @param ofDiscovery the queries that only the discovery of members asks
   * @param packs collects what the test says about queries that packs no longer send
   */
  record Rules(
      Cluster cluster,
      Map<String, WrittenQuery> written,
      Set<String> ofDiscovery,
      PackChanges packs) {
    /** Returns the text of a query as tests name it: without the matchers of {@code where}. */
    String name(Query query) {
      WrittenQuery known = written.get(query.text());
      return known == null ? query.text() : known.text();
    }

    /** Returns the queries with this text, with or without the matchers of {@code where}. */
    List<Query> named(String text) {
      List<Query> exact = withText(text);
      return exact.isEmpty() ? withText(ReleasedCheck.rewritten(text)) : exact;
    }

    private List<Query> withText(String text) {
      return cluster.queries().stream()
          .filter(query -> name(query).equals(text) || query.text().equals(text))
          .toList();
    }

    /**
     * Returns the queries of all checks by path: {@code component/check/query}, and also {@code
     * component/check} if the check has only one.
     */
    Map<String, Input> inputs() {
      Map<String, Input> inputs = new LinkedHashMap<>();
      for (Component component : cluster.components()) {
        for (Check check : component.checks()) {
          String path = component.id() + "/" + check.id();
          List<Input> all = check.question().inputs();
          if (all.size() == 1) {
            inputs.put(path, all.get(0));
          }
          all.forEach(input -> inputs.put(path + "/" + input.name(), input));
        }
      }
      return inputs;
    }

    /** Returns whether a key of {@code answer} or {@code fail} is the text or path of a query. */
    boolean has(String key) {
      return !named(key).isEmpty() || inputs().containsKey(key);
    }

    /** Returns whether a key that the rules do not have is a query of an earlier pack. */
    boolean isOutdated(Scalar key) {
      return !ofDiscovery.contains(key.text()) && packs.noteQuery(key);
    }

    /** Returns those samples that {@code where} leaves to a query. */
    List<Sample> limited(Query query, List<Sample> samples) {
      WrittenQuery known = written.get(query.text());
      return known == null
          ? samples
          : samples.stream().filter(sample -> known.mayHave(sample.labels())).toList();
    }
  }

  private final Rules rules;
  private final Cluster cluster;
  private final Problems problems;
  private final List<Selector> queried;
  private TestSamples changed;
  private Scenario scenario;

  ChangeReader(Rules rules, TestSamples before, Problems problems) {
    this.rules = rules;
    this.cluster = rules.cluster();
    this.problems = problems;
    this.queried =
        TestSamples.queries(cluster).stream().flatMap(one -> Queries.plain(one).stream()).toList();
    this.changed = before;
    this.scenario = before.scenario(cluster);
  }

  /** Returns the samples after all changes that these keys make. */
  TestSamples change(MappingReader test) {
    return change(test, changed.series().map(TestSeries::start).orElse(TestSeries.START));
  }

  /** Returns the samples after all changes of a step. Series keep their earlier values. */
  TestSamples changeInStep(MappingReader step) {
    return change(step, changed.at());
  }

  private TestSamples change(MappingReader test, Instant from) {
    if (changed.series().isPresent()) {
      changeSeries(test, from);
      test.map("answer").ifPresent(map -> queries(map, this::answer));
      without(test.scalars("without"));
      test.map("fail").ifPresent(map -> queries(map, this::fail));
      return changed;
    }
    test.map("answer").ifPresent(map -> queries(map, this::answer));
    without(test.scalars("without"));
    test.scalars("remove")
        .forEach(key -> select(key, "").map(AnswerChanges::remove).ifPresent(this::apply));
    test.map("add").ifPresent(map -> map.forEach(this::add));
    test.map("set").ifPresent(map -> map.forEach(this::set));
    test.map("fail").ifPresent(map -> queries(map, this::fail));
    return traffic(test.section("traffic").stream().toList());
  }

  private void changeSeries(MappingReader test, Instant from) {
    if (test.has("traffic")) {
      test.report(Code.CONFLICT, "traffic", TRAFFIC_WITH_SERIES);
    }
    TestSeries before = changed.series().orElseThrow();
    TestSeries after = new SeriesChangeReader(rules, before, from, problems).change(test);
    if (after != before) {
      changed = changed.with(after);
      scenario = changed.scenario(cluster);
    }
  }

  /** Returns the samples with further traffic. It is spread over the instances that are up. */
  TestSamples traffic(List<Entry> entries) {
    Map<Scalar, TrafficStatement> stated =
        new TrafficReader(cluster, changed.recorded().samples(), problems).read(entries);
    if (stated.isEmpty() && changed.traffic().statements().isEmpty()) {
      return changed;
    }
    Traffic traffic =
        changed
            .traffic()
            .then(
                List.copyOf(stated.values()),
                cluster,
                changed.unchanged(cluster),
                scenario.snapshot());
    stated.forEach((key, statement) -> {
      if (!traffic.steps().lastEntry().getValue().isEffective(statement)) {
        problems.add(
            Code.TEST_SERIES,
            key.place(),
            "'%s' has no requests, so this changes nothing: add a rate, such as '20 a second'"
                .formatted(key.text()));
      }
    });
    for (Entry entry : entries) {
      cluster
          .component(TrafficReader.component(entry))
          .flatMap(component -> MisspeltCounters.find(component, changed.recorded().samples()))
          .ifPresent(
              message -> problems.add(Code.TEST_SERIES_UNASKED, entry.key().place(), message));
    }
    changed = changed.with(traffic);
    return changed;
  }

  /** Returns the samples with those answers of the whole file that these rules ask for. */
  TestSamples answerShared(Mapping answers) {
    MappingReader fields = new MappingReader(answers, problems);
    answers.forEach(entry -> read(entry.key(), fields, this::answer));
    return changed;
  }

  /** Reports a key that is not a query of the rules. */
  void reportUnknownQuery(Scalar key) {
    if (rules.ofDiscovery().contains(key.text())) {
      return;
    }
    List<String> known = cluster.queries().stream().map(rules::name).toList();
    if (PATH.matcher(key.text()).matches()) {
      Set<String> paths = rules.inputs().keySet();
      List<String> ofCheck =
          paths.stream().filter(one -> one.startsWith(key.text() + "/")).toList();
      known = ofCheck.isEmpty() ? List.copyOf(paths) : ofCheck;
    }
    problems.add(
        Code.TEST_QUERY,
        key.place(),
        "the rules have no query '%s'%s".formatted(key.text(), Suggestion.of(key.text(), known)));
  }

  private void apply(Change change) {
    changed = changed.with(change);
    scenario = change.applyTo(scenario);
  }

  /** Returns the series of the current answers. */
  private List<Labels> series() {
    return Answers.samples(scenario.snapshot()).map(Sample::labels).distinct().toList();
  }

  /** Returns whether a query of the rules selects a series. */
  private boolean isQueried(Labels series) {
    return queried.stream().anyMatch(selector -> selector.matches(series));
  }

  private void without(List<Scalar> hosts) {
    List<String> lost = new ArrayList<>();
    for (Scalar host : hosts) {
      String name = host.text().strip();
      if (!Voters.host(name).equals(name)
          || countLost(WhatIf.without(name).applyTo(scenario)) <= countLost(scenario)) {
        TreeSet<String> known = new TreeSet<>();
        series().forEach(series -> known.add(Voters.host(series, cluster.hostLabel())));
        known.remove("");
        problems.add(
            Code.TEST_SERIES,
            host.place(),
            known.contains(Voters.host(name))
                ? "write '%s': name the host without its port".formatted(Voters.host(name))
                : "no sample belongs to the host '%s'%s"
                    .formatted(name, Suggestion.of(name, known)),
            Notes.suggesting(
                Optional.of(Voters.host(name))
                    .filter(known::contains)
                    .flatMap(without -> Replacement.of(host.place(), name, without))));
      } else {
        lost.add(name);
      }
    }
    if (!lost.isEmpty()) {
      apply(WhatIf.without(lost.toArray(String[]::new)));
    }
  }

  private static int countLost(Scenario of) {
    return of.snapshot().answers().values().stream()
        .mapToInt(answer -> answer instanceof Answer.Samples samples ? samples.lost().size() : 0)
        .sum();
  }

  private void set(Entry change) {
    OptionalDouble value = value(change.value(), problems);
    String hint =
        newSeries(change.name()).filter(this::isQueried).isPresent()
            ? "; use 'add' for a new series"
            : "";
    Optional<Selector> selected = select(change.key(), hint);
    if (selected.isPresent() && value.isPresent()) {
      apply(AnswerChanges.set(selected.get(), value.getAsDouble()));
    }
  }

  private void add(Entry change) {
    OptionalDouble value = value(change.value(), problems);
    String text = change.name();
    Optional<Labels> series = newSeries(change.key(), problems);
    if (series.isEmpty()) {
      return;
    }
    if (series().contains(series.get())) {
      problems.add(
          Code.TEST_SERIES,
          change.key().place(),
          "'%s' already has a sample: use 'set' to change its value".formatted(text));
    } else if (!isQueried(series.get())) {
      reportUnqueried(change.key());
    } else if (value.isPresent()) {
      Sample sample = Sample.of(series.get(), value.getAsDouble());
      changed = changed.with(sample);
      scenario = WhatIf.with(sample).applyTo(scenario);
    }
  }

  /** Parses a series, and reports anything else. */
  static Optional<Labels> newSeries(Scalar key, Problems problems) {
    Optional<Labels> series = newSeries(key.text());
    if (series.isEmpty()) {
      problems.add(
          Code.TEST_SAMPLES,
          key.place(),
          "not a series: '%s'; write one like up{job=\"web\",instance=\"node4:9100\"}"
              .formatted(key.text()));
    }
    return series;
  }

  /** Parses a series such as {@code up{job="web"}}. */
  private static Optional<Labels> newSeries(String text) {
    try {
      List<Sample> samples = SampleText.parse(text + " 0");
      return samples.stream()
          .filter(sample -> samples.size() == 1 && sample.time().isEmpty())
          .map(Sample::labels)
          .findFirst();
    } catch (SampleTextException other) {
      return Optional.empty();
    }
  }

  static OptionalDouble value(Node node, Problems problems) {
    OptionalDouble value =
        node instanceof Scalar text ? number(text.text().strip()) : OptionalDouble.empty();
    if (value.isEmpty()) {
      problems.add(
          Code.VALUE,
          node.place(),
          "a sample must be a number, NaN, +Inf or -Inf, was "
              + (node instanceof Scalar text ? "'" + text.text() + "'" : node.shape()));
    }
    return value;
  }

  /** A number as the notation has it, which is what exporters write. */
  private static OptionalDouble number(String text) {
    try {
      return text.matches("\\S+")
          ? OptionalDouble.of(SampleText.parse("number " + text).get(0).value())
          : OptionalDouble.empty();
    } catch (SampleTextException notANumber) {
      return OptionalDouble.empty();
    }
  }

  private Optional<Selector> select(Scalar key, String hint) {
    Optional<Selector> selector = selector(key, problems);
    if (selector.isEmpty() || series().stream().anyMatch(selector.get()::matches)) {
      return selector;
    }
    boolean isThere =
        changed.recorded().samples().stream()
            .map(Sample::labels)
            .anyMatch(series -> !isQueried(series) && selector.get().matches(series));
    if (isThere) {
      reportUnqueried(key);
    } else {
      problems.add(
          Code.TEST_SERIES,
          key.place(),
          "no sample matches '%s'%s%s".formatted(key.text(), instead(key.text()), hint));
    }
    return Optional.empty();
  }

  private void reportUnqueried(Scalar key) {
    if (rules.packs().noteMetric(metric(key.text()), key)) {
      return;
    }
    problems.add(
        Code.TEST_SERIES_UNASKED,
        key.place(),
        "no query of the rules selects '%s', so this changes nothing%s"
            .formatted(key.text(), instead(key.text())));
  }

  static Optional<Selector> selector(Scalar key, Problems problems) {
    try {
      return Optional.of(Selector.parse(key.text()));
    } catch (IllegalArgumentException notPlain) {
      problems.add(
          Code.QUERY,
          key.place(),
          "a test selects samples with a plain selector: " + notPlain.getMessage());
      return Optional.empty();
    }
  }

  static String metric(String selector) {
    return selector.replaceFirst("\\{.*", "").strip();
  }

  /** Says what could be meant: another metric, or other labels of this one. */
  private String instead(String wrong) {
    String metric = metric(wrong);
    List<String> series = new ArrayList<>();
    TreeSet<String> metrics = new TreeSet<>();
    for (Labels labels : series()) {
      metrics.add(labels.metric());
      if (labels.metric().equals(metric) && series.size() < MAX_LISTED) {
        series.add(labels.toString());
      }
    }
    return series.isEmpty()
        ? Suggestion.of(metric, metrics)
        : "; there are " + String.join(", ", series);
  }

  /** Reads a map from queries of the rules to strings. */
  private void queries(Mapping map, BiConsumer<Query, Scalar> read) {
    MappingReader fields = new MappingReader(map, problems);
    for (Entry entry : map) {
      if (!read(entry.key(), fields, read)) {
        reportUnknownQuery(entry.key());
      }
    }
  }

  /** Returns whether the key is known. Later changes may refer to samples of an outdated one. */
  private boolean read(Scalar key, MappingReader fields, BiConsumer<Query, Scalar> read) {
    Optional<Scalar> value = fields.scalar(key.text());
    if (rules.has(key.text())) {
      value.ifPresent(text -> read(key.text(), text, read));
      return true;
    }
    boolean isOutdated = rules.isOutdated(key);
    if (isOutdated) {
      value.ifPresent(text -> read.accept(Query.of(key.text()), text));
    }
    return isOutdated;
  }

  /** A path stands for the first alternative that samples do not answer. The others are empty. */
  private void read(String key, Scalar value, BiConsumer<Query, Scalar> read) {
    List<Query> named = rules.named(key);
    named.forEach(query -> read.accept(query, value));
    Map<String, Input> inputs = named.isEmpty() ? rules.inputs() : Map.of();
    Input input = inputs.get(key);
    if (input == null) {
      return;
    }
    rules.packs().noteAnswerByName();
    List<Query> computed =
        input.alternatives().stream().filter(one -> Queries.plain(one).isEmpty()).toList();
    read.accept((computed.isEmpty() ? input.alternatives() : computed).get(0), value);
    for (Query other : computed.stream().skip(1).toList()) {
      boolean hasOwnAnswer =
          scenario.snapshot().answer(other) instanceof Answer.Samples
              && inputs.values().stream().anyMatch(one -> one.alternatives().get(0).equals(other));
      if (!hasOwnAnswer) {
        apply(new StatedAnswer(other, Answer.of()));
      }
    }
  }

  private void fail(Query query, Scalar cause) {
    apply(new StatedAnswer(query, Answer.failed(cause.text().strip())));
  }

  private void answer(Query query, Scalar samples) {
    boolean isFiltered = QueryFacts.of(query.text()).excuse().isPresent();
    if (Queries.plain(query).isPresent() && !isFiltered) {
      problems.add(
          Code.TEST_QUERY,
          samples.place(),
          "the test's samples already answer the query '%s': change them with 'set', 'add' or 'remove'"
              .formatted(query.text()));
      return;
    }
    try {
      apply(
          new StatedAnswer(
              query, Answer.of(rules.limited(query, SampleText.parse(samples.text())))));
    } catch (SampleTextException bad) {
      problems.add(
          Code.TEST_SAMPLES, samples.place(), "the samples cannot be read: " + bad.getMessage());
    }
  }

  /** The result that a test states for a query. */
  record StatedAnswer(Query query, Answer answer) implements Change {
    @Override
    public Scenario applyTo(Scenario before) {
      Map<Query, Answer> answers = new LinkedHashMap<>(before.snapshot().answers());
      answers.put(query, answer);
      return before.withSnapshot(before.snapshot().with(answers));
    }
  }

  /** Changes of answers that only tests make; {@link WhatIf} has the others. */
  static final class AnswerChanges {
    private AnswerChanges() {}

    /** Returns that these samples disappear. */
    static Change remove(Selector selector) {
      return ofSamples(selector, all -> all.filter(sample -> !selector.matches(sample.labels())));
    }

    /** Returns that these samples have another number. */
    static Change set(Selector selector, double value) {
      return ofSamples(
          selector,
          all -> all.map(one -> selector.matches(one.labels()) ? valued(one, value) : one));
    }

    private static Sample valued(Sample sample, double value) {
      return new Sample(sample.labels(), value, sample.epochMillis());
    }

    /** Changes the answers that have one of these samples; all others stay the same objects. */
    private static Change ofSamples(Selector selector, UnaryOperator<Stream<Sample>> edit) {
      return before -> {
        Map<Query, Answer> answers = new LinkedHashMap<>(before.snapshot().answers());
        answers.replaceAll((query, answer) ->
            Answers.samples(answer).stream().anyMatch(one -> selector.matches(one.labels()))
                ? Answers.edited(answer, edit)
                : answer);
        return before.withSnapshot(before.snapshot().with(answers));
      };
    }
  }
}
