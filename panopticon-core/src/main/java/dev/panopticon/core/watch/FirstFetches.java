package dev.panopticon.core.watch;

import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.sample.Snapshot;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The source for the first round of clusters that are polled together. That round costs several
 * times as much as later ones, because every query is new to the source and to the server, so it
 * may miss a deadline that is otherwise ample.
 *
 * <p>The clusters that lack answers are therefore fetched again, for as long as each attempt gains
 * some. A source that has answered nothing is not asked again, so its outage is not reported later.
 */
final class FirstFetches implements SampleSource {
  private final SampleSource source;
  private final BooleanSupplier hasTime;
  private boolean hasAnswered;

  /**
   * Wraps a source for one round.
   *
   * @param hasTime returns whether another attempt may begin
   */
  FirstFetches(SampleSource source, BooleanSupplier hasTime) {
    this.source = source;
    this.hasTime = hasTime;
  }

  @Override
  public List<Snapshot> fetchEach(List<? extends Collection<Query>> queriesOfEachCluster) {
    List<Snapshot> best = new ArrayList<>(source.fetchEach(queriesOfEachCluster));
    hasAnswered |=
        best.stream().flatMap(FirstFetches::answers).anyMatch(Answer.Samples.class::isInstance);
    boolean isGaining = hasAnswered;
    while (isGaining && hasTime.getAsBoolean()) {
      isGaining = fetchIncomplete(queriesOfEachCluster, best);
    }
    return best;
  }

  /** Returns whether any snapshot was replaced by one with more answers. */
  private boolean fetchIncomplete(List<? extends Collection<Query>> queries, List<Snapshot> best) {
    List<Integer> incomplete =
        IntStream.range(0, best.size()).filter(i -> unanswered(best.get(i)) > 0).boxed().toList();
    if (incomplete.isEmpty()) {
      return false;
    }
    Iterator<Snapshot> again =
        source.fetchEach(incomplete.stream().map(queries::get).toList()).iterator();
    boolean hasGained = false;
    for (int i : incomplete) {
      Snapshot next = again.next();
      if (unanswered(next) < unanswered(best.get(i))) {
        best.set(i, next);
        hasGained = true;
      }
    }
    return hasGained;
  }

  private static Stream<Answer> answers(Snapshot snapshot) {
    return snapshot.answers().values().stream();
  }

  private static long unanswered(Snapshot snapshot) {
    return answers(snapshot)
        .filter(answer ->
            answer instanceof Answer.Failed failed
                && failed.trouble() == Answer.Trouble.NO_ANSWER
                && failed.gap() == Answer.Gap.NONE)
        .count();
  }

  @Override
  public Snapshot fetch(Collection<Query> queries) {
    return source.fetch(queries);
  }

  @Override
  public boolean mergesQueries() {
    return source.mergesQueries();
  }

  @Override
  public Stream<Snapshot> history(Set<Query> queries, Instant from, Instant to, Duration step) {
    return source.history(queries, from, to, step);
  }

  @Override
  public Snapshot search(Collection<Query> queries) {
    return source.search(queries);
  }

  @Override
  public Answer probe(Query query) {
    return source.probe(query);
  }
}
