package dev.panopticon.rules.internal.inventory;

import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.rules.internal.promql.Answers;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Reads the answers of one round of discovery, and notes the first that is missing. Not
 * thread-safe.
 */
final class Replies {

  private final SampleSource source;
  private final Map<Query, Answer> answers;
  private String failure = "";
  private boolean canCompute = true;

  Replies(SampleSource source, Snapshot first) {
    this.source = source;
    this.answers = new HashMap<>(first.answers());
  }

  /** Fetches the queries that have no answer yet. */
  void ask(Collection<Query> queries) {
    List<Query> open =
        queries.stream().filter(query -> !answers.containsKey(query)).distinct().toList();
    if (!open.isEmpty()) {
      answers.putAll(source.fetch(open).answers());
    }
    canCompute &= queries.stream().noneMatch(this::lacksPast);
  }

  /** Returns the samples of a query without which a fault could be missed. */
  List<Sample> needed(Query query) {
    require(query);
    return samples(query);
  }

  /** Notes the failure of a query without which a fault could be missed. */
  void require(Query query) {
    if (failure.isEmpty()) {
      failure = failureOf(query);
    }
  }

  /** Returns the samples of a query. If the source has no past for it, its selectors are read. */
  List<Sample> samples(Query query) {
    if (isBeyondSource(query)) {
      List<Query> selectors = Sign.of(query.text()).selectors().stream().map(Query::of).toList();
      ask(selectors);
      return selectors.stream().flatMap(one -> given(one).stream()).toList();
    }
    return given(query);
  }

  private List<Sample> given(Query query) {
    return answers.get(query) instanceof Answer.Samples all ? all.samples() : List.of();
  }

  /** Returns why samples of a query may be missing, or an empty string. */
  String failureOf(Query query) {
    Answer answer = answers.get(query);
    if (answer instanceof Answer.Failed failed) {
      return failed.trouble() == Answer.Trouble.NO_DATA || isBeyondSource(query)
          ? ""
          : failed.cause();
    }
    return answer instanceof Answer.Samples all && all.isPartial() && !isBeyondSource(query)
        ? "the answer is partial, so series may be missing"
        : "";
  }

  private boolean isBeyondSource(Query query) {
    if (lacksPast(query)) {
      canCompute = false;
      return true;
    }
    if (!isRejected(query)) {
      return false;
    }
    Query computed = Query.of("vector(1)");
    ask(List.of(computed));
    canCompute &= !isRejected(computed);
    return isRejected(computed);
  }

  private boolean lacksPast(Query query) {
    Answer answer = answers.get(query);
    return answer != null && Answers.lacksPast(answer);
  }

  private boolean isRejected(Query query) {
    return answers.get(query) instanceof Answer.Failed failed
        && failed.trouble() == Answer.Trouble.REJECTED;
  }

  /**
   * Returns false if the source has turned out to have no past, or to read only plain selectors.
   */
  boolean canCompute() {
    return canCompute;
  }

  /** Returns the reason for the first needed answer that is missing, or an empty string. */
  String failure() {
    return failure;
  }
}
