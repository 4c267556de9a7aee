package dev.panopticon.rules.live;

import dev.panopticon.core.internal.promql.Exclusion;
import dev.panopticon.core.internal.promql.ParsedQuery;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.rules.internal.probe.NoData;
import dev.panopticon.rules.internal.probe.Selectors;
import dev.panopticon.rules.problem.Code;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Finds a value under {@code except} that no series has. */
record UnmatchedExclusions(SampleSource source) {
  /** A template with many members would need too many queries. */
  private static final int MAX_SELECTORS = 200;

  void report(List<InspectedCheck> checks) {
    Map<Exclusion.Value, List<InspectedCheck>> byValue = new LinkedHashMap<>();
    for (InspectedCheck one : checks) {
      for (Exclusion.Value value : exclusion(one).values()) {
        byValue.computeIfAbsent(value, first -> new ArrayList<>()).add(one);
      }
    }
    byValue.forEach(this::reportIfUnseen);
  }

  private void reportIfUnseen(Exclusion.Value value, List<InspectedCheck> checks) {
    List<String> selectors =
        checks.stream()
            .flatMap(UnmatchedExclusions::selectors)
            .distinct()
            .map(one -> ParsedQuery.addMatchers(value.matcher(), one))
            .toList();
    if (selectors.size() <= MAX_SELECTORS
        && NoData.unseen(source, selectors.stream(), "1d").containsAll(selectors)) {
      InspectedCheck first = checks.get(0);
      first
          .findings()
          .add(
              Code.NO_SAMPLES,
              first.loaded().map().keyPlace("except"),
              "no series of '%s' has had the %s '%s' for a day; correct it, or remove it"
                  .formatted(first.owner().component().id(), value.label(), value.text()));
    }
  }

  private static Stream<String> selectors(InspectedCheck check) {
    return check.loaded().check().queries().stream()
        .flatMap(query -> Selectors.in(exclusion(check).removeFrom(query.text())).stream());
  }

  private static Exclusion exclusion(InspectedCheck check) {
    return check.loaded().check().exclusion();
  }
}
