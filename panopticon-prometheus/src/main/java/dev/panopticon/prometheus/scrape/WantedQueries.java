package dev.panopticon.prometheus.scrape;

import dev.panopticon.core.internal.engine.CompiledQuery;
import dev.panopticon.core.internal.engine.ScrapeMemory;
import dev.panopticon.core.internal.promql.QueryFacts;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Selector;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * The queries of one fetch, sorted by what answers them.
 *
 * @param present those that one scrape answers, or that cannot be answered at all
 * @param past the texts of those that also read earlier scrapes
 * @param selectors the selectors of the former
 */
record WantedQueries(List<Query> present, List<String> past, Set<Selector> selectors) {

  static WantedQueries of(Collection<Query> queries) {
    WantedQueries wanted = new WantedQueries(new ArrayList<>(), new ArrayList<>(), new HashSet<>());
    for (Query query : new LinkedHashSet<>(List.copyOf(queries))) {
      QueryFacts facts = QueryFacts.of(query.text()).withoutExcuseOfDown();
      if (CompiledQuery.of(facts.text()).readsOtherTimes()) {
        wanted.past.add(query.text());
      } else {
        wanted.present.add(query);
        wanted.add(facts);
      }
    }
    return wanted;
  }

  private void add(QueryFacts query) {
    List<String> texts =
        query.form() == QueryFacts.Form.COMPUTED || query.form() == QueryFacts.Form.SELECTOR
            ? query.parsed().orElseThrow().selectorTexts()
            : List.of(query.text());
    try {
      selectors.addAll(texts.stream().map(Selector::parse).toList());
    } catch (IllegalArgumentException unreadable) {
      // Its answer will say so.
    }
  }

  /** Returns whether any query reads series. */
  boolean needScrape() {
    return !past.isEmpty() || !selectors.isEmpty();
  }

  /** Returns whether a series is needed now, or by the memory for a later poll. */
  boolean want(Labels series, ScrapeMemory.Poll poll) {
    return selectors.stream().anyMatch(each -> each.matches(series))
        || (poll.mayWant(series.metric()) && poll.wants(RememberedAnswers.labelSet(series)));
  }
}
