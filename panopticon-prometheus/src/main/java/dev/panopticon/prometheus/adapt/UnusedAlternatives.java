package dev.panopticon.prometheus.adapt;

import dev.panopticon.core.lazy.WeakCache;
import dev.panopticon.core.promql.PromqlException;
import dev.panopticon.core.promql.PromqlExpression;
import dev.panopticon.core.promql.PromqlExpression.Binary;
import dev.panopticon.core.promql.PromqlExpression.Call;
import dev.panopticon.core.promql.PromqlExpression.Parentheses;
import dev.panopticon.core.promql.PromqlExpression.Range;
import dev.panopticon.core.promql.PromqlExpression.Selector;
import dev.panopticon.core.promql.PromqlParser;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.text.Durations;
import dev.panopticon.core.text.Names;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Leaves those alternatives out of {@code a or b} whose metric the server does not have. A probe in
 * the same round shows that it still has none, so no answer changes. Thread-safe.
 *
 * <p>The first probe is expensive, so this only pays off in a loop.
 */
final class UnusedAlternatives {
  /** Keeps the probe below the 16 kB that VictoriaMetrics accepts. */
  private static final int MAX_METRICS = 50;

  private static final Duration LOOK_BACK = Duration.ofMinutes(30);
  private static final String PROBE =
      "label_replace(count(last_over_time(%1$s[30m])), \"metric\", \"%1$s\", \"\", \"\")";

  /** Functions that return nothing if their first argument has no series. */
  private static final Set<String> KEEPING_EMPTY =
      Set.of("sum", "rate", "irate", "increase", "label_replace");

  private final Set<String> present = ConcurrentHashMap.newKeySet();
  private final WeakCache<Query, Variants> variants = new WeakCache<>();

  /**
   * The shortened forms of one query, which are the same in most rounds.
   *
   * @param metrics those that can be left out, in the order of the text
   */
  private record Variants(
      List<String> metrics, Map<List<String>, Optional<Query>> byAbsentMetrics) {
    static Variants of(Query query) {
      Set<String> metrics = new LinkedHashSet<>();
      Optional<String> unused = shorten(query.text(), metrics::add);
      return new Variants(List.copyOf(metrics), new ConcurrentHashMap<>());
    }
  }

  /** Returns a function that sends shorter queries. */
  Function<Set<Query>, Map<Query, Answer>> around(Function<Set<Query>, Map<Query, Answer>> send) {
    return queries -> ask(send, queries);
  }

  private Map<Query, Answer> ask(
      Function<Set<Query>, Map<Query, Answer>> send, Set<Query> queries) {
    Set<String> absent = new TreeSet<>();
    Map<Query, Optional<Query>> shortened = new LinkedHashMap<>();
    queries.forEach(query -> shortened.put(query, shorten(query, name -> assume(name, absent))));
    if (absent.isEmpty()) {
      return send.apply(queries);
    }
    Query probe =
        Query.of(absent.stream().map(PROBE::formatted).collect(Collectors.joining(" or ")));
    Set<Query> asked = new LinkedHashSet<>(List.of(probe));
    shortened.values().forEach(query -> query.ifPresent(asked::add));
    Map<Query, Answer> sent = send.apply(asked);
    Answer found = sent.getOrDefault(probe, Answer.failed("not asked"));
    Map<Query, Answer> answers = new LinkedHashMap<>();
    shortened.forEach((query, own) -> answers.put(query, own.map(sent::get).orElse(found)));
    if (found instanceof Answer.Samples all && !all.isPartial()) {
      if (all.samples().isEmpty()) {
        return answers;
      }
      all.samples().forEach(sample -> present.add(sample.labels().value("metric")));
    } else if (sent.values().stream().anyMatch(Answer.Samples.class::isInstance)) {
      present.addAll(absent); // the server cannot tell
    } else if (found instanceof Answer.Failed failed
        && failed.trouble() == Answer.Trouble.NO_ANSWER) {
      return answers;
    }
    Set<Query> again = new LinkedHashSet<>(queries);
    again.removeIf(query -> Optional.of(query).equals(shortened.get(query)));
    answers.putAll(send.apply(again));
    return answers;
  }

  /** Returns whether a metric is taken to be absent, and if so adds it to those to probe. */
  private boolean assume(String metric, Set<String> absent) {
    if (!present.contains(metric) && absent.size() < MAX_METRICS) {
      absent.add(metric);
    }
    return absent.contains(metric);
  }

  /** Returns a query without its absent metrics, or empty if it has no others. */
  private Optional<Query> shorten(Query query, Predicate<String> isAbsent) {
    Variants known = variants.get(query, Variants::of);
    List<String> absent = known.metrics().stream().filter(isAbsent).toList();
    return absent.isEmpty()
        ? Optional.of(query)
        : known
            .byAbsentMetrics()
            .computeIfAbsent(
                absent, names -> shorten(query.text(), names::contains).map(Query::of));
  }

  private static Optional<String> shorten(String query, Predicate<String> isAbsent) {
    try {
      return query.contains(" or ")
          ? shorten(PromqlParser.parse(query), query, isAbsent)
          : Optional.of(query);
    } catch (PromqlException unreadable) {
      return Optional.of(query);
    }
  }

  private static Optional<String> shorten(
      PromqlExpression part, String query, Predicate<String> isAbsent) {
    String text = query.substring(part.start(), part.end());
    if (part instanceof Range range && range.operand() instanceof Selector selector) {
      boolean isProbed =
          Durations.parse(query.substring(selector.end() + 1, range.end() - 1))
              .filter(length -> length.compareTo(LOOK_BACK) <= 0)
              .isPresent();
      return isProbed && selector.metric().filter(Names::isMetric).filter(isAbsent).isPresent()
          ? Optional.empty()
          : Optional.of(text);
    }
    if (part instanceof Binary either
        && either.operator().equals("or")
        && either.matching().isEmpty()) {
      Optional<String> left = shorten(either.left(), query, isAbsent);
      Optional<String> right = shorten(either.right(), query, isAbsent);
      return left.map(one -> one + right.map(other -> " or " + other).orElse("")).or(() -> right);
    }
    boolean keepsEmpty =
        part instanceof Parentheses
            || (part instanceof Call call && KEEPING_EMPTY.contains(call.name()));
    if (!keepsEmpty || part.operands().isEmpty()) {
      return Optional.of(text);
    }
    PromqlExpression inner = part.operands().get(0);
    return shorten(inner, query, isAbsent)
        .map(
            kept ->
                query.substring(part.start(), inner.start())
                    + kept
                    + query.substring(inner.end(), part.end()));
  }
}
