package dev.panopticon.core.watch;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The threads of a pool: one timer, a few threads for tasks, and more while tasks are slow.
 *
 * <p>Sources and listeners may block. With a fixed number of threads, a few that hang would stop
 * all clusters. With a thread for every task, each burst would create hundreds. So tasks queue for
 * a few threads, and a thread that runs a {@linkplain SlowCalls slow} task does not count as one of
 * those.
 */
final class SharedThreads {
  static final int THREADS = 4;
  static final int THREADS_WHEN_BEHIND = 12;
  private static final Duration CHECK_INTERVAL = Duration.ofMillis(50);

  private final Object lock = new Object();
  private final ScheduledThreadPoolExecutor timer;
  private final List<Thread> timerThreads = new CopyOnWriteArrayList<>();
  private final List<Thread> started = new ArrayList<>();
  private final SlowCalls slowCalls = new SlowCalls();
  private final Deque<Task> urgent = new ArrayDeque<>();
  private final Deque<Task> polls = new ArrayDeque<>();
  private final Deque<Runnable> slowPolls = new ArrayDeque<>();
  private final Map<Thread, Task> running = new HashMap<>();
  private int admittedSlowPolls;
  private int idle;
  private int number;
  private boolean isCheckScheduled;
  private boolean isClosed;

  /** A task that has been queued or running since the given time. */
  private record Task(Runnable work, Kind kind, long sinceNanos) {}

  private enum Kind {
    POLL,
    KNOWN_TO_BE_SLOW,
    OTHER
  }

  SharedThreads() {
    timer =
        new ScheduledThreadPoolExecutor(
            1, this::newTimerThread, new ThreadPoolExecutor.DiscardPolicy());
    timer.setRemoveOnCancelPolicy(true);
  }

  private Thread newTimerThread(Runnable work) {
    Thread thread = new Thread(work, "panopticon-pool-timer");
    thread.setDaemon(true);
    timerThreads.add(thread);
    return thread;
  }

  /** Runs an action that never blocks, after a delay. */
  Future<?> schedule(Runnable action, long delayNanos) {
    return timer.schedule(action, delayNanos, TimeUnit.NANOSECONDS);
  }

  SlowCalls slowCalls() {
    return slowCalls;
  }

  /**
   * Runs a task, which must not throw.
   *
   * @param isPoll whether the task calls a source. Such a task has a lower priority than those that
   *     finish the rounds in progress
   * @param isKnownToBeSlow whether the task should get a thread of its own from the start
   */
  void execute(Runnable work, boolean isPoll, boolean isKnownToBeSlow) {
    synchronized (lock) {
      if (isPoll && isKnownToBeSlow) {
        slowPolls.add(work);
        admitSlowPolls();
      } else if (isPoll) {
        enqueue(polls, work, Kind.POLL);
      } else {
        enqueue(urgent, work, isKnownToBeSlow ? Kind.KNOWN_TO_BE_SLOW : Kind.OTHER);
      }
    }
  }

  private void enqueue(Deque<Task> queue, Runnable work, Kind kind) {
    queue.add(new Task(work, kind, System.nanoTime()));
    lock.notify();
    grow();
  }

  private void admitSlowPolls() {
    while (!slowPolls.isEmpty() && admittedSlowPolls < slowCalls.threads()) {
      Runnable work = slowPolls.remove();
      admittedSlowPolls++;
      enqueue(urgent, () -> runSlowPoll(work), Kind.KNOWN_TO_BE_SLOW);
    }
  }

  private void runSlowPoll(Runnable work) {
    work.run();
    synchronized (lock) {
      admittedSlowPolls--;
    }
  }

  /** Starts threads for the queued tasks, as far as the slow tasks allow it. */
  private void grow() {
    int unserved = urgent.size() + polls.size() - idle;
    if (unserved <= 0) {
      return;
    }
    long wanted = Math.min(unserved, THREADS + extraThreads() - running.size() - idle);
    for (int i = 0; i < wanted; i++) {
      startThread();
    }
    if (!isCheckScheduled) {
      isCheckScheduled = true;
      var _ = schedule(this::check, CHECK_INTERVAL.toNanos());
    }
  }

  /** Returns how many threads may be added because of slow tasks. */
  private long extraThreads() {
    long extra = urgent.stream().filter(task -> task.kind() == Kind.KNOWN_TO_BE_SLOW).count();
    long overduePolls = 0;
    for (Task task : running.values()) {
      if (task.kind() == Kind.POLL) {
        overduePolls += isOverdue(task) ? 1 : 0;
      } else if (task.kind() == Kind.KNOWN_TO_BE_SLOW || isOverdue(task)) {
        extra++;
      }
    }
    return extra + slowCalls.replacements(overduePolls);
  }

  private boolean isOverdue(Task task) {
    return slowCalls.isSlow(System.nanoTime() - task.sinceNanos());
  }

  /**
   * Adds threads if tasks are overdue. That can also happen without a slow task, if there are many
   * quick polls.
   */
  private void check() {
    synchronized (lock) {
      isCheckScheduled = false;
      Task oldest = polls.peek();
      if (oldest != null
          && idle == 0
          && isOverdue(oldest)
          && running.size() < THREADS_WHEN_BEHIND + extraThreads()) {
        startThread();
      }
      grow();
    }
  }

  private void startThread() {
    Thread thread = new Thread(this::work, "panopticon-pool-" + ++number);
    thread.setDaemon(true);
    try {
      thread.start();
    } catch (OutOfMemoryError noMoreThreads) {
      return; // The task stays in the queue, and the next check tries again.
    }
    idle++;
    started.removeIf(other -> !other.isAlive());
    started.add(thread);
  }

  private void work() {
    for (Runnable task = next(); task != null; task = next()) {
      task.run();
    }
  }

  /** Waits for a task. Returns null if this thread is no longer needed. */
  private @Nullable Runnable next() {
    synchronized (lock) {
      if (running.remove(Thread.currentThread()) != null) {
        admitSlowPolls();
        if (running.size() > THREADS_WHEN_BEHIND
            && running.size() + idle > THREADS_WHEN_BEHIND + extraThreads()) {
          return null; // The tasks that this thread replaced are no longer slow.
        }
        idle++;
      }
      while (urgent.isEmpty() && polls.isEmpty() && !isClosed && idle <= THREADS) {
        try {
          lock.wait();
        } catch (InterruptedException interrupted) {
          // The interrupt was meant for a task that has finished.
        }
      }
      idle--;
      Task task = urgent.isEmpty() ? polls.poll() : urgent.poll();
      if (task == null) {
        return null;
      }
      running.put(Thread.currentThread(), new Task(task.work(), task.kind(), System.nanoTime()));
      return task.work();
    }
  }

  /** Lets the threads end after their tasks, and waits a limited time for that. */
  void close(Duration atMost) {
    List<Thread> all;
    synchronized (lock) {
      isClosed = true;
      lock.notifyAll();
      all = new ArrayList<>(started);
    }
    timer.shutdownNow();
    all.addAll(timerThreads);
    all.remove(Thread.currentThread());
    long end = System.nanoTime() + atMost.toNanos();
    try {
      for (Thread thread : all) {
        TimeUnit.NANOSECONDS.timedJoin(thread, end - System.nanoTime());
      }
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
