package dev.panopticon.rules.export;

import static dev.panopticon.rules.export.Promql.call;
import static dev.panopticon.rules.export.Promql.time;
import static dev.panopticon.rules.export.Promql.vector;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.internal.promql.QueryFacts;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Query;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Detects a store that has had no series of a cluster for a day. As in the library, nothing is
 * healthy there, and the source is to blame. Unlike there, a check that misses its voters stays
 * critical, because the cluster may have vanished before the rules were loaded.
 */
final class StoreWithoutData {
  private static final Duration MEMORY = Duration.ofDays(1);

  /** The votes show most data, so a few selectors are enough for the rest. */
  private static final int MAX_SELECTORS_LENGTH = 1_000;

  private StoreWithoutData() {}

  /** Returns the rule that records when the store last had data, if any query needs some. */
  static Optional<RecordingRule> rule(Ruler ruler, Cluster cluster) {
    List<Check> checks =
        cluster.components().stream().flatMap(one -> one.checks().stream()).toList();
    if (checks.stream().flatMap(one -> one.queries().stream()).noneMatch(one -> needsSeries(one))) {
      return Optional.empty();
    }
    List<String> alwaysVoting =
        checks.stream().filter(one -> !needsSeries(one)).map(Check::id).distinct().toList();
    Series votes =
        ruler
            .series(Series.VOTES)
            .except(VotesRule.VOTE, List.of(VotesRule.UNHEARD))
            .except(Series.CHECK, alwaysVoting);
    List<Promql> data = new ArrayList<>(List.of(votes.select().apply(">", 0)));
    selectors(ruler, checks).forEach(one -> data.add(call("group", ruler.scraped(one, ""))));
    Series last = ruler.series(Series.LAST_DATA);
    Promql expression =
        call("vector", time())
            .when(Promql.union(data))
            .or(call("max", call("last_over_time", last.range(MEMORY))))
            .or(vector(-2.0 * MEMORY.toSeconds()));
    return Optional.of(
        ruler
            .rule(last, expression)
            .withComment(
                "When the store last had series of this cluster. After a day without, only critical ratings count."));
  }

  /** Drops the ratings that are not critical while the store has no data. */
  static Promql withoutUnproved(Ruler ruler, Promql ratings) {
    Promql isEmpty =
        call("max", ruler.series(Series.LAST_DATA).select())
            .apply("< bool", time().apply("-", (double) MEMORY.toSeconds()));
    return ratings.apply(
        ">=", call("scalar", isEmpty.times(RatingValue.code(Rating.CRITICAL)).or(vector(0))));
  }

  /** Returns the selectors of targets, then those of checks whose votes show nothing, and so on. */
  private static List<String> selectors(Ruler ruler, List<Check> checks) {
    List<String> all =
        checks.stream()
            .sorted(Comparator.comparing(one -> needsSeries(one)))
            .flatMap(check -> CheckSelector.ifExported(ruler, check).stream())
            .sorted(Comparator.comparing(one -> !one.isUp()))
            .map(CheckSelector::text)
            .distinct()
            .toList();
    List<String> chosen = new ArrayList<>();
    int length = 0;
    for (String selector : all) {
      length += selector.length() + ruler.options().match().length();
      if (length > MAX_SELECTORS_LENGTH && !chosen.isEmpty()) {
        break;
      }
      chosen.add(selector);
    }
    return chosen;
  }

  private static boolean needsSeries(Check check) {
    return check.question().inputs().get(0).alternatives().stream()
        .allMatch(one -> needsSeries(one));
  }

  private static boolean needsSeries(Query query) {
    return !QueryFacts.of(query.text()).mayAnswerWithoutSeries();
  }
}
