package dev.panopticon.prometheus.internal.query;

import dev.panopticon.core.internal.promql.QueryFacts;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.prometheus.internal.query.FailoverFetch.Upstream;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One fetch for several clusters, in which none loses its answers because of another.
 *
 * <p>The clusters are fetched together. If a request is slow or a shared probe fails, they are also
 * fetched in parts, within the same deadline, and each takes its first complete snapshot. The parts
 * have queues of their own, because the slow requests may hold all places of the usual one.
 */
public final class SplitFetch {
  private static final int MAX_PARTS = 8;
  private static final Duration WAIT_STEP = Duration.ofMillis(50);
  private static final Query TRIAL = Query.of("count(up)");

  private final List<Upstream> servers;
  private final FetchOptions options;
  private final SlowClusters slow;
  private final Fetcher fetcher;
  private final long endNanos;
  private final Duration patience;
  private final Map<ClusterScope, List<Collection<Query>>> clusters = new LinkedHashMap<>();
  private final Map<ClusterScope, List<Snapshot>> best = new HashMap<>();
  private final List<Part> parts = new ArrayList<>();

  /** Fetches some clusters together. */
  public interface Fetcher {
    /** Returns a snapshot for each cluster by a time of the steady clock. */
    List<Snapshot> fetch(
        List<Upstream> servers,
        List<? extends Collection<Query>> clusters,
        ScopedProbes probes,
        long endNanos);
  }

  /** Prepares a fetch whose deadline begins now. */
  public SplitFetch(
      List<Upstream> servers, FetchOptions options, SlowClusters slow, Fetcher fetcher) {
    this.servers = servers;
    this.options = options;
    this.slow = slow;
    this.fetcher = fetcher;
    this.endNanos = options.retries().nanos() + options.deadline().toNanos();
    this.patience = slow.patience(options.deadline(), options.retries().nanos());
  }

  /** Returns a snapshot for each cluster, in the same order. Call it once. */
  public List<Snapshot> ask(List<? extends Collection<Query>> queriesOfEachCluster) {
    List<ClusterScope> scopes = queriesOfEachCluster.stream().map(ClusterScope::of).toList();
    for (int i = 0; i < scopes.size(); i++) {
      clusters
          .computeIfAbsent(scopes.get(i), first -> new ArrayList<>())
          .add(queriesOfEachCluster.get(i));
    }
    List<ClusterScope> apart = clusters.keySet().stream().filter(slow::isApart).toList();
    if (clusters.size() < 2 && apart.isEmpty()) {
      return fetcher.fetch(servers, queriesOfEachCluster, new ScopedProbes(scopes), endNanos);
    }
    List<ClusterScope> together =
        clusters.keySet().stream().filter(one -> !apart.contains(one)).toList();
    try {
      if (!together.isEmpty()) {
        new Part(together, servers, List.of()).start();
      }
      startParts(apart);
      awaitAll();
    } finally {
      parts.forEach(part -> part.thread.interrupt());
    }
    remember();
    Map<ClusterScope, Iterator<Snapshot>> snapshots = new HashMap<>();
    best.forEach((scope, own) -> snapshots.put(scope, own.iterator()));
    return scopes.stream()
        .map(scope -> Objects.requireNonNull(snapshots.get(scope)).next())
        .toList();
  }

