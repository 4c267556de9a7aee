package dev.panopticon.rules.internal.draft.survey;

import dev.panopticon.core.internal.promql.LabelMatcher;
import dev.panopticon.core.internal.promql.ParsedQuery;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.rules.internal.draft.site.RefusalException;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Queries to a server about the series of one cluster. */
public final class ServerQueries {
  /** The reason why something is left out of a file that works without it. */
  public static final String UNANSWERED =
      "a query failed or took too long, so try init --force with a longer --deadline";

  private static final String NAMESPACE = "namespace";

  private final SampleSource source;
  private final Map<String, String> where;
  private final List<LabelMatcher> matchers;

  /**
   * Creates queries.
   *
   * @param where the labels of the cluster's series; empty if the server knows one cluster only
   */
  public ServerQueries(SampleSource source, Map<String, String> where) {
    this.source = source;
    this.where = new LinkedHashMap<>(where);
    this.matchers =
        where.entrySet().stream()
            .map(label -> new LabelMatcher(label.getKey(), List.of(label.getValue())))
            .toList();
  }

  /**
   * Returns the samples of a query.
   *
   * @throws RefusalException if the server does not answer
   */
  public List<Sample> ask(String query) throws RefusalException {
    return askAll(List.of(query)).getOrDefault(query, List.of());
  }

  /** Returns the samples of a query; nothing if the server refuses it or takes too long. */
  public Optional<List<Sample>> tryToAsk(String query) {
    return tryToAsk(List.of(query));
  }

  /** Returns the samples of all of some queries; nothing if one of them fails. */
  public Optional<List<Sample>> tryToAsk(List<String> queries) {
    try {
      return Optional.of(askAll(queries).values().stream().flatMap(List::stream).toList());
    } catch (RefusalException refused) {
      return Optional.empty();
    }
  }

  /** Returns the queries about the same cluster, without its limit to one namespace. */
  public ServerQueries inAllNamespaces() {
    Map<String, String> wider = new LinkedHashMap<>(where);
    wider.remove(NAMESPACE);
    return new ServerQueries(source, wider);
  }

  /** Returns the source, which does not add the labels of the cluster to queries. */
  public SampleSource source() {
    return source;
  }

  /**
   * Returns the samples of several queries.
   *
   * @throws RefusalException if one is not answered in full: what is missing would be left out of
   *     the rules
   */
  public Map<String, List<Sample>> askAll(Collection<String> queries) throws RefusalException {
    if (queries.isEmpty()) {
      return Map.of();
    }
    Map<String, Query> asked = new LinkedHashMap<>();
    queries.forEach(query -> asked.put(query, Query.of(ParsedQuery.addMatchers(matchers, query))));
    Snapshot snapshot = source.search(List.copyOf(asked.values()));
    Map<String, List<Sample>> answers = new LinkedHashMap<>();
    for (Map.Entry<String, Query> query : asked.entrySet()) {
      answers.put(query.getKey(), samples(snapshot.answer(query.getValue())));
    }
    return answers;
  }

  private static List<Sample> samples(Answer answer) throws RefusalException {
    if (answer instanceof Answer.Samples samples) {
      if (samples.isPartial()) {
        throw new RefusalException(
            "the server returned a partial response:  " + String.join("; ", samples.warnings()),
            false,
            "Try again when all its stores answer.");
      }
      return samples.samples();
    }
    Answer.Failed failed = (Answer.Failed) answer;
    if (failed.trouble() == Answer.Trouble.NO_DATA) {
      return List.of();
    }
    throw new RefusalException(
        failed.cause(), false, "Check the address, or use a longer --deadline.");
  }

  Map<String, String> where() {
    return where;
  }

  /** Returns the values that a label has in the samples of a query, sorted. */
  Set<String> values(String query, String label) throws RefusalException {
    return values(ask(query), label);
  }

  static Set<String> values(List<Sample> samples, String label) {
    return samples.stream()
        .map(sample -> sample.labels().value(label))
        .collect(Collectors.toCollection(TreeSet::new));
  }
}
