package dev.panopticon.prometheus.internal.query;

import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.prometheus.internal.merge.Merges;
import java.util.List;
import java.util.function.Function;

/**
 * Knows whether a server evaluates PromQL. A mock that looks its answers up by the text of the
 * query does not, and must get the queries as they are written. Also holds what earlier fetches
 * have merged, joined and found calm. Thread-safe.
 */
final class MergeSupport {
  static final Query PROBE =
      Query.of("label_replace(vector(1), \"panopticon\", \"merges\", \"\", \"\")");

  private final Merges merges = new Merges();
  private final JoinPolicy joins = new JoinPolicy();
  private final CheapQuestions questions = new CheapQuestions();
  private volatile boolean isConfirmed;

  CheapQuestions questions() {
    return questions;
  }

  Merges merges() {
    return merges;
  }

  JoinPolicy joins() {
    return joins;
  }

  /** Returns whether a probe has already been answered correctly. */
  boolean isConfirmed() {
    return isConfirmed;
  }

  /** Returns whether queries can be merged. Sends a probe until one has been answered correctly. */
  boolean isConfirmed(Function<Query, Answer> send) {
    if (!isConfirmed && send.apply(PROBE) instanceof Answer.Samples answer) {
      List<Sample> samples = answer.samples();
      if (!samples.isEmpty()
          && samples.stream().allMatch(one -> one.labels().value("panopticon").equals("merges"))) {
        isConfirmed = true;
      }
    }
    return isConfirmed;
  }
}
