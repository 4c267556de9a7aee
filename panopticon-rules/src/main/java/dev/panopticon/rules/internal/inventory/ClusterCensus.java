package dev.panopticon.rules.internal.inventory;

import dev.panopticon.core.internal.promql.LabelMatcher;
import dev.panopticon.core.internal.promql.ParsedQuery;
import dev.panopticon.core.internal.promql.StoreLimits;
import dev.panopticon.core.internal.text.Names;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.rules.internal.promql.Answers;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The clusters of a store, beyond those that are known. The query rules the known ones out, so it
 * is cheap, and Thanos does not wait for their stores.
 *
 * @param values the further values of the label, sorted
 * @param failure why some may be missing, or an empty string
 */
public record ClusterCensus(List<String> values, String failure) {

  /** Asks for the clusters that have had a target within a period, which ended some time ago. */
  public static ClusterCensus take(
      String label,
      List<LabelMatcher> where,
      Collection<String> known,
      Duration within,
      Duration ago,
      SampleSource source) {
    Set<String> excluded = new TreeSet<>(known);
    excluded.add("");
    String others = new LabelMatcher(label, List.copyOf(excluded)).negated();
    String matcher =
        others.length() < StoreLimits.MAX_QUERY_BYTES / 3
            ? others
            : new LabelMatcher(label, List.of("")).negated();
    List<String> selectors =
        Stream.of(Job.UP, Job.TARGET_INFO)
            .map(metric -> ParsedQuery.addMatchers(where, metric + "{" + matcher + "}"))
            .toList();
    String offset = ago.isZero() ? "" : " offset " + ago.toSeconds() + "s";
    Answer answer =
        source.probe(
            Query.of(
                selectors.stream()
                    .map(one ->
                        "group by (%s) (last_over_time(%s[%dm]%s))"
                            .formatted(Names.label(label), one, within.toMinutes(), offset))
                    .collect(Collectors.joining(" or "))));
    if (Answers.lacksPast(answer)
        || (answer instanceof Answer.Failed failed
            && failed.trouble() == Answer.Trouble.REJECTED)) {
      answer = source.probe(Query.of(selectors.get(0))); // a source without a server has no past
    }
    return new ClusterCensus(
        Answers.samples(answer).stream()
            .map(one -> one.labels().value(label))
            .filter(one -> !excluded.contains(one))
            .distinct()
            .sorted()
            .toList(),
        Answers.failure(answer));
  }
}
