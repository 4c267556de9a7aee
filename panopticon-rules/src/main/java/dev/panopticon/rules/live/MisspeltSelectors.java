package dev.panopticon.rules.live;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.promql.PromqlExpression.Matcher;
import dev.panopticon.core.promql.PromqlExpression.Selector;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.core.text.Text;
import dev.panopticon.core.traffic.Window;
import dev.panopticon.rules.internal.loader.LoadedCluster.LoadedCheck;
import dev.panopticon.rules.internal.loader.LoadedCluster.LoadedComponent;
import dev.panopticon.rules.internal.loader.QueryLocation;
import dev.panopticon.rules.internal.loader.source.Packs;
import dev.panopticon.rules.internal.probe.NearMisses;
import dev.panopticon.rules.internal.probe.NoData;
import dev.panopticon.rules.internal.probe.NoData.Reason;
import dev.panopticon.rules.internal.probe.NoData.Search;
import dev.panopticon.rules.internal.promql.Answers;
import dev.panopticon.rules.internal.promql.Queries;
import dev.panopticon.rules.internal.suppress.Findings;
import dev.panopticon.rules.problem.Code;
import dev.panopticon.rules.problem.Place;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the selectors of users, and the alternatives in them, that match nothing. */
final class MisspeltSelectors {

  private final Snapshot snapshot;
  private final List<Candidate> candidates = new ArrayList<>();
  private final List<ValueList> lists = new ArrayList<>();

  /** A pattern with alternatives, and the search for the values that the other matchers allow. */
  private record ValueList(Matcher matcher, Search search, Place place, Findings findings) {}

  /**
   * A selector that may match nothing.
   *
   * @param isRequired whether it stands for all requests, and so does not wait for a fault
   * @param ifUnknown the hint if no metric has its name or a similar one; empty to report nothing
   */
  private record Candidate(
      Selector selector,
      QueryLocation location,
      Search search,
      boolean isRequired,
      String ifUnknown,
      Findings findings) {

    Optional<String> hint(Reason reason) {
      return reason.series().isEmpty()
          ? NearMisses.ofMetric(selector, reason.otherMetrics())
              .or(() -> Optional.of(ifUnknown).filter(hint -> !hint.isEmpty()))
          : NearMisses.ofValue(selector, reason.series())
              .or(() -> new OtherLabels(reason.series()).unmet(selector, isRequired));
    }

    void report(String hint) {
      String text = location.query().text().substring(selector.start(), selector.end());
      findings.add(
          Code.NO_SAMPLES,
          location.place(),
          "'%s' matches no series, so it measures nothing; %s"
              .formatted(Text.visible(Text.abbreviate(text, 100)), hint));
    }
  }

  MisspeltSelectors(Snapshot snapshot) {
    this.snapshot = snapshot;
  }

  /** Remembers the selectors of a check for which the snapshot does not show that they match. */
  void add(LoadedComponent owner, LoadedCheck check, Findings findings) {
    List<QueryLocation> ofUser =
        QueryLocation.of(check).stream().filter(one -> !Packs.contain(one.place())).toList();
    if (ofUser.isEmpty()) {
      return;
    }
    for (QueryLocation location : ofUser) {
      if (!check.isRequestCheck() || isOfAllRequests(location)) {
        addLists(location.query(), location.place(), findings);
      }
      if (!mayMatchNothing(check, location)) {
        continue;
      }
      boolean isRequired =
          check.isRequestCheck()
              && isOfAllRequests(location)
              && check.check().voters().expected() > 0;
      boolean isBusy = isRequired && check.map().has("durations") && hasRequests(owner);
      String hint = isBusy ? "the component has requests, so check the name" : "";
      add(owner, location, isRequired, hint, "1h", findings);
    }
  }

  private void add(
      LoadedComponent owner,
      QueryLocation location,
      boolean isRequired,
      String ifUnknown,
      String period,
      Findings findings) {
    List<List<String>> jobs =
        owner.component().checks().stream()
            .filter(Check::isUp)
            .flatMap(up -> Queries.selectors(up.queries().get(0).text()).stream().limit(1))
            .map(Queries::matchers)
            .toList();
    for (Selector selector : measuring(location)) {
      Search search = Search.inJobs(selector, jobs, period);
      candidates.add(new Candidate(selector, location, search, isRequired, ifUnknown, findings));
    }
  }

