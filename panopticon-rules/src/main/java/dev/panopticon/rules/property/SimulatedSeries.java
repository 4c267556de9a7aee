package dev.panopticon.rules.property;

import static java.util.function.Predicate.not;

import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.Selector;
import dev.panopticon.rules.internal.promql.Queries;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The series of a simulated cluster. All queries are answered from them, so that two that select
 * the same series agree.
 *
 * <p>Plain selectors share the series of their metric. Every other query has series of its own.
 */
final class SimulatedSeries {
  private final Map<Query, Origin> origins;
  private final Map<String, List<Sample>> samplesByOrigin;

  /**
   * The place where the series of a query are kept.
   *
   * @param name the metric of a plain selector, else the text of the query
   */
  record Origin(String name, Optional<Selector> selector) {
    static Origin of(Query query) {
      String name = SelectedLabels.of(query).getOrDefault(Labels.NAME, query.text());
      return new Origin(name, Queries.plain(query));
    }

    boolean has(Sample sample) {
      return selector.isEmpty() || selector.get().matches(sample.labels());
    }
  }

  private SimulatedSeries(Map<Query, Origin> origins, Map<String, List<Sample>> samplesByOrigin) {
    this.origins = origins;
    this.samplesByOrigin = samplesByOrigin;
  }

  /** Returns no series, for these queries. */
  static SimulatedSeries none(Collection<Query> queries) {
    Map<Query, Origin> origins = new LinkedHashMap<>();
    queries.forEach(query -> origins.put(query, Origin.of(query)));
    return new SimulatedSeries(origins, new HashMap<>());
  }

  /** Returns a copy that changes by itself. */
  SimulatedSeries copy() {
    return new SimulatedSeries(origins, new HashMap<>(samplesByOrigin));
  }

  /** Returns the name that queries have in common if they may select the same series. */
  String origin(Query query) {
    return origin(origins, query).name();
  }

  private static Origin origin(Map<Query, Origin> origins, Query query) {
    return Optional.ofNullable(origins.get(query)).orElseGet(() -> Origin.of(query));
  }

  /** Returns the samples of a query, without times. */
  List<Sample> samples(Query query) {
    Origin origin = origin(origins, query);
    List<Sample> all = ofOrigin(origin.name());
    return all.stream().allMatch(origin::has) ? all : all.stream().filter(origin::has).toList();
  }

  private List<Sample> ofOrigin(String origin) {
    return samplesByOrigin.getOrDefault(origin, List.of());
  }

  /** Replaces samples of a query by others; a new sample replaces one with the same labels. */
  void replace(Query query, Collection<Sample> old, Collection<Sample> others) {
    Map<Labels, Sample> left = new LinkedHashMap<>();
    String origin = origin(query);
    ofOrigin(origin).forEach(sample -> left.put(sample.labels(), sample));
    others.forEach(sample -> left.put(sample.labels(), sample));
    Set<Labels> kept = others.stream().map(Sample::labels).collect(Collectors.toSet());
    old.stream().map(Sample::labels).filter(not(kept::contains)).forEach(left::remove);
    samplesByOrigin.put(origin, List.copyOf(left.values()));
  }

  /** Returns the answer to a query. */
  Answer answer(Query query) {
    List<Sample> samples = samples(query);
    return Answer.of(
        query.isTimed()
            ? samples.stream().map(sample -> sample.at(SnapshotGenerator.NOON)).toList()
            : samples);
  }

  /** Returns the answers to queries. */
  Map<Query, Answer> answers(Collection<Query> queries) {
    Map<Query, Answer> answers = new LinkedHashMap<>();
    queries.forEach(query -> answers.put(query, answer(query)));
    return answers;
  }

  /** Returns the origins of the series that differ from others. */
  List<String> differences(SimulatedSeries others) {
    Set<String> names = new LinkedHashSet<>();
    origins.values().forEach(origin -> names.add(origin.name()));
    names.removeIf(name -> ofOrigin(name).equals(others.ofOrigin(name)));
    names.removeIf(name -> byLabels(name).equals(others.byLabels(name)));
    return List.copyOf(names);
  }

  private Map<Labels, Double> byLabels(String origin) {
    Map<Labels, Double> numbers = new LinkedHashMap<>();
    ofOrigin(origin).forEach(sample -> numbers.put(sample.labels(), sample.value()));
    return numbers;
  }

  /** Returns a copy with all series of some origins as others have them. */
  SimulatedSeries restored(Collection<String> names, SimulatedSeries others) {
    SimulatedSeries copy = copy();
    names.forEach(name -> copy.samplesByOrigin.put(name, others.ofOrigin(name)));
    return copy;
  }

  /** Returns copies of which each has one series more as others have it. */
  List<SimulatedSeries> restoredSeries(String origin, SimulatedSeries others) {
    Map<Labels, Double> now = byLabels(origin);
    Map<Labels, Double> wanted = others.byLabels(origin);
    Set<Labels> different = new LinkedHashSet<>(now.keySet());
    different.addAll(wanted.keySet());
    different.removeIf(labels -> Objects.equals(now.get(labels), wanted.get(labels)));
    return different.stream()
        .map(labels -> {
          Map<Labels, Sample> samples = new LinkedHashMap<>();
          ofOrigin(origin).forEach(sample -> samples.put(sample.labels(), sample));
          if (wanted.containsKey(labels)) {
            samples.put(labels, Sample.of(labels, wanted.get(labels)));
          } else {
            samples.remove(labels);
          }
          SimulatedSeries copy = copy();
          copy.samplesByOrigin.put(origin, List.copyOf(samples.values()));
          return copy;
        })
        .toList();
  }
}
