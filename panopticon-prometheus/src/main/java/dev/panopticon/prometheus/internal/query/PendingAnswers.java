package dev.panopticon.prometheus.internal.query;

import static java.net.HttpURLConnection.HTTP_INTERNAL_ERROR;

import dev.panopticon.core.internal.promql.QueryFacts;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.prometheus.internal.exchange.MemoryBudget;
import dev.panopticon.prometheus.internal.merge.JoinedQuery;
import dev.panopticon.prometheus.internal.merge.MergedQuery;
import dev.panopticon.prometheus.internal.query.RetryPolicy.Outcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Collects the answers to some queries from one server, and decides which requests to send for
 * them. Thread-safe.
 *
 * <p>A merged query that fails, is incomplete or has a warning is sent again in halves, until the
 * problem only affects the queries that cause it. Its members are sent alone instead if the problem
 * seems to affect all of them, or if its answer cannot be split. Expensive queries that all seem to
 * fail are not sent alone. The first answer to a query counts.
 *
 * <p>The parts of a joined query are sent separately as soon as it is slow, or its answer is more
 * than plain samples. The exception is a server that is down or limits the rate of requests.
 */
final class PendingAnswers {
  private static final Query PROBE = Query.of("1");

  private final Set<Query> queries;
  private final Duration slow;
  private final LongSupplier nanos;
  private final BiFunction<Query, MemoryBudget, Outcome> send;
  private final Consumer<List<Runnable>> queue;
  private final MemoryBudget memory = MemoryBudget.ofThisProcess();
  private final Map<Query, Result> results = new ConcurrentHashMap<>();

  /** Parts of merged answers with a warning. They count if there is no time for a better one. */
  private final Map<Query, Result> provisional = new ConcurrentHashMap<>();

  /** The members of merged queries that have not been sent alone. */
  private final Set<Query> merged = ConcurrentHashMap.newKeySet();

  private final CompletableFuture<Void> done = new CompletableFuture<>();
  private volatile boolean hasServerAnswered;

  private final JoinPolicy joins;

  /** The joined queries that wait for an answer, with the time at which they were sent. */
  private final Map<JoinedQuery, Long> joinedSince = new ConcurrentHashMap<>();

  /** The answer to a query and, if it is timed, to the query for its times. */
  private record Result(Answer values, Optional<Answer> times, boolean wantsLessWork) {
    Result(Answer values, Optional<Answer> times) {
      this(values, times, false);
    }

    boolean isClean() {
      return isClean(values) && times.map(Result::isClean).orElse(true);
    }

    boolean hasHints() {
      return values instanceof Answer.Samples all && !all.hints().isEmpty();
    }

    boolean failsLike(Result other) {
      if (isClean()) {
        return false;
      }
      if (values instanceof Answer.Samples own && other.values instanceof Answer.Samples theirs) {
        return own.isPartial() == theirs.isPartial() && own.warnings().equals(theirs.warnings());
      }
      return values.equals(other.values);
    }

    private static boolean isClean(Answer answer) {
      return answer instanceof Answer.Samples samples
          && !samples.isPartial()
          && samples.warnings().isEmpty();
    }
  }

  /**
   * A merged query that has been sent again in halves.
   *
   * @param unlike the number of halves that have not failed like the whole so far
   * @param isProbed whether a member of the original merged query has been tried alone
   */
  private record Halved(
      MergedQuery whole, Result result, AtomicInteger unlike, AtomicBoolean isProbed) {}

  /**
   * Creates a collection without answers.
   *
   * @param slow a request that stays unanswered for this long is not sent again in parts, because
   *     the server is probably overloaded
   * @param nanos the steady clock
   * @param send sends one query, with retries, and reads the response within a budget
   * @param queue runs tasks on other threads
   */
  PendingAnswers(
      Set<Query> queries,
      Duration slow,
      LongSupplier nanos,
      BiFunction<Query, MemoryBudget, Outcome> send,
      Consumer<List<Runnable>> queue,
      JoinPolicy joins) {
    this.joins = joins;
    this.queries = queries;
    this.slow = slow;
    this.nanos = nanos;
    this.send = send;
    this.queue = queue;
    if (queries.isEmpty()) {
      done.complete(null);
    }
  }

