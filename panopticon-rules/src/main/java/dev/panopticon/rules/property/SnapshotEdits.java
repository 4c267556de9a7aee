package dev.panopticon.rules.property;

import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.rules.internal.promql.Answers;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Returns changed copies of snapshots: reordered, without a voter, with another vote, or smaller.
 */
final class SnapshotEdits {
  private SnapshotEdits() {}

  /** Returns a snapshot with another answer to some queries. */
  static Snapshot with(Snapshot snapshot, List<Query> queries, Answer answer) {
    Map<Query, Answer> answers = new LinkedHashMap<>(snapshot.answers());
    queries.forEach(query -> answers.put(query, answer));
    return new Snapshot(snapshot.at(), answers);
  }

  /** Returns a snapshot with all answers and samples in reverse order. */
  static Snapshot reversed(Snapshot snapshot) {
    List<Query> queries = new ArrayList<>(snapshot.answers().keySet());
    Collections.reverse(queries);
    Map<Query, Answer> answers = new LinkedHashMap<>();
    queries.forEach(
        query -> answers.put(query, changed(snapshot.answer(query), Collections::reverse)));
    return new Snapshot(snapshot.at(), answers);
  }

  /** Returns a snapshot without the samples of a voter in a check. */
  static Snapshot withoutVoter(Snapshot snapshot, SampleFactory check, String voter) {
    Map<Query, Answer> answers = new LinkedHashMap<>(snapshot.answers());
    for (Query query : check.voterQueries()) {
      answers.computeIfPresent(
          query,
          (key, answer) ->
              changed(
                  answer,
                  samples -> samples.removeIf(sample -> check.voter(sample).equals(voter))));
    }
    return new Snapshot(snapshot.at(), answers);
  }

  /** Returns a snapshot in which a voter reports only these values to a check. */
  static Snapshot withVoter(
      Snapshot snapshot, SampleFactory check, String voter, VoterValues values) {
    Snapshot without = withoutVoter(snapshot, check, voter);
    Map<Query, Answer> answers = new LinkedHashMap<>(without.answers());
    check
        .of(voter, values, 0, "")
        .forEach((query, said) ->
            answers.computeIfPresent(
                query, (key, answer) -> changed(answer, samples -> samples.addAll(said))));
    return new Snapshot(snapshot.at(), answers);
  }

  /** Returns an answer with a changed copy of its samples. A failure stays as it is. */
  private static Answer changed(Answer answer, Consumer<List<Sample>> change) {
    List<Sample> copy = new ArrayList<>(Answers.samples(answer));
    change.accept(copy);
    return Answers.edited(answer, old -> copy.stream());
  }

  /** Returns the number of samples and failures. */
  static int size(Snapshot snapshot) {
    return snapshot.answers().values().stream().mapToInt(SnapshotEdits::size).sum();
  }

  private static int size(Answer answer) {
    return answer instanceof Answer.Samples samples ? samples.samples().size() : 1;
  }

  /**
   * Returns smaller snapshots: without the answers to half of the queries, a quarter, and so on,
   * and without each single sample.
   */
  static Stream<Snapshot> shrink(Snapshot snapshot) {
    List<Query> told =
        snapshot.answers().keySet().stream()
            .filter(query -> size(snapshot.answer(query)) > 0)
            .toList();
    Stream<Snapshot> withoutAnswers =
        Shrinking.parts(told).map(queries -> with(snapshot, queries, Answer.of()));
    return Stream.concat(
        withoutAnswers, told.stream().flatMap(query -> withoutOneSample(snapshot, query)));
  }

  private static Stream<Snapshot> withoutOneSample(Snapshot snapshot, Query query) {
    return IntStream.range(0, size(snapshot.answer(query)))
        .filter(place -> snapshot.answer(query) instanceof Answer.Samples)
        .mapToObj(place -> changed(snapshot.answer(query), samples -> samples.remove(place)))
        .map(fewer -> with(snapshot, List.of(query), fewer));
  }

  /** Returns the samples in sample notation, below each query as a comment. */
  static String print(Snapshot snapshot) {
    StringBuilder text = new StringBuilder();
    snapshot
        .answers()
        .forEach((query, answer) -> {
          if (answer instanceof Answer.Failed failed) {
            text.append("# %s failed: %s\n".formatted(query, failed.cause()));
          } else if (answer instanceof Answer.Samples samples && size(answer) > 0) {
            text.append("# ").append(query).append('\n');
            samples.samples().forEach(sample -> text.append(sample).append('\n'));
          }
        });
    return text.isEmpty() ? "# no samples\n" : text.toString();
  }
}
