package dev.panopticon.prometheus.internal.alerting;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Runs the senders of all clusters for one Alertmanager, on a few threads. The threads exist only
 * while there are senders. Each Alertmanager has its own pool, so that a slow one delays no other.
 * Thread-safe.
 */
public final class SenderPool {
  public static final String THREAD_NAME = "panopticon-alerts";

  private static final int MAX_THREADS = 4;

  private final String server;
  private final Duration maxDelay;
  private @Nullable Workers workers;
  private int jobs;

  /**
   * Creates a pool without threads.
   *
   * @param server the name of the Alertmanager in messages
   * @param maxDelay how long a sender may wait for a thread before that counts as a problem
   */
  public SenderPool(String server, Duration maxDelay) {
    this.server = server;
    this.maxDelay = maxDelay;
  }

  private static final class Workers {
    private final List<Thread> threads = new CopyOnWriteArrayList<>();
    private final ScheduledThreadPoolExecutor executor =
        new ScheduledThreadPoolExecutor(1, this::newThread);

    Workers() {
      executor.setRemoveOnCancelPolicy(true);
    }

    private Thread newThread(Runnable work) {
      Thread thread = new Thread(work, THREAD_NAME);
      thread.setDaemon(true);
      threads.add(thread);
      return thread;
    }
  }

  /** Adds a sender. It first runs when its job is woken. */
  synchronized Job add(AlertSender sender) {
    if (workers == null) {
      workers = new Workers();
    }
    jobs++;
    ScheduledThreadPoolExecutor executor = workers.executor;
    executor.setCorePoolSize(Math.max(executor.getCorePoolSize(), Math.min(jobs, MAX_THREADS)));
    return new Job(sender, workers);
  }

  /** The repeated runs of one sender, which never overlap. All its state is guarded by the pool. */
  final class Job {
    private final AlertSender sender;
    private final Workers own;
    private @Nullable Future<?> next;
    private @Nullable Thread runner;
    private long dueNanos;

    /** Identifies the run that was scheduled last. Earlier ones do nothing. */
    private long turn;

    private boolean isWoken;
    private boolean isEnded;

    private Job(AlertSender sender, Workers own) {
      this.sender = sender;
      this.own = own;
    }

    /** Runs the sender as soon as possible. Several calls count as one. */
    void wake() {
      synchronized (SenderPool.this) {
        if (runner != null) {
          isWoken = true;
        } else if (!isEnded && (next == null || System.nanoTime() - dueNanos < 0)) {
          schedule(Duration.ZERO);
        }
      }
    }

    private void schedule(Duration delay) {
      if (next != null) {
        next.cancel(false);
      }
      long scheduled = ++turn;
      dueNanos = System.nanoTime() + delay.toNanos();
      next = own.executor.schedule(() -> run(scheduled), delay.toNanos(), TimeUnit.NANOSECONDS);
    }

    private void run(long scheduled) {
      synchronized (SenderPool.this) {
        if (isEnded || scheduled != turn) {
          return;
        }
        runner = Thread.currentThread();
        isWoken = false;
      }
      Duration wait = AlertSender.FIRST_RETRY_DELAY;
      try {
        wait = sender.sendIfDue();
      } catch (InterruptedException interrupted) {
        // Only end() stops the job, which is checked below.
      } finally {
        finish(wait);
      }
    }

    private void finish(Duration wait) {
      synchronized (SenderPool.this) {
        runner = null;
        SenderPool.this.notifyAll();
        if (!isEnded) {
          schedule(isWoken || wait.isNegative() ? Duration.ZERO : wait.plusMillis(1));
        }
      }
    }

    /** Returns why the last request failed, or that the next one is long overdue. */
    Optional<String> problem() {
      synchronized (SenderPool.this) {
        boolean isLate =
            !isEnded && next != null && System.nanoTime() - dueNanos > maxDelay.toNanos();
        return sender
            .problem()
            .or(() ->
                isLate
                    ? Optional.of(server + " is too slow: alerts are waiting to be sent")
                    : Optional.empty());
      }
    }

    /** Cancels the request in progress and all later ones. Calling it again has no effect. */
    void end() {
      synchronized (SenderPool.this) {
        if (isEnded) {
          return;
        }
        isEnded = true;
        if (next != null) {
          next.cancel(false);
        }
        if (runner != null) {
          runner.interrupt();
        }
        if (--jobs == 0) {
          own.executor.shutdown();
          workers = null;
        }
      }
    }

    /**
     * Waits a limited time for the current run to end, and after the last job also for the threads.
     * It does not wait for the calling thread.
     */
    void awaitEnd(Duration atMost) throws InterruptedException {
      long limit = System.nanoTime() + atMost.toNanos();
      Thread self = Thread.currentThread();
      synchronized (SenderPool.this) {
        while (runner != null && runner != self && limit - System.nanoTime() > 0) {
          TimeUnit.NANOSECONDS.timedWait(SenderPool.this, limit - System.nanoTime());
        }
      }
      if (own.executor.isShutdown()) {
        for (Thread thread : own.threads) {
          if (thread != self) {
            TimeUnit.NANOSECONDS.timedJoin(thread, limit - System.nanoTime());
          }
        }
      }
    }
  }
}