  /** Queues a request for each of these. */
  void ask(List<JoinedQuery> joined, List<MergedQuery> others) {
    List<Runnable> tasks = new ArrayList<>();
    for (JoinedQuery one : joined) {
      List<Query> members = one.parts().stream().flatMap(part -> part.members().stream()).toList();
      tasks.add(() -> run(members, () -> answer(one)));
    }
    tasks.addAll(tasks(others, null));
    queue.accept(tasks);
  }

  private void ask(List<MergedQuery> requests) {
    queue.accept(tasks(requests, null));
  }

  private List<Runnable> tasks(List<MergedQuery> requests, @Nullable Halved parent) {
    for (MergedQuery request : requests) {
      if (request.isMerged()) {
        merged.addAll(request.members());
      } else {
        merged.remove(request.query());
      }
    }
    return requests.stream()
        .<Runnable>map(request -> () -> run(request.members(), () -> answer(request, parent)))
        .toList();
  }

  private void askAlone(Collection<Query> members) {
    ask(
        members.stream()
            .filter(query -> merged.contains(query) && !results.containsKey(query))
            .map(MergedQuery::alone)
            .toList());
  }

  /** Returns a future that is completed when every query has an answer. */
  CompletableFuture<Void> done() {
    return done;
  }

  /** Turns even a JVM error, such as running out of memory, into a failed answer. */
  private void run(List<Query> members, Runnable request) {
    try {
      if (!members.stream().allMatch(results::containsKey)) {
        request.run();
      }
    } catch (RuntimeException | Error error) {
      Answer failed = Answer.failed("the answer could not be read: " + error);
      members.forEach(one -> results.putIfAbsent(one, new Result(failed, Optional.empty())));
    }
    if (results.size() == queries.size()) {
      done.complete(null);
    }
  }

  /** Also sends the parts of the joined queries that are overdue. Call it while waiting. */
  void separateSlowJoins() {
    joinedSince.forEach((joined, began) -> {
      if (isSlow(began) && joinedSince.remove(joined) != null) {
        joins.pause(nanos.getAsLong());
        ask(joined.parts());
      }
    });
  }

  private boolean isSlow(long beganNanos) {
    return nanos.getAsLong() - beganNanos > slow.toNanos();
  }

  private void answer(JoinedQuery joined) {
    MemoryBudget budget = memory.part();
    joinedSince.put(joined, nanos.getAsLong());
    Result result = send(joined.query(), budget);
    boolean isSeparated = joinedSince.remove(joined) == null;
    Optional<List<Answer>> answers =
        result.values() instanceof Answer.Samples all ? joined.split(all) : Optional.empty();
    List<MergedQuery> open = joined.parts();
    if (answers.isPresent() && result.isClean()) {
      open = accept(joined.parts(), answers.get(), result.hasHints());
    } else {
      budget.giveAllBack();
      joins.pause(nanos.getAsLong());
      if (!isSeparated && !maySmallerOnesHelp(result)) {
        open.forEach(part -> split(part, result).forEach(results::putIfAbsent));
        return;
      }
    }
    if (!isSeparated && !open.isEmpty()) {
      ask(open);
    }
  }

  /**
   * Keeps the answers to the parts of a joined query, and returns the parts that must be sent
   * again. A hint does not say which part it is about.
   */
  private List<MergedQuery> accept(
      List<MergedQuery> parts, List<Answer> answers, boolean hasHints) {
    List<MergedQuery> open = new ArrayList<>();
    for (int i = 0; i < parts.size(); i++) {
      MergedQuery part = parts.get(i);
      Answer answer = answers.get(i);
      if (hasHints || part.hasUnaskedValue(answer)) {
        open.add(part);
      } else {
        joins.record(part.query(), answer, /* isSlow= */ false);
        split(part, new Result(answer, Optional.empty())).forEach(results::putIfAbsent);
      }
    }
    return open;
  }

