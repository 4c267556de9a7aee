package dev.panopticon.rules.property;

import dev.panopticon.core.cluster.Change.Scenario;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.insight.WhatIf;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.rules.internal.promql.Answers;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.DoubleFunction;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The changes that turn a recording into an incident. jqwik shrinks them towards the recording.
 *
 * @param minLost the number of lost hosts below which it does not shrink
 * @param keepsAMove whether it does not shrink to an incident without a changed value
 */
record IncidentDraft(
    Cluster cluster,
    Snapshot recording,
    List<String> lost,
    List<Move> moves,
    int minLost,
    boolean keepsAMove) {

  /**
   * Other values for some samples, which only make sense together.
   *
   * @param computed the samples of computed queries; they need not be in the recording
   * @param stored the samples of stored series, which change in all answers that have them
   * @param milder the values to which it can shrink, the nearest to health first
   * @param to returns the moves that give the same samples one of those values
   */
  record Move(
      Map<Query, List<Sample>> computed,
      List<Sample> stored,
      List<Double> milder,
      DoubleFunction<List<Move>> to) {
    Move(Map<Query, List<Sample>> computed, List<Sample> stored) {
      this(computed, stored, List.of(), value -> List.of());
    }

    /** Returns the moves to a value, which can shrink to the milder ones. */
    static List<Move> shrinkable(double value, List<Double> milder, DoubleFunction<List<Move>> to) {
      List<Move> moves = to.apply(value);
      return moves.size() == 1
          ? List.of(new Move(moves.get(0).computed, moves.get(0).stored, milder, to))
          : moves;
    }

    Stream<Move> shrink() {
      return IntStream.range(0, milder.size())
          .mapToObj(i -> shrinkable(milder.get(i), milder.subList(0, i), to))
          .flatMap(List::stream);
    }
  }

  /** Returns the series that plain selectors have returned. */
  static Set<Labels> storedSeries(Snapshot snapshot) {
    Set<Labels> series = new HashSet<>();
    for (Query query : snapshot.answers().keySet()) {
      if (SimulatedSeries.Origin.of(query).selector().isPresent()) {
        samples(snapshot, query).forEach(sample -> series.add(sample.labels()));
      }
    }
    return series;
  }

  static List<Sample> samples(Snapshot snapshot, Query query) {
    return Answers.samples(snapshot.answer(query));
  }

  /** Applies the changes in the order of a rule test: answers, lost hosts, stored series. */
  Incident incident() {
    Map<Query, Map<Labels, Double>> computed = new LinkedHashMap<>();
    Map<Labels, Double> stored = new HashMap<>();
    for (Move move : moves) {
      move.stored().forEach(sample -> stored.put(sample.labels(), sample.value()));
      move.computed()
          .forEach((query, samples) -> {
            Map<Labels, Double> values =
                computed.computeIfAbsent(query, first -> new LinkedHashMap<>());
            samples.forEach(sample -> values.put(sample.labels(), sample.value()));
          });
    }
    Map<Query, Answer> answers = new LinkedHashMap<>(recording.answers());
    computed.forEach(
        (query, values) -> answers.put(query, withAll(recording.answer(query), values)));
    Snapshot answered = recording.with(answers);
    Snapshot left =
        lost.isEmpty()
            ? answered
            : WhatIf.without(lost.toArray(String[]::new))
                .applyTo(Scenario.of(cluster, answered))
                .snapshot();

    Map<Labels, Sample> changed = new LinkedHashMap<>();
    List<Sample> ofComputed = new ArrayList<>();
    Map<Query, List<Sample>> results = new LinkedHashMap<>();
    for (Query query : left.answers().keySet()) {
      Map<Labels, Double> own = computed.getOrDefault(query, Map.of());
      for (Sample sample : samples(left, query)) {
        Double value = stored.get(sample.labels());
        if (value != null && Double.compare(value, sample.value()) != 0) {
          changed.put(sample.labels(), new Sample(sample.labels(), value, sample.epochMillis()));
        } else if (own.containsKey(sample.labels())) {
          ofComputed.add(sample);
        }
      }
      if (!own.isEmpty()) {
        results.put(query, samples(answered, query));
      }
    }
    Map<Query, Answer> last = new LinkedHashMap<>(left.answers());
    last.replaceAll((query, answer) -> with(answer, stored));
    return new Incident(
        Set.copyOf(lost),
        Stream.concat(changed.values().stream(), ofComputed.stream()).toList(),
        left.with(last),
        Optional.of(cluster),
        results);
  }

  /** A healthy service may have no series of failures yet. */
  private static Answer withAll(Answer answer, Map<Labels, Double> values) {
    Map<Labels, Double> added = new LinkedHashMap<>(values);
    Answers.samples(answer).forEach(sample -> added.remove(sample.labels()));
    return Answers.edited(
        with(answer, values),
        all ->
            Stream.concat(
                all,
                added.entrySet().stream().map(one -> Sample.of(one.getKey(), one.getValue()))));
  }

  private static Answer with(Answer answer, Map<Labels, Double> values) {
    UnaryOperator<Sample> moved =
        old ->
            new Sample(
                old.labels(), values.getOrDefault(old.labels(), old.value()), old.epochMillis());
    return values.isEmpty() ? answer : Answers.edited(answer, all -> all.map(moved));
  }

  /**
   * Returns the drafts with fewer changes, the smallest first, and then those with milder values.
   */
  Stream<IncidentDraft> shrink() {
    return Stream.concat(
        Stream.concat(shorter(moves, keepsAMove ? 1 : 0), moves.stream().flatMap(this::withMilder))
            .map(fewer -> new IncidentDraft(cluster, recording, lost, fewer, minLost, keepsAMove)),
        shorter(lost, minLost)
            .map(
                fewer -> new IncidentDraft(cluster, recording, fewer, moves, minLost, keepsAMove)));
  }

  private Stream<List<Move>> withMilder(Move old) {
    return old.shrink()
        .map(milder -> moves.stream().map(one -> one.equals(old) ? milder : one).toList());
  }

  /** Returns how many steps its values can shrink. */
  int excess() {
    return moves.stream().mapToInt(move -> move.milder().size()).sum();
  }

  /** Returns a list without all its items, without each half, and so on down to single items. */
  private static <T> Stream<List<T>> shorter(List<T> all, int minSize) {
    return Shrinking.parts(all)
        .map(part -> without(all, part))
        .filter(rest -> rest.size() >= minSize);
  }

  private static <T> List<T> without(List<T> all, List<T> part) {
    List<T> rest = new ArrayList<>(all);
    part.forEach(rest::remove);
    return rest;
  }

  int size() {
    return lost.size() + moves.size();
  }
}
