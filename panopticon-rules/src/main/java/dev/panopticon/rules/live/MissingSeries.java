package dev.panopticon.rules.live;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.internal.promql.PromqlExpression.Matcher;
import dev.panopticon.core.internal.promql.PromqlExpression.Selector;
import dev.panopticon.core.internal.text.Names;
import dev.panopticon.core.internal.text.Text;
import dev.panopticon.core.internal.traffic.Window;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.rules.internal.loader.LoadedCluster;
import dev.panopticon.rules.internal.loader.LoadedCluster.LoadedCheck;
import dev.panopticon.rules.internal.loader.LoadedCluster.LoadedComponent;
import dev.panopticon.rules.internal.loader.LoadedCluster.WrittenQuery;
import dev.panopticon.rules.internal.loader.QueryLocation;
import dev.panopticon.rules.internal.loader.source.ShippedPacks;
import dev.panopticon.rules.internal.probe.NearMisses;
import dev.panopticon.rules.internal.probe.NoData;
import dev.panopticon.rules.internal.probe.Selectors;
import dev.panopticon.rules.internal.promql.Answers;
import dev.panopticon.rules.internal.promql.Queries;
import dev.panopticon.rules.internal.suppress.Findings;
import dev.panopticon.rules.problem.Code;
import dev.panopticon.rules.problem.Notes;
import dev.panopticon.rules.problem.Place;
import dev.panopticon.rules.problem.Suggestion;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Says why checks have no data. It chooses the selectors in doubt, queries the source for the
 * series of their metrics or else for similar metrics, and compares the two.
 */
final class MissingSeries {
  /** The evidence about a selector. A check is reported for the first of these that applies. */
  private enum Lack {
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

  /** A selector in doubt, or a whole query if it is unknown which of its selectors is empty. */
  private record Suspect(InspectedCheck of, QueryLocation at, String text, Lack lack) {
    /** Returns the selector as if it were the whole query. */
    QueryLocation alone() {
      return new QueryLocation(Query.of(text), at.input(), at.isFirst(), at.place());
    }

    Optional<Selector> parsed() {
      return Queries.selectors(text).stream().findFirst();
    }
  }

  /** A pattern with alternatives, in which one can hide that another is wrong. */
  private record ValueList(Matcher matcher, Search search, Place place, Findings findings) {}

  /** A search for the values that some series have for some labels. */
  private record Search(List<String> labels, String series) {}

  private static final Search NO_SEARCH = new Search(List.of(), "");

  private final LoadedCluster loaded;
  private final SampleSource source;
  private final Snapshot snapshot;
  private final OtherJobs otherJobs;
  private final boolean isFull;
  private final List<InspectedCheck> checks = new ArrayList<>();
  private final List<Suspect> suspects = new ArrayList<>();
  private final List<ValueList> lists = new ArrayList<>();
  private final Map<Search, Answer> found = new HashMap<>();

  /**
   * Starts from the answers to the queries of the checks.
   *
   * @param isFull whether to also report what a status shows by itself, and search all metrics
   */
  MissingSeries(LoadedCluster loaded, SampleSource source, Snapshot snapshot, boolean isFull) {
    this.loaded = loaded;
    this.source = source;
    this.snapshot = snapshot;
    this.otherJobs = new OtherJobs(loaded, source, snapshot);
    this.isFull = isFull;
  }

  /** Adds a check, with the first query of each input that it needs and that has no samples. */
  void add(InspectedCheck check, List<QueryLocation> empty) {
    if (isFull && !empty.isEmpty()) {
      empty.forEach(at -> suspects.add(new Suspect(check, at, at.query().text(), Lack.EMPTY)));
    } else if (check.isHealthy() || !otherJobs.lacksTargets(check.owner())) {
      checks.add(check);
    } else if (check.check().isUp()) {
      // Without targets, the other checks have no samples either.
      QueryLocation.of(check.loaded()).stream()
          .limit(1)
          .filter(this::isEmpty)
          .map(
              at -> new QueryLocation(at.query(), at.input(), true, check.owner().source().place()))
          .flatMap(at -> selectors(check, at, Lack.REQUIRED).limit(1))
          .forEach(suspects::add);
    }
  }

  /** Adds the patterns with alternatives in a query of a user. */
  void addLists(Query query, Place place, Findings findings) {
    if (ShippedPacks.contain(place) || !query.text().contains("|")) {
      return;
    }
    for (Selector selector : Queries.selectors(query.text())) {
      for (Matcher matcher : selector.matchers()) {
        if (selector.metric().isPresent() && !NearMisses.alternatives(matcher).isEmpty()) {
          List<String> scope = new ArrayList<>(Queries.matchers(selector));
          scope.remove(matcher.text());
          Search search =
              new Search(List.of(matcher.unquotedLabel()), recent(selector, scope, "1h"));
          lists.add(new ValueList(matcher, search, place, findings));
        }
      }
    }
  }

