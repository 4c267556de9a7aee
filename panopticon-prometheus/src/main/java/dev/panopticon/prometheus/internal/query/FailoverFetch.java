package dev.panopticon.prometheus.internal.query;

import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.prometheus.internal.exchange.FailureMessages;
import dev.panopticon.prometheus.internal.exchange.Server;
import java.net.URI;
import java.net.http.HttpClient;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One fetch from several equal servers: tries one after the other until one gives all answers.
 *
 * <p>Each may take an equal share of the time that is left. All answers of a snapshot come from one
 * server, the one that gave most: equal servers scrape at different moments. A server whose samples
 * are {@linkplain Freshness old} is only used if no other has new ones.
 */
public final class FailoverFetch {
  private static final Duration TENTH = Duration.ofMillis(100);
  private static final Query PROBE = Query.of("1");

  private final FetchOptions options;
  private final HttpClient client;
  private final QueryRequests.Factory requests;
  private final long endNanos;
  private final Plan plan;
  private final ScopedProbes probes;

  /** One of the servers of a source, and what is known of its state. Thread-safe. */
  public record Upstream(
      Server server,
      Breaker breaker,
      RequestedPause pause,
      Freshness freshness,
      ServerClock clock,
      OptionalParameters parameters,
      MergeSupport merging,
      SmallAnswers smallAnswers,
      RequestQueue queue) {
    /** Returns a server of which nothing is known yet. */
    public static Upstream at(URI base) {
      return new Upstream(
          Server.at(base),
          new Breaker(),
          new RequestedPause(),
          new Freshness(),
          new ServerClock(),
          new OptionalParameters(),
          new MergeSupport(),
          new SmallAnswers(),
          new RequestQueue(RequestQueue.DEFAULT_LIMIT));
    }

    /** Returns whether the server has failed so recently that it is skipped. */
    public boolean isSkipped(long nanos) {
      return breaker.isOpen(nanos) || pause.cause(nanos).isPresent();
    }

    /** Returns a copy that does not share the pauses which the server requests. */
    public Upstream withOwnPause() {
      return new Upstream(
          server,
          breaker,
          new RequestedPause(),
          freshness,
          clock,
          parameters,
          merging,
          smallAnswers,
          queue);
    }

    /** Returns a copy whose failures and old samples do not count against this server. */
    public Upstream withOwnBreaker() {
      return new Upstream(
          server,
          new Breaker(),
          pause,
          new Freshness(),
          clock,
          parameters,
          merging,
          smallAnswers,
          queue);
    }

    /** Returns a copy that has its own limit of requests in flight. */
    public Upstream withMaxInFlight(int maxInFlight) {
      return new Upstream(
          server,
          breaker,
          pause,
          freshness,
          clock,
          parameters,
          merging,
          smallAnswers,
          new RequestQueue(maxInFlight));
    }
  }

  /** The queries that one server gets for those that are asked. */
  @FunctionalInterface
  public interface Plan {
    /**
     * Returns the answers to the queries, and to any others that it needed.
     *
     * @param send sends queries to the server, all for the same time
     */
    Map<Query, Answer> ask(Sender send, Set<Query> queries);
  }

  /** Returns a fetch that ends at this time of the steady clock. */
  public FailoverFetch(
      FetchOptions options,
      HttpClient client,
      QueryRequests.Factory requests,
      Plan plan,
      ScopedProbes probes,
      long endNanos) {
    this.options = options;
    this.client = client;
    this.requests = requests;
    this.endNanos = endNanos;
    this.plan = plan;
    this.probes = probes;
  }

  /** Returns the answers to all queries; what fails is a failed answer. */
  public Snapshot ask(List<Upstream> servers, Set<Query> queries) {
    if (queries.isEmpty()) {
      return new Snapshot(now(servers.get(0)), Map.of());
    }
    boolean areAllOpen = servers.stream().allMatch(this::isOpen);
    Attempts attempts = new Attempts();
    for (int i = 0; i < servers.size() && !attempts.isFinished() && !isInterrupted(); i++) {
      Upstream server = servers.get(i);
      Optional<Answer> paused = server.pause().cause(options.retries().nanos()).map(Answer::failed);
      if (paused.isPresent()) {
        attempts.add(
            new Attempt(
                server,
                now(server),
                AnswerMaps.of(queries, query -> paused.get()),
                /* isStale= */ false));
        continue;
      }
      Breaker.Pass pass = server.breaker().pass(options.retries().nanos());
      if (pass == Breaker.Pass.LEAVE_OUT && !areAllOpen) {
        attempts.leaveOut(server);
      } else {
        ServerFetch fetch = fetch(servers, i);
        if (attempts.hasWhole() && isStale(server, fetch)) {
          server.breaker().answered(); // it has nothing better, so it is spared the queries
        } else {
          Attempt attempt = attempt(server, pass, fetch, queries);
          boolean isStale = servers.size() > 1 && attempt.settled() > 0 && isStale(server, fetch);
          attempts.add(isStale ? attempt.asStale() : attempt);
        }
      }
    }
    if (attempts.isEmpty()) {
      attempts.add(attempt(servers.get(0), Breaker.Pass.PROBE, fetch(servers, 0), queries));
    }
    return attempts.snapshot();
  }

