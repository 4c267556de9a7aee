package dev.panopticon.prometheus.adapt;

import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.prometheus.query.FailoverFetch;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Answers queries with the results of others. */
final class Replacements {
  private Replacements() {}

  /** Returns the same failure for further queries, if the server gave none of some answers. */
  static Optional<Map<Query, Answer>> failLike(Map<Query, Answer> answers, Set<Query> further) {
    if (answers.isEmpty() || !answers.values().stream().allMatch(FailoverFetch::isMissing)) {
      return Optional.empty();
    }
    Answer failure = answers.values().iterator().next();
    Map<Query, Answer> failures = new LinkedHashMap<>();
    further.forEach(query -> failures.put(query, failure));
    return Optional.of(failures);
  }

  /** Sends the values of a map, and returns their answers by the keys. */
  static <K> Map<K, Answer> ask(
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
