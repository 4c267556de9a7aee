package dev.panopticon.core.insight;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.internal.promql.QueryFacts;
import dev.panopticon.core.internal.text.Text;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.sample.Snapshot;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * When the targets behind the queries of a cluster were last scraped, by the clock of the source.
 *
 * @param at the time of the source
 * @param targets the time of each target by its description; the epoch if it is not known
 * @param failure why the times are incomplete, if they are
 */
record ScrapeTimes(Instant at, Map<String, Instant> targets, Optional<String> failure) {
  private static final int MAX_NAMED = 5;

  /** Queries a source for the timestamps of all series that the queries of a cluster read. */
  static ScrapeTimes fetch(Cluster cluster, SampleSource source) {
    List<String> identity = Stream.of("job", "instance", cluster.hostLabel()).distinct().toList();
    Set<Query> queries = new LinkedHashSet<>();
    cluster.queries().forEach(query -> queries.addAll(queries(query.text(), identity)));
    Snapshot snapshot = source.fetch(queries);
    Map<String, Instant> targets = new TreeMap<>();
    for (Query query : queries) {
      Answer answer = snapshot.answer(query);
      if (answer instanceof Answer.Failed failed) {
        return failed(snapshot, failed.cause());
      }
      Answer.Samples samples = (Answer.Samples) answer;
      if (samples.missing().contains(Labels.none())) {
        return failed(snapshot, "the answer to %s is incomplete".formatted(query));
      }
      // A scrape need not renew every series. But each query must have seen it.
      Map<Labels, Instant> newest = new HashMap<>();
      for (Sample sample : samples.samples()) {
        newest.merge(
            sample.labels().only(identity),
            time(query, sample),
            (one, other) -> one.isAfter(other) ? one : other);
      }
      newest.forEach((target, time) ->
          targets.merge(
              target.equals(Labels.none()) ? query.text() : target.toString(),
              time,
              (one, other) -> one.isBefore(other) ? one : other));
    }
    return targets.isEmpty()
        ? failed(snapshot, "no query of the rules selects a series by its metric name")
        : new ScrapeTimes(snapshot.at(), targets, Optional.empty());
  }

  private static ScrapeTimes failed(Snapshot snapshot, String cause) {
    return new ScrapeTimes(snapshot.at(), Map.of(), Optional.of(cause));
  }

  /**
   * Returns the queries that fetch the scrape times for a query. A computed result always carries
   * the query time, so its selectors are queried instead. Selectors without a metric name are left
   * out, because {@code timestamp} fails on series that differ only in their name.
   */
  private static List<Query> queries(String text, List<String> identity) {
    QueryFacts facts = QueryFacts.of(text);
    return facts.parsed().stream()
        .flatMap(query ->
            query.selectors().stream().filter(one -> one.name().isPresent()).map(query::text))
        .map(selector ->
            facts.form() == QueryFacts.Form.SELECTOR
                ? timed(selector, identity)
                : newest(selector, identity))
        .toList();
  }

  private static Query timed(String selector, List<String> identity) {
    try {
      return Query.of(selector).timed();
    } catch (IllegalArgumentException onlyForServers) {
      return newest(selector, identity);
    }
  }

  private static Query newest(String selector, List<String> identity) {
    List<String> labels =
        identity.stream().filter(label -> label.matches("[a-zA-Z_]\\w*")).toList();
    return Query.of("max by (%s) (timestamp(%s))".formatted(String.join(", ", labels), selector));
  }

  private static Instant time(Query query, Sample sample) {
    if (query.isTimed()) {
      return sample.time().orElse(Instant.EPOCH);
    }
    return Double.isFinite(sample.value())
        ? Instant.ofEpochMilli(Math.round(sample.value() * 1_000))
        : Instant.EPOCH;
  }

  /** Returns why these times do not prove that every target was scraped after an instant. */
  Optional<String> doubtAfter(Instant start) {
    if (failure.isPresent()) {
      return failure.map(cause -> "the times of the scrapes are not known: " + cause);
    }
    List<String> late =
        targets.entrySet().stream()
            .filter(target -> target.getValue().isBefore(start))
            .map(target -> "%s (%s)".formatted(target.getKey(), lastScrape(target.getValue())))
            .toList();
    return late.isEmpty()
        ? Optional.empty()
        : Optional.of("there is no new scrape of " + Text.list(late, MAX_NAMED));
  }

  private static String lastScrape(Instant time) {
    return time.equals(Instant.EPOCH) ? "its samples have no time" : "last at " + time;
  }
}
