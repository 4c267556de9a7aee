package dev.panopticon.rules.live;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.internal.promql.PromqlExpression;
import dev.panopticon.core.internal.promql.QueryFacts;
import dev.panopticon.rules.internal.loader.LoadedCluster.LoadedCheck;
import dev.panopticon.rules.internal.loader.LoadedCluster.LoadedComponent;
import dev.panopticon.rules.internal.suppress.Findings;
import java.util.List;

/** A check with its component, its present rating, and the reporter of its problems. */
record InspectedCheck(
    LoadedComponent owner, LoadedCheck loaded, boolean isHealthy, Findings findings) {
  Check check() {
    return loaded.check();
  }

  /** Returns the matchers of each of the component's jobs, unless this check puts them in doubt. */
  List<List<String>> jobs() {
    return owner.component().checks().stream()
        .filter(one -> one.isUp() && !check().isUp())
        .flatMap(up -> QueryFacts.of(up.queries().get(0).text()).selectors().stream().limit(1))
        .map(PromqlExpression.Selector::normalizedMatchers)
        .toList();
  }
}
