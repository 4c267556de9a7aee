package dev.panopticon.rules.live;

import dev.panopticon.core.internal.text.Names;
import dev.panopticon.core.internal.text.Text;
import dev.panopticon.core.internal.traffic.FailedSeries;
import dev.panopticon.core.internal.traffic.FailureGuard;
import dev.panopticon.core.internal.traffic.LabelCondition;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.rules.internal.loader.LoadedCluster.LoadedCheck;
import dev.panopticon.rules.internal.loader.LoadedCluster.LoadedComponent;
import dev.panopticon.rules.internal.loader.source.ShippedPacks;
import dev.panopticon.rules.internal.probe.NearMisses;
import dev.panopticon.rules.internal.promql.Answers;
import dev.panopticon.rules.internal.suppress.Findings;
import dev.panopticon.rules.problem.Code;
import dev.panopticon.rules.problem.Place;
import dev.panopticon.rules.problem.Suggestion;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Compares what request checks count as failed with the labels that their counters really have. */
final class FailureLabels {

  private static final int MAX_NAMED = 12;
  private static final Pattern FAILURE =
      Pattern.compile("(?i)5(\\d\\d|xx)|(?!client|no).*(error|fail).*|unavailable|internal");

  private final List<Candidate> candidates = new ArrayList<>();

  /**
   * A check whose labels are looked up.
   *
   * @param isUnknown whether it has found out by itself that it cannot see failures
   */
  private record Candidate(
      LoadedComponent owner,
      LoadedCheck check,
      FailedSeries series,
      boolean isUnknown,
      Findings findings) {}

  /** Remembers a check on failed requests, and returns whether it cannot see any. */
  boolean add(LoadedComponent owner, LoadedCheck check, Snapshot snapshot, Findings findings) {
    FailureGuard guard = check.guard().orElse(null);
    if (guard == null) {
      return false;
    }
    boolean isUnknown = guard.objection(snapshot).isPresent();
    if (isUnknown || !ShippedPacks.contain(place(check))) {
      candidates.add(new Candidate(owner, check, guard.series(), isUnknown, findings));
    }
    return isUnknown;
  }

  private static Place place(LoadedCheck check) {
    return check.map().get("failed").or(() -> check.map().get("requests")).orElseThrow().place();
  }

  void report(SampleSource source) {
    List<Query> queries = candidates.stream().flatMap(FailureLabels::queries).distinct().toList();
    if (!queries.isEmpty()) {
      Snapshot found = source.fetch(queries);
      candidates.forEach(one ->
          report(one, Answers.samples(found, queries(one).toList()).map(Sample::labels).toList()));
    }
  }

  /** Asks for one series for each value, with all its labels. */
  private static Stream<Query> queries(Candidate candidate) {
    return candidate.series().selections().stream()
        .map(one ->
            Query.of(
                "topk by (%s) (1, last_over_time(%s[1h]))"
                    .formatted(
                        Names.labels(one.conditions().stream().map(LabelCondition::label).toList()),
                        one.counter())));
  }

  private static void report(Candidate one, List<Labels> series) {
    boolean hasMatch =
        one.series().selections().stream()
            .anyMatch(selection ->
                series.stream()
                    .anyMatch(labels ->
                        selection.conditions().stream()
                            .allMatch(
                                condition -> condition.matches(labels.value(condition.label())))));
    List<LabelCondition> suspects =
        one.series()
            .conditions()
            .filter(condition ->
                one.isUnknown()
                    || (!hasMatch && isSuspect(condition, values(condition, series), one.owner())))
            .toList();
    if (!suspects.isEmpty()) {
      LabelCondition shown =
          suspects.stream()
              .filter(condition -> !values(condition, series).isEmpty())
              .findFirst()
              .orElse(suspects.get(0));
      one.findings()
          .add(
              Code.LABEL_UNSEEN,
              place(one.check()),
              "%s counts no request as failed: %s".formatted(shown, instead(shown, series)));
    }
  }

  /** A value that is missing may just not have occurred yet, so there must be another sign. */
  private static boolean isSuspect(
      LabelCondition condition, List<String> values, LoadedComponent owner) {
    List<LabelCondition> all =
        owner.checks().stream()
            .flatMap(check -> check.guard().stream())
            .flatMap(guard -> guard.series().conditions())
            .filter(other -> other.label().equals(condition.label()))
            .toList();
    List<String> uncounted =
        values.stream()
            .filter(value -> all.stream().noneMatch(other -> other.matches(value)))
            .toList();
    boolean areNumbers =
        !values.isEmpty() && values.stream().allMatch(value -> value.matches("\\d+"));
    return uncounted.stream().anyMatch(FAILURE.asMatchPredicate())
        || condition.words().stream()
            .anyMatch(word -> areNumbers || Suggestion.nearest(word, uncounted).isPresent());
  }

  private static List<String> values(LabelCondition condition, List<Labels> series) {
    return NearMisses.values(condition.label(), series);
  }

  private static String instead(LabelCondition condition, List<Labels> series) {
    List<String> values = values(condition, series).stream().map(OtherLabels::shown).toList();
    if (!values.isEmpty()) {
      return "the source has %s %s".formatted(condition.label(), Text.list(values, MAX_NAMED));
    }
    Set<String> names = new TreeSet<>();
    series.forEach(labels -> names.addAll(labels.asMap().keySet()));
    names.remove(Labels.NAME);
    return "the source has no label "
        + condition.label()
        + (names.isEmpty() ? "" : " on this counter, only " + Text.list(names, MAX_NAMED));
  }
}
