package dev.panopticon.rules.live;

import dev.panopticon.core.internal.promql.Matcher;
import dev.panopticon.core.internal.promql.ParsedQuery;
import dev.panopticon.core.internal.promql.QueryFacts;
import dev.panopticon.core.internal.text.Names;
import dev.panopticon.core.internal.text.Text;
import dev.panopticon.core.internal.traffic.FailedSeries.Selection;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.rules.internal.loader.LoadedCluster;
import dev.panopticon.rules.internal.loader.LoadedCluster.LoadedCheck;
import dev.panopticon.rules.internal.loader.LoadedCluster.LoadedComponent;
import dev.panopticon.rules.internal.loader.source.ShippedPacks;
import dev.panopticon.rules.internal.probe.NearMisses;
import dev.panopticon.rules.internal.promql.Answers;
import dev.panopticon.rules.internal.suppress.Findings;
import dev.panopticon.rules.internal.yaml.Node;
import dev.panopticon.rules.problem.Code;
import dev.panopticon.rules.problem.Place;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds requests that are failing, and that no check counts: because of their route or method, or
 * because of their status.
 */
final class UncountedFailures {

  /** The labels that divide the requests of one service, instead of selecting the service. */
  private static final Pattern OF_REQUEST =
      Pattern.compile("(.*_)?(method|handler|route|path|uri|endpoint|code|status)");

  private static final String FAILURE =
      "(?i)5[0-9x][0-9x]|(server_?)?error|fail|failed|failure|timeout|unavailable|internal";
  private static final Pattern PROBE =
      Pattern.compile("/(.*/)?(health|ready|readi|live|ping|metrics).*");

  /** A smaller share is probably left out on purpose. */
  private static final double MIN_SHARE = 0.05;

  private final List<Selection> counted;
  private final Map<Rates, Candidate> candidates = new LinkedHashMap<>();

  private record Candidate(Place place, LoadedCheck check, Findings findings) {}

  /**
   * The queries for the series of failures that no check counts, and for the sum of all requests.
   */
  private record Rates(Query uncounted, Query all) {}

  UncountedFailures(LoadedCluster cluster) {
    counted =
        cluster.components().stream()
            .flatMap(one -> one.checks().stream())
            .flatMap(UncountedFailures::selections)
            .toList();
  }

  private static Stream<Selection> selections(LoadedCheck check) {
    return check.guard().stream().flatMap(guard -> guard.series().selections().stream());
  }

  /** Returns where the user has chosen what a check counts, unless a pack has chosen it all. */
  private static Optional<Place> choice(LoadedComponent owner, LoadedCheck check) {
    if (check.guard().isEmpty() || check.check().voters().expected() == 0) {
      return Optional.empty();
    }
    return Stream.concat(
            Stream.of("http_ignored", "service_ignored", "service_failed")
                .flatMap(name -> Stream.ofNullable(owner.parameters().places().get(name))),
            Stream.of("failed", "requests")
                .flatMap(key -> check.map().get(key).stream())
                .map(Node::place))
        .filter(place -> !ShippedPacks.contain(place))
        .findFirst();
  }

  void add(LoadedComponent owner, LoadedCheck check, Findings findings) {
    choice(owner, check)
        .ifPresent(place ->
            selections(check)
                .flatMap(one -> rates(one).stream())
                .forEach(
                    rates -> candidates.putIfAbsent(rates, new Candidate(place, check, findings))));
  }

  private Optional<Rates> rates(Selection selection) {
    return QueryFacts.of(selection.counter()).selectors().stream()
        .filter(one -> one.metric().isPresent())
        .findFirst()
        .map(selector -> {
          String metric = selector.metric().orElseThrow();
          List<String> scope =
              selector.matchers().stream()
                  .filter(one -> !OF_REQUEST.matcher(one.label()).matches())
                  .map(Matcher::text)
                  .toList();
          String all = metric + "{" + String.join(",", scope) + "}";
          String failed =
              ParsedQuery.addMatchers(
                  Names.label(selection.conditions().get(0).label()) + "=~" + Names.quoted(FAILURE),
                  all);
          String others =
              counted.stream()
                  .filter(one ->
                      one.equals(selection)
                          || (one.counter().startsWith(metric)
                              && scope.stream().allMatch(one.counter()::contains)))
                  .map(one ->
                      " unless rate(%s[5m])"
                          .formatted(ParsedQuery.addMatchers(one.matchers(), one.counter())))
                  .distinct()
                  .collect(Collectors.joining());
          return new Rates(
              Query.of("rate(%s[5m]) > 0%s".formatted(failed, others)),
              Query.of("sum(rate(%s[5m]))".formatted(all)));
        });
  }

  void report(SampleSource source) {
    if (candidates.isEmpty()) {
      return;
    }
    Snapshot failures = source.fetch(candidates.keySet().stream().map(Rates::uncounted).toList());
    candidates
        .keySet()
        .removeIf(rates -> Answers.samples(failures.answer(rates.uncounted())).isEmpty());
    if (!candidates.isEmpty()) {
      Snapshot totals =
          source.fetch(candidates.keySet().stream().map(Rates::all).distinct().toList());
      candidates.forEach((rates, one) ->
          Answers.samples(totals.answer(rates.all()))
              .forEach(all ->
                  report(one, Answers.samples(failures.answer(rates.uncounted())), all.value())));
    }
  }

  private static void report(Candidate one, List<Sample> failures, double all) {
    List<Sample> ofUsers =
        failures.stream()
            .filter(
                rate -> rate.labels().asMap().values().stream().noneMatch(PROBE.asMatchPredicate()))
            .toList();
    double share = Math.min(1, ofUsers.stream().mapToDouble(Sample::value).sum() / all);
    if (share >= MIN_SHARE) {
      Labels most =
          ofUsers.stream().max(Comparator.comparingDouble(Sample::value)).orElseThrow().labels();
      Optional<String> matcher =
          selections(one.check())
              .limit(1)
              .flatMap(selection -> QueryFacts.of(selection.counter()).selectors().stream())
              .flatMap(selector -> NearMisses.unmet(selector, List.of(most)))
              .map(Matcher::text)
              .findFirst();
      Optional<Place> counter =
          matcher
              .flatMap(any -> one.check().map().get("requests"))
              .map(Node::place)
              .filter(place -> !ShippedPacks.contain(place));
      String advice = counter.isPresent() ? matcher.orElseThrow() + " leaves out" : "include";
      one.findings()
          .add(
              Code.LABEL_UNSEEN,
              counter.orElse(one.place()),
              "%d %% of the requests are failing, and no check counts them; %s those with %s"
                  .formatted(
                      Math.round(100 * share),
                      Text.visible(advice),
                      Text.visible(most.without(List.of("instance", "pod")).toString())));
    }
  }
}
