package dev.panopticon.rules.live;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.promql.PromqlExpression.Matcher;
import dev.panopticon.core.promql.PromqlExpression.Selector;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.core.text.Names;
import dev.panopticon.core.text.Text;
import dev.panopticon.core.traffic.LabelCondition;
import dev.panopticon.core.traffic.Window;
import dev.panopticon.rules.internal.loader.LoadedCluster.LoadedCheck;
import dev.panopticon.rules.internal.loader.LoadedCluster.LoadedComponent;
import dev.panopticon.rules.internal.loader.QueryLocation;
import dev.panopticon.rules.internal.loader.source.Packs;
import dev.panopticon.rules.internal.probe.NearMisses;
import dev.panopticon.rules.internal.promql.Answers;
import dev.panopticon.rules.internal.promql.Queries;
import dev.panopticon.rules.internal.suppress.Findings;
import dev.panopticon.rules.problem.Code;
import dev.panopticon.rules.problem.Place;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the selectors of users, and the alternatives in them, that match nothing. */
final class MisspeltSelectors {

  private final Snapshot snapshot;
  private final List<Candidate> candidates = new ArrayList<>();
  private final List<ValueList> lists = new ArrayList<>();

  /** A pattern with alternatives, and the query for the values that the other matchers allow. */
  private record ValueList(Matcher matcher, Query values, Place place, Findings findings) {}

  /**
   * A selector that may match nothing.
   *
   * @param scope its matchers that are known to be right, because the check of {@code up} has them
   * @param targets the matchers of the component's targets
   * @param isRequired whether it stands for all requests, and so does not wait for a fault
   * @param ifUnknown the hint if no metric has its name or a similar one; empty to report nothing
   * @param period the time for which it must have matched nothing
   */
  private record Candidate(
      Selector selector,
      QueryLocation location,
      List<String> scope,
      List<String> targets,
      boolean isRequired,
      String ifUnknown,
      String period,
      Findings findings) {

    Query labels() {
      List<String> labels =
          selector.matchers().stream().map(Matcher::unquotedLabel).distinct().toList();
      return valuesOf(labels, selector, scope, period);
    }

    /** Without targets, only the start of the name keeps the query small. */
    Query names() {
      String start = selector.metric().orElseThrow().replaceFirst("^([^_]*_.?.?).*", "$1");
      return Query.of(
          "group by (__name__) ({%s})"
              .formatted(
                  targets.isEmpty() ? "__name__=~\"" + start + ".*\"" : String.join(",", targets)));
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
    List<String> targets = jobs.size() == 1 ? jobs.get(0) : List.of();
    for (Selector selector : measuring(location)) {
      List<String> scope =
          Queries.matchers(selector).stream()
              .filter(one -> jobs.stream().anyMatch(job -> job.contains(one)))
              .toList();
      candidates.add(
          new Candidate(
              selector, location, scope, targets, isRequired, ifUnknown, period, findings));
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
          candidates.add(
              new Candidate(selectors.get(0), job, List.of(), List.of(), true, "", "1d", ofCheck));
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
          List<String> scope = new ArrayList<>(Queries.matchers(selector));
          scope.remove(Queries.text(matcher));
          Query values = valuesOf(List.of(matcher.unquotedLabel()), selector, scope, "1h");
          lists.add(new ValueList(matcher, values, place, findings));
        }
      }
    }
  }

  private static Query valuesOf(
      List<String> labels, Selector selector, List<String> scope, String period) {
    String metric = selector.metric().orElseThrow();
    // A job that pushes its samples has another series in place of 'up'.
    Stream<String> metrics =
        metric.equals("up")
            ? Stream.of("up", "target_info", "push_time_seconds")
            : Stream.of(metric);
    String series =
        metrics
            .map(
                name ->
                    "last_over_time(%s{%s}[%s])".formatted(name, String.join(",", scope), period))
            .collect(Collectors.joining(" or "));
    return Query.of("group by (%s) (%s)".formatted(Names.labels(labels), series));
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
    if (candidates.isEmpty() && lists.isEmpty()) {
      return;
    }
    Snapshot labels =
        source.fetch(
            Stream.concat(
                    candidates.stream().map(Candidate::labels),
                    lists.stream().map(ValueList::values))
                .distinct()
                .toList());
    for (ValueList one : lists) {
      if (labels.answer(one.values()) instanceof Answer.Samples found && !found.isPartial()) {
        NearMisses.ofAlternative(one.matcher(), series(found))
            .ifPresent(message -> one.findings().add(Code.NO_SAMPLES, one.place(), message));
      }
    }
    List<Candidate> unknown = new ArrayList<>();
    for (Candidate one : candidates) {
      Answer answer = labels.answer(one.labels());
      if (!(answer instanceof Answer.Samples found) || found.isPartial()) {
        continue;
      }
      if (found.samples().isEmpty()) {
        unknown.add(one);
      } else {
        report(
            one,
            NearMisses.ofValue(one.selector(), series(answer))
                .or(() -> ofLabel(one, series(answer))));
      }
    }
    if (!unknown.isEmpty()) {
      Snapshot names = source.fetch(unknown.stream().map(Candidate::names).distinct().toList());
      for (Candidate one : unknown) {
        report(
            one,
            NearMisses.ofMetric(one.selector(), series(names.answer(one.names())))
                .or(() -> Optional.of(one.ifUnknown()).filter(hint -> !hint.isEmpty())));
      }
    }
  }

  private static void report(Candidate one, Optional<String> hint) {
    String selector =
        one.location().query().text().substring(one.selector().start(), one.selector().end());
    hint.ifPresent(
        text ->
            one.findings()
                .add(
                    Code.NO_SAMPLES,
                    one.location().place(),
                    "'%s' matches no series, so it measures nothing; %s"
                        .formatted(Text.visible(Text.abbreviate(selector, 100)), text)));
  }

  private static Optional<String> ofLabel(Candidate one, List<Labels> series) {
    for (Matcher matcher : NearMisses.unmet(one.selector(), series).toList()) {
      List<String> values = NearMisses.values(matcher.unquotedLabel(), series);
      if (values.isEmpty()
          && matcher.operator().startsWith("=")
          && !LabelCondition.isOnlyOnFailures(matcher.label())) {
        return Optional.of("the metric has no label " + matcher.label());
      }
      if (!values.isEmpty() && one.isRequired() && matcher.operator().startsWith("=")) {
        return Optional.of(
            "the source has %s %s"
                .formatted(
                    matcher.label(),
                    Text.list(values.stream().map(OtherLabels::shown).toList(), 5)));
      }
    }
    return Optional.empty();
  }

  private static List<Labels> series(Answer answer) {
    return Answers.samples(answer).stream().map(Sample::labels).toList();
  }
}