  private void answer(MergedQuery request, @Nullable Halved parent) {
    MemoryBudget part = memory.part();
    long began = nanos.getAsLong();
    Result result = send(request.query(), part);
    boolean isSlow = isSlow(began);
    joins.record(request.query(), result.values(), isSlow);
    boolean isOverloaded = FailoverFetch.isMissing(result.values()) && isSlow;
    if (request.hasUnaskedValue(result.values())
        || result.times().filter(request::hasUnaskedValue).isPresent()) {
      part.giveAllBack();
      askAlone(request.members());
      return;
    }
    boolean isFinal =
        !request.isMerged() || result.isClean() || isOverloaded || !maySmallerOnesHelp(result);
    if (isFinal) {
      // Members that have been sent alone in the meantime may still get a better answer.
      split(request, result)
          .forEach((query, own) -> {
            if (!request.isMerged() || result.isClean() || merged.contains(query)) {
              results.putIfAbsent(query, own);
            }
          });
      return;
    }
    if (result.values() instanceof Answer.Samples) {
      provisional.putAll(split(request, result));
    }
    part.giveAllBack();
    if (parent != null && affectsAll(parent, result)) {
      if (result.values() instanceof Answer.Failed && isExpensive(request.query())) {
        parent.whole().members().forEach(member -> results.putIfAbsent(member, result));
      } else {
        askAlone(parent.whole().members());
      }
    } else if (request.members().stream().anyMatch(merged::contains)) {
      List<MergedQuery> halves = request.halves();
      AtomicBoolean isProbed = parent == null ? new AtomicBoolean() : parent.isProbed();
      queue.accept(
          tasks(halves, new Halved(request, result, new AtomicInteger(halves.size()), isProbed)));
    }
  }

  /**
   * Notes the failure of a half, and returns whether both have failed like the whole. A single
   * member must fail like that too, or else the cause may be a size limit, which smaller parts
   * meet.
   */
  private boolean affectsAll(Halved parent, Result half) {
    if (!half.failsLike(parent.result())
        || parent.unlike().decrementAndGet() > 0
        || parent.isProbed().getAndSet(true)) {
      return false;
    }
    Query member = parent.whole().members().get(0);
    Result alone = send(member, memory.part());
    results.putIfAbsent(member, alone);
    return alone.failsLike(half);
  }

  /** Fetches the times of a timed query before its values, as {@link MeasuredTimes} needs. */
  private Result send(Query query, MemoryBudget budget) {
    Outcome times = query.isTimed() ? send.apply(MeasuredTimes.of(query), budget) : null;
    Outcome values =
        times != null && times.answer() instanceof Answer.Failed
            ? times
            : send.apply(query, budget);
    if (!FailoverFetch.isMissing(values.answer())) {
      hasServerAnswered = true;
    }
    return new Result(
        values.answer(),
        Optional.ofNullable(times).map(Outcome::answer),
        values.isRateLimited()
            || (values.errorStatus() > HTTP_INTERNAL_ERROR && isExpensive(query)));
  }

  private static boolean isExpensive(Query query) {
    return QueryFacts.of(query.text()).longest().toMinutes() >= 30;
  }

  /** More requests are useless if the server answers nothing, or is overloaded. */
  private boolean maySmallerOnesHelp(Result result) {
    if (!FailoverFetch.isMissing(result.values())) {
      return true;
    }
    return !result.wantsLessWork()
        && (hasServerAnswered || !FailoverFetch.isMissing(send(PROBE, memory).values()));
  }

  private static Map<Query, Result> split(MergedQuery request, Result result) {
    List<Query> members = request.members();
    List<Answer> values = request.split(result.values());
    Optional<List<Answer>> times = result.times().map(request::split);
    Map<Query, Result> parts = new LinkedHashMap<>();
    for (int i = 0; i < members.size(); i++) {
      int index = i;
      parts.put(members.get(i), new Result(values.get(i), times.map(all -> all.get(index))));
    }
    return parts;
  }

  /**
   * Returns the answers so far in the order of the queries, followed by those of {@link
   * MeasuredTimes}.
   *
   * @param missing the answer to queries that have none
   */
  Map<Query, Answer> answers(Answer missing) {
    Map<Query, Answer> answers = new LinkedHashMap<>();
    Map<Query, Answer> times = new LinkedHashMap<>();
    for (Query query : queries) {
      Result result = results.get(query);
      if (result == null) {
        result = provisional.getOrDefault(query, new Result(missing, Optional.empty()));
      }
      answers.put(query, result.values());
      result.times().ifPresent(answer -> times.put(MeasuredTimes.of(query), answer));
    }
    answers.putAll(times);
    return answers;
  }
}
