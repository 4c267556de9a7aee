package dev.panopticon.prometheus.internal.query;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Limits the requests in flight to one server, across all fetches and tenants. Each request that is
 * in flight has a thread, and no thread is kept while there is nothing to send. Thread-safe.
 *
 * <p>A tenant that is one of several may only start a request while it has fewer in flight than
 * there are free places. So a slow tenant takes at most half of the places, the next one half of
 * the rest, and so on. The same applies to the fetches of a single tenant, once two of them have
 * overlapped. A free place goes to the one with the fewest requests in flight.
 *
 * <p>Many tenants that hang would still take all places. So there is one exception to the limit: a
 * tenant that has nothing in flight need not wait for requests that are older than a second. And
 * tenants whose previous fetch was cut off while a request hung count as one tenant together, and
 * do not get that exception.
 *
 * <p>A tenant's requests in the background have a share of their own, which is a third to half of
 * the places.
 */
final class RequestQueue {
  static final String THREAD_NAME = "panopticon-prometheus";
  private static final int INITIAL_THREADS = 2;

  /** Below the 20 queries that Prometheus runs at once by default. */
  static final int DEFAULT_LIMIT = 16;

  /** A request counts as hanging after this time. */
  private static final Duration MIN_HANG = Duration.ofSeconds(1);

  private static final Object HANGING_TENANTS = new Object();

  private final int limit;

  private final Set<Tenant> hanging = Collections.newSetFromMap(new WeakHashMap<>());

  /** The batches that have not been closed, oldest first. */
  private final Set<Batch> batches = new LinkedHashSet<>();

  private final Map<Object, Integer> inFlightByAccount = new HashMap<>();
  private final Set<Worker> inFlight = new HashSet<>();
  private boolean haveOverlapped;

  /** The account for the background requests of another account. */
  private record Background(Object account) {}

  RequestQueue(int limit) {
    if (limit < 1) {
      throw new IllegalArgumentException("maxInFlight must be at least 1, was " + limit);
    }
    this.limit = limit;
  }

  /** Returns an empty batch for the tasks of one fetch. */
  synchronized Batch newBatch(Tenant tenant, LongSupplier nanos, boolean isBackground) {
    Batch batch = new Batch(tenant, nanos, isBackground);
    haveOverlapped |= !isBackground && batches.stream().anyMatch(other -> !other.isBackground);
    batches.add(batch);
    return batch;
  }

  int limit() {
    return limit;
  }

  /** Returns whether a fetch of a tenant has been waiting this long for one request. */
  synchronized boolean hasWaited(Tenant tenant, Duration time) {
    return batches.stream()
        .filter(batch -> !batch.isBackground && batch.tenant.equals(tenant))
        .anyMatch(batch ->
            batch.workers.stream()
                .anyMatch(one -> batch.nanos.getAsLong() - one.startNanos >= time.toNanos()));
  }

  /** Returns the batch whose turn it is, or null if no task may start now. */
  private @Nullable Batch next() {
    Batch next = null;
    boolean hasRoomForOne =
        inFlight.size() < limit
            || inFlight.stream().filter(one -> !one.isHanging()).count() < limit;
    if (hasRoomForOne) {
      for (Batch batch : batches) {
        if (batch.mayStart() && (next == null || batch.share() < next.share())) {
          next = batch;
        }
      }
    }
    return next;
  }

  private void startThreads() {
    for (Batch batch = next(); batch != null; batch = next()) {
      Worker worker = new Worker();
      worker.thread.start();
      worker.take(batch);
    }
  }

  /** The tasks of one fetch. Each sends one request at a time, and must not throw. */
  final class Batch implements AutoCloseable {
    private final Tenant tenant;
    private final LongSupplier nanos;

    /** Whose share its requests count for. */
    private final Object account;

    private final boolean hasOtherTenants;
    private final boolean isBackground;
    private final Queue<Runnable> waiting = new ArrayDeque<>();
    private final Set<Worker> workers = new HashSet<>();

