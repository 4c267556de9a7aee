package dev.panopticon.prometheus.scrape;

import dev.panopticon.core.internal.engine.Element;
import dev.panopticon.core.internal.engine.LabelSet;
import dev.panopticon.core.internal.engine.Recalled;
import dev.panopticon.core.internal.engine.Result;
import dev.panopticon.core.internal.engine.ScrapeMemory;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Sample;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;

/** Stores the scrapes of one poll, and answers the queries that also read earlier ones. */
final class RememberedAnswers {
  private RememberedAnswers() {}

  /**
   * Finishes a poll, and returns the answers by the texts of their queries.
   *
   * @param areScraped whether each target or job gave all its samples, by its labels
   */
  static Map<String, Answer> of(
      ScrapeMemory.Poll poll,
      List<Sample> samples,
      Map<Labels, Boolean> areScraped,
      BooleanSupplier isLate) {
    List<Element> wanted =
        samples.stream()
            .filter(sample -> poll.mayWant(sample.labels().metric()))
            .map(sample ->
                new Element(labelSet(sample.labels()), sample.value(), sample.epochMillis()))
            .toList();
    Map<LabelSet, Boolean> targets = new LinkedHashMap<>();
    areScraped.forEach((target, isScraped) -> targets.put(labelSet(target), isScraped));
    Map<String, Answer> answers = new HashMap<>();
    poll.finish(wanted, targets, isLate).forEach((text, one) -> answers.put(text, answer(one)));
    return answers;
  }

  static LabelSet labelSet(Labels labels) {
    return LabelSet.ofSorted(labels::forEach);
  }

  private static Answer answer(Recalled recalled) {
    if (recalled.result() instanceof Result.Refusal refusal) {
      // Invalid queries never reach the memory.
      return refusal.kind() == Result.Kind.UNOBSERVED
          ? new Answer.Failed(
              refusal.reason(),
              Answer.Trouble.REJECTED,
              /* isWrongQuery= */ false,
              Answer.Gap.REFILLING)
          : Answer.rejected(refusal.reason());
    }
    return new Answer.Samples(
            ((Result.Vector) recalled.result())
                .elements().stream()
                    .map(one -> Sample.of(Labels.of(one.labels().pairs()), one.value()))
                    .toList(),
            recalled.warnings(),
            recalled.missing().stream().map(target -> Labels.of(target.pairs())).toList())
        .withGap(
            switch (recalled.coverage()) {
              case WHOLE -> Answer.Gap.NONE;
              case PART -> Answer.Gap.REFILLING;
              case WITHOUT_PAST -> Answer.Gap.UNREAD_PAST;
            });
  }
}
