package dev.panopticon.core.sample;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Answers queries from the exposition text of one target, which it reads for each fetch. */
record ExpositionSource(Target target, Supplier<String> text) implements SampleSource {
  ExpositionSource {
    Objects.requireNonNull(text, "text");
    if (target.job().isBlank() || target.instance().isBlank()) {
      throw new IllegalArgumentException(
          "job and instance must not be blank, were '%s' and '%s'"
              .formatted(target.job(), target.instance()));
    }
  }

  @Override
  public Snapshot fetch(Collection<Query> queries) {
    Instant now = Instant.now();
    List<Sample> samples = new ArrayList<>(List.of(target.up(1).orAt(now)));
    try {
      for (Sample own : SampleText.parse(Objects.requireNonNull(text.get(), "the text is null"))) {
        Sample labelled = Sample.of(target.labelled(own.labels()), own.value());
        samples.add(labelled.orAt(own.time().orElse(now)));
      }
    } catch (RuntimeException unreadable) {
      Answer failed =
          Answer.failed("the metrics of %s cannot be read: %s".formatted(target.job(), unreadable));
      return new Snapshot(
          now,
          queries.stream().distinct().collect(Collectors.toMap(query -> query, query -> failed)));
    }
    return new Snapshot(now, RecordedSamples.of(samples, now).fetch(queries).answers());
  }
}
