package dev.panopticon.prometheus.adapt;

import dev.panopticon.core.promql.LowTrafficQuery;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Sends the expensive part of a {@link LowTrafficQuery} only while some traffic is low. */
public final class LowTrafficAnswers implements Function<Set<Query>, Map<Query, Answer>> {
  private final Function<Set<Query>, Map<Query, Answer>> send;

  /** Wraps a function that sends queries to one server, all for the same time. */
  public LowTrafficAnswers(Function<Set<Query>, Map<Query, Answer>> send) {
    this.send = send;
  }

  @Override
  public Map<Query, Answer> apply(Set<Query> queries) {
    Map<Query, LowTrafficQuery> deferred = new LinkedHashMap<>();
    for (Query query : queries) {
      // The check that has such a query also asks for the parts of its condition.
      LowTrafficQuery.parse(query.text())
          .filter(
              parts ->
                  queries.contains(Query.of(parts.count()))
                      && queries.contains(Query.of(parts.usual())))
          .ifPresent(parts -> deferred.put(query, parts));
    }
    Set<Query> first = new LinkedHashSet<>(queries);
    first.removeAll(deferred.keySet());
    Map<Query, Answer> answers = new LinkedHashMap<>(send.apply(first));
    Map<Query, Set<Labels>> low = new HashMap<>();
    Map<Query, Query> needed = new LinkedHashMap<>();
    deferred.forEach(
        (query, parts) -> {
          Answer count = Objects.requireNonNull(answers.get(Query.of(parts.count())));
          answers.put(query, count instanceof Answer.Failed ? count : Answer.of());
          if (count instanceof Answer.Samples now
              && answers.get(Query.of(parts.usual())) instanceof Answer.Samples usual) {
            Set<Labels> voters = lowVoters(now, parts.factor(), usual);
            if (!voters.isEmpty()) {
              low.put(query, voters);
              needed.put(query, Query.of(parts.expensive()));
            }
          }
        });
    Replacements.ask(send, needed)
        .forEach(
            (query, answer) -> answers.put(query, only(low.getOrDefault(query, Set.of()), answer)));
    return answers;
  }

  private static Set<Labels> lowVoters(Answer.Samples counts, double factor, Answer.Samples usual) {
    Set<String> names = new HashSet<>();
    usual.samples().forEach(one -> names.addAll(one.labels().asMap().keySet()));
    Map<Labels, Double> sums = new HashMap<>();
    counts.samples().forEach(one -> sums.merge(one.labels().only(names), one.value(), Double::sum));
    return usual.samples().stream()
        .filter(one -> sums.getOrDefault(one.labels(), Double.NaN) < factor * one.value())
        .map(Sample::labels)
        .collect(Collectors.toSet());
  }

  private static Answer only(Set<Labels> voters, Answer answer) {
    return answer instanceof Answer.Samples all
        ? new Answer.Samples(
            all.samples().stream().filter(one -> voters.contains(one.labels())).toList(),
            all.warnings(),
            all.missing())
        : answer;
  }
}
