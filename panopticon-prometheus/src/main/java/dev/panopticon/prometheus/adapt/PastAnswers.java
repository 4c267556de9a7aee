package dev.panopticon.prometheus.adapt;

import dev.panopticon.core.promql.PromqlException;
import dev.panopticon.core.promql.PromqlExpression;
import dev.panopticon.core.promql.PromqlExpression.Binary;
import dev.panopticon.core.promql.PromqlExpression.Call;
import dev.panopticon.core.promql.PromqlExpression.NumberLiteral;
import dev.panopticon.core.promql.PromqlExpression.Parentheses;
import dev.panopticon.core.promql.PromqlExpression.Shifted;
import dev.panopticon.core.promql.PromqlParser;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.text.Durations;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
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
 */
public final class PastAnswers {
  private static final Duration STEP = Duration.ofMinutes(10);
  private static final Pattern SUBQUERY = Pattern.compile("\\[(\\w+):(?:10m|1h)] offset (\\w+)$");

  private final Map<Query, Kept> kept = new ConcurrentHashMap<>();

  private record Kept(long step, Answer answer) {}

  /** Returns a function that only sends the queries whose answer is not known at this time. */
  public Function<Set<Query>, Map<Query, Answer>> around(
      Function<Set<Query>, Map<Query, Answer>> send, Instant now) {
    long step = now.getEpochSecond() / STEP.toSeconds();
    kept.values().removeIf(old -> old.step() != step);
    return queries -> ask(send, queries, step);
  }

  private Map<Query, Answer> ask(
      Function<Set<Query>, Map<Query, Answer>> send, Set<Query> queries, long step) {
    Map<Query, Answer> known = new LinkedHashMap<>();
    Set<Query> others = new LinkedHashSet<>();
    for (Query query : queries) {
      Kept old = kept.get(query);
      if (old == null) {
        others.add(query);
      } else {
        known.put(query, old.answer());
      }
    }
    Map<Query, Answer> answers =
        new LinkedHashMap<>(others.isEmpty() ? Map.of() : send.apply(others));
    answers.forEach(
        (query, answer) -> {
          if (answer instanceof Answer.Samples all && !all.isPartial() && isAboutThePast(query)) {
            kept.put(query, new Kept(step, answer));
          }
        });
    // A server that answers nothing must not seem to answer in part.
    if (!answers.isEmpty() && answers.values().stream().allMatch(Answer.Failed.class::isInstance)) {
      Answer failure = answers.values().iterator().next();
      known.replaceAll((query, answer) -> failure);
    }
    answers.putAll(known);
    return answers;
  }

  private static boolean isAboutThePast(Query query) {
    try {
      return query.text().contains(":10m] offset ")
          && isConstant(PromqlParser.parse(query.text()), query.text());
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
            || (part instanceof Call call && call.name().matches("(min|max|count)_over_time"));
    return isPure && part.operands().stream().allMatch(operand -> isConstant(operand, query));
  }

  private static boolean isWholeSteps(String text) {
    Optional<Duration> time = Durations.parse(text);
    return time.filter(one -> !one.isZero() && one.toMillis() % STEP.toMillis() == 0).isPresent();
  }
}
