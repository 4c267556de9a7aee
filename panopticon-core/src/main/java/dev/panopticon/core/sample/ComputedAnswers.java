package dev.panopticon.core.sample;

import dev.panopticon.core.internal.engine.CompiledQuery;
import dev.panopticon.core.internal.engine.Element;
import dev.panopticon.core.internal.engine.LabelSet;
import dev.panopticon.core.internal.engine.Recalled;
import dev.panopticon.core.internal.engine.Result;
import dev.panopticon.core.internal.engine.SeriesStore;
import java.time.Instant;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Turns the results of the evaluator into answers. */
final class ComputedAnswers {
  private ComputedAnswers() {}

  /**
   * Computes a query from one sample of each series.
   *
   * @param read the answers to its selectors
   */
  static Answer of(CompiledQuery query, List<Answer.Samples> read, Instant at) {
    SeriesStore store = new SeriesStore();
    Set<Labels> added = new HashSet<>();
    Set<Labels> missing = new LinkedHashSet<>();
    Set<String> warnings = new LinkedHashSet<>();
    for (Answer.Samples answer : read) {
      missing.addAll(answer.missing());
      warnings.addAll(answer.warnings());
      for (Sample sample : answer.samples()) {
        if (added.add(sample.labels())) {
          Element element = element(sample.orAt(at));
          store.add(element.labels(), element.sampledAt(), element.value());
        }
      }
    }
    return of(
        query.evaluateOnOneScrape(store, at.toEpochMilli()),
        List.copyOf(warnings),
        List.copyOf(missing));
  }

  /** Returns the answer that remembered scrapes give. */
  static Answer of(Recalled recalled) {
    List<Labels> missing = recalled.missing().stream().map(one -> Labels.of(one.pairs())).toList();
    Answer answer = of(recalled.result(), recalled.warnings(), missing);
    return answer instanceof Answer.Samples samples
        ? samples.withGap(
            switch (recalled.coverage()) {
              case WHOLE -> Answer.Gap.NONE;
              case PART -> Answer.Gap.REFILLING;
              case WITHOUT_PAST -> Answer.Gap.UNREAD_PAST;
            })
        : answer;
  }

  private static Answer of(Result result, List<String> warnings, List<Labels> missing) {
    if (result instanceof Result.Refusal refusal) {
      return switch (refusal.kind()) {
        case INVALID -> Answer.wrongQuery(refusal.reason());
        case NO_VECTOR -> Answer.noVector(refusal.reason());
        case UNSUPPORTED, FAILED, TOO_EXPENSIVE -> Answer.rejected(refusal.reason());
        case UNOBSERVED ->
            new Answer.Failed(
                refusal.reason(),
                Answer.Trouble.REJECTED,
                /* isWrongQuery= */ false,
                Answer.Gap.REFILLING);
      };
    }
    List<Sample> samples =
        ((Result.Vector) result)
            .elements().stream()
                .map(one -> Sample.of(Labels.of(one.labels().pairs()), one.value()))
                .toList();
    return new Answer.Samples(samples, warnings, missing);
  }

  static Element element(Sample sample) {
    return new Element(
        LabelSet.ofSorted(sample.labels()::forEach), sample.value(), sample.epochMillis());
  }
}
