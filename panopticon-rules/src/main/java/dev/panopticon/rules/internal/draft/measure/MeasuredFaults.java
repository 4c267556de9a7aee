package dev.panopticon.rules.internal.draft.measure;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.Question.Input;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.rules.internal.loader.RatedInputs;
import dev.panopticon.rules.internal.promql.Answers;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.DoubleUnaryOperator;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Tells whether a check that lacks a part of its value fails because of the other parts. A machine
 * without ZFS that runs out of memory has such a fault.
 */
final class MeasuredFaults {
  private static final double FACTOR = 1000;

  private MeasuredFaults() {}

  /**
   * Returns whether the value has several measured parts, or would be healthy if its only one were
   * much smaller, or not zero.
   */
  static boolean has(Check check, Snapshot snapshot, String hostLabel) {
    List<Input> rated =
        check.question().inputs().stream()
            .filter(one -> RatedInputs.isInValue(one, check))
            .toList();
    // Zero would also cancel the missing part of a difference or a ratio.
    boolean isSum =
        check.question().value().filter(one -> one.text().matches("[^-/]*")).isPresent();
    DoubleUnaryOperator smaller = value -> isSum ? 0 : Math.max(1, value / FACTOR);
    long measured =
        rated.stream()
            .filter(one -> Answers.samples(snapshot, one.alternatives()).findAny().isPresent())
            .count();
    return measured > 1
        || Stream.of(smaller, value -> Math.max(1, value))
            .map(change -> check.rate(changed(snapshot, rated, change), hostLabel))
            .anyMatch(status -> status.rating().isHealthy());
  }

  private static Snapshot changed(
      Snapshot snapshot, List<Input> inputs, DoubleUnaryOperator change) {
    UnaryOperator<Sample> edit = one -> Sample.of(one.labels(), change.applyAsDouble(one.value()));
    Map<Query, Answer> answers = new HashMap<>(snapshot.answers());
    for (Input input : inputs) {
      for (Query query : input.alternatives()) {
        answers.put(query, Answers.edited(snapshot.answer(query), all -> all.map(edit)));
      }
    }
    return new Snapshot(snapshot.at(), answers);
  }
}