  void report() {
    narrowEmptyQueries();
    chooseSuspects();
    ask(
        Stream.concat(
            suspects.stream().map(this::ofMetric), lists.stream().map(ValueList::search)));
    // Only a complete answer shows that a series is missing.
    suspects.removeIf(one -> !one.lack().isProven() && !isComplete(ofMetric(one)));
    lists.removeIf(one -> !isComplete(one.search()));
    ask(suspects.stream().filter(one -> series(ofMetric(one)).isEmpty()).map(this::ofOtherMetrics));
    for (ValueList one : lists) {
      NearMisses.ofAlternative(one.matcher(), series(one.search()))
          .ifPresent(message -> one.findings().add(Code.NO_SAMPLES, one.place(), message));
    }
    suspects.forEach(this::explain);
  }

  /** Narrows each query that is more than a selector to its first selector without samples. */
  private void narrowEmptyQueries() {
    Function<Suspect, Stream<String>> inner =
        one -> one.alone().metric().isEmpty() ? Selectors.in(one.text()).stream() : Stream.of();
    Set<String> unseen = NoData.unseen(source, suspects.stream().flatMap(inner), "5m");
    suspects.replaceAll(
        one -> {
          String text = inner.apply(one).filter(unseen::contains).findFirst().orElse(one.text());
          return new Suspect(one.of(), one.at(), text, one.lack());
        });
  }

  private void chooseSuspects() {
    Set<String> scope = new HashSet<>();
    loaded
        .written()
        .values()
        .forEach(query -> query.where().forEach(one -> scope.add(one.label())));
    NoData noData = new NoData(snapshot, scope::contains);
    noData.ask(
        source,
        checks.stream()
            .filter(one -> !one.loaded().isShipped())
            .map(InspectedCheck::check)
            .toList(),
        checks.stream()
            .filter(one -> isFull && one.loaded().isShipped())
            .map(InspectedCheck::check)
            .filter(Check::isSymptom)
            .toList());
    for (InspectedCheck check : checks) {
      List<NoData.Dead> dead = dead(check, noData);
      // The queries of a request check repeat each metric.
      Set<String> metrics = new HashSet<>();
      for (QueryLocation at : QueryLocation.of(check.loaded())) {
        dead.stream()
            .filter(one -> at.input().equals(one.input()) && at.query().equals(one.query()))
            .map(one -> new Suspect(check, at, one.selector(), Lack.DEAD))
            .filter(one -> !check.loaded().isRequestCheck() || metrics.add(one.alone().metric()))
            .forEach(suspects::add);
        if (dead.isEmpty() && !ShippedPacks.contain(at.place())) {
          addUnproven(check, at);
        }
      }
    }
  }

  /**
   * A pack suits many programs, so its check may wait for a metric, unless that leaves the requests
   * of its component unmeasured. A status says that by itself.
   */
  private List<NoData.Dead> dead(InspectedCheck check, NoData noData) {
    if (!check.loaded().isShipped()) {
      return named(noData.in(check.check()));
    }
    List<Check> symptoms =
        check.owner().checks().stream()
            .filter(LoadedCheck::isRequestCheck)
            .map(LoadedCheck::check)
            .filter(Check::isSymptom)
            .toList();
    return isFull
            && symptoms.contains(check.check())
            && !named(noData.blinding(symptoms.get(0))).isEmpty()
        ? named(noData.blinding(check.check()))
        : List.of();
  }

  /** A metric that a pack was never told is no mistake. */
  private static List<NoData.Dead> named(List<NoData.Dead> dead) {
    return dead.stream().filter(one -> !one.selector().startsWith("unnamed_")).toList();
  }

  /** Adds the selectors of a query for which the snapshot does not show that they match. */
  private void addUnproven(InspectedCheck check, QueryLocation at) {
    boolean isOfRequests = check.loaded().isRequestCheck();
    if (check.isHealthy() && (!isOfRequests || isOfAllRequests(at))) {
      addLists(at.query(), at.place(), check.findings());
    }
    if (mayMatchNothing(check.loaded(), at) && (check.isHealthy() || isEmpty(at))) {
      boolean isRequired =
          isOfRequests && isOfAllRequests(at) && check.check().voters().expected() > 0;
      selectors(check, at, isRequired ? Lack.REQUIRED : Lack.WAITING)
          .filter(one -> !one.alone().metric().matches("up|unnamed_.*"))
          .forEach(suspects::add);
    }
  }

