package dev.panopticon.samples.statuspage.live;

import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.sample.Snapshot;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Times the fetches of a source. If data is missing, it also fetches the targets, which help to
 * recognise a wrong server.
 */
final class PolledSource implements SampleSource {
  private static final Query TARGETS = Query.of("up");

  private final SampleSource source;
  private final RoundTimer timer;
  private volatile List<Sample> targets = List.of();

  PolledSource(SampleSource source, Clock clock) {
    this.source = source;
    this.timer = new RoundTimer(clock);
  }

  RoundTimer timer() {
    return timer;
  }

  /** Returns the series {@code up} of the source if the snapshot has no data, and else none. */
  List<Sample> targetsFor(Snapshot snapshot) {
    return hasNoData(snapshot) ? targets : List.of();
  }

  @Override
  public Snapshot fetch(Collection<Query> queries) {
    Snapshot snapshot = timer.time(() -> source.fetch(queries), Snapshot::at);
    refreshTargets(List.of(snapshot));
    return snapshot;
  }

  @Override
  public List<Snapshot> fetchEach(List<? extends Collection<Query>> queriesOfEachCluster) {
    List<Snapshot> snapshots =
        timer.time(() -> source.fetchEach(queriesOfEachCluster), all -> all.get(0).at());
    refreshTargets(snapshots);
    return snapshots;
  }

  @Override
  public boolean mergesQueries() {
    return source.mergesQueries();
  }

  @Override
  public Stream<Snapshot> history(Set<Query> queries, Instant from, Instant to, Duration step) {
    return source.history(queries, from, to, step);
  }

  private void refreshTargets(List<Snapshot> snapshots) {
    if (snapshots.stream().anyMatch(PolledSource::hasNoData)) {
      targets =
          source.fetch(List.of(TARGETS)).answer(TARGETS) instanceof Answer.Samples up
              ? up.samples()
              : List.of();
    }
  }

  private static boolean hasNoData(Snapshot snapshot) {
    return snapshot.isEmpty()
        || snapshot.answers().values().stream()
            .anyMatch(answer ->
                answer instanceof Answer.Failed failed
                    && failed.trouble() == Answer.Trouble.NO_DATA);
  }
}
