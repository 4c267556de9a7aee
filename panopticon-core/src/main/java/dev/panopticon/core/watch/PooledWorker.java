package dev.panopticon.core.watch;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** A worker that borrows a thread of a pool while it has jobs. */
final class PooledWorker implements Worker {
  private final SharedThreads threads;
  private final @Nullable BooleanSupplier isAnswered;
  private final Deque<Runnable> jobs = new ArrayDeque<>(2);
  private final CompletableFuture<Worker> ended = new CompletableFuture<>();
  private @Nullable Thread thread;
  private boolean isScheduled;
  private boolean isEnding;
  private boolean wasSlow;

  /** Creates a worker whose jobs call no source. */
  PooledWorker(SharedThreads threads) {
    this.threads = threads;
    this.isAnswered = null;
  }

  /**
   * Creates a worker whose jobs call a source.
   *
   * @param isAnswered returns whether the source answered the last call
   */
  PooledWorker(SharedThreads threads, BooleanSupplier isAnswered) {
    this.threads = threads;
    this.isAnswered = isAnswered;
  }

  @Override
  public synchronized void run(Runnable job) {
    if (isEnding) {
      return;
    }
    jobs.add(job);
    if (!isScheduled) {
      isScheduled = true;
      threads.execute(this::drain, /* isPoll= */ isAnswered != null, wasSlow);
    }
  }

  private void drain() {
    long began = System.nanoTime();
    for (Runnable job = next(began); job != null; job = next(began)) {
      try {
        job.run();
      } catch (Throwable thrown) {
        ProblemHandler.unhandled(thrown);
      }
    }
  }

  /**
   * Returns the next job, or null after giving the thread back. Interrupts are sent and cleared
   * under the lock, so that none reaches the job of another worker.
   */
  private synchronized @Nullable Runnable next(long beganNanos) {
    Thread.interrupted();
    Runnable job = jobs.poll();
    thread = job == null ? null : Thread.currentThread();
    if (job == null) {
      isScheduled = false;
      long took = System.nanoTime() - beganNanos;
      SlowCalls calls = threads.slowCalls();
      wasSlow =
          isAnswered == null
              ? calls.isSlow(took)
              : calls.record(took, isAnswered.getAsBoolean(), wasSlow);
      completeIfEnded();
    }
    return job;
  }

  @Override
  public synchronized void interrupt() {
    if (thread != null) {
      thread.interrupt();
    }
  }

  @Override
  public synchronized void end() {
    isEnding = true;
    completeIfEnded();
  }

  @Override
  public synchronized void endNow() {
    jobs.clear();
    interrupt();
    end();
  }

  private void completeIfEnded() {
    if (isEnding && thread == null && jobs.isEmpty()) {
      ended.complete(this);
    }
  }

  @Override
  public CompletableFuture<?> ended() {
    return ended;
  }

  @Override
  public synchronized boolean isThisThread() {
    return Thread.currentThread().equals(thread);
  }
}
