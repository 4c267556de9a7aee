package dev.panopticon.rules;

import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.RecordedSamples;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.sample.Snapshot;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/**
 * A source with services that come and go. It answers the queries of discovery from its lists, and
 * plain selectors from the series {@code ok{app=NAME}}, which is 1 unless the service fails.
 */
final class Shop implements SampleSource {
  final Set<String> services = new LinkedHashSet<>();
  final Set<String> failing = new HashSet<>();

  /** The services and calls that only a query of the past returns. */
  final Set<String> pastServices = new HashSet<>();

  final List<List<String>> calls = new ArrayList<>();
  final List<List<String>> pastCalls = new ArrayList<>();
  final List<String> asked = new ArrayList<>();
  Instant now = Instant.parse("2026-03-01T12:00:00Z");

  /** Changes the answers to the queries of discovery. */
  BiFunction<String, Answer, Answer> discovery = (query, answer) -> answer;

  Shop(String... names) {
    services.addAll(List.of(names));
  }

  @Override
  public Snapshot fetch(Collection<Query> queries) {
    now = now.plusSeconds(15);
    List<Sample> samples =
        services.stream()
            .map(name ->
                sample(Map.of("__name__", "ok", "app", name), failing.contains(name) ? 0 : 1))
            .toList();
    Map<Query, Answer> answers =
        new LinkedHashMap<>(RecordedSamples.of(samples, now).complete().fetch(queries).answers());
    answers.replaceAll(this::answer);
    return new Snapshot(now, answers);
  }

  private Answer answer(Query query, Answer plain) {
    String text = query.text();
    asked.add(text);
    if (plain instanceof Answer.Samples) {
      return plain;
    }
    if (text.startsWith("label_replace(count(") || text.equals("vector(1)")) {
      return Answer.of(sample(Map.of("family", "services"), services.size()));
    }
    boolean isPast = text.contains("last_over_time");
    Stream<Map<String, String>> rows =
        text.contains("calls_total")
            ? (isPast ? pastCalls : calls)
                .stream().map(call -> Map.of("client", call.get(0), "server", call.get(1)))
            : (isPast ? pastServices : services).stream().map(name -> Map.of("app", name));
    return discovery.apply(text, Answer.of(rows.map(labels -> sample(labels, 1)).toList()));
  }

  private static Sample sample(Map<String, String> labels, double value) {
    return Sample.of(Labels.of(labels), value);
  }
}
