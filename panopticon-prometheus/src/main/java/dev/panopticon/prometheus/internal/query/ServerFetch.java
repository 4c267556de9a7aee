package dev.panopticon.prometheus.internal.query;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import dev.panopticon.core.internal.promql.QueryFacts;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.prometheus.access.AccessException;
import dev.panopticon.prometheus.internal.exchange.CancellableRequest;
import dev.panopticon.prometheus.internal.exchange.FailureMessages;
import dev.panopticon.prometheus.internal.exchange.MemoryBudget;
import dev.panopticon.prometheus.internal.exchange.Server;
import dev.panopticon.prometheus.internal.merge.JoinedQuery;
import dev.panopticon.prometheus.internal.merge.MergedQuery;
import dev.panopticon.prometheus.internal.query.FailoverFetch.Upstream;
import dev.panopticon.prometheus.internal.query.OptionalParameters.Parameter;
import dev.panopticon.prometheus.internal.query.QueryRequests.QueryType;
import dev.panopticon.prometheus.internal.query.RetryPolicy.Outcome;
import dev.panopticon.prometheus.internal.query.RetryPolicy.Retry;
import dev.panopticon.prometheus.internal.query.ServerClock.ResponseTime;
import java.io.InputStream;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;

/** Sends all queries of a fetch to one server, within one deadline. */
final class ServerFetch {
  /** A server nearby has answered everything before a thread for each query would have begun. */
  private static final Duration HEAD_START = Duration.ofMillis(5);

  private static final Duration WAIT_STEP = Duration.ofMillis(200);

  /** The number of deadlines that queries in the background may take. */
  private static final int BACKGROUND_DEADLINES = 3;

  /** A joined query that hangs keeps its place in the queue, and its parts need others. */
  private static final int MIN_IN_FLIGHT_FOR_JOINS = 8;

  private final FetchOptions options;
  private final HttpClient client;
  private final Upstream upstream;
  private final long endNanos;
  private final Duration timeout;
  private final FailureMessages messages;
  private final boolean isBackground;

  /** The first requests for some queries. */
  private record Requests(List<JoinedQuery> joined, List<MergedQuery> others) {
    static Requests asWritten(Set<Query> queries) {
      return new Requests(List.of(), queries.stream().map(MergedQuery::alone).toList());
    }
  }

  /**
   * Returns a fetch that has not begun.
   *
   * @param endNanos when it ends, by the steady clock
   * @param timeout how long that is, as messages say it
   */
  ServerFetch(
      FetchOptions options,
      HttpClient client,
      Upstream upstream,
      long endNanos,
      Duration timeout,
      boolean isBackground) {
    this.isBackground = isBackground;
    this.options = options;
    this.client = client;
    this.upstream = upstream;
    this.endNanos = endNanos;
    this.timeout = timeout;
    this.messages = new FailureMessages(upstream.server(), options.access());
  }

  Server server() {
    return upstream.server();
  }

  /** Returns a fetch that leaves a tenth of the remaining time to the queries after it. */
  ServerFetch shortened() {
    return new ServerFetch(
        options, client, upstream, endNanos - Math.max(0, left()) / 10, timeout, isBackground);
  }

  /** Returns a fetch that begins now, and may outlast this one. */
  ServerFetch inBackground() {
    Duration longer = options.deadline().multipliedBy(BACKGROUND_DEADLINES);
    long end = options.retries().nanos() + longer.toNanos();
    return new ServerFetch(options, client, upstream, end, longer, /* isBackground= */ true);
  }

  /**
   * Waits for queries in the background, and leaves a tenth of the remaining time to later ones.
   *
   * @param isBrief whether to wait for at most a tenth of the deadline
   * @return the cause to report for those that have not finished
   */
  String awaitBackground(CompletableFuture<?> done, boolean isBrief) {
    long nanos = shortened().left();
    try {
      var _ = await(done, isBrief ? Math.min(nanos, timeout.toNanos() / 10) : nanos);
      return isBrief ? messages.stillReading() : messages.deadline(timeout);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return messages.interrupted();
    }
  }

  /** Returns the time limit of one request, which is also sent to the server. */
  Duration limit() {
    Duration request = options.requestDeadline();
    return request.compareTo(timeout) < 0 ? request : timeout;
  }

  /**
   * Returns the answers in the order of the queries, followed by those of {@link MeasuredTimes}.
   * Leaves no request and no thread behind.
   */
  Map<Query, Answer> ask(QueryRequests requests, Set<Query> queries) {
    MergeSupport support = upstream.merging();
    return options.mergesQueries() && support.isConfirmed()
        ? support.questions().ask(some -> askMerged(requests, some), queries)
        : askMerged(requests, queries);
  }

