package dev.panopticon.rules.live;

import dev.panopticon.core.promql.LabelMatcher;
import dev.panopticon.core.promql.MatcherInserter;
import dev.panopticon.core.promql.PromqlExpression.Selector;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.text.Text;
import dev.panopticon.rules.internal.loader.LoadedCluster.WrittenQuery;
import dev.panopticon.rules.internal.loader.QueryLocation;
import dev.panopticon.rules.internal.probe.NearMisses;
import dev.panopticon.rules.internal.probe.NoData;
import dev.panopticon.rules.internal.probe.NoData.Reason;
import dev.panopticon.rules.internal.probe.NoData.Search;
import dev.panopticon.rules.internal.probe.Selectors;
import dev.panopticon.rules.internal.promql.Queries;
import dev.panopticon.rules.internal.suppress.Findings;
import dev.panopticon.rules.problem.Code;
import dev.panopticon.rules.problem.Notes;
import dev.panopticon.rules.problem.Suggestion;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reports queries without samples, and suggests metrics with a similar name or other values of the
 * labels.
 */
final class MissingSamples {
  private final NoData noData;
  private final List<MissingQuery> missing = new ArrayList<>();
  private final List<MissingQuery> rare = new ArrayList<>();
  private final List<MissingQuery> dead = new ArrayList<>();

  /** The queries that {@code where} limits, by their text with its matchers. */
  private final Map<String, WrittenQuery> written;

  /**
   * An input of a check, none of whose alternative queries has a sample.
   *
   * @param selector the selector that the hints are about
   * @param lack the words that say what has no sample
   */
  private record MissingQuery(
      List<QueryLocation> alternatives, Findings findings, String selector, String lack) {
    static MissingQuery of(List<QueryLocation> alternatives, Findings findings, String when) {
      int count = alternatives.size();
      String which = count == 1 ? "this query" : "any of these %d queries".formatted(count);
      return new MissingQuery(
          alternatives, findings, alternatives.get(0).query().text(), which + when);
    }

    /** Returns the selector as if it were the whole query. */
    QueryLocation subject() {
      return new QueryLocation(
          Query.of(selector), first().input(), first().isFirst(), first().place());
    }

    Search search() {
      return Search.everywhere(subject().metric(), subject().wanted().keySet());
    }

    QueryLocation first() {
      return alternatives.get(0);
    }
  }

  MissingSamples(SampleSource source, Map<String, WrittenQuery> written) {
    this.noData = NoData.known(source);
    this.written = written;
  }

  /** Adds an input of a check, none of whose alternative queries has a sample. */
  void add(List<QueryLocation> alternatives, Findings findings) {
    missing.add(MissingQuery.of(alternatives, findings, ""));
  }

  /** Adds an input that has samples only in trouble. It is missing if it had none for a day. */
  void addRare(List<QueryLocation> alternatives, Findings findings) {
    rare.add(MissingQuery.of(alternatives, findings, ", and had none within a day"));
  }

  /** Adds a selector that can match nothing, in a query that something else answers for. */
  void addDead(QueryLocation location, String selector, Findings findings) {
    String lack = "'%s', and had none within a day, so the check cannot measure it";
    dead.add(
        new MissingQuery(
            List.of(location), findings, selector, lack.formatted(Text.visible(selector))));
  }

  /** Narrows each query that is more than a selector to its first selector without samples. */
  private void findEmptySelectors() {
    Set<String> unseen = noData.unseen(missing.stream().flatMap(one -> inner(one).stream()), "5m");
    missing.replaceAll(
        one ->
            inner(one).stream()
                .filter(unseen::contains)
                .findFirst()
                .map(
                    selector ->
                        new MissingQuery(one.alternatives(), one.findings(), selector, one.lack()))
                .orElse(one));
  }

  private static List<String> inner(MissingQuery one) {
    return one.subject().metric().isEmpty() ? Selectors.in(one.selector()) : List.of();
  }

  /** Finds the rare metrics that had no sample within a day. Recorded samples cannot tell it. */
  private void addUnseen() {
    Set<String> unseen = noData.unseen(rare.stream().flatMap(this::metrics), "1d");
    rare.stream().filter(one -> metrics(one).allMatch(unseen::contains)).forEach(missing::add);
  }

  private Stream<String> metrics(MissingQuery one) {
    return one.alternatives().stream().map(this::series);
  }

  /** Returns the first metric of a query, limited by {@code where} alone. */
  private String series(QueryLocation location) {
    String query = location.query().text();
    List<Selector> selectors = Queries.selectors(query);
    return selectors.isEmpty() ? query : series(selectors.get(0), query);
  }

  private String series(Selector selector, String query) {
    WrittenQuery known = written.get(query);
    if (selector.metric().isEmpty()) {
      return query.substring(selector.start(), selector.end());
    }
    String metric = selector.metric().get();
    return known == null ? metric : MatcherInserter.insert(known.where(), metric);
  }

  void report() {
    addUnseen();
    dead.removeIf(
        one -> missing.stream().anyMatch(other -> other.findings().equals(one.findings())));
    findEmptySelectors();
    missing.addAll(dead);
    Map<Search, Reason> reasons =
        noData.reasons(missing.stream().map(MissingQuery::search).toList());
    for (MissingQuery one : missing) {
      QueryLocation first = one.subject();
      Reason reason = Objects.requireNonNull(reasons.get(one.search()));
      List<String> known = NearMisses.values(Labels.NAME, reason.otherMetrics());
      List<Labels> other = reason.series();
      if (other.isEmpty() && !known.contains(first.metric())) {
        report(
            one,
            Suggestion.nearestOf(first.metric(), known),
            Suggestion.notes(first.place(), first.metric(), known));
      } else {
        report(
            one,
            new OtherLabels(other).instead(first) + unlabelled(one.first(), other),
            Notes.none());
      }
    }
  }

  /**
   * Returns advice for the case that {@code where} requires a label that the metric does not have.
   */
  private String unlabelled(QueryLocation location, List<Labels> series) {
    WrittenQuery known = written.get(location.query().text());
    List<LabelMatcher> where = known == null || series.isEmpty() ? List.of() : known.where();
    String labels =
        where.stream()
            .map(LabelMatcher::label)
            .filter(label -> NearMisses.values(label, series).isEmpty())
            .map(label -> label + ": \"\"")
            .collect(Collectors.joining(", "));
    return labels.isEmpty() ? "" : "; write `where: { %s }` in this check".formatted(labels);
  }

  private void report(MissingQuery one, String what, Notes notes) {
    one.findings()
        .add(
            Code.NO_SAMPLES,
            one.first().place(),
            "the source has no sample for " + one.lack() + what,
            notes);
  }
}
