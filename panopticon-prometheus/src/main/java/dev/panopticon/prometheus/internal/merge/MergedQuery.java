package dev.panopticon.prometheus.internal.merge;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.panopticon.core.internal.lazy.Memoized;
import dev.panopticon.core.internal.promql.StoreLimits;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.SampleList;
import dev.panopticon.prometheus.internal.merge.QueryTemplate.Member;
import dev.panopticon.prometheus.internal.merge.Widening.Widened;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * One query that is sent in place of several, its members. A query that has no partner is the only
 * member of itself. Immutable.
 */
public final class MergedQuery {
  /** The most queries in one merge. It limits the size of a response, and the cost of a failure. */
  public static final int MAX_MEMBERS = 500;

  private final Query query;
  private final List<List<Integer>> variables;
  private final List<Member> members;
  private final List<Query> queries;

  /** The variables in which the members differ, by their index. */
  private final Map<Integer, Widened> keys;

  private final Supplier<Boolean> isJoinable = new Memoized<>(() -> JoinedQuery.accepts(query()));

  private MergedQuery(
      Query query,
      List<List<Integer>> variables,
      List<Member> members,
      Map<Integer, Widened> keys) {
    this.query = query;
    this.variables = variables;
    this.members = members;
    this.keys = keys;
    this.queries = members.stream().map(Member::query).toList();
  }

  /** Returns few queries whose members are the given queries, each exactly once. */
  public static List<MergedQuery> of(Set<Query> queries) {
    return new Merges().of(queries);
  }

  /** Merges the queries of one template. */
  static List<MergedQuery> of(QueryTemplate template, List<Member> members) {
    // Adjacent queries then share values, so fewer unwanted combinations are selected.
    List<Member> sorted = members.stream().sorted(MergedQuery::compare).toList();
    return inParts(template.variables(), sorted, (sorted.size() + MAX_MEMBERS - 1) / MAX_MEMBERS);
  }

  /** Returns a query that is sent as it is written. */
  public static MergedQuery alone(Query query) {
    return new MergedQuery(query, List.of(), List.of(new Member(query, List.of())), Map.of());
  }

  private static int compare(Member one, Member other) {
    int order = 0;
    for (int i = 0; i < one.values().size() && order == 0; i++) {
      order = one.values().get(i).compareTo(other.values().get(i));
    }
    return order;
  }

  private static List<MergedQuery> inParts(
      List<List<Integer>> variables, List<Member> members, int count) {
    List<MergedQuery> parts = new ArrayList<>();
    long size = members.size();
    for (int i = 0; i < count; i++) {
      List<Member> some = members.subList((int) (size * i / count), (int) (size * (i + 1) / count));
      merge(variables, some)
          .ifPresentOrElse(parts::add, () -> parts.addAll(inParts(variables, some, 2)));
    }
    return parts;
  }

  /** Widens one variable after the other. Each step is checked on the result of the last one. */
  private static Optional<MergedQuery> merge(List<List<Integer>> variables, List<Member> members) {
    Query first = members.get(0).query();
    if (members.size() == 1) {
      return Optional.of(alone(first));
    }
    String text = first.text();
    Map<Integer, Widened> keys = new LinkedHashMap<>();
    for (int i = 0; i < variables.size(); i++) {
      Set<String> values = new TreeSet<>();
      for (Member member : members) {
        values.add(member.values().get(i));
      }
      if (values.stream().map(one -> one.toLowerCase(Locale.ROOT)).distinct().count()
          < values.size()) {
        return Optional.empty(); // a server that ignores case would answer only one of them
      }
      if (values.size() > 1) {
        Optional<Widened> widened = widen(text, variables.get(i), values);
        if (widened.isEmpty() || (first.isTimed() && widened.get().isKeyAdded())) {
          return Optional.empty(); // a timed query must stay a plain selector
        }
        keys.put(i, widened.get());
        text = widened.get().text();
      }
    }
    try {
      return Optional.of(
          new MergedQuery(new Query(text, first.isTimed()), variables, members, keys));
    } catch (IllegalArgumentException tooLongForASelector) {
      return Optional.empty();
    }
  }

  private static Optional<Widened> widen(
      String text, List<Integer> indexes, Collection<String> values) {
    return QueryTemplate.parse(text)
        .flatMap(whole ->
            Widening.of(
                whole,
                ValueMatcher.in(whole.selectors()).stream()
                    .filter(matcher -> indexes.contains(matcher.index()))
                    .toList(),
                values))
        .filter(widened -> widened.text().getBytes(UTF_8).length <= StoreLimits.MAX_QUERY_BYTES);
  }

  /** Returns the query to send. */
  public Query query() {
    return query;
  }

  /** Returns the queries that it answers. */
  public List<Query> members() {
    return queries;
  }

  /** Returns whether it may be a part of a {@link JoinedQuery}. */
  public boolean isJoinable() {
    return isJoinable.get();
  }

  /** Returns whether it has several members. */
  public boolean isMerged() {
    return members.size() > 1;
  }

  /** Returns smaller queries with the same members. Call it only if this one is merged. */
  public List<MergedQuery> halves() {
    return inParts(variables, members, 2);
  }

  /**
   * Returns whether an answer has a label value that no member asked for, so that it cannot be
   * split. Azure Monitor, for example, ignores case in matchers and may answer in another case.
   */
  public boolean hasUnaskedValue(Answer answer) {
    if (answer instanceof Answer.Samples all && !all.samples().isEmpty()) {
      SampleList samples = SampleList.copyOf(all.samples());
      for (Map.Entry<Integer, Widened> key : keys.entrySet()) {
        String label = key.getValue().key();
        Set<String> asked =
            members.stream().map(one -> one.values().get(key.getKey())).collect(Collectors.toSet());
        if (!IntStream.range(0, samples.size())
            .allMatch(i -> asked.contains(samples.label(i, label)))) {
          return true;
        }
      }
    }
    return false;
  }

  /**
   * Returns the part of an answer that belongs to each member, in the order of the members. A
   * failure or a warning applies to all of them, and a hint to those that have samples.
   */
  public List<Answer> split(Answer answer) {
    if (!isMerged() || !(answer instanceof Answer.Samples all)) {
      return Collections.nCopies(members.size(), answer);
    }
    Answer empty = all.with(List.of()).withHints(List.of());
    if (all.samples().isEmpty()) {
      return Collections.nCopies(members.size(), empty);
    }
    List<String> added =
        keys.values().stream().filter(Widened::isKeyAdded).map(Widened::key).toList();
    Map<List<String>, List<Sample>> byValues = new HashMap<>();
    Labels previous = null;
    Labels original = Labels.none();
    List<Sample> own = new ArrayList<>();
    for (Sample sample : all.samples()) {
      Labels labels = sample.labels();
      // The samples of one series of a range query follow each other, and share their labels.
      if (previous == null || !labels.equals(previous)) {
        List<String> values = new ArrayList<>(keys.size());
        keys.values().forEach(key -> values.add(labels.value(key.key())));
        own = byValues.computeIfAbsent(values, key -> new ArrayList<>());
        original = labels.without(added);
        previous = labels;
      }
      own.add(
          added.isEmpty() ? sample : new Sample(original, sample.value(), sample.epochMillis()));
    }
    List<Answer> answers = new ArrayList<>();
    for (Member member : members) {
      List<String> values = new ArrayList<>(keys.size());
      keys.keySet().forEach(index -> values.add(member.values().get(index)));
      List<Sample> samples = byValues.get(values);
      answers.add(samples == null ? empty : all.with(samples));
    }
    return answers;
  }

  @Override
  public String toString() {
    return query.text();
  }
}
