package dev.panopticon.rules.live;

import dev.panopticon.core.internal.promql.Matcher;
import dev.panopticon.core.internal.promql.PromqlExpression.Selector;
import dev.panopticon.core.internal.text.Names;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.rules.internal.probe.NoData;
import dev.panopticon.rules.internal.promql.Answers;
import dev.panopticon.rules.internal.promql.Queries;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Asks a source for the series that resemble a selector, and keeps the answers. */
final class SeriesSearches {
  /** A search for the values that some series have for some labels. */
  record Search(List<String> labels, String series) {}

  private static final Search NO_SEARCH = new Search(List.of(), "");

  private final SampleSource source;
  private final boolean isFull;
  private final Map<Search, Answer> found = new HashMap<>();

  SeriesSearches(SampleSource source, boolean isFull) {
    this.source = source;
    this.isFull = isFull;
  }

  /**
   * Returns the search for the labels of a suspect's metric. A hint may come from any job. Evidence
   * must come from the past of the component's own jobs.
   */
  Search ofMetric(Suspect one) {
    if (one.lack().isProven()) {
      List<String> labels = List.copyOf(one.alone().wanted().keySet());
      return labels.isEmpty()
          ? NO_SEARCH
          : new Search(labels, Names.selector(one.alone().metric()));
    }
    Selector selector = one.parsed().orElseThrow();
    List<String> scope = new ArrayList<>(selector.normalizedMatchers());
    scope.retainAll(one.of().jobs().stream().flatMap(List::stream).toList());
    return new Search(
        selector.matchers().stream().map(Matcher::label).distinct().toList(),
        // In an outage, a failing check had series within a day.
        recent(selector, scope, one.of().isHealthy() ? "1h" : "1d"));
  }

  static String recent(Selector selector, List<String> scope, String period) {
    String metric = selector.metric().orElseThrow();
    List<String> metrics = metric.equals("up") ? NoData.PRESENCE : List.of(metric);
    return metrics.stream()
        .map(name -> "last_over_time(%s{%s}[%s])".formatted(name, String.join(",", scope), period))
        .collect(Collectors.joining(" or "));
  }

  /** Returns the search for the metrics that a suspect may mean. */
  Search ofOtherMetrics(Suspect one) {
    String metric = one.alone().metric();
    if (!Names.isMetric(metric)) {
      return NO_SEARCH;
    }
    List<List<String>> jobs = one.of().jobs();
    String matchers = jobs.size() == 1 ? String.join(",", jobs.get(0)) : "";
    if (isFull && one.lack().isProven() && metric.indexOf('_') > 0) {
      // The same first or last word, which is too expensive to ask for each status.
      matchers = metric.replaceFirst("([^_]*_)(.*_)?(.*)", "__name__=~\"$1.*|.*_$3\"");
    } else if (matchers.isEmpty()) {
      // Without targets, only the start of the name keeps the query small.
      matchers = "__name__=~\"%s.*\"".formatted(metric.replaceFirst("^([^_]*_.?.?).*", "$1"));
    }
    return new Search(List.of(Labels.NAME), "{" + matchers + "}");
  }

  void ask(Stream<Search> searches) {
    Map<Search, Answer> answers =
        Answers.fetch(
            source,
            searches.filter(one -> !one.equals(NO_SEARCH)),
            one -> "group by (%s) (%s)".formatted(Names.labels(one.labels()), one.series()));
    found.putAll(answers);
    if (isFull) {
      // Some sources answer a plain selector, but no more.
      Stream<Search> refused =
          answers.keySet().stream()
              .filter(one -> answers.get(one) instanceof Answer.Failed)
              .filter(one -> Queries.plain(Query.of(one.series())).isPresent());
      found.putAll(Answers.fetch(source, refused, Search::series));
    }
  }

  boolean isComplete(Search search) {
    return found.get(search) instanceof Answer.Samples answer && !answer.isPartial();
  }

  List<Labels> series(Search search) {
    Answer answer = found.getOrDefault(search, Answer.of());
    return Answers.samples(answer).stream().map(Sample::labels).toList();
  }
}