  private Map<Query, Answer> askMerged(QueryRequests requests, Set<Query> queries) {
    if (options.mergesQueries() && queries.size() > 1) {
      MergeSupport support = upstream.merging();
      List<MergedQuery> merged = new ArrayList<>(support.merges().of(queries));

      List<MergedQuery> small =
          mayJoin(requests) ? support.joins().choose(merged, options.retries().nanos()) : List.of();
      merged.removeAll(Set.copyOf(small));
      if (merged.size() < queries.size()
          && support.isConfirmed(probe -> askAlone(requests, probe))) {
        return ask(requests, queries, new Requests(JoinedQuery.of(small), merged));
      }
    }
    return ask(requests, queries, Requests.asWritten(queries));
  }

  /** Over many steps, {@code or} costs the server more than a request does. */
  private boolean mayJoin(QueryRequests requests) {
    return requests.steps().first().equals(requests.steps().last())
        && upstream.queue().limit() >= MIN_IN_FLIGHT_FOR_JOINS;
  }

  Answer askAlone(QueryRequests requests, Query query) {
    return ask(requests, Set.of(query), Requests.asWritten(Set.of(query)))
        .values()
        .iterator()
        .next();
  }

  private Map<Query, Answer> ask(QueryRequests requests, Set<Query> queries, Requests toSend) {
    try (OpenRequests open = new OpenRequests(requests);
        RequestQueue.Batch batch =
            upstream.queue().newBatch(options.tenant(), options.retries()::nanos, isBackground)) {
      PendingAnswers answers =
          new PendingAnswers(
              queries,
              (isBackground ? options.deadline() : timeout).dividedBy(10),
              options.retries()::nanos,
              (query, memory) -> options.retries().ask(() -> open.ask(query, memory), endNanos),
              batch::add,
              upstream.merging().joins());
      options.tenant().wakeOnClose(answers.done());
      try {
        return answers.answers(Answer.failed(whyMissing(answers, batch, toSend)));
      } finally {
        if (!answers.done().complete(null)) {
          batch.markAnswered();
        }
      }
    }
  }

  /** Waits for all queries, and returns the cause to report for those that have not finished. */
  private String whyMissing(PendingAnswers answers, RequestQueue.Batch batch, Requests toSend) {
    try {
      if (!answers.done().isDone()) {
        answers.ask(toSend.joined(), toSend.others());
      }
      if (!await(answers.done(), Math.min(HEAD_START.toNanos(), left())) && left() > 0) {
        var _ = await(answers, batch, left());
      }
      return options.tenant().isClosed() ? messages.interrupted() : messages.deadline(timeout);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return messages.interrupted();
    }
  }

  /** Waits in steps, because a place in the queue can become available just by time passing. */
  private static boolean await(PendingAnswers answers, RequestQueue.Batch batch, long nanos)
      throws InterruptedException {
    long end = System.nanoTime() + nanos;
    for (long rest = nanos; rest > 0; rest = end - System.nanoTime()) {
      answers.separateSlowJoins();
      batch.widen();
      if (await(answers.done(), Math.min(rest, WAIT_STEP.toNanos()))) {
        return true;
      }
    }
    return false;
  }

  /** Returns whether all queries have been answered within the time. */
  private static boolean await(CompletableFuture<?> done, long nanos) throws InterruptedException {
    try {
      done.get(nanos, NANOSECONDS);
      return true;
    } catch (TimeoutException | ExecutionException unfinished) {
      return false;
    }
  }

  private long left() {
    return endNanos - options.retries().nanos();
  }

  /** The requests that are under way. Thread-safe; none outlives {@link #close}. */
  private final class OpenRequests implements AutoCloseable {
    private final QueryRequests requests;
    private final ResponseReader responses;
    private final Set<CancellableRequest> underWay = ConcurrentHashMap.newKeySet();
    private volatile boolean closed;

    OpenRequests(QueryRequests requests) {
      this.requests = requests;
      this.responses = new ResponseReader(messages, requests);
    }

    /** Asks one query once, or again without the parameters that the server does not know. */
    Outcome ask(Query written, MemoryBudget memory) {
      Query query = toSend(written);
      List<Parameter> optional = upstream.parameters().at(options.retries().nanos());
      Outcome whole = ask(query, optional, memory);
      upstream.pause().record(whole, options.retries().nanos());
      // Fresh samples of all targets would not show that a long range is complete.
      return whole.gap() != Answer.Gap.NONE
              && requests.type() == QueryType.INSTANT
              && !QueryFacts.of(query.text()).withoutExcuseOfDown().hasLongRange()
          ? askOtherStores(query, optional, whole.gap(), memory).orElse(whole)
          : whole;
    }

    /**
     * A rewritten query must not need POST if the written one does not, as a proxy may refuse that.
     */
    private Query toSend(Query written) {
      Query cheaper =
          options.mergesQueries() && upstream.merging().isConfirmed()
              ? NegatedClasses.rewrite(written)
              : written;
      return cheaper.equals(written) || requests.isLong(cheaper) == requests.isLong(written)
          ? cheaper
          : written;
    }