  private boolean isOpen(Upstream server) {
    return server.isSkipped(options.retries().nanos());
  }

  private boolean isStale(Upstream server, ServerFetch fetch) {
    try {
      Instant at = requests.of(server.server(), now(server), fetch.limit()).steps().last();
      QueryRequests instant = QueryRequests.at(server.server(), at, fetch.limit());
      return server.freshness().isStale(at, query -> fetch.askAlone(instant, probes.limit(query)));
    } catch (Error machine) {
      server.breaker().released();
      throw machine;
    }
  }

  private boolean isInterrupted() {
    return Thread.currentThread().isInterrupted() || options.tenant().isClosed();
  }

  private Instant now(Upstream server) {
    return server.clock().now(options.clock()).truncatedTo(ChronoUnit.MILLIS);
  }

  /** Shares the time that is left among this server and those after it that may be asked. */
  private ServerFetch fetch(List<Upstream> servers, int place) {
    Upstream server = servers.get(place);
    if (servers.size() == 1) {
      return new ServerFetch(
          options, client, server, endNanos, options.deadline(), /* isBackground= */ false);
    }
    long after =
        servers.subList(place + 1, servers.size()).stream().filter(s -> !isOpen(s)).count();
    long now = options.retries().nanos();
    long share = Math.max(0, endNanos - now) / (after + 1);
    return new ServerFetch(
        options,
        client,
        server,
        now + share,
        rounded(Duration.ofNanos(share)),
        /* isBackground= */ false);
  }

  /** To a tenth of a second, so that a cause is the same in every round. */
  private static Duration rounded(Duration share) {
    return share.compareTo(TENTH) < 0
        ? share
        : TENTH.multipliedBy(share.plus(TENTH.dividedBy(2)).dividedBy(TENTH));
  }

  private Attempt attempt(
      Upstream server, Breaker.Pass pass, ServerFetch fetch, Set<Query> queries) {
    Duration ahead = server.clock().ahead();
    long answers = server.pause().answers();
    try {
      Attempt attempt = ask(fetch, server, pass, queries);
      if (ServerClock.areApart(ahead, server.clock().ahead())) {
        attempt = ask(fetch, server, Breaker.Pass.ASK, queries);
      }
      server.pause().endFetch(answers);
      updateBreaker(server.breaker(), attempt);
      return attempt;
    } catch (Error machine) {
      server.breaker().released();
      throw machine;
    }
  }

  private void updateBreaker(Breaker breaker, Attempt attempt) {
    if (attempt.answered() > 0) {
      breaker.answered();
    } else if (isInterrupted()) {
      breaker.released();
    } else {
      breaker.failed(options.retries().nanos(), attempt.cause());
    }
  }

  /** Sends all queries, after a test query if the server failed recently. */
  private Attempt ask(ServerFetch fetch, Upstream server, Breaker.Pass pass, Set<Query> queries) {
    Instant at = now(server);
    Sender send = new Sender(fetch, requests, at, probes);
    if (pass != Breaker.Pass.ASK) {
      Answer probe = send.apply(Set.of(PROBE)).values().iterator().next();
      if (isMissing(probe)) {
        return new Attempt(
            server, at, AnswerMaps.of(queries, query -> probe), /* isStale= */ false);
      }
    }
    return new Attempt(server, at, plan.ask(send, queries), /* isStale= */ false);
  }

  /** Returns whether the server did not answer. A query that it rejects counts as answered. */
  public static boolean isMissing(Answer answer) {
    return answer instanceof Answer.Failed failed && failed.trouble() == Answer.Trouble.NO_ANSWER;
  }

  /**
   * Returns whether the server could not compute a query that may be valid. The fault may be the
   * query's, or the server's own, such as a damaged block.
   */
  private static boolean isRejected(@Nullable Answer answer) {
    return answer instanceof Answer.Failed failed
        && failed.trouble() == Answer.Trouble.REJECTED
        && !failed.isWrongQuery();
  }

  /** Returns whether another server may have a better answer. */
  private static boolean isUnsettled(Answer answer) {
    return isMissing(answer)
        || isRejected(answer)
        || answer.gap() == Answer.Gap.FAILED_STORE
        || answer.gap() == Answer.Gap.FAILED_SHARD;
  }

  private static String cause(Answer answer) {
    return answer instanceof Answer.Failed failed
        ? failed.cause()
        : String.join("; ", ((Answer.Samples) answer).warnings());
  }

