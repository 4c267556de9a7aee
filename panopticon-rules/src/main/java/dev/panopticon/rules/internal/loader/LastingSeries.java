package dev.panopticon.rules.internal.loader;

import dev.panopticon.core.check.Question;
import dev.panopticon.core.internal.promql.Matcher;
import dev.panopticon.core.internal.promql.PromqlExpression.Selector;
import dev.panopticon.core.internal.promql.QueryFacts;
import dev.panopticon.core.internal.text.PodNames;
import dev.panopticon.core.sample.Query;
import dev.panopticon.rules.internal.loader.source.PackHeader;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Finds the series of a check that do not end while their target is scraped. */
final class LastingSeries {
  /** The labels that select a metric of a job, or one bucket of it, and not a thing that can go. */
  private static final Set<String> LASTING_LABELS = Set.of("job", "le", "quantile");

  private final Question question;
  private final Set<String> keptLabels = new HashSet<>(LASTING_LABELS);
  private final List<String> queries = new ArrayList<>();
  private final Map<String, Query> metrics = new TreeMap<>();

  /**
   * Starts without any query.
   *
   * @param where the labels that limit all queries of the check
   */
  LastingSeries(Question question, List<String> where) {
    this.question = question;
    keptLabels.addAll(where);
    PodNames.LABELS.forEach(keptLabels::remove);
  }

  /** Adds a query of the check, according to the file in which it is written. */
  void add(Question.Input input, PackHeader file) {
    Set<String> mayEnd = file.transientMetrics().orElse(null);
    if (mayEnd == null) {
      return;
    }
    List<QueryFacts> alternatives =
        input.alternatives().stream().map(one -> QueryFacts.of(one.text())).toList();
    boolean isExpected =
        question.absent().isEmpty()
            || input.alternatives().get(0).equals(question.inputs().get(0).alternatives().get(0))
            || file.neededMetrics().stream().anyMatch(alternatives.get(0)::reads);
    if (!isExpected) {
      return;
    }
    if (alternatives.stream()
        .noneMatch(one -> one.isFilter() || mayEnd.stream().anyMatch(one::reads))) {
      queries.add(input.name());
    }
    for (Query query : input.alternatives()) {
      QueryFacts facts = QueryFacts.of(query.text());
      boolean isPlain = facts.form() == QueryFacts.Form.SELECTOR;
      // The end of a single selector shows in the answer itself.
      if (!isPlain || alternatives.size() > 1) {
        for (Selector selector : facts.selectors()) {
          selector
              .name()
              .filter(name -> !name.equals("up") && !mayEnd.contains(name))
              .filter(name -> question.inputs().stream().noneMatch(one -> one.name().equals(name)))
              .ifPresent(name -> metrics.putIfAbsent(name, isPlain ? query : targets(selector)));
        }
      }
    }
  }

  /** Many checks read the same metric of a job, and so share this query. */
  private Query targets(Selector selector) {
    List<Matcher> kept =
        selector.labelMatchers().stream().filter(one -> keptLabels.contains(one.label())).toList();
    return Query.of(
        "group by (instance) (%s{%s})"
            .formatted(selector.name().orElseThrow(), Matcher.join(kept)));
  }

  /** Returns the names of the queries whose results last. */
  List<String> queries() {
    return queries;
  }

  /** Returns the lasting metrics behind the results, each with a query for its targets. */
  Map<String, Query> metrics() {
    return metrics;
  }
}
