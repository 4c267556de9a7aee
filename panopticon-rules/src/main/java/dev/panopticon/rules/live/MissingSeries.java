package dev.panopticon.rules.live;

import dev.panopticon.core.internal.promql.PromqlExpression.Selector;
import dev.panopticon.core.internal.text.Text;
import dev.panopticon.core.internal.traffic.Window;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.rules.internal.loader.LoadedCluster;
import dev.panopticon.rules.internal.loader.LoadedCluster.LoadedComponent;
import dev.panopticon.rules.internal.loader.LoadedCluster.WrittenQuery;
import dev.panopticon.rules.internal.loader.QueryLocation;
import dev.panopticon.rules.internal.probe.NearMisses;
import dev.panopticon.rules.internal.promql.Answers;
import dev.panopticon.rules.internal.suppress.Findings;
import dev.panopticon.rules.live.Suspect.Lack;
import dev.panopticon.rules.problem.Code;
import dev.panopticon.rules.problem.Notes;
import dev.panopticon.rules.problem.Place;
import dev.panopticon.rules.problem.Suggestion;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Says why checks have no data. {@link Suspects} chooses the selectors in doubt, {@link
 * SeriesSearches} asks for the series of their metrics or else for similar metrics, and this class
 * compares the two.
 */
final class MissingSeries {
  private final LoadedCluster loaded;

  private final Snapshot snapshot;
  private final OtherJobs otherJobs;
  private final ValueLists lists = new ValueLists();
  private final Suspects suspects;
  private final SeriesSearches searches;

  /**
   * Starts from the answers to the queries of the checks.
   *
   * @param isFull whether to also report what a status shows by itself, and search all metrics
   */
  MissingSeries(LoadedCluster loaded, SampleSource source, Snapshot snapshot, boolean isFull) {
    this.loaded = loaded;
    this.snapshot = snapshot;
    this.otherJobs = new OtherJobs(loaded, source, snapshot);
    this.suspects = new Suspects(loaded, source, snapshot, otherJobs, lists, isFull);
    this.searches = new SeriesSearches(source, isFull);
  }

  /** Adds a check, with the first query of each input that it needs and that has no samples. */
  void add(InspectedCheck check, List<QueryLocation> empty) {
    suspects.add(check, empty);
  }

  /** Adds the patterns with alternatives in a query of a user. */
  void addLists(Query query, Place place, Findings findings) {
    lists.add(query, place, findings);
  }

  void report() {
    List<Suspect> all = suspects.choose();
    searches.ask(Stream.concat(all.stream().map(searches::ofMetric), lists.searches()));
    // Only a complete answer shows that a series is missing.
    List<Suspect> answered =
        all.stream()
            .filter(one -> one.lack().isProven() || searches.isComplete(searches.ofMetric(one)))
            .toList();
    searches.ask(
        answered.stream()
            .filter(one -> searches.series(searches.ofMetric(one)).isEmpty())
            .map(searches::ofOtherMetrics));
    lists.report(searches);
    answered.forEach(this::explain);
  }

  private void explain(Suspect one) {
    String metric = one.alone().metric();
    List<Labels> series = searches.series(searches.ofMetric(one));
    List<Labels> metrics = searches.series(searches.ofOtherMetrics(one));
    List<String> names = NearMisses.values(Labels.NAME, metrics);
    if (!series.isEmpty() || names.contains(metric)) {
      warn(one, otherLabels(one, series), Notes.none());
      return;
    }
    Optional<String> hint =
        Suggestion.nearest(metric, names)
            .filter(any -> one.lack().isProven())
            .map(name -> "did you mean '%s'?".formatted(Text.visible(name)))
            .or(() -> one.parsed().flatMap(selector -> NearMisses.ofMetric(selector, metrics)))
            .or(() -> withoutNearMiss(one));
    warn(one, hint, Suggestion.notes(one.at().place(), metric, names));
  }

  private Optional<String> otherLabels(Suspect one, List<Labels> all) {
    List<Labels> series = otherJobs.candidates(one.of().owner(), all);
    OtherLabels labels = new OtherLabels(series);
    if (one.lack().isProven()) {
      WrittenQuery written = loaded.written().get(one.at().query().text());
      return Optional.of(
          labels.instead(one.alone())
              + (written == null ? "" : labels.unlabelled(written.where())));
    }
    Selector selector = one.parsed().orElseThrow();
    if (all.isEmpty() || NearMisses.unmet(selector, all).findAny().isEmpty()) {
      return Optional.empty();
    }
    return series.isEmpty()
        ? withoutNearMiss(one)
        : NearMisses.ofValue(selector, series)
            .or(() -> labels.unmet(selector, one.lack() == Lack.REQUIRED));
  }

  /** Returns why a selector without a near miss does not just wait for its first series. */
  private Optional<String> withoutNearMiss(Suspect one) {
    if (one.lack() != Lack.REQUIRED) {
      return Optional.empty();
    }
    if (!one.of().isHealthy()) {
      return Optional.of("it had none within a day, so check the name");
    }
    return one.of().loaded().map().has("durations") && hasRequests(one.of().owner())
        ? Optional.of("the component has requests, so check the name")
        : Optional.empty();
  }

  private boolean hasRequests(LoadedComponent owner) {
    return owner.checks().stream()
        .filter(one -> one.guard().isPresent())
        .limit(1)
        .flatMap(one -> QueryLocation.of(one).stream())
        .filter(Suspects::isOfAllRequests)
        .flatMap(one -> Answers.samples(snapshot.answer(one.query())).stream())
        .anyMatch(sample -> sample.value() >= Window.ENOUGH);
  }

  private static void warn(Suspect one, Optional<String> hint, Notes notes) {
    int count = one.at().input().alternatives().size();
    String queries = count == 1 ? "this query" : "any of these %d queries".formatted(count);
    String selector = Text.visible(Text.abbreviate(one.text(), 100));
    String message =
        switch (one.lack()) {
          case EMPTY -> "the source has no sample for " + queries;
          case DEAD ->
              "the source has no sample for '%s', and had none within a day, so the check cannot measure it"
                  .formatted(selector);
          case REQUIRED, WAITING ->
              "'%s' matches no series, so it measures nothing".formatted(selector);
        };
    if (one.lack().isProven() || hint.isPresent()) {
      message += hint.map("; "::concat).orElse("");
      one.of().findings().add(Code.NO_SAMPLES, one.at().place(), message, notes);
    }
  }
}
