package dev.panopticon.rules.live;

import dev.panopticon.core.internal.promql.Matcher;
import dev.panopticon.core.internal.promql.PromqlExpression.Selector;
import dev.panopticon.core.internal.promql.QueryFacts;
import dev.panopticon.core.sample.Query;
import dev.panopticon.rules.internal.loader.source.ShippedPacks;
import dev.panopticon.rules.internal.probe.NearMisses;
import dev.panopticon.rules.internal.suppress.Findings;
import dev.panopticon.rules.live.SeriesSearches.Search;
import dev.panopticon.rules.problem.Code;
import dev.panopticon.rules.problem.Place;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Finds a misspelt value in a pattern such as {@code cart|serach}. */
final class ValueLists {
  /** A pattern with alternatives, in which one can hide that another is wrong. */
  private record ValueList(Matcher matcher, Search search, Place place, Findings findings) {}

  private final List<ValueList> lists = new ArrayList<>();

  /** Adds the patterns with alternatives in a query of a user. */
  void add(Query query, Place place, Findings findings) {
    if (ShippedPacks.contain(place) || !query.text().contains("|")) {
      return;
    }
    for (Selector selector : QueryFacts.of(query.text()).selectors()) {
      for (Matcher matcher : selector.matchers()) {
        if (selector.metric().isPresent() && !NearMisses.alternatives(matcher).isEmpty()) {
          List<String> scope = new ArrayList<>(selector.normalizedMatchers());
          scope.remove(matcher.text());
          Search search =
              new Search(List.of(matcher.label()), SeriesSearches.recent(selector, scope, "1h"));
          lists.add(new ValueList(matcher, search, place, findings));
        }
      }
    }
  }

  Stream<Search> searches() {
    return lists.stream().map(ValueList::search);
  }

  void report(SeriesSearches answers) {
    for (ValueList one : lists) {
      if (answers.isComplete(one.search())) {
        NearMisses.ofAlternative(one.matcher(), answers.series(one.search()))
            .ifPresent(message -> one.findings().add(Code.NO_SAMPLES, one.place(), message));
      }
    }
  }
}
