package dev.panopticon.samples.cli.past;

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
import java.util.stream.Stream;

/**
 * Shows a progress bar for each pass over the period of a replay. The first pass may only discover
 * components, and is much quicker than the one that rates them. Not thread-safe.
 */
final class ReplayProgress implements AutoCloseable {
  private static final String REPLAYING = "Replaying ";

  private final Shell shell;
  private final Cluster cluster;
  private final Instant first;
  private final Instant last;
  private final Consumer<Snapshot> listener;
  private ProgressBar bar;
  private String task = "";
  private Instant reached = Instant.MIN;
  private Map<Query, Answer> lastAnswers = Map.of();

  /** The listener gets each snapshot whose answers differ from those before it. */
  ReplayProgress(
      Shell shell, Cluster cluster, Instant first, Instant last, Consumer<Snapshot> listener) {
    this.shell = shell;
    this.cluster = cluster;
    this.first = first;
    this.last = last;
    this.listener = listener;
    this.bar = ProgressBar.of(shell, REPLAYING + cluster.id(), first, last);
  }

  /** Returns the snapshots for some queries, which move the bar as they are consumed. */
  Stream<Snapshot> follow(Collection<Query> queries, Stream<Snapshot> snapshots) {
    boolean rates = queries.containsAll(cluster.queries());
    if (task.isEmpty() || (rates && !task.equals(REPLAYING))) {
      task = rates ? REPLAYING : "Discovering ";
      bar = ProgressBar.of(shell, task + cluster.id(), first, last);
      bar.reach(first);
      reached = Instant.MIN;
    }
    return snapshots.peek(this::add);
  }

  private void add(Snapshot snapshot) {
    if (!snapshot.at().isAfter(reached)) {
      return; // a quick replay reads some steps twice
    }
    reached = snapshot.at();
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
