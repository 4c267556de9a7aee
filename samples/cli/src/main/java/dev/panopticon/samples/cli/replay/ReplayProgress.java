package dev.panopticon.samples.cli.replay;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.samples.cli.output.ProgressBar;
import dev.panopticon.samples.cli.output.Shell;
import java.time.Instant;
import java.util.Collection;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Shows a progress bar for each pass over the period of a replay. The first pass may only discover
 * components, and is much quicker than the one that rates them. Not thread-safe.
 */
final class ReplayProgress implements AutoCloseable {
  private final Shell shell;
  private final Cluster cluster;
  private final Instant first;
  private final Instant last;
  private final Consumer<Snapshot> listener;
  private ProgressBar bar;
  private Map<Query, Answer> lastAnswers = Map.of();

  /** The listener gets each snapshot whose answers differ from those before it. */
  ReplayProgress(
      Shell shell, Cluster cluster, Instant first, Instant last, Consumer<Snapshot> listener) {
    this.shell = shell;
    this.cluster = cluster;
    this.first = first;
    this.last = last;
    this.listener = listener;
    this.bar = ProgressBar.of(shell, "Replaying " + cluster.id(), first, last);
  }

  /** Returns a function with the same snapshots, which move the bar as they are consumed. */
  Function<Collection<Query>, Stream<Snapshot>> following(
      Function<Collection<Query>, Stream<Snapshot>> past) {
    return queries -> {
      String task = queries.containsAll(cluster.queries()) ? "Replaying " : "Discovering ";
      bar = ProgressBar.of(shell, task + cluster.id(), first, last);
      bar.reach(first);
      return past.apply(queries).peek(this::add);
    };
  }

  private void add(Snapshot snapshot) {
    // Samples have the time of their step, so only steps without any are equal.
    if (snapshot.answers().equals(lastAnswers)) {
      bar.skipTo(snapshot.at());
    } else {
      bar.reach(snapshot.at());
      listener.accept(snapshot);
    }
    lastAnswers = snapshot.answers();
  }

  @Override
  public void close() {
    bar.close();
  }
}
