package dev.panopticon.rules.export;

import static dev.panopticon.rules.export.Promql.call;
import static dev.panopticon.rules.export.Promql.on;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.cluster.Group;
import dev.panopticon.core.cluster.RootCause;
import dev.panopticon.core.rating.Rating;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** The rules of a cluster as a whole: its rating, and whether the source is a root cause. */
record ClusterRules(Ruler ruler, Cluster cluster) {
  List<RecordingRule> rules() {
    return List.of(
        ruler
            .rule(
                ruler.series(Series.ROOT_CAUSE).with(Series.COMPONENT, RootCause.SOURCE), source())
            .withComment(
                "The source is a root cause if a check has no votes, or no vote is usable."),
        ruler
            .rule(ruler.series(Series.CLUSTER_RATING), rating())
            .withComment(
                "The cluster: its worst component, and at least unknown if no vote is usable."));
  }

  private Promql rating() {
    Set<String> members = new HashSet<>();
    cluster
        .components()
        .forEach(component -> component.group().map(Group::members).ifPresent(members::addAll));
    Map<Rating, List<String>> byCap = new EnumMap<>(Rating.class);
    for (Component component : cluster.components()) {
      if (!members.contains(component.id())) {
        byCap
            .computeIfAbsent(component.atMost().orElse(Rating.CRITICAL), cap -> new ArrayList<>())
            .add(component.id());
      }
    }
    List<Promql> ratings = new ArrayList<>();
    byCap.forEach((cap, ids) ->
        ratings.add(
            RatingValue.atMost(
                cap, ruler.worst(ruler.series(Series.COMPONENT_RATING), Series.COMPONENT, ids))));
    ratings.add(RatingValue.of(Rating.UNKNOWN).unless(on(), usableVotes()));
    return RatingValue.worst(ratings);
  }

  private Promql source() {
    int checks =
        cluster.components().stream().mapToInt(component -> component.checks().size()).sum();
    Promql unknown = RatingValue.of(Rating.UNKNOWN);
    if (checks == 0) {
      return unknown;
    }
    Promql areAllAnswered =
        call(
                "count",
                AnsweredChecks.among(ruler.series(Series.CHECK_RATING), cluster.components(), ruler)
                    .by("max", CheckSeries.ID))
            .apply(">=", checks);
    return unknown.unless(
        on(), UntrustedJobs.whileKnown(ruler, areAllAnswered.when(usableVotes())));
  }

  /** Without any usable vote, nothing is proved. */
  private Promql usableVotes() {
    Series votes =
        ruler
            .series(Series.VOTES)
            .with(VotesRule.VOTE, Stream.of(Rating.values()).map(VotesRule::kind).toList());
    return ruler.isInOrder()
        ? NumberSeries.ofThisInstant(votes).apply(">", 0)
        : votes.select().apply(">", 0).apply("and", ruler.fresh(votes));
  }
}
