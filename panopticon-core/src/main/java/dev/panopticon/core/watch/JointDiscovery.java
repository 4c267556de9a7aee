package dev.panopticon.core.watch;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.sample.Snapshot;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Discovers the components of several clusters that share a source. The discoveries advance in
 * step, and each step is one {@link SampleSource#fetchEach}, so that the source can merge their
 * queries.
 */
public final class JointDiscovery {

  private static final long PATIENCE_MILLIS = 200;

  private JointDiscovery() {}

  /**
   * Returns the result of {@link Cluster#discover(SampleSource, Cluster)} for each of the rules.
   *
   * @param previous the last result for each of the rules, in the same order; at first the rules
   *     themselves
   */
  public static List<Cluster> of(List<Cluster> rules, List<Cluster> previous, SampleSource source) {
    boolean isJoint =
        source.mergesQueries() && rules.stream().filter(Cluster::discovers).count() > 1;
    List<CompletableFuture<Cluster>> found = new ArrayList<>();
    List<Run> runs = new ArrayList<>();
    for (int i = 0; i < rules.size(); i++) {
      if (isJoint && rules.get(i).discovers()) {
        Run run = new Run(rules.get(i), previous.get(i));
        runs.add(run);
        found.add(run.result);
      } else {
        found.add(
            CompletableFuture.completedFuture(rules.get(i).discover(source, previous.get(i))));
      }
    }
    try {
      while (!runs.isEmpty()) {
        step(runs, source);
      }
    } finally {
      runs.forEach(run -> run.thread.interrupt());
    }
    return found.stream().map(CompletableFuture::join).toList();
  }

  private static void step(List<Run> runs, SampleSource source) {
    Map<Run, Collection<Query>> asked = new LinkedHashMap<>();
    runs.forEach(run -> run.advance().ifPresent(queries -> asked.put(run, queries)));
    runs.removeIf(run -> run.result.isDone());
    if (!asked.isEmpty()) {
      Iterator<Snapshot> answers = source.fetchEach(List.copyOf(asked.values())).iterator();
      asked.keySet().forEach(run -> run.unread = answers.next());
    }
  }

  /** One discovery. Its thread only keeps its place between fetches: the runs take turns. */
  private static final class Run {

    private final CompletableFuture<Cluster> result = new CompletableFuture<>();
    private final BlockingQueue<Optional<Collection<Query>>> questions =
        new LinkedBlockingQueue<>();
    private final BlockingQueue<Snapshot> answers = new LinkedBlockingQueue<>();
    private final Thread thread;
    private @Nullable Snapshot unread;

    Run(Cluster rules, Cluster previous) {
      thread = new Thread(() -> discover(rules, previous), "panopticon-discovery-" + rules.id());
      thread.setDaemon(true);
    }

    private void discover(Cluster rules, Cluster previous) {
      try {
        result.complete(rules.discover(this::fetch, previous));
      } catch (RuntimeException | Error thrown) {
        result.completeExceptionally(thrown);
      } finally {
        questions.add(Optional.empty());
      }
    }

    private Snapshot fetch(Collection<Query> queries) {
      questions.add(Optional.of(queries));
      try {
        return answers.take();
      } catch (InterruptedException abandoned) {
        throw new CancellationException("the source has failed");
      }
    }

    /**
     * Runs up to the next fetch, and returns its queries. There are none at the end, and while it
     * waits for the lock of another run, as copies of one discovered cluster do.
     */
    Optional<Collection<Query>> advance() {
      if (unread != null) {
        answers.add(unread);
        unread = null;
      } else if (thread.getState() == Thread.State.NEW) {
        thread.start();
      }
      boolean isInterrupted = false;
      Optional<Collection<Query>> next = null;
      do {
        try {
          next = questions.poll(PATIENCE_MILLIS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException interrupted) {
          isInterrupted = true; // the source then fails the remaining steps at once
        }
      } while (next == null && thread.isAlive() && thread.getState() != Thread.State.BLOCKED);
      if (isInterrupted) {
        Thread.currentThread().interrupt();
      }
      return next == null ? Optional.empty() : next;
    }
  }
}