  private static Stream<Suspect> selectors(InspectedCheck check, QueryLocation at, Lack lack) {
    return Selectors.in(at.query().text()).stream()
        .filter(text -> !text.startsWith("{"))
        .map(text -> new Suspect(check, at, text, lack));
  }

  private boolean mayMatchNothing(LoadedCheck check, QueryLocation at) {
    if (!check.isRequestCheck()) {
      return isEmpty(at)
          || at.query().text().matches("(?s).*\\bor\\b.*(vector|\\b0 *\\*|\\* *0\\b).*");
    }
    boolean isOwnCounter =
        at.input().name().equals(Window.MEDIUM.name(Window.FAILED))
            && check.guard().filter(guard -> guard.series().selections().isEmpty()).isPresent();
    return isEmpty(at) && (isOfAllRequests(at) || isOwnCounter);
  }

  private boolean isEmpty(QueryLocation at) {
    return at.input().alternatives().stream()
        .filter(query -> !query.text().startsWith("vector("))
        .allMatch(query -> Answers.isEmpty(snapshot.answer(query)));
  }

  private static boolean isOfAllRequests(QueryLocation at) {
    return at.input().name().equals(Window.MEDIUM.name(Window.REQUESTS));
  }

  /** A hint may come from any job. Evidence must come from the past of the component's own jobs. */
  private Search ofMetric(Suspect one) {
    if (one.lack().isProven()) {
      List<String> labels = List.copyOf(one.alone().wanted().keySet());
      return labels.isEmpty()
          ? NO_SEARCH
          : new Search(labels, Names.selector(one.alone().metric()));
    }
    Selector selector = one.parsed().orElseThrow();
    List<String> scope = new ArrayList<>(Queries.matchers(selector));
    scope.retainAll(one.of().jobs().stream().flatMap(List::stream).toList());
    return new Search(
        selector.matchers().stream().map(Matcher::unquotedLabel).distinct().toList(),
        // In an outage, a failing check had series within a day.
        recent(selector, scope, one.of().isHealthy() ? "1h" : "1d"));
  }

  private static String recent(Selector selector, List<String> scope, String period) {
    String metric = selector.metric().orElseThrow();
    List<String> metrics = metric.equals("up") ? NoData.PRESENCE : List.of(metric);
    return metrics.stream()
        .map(name -> "last_over_time(%s{%s}[%s])".formatted(name, String.join(",", scope), period))
        .collect(Collectors.joining(" or "));
  }

  private Search ofOtherMetrics(Suspect one) {
    String metric = one.alone().metric();
    if (!Names.isMetric(metric)) {
      return NO_SEARCH;
    }
    List<List<String>> jobs = one.of().jobs();
    String matchers = jobs.size() == 1 ? String.join(",", jobs.get(0)) : "";
    if (isFull && one.lack().isProven() && metric.indexOf('_') > 0) {
      // The same first or last word, which is too expensive to ask for each status.
      matchers = metric.replaceFirst("([^_]*_)(.*_)?(.*)", "__name__=~\"$1.*|.*_$3\"");
    } else if (matchers.isEmpty()) {
      // Without targets, only the start of the name keeps the query small.
      matchers = "__name__=~\"%s.*\"".formatted(metric.replaceFirst("^([^_]*_.?.?).*", "$1"));
    }
    return new Search(List.of(Labels.NAME), "{" + matchers + "}");
  }

  private void ask(Stream<Search> searches) {
    Map<Search, Answer> answers =
        NoData.fetch(
            source,
            searches.filter(one -> !one.equals(NO_SEARCH)),
            one -> "group by (%s) (%s)".formatted(Names.labels(one.labels()), one.series()));
    found.putAll(answers);
    if (isFull) {
      // Saved samples answer a plain selector, but no more.
      Stream<Search> refused =
          answers.keySet().stream()
              .filter(one -> answers.get(one) instanceof Answer.Failed)
              .filter(one -> Queries.plain(Query.of(one.series())).isPresent());
      found.putAll(NoData.fetch(source, refused, Search::series));
    }
  }

  private boolean isComplete(Search search) {
    return found.get(search) instanceof Answer.Samples answer && !answer.isPartial();
  }

  private List<Labels> series(Search search) {
    Answer answer = found.getOrDefault(search, Answer.of());
    return Answers.samples(answer).stream().map(Sample::labels).toList();
  }

  private void explain(Suspect one) {
    String metric = one.alone().metric();
    List<Labels> series = series(ofMetric(one));
    List<Labels> metrics = series(ofOtherMetrics(one));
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
        .filter(MissingSeries::isOfAllRequests)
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