    /** Few threads are enough for a server nearby. */
    private int maxWorkers = INITIAL_THREADS;

    private boolean isAnswered;

    private Batch(Tenant tenant, LongSupplier nanos, boolean isBackground) {
      this.isBackground = isBackground;
      this.nanos = nanos;
      this.tenant = tenant;
      Object own = hanging.contains(tenant) ? HANGING_TENANTS : tenant;
      this.account = isBackground ? new Background(own) : own;
      this.hasOtherTenants = tenant.isOneOfSeveral();
    }

    /** Queues tasks. They are dropped if the batch is closed. */
    void add(Collection<Runnable> tasks) {
      synchronized (RequestQueue.this) {
        waiting.addAll(tasks);
        startThreads();
      }
    }

    /** Uses as many threads as the limit allows now. Call it regularly while waiting. */
    void widen() {
      synchronized (RequestQueue.this) {
        maxWorkers = limit;
        startThreads();
      }
    }

    /** Records that the fetch has got all its answers, so that its tenant does not hang. */
    void markAnswered() {
      isAnswered = true;
    }

    private int share() {
      return hasOtherTenants || isBackground
          ? inFlightByAccount.getOrDefault(account, 0)
          : workers.size();
    }

    private boolean mayStart() {
      if (waiting.isEmpty() || workers.size() >= maxWorkers) {
        return false;
      }
      int free = limit - inFlight.size();
      if (isBackground) {
        return (workers.isEmpty() ? 1 : 2) * share() < free || (share() == 0 && hasOtherTenants);
      }
      if (!hasOtherTenants) {
        boolean isOnlyBackground =
            inFlight.stream().allMatch(one -> one.batch != null && one.batch.isBackground);
        return isOnlyBackground || (haveOverlapped ? share() < free : free > 0);
      }
      return share() < free || (share() == 0 && !account.equals(HANGING_TENANTS));
    }

    /** Drops the tasks that wait, and interrupts the others. Their places are free at once. */
    @Override
    public void close() {
      synchronized (RequestQueue.this) {
        batches.remove(this);
        if (!isBackground && isAnswered) {
          hanging.remove(tenant);
        } else if (!isBackground && workers.stream().anyMatch(Worker::isHanging)) {
          hanging.add(tenant);
        }
        for (Worker worker : Set.copyOf(workers)) {
          worker.release();
          worker.thread.interrupt();
        }
        startThreads();
      }
    }
  }

  /** A thread that runs tasks until none may start, or its batch is closed. */
  private final class Worker {
    private final Thread thread = new Thread(this::work, THREAD_NAME);
    private @Nullable Batch batch;
    private @Nullable Runnable task;
    private long startNanos;

    Worker() {
      thread.setDaemon(true);
    }

    private void take(Batch from) {
      batch = from;
      startNanos = from.nanos.getAsLong();
      task = from.waiting.remove();
      from.workers.add(this);
      inFlight.add(this);
      inFlightByAccount.merge(from.account, 1, Integer::sum);
    }

    private boolean isHanging() {
      return batch != null && batch.nanos.getAsLong() - startNanos >= MIN_HANG.toNanos();
    }

    private void release() {
      if (batch != null) {
        batch.workers.remove(this);
        inFlight.remove(this);
        inFlightByAccount.computeIfPresent(batch.account, (key, n) -> n == 1 ? null : n - 1);
      }
      batch = null;
      task = null;
    }

    private void work() {
      for (Runnable next = current(); next != null; next = following()) {
        next.run();
      }
    }

    private @Nullable Runnable current() {
      synchronized (RequestQueue.this) {
        return task;
      }
    }

    private @Nullable Runnable following() {
      synchronized (RequestQueue.this) {
        if (batch == null) {
          return null;
        }
        release();
        var _ = Thread.interrupted(); // not meant for the next task
        Batch next = next();
        if (next != null) {
          take(next);
          startThreads();
        }
        return task;
      }
    }
  }
}
