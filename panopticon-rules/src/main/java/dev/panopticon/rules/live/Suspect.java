package dev.panopticon.rules.live;

import dev.panopticon.core.internal.promql.PromqlExpression.Selector;
import dev.panopticon.core.internal.promql.QueryFacts;
import dev.panopticon.core.sample.Query;
import dev.panopticon.rules.internal.loader.QueryLocation;
import dev.panopticon.rules.internal.probe.NoData;
import java.util.Optional;

/** A selector in doubt, or a whole query if it is unknown which of its selectors is empty. */
record Suspect(InspectedCheck of, QueryLocation at, String text, Lack lack) {
  /** The evidence about a selector. A check is reported for the first of these that applies. */
  enum Lack {
    /** Its query has no samples, and the check cannot be rated without. */
    EMPTY,
    /** It can match nothing, as defined by {@link NoData}. */
    DEAD,
    /** It stands for all targets or requests, and so does not wait for a fault. */
    REQUIRED,
    /** It may wait for its first series, so only a near miss is reported. */
    WAITING;

    boolean isProven() {
      return this == EMPTY || this == DEAD;
    }
  }

  /** Returns the selector as if it were the whole query. */
  QueryLocation alone() {
    return new QueryLocation(Query.of(text), at.input(), at.isFirst(), at.place());
  }

  Optional<Selector> parsed() {
    return QueryFacts.of(text).selectors().stream().findFirst();
  }
}
