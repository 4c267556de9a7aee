package dev.panopticon.rules.live;

import dev.panopticon.core.check.Question;
import dev.panopticon.core.internal.promql.PromqlExpression.Call;
import dev.panopticon.core.internal.promql.QueryFacts;
import dev.panopticon.core.internal.text.Numbers;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.sample.SampleText;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.rules.internal.loader.LoadedCluster.LoadedCheck;
import dev.panopticon.rules.internal.loader.LoadedCluster.LoadedComponent;
import dev.panopticon.rules.internal.loader.QueryLocation;
import dev.panopticon.rules.internal.loader.source.ShippedPacks;
import dev.panopticon.rules.internal.probe.Selectors;
import dev.panopticon.rules.internal.promql.Answers;
import dev.panopticon.rules.internal.suppress.Findings;
import dev.panopticon.rules.problem.Code;
import dev.panopticon.rules.problem.Place;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds limits that a quantile cannot reach, because it never exceeds the largest finite bucket.
 */
final class CappedQuantiles {

  private static final Pattern MAXIMUM = Pattern.compile("(\\w+) *(<=?) *([\\w.]+)");

  private final List<Candidate> candidates = new ArrayList<>();

  /** A quantile, with the query for its buckets and the highest value that is healthy. */
  private record Candidate(Query buckets, double highest, Place place, Findings findings) {}

  /** Remembers a check of a user if it compares an unchanged quantile with a maximum. */
  void add(LoadedComponent owner, LoadedCheck check, Findings findings) {
    Matcher condition = MAXIMUM.matcher(check.map().text("healthy").strip());
    if (!condition.matches()) {
      return;
    }
    String name =
        condition.group(1).equals(Question.VALUE) && check.map().has("value")
            ? check.map().text("value")
            : condition.group(1);
    Double limit =
        Numbers.parse(
            owner
                .parameters()
                .values()
                .getOrDefault(condition.group(3), condition.group(3))
                .toString());
    for (QueryLocation location : QueryLocation.of(check)) {
      String query = location.query().text();
      if (limit != null
          && !ShippedPacks.contain(location.place())
          && location.input().name().equals(name)
          && QueryFacts.of(query).tree().orElse(null) instanceof Call call
          && call.name().equals("histogram_quantile")) {
        candidates.add(
            new Candidate(
                Query.of(Selectors.wrapEach(query, "group by (le) (%s)")),
                condition.group(2).equals("<") ? Math.nextDown(limit) : limit,
                location.place(),
                findings));
      }
    }
  }

  void report(SampleSource source) {
    if (candidates.isEmpty()) {
      return;
    }
    Snapshot found = source.fetch(candidates.stream().map(Candidate::buckets).distinct().toList());
    for (Candidate one : candidates) {
      Answers.samples(found.answer(one.buckets())).stream()
          .flatMap(bucket -> Stream.ofNullable(Numbers.parse(bucket.labels().value("le"))))
          .filter(Double::isFinite)
          .max(Double::compare)
          .filter(largest -> largest <= one.highest())
          .ifPresent(largest ->
              one.findings()
                  .add(
                      Code.LABEL_UNSEEN,
                      one.place(),
                      "this quantile never exceeds the largest bucket, %s, so it is always healthy; lower the limit, or use 'durations'"
                          .formatted(SampleText.number(largest))));
    }
  }
}
