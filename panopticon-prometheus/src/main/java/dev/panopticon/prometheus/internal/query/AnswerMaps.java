package dev.panopticon.prometheus.internal.query;

import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Builds the answers to several queries at once. */
public final class AnswerMaps {
  private AnswerMaps() {}

  /** Returns an answer for each query, in the order of the queries. */
  public static Map<Query, Answer> of(Collection<Query> queries, Function<Query, Answer> answer) {
    Map<Query, Answer> answers = new LinkedHashMap<>();
    queries.forEach(query -> answers.put(query, answer.apply(query)));
    return answers;
  }

  /** Returns the same failure for further queries, if the server gave none of some answers. */
  public static Optional<Map<Query, Answer>> failLike(
      Map<Query, Answer> answers, Set<Query> further) {
    if (answers.isEmpty() || !answers.values().stream().allMatch(FailoverFetch::isMissing)) {
      return Optional.empty();
    }
    Answer failure = answers.values().iterator().next();
    return Optional.of(of(further, query -> failure));
  }

  /** Sends the values of a map, and returns their answers by the keys. */
  public static <K> Map<K, Answer> ask(
      Function<Set<Query>, Map<Query, Answer>> send, Map<K, Query> replacements) {
    Map<K, Answer> answers = new LinkedHashMap<>();
    if (!replacements.isEmpty()) {
      Map<Query, Answer> sent = send.apply(new LinkedHashSet<>(replacements.values()));
      replacements.forEach(
          (key, query) -> answers.put(key, sent.getOrDefault(query, Answer.failed("not asked"))));
    }
    return answers;
  }
}