  private void startParts(List<ClusterScope> scopes) {
    int count = Math.min(MAX_PARTS, scopes.size());
    List<Upstream> usable =
        servers.stream().filter(one -> !one.isSkipped(options.retries().nanos())).toList();
    List<Part> siblings = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      List<Upstream> own =
          (usable.isEmpty() ? servers : usable)
              .stream()
                  .map(one ->
                      one.withOwnBreaker().withMaxInFlight(Math.max(1, one.queue().limit() / 4)))
                  .toList();
      siblings.add(
          new Part(
              scopes.subList(scopes.size() * i / count, scopes.size() * (i + 1) / count),
              own,
              siblings));
    }
    siblings.forEach(Part::start);
  }

  private void awaitAll() {
    boolean isInterrupted = false;
    while (running().anyMatch(Part::isNeeded)) {
      await(
          CompletableFuture.anyOf(
              running().map(part -> part.result).toArray(CompletableFuture<?>[]::new)),
          WAIT_STEP);
      if (Thread.interrupted()) {
        isInterrupted = true;
        parts.forEach(part -> part.thread.interrupt());
      }
      running().forEach(Part::update);
      if (!isInterrupted && endNanos - options.retries().nanos() > 0) {
        for (Part part : parts.stream().filter(Part::shouldSplit).toList()) {
          part.isSplit = true;
          startParts(part.scopes);
        }
      }
    }
    if (isInterrupted) {
      Thread.currentThread().interrupt();
    }
  }

  private Stream<Part> running() {
    return parts.stream().filter(part -> !part.isFinished);
  }

  /** A cluster is only to blame if another has had no trouble. */
  private void remember() {
    List<Part> smallest = parts.stream().filter(part -> !part.isSplit).toList();
    boolean isAnySound = smallest.stream().anyMatch(Part::isSound);
    for (Part part : smallest) {
      if (part.isSound()) {
        part.scopes.forEach(slow::rejoin);
      } else if (isAnySound) {
        part.scopes.forEach(slow::setApart);
      }
      part.noteSilence();
    }
    if (smallest.size() < parts.size()
        && (!isAnySound || smallest.stream().allMatch(Part::isSound))) {
      slow.noteUselessSplit(options.retries().nanos());
    }
  }

  private static Stream<Answer> answers(List<Snapshot> snapshots) {
    return snapshots.stream().flatMap(one -> one.answers().values().stream());
  }

  private static boolean hasData(Query query, Answer answer) {
    return answer instanceof Answer.Samples some
        && !some.samples().stream()
            .mapToDouble(Sample::value)
            .allMatch(QueryFacts.of(query.text()).valuesWithoutSeries());
  }

  private static long failures(@Nullable List<Snapshot> snapshots) {
    return snapshots == null
        ? Long.MAX_VALUE
        : answers(snapshots).filter(Answer.Failed.class::isInstance).count();
  }

  private static void await(CompletableFuture<?> done, Duration time) {
    try {
      done.get(time.toNanos(), TimeUnit.NANOSECONDS);
    } catch (TimeoutException | ExecutionException unfinished) {
      // The caller looks at the future itself.
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  /** Some clusters that are fetched together, on a thread of their own. */
  private final class Part {
    private final List<ClusterScope> scopes;
    private final List<Upstream> upstreams;
    private final List<Part> siblings;
    private final ScopedProbes probes;
    private final CompletableFuture<List<Snapshot>> result = new CompletableFuture<>();
    private final Thread thread = new Thread(this::run, RequestQueue.THREAD_NAME);
    private volatile boolean isSkipped;
    private boolean isSlow;
    private boolean isSplit;
    private boolean isFinished;

    Part(List<ClusterScope> scopes, List<Upstream> upstreams, List<Part> siblings) {
      this.scopes = scopes;
      this.upstreams = upstreams;
      this.siblings = siblings;
      this.probes = new ScopedProbes(scopes);
    }

    void start() {
      parts.add(this);
      thread.setDaemon(true);
      thread.start();
    }

    private void run() {
      try {
        result.complete(fetch());
      } catch (RuntimeException | Error thrown) {
        result.completeExceptionally(thrown);
      }
    }

    private List<Snapshot> fetch() {
      List<Collection<Query>> own =
          scopes.stream().flatMap(scope -> queriesOf(scope).stream()).toList();
      SlowClusters.Silence silence =
          scopes.size() == 1 ? slow.silence(scopes.get(0)).orElse(null) : null;
      if (silence == null || answersAgain(silence)) {
        return fetcher.fetch(upstreams, own, probes, endNanos);
      }
      isSkipped = true;
      Instant now = upstreams.get(0).clock().now(options.clock()).truncatedTo(ChronoUnit.MILLIS);
      return own.stream()
          .map(queries -> new Snapshot(now, AnswerMaps.of(queries, any -> silence.failure())))
          .toList();
    }

    /** A trial may outlast its fetch, and only the fetch that starts it waits a little. */
    private boolean answersAgain(SlowClusters.Silence silence) {
      CompletableFuture<Boolean> trial = silence.trial();
      if (trial.isDone() && !trial.join()) {
        trial =
            CompletableFuture.supplyAsync(this::answersTrial, Sender::startThread)
                .exceptionally(thrown -> false);
        slow.setSilent(scopes.get(0), new SlowClusters.Silence(silence.failure(), trial));
        await(trial, options.deadline().dividedBy(10));
      }
      return trial.getNow(false);
    }

    private boolean answersTrial() {
      return answers(
              fetcher.fetch(upstreams, List.of(List.of(probes.limit(TRIAL))), probes, endNanos))
          .noneMatch(FailoverFetch::isMissing);
    }

    private List<Collection<Query>> queriesOf(ClusterScope scope) {
      return Objects.requireNonNull(clusters.get(scope));
    }

    void update() {
      isFinished = result.isDone();
      if (!isFinished) {
        isSlow |=
            upstreams.stream().anyMatch(one -> one.queue().hasWaited(options.tenant(), patience));
        return;
      }
      int from = 0;
      for (ClusterScope scope : scopes) {
        List<Snapshot> own = result.join().subList(from, from + queriesOf(scope).size());
        best.merge(scope, own, (old, next) -> failures(next) < failures(old) ? next : old);
        from += own.size();
      }
    }

    boolean isNeeded() {
      return scopes.stream().anyMatch(scope -> failures(best.get(scope)) > 0);
    }

    boolean isSound() {
      return isFinished
          && !isSlow
          && !isSkipped
          && !probes.hasFailed()
          && answers(result.join())
              .anyMatch(one -> !FailoverFetch.isMissing(one) || one.gap() != Answer.Gap.NONE);
    }

    /** If most parts are in trouble, the server is, and more requests would make it worse. */
    boolean shouldSplit() {
      return !isSplit
          && scopes.size() > 1
          && (isSlow || probes.hasFailed())
          && isNeeded()
          && 2 * siblings.stream().filter(Part::isSound).count() >= siblings.size();
    }

    void noteSilence() {
      ClusterScope scope = scopes.get(0);
      List<Snapshot> own = best.getOrDefault(scope, List.of());
      if (scopes.size() == 1
          && isSlow
          && slow.isApart(scope)
          && own.stream()
              .flatMap(one -> one.answers().entrySet().stream())
              .noneMatch(one -> hasData(one.getKey(), one.getValue()))) {
        answers(own)
            .filter(FailoverFetch::isMissing)
            .findFirst()
            .ifPresent(failure ->
                slow.setSilent(
                    scope,
                    new SlowClusters.Silence(failure, CompletableFuture.completedFuture(false))));
      }
    }
  }
}