  /** The answers of one server. */
  private record Attempt(
      Upstream upstream, Instant at, Map<Query, Answer> answers, boolean isStale) {
    Attempt asStale() {
      return new Attempt(upstream, at, answers, /* isStale= */ true);
    }

    long answered() {
      return answers.values().stream().filter(answer -> !isMissing(answer)).count();
    }

    long settled() {
      return answers.values().stream().filter(answer -> !isUnsettled(answer)).count();
    }

    boolean isWhole() {
      return settled() == answers.size();
    }

    /** Returns why an answer is missing: the first of the causes. */
    String cause() {
      return answers.values().stream()
          .filter(FailoverFetch::isMissing)
          .map(FailoverFetch::cause)
          .findFirst()
          .orElse("");
    }

    boolean isBetterThan(Attempt other) {
      if (isStale != other.isStale && settled() > 0 && other.settled() > 0) {
        return other.isStale;
      }
      return isWhole()
          || settled() > other.settled()
          || (settled() == other.settled() && answered() > other.answered());
    }

    String server() {
      return upstream.server().name();
    }
  }

  /** The answers of all servers that were tried, and the snapshot made of them. */
  private static final class Attempts {
    private final List<Attempt> all = new ArrayList<>();
    private final List<String> leftOut = new ArrayList<>();

    void add(Attempt attempt) {
      all.add(attempt);
    }

    void leaveOut(Upstream server) {
      leftOut.add(
          "%s is skipped for now: %s".formatted(server.server().name(), server.breaker().cause()));
    }

    boolean isEmpty() {
      return all.isEmpty();
    }

    boolean hasWhole() {
      return all.stream().anyMatch(Attempt::isWhole);
    }

    boolean isFinished() {
      return all.stream().anyMatch(attempt -> attempt.isWhole() && !attempt.isStale());
    }

    /** Returns the answers of the server that gave most, the first of several. New samples win. */
    Snapshot snapshot() {
      Attempt best = all.get(0);
      for (Attempt attempt : all) {
        best = attempt.isBetterThan(best) ? attempt : best;
      }
      List<String> remarks = new ArrayList<>(leftOut);
      boolean isAnswered = best.answered() > 0;
      if (isAnswered) {
        remarks.addAll(failuresBeside(best));
      }
      skew(best).ifPresent(remarks::add);
      return new Snapshot(best.at(), isAnswered ? answers(best) : allMissing(), remarks);
    }

    /** Blames a rejected query only if all servers reject it. Otherwise it is just unanswered. */
    private Map<Query, Answer> answers(Attempt best) {
      Map<Query, Answer> answers = new LinkedHashMap<>(best.answers());
      answers.replaceAll((query, answer) ->
          isRejected(answer) && !isRejectedByAll(query) ? Answer.failed(cause(answer)) : answer);
      return answers;
    }

    private boolean isRejectedByAll(Query query) {
      return leftOut.isEmpty()
          && all.stream()
              .map(attempt -> attempt.answers().get(query))
              .allMatch(answer ->
                  answer instanceof Answer.Failed failed
                      && failed.trouble() == Answer.Trouble.REJECTED);
    }

    private List<String> failuresBeside(Attempt best) {
      return all.stream()
          .filter(attempt -> !attempt.upstream().equals(best.upstream()))
          .flatMap(attempt -> ownFailure(attempt).or(() -> staleness(attempt)).stream())
          .map(cause -> "the answers come from %s: %s".formatted(best.server(), cause))
          .toList();
    }

    private static Optional<String> staleness(Attempt attempt) {
      return attempt.isStale()
          ? Optional.of(attempt.server() + " has no samples from the last minute")
          : Optional.empty();
    }

    /** Returns the first failure of a server for which the query is not to blame. */
    private Optional<String> ownFailure(Attempt attempt) {
      return attempt.answers().entrySet().stream()
          .filter(entry -> isUnsettled(entry.getValue()) && !isRejectedByAll(entry.getKey()))
          .map(entry -> cause(entry.getValue()))
          .findFirst();
    }

    private static Optional<String> skew(Attempt attempt) {
      Duration ahead = attempt.upstream().clock().ahead();
      return ServerClock.areApart(ahead, Duration.ZERO)
          ? Optional.of(
              "the clock of %s is %s s %s this machine's: its time is used"
                  .formatted(
                      attempt.server(),
                      FailureMessages.seconds(ahead.abs()),
                      FailureMessages.direction(ahead)))
          : Optional.empty();
    }

    /** Returns failed answers that list the cause for each server. */
    private Map<Query, Answer> allMissing() {
      Map<Query, Set<String>> causes = new LinkedHashMap<>();
      for (Attempt attempt : all) {
        attempt
            .answers()
            .forEach((query, answer) ->
                causes.computeIfAbsent(query, q -> new LinkedHashSet<>()).add(cause(answer)));
      }
      Map<Query, Answer> failures = new LinkedHashMap<>();
      causes.forEach((query, each) -> failures.put(query, Answer.failed(String.join("; ", each))));
      return failures;
    }
  }
}
