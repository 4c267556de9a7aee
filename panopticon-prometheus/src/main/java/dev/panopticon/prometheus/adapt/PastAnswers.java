package dev.panopticon.prometheus.adapt;

import dev.panopticon.core.promql.PromqlException;
import dev.panopticon.core.promql.PromqlExpression;
import dev.panopticon.core.promql.PromqlExpression.Binary;
import dev.panopticon.core.promql.PromqlExpression.Call;
import dev.panopticon.core.promql.PromqlExpression.NumberLiteral;
import dev.panopticon.core.promql.PromqlExpression.Parentheses;
import dev.panopticon.core.promql.PromqlExpression.Shifted;
import dev.panopticon.core.promql.PromqlParser;
import dev.panopticon.core.promql.RangeDurations;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.text.Durations;
import dev.panopticon.prometheus.query.FailoverFetch;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reuses the answers to queries about the past, such as the traffic of yesterday. Thread-safe.
 *
 * <p>A server evaluates a subquery at multiples of its step. A query that only reads subqueries
 * like {@code [1h:10m] offset 1d} therefore has the same answer for ten minutes.
 *
 * <p>These and other queries that read hours of samples are sent after those about the present. One
 * that fails is repeated after a pause, which grows from 30 seconds to 5 minutes. If its answer
 * changes only in steps, the last one stands in for up to half an hour.
 */
public final class PastAnswers {
  private static final Duration STEP = Duration.ofMinutes(10);
  private static final Duration MIN_PAUSE = Duration.ofSeconds(30);
  private static final Duration MAX_PAUSE = Duration.ofMinutes(5);

  /** A site that is too large for one deadline is read in several rounds. */
  private static final int BATCH_SIZE = 100;

  private static final Duration MAX_AGE = Duration.ofMinutes(30);
  private static final Pattern SUBQUERY = Pattern.compile("\\[(\\w+):(?:10m|1h)] offset (\\w+)$");

  private final Map<Query, Kept> kept = new ConcurrentHashMap<>();

  /** An answer from one time, which is used until another. */
  private record Kept(Answer answer, Instant from, Instant until) {}

  /**
   * Returns a function that only sends the queries whose answer is not known at this time.
   *
   * @param send sends the queries about the present
   * @param sendPast sends those about the past
   */
  public Function<Set<Query>, Map<Query, Answer>> around(
      Function<Set<Query>, Map<Query, Answer>> send,
      Function<Set<Query>, Map<Query, Answer>> sendPast,
      Instant now) {
    kept.values()
        .removeIf(old -> now.isBefore(old.from()) || now.isAfter(old.from().plus(MAX_AGE)));
    return queries -> {
      Set<Query> present = new LinkedHashSet<>();
      Set<Query> past = new LinkedHashSet<>();
      queries.forEach(one -> (isExpensive(one) ? past : present).add(one));
      Map<Query, Answer> answers =
          new LinkedHashMap<>(present.isEmpty() ? Map.of() : send.apply(present));
      if (!answers.isEmpty() && answers.values().stream().allMatch(FailoverFetch::isMissing)) {
        // A server that answers nothing must not seem to answer in part.
        Answer failure = answers.values().iterator().next();
        past.forEach(query -> answers.put(query, failure));
      } else {
        answers.putAll(ask(sendPast, past, now));
      }
      return answers;
    };
  }

  private Map<Query, Answer> ask(
      Function<Set<Query>, Map<Query, Answer>> send, Set<Query> queries, Instant now) {
    Map<Query, Answer> answers = new LinkedHashMap<>();
    Set<Query> due = new LinkedHashSet<>();
    for (Query query : queries) {
      Kept old = kept.get(query);
      if (old != null && now.isBefore(old.until())) {
        answers.put(query, old.answer());
      } else {
        due.add(query);
      }
    }
    Answer silence = Answer.failed("not asked");
    boolean isSilent = false;
    for (Set<Query> batch : batches(due)) {
      Map<Query, Answer> sent = isSilent ? Map.of() : send.apply(batch);
      for (Query query : batch) {
        answers.put(query, keep(query, sent.getOrDefault(query, silence), now));
      }
      if (!isSilent
          && hasSteps(batch.iterator().next())
          && sent.values().stream().allMatch(FailoverFetch::isMissing)) {
        isSilent = true;
        silence = sent.values().iterator().next();
      }
    }
    return answers;
  }

  /** Sorting keeps the queries together that can be merged. Those that are not reused go first. */
  private static List<Set<Query>> batches(Set<Query> queries) {
    List<Query> reused =
        queries.stream()
            .filter(PastAnswers::hasSteps)
            .sorted(Comparator.comparing(Query::text))
            .toList();
    Set<Query> others = new LinkedHashSet<>(queries);
    reused.forEach(others::remove);
    List<Set<Query>> batches = new ArrayList<>(others.isEmpty() ? List.of() : List.of(others));
    for (int from = 0; from < reused.size(); from += BATCH_SIZE) {
      batches.add(
          new LinkedHashSet<>(reused.subList(from, Math.min(reused.size(), from + BATCH_SIZE))));
    }
    return batches;
  }

  /** Notes a new answer, and returns the one to use. */
  private Answer keep(Query query, Answer answer, Instant now) {
    if (answer instanceof Answer.Samples && !isAboutThePast(query)) {
      kept.remove(query);
      return answer;
    }
    Kept old = kept.getOrDefault(query, new Kept(answer, now, now));
    Kept next;
    if (answer instanceof Answer.Samples all && !all.isPartial()) {
      Instant step =
          Instant.ofEpochSecond(now.getEpochSecond() - now.getEpochSecond() % STEP.toSeconds());
      next = new Kept(answer, step, step.plus(STEP));
    } else {
      Duration age = Duration.between(old.from(), now);
      Duration pause = Collections.min(List.of(MIN_PAUSE.plus(age), MAX_PAUSE));
      Answer best = old.answer() instanceof Answer.Samples ? old.answer() : answer;
      next = new Kept(best, old.from(), now.plus(pause));
    }
    kept.put(query, next);
    return next.answer();
  }

  private boolean isExpensive(Query query) {
    return !query.isTimed()
        && (kept.containsKey(query)
            || hasSteps(query)
            || RangeDurations.hasLongRange(query.text()));
  }

  private static boolean hasSteps(Query query) {
    return query.text().contains(":10m] offset ");
  }

  private static boolean isAboutThePast(Query query) {
    try {
      return hasSteps(query) && isConstant(PromqlParser.parse(query.text()), query.text());
    } catch (PromqlException unreadable) {
      return false;
    }
  }

  private static boolean isConstant(PromqlExpression part, String query) {
    if (part instanceof Shifted) {
      Matcher subquery = SUBQUERY.matcher(query.substring(part.start(), part.end()));
      return subquery.find() && isWholeSteps(subquery.group(1)) && isWholeSteps(subquery.group(2));
    }
    boolean isPure =
        part instanceof NumberLiteral
            || part instanceof Binary
            || part instanceof Parentheses
            || (part instanceof Call call
                && call.name().matches("(min|max|count|quantile)_over_time"));
    return isPure && part.operands().stream().allMatch(operand -> isConstant(operand, query));
  }

  private static boolean isWholeSteps(String text) {
    Optional<Duration> time = Durations.parse(text);
    return time.filter(one -> !one.isZero() && one.toMillis() % STEP.toMillis() == 0).isPresent();
  }
}