    /** The answer counts as partial even without a warning, which a frontend may have dropped. */
    private Optional<Outcome> askOtherStores(
        Query query, List<Parameter> optional, Answer.Gap gap, MemoryBudget memory) {
      List<Parameter> lenient = OptionalParameters.lenient(optional);
      if (lenient.equals(optional)
          || !(ask(query, lenient, memory).answer() instanceof Answer.Samples some)) {
        return Optional.empty();
      }
      List<String> warnings =
          some.isPartial() && !some.warnings().isEmpty()
              ? some.warnings()
              : List.of("one of its stores has failed");
      return Optional.of(
          Outcome.of(
              new Answer.Samples(some.samples(), warnings, /* isPartial= */ true).withGap(gap)));
    }

    private Outcome ask(Query query, List<Parameter> optional, MemoryBudget memory) {
      HttpRequest.Builder request = requests.of(query, optional);
      if (requests.type() == QueryType.INSTANT && upstream.smallAnswers().isExpected(query)) {
        request.setHeader("Accept-Encoding", "identity");
      }
      Outcome outcome = send(request, memory, /* mayRepeat= */ true);
      upstream.smallAnswers().record(query, outcome.answer());
      if (outcome.isMethodRefused() && requests.isLong(query)) {
        outcome = send(requests.inAddress(query, optional), memory, /* mayRepeat= */ true);
      }
      if (outcome.badRequest().isEmpty()) {
        return outcome;
      }
      List<Parameter> accepted =
          upstream
              .parameters()
              .without(optional, outcome.badRequest(), query, options.retries().nanos());
      return accepted.equals(optional) ? outcome : ask(query, accepted, memory);
    }

    /**
     * Adds credentials to a request, sends it and reads the response.
     *
     * <p>Whatever goes wrong on the way is the network's fault: the JDK's client lets some of it
     * through as unchecked exceptions, for example a Content-Length that is not a number.
     */
    private Outcome send(HttpRequest.Builder unauthorized, MemoryBudget memory, boolean mayRepeat) {
      if (closed) {
        return Outcome.failed(messages.interrupted(), Retry.NEVER);
      }
      HttpRequest.Builder authorized = unauthorized.copy();
      try {
        options.access().authorize(authorized);
      } catch (AccessException unusable) {
        return Outcome.failed(messages.cannotAsk(unusable), Retry.NEVER);
      }
      Instant sent = options.clock().instant();
      CancellableRequest request = new CancellableRequest(client, authorized.build());
      try (request) {
        begin(request);
        Optional<Outcome> outcome = read(request, sent, memory, mayRepeat);
        if (outcome.isPresent()) {
          return request.isGivenUp() && outcome.get().answer() instanceof Answer.Failed
              ? cutOff()
              : outcome.get();
        }
      } finally {
        underWay.remove(request);
      }
      return send(unauthorized, memory, /* mayRepeat= */ false);
    }

    private Outcome cutOff() {
      return closed
          ? Outcome.failed(messages.interrupted(), Retry.NEVER)
          : Outcome.failed(messages.requestDeadline(options.requestDeadline()), Retry.ONCE);
    }

    /** Returns the outcome of a request, or nothing if it must be sent again with a new token. */
    private Optional<Outcome> read(
        CancellableRequest request, Instant sent, MemoryBudget memory, boolean mayRepeat) {
      try {
        HttpResponse<InputStream> response = request.reply();
        return options.access().shouldRepeat(response) && mayRepeat
            ? Optional.empty()
            : Optional.of(read(response, sent, memory));
      } catch (CancellationException e) {
        return Optional.of(Outcome.failed(messages.interrupted(), Retry.NEVER));
      } catch (CompletionException e) {
        Throwable cause = e.getCause() == null ? e : e.getCause();
        return Optional.of(Outcome.failed(messages.network(cause), Retry.afterFailure(cause)));
      }
    }

    /**
     * Only a successful response updates the estimate of the server's clock. An error may come from
     * a proxy.
     */
    private Outcome read(HttpResponse<InputStream> response, Instant sent, MemoryBudget memory) {
      if (response.statusCode() / 100 != 2) {
        return responses.read(response, memory);
      }
      ResponseTime time = ResponseTime.of(response.headers(), sent, options.clock().instant());
      Optional<String> doubt =
          requests.type() == QueryType.INSTANT ? time.doubt(messages) : Optional.empty();
      if (doubt.isPresent()) {
        return Outcome.failed(doubt.get(), Retry.NEVER);
      }
      Outcome outcome = responses.read(response, memory);
      if (outcome.answer() instanceof Answer.Samples) {
        time.update(upstream.clock());
      }
      return outcome;
    }

    private void begin(CancellableRequest request) {
      underWay.add(request);
      if (options.requestDeadline().compareTo(timeout) < 0) {
        request.limit(options.requestDeadline());
      }
      if (closed) {
        request.giveUp();
      }
    }

    @Override
    public void close() {
      closed = true;
      underWay.forEach(CancellableRequest::giveUp);
    }
  }
}
