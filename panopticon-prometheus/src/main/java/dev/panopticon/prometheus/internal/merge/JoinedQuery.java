package dev.panopticon.prometheus.internal.merge;

import dev.panopticon.core.internal.promql.QueryFacts;
import dev.panopticon.core.internal.promql.StoreLimits;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Unrelated small queries that are sent as one. Each part gets its number as a label, so {@code or}
 * keeps all its series.
 */
public record JoinedQuery(List<MergedQuery> parts) {
  private static final String LABEL = "panopticon_part";

  /** A server evaluates the parts one after the other, so there are only a few. */
  private static final int MAX_PARTS = 12;

  /** Leaves room for what is written around each part. */
  private static final int MAX_PART_BYTES = StoreLimits.MAX_QUERY_BYTES / MAX_PARTS - 100;

  private static final Duration MAX_RANGE = Duration.ofMinutes(15);

  /** Copies the parts. */
  public JoinedQuery {
    parts = List.copyOf(parts);
  }

  /** Divides {@linkplain MergedQuery#isJoinable joinable} queries into groups of similar size. */
  public static List<JoinedQuery> of(List<MergedQuery> parts) {
    int count = (parts.size() + MAX_PARTS - 1) / MAX_PARTS;
    long size = parts.size();
    return IntStream.range(0, count)
        .mapToObj(i ->
            new JoinedQuery(
                parts.subList((int) (size * i / count), (int) (size * (i + 1) / count))))
        .toList();
  }

  /** A comment would hide the rest of the text, and a selector without a name is expensive. */
  static boolean accepts(Query query) {
    String text = query.text();
    return !query.isTimed()
        && text.getBytes(StandardCharsets.UTF_8).length <= MAX_PART_BYTES
        && !text.contains("#")
        && !text.contains(LABEL)
        && QueryFacts.of(text).longest().compareTo(MAX_RANGE) <= 0
        && QueryTemplate.parse(text)
            .filter(whole -> whole.root().isVector())
            .filter(whole -> whole.selectors().stream().allMatch(one -> one.name().isPresent()))
            .isPresent();
  }

  /** Returns the query to send. */
  public Query query() {
    return Query.of(text(0, parts.size()));
  }

  /** In a balanced tree, the server passes each series through fewer operators than in a chain. */
  private String text(int from, int to) {
    int middle = (from + to) / 2;
    return to - from == 1
        ? "label_replace(%s, \"%s\", \"%s\", \"\", \"\")"
            .formatted(parts.get(from).query().text(), LABEL, from)
        : "(" + text(from, middle) + " or " + text(middle, to) + ")";
  }

  /** Returns the samples of each part, or nothing if a sample belongs to none of them. */
  public Optional<List<Answer>> split(Answer.Samples all) {
    Map<String, List<Sample>> byPart = new LinkedHashMap<>();
    for (int i = 0; i < parts.size(); i++) {
      byPart.put(Integer.toString(i), new ArrayList<>());
    }
    for (Sample sample : all.samples()) {
      List<Sample> own = byPart.get(sample.labels().value(LABEL));
      if (own == null) {
        return Optional.empty();
      }
      own.add(new Sample(sample.labels().with(LABEL, ""), sample.value(), sample.epochMillis()));
    }
    return Optional.of(byPart.values().stream().map(Answer::of).toList());
  }
}
