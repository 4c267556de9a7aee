package dev.panopticon.prometheus.adapt;

import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * Sends a count over half an hour only once a minute after it has failed twice in a row. Such
 * counts are the most expensive queries about the present. Thread-safe.
 */
final class PausedWindows {
  private static final Duration PAUSE = Duration.ofMinutes(1);
  private static final Duration MEMORY = Duration.ofMinutes(5);

  private final Map<Query, Failure> failures = new ConcurrentHashMap<>();

  private record Failure(Answer answer, Instant due) {}

  Map<Query, Answer> ask(
      Function<Set<Query>, Map<Query, Answer>> send, Set<Query> queries, Instant now) {
    failures.values().removeIf(old -> Duration.between(old.due(), now).abs().compareTo(MEMORY) > 0);
    Map<Query, Answer> answers = new LinkedHashMap<>();
    Set<Query> due = new LinkedHashSet<>(queries);
    failures.forEach(
        (query, old) -> {
          if (now.isBefore(old.due()) && due.remove(query)) {
            answers.put(query, old.answer());
          }
        });
    answers.putAll(send.apply(due));
    boolean isServerDown =
        answers.values().stream().allMatch(Answer.Failed.class::isInstance)
            && !due.stream().allMatch(PausedWindows::isLongCount);
    for (Query query : due) {
      if (answers.get(query) instanceof Answer.Failed failed
          && !isServerDown
          && isLongCount(query)) {
        failures.put(
            query, new Failure(failed, failures.containsKey(query) ? now.plus(PAUSE) : now));
      } else {
        failures.remove(query);
      }
    }
    return answers;
  }

  private static boolean isLongCount(Query query) {
    return query.text().contains("increase(") && query.text().contains("[30m]");
  }
}
