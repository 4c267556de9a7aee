package dev.panopticon.samples.cli.past;

import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.core.sample.VisibleText;
import dev.panopticon.prometheus.PrometheusSource;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** A server whose history may take the whole deadline, and that notes if even that is too short. */
final class PatientHistory implements SampleSource {
  private final PrometheusSource server;
  private volatile Optional<String> failure = Optional.empty();

  PatientHistory(PrometheusSource server) {
    this.server = server.withHistoryDeadline(Duration.ofDays(1));
  }

  @Override
  public Snapshot fetch(Collection<Query> queries) {
    return server.fetch(queries);
  }

  @Override
  public Stream<Snapshot> history(Set<Query> queries, Instant from, Instant to, Duration step) {
    return server.history(queries, from, to, step).peek(this::note);
  }

  private void note(Snapshot snapshot) {
    for (Answer answer : snapshot.answers().values()) {
      if (answer instanceof Answer.Failed failed && failed.trouble() == Answer.Trouble.NO_ANSWER) {
        failure = Optional.of(failed.cause());
      }
    }
  }

  /** Returns a warning if any query has had no answer. */
  Optional<String> warning() {
    return failure.map(cause ->
        "some earlier samples could not be read (%s), so causes and stalled services may be missing; use a longer --deadline"
            .formatted(VisibleText.of(cause)));
  }
}
