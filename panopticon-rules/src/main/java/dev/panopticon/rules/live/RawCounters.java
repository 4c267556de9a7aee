package dev.panopticon.rules.live;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.internal.promql.PromqlExpression;
import dev.panopticon.core.internal.promql.QueryFacts;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.rules.internal.loader.LoadedCluster.LoadedCheck;
import dev.panopticon.rules.internal.loader.QueryLocation;
import dev.panopticon.rules.internal.suppress.Findings;
import dev.panopticon.rules.problem.Code;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Finds checks that compare a counter itself with a limit, instead of its increase. */
final class RawCounters {
  private static final Pattern COMPARISON = Pattern.compile("[\\w.]+ *(<=?|>=?|==) *[\\w.]+");
  private static final Pattern METRIC = Pattern.compile("[A-Za-z_:][\\w:]*");

  private final List<Candidate> candidates = new ArrayList<>();

  private record Candidate(String metric, QueryLocation location, Findings findings) {
    /** Returns queries that have samples if the metric is a counter. */
    List<Query> proofs() {
      Query declared = Query.of(metric + "{__type__=\"counter\"}");
      String grows = "count(changes(%1$s[1h]) > 1 unless resets(%1$s[1h]) > 0)".formatted(metric);
      return metric.endsWith("_total") ? List.of(declared, Query.of(grows)) : List.of(declared);
    }
  }

  /** Remembers a check if it compares the unchanged value of one metric with a limit. */
  void add(LoadedCheck loaded, Snapshot snapshot, Findings findings) {
    Check check = loaded.check();
    if (check.question().inputs().size() == 1
        && check.question().value().isEmpty()
        && COMPARISON.matcher(check.bands().healthy().text().strip()).matches()) {
      for (QueryLocation location : QueryLocation.of(loaded)) {
        metric(location.query())
            .filter(metric -> hasSamples(snapshot.answer(location.query())))
            .ifPresent(metric -> candidates.add(new Candidate(metric, location, findings)));
      }
    }
  }

  /** Asks the source which of the remembered metrics are counters, and reports their checks. */
  void report(SampleSource source) {
    if (candidates.isEmpty()) {
      return;
    }
    Snapshot proofs =
        source.fetch(candidates.stream().flatMap(one -> one.proofs().stream()).distinct().toList());
    for (Candidate one : candidates) {
      if (one.proofs().stream().map(proofs::answer).anyMatch(RawCounters::hasSamples)) {
        one.findings()
            .add(
                Code.RAW_COUNTER,
                one.location().place(),
                "%1$s is a counter, which only grows until the process restarts; query increase(%1$s[5m]) instead"
                    .formatted(one.metric()));
      }
    }
  }

  private static boolean hasSamples(Answer answer) {
    return answer instanceof Answer.Samples found && !found.samples().isEmpty();
  }

  /** Returns the metric of a selector, or of its sum, maximum, minimum or average. */
  private static Optional<String> metric(Query query) {
    PromqlExpression part = QueryFacts.of(query.text()).tree().orElse(null);
    while (part instanceof PromqlExpression.Parentheses
        || (part instanceof PromqlExpression.Call call
            && call.name().matches("(?i)sum|max|min|avg")
            && call.operands().size() == 1)) {
      part = part.operands().get(0);
    }
    return part instanceof PromqlExpression.Selector selector
        ? selector.metric().filter(name -> METRIC.matcher(name).matches() && !name.equals("up"))
        : Optional.empty();
  }
}
