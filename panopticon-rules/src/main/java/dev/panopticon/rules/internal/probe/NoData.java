package dev.panopticon.rules.internal.probe;

import dev.panopticon.core.promql.PromqlExpression.Matcher;
import dev.panopticon.core.promql.PromqlExpression.Selector;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.core.text.Names;
import dev.panopticon.rules.internal.promql.Answers;
import dev.panopticon.rules.internal.promql.Queries;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Asks a source whether selectors have no data, and why. Each step is one batch of queries. */
public final class NoData {
  /** Metrics that only show which instances exist. A job that pushes has no {@code up}. */
  static final List<String> PRESENCE = List.of("up", "target_info", "push_time_seconds");

  /**
   * What the source has in place of the series that a selector wants.
   *
   * @param series the series of its metric, with the labels in question; none for an unknown metric
   * @param otherMetrics the metrics that may be meant, if there are no such series
   */
  public record Reason(List<Labels> series, List<Labels> otherMetrics) {}

  /**
   * Where to look for a reason.
   *
   * @param labels the labels in question
   * @param series the expression for the series of the metric; empty to skip that step
   * @param otherMetrics the selector for the metrics that may be meant; empty to skip that step
   */
  public record Search(List<String> labels, String series, String otherMetrics) {
    /** Looks at the present in all jobs, and at the metrics with the same first or last word. */
    public static Search everywhere(String metric, Collection<String> labels) {
      int first = metric.indexOf('_');
      String last = metric.substring(metric.lastIndexOf('_') + 1);
      return new Search(
          List.copyOf(labels),
          labels.isEmpty() ? "" : Names.selector(metric),
          first > 0 && Names.isMetric(metric)
              ? "{__name__=~\"%s_.*|.*_%s\"}".formatted(metric.substring(0, first), last)
              : "");
    }

    /**
     * Looks at a period within the jobs of a component.
     *
     * @param jobs the matchers of each check of {@code up}, which are known to be right
     */
    public static Search inJobs(Selector selector, List<List<String>> jobs, String period) {
      List<String> scope = new ArrayList<>(Queries.matchers(selector));
      scope.retainAll(jobs.stream().flatMap(List::stream).toList());
      String targets = jobs.size() == 1 ? String.join(",", jobs.get(0)) : "";
      // Without targets, only the start of the name keeps the query small.
      String start = selector.metric().orElseThrow().replaceFirst("^([^_]*_.?.?).*", "$1");
      return new Search(
          selector.matchers().stream().map(Matcher::unquotedLabel).distinct().toList(),
          recent(selector, scope, period),
          "{%s}".formatted(targets.isEmpty() ? "__name__=~\"" + start + ".*\"" : targets));
    }

    /** Looks for the values that the other matchers of a selector allow for the label of one. */
    public static Search ofMatcher(Selector selector, Matcher matcher) {
      List<String> scope = new ArrayList<>(Queries.matchers(selector));
      scope.remove(matcher.text());
      return new Search(List.of(matcher.unquotedLabel()), recent(selector, scope, "1h"), "");
    }

    private static String recent(Selector selector, List<String> scope, String period) {
      String metric = selector.metric().orElseThrow();
      List<String> metrics = metric.equals("up") ? PRESENCE : List.of(metric);
      return metrics.stream()
          .map(
              name -> "last_over_time(%s{%s}[%s])".formatted(name, String.join(",", scope), period))
          .collect(Collectors.joining(" or "));
    }
  }

  private final SampleSource source;
  private final boolean needsProof;

  private NoData(SampleSource source, boolean needsProof) {
    this.source = source;
    this.needsProof = needsProof;
  }

  /** For selectors that may be right: only a complete answer shows that a series is missing. */
  public static NoData suspected(SampleSource source) {
    return new NoData(source, true);
  }

  /** For queries that are known to be empty: partial answers and saved samples give hints too. */
  public static NoData known(SampleSource source) {
    return new NoData(source, false);
  }

  /** Returns the selectors that had no series for a period. Saved samples cannot tell that. */
  public Set<String> unseen(Stream<String> selectors, String period) {
    Map<String, Answer> answers =
        fetch(selectors, one -> "group(last_over_time(%s[%s]))".formatted(one, period));
    answers.values().removeIf(one -> !isUsable(one) || !Answers.isEmpty(one));
    return answers.keySet();
  }

  /** Returns the reason for each search, except where a needed proof is missing. */
  public Map<Search, Reason> reasons(List<Search> searches) {
    Map<Search, Answer> own = groups(searches.stream(), Search::labels, Search::series);
    List<Search> answered =
        searches.stream()
            .filter(one -> !needsProof || isUsable(own.getOrDefault(one, Answer.of())))
            .toList();
    Map<Search, Answer> others =
        groups(
            answered.stream().filter(one -> series(own, one).isEmpty()),
            one -> List.of(Labels.NAME),
            Search::otherMetrics);
    Map<Search, Reason> reasons = new LinkedHashMap<>();
    answered.forEach(one -> reasons.put(one, new Reason(series(own, one), series(others, one))));
    return reasons;
  }

  private Map<Search, Answer> groups(
      Stream<Search> searches, Function<Search, List<String>> by, Function<Search, String> of) {
    Map<Search, Answer> answers =
        fetch(
            searches.filter(one -> !of.apply(one).isEmpty()),
            one -> "group by (%s) (%s)".formatted(Names.labels(by.apply(one)), of.apply(one)));
    if (!needsProof) {
      // Saved samples answer a plain selector, but no more.
      Stream<Search> refused =
          answers.keySet().stream().filter(one -> answers.get(one) instanceof Answer.Failed);
      answers.putAll(fetch(refused, of));
    }
    return answers;
  }

  private <T> Map<T, Answer> fetch(Stream<T> subjects, Function<T, String> text) {
    Map<T, Query> queries = new LinkedHashMap<>();
    subjects.forEach(one -> queries.put(one, Query.of(text.apply(one))));
    Map<T, Answer> answers = new LinkedHashMap<>();
    if (!queries.isEmpty()) {
      Snapshot found = source.fetch(queries.values().stream().distinct().toList());
      queries.forEach((one, query) -> answers.put(one, asEmpty(found.answer(query))));
    }
    return answers;
  }

  /** Turns the failure "no data" into an empty answer, and leaves any other answer as it is. */
  public static Answer asEmpty(Answer answer) {
    return answer instanceof Answer.Failed failed && failed.trouble() == Answer.Trouble.NO_DATA
        ? Answer.of()
        : answer;
  }

  private boolean isUsable(Answer answer) {
    return answer instanceof Answer.Samples found && !(needsProof && found.isPartial());
  }

  private static List<Labels> series(Map<Search, Answer> answers, Search search) {
    Answer answer = answers.getOrDefault(search, Answer.of());
    return Answers.samples(answer).stream().map(Sample::labels).toList();
  }
}
