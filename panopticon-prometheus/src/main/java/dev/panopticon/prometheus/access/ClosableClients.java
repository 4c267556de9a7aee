package dev.panopticon.prometheus.access;

import java.net.http.HttpClient;
import java.util.Collections;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** Builds HTTP clients, and ends their threads and connections on request. Not thread-safe. */
final class ClosableClients {
  private static final String THREAD_NAME = "panopticon-http";
  private static final int IDLE_SECONDS = 5;

  private static final int USUAL_THREADS = 2;
  private static final int MAX_WAIT_MILLIS = 50;

  /** Not strictly bounded, because a DNS lookup that hangs blocks a thread. */
  private final ThreadPoolExecutor workers =
      new ThreadPoolExecutor(
          0,
          Integer.MAX_VALUE,
          IDLE_SECONDS,
          TimeUnit.SECONDS,
          new Handover(),
          ClosableClients::worker,
          ClosableClients::runAfterClose);

  /** Weak, so that a client that was replaced can be garbage collected. */
  private final Set<HttpClient> clients = Collections.newSetFromMap(new WeakHashMap<>());

  /** Lets a task wait briefly for a busy thread, so that a burst of tasks adds no threads. */
  private final class Handover extends SynchronousQueue<Runnable> {
    private static final long serialVersionUID = 1L;

    @Override
    public boolean offer(Runnable task) {
      if (super.offer(task)) {
        return true;
      }
      try {
        return workers.getPoolSize() >= USUAL_THREADS
            && super.offer(task, MAX_WAIT_MILLIS, TimeUnit.MILLISECONDS);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        return false;
      }
    }
  }

  HttpClient build(HttpClient.Builder builder) {
    HttpClient client = builder.executor(workers).build();
    clients.add(client);
    return client;
  }

  private static Thread worker(Runnable work) {
    Thread thread = new Thread(null, work, THREAD_NAME, 0, /* inheritThreadLocals= */ false);
    thread.setDaemon(true);
    return thread;
  }

  /** A client that is shutting down still has to fail its open requests. */
  private static void runAfterClose(Runnable work, ThreadPoolExecutor closed) {
    worker(work).start();
  }

  /** Signals all threads to end, without waiting for them. */
  void close() {
    clients.forEach(HttpClient::shutdownNow);
    workers.shutdown();
  }
}
