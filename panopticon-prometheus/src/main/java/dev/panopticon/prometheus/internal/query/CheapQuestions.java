package dev.panopticon.prometheus.internal.query;

import dev.panopticon.core.internal.promql.Excuse;
import dev.panopticon.core.internal.promql.ParsedQuery;
import dev.panopticon.core.internal.promql.PromqlExpression;
import dev.panopticon.core.internal.promql.PromqlExpression.Binary;
import dev.panopticon.core.internal.promql.PromqlExpression.Grouping;
import dev.panopticon.core.internal.promql.QueryFacts;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Sends a cheap part of an expensive query first, because a server evaluates all operands whatever
 * their results. The whole query follows only if its answer can differ from that of the part:
 *
 * <ul>
 *   <li>{@code expensive and on () cheap} is empty while {@code cheap} is.
 *   <li>{@code sum(rare) > 0 unless count(all)} is empty while its left side is.
 *   <li>{@code up unless (up == 0 and expensive)} equals {@code up} while no target is down.
 * </ul>
 *
 * <p>The whole query is sent until the server has answered it without a sign of trouble. So a
 * mistake in it still shows, and a single fetch needs no second round trip. Thread-safe.
 */
final class CheapQuestions {
  /** With fewer selectors, the expensive operand is not worth a second round trip. */
  private static final int MIN_SELECTORS = 4;

  private static final int MAX_REMEMBERED = 10_000;
  private static final List<Grouping> ON_NOTHING = List.of(new Grouping("on", List.of()));

  /** Hash codes are enough, because the answers are the same either way. */
  private final Set<Integer> calm = ConcurrentHashMap.newKeySet();

  /**
   * The cheap part of a query.
   *
   * @param isHarmless whether a sample of that part leaves its answer equal to that of the whole
   */
  private record Question(Query query, Predicate<Sample> isHarmless) {
    static final Question NONE = new Question(Query.of("1"), sample -> false);

    boolean isCalm(@Nullable Answer answer) {
      return answer instanceof Answer.Samples all
          && !all.isPartial()
          && all.warnings().isEmpty()
          && all.samples().stream().allMatch(isHarmless);
    }
  }

  /** Returns the answers that sending all these queries would give. */
  Map<Query, Answer> ask(Function<Set<Query>, Map<Query, Answer>> send, Set<Query> queries) {
    Map<Query, Question> questions = new LinkedHashMap<>();
    queries.forEach(query -> question(query).ifPresent(found -> questions.put(query, found)));
    Map<Query, Question> replaced = new LinkedHashMap<>(questions);
    replaced.keySet().removeIf(query -> !calm.contains(query.hashCode()));
    Map<Query, Answer> answers =
        replaced.isEmpty() ? send.apply(queries) : askInTwoSteps(send, queries, replaced);
    remember(questions, answers);
    return answers;
  }

  private static Map<Query, Answer> askInTwoSteps(
      Function<Set<Query>, Map<Query, Answer>> send,
      Set<Query> queries,
      Map<Query, Question> replaced) {
    Map<Query, Query> sent = new LinkedHashMap<>();
    for (Query query : queries) {
      Question question = replaced.get(query);
      sent.put(query, question == null ? query : question.query());
    }
    Set<Query> first = new LinkedHashSet<>(sent.values());
    Map<Query, Answer> given = send.apply(first);
    Map<Query, Answer> answers = new LinkedHashMap<>();
    sent.forEach((query, asked) -> answers.put(query, Objects.requireNonNull(given.get(asked))));
    given.forEach((query, answer) -> {
      if (!first.contains(query)) {
        answers.put(query, answer); // the scrape times of a timed query
      }
    });
    Set<Query> open = new LinkedHashSet<>();
    replaced.forEach((query, question) -> {
      if (!question.isCalm(answers.get(query))) {
        open.add(query);
      }
    });
    if (!open.isEmpty()) {
      answers.putAll(AnswerMaps.failLike(given, open).orElseGet(() -> send.apply(open)));
    }
    return answers;
  }

  private void remember(Map<Query, Question> questions, Map<Query, Answer> answers) {
    if (calm.size() >= MAX_REMEMBERED) {
      calm.clear();
    }
    questions.forEach((query, question) -> {
      if (question.isCalm(answers.get(query))) {
        calm.add(query.hashCode());
      } else {
        calm.remove(query.hashCode());
      }
    });
  }

  private static Optional<Question> question(Query query) {
    QueryFacts facts = QueryFacts.of(query.text());
    return query.isTimed() || facts.form() != QueryFacts.Form.COMPUTED
        ? Optional.empty()
        : Optional.of(facts.derived(Question.class, () -> find(facts)))
            .filter(one -> !one.equals(Question.NONE));
  }

  private static Question find(QueryFacts facts) {
    ParsedQuery query = facts.parsed().orElseThrow();
    if (!(query.root().bare() instanceof Binary whole)) {
      return Question.NONE;
    }
    Query left = Query.of(query.text(whole.left().bare()));
    if (whole.operator().equals("and")
        && whole.matching().equals(ON_NOTHING)
        && isExpensive(whole.left())) {
      return new Question(Query.of(query.text(whole.right().bare())), sample -> false);
    }
    if (facts.excuse().isPresent()
        && Excuse.needsDown(whole.right())
        && isExpensive(whole.right())) {
      return new Question(left, sample -> sample.value() != 0);
    }
    boolean isFilteredTotal = whole.left().isTotal() && QueryFacts.of(left.text()).isFilter();
    return whole.operator().equals("unless") && isFilteredTotal && whole.right().isTotal()
        ? new Question(left, sample -> false)
        : Question.NONE;
  }

  private static boolean isExpensive(PromqlExpression operand) {
    return operand.selectors().size() >= MIN_SELECTORS;
  }
}
