package dev.panopticon.prometheus.internal.query;

import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.prometheus.internal.exchange.Server;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Sends queries to one server, all for the same time. */
public final class Sender implements Function<Set<Query>, Map<Query, Answer>> {
  private final ServerFetch fetch;
  private final QueryRequests.Factory requests;
  private final Instant time;
  private final ScopedProbes probes;

  Sender(ServerFetch fetch, QueryRequests.Factory requests, Instant time, ScopedProbes probes) {
    this.fetch = fetch;
    this.requests = requests;
    this.time = time;
    this.probes = probes;
  }

  /** Returns the server that gets the queries. */
  public Server server() {
    return fetch.server();
  }

  /** Returns the time for which the queries are evaluated. */
  public Instant time() {
    return time;
  }

  /** Returns a sender for another time. */
  public Sender at(Instant other) {
    return new Sender(fetch, requests, other, probes);
  }

  @Override
  public Map<Query, Answer> apply(Set<Query> queries) {
    return probes.ask(sent -> fetch.ask(requests.of(server(), time, fetch.limit()), sent), queries);
  }

  /** Sends queries that must not use up the time of those that follow. */
  public Map<Query, Answer> leavingTime(Set<Query> queries) {
    return new Sender(fetch.shortened(), requests, time, probes).apply(queries);
  }

  /** Sends queries in the background. They have a longer deadline, and end with their source. */
  public CompletableFuture<Map<Query, Answer>> start(Set<Query> queries) {
    Sender background = new Sender(fetch.inBackground(), requests, time, probes);
    return CompletableFuture.supplyAsync(() -> background.apply(queries), Sender::startThread)
        .exceptionally(error ->
            AnswerMaps.of(
                queries, query -> Answer.failed("the answer could not be read: " + error)));
  }

  static void startThread(Runnable task) {
    Thread thread = new Thread(task, RequestQueue.THREAD_NAME);
    thread.setDaemon(true);
    thread.start();
  }

  /**
   * Waits for queries in the background, and returns the answer for those that have not finished.
   *
   * @param isBrief whether to wait for at most a tenth of the deadline
   */
  public Answer await(CompletableFuture<?> done, boolean isBrief) {
    return Answer.failed(fetch.awaitBackground(done, isBrief));
  }
}
