package dev.panopticon.core.evidence;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.Meaning;
import dev.panopticon.core.internal.promql.Matcher;
import dev.panopticon.core.internal.promql.PromqlExpression;
import dev.panopticon.core.internal.promql.QueryFacts;
import dev.panopticon.core.internal.text.Conventions;
import dev.panopticon.core.internal.text.Durations;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.Snapshot;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Reads from the client metrics of a service for which hosts its calls fail. */
public final class OutgoingCalls {
  /** The range over which calls are counted. */
  public static final Duration RANGE = Duration.ofMinutes(2);

  /** A host counts as failing from this share of failed calls. */
  private static final String MIN_SHARE = "0.05";

  private OutgoingCalls() {}

  /**
   * Returns the queries for a service with these checks; none if they do not show which targets are
   * its own.
   */
  public static Set<Query> queries(List<Check> checks) {
    Set<Query> queries = new LinkedHashSet<>();
    targets(checks)
        .ifPresent(own ->
            Conventions.CLIENT_COUNTERS.forEach(counter -> queries.add(query(counter, own))));
    return queries;
  }

  /**
   * Returns the hosts in the answers to those queries; empty if an answer is missing or incomplete.
   */
  public static Optional<Set<String>> failingHosts(Set<Query> queries, Snapshot snapshot) {
    Set<String> hosts = new HashSet<>();
    for (Query query : queries) {
      if (!(snapshot.answer(query) instanceof Answer.Samples found) || found.isPartial()) {
        return Optional.empty();
      }
      for (Sample sample : found.samples()) {
        Conventions.CLIENT_COUNTERS.forEach(
            counter -> hosts.add(sample.labels().value(counter.hostLabel())));
      }
    }
    hosts.removeAll(Set.of("", "none")); // Micrometer's value for a call without a host
    return Optional.of(hosts);
  }

  private static Query query(Conventions.ClientCounter counter, String targets) {
    return Query.of(
        "sum by (%1$s) (rate(%2$s{%3$s,%4$s}[%5$s])) > %6$s * sum by (%1$s) (rate(%2$s{%3$s}[%5$s]))"
            .formatted(
                counter.hostLabel(),
                counter.metric(),
                targets,
                counter.failed(),
                Durations.print(RANGE),
                MIN_SHARE));
  }

  /** Returns the matchers of its scrapes or, if it pushes its metrics, those of its requests. */
  private static Optional<String> targets(List<Check> checks) {
    return Stream.concat(
            checks.stream().filter(Check::isUp),
            checks.stream().filter(one -> one.meaning() == Meaning.REQUESTS))
        .flatMap(
            check -> QueryFacts.of(check.queries().get(0).text()).selectors().stream().limit(1))
        .map(PromqlExpression.Selector::labelMatchers)
        .filter(matchers -> !matchers.stream().allMatch(Matcher::isNegated))
        .map(Matcher::join)
        .findFirst();
  }
}
