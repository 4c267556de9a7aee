package dev.panopticon.prometheus.adapt;

import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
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
 * Keeps the names that discovery has just listed. The same round counts them, and searches the past
 * for others, and each of these would read all of their series again. Thread-safe.
 */
final class ListedNames {
  private static final Duration MAX_AGE = Duration.ofSeconds(10);
  private static final String LISTING = "group by (";

  /** The query of the check that a family has for its discovery. */
  private static final Pattern COUNT =
      Pattern.compile(
          "(?s)label_replace\\(count\\((group by .*)\\), \"(\\w+)\", \"([\\w.-]+)\", \"\", \"\"\\)");

  private final Map<String, Listed> listed = new ConcurrentHashMap<>();

  private record Listed(Answer.Samples names, Instant at) {}

  /** Returns the answer that a listing got a moment ago. */
  Optional<Answer> recent(Query listing) {
    return Optional.ofNullable(listed.get(listing.text())).map(Listed::names);
  }

  /**
   * Returns a function that notes each listing, and answers the next count of it without the
   * server.
   */
  Function<Set<Query>, Map<Query, Answer>> around(
      Function<Set<Query>, Map<Query, Answer>> send, Instant now) {
    listed.values().removeIf(old -> Duration.between(old.at(), now).abs().compareTo(MAX_AGE) > 0);
    return queries -> {
      Map<Query, Answer> counts = new HashMap<>();
      queries.forEach(query -> count(query, now).ifPresent(count -> counts.put(query, count)));
      Set<Query> others = new LinkedHashSet<>(queries);
      others.removeAll(counts.keySet());
      Map<Query, Answer> answers = new LinkedHashMap<>(send.apply(others));
      answers.forEach((query, answer) -> note(query, answer, now));
      answers.putAll(Replacements.failLike(answers, counts.keySet()).orElse(counts));
      return answers;
    };
  }

  private void note(Query query, Answer answer, Instant now) {
    if (query.text().startsWith(LISTING)
        && answer instanceof Answer.Samples names
        && !names.samples().isEmpty()) {
      listed.put(query.text(), new Listed(names, now));
    } else {
      listed.remove(query.text());
    }
  }

  private Optional<Answer> count(Query query, Instant now) {
    Matcher count = COUNT.matcher(query.text());
    Listed known = count.matches() ? listed.remove(count.group(1)) : null;
    if (known == null) {
      return Optional.empty();
    }
    Labels labels = Labels.none().with(count.group(2), count.group(3));
    Sample size = new Sample(labels, known.names().samples().size(), now.toEpochMilli());
    return Optional.of(known.names().with(List.of(size)));
  }
}