  /**
   * Remembers the job or the selectors without which checks fail. In an outage, these had series
   * within a day.
   */
  void addFailing(LoadedComponent owner, Set<String> healthy, Findings findings) {
    for (LoadedCheck check : owner.checks()) {
      for (QueryLocation at : QueryLocation.of(check)) {
        if (healthy.contains(check.check().id()) || !isNeededButEmpty(check.check(), at)) {
          continue;
        }
        Findings ofCheck = findings.within(check.map());
        List<Selector> selectors = Queries.selectors(at.query().text());
        if (check.check().isUp() && !selectors.isEmpty() && selectors.get(0).metric().isPresent()) {
          QueryLocation job =
              new QueryLocation(at.query(), at.input(), true, owner.source().place());
          Search search = Search.inJobs(selectors.get(0), List.of(), "1d");
          candidates.add(new Candidate(selectors.get(0), job, search, true, "", ofCheck));
          return; // without targets, the other checks have no samples either
        }
        if (!Packs.contain(at.place()) && (!check.isRequestCheck() || isOfAllRequests(at))) {
          String hint = selectors.size() == 1 ? "it had none within a day, so check the name" : "";
          add(owner, at, false, hint, "1d", ofCheck);
        }
      }
    }
  }

  private boolean isNeededButEmpty(Check check, QueryLocation at) {
    return (at.isFirst() || isOfAllRequests(at) || check.question().absent().isEmpty())
        && at.input().alternatives().stream().map(snapshot::answer).allMatch(Answers::isEmpty);
  }

  /** Remembers the patterns of a query in which one alternative can hide that another is wrong. */
  void addLists(Query query, Place place, Findings findings) {
    if (Packs.contain(place) || !query.text().contains("|")) {
      return;
    }
    for (Selector selector : Queries.selectors(query.text())) {
      for (Matcher matcher : selector.matchers()) {
        if (selector.metric().isPresent() && !NearMisses.alternatives(matcher).isEmpty()) {
          lists.add(new ValueList(matcher, Search.ofMatcher(selector, matcher), place, findings));
        }
      }
    }
  }

  private boolean mayMatchNothing(LoadedCheck check, QueryLocation location) {
    boolean isEmpty =
        location.input().alternatives().stream()
            .filter(query -> !query.text().startsWith("vector("))
            .allMatch(query -> Answers.isEmpty(snapshot.answer(query)));
    if (!check.isRequestCheck()) {
      return isEmpty
          || location.query().text().matches("(?s).*\\bor\\b.*(vector|\\b0 *\\*|\\* *0\\b).*");
    }
    boolean isOwnCounter =
        location.input().name().equals(Window.MEDIUM.name(Window.FAILED))
            && check.guard().filter(guard -> guard.series().selections().isEmpty()).isPresent();
    return isEmpty && (isOfAllRequests(location) || isOwnCounter);
  }

  private static boolean isOfAllRequests(QueryLocation location) {
    return location.input().name().equals(Window.MEDIUM.name(Window.REQUESTS));
  }

  private boolean hasRequests(LoadedComponent owner) {
    return owner.checks().stream()
        .filter(one -> one.guard().isPresent())
        .limit(1)
        .flatMap(one -> QueryLocation.of(one).stream())
        .filter(MisspeltSelectors::isOfAllRequests)
        .flatMap(one -> Answers.samples(snapshot.answer(one.query())).stream())
        .anyMatch(sample -> sample.value() >= Window.ENOUGH);
  }

  private static List<Selector> measuring(QueryLocation location) {
    return Queries.selectors(location.query().text()).stream()
        .filter(one -> !one.metric().orElse("up").matches("up|unnamed_.*"))
        .toList();
  }

  void report(SampleSource source) {
    Stream<Search> searches =
        Stream.concat(
            candidates.stream().map(Candidate::search), lists.stream().map(ValueList::search));
    Map<Search, Reason> reasons = NoData.suspected(source).reasons(searches.toList());
    for (ValueList one : lists) {
      Optional.ofNullable(reasons.get(one.search()))
          .flatMap(reason -> NearMisses.ofAlternative(one.matcher(), reason.series()))
          .ifPresent(message -> one.findings().add(Code.NO_SAMPLES, one.place(), message));
    }
    // Within a query, wrong labels are reported before unknown metrics.
    for (boolean isUnknown : List.of(false, true)) {
      for (Candidate one : candidates) {
        Reason reason = reasons.get(one.search());
        if (reason != null && reason.series().isEmpty() == isUnknown) {
          one.hint(reason).ifPresent(one::report);
        }
      }
    }
  }
}
