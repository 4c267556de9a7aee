package dev.panopticon.core.sample;

import dev.panopticon.core.internal.engine.LabelSet;
import dev.panopticon.core.internal.engine.Recalled;
import dev.panopticon.core.internal.engine.ScrapeMemory;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Answers queries from the exposition text of one target, which it reads for each fetch. */
final class ExpositionSource implements SampleSource {
  /** The time that the queries of one fetch may take. It is the default of the other sources. */
  private static final Duration DEADLINE = Duration.ofSeconds(10);

  private final Target target;
  private final Supplier<String> text;
  private final Clock clock;
  private final ScrapeMemory memory = new ScrapeMemory();

  ExpositionSource(Target target, Supplier<String> text) {
    this(target, text, Clock.systemUTC());
  }

  private ExpositionSource(Target target, Supplier<String> text, Clock clock) {
    if (target.job().isBlank() || target.instance().isBlank()) {
      throw new IllegalArgumentException(
          "job and instance must not be blank, were '%s' and '%s'"
              .formatted(target.job(), target.instance()));
    }
    this.target = target;
    this.text = Objects.requireNonNull(text, "text");
    this.clock = clock;
  }

  ExpositionSource withClock(Clock other) {
    return new ExpositionSource(target, text, other);
  }

  @Override
  public Snapshot fetch(Collection<Query> queries) {
    Instant now = clock.instant();
    Map<Boolean, List<Query>> byNeedOfPast =
        queries.stream()
            .collect(Collectors.partitioningBy(query -> QueryReading.of(query).readsOtherTimes()));
    List<Query> aboutPast = byNeedOfPast.getOrDefault(true, List.of());
    ScrapeMemory.Poll poll =
        memory.begin(aboutPast.stream().map(Query::text).toList(), now.toEpochMilli());
    List<Sample> samples;
    try {
      samples = scrape(now);
    } catch (RuntimeException unreadable) {
      var _ = finish(poll, List.of(target.up(0).at(now)), /* isScraped= */ false);
      Answer failed =
          Answer.failed("the metrics of %s cannot be read: %s".formatted(target.job(), unreadable));
      return snapshot(now, queries, query -> failed);
    }
    var recalled = finish(poll, samples, /* isScraped= */ true);
    Snapshot present =
        RecordedSamples.of(samples, now).fetch(byNeedOfPast.getOrDefault(false, List.of()));
    return snapshot(
        now,
        queries,
        query ->
            Optional.ofNullable(recalled.get(query.text()))
                .map(ComputedAnswers::of)
                .orElseGet(() -> present.answer(query)));
  }

  private List<Sample> scrape(Instant now) {
    long millis = now.toEpochMilli();
    List<Sample> samples = new ArrayList<>(List.of(target.up(1).at(now)));
    for (Sample own : SampleText.parse(Objects.requireNonNull(text.get(), "the text is null"))) {
      long time = own.epochMillis() == Sample.NO_TIME ? millis : own.epochMillis();
      samples.add(new Sample(target.labelled(own.labels()), own.value(), time));
    }
    return samples;
  }

  private Map<String, Recalled> finish(
      ScrapeMemory.Poll poll, List<Sample> samples, boolean isScraped) {
    long start = System.nanoTime();
    return poll.finish(
        samples.stream()
            .filter(sample -> poll.mayWant(sample.labels().metric()))
            .map(ComputedAnswers::element)
            .toList(),
        Map.of(LabelSet.ofSorted(target.labels()::forEach), isScraped),
        () -> System.nanoTime() - start > DEADLINE.toNanos());
  }

  private static Snapshot snapshot(
      Instant now, Collection<Query> queries, Function<Query, Answer> answer) {
    Map<Query, Answer> answers = new LinkedHashMap<>();
    queries.forEach(query -> answers.computeIfAbsent(query, answer));
    return new Snapshot(now, answers);
  }

  @Override
  public String toString() {
    return "the metrics of " + target.labels();
  }
}
