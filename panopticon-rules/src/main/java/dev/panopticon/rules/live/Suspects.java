package dev.panopticon.rules.live;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.internal.promql.PromqlExpression;
import dev.panopticon.core.internal.promql.PromqlExpression.Binary;
import dev.panopticon.core.internal.promql.QueryFacts;
import dev.panopticon.core.internal.traffic.Window;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.rules.internal.loader.LoadedCluster;
import dev.panopticon.rules.internal.loader.LoadedCluster.LoadedCheck;
import dev.panopticon.rules.internal.loader.QueryLocation;
import dev.panopticon.rules.internal.loader.source.ShippedPacks;
import dev.panopticon.rules.internal.probe.NoData;
import dev.panopticon.rules.internal.probe.Selectors;
import dev.panopticon.rules.internal.promql.Answers;
import dev.panopticon.rules.internal.promql.Queries;
import dev.panopticon.rules.live.Suspect.Lack;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** Chooses the selectors that may leave a check without data. */
final class Suspects {
  private final LoadedCluster loaded;
  private final SampleSource source;
  private final Snapshot snapshot;
  private final OtherJobs otherJobs;
  private final ValueLists lists;
  private final boolean isFull;

  /** The checks whose selectors are still to be examined. */
  private final List<InspectedCheck> checks = new ArrayList<>();

  private final List<Suspect> suspects = new ArrayList<>();

  Suspects(
      LoadedCluster loaded,
      SampleSource source,
      Snapshot snapshot,
      OtherJobs otherJobs,
      ValueLists lists,
      boolean isFull) {
    this.loaded = loaded;
    this.source = source;
    this.snapshot = snapshot;
    this.otherJobs = otherJobs;
    this.lists = lists;
    this.isFull = isFull;
  }

  /** Adds a check, with the first query of each input that it needs and that has no samples. */
  void add(InspectedCheck check, List<QueryLocation> empty) {
    if (isFull && !empty.isEmpty()) {
      empty.forEach(at -> suspects.add(new Suspect(check, at, at.query().text(), Lack.EMPTY)));
    } else if (check.isHealthy() || !otherJobs.lacksTargets(check.owner())) {
      if (isFull || !isAllShipped(check.loaded())) {
        checks.add(check);
      }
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

  /** Returns the suspects of all added checks, and adds their patterns to the lists. */
  List<Suspect> choose() {
    narrowEmptyQueries();
    examineChecks();
    return List.copyOf(suspects);
  }

  /** Narrows each query that is more than a selector to its first selector without samples. */
  private void narrowEmptyQueries() {
    Function<Suspect, Stream<String>> inner =
        one -> one.alone().metric().isEmpty() ? Selectors.in(one.text()).stream() : Stream.of();
    Set<String> unseen = NoData.unseen(source, suspects.stream().flatMap(inner), "5m");
    suspects.replaceAll(one -> {
      String text = inner.apply(one).filter(unseen::contains).findFirst().orElse(one.text());
      return new Suspect(one.of(), one.at(), text, one.lack());
    });
  }

  private NoData askForDeadSelectors() {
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
    return noData;
  }

  private void examineChecks() {
    NoData noData = askForDeadSelectors();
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
    return dead.stream().filter(one -> !Queries.isUnnamed(one.selector())).toList();
  }

  /** Adds the selectors of a query for which the snapshot does not show that they match. */
  private void addUnproven(InspectedCheck check, QueryLocation at) {
    boolean isOfRequests = check.loaded().isRequestCheck();
    if (check.isHealthy() && (!isOfRequests || isOfAllRequests(at))) {
      lists.add(at.query(), at.place(), check.findings());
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
      return isEmpty(at) || hasDefault(at.query().text());
    }
    boolean isOwnCounter =
        at.input().name().equals(Window.MEDIUM.name(Window.FAILED))
            && check.guard().filter(guard -> guard.series().selections().isEmpty()).isPresent();
    return isEmpty(at) && (isOfAllRequests(at) || isOwnCounter);
  }

  /** Returns whether {@code or} adds a constant, or a product with 0, for missing series. */
  private static boolean hasDefault(String query) {
    return QueryFacts.of(query).tree().stream()
        .flatMap(whole -> whole.all().stream())
        .flatMap(part ->
            part instanceof Binary or && or.operator().equals("or")
                ? or.right().all().stream()
                : Stream.empty())
        .anyMatch(part ->
            (part instanceof PromqlExpression.Call call && call.name().equals("vector"))
                || (part instanceof Binary product
                    && product.operator().equals("*")
                    && product.operands().stream().anyMatch(one -> one.constant().orElse(1) == 0)));
  }

  /** Returns whether no query of a check was written by the user, even through a parameter. */
  private static boolean isAllShipped(LoadedCheck check) {
    return check.isShipped()
        && (!check.isRequestCheck()
            || QueryLocation.of(check).stream().allMatch(at -> ShippedPacks.contain(at.place())));
  }

  private boolean isEmpty(QueryLocation at) {
    return at.input().alternatives().stream()
        .filter(query -> !Queries.isCall("vector", query.text()))
        .allMatch(query -> Answers.isEmpty(snapshot.answer(query)));
  }

  static boolean isOfAllRequests(QueryLocation at) {
    return at.input().name().equals(Window.MEDIUM.name(Window.REQUESTS));
  }
}
