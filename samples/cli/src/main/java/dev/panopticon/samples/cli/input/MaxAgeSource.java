package dev.panopticon.samples.cli.input;

import dev.panopticon.core.internal.text.Durations;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.sample.Snapshot;
import java.time.Clock;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Recorded samples that fail all queries once they are too old, as their writer may have stopped.
 *
 * @param source the recorded samples, with the time at which they were taken
 * @param maxAge the maximum age
 */
record MaxAgeSource(SampleSource source, Duration maxAge, Clock clock) implements SampleSource {
  @Override
  public Snapshot fetch(Collection<Query> queries) {
    return ifRecent(source.fetch(queries));
  }

  @Override
  public Snapshot search(Collection<Query> queries) {
    return ifRecent(source.search(queries));
  }

  private Snapshot ifRecent(Snapshot snapshot) {
    Duration age = Duration.between(snapshot.at(), clock.instant());
    if (age.compareTo(maxAge) <= 0) {
      return snapshot;
    }
    String cause =
        "the samples are from %s, older than --max-age %s"
            .formatted(snapshot.at(), Durations.print(maxAge));
    Map<Query, Answer> answers = new LinkedHashMap<>();
    snapshot.answers().keySet().forEach(query -> answers.put(query, Answer.failed(cause)));
    return snapshot.with(answers);
  }
}
