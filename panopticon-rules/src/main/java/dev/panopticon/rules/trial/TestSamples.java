package dev.panopticon.rules.trial;

import dev.panopticon.core.check.Voters;
import dev.panopticon.core.cluster.Change;
import dev.panopticon.core.cluster.Change.Scenario;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.insight.WhatIf;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.RecordedSamples;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.rules.internal.promql.Answers;
import dev.panopticon.rules.internal.promql.TestSeries;
import dev.panopticon.rules.trial.ChangeReader.StatedAnswer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;

/**
 * The samples of a test, with the changes that it makes to the answers.
 *
 * @param added the series that it adds
 * @param series what its queries run on, if it states series. They include the recorded samples
 * @param fetched the answers before any change, by the cluster that asks; all tests of the same
 *     samples share them
 */
record TestSamples(
    Instant at,
    RecordedSamples recorded,
    List<Change> changes,
    List<Labels> added,
    Traffic traffic,
    Optional<TestSeries> series,
    Map<Cluster, Snapshot> fetched) {
  TestSamples {
    changes = List.copyOf(changes);
    added = List.copyOf(added);
  }

  static TestSamples of(List<Sample> samples) {
    return of(RecordedSamples.of(samples, Instant.EPOCH));
  }

  static TestSamples of(RecordedSamples recorded) {
    return new TestSamples(
        recorded.fetch(List.of()).at(),
        recorded.complete(),
        List.of(),
        List.of(),
        Traffic.none(),
        Optional.empty(),
        new ConcurrentHashMap<>());
  }

  /** Returns whether a sample has a label with this value, with or without a port. */
  boolean hasHost(String name) {
    return series
        .map(all -> all.labels().stream())
        .orElseGet(() -> recorded.samples().stream().map(Sample::labels))
        .flatMap(labels -> labels.asMap().values().stream())
        .anyMatch(value -> Voters.host(value).equals(name));
  }

  TestSamples at(Instant instant) {
    return new TestSamples(
        instant,
        recorded,
        changes,
        added,
        traffic,
        series,
        series.isEmpty() ? fetched : new ConcurrentHashMap<>());
  }

  TestSamples with(TestSeries other) {
    return new TestSamples(
        at, recorded, changes, added, traffic, Optional.of(other), new ConcurrentHashMap<>());
  }

  /**
   * Returns a source that answers any query from the series, or else from the unchanged samples.
   */
  SampleSource source() {
    return series.<SampleSource>map(all -> new TestSeries.Source(all, at)).orElse(recorded);
  }

  TestSamples with(Change change) {
    List<Change> more = new ArrayList<>(changes);
    more.add(change);
    return new TestSamples(at, recorded, more, added, traffic, series, fetched);
  }

  /** Returns these samples with one more. */
  TestSamples with(Sample sample) {
    List<Labels> more = new ArrayList<>(added);
    more.add(sample.labels());
    return new TestSamples(at, recorded, changes, more, traffic, series, fetched)
        .with(WhatIf.with(sample));
  }

  /** Returns the queries whose results the test states. */
  List<Query> stated() {
    return changes.stream()
        .filter(StatedAnswer.class::isInstance)
        .map(change -> ((StatedAnswer) change).query())
        .toList();
  }

  TestSamples with(Traffic other) {
    return new TestSamples(at, recorded, changes, added, other, series, fetched);
  }

  /** Returns the queries that samples and answers can be given for. */
  static List<Query> queries(Cluster cluster) {
    List<Query> queries = new ArrayList<>(cluster.queries());
    queries.addAll(RequestQueries.targetSelectors(cluster));
    return queries;
  }

  /** Returns the snapshot of a cluster before any change. */
  Snapshot unchanged(Cluster cluster) {
    return fetched.computeIfAbsent(
        cluster,
        first ->
            series.isPresent()
                ? series.get().fetch(cluster.queries(), at)
                : recorded.fetch(queries(cluster)));
  }

  /** Returns the snapshot of a cluster after all changes, without the answers of its traffic. */
  Scenario scenario(Cluster cluster) {
    Snapshot given = unchanged(cluster);
    Map<Query, Answer> answers = new LinkedHashMap<>();
    given.answers().forEach((query, answer) -> answers.put(query, aged(query, answer, given.at())));
    // Series have a clock, which gives `now` a value.
    series.ifPresent(all -> answers.putAll(all.fetch(List.of(Query.of("time()")), at).answers()));
    Scenario scenario =
        Scenario.of(cluster, new Snapshot(at, answers, given.remarks(), given.replicas()));
    for (Change change : changes) {
      scenario = change.applyTo(scenario);
    }
    return scenario;
  }

  /** Samples keep their age in later steps, as if their exporters went on reporting. */
  private Answer aged(Query query, Answer answer, Instant given) {
    Duration passed = Duration.between(given, at);
    UnaryOperator<Sample> later = sample -> sample.at(sample.time().orElse(given).plus(passed));
    return query.isTimed() && series.isEmpty()
        ? Answers.edited(answer, all -> all.map(later))
        : answer;
  }

  Snapshot snapshot(Cluster cluster) {
    Snapshot changed = scenario(cluster).snapshot();
    return series.isPresent() ? changed : traffic.answer(cluster, changed);
  }
}
