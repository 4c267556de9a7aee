package dev.panopticon.rules.live;

import dev.panopticon.core.internal.promql.Exclusion;
import dev.panopticon.core.internal.promql.ParsedQuery;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.rules.internal.probe.NoData;
import dev.panopticon.rules.internal.probe.Selectors;
import dev.panopticon.rules.internal.promql.Answers;
import dev.panopticon.rules.internal.yaml.Node;
import dev.panopticon.rules.internal.yaml.Node.Mapping;
import dev.panopticon.rules.problem.Code;
import dev.panopticon.rules.problem.Place;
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
    if (selectors.isEmpty() || selectors.size() > MAX_SELECTORS) {
      return;
    }
    InspectedCheck first = checks.get(0);
    String id = first.owner().component().id();
    Place place = place(first.loaded().map(), value);
    if (NoData.unseen(source, selectors.stream(), "1d").containsAll(selectors)) {
      first
          .findings()
          .add(
              Code.NO_SAMPLES,
              place,
              "no series of '%s' has had the %s '%s' for a day; correct it, or remove it"
                  .formatted(id, value.label(), value.text()));
    } else if (isMissingFromSaved(selectors)) {
      first
          .findings()
          .add(
              Code.NO_SAMPLES,
              place,
              "no saved series of '%s' has the %s '%s'; correct it, or remove it"
                  .formatted(id, value.label(), value.text()));
    }
  }

  /** Returns where a value is written; the key's place if it comes from a parameter. */
  private static Place place(Mapping check, Exclusion.Value value) {
    return check.get("except").stream()
        .flatMap(Node::scalars)
        .filter(written -> written.text().equals(value.text()))
        .map(Node::place)
        .findFirst()
        .orElseGet(() -> check.keyPlace("except"));
  }

  /** Saved samples have no past, so only their one moment can tell. */
  private boolean isMissingFromSaved(List<String> selectors) {
    Query past = Query.of("last_over_time(%s[1d])".formatted(selectors.get(0)));
    return source.search(List.of(past)).answer(past) instanceof Answer.Failed failed
        && failed.gap() == Answer.Gap.UNREAD_PAST
        && Answers.fetch(source::search, selectors.stream(), one -> one).values().stream()
            .map(Answers::asEmpty)
            .allMatch(one -> one instanceof Answer.Samples found && found.samples().isEmpty());
  }

  private static Stream<String> selectors(InspectedCheck check) {
    return check.loaded().check().queries().stream()
        .flatMap(query -> Selectors.in(exclusion(check).removeFrom(query.text())).stream());
  }

  private static Exclusion exclusion(InspectedCheck check) {
    return check.loaded().check().exclusion();
  }
}
