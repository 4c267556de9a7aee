package dev.panopticon.prometheus.access;

import java.net.http.HttpClient;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Builds HTTP clients, and ends their threads and connections on request. Not thread-safe.
 *
 * <p>A client can only be shut down from Java 21 on. In earlier versions, its selector thread
 * closes all connections and ends when it is interrupted. That thread is found by its name. On a
 * JDK that names it differently, the client ends when it is garbage collected.
 */
final class ClosableClients {
  private static final String THREAD_NAME = "panopticon-http";
  private static final int IDLE_SECONDS = 5;
  private static final boolean CAN_SHUT_DOWN = Runtime.version().feature() >= 21;
  private static final Pattern CLIENT_NUMBER = Pattern.compile("\\(([0-9]+)\\)$");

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

  /** Both are weak, so that a client that was replaced can be garbage collected. */
  private final Set<HttpClient> clients = Collections.newSetFromMap(new WeakHashMap<>());

  private final Set<Thread> selectors = Collections.newSetFromMap(new WeakHashMap<>());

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
    if (CAN_SHUT_DOWN) {
      clients.add(client);
    } else {
      selectors.addAll(selectorsOf(client));
    }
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

  /** The selector thread is in the group of the thread that has built the client. */
  private static List<Thread> selectorsOf(HttpClient client) {
    Matcher number = CLIENT_NUMBER.matcher(client.toString());
    if (!number.find()) {
      return List.of();
    }
    String name = "HttpClient-" + number.group(1) + "-SelectorManager";
    Thread[] threads = new Thread[2 * Thread.activeCount() + 64];
    Thread.enumerate(threads);
    return Arrays.stream(threads)
        .filter(Objects::nonNull)
        .filter(thread -> thread.getName().equals(name))
        .toList();
  }

  /** Signals all threads to end, without waiting for them. */
  void close() {
    clients.forEach(ClosableClients::shutDown);
    selectors.forEach(Thread::interrupt);
    workers.shutdown();
  }

  private static void shutDown(HttpClient client) {
    try {
      HttpClient.class.getMethod("shutdownNow").invoke(client);
    } catch (ReflectiveOperationException missing) {
      throw new LinkageError("HttpClient.shutdownNow() cannot be called", missing);
    }
  }
}
