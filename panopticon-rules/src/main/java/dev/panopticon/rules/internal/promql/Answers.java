package dev.panopticon.rules.internal.promql;

import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.sample.Snapshot;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Reads the answers to queries, where a failure needs no handling of its own. */
public final class Answers {

  private Answers() {}

  /** Returns the samples of an answer, or none if the query failed. */
  public static List<Sample> samples(Answer answer) {
    return answer instanceof Answer.Samples found ? found.samples() : List.of();
  }

  /** Returns the samples of those of the queries that were answered. */
  public static Stream<Sample> samples(Snapshot snapshot, Collection<Query> queries) {
    return queries.stream().flatMap(query -> samples(snapshot.answer(query)).stream());
  }

  /** Returns the samples of all queries that were answered. */
  public static Stream<Sample> samples(Snapshot snapshot) {
    return samples(snapshot, snapshot.answers().keySet());
  }

  /** Returns whether a query succeeded and found nothing. */
  public static boolean isEmpty(Answer answer) {
    return answer instanceof Answer.Samples found && found.samples().isEmpty();
  }

  /** Returns an answer with other samples, made from its own. A failure stays as it is. */
  public static Answer edited(Answer answer, UnaryOperator<Stream<Sample>> edit) {
    return answer instanceof Answer.Samples old
        ? old.with(edit.apply(old.samples().stream()).toList())
        : answer;
  }

  /** Sends a query for each subject, all in one fetch. */
  public static <T> Map<T, Answer> fetch(
      SampleSource source, Stream<T> subjects, Function<T, String> text) {
    Map<T, Query> queries = new LinkedHashMap<>();
    subjects.forEach(one -> queries.put(one, Query.of(text.apply(one))));
    Map<T, Answer> answers = new LinkedHashMap<>();
    if (!queries.isEmpty()) {
      Snapshot found = source.fetch(queries.values().stream().distinct().toList());
      queries.forEach((one, query) -> answers.put(one, asEmpty(found.answer(query))));
    }
    return answers;
  }

  /** Turns the failure "no data" into an empty answer, and leaves any other answer as it is. */
  public static Answer asEmpty(Answer answer) {
    return answer instanceof Answer.Failed failed && failed.trouble() == Answer.Trouble.NO_DATA
        ? Answer.of()
        : answer;
  }

  /**
   * Returns whether a query reads more of the past than a source without a server has. Such a
   * source has one saved scrape, or the scrapes since it started.
   */
  public static boolean lacksPast(Answer answer) {
    return (answer.gap() == Answer.Gap.REFILLING || answer.gap() == Answer.Gap.UNREAD_PAST)
        && (answer instanceof Answer.Failed failed
            ? failed.trouble() == Answer.Trouble.REJECTED
            : ((Answer.Samples) answer).isPartial());
  }

  /** Returns why samples may be missing from an answer, or an empty string. */
  public static String failure(Answer answer) {
    if (answer instanceof Answer.Failed failed) {
      return failed.trouble() == Answer.Trouble.NO_DATA ? "" : failed.cause();
    }
    return answer instanceof Answer.Samples samples && samples.isPartial()
        ? "the answer is partial, so series may be missing"
        : "";
  }
}
