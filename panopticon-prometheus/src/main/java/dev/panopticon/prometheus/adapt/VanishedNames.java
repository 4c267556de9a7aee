package dev.panopticon.prometheus.adapt;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.panopticon.core.promql.LabelMatcher;
import dev.panopticon.core.promql.MatcherInserter;
import dev.panopticon.core.promql.PromqlException;
import dev.panopticon.core.promql.PromqlExpression;
import dev.panopticon.core.promql.PromqlExpression.Binary;
import dev.panopticon.core.promql.PromqlExpression.Call;
import dev.panopticon.core.promql.PromqlExpression.Range;
import dev.panopticon.core.promql.PromqlExpression.Selector;
import dev.panopticon.core.promql.PromqlParser;
import dev.panopticon.core.promql.RangeDurations;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.prometheus.merge.MergedQuery;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Answers {@code group by (job) (last_over_time(x[1d]))}, with which discovery lists names, without
 * reading a day of every series. It lists the current names first, and then searches the past only
 * for others. The label values API would be cheaper still, but it can return names that are days
 * older than the period.
 */
final class VanishedNames implements Function<Set<Query>, Map<Query, Answer>> {
  private static final Pattern LISTING = Pattern.compile("(?s)group by \\((\\w+)\\) \\((.*)\\)");
  private static final Pattern COPY =
      Pattern.compile(",\\s*\"(\\w+)\",\\s*\"\\$1\",\\s*\"(\\w+)\",\\s*\"\\(\\.\\+\\)\"\\)");

  private final Function<Set<Query>, Map<Query, Answer>> send;

  private final ListedNames listed;

  /** Wraps a function that sends queries to one server, all for the same time. */
  VanishedNames(Function<Set<Query>, Map<Query, Answer>> send, ListedNames listed) {
    this.listed = listed;
    this.send = send;
  }

  /** Writes what replaces one {@code last_over_time}, given the label that has its names. */
  private interface Reading {
    String of(String call, String selector, String label);
  }

  @Override
  public Map<Query, Answer> apply(Set<Query> queries) {
    Map<Query, Query> current = new LinkedHashMap<>();
    for (Query query : queries) {
      rewrite(query, (call, selector, label) -> selector).ifPresent(now -> current.put(query, now));
    }
    if (current.isEmpty()) {
      return send.apply(queries);
    }
    Map<Query, Answer> known = new LinkedHashMap<>();
    current.forEach((query, now) -> listed.recent(now).ifPresent(names -> known.put(query, names)));
    current.keySet().removeAll(known.keySet());
    known.putAll(Replacements.ask(send, current));
    Set<Query> asked = new LinkedHashSet<>(queries);
    asked.removeAll(known.keySet());
    Map<Query, Query> searches = new LinkedHashMap<>();
    known.forEach(
        (query, answer) -> {
          if (answer instanceof Answer.Samples found) {
            searches.put(query, excluding(query, names(found)));
          }
        });
    asked.addAll(searches.values());
    Map<Query, Answer> answers = new LinkedHashMap<>(send.apply(asked));
    searches.forEach(
        (query, search) ->
            known.merge(
                query,
                answers.getOrDefault(search, Answer.failed("not asked")),
                VanishedNames::union));
    answers.putAll(known);
    return answers;
  }

  private static List<String> names(Answer.Samples found) {
    return found.samples().stream()
        .flatMap(sample -> sample.labels().asMap().values().stream())
        .sorted()
        .toList();
  }

  /** Excludes as many names as fit into a query. The others only cost time. */
  private static Query excluding(Query query, List<String> names) {
    if (names.isEmpty()) {
      return query;
    }
    Reading others =
        (call, selector, label) ->
            MatcherInserter.insert(new LabelMatcher(label, names).negated(), call);
    return rewrite(query, others)
        .filter(search -> search.text().getBytes(UTF_8).length <= MergedQuery.MAX_BYTES)
        .orElseGet(() -> excluding(query, names.subList(0, names.size() * 3 / 4)));
  }

  private static Answer union(Answer current, Answer past) {
    if (!(current instanceof Answer.Samples now && past instanceof Answer.Samples before)) {
      return past;
    }
    Map<Labels, Sample> samples = new LinkedHashMap<>();
    Stream.concat(now.samples().stream(), before.samples().stream())
        .forEach(sample -> samples.putIfAbsent(sample.labels(), sample));
    return before.with(List.copyOf(samples.values()));
  }

  private static Optional<Query> rewrite(Query query, Reading reading) {
    Matcher listing = LISTING.matcher(query.text());
    if (!listing.matches()) {
      return Optional.empty();
    }
    String label = listing.group(1);
    String series = listing.group(2);
    try {
      return rewrite(series, PromqlParser.parse(series), label, reading)
          .map(inner -> Query.of("group by (%s) (%s)".formatted(label, inner)));
    } catch (PromqlException unreadable) {
      return Optional.empty();
    }
  }

  private static Optional<String> rewrite(
      String query, PromqlExpression part, String label, Reading reading) {
    if (part instanceof Binary or && or.operator().equals("or") && or.matching().isEmpty()) {
      Optional<String> right = rewrite(query, or.right(), label, reading);
      return rewrite(query, or.left(), label, reading)
          .flatMap(left -> right.map(other -> left + " or " + other));
    }
    if (!(part instanceof Call call) || call.operands().isEmpty()) {
      return Optional.empty();
    }
    PromqlExpression inner = call.operands().get(0);
    Matcher copy = COPY.matcher(query.substring(inner.end(), call.end()));
    if (call.name().equals("label_replace") && copy.matches() && copy.group(1).equals(label)) {
      return rewrite(query, inner, copy.group(2), reading)
          .map(series -> "label_replace(" + series + copy.group());
    }
    String text = query.substring(call.start(), call.end());
    return call.name().equals("last_over_time")
            && RangeDurations.hasLongRange(text)
            && inner instanceof Range range
            && !range.isSubquery()
            && range.operand() instanceof Selector selector
        ? Optional.of(reading.of(text, query.substring(selector.start(), selector.end()), label))
        : Optional.empty();
  }
}
