package dev.panopticon.prometheus.scrape;

import dev.panopticon.prometheus.internal.exchange.CancellableRequest;
import dev.panopticon.prometheus.internal.exchange.MemoryBudget;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/** Scrapes all targets of a fetch concurrently, within one deadline. */
final class ScrapeBatch implements AutoCloseable {
  static final String THREAD_NAME = "panopticon-scrape";

  private final Duration deadline;
  private final Object owner;
  private final MemoryBudget memory = MemoryBudget.ofThisProcess();
  private final long begin = System.nanoTime();
  private final ExecutorService workers;
  private final Set<ScrapeTarget> asked = ConcurrentHashMap.newKeySet();
  private final Set<CancellableRequest> underWay = ConcurrentHashMap.newKeySet();
  private volatile boolean isClosed;

  /**
   * The time limit of one request.
   *
   * @param late the cause of a scrape that takes longer
   */
  record Limit(String late, Duration time) {}

  ScrapeBatch(Duration deadline, int maxInFlight, Object owner) {
    this.owner = owner;
    this.deadline = deadline;
    this.workers = Executors.newFixedThreadPool(maxInFlight, ScrapeBatch::thread);
  }

  private static Thread thread(Runnable work) {
    Thread thread = new Thread(work, THREAD_NAME);
    thread.setDaemon(true);
    return thread;
  }

  /** Scrapes each target, and returns the results in order. */
  List<Scraper.Result> run(Map<ScrapeTarget, Scraper> scrapers) throws InterruptedException {
    Map<ScrapeTarget, CompletableFuture<Scraper.Result>> begun = new LinkedHashMap<>();
    scrapers.forEach((target, scraper) ->
        begun.put(
            target,
            CompletableFuture.supplyAsync(() -> scrape(target, scraper), workers)
                .exceptionally(error -> scraper.broken(target, error))));
    workers.shutdown();
    var _ = workers.awaitTermination(left().toNanos(), TimeUnit.NANOSECONDS);
    List<Scraper.Result> scrapes = new ArrayList<>();
    scrapers.forEach((target, scraper) -> {
      CompletableFuture<Scraper.Result> scrape =
          begun.getOrDefault(target, new CompletableFuture<>());
      scrapes.add(scrape.isDone() ? scrape.join() : unfinished(target, scraper));
    });
    return scrapes;
  }

  /** A queued target may not start until after the deadline. */
  private Scraper.Result scrape(ScrapeTarget target, Scraper scraper) {
    if (left().compareTo(Duration.ZERO) <= 0) {
      return scraper.unasked(target, deadline);
    }
    asked.add(target);
    return scraper.scrape(target, this);
  }

  private Scraper.Result unfinished(ScrapeTarget target, Scraper scraper) {
    return asked.contains(target)
        ? scraper.late(target, deadline)
        : scraper.unasked(target, deadline);
  }

  private Duration left() {
    return deadline.minusNanos(System.nanoTime() - begin);
  }

  /** Returns the owner of the HTTP clients, which releases them when the source is closed. */
  Object owner() {
    return owner;
  }

  /** Returns the memory for all texts that are being read. */
  MemoryBudget memory() {
    return memory;
  }

  /**
   * Returns the time limit for a request that starts now: its timeout or the rest of the deadline,
   * whichever is shorter.
   */
  Limit limit(Duration timeout) {
    Duration left = left();
    return timeout.compareTo(left) <= 0
        ? new Limit(Scraper.late("timeout", timeout), timeout)
        : new Limit(Scraper.late("deadline", deadline), left);
  }

  /** Returns a request that is given up after a time, and at the latest when the batch ends. */
  CancellableRequest cancellable(HttpClient client, HttpRequest request, Duration timeout) {
    CancellableRequest sent = new CancellableRequest(client, request);
    underWay.add(sent);
    sent.limit(timeout);
    if (isClosed) {
      sent.giveUp();
    }
    return sent;
  }

  @Override
  public void close() {
    isClosed = true;
    workers.shutdownNow();
    underWay.forEach(CancellableRequest::giveUp);
  }
}
