package dev.panopticon.rules.live;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.Question;
import dev.panopticon.core.check.Question.Input;
import dev.panopticon.core.internal.pairing.SamplePairing;
import dev.panopticon.core.internal.promql.QueryFacts;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.rules.internal.loader.LoadedCluster.LoadedCheck;
import dev.panopticon.rules.internal.loader.VoterFacts;
import dev.panopticon.rules.internal.promql.Answers;
import dev.panopticon.rules.internal.suppress.Findings;
import dev.panopticon.rules.problem.Code;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Reports the checks whose samples the library can join, but PromQL cannot. Exported rules give
 * their voters the vote {@code several}.
 */
record UnjoinableSamples(Snapshot snapshot, String hostLabel, UnpairedSamples unpaired) {
  void report(LoadedCheck loaded, Findings findings) {
    problem(loaded.check())
        .ifPresent(problem ->
            findings.add(
                Code.NOT_JOINABLE,
                loaded.id().place(),
                "exported rules may not rate this check as the library does, because " + problem));
  }

  private Optional<String> problem(Check check) {
    Question question = check.question();
    boolean isSplit = question.inputs().get(0).split().isPresent();
    List<String> join = question.joinOn().orElse(check.voters().by());
    List<Input> later = question.inputs().subList(1, question.inputs().size());
    boolean isJoined = question.joinOn().isPresent() || question.fold().isPresent();
    if (question.absent().isPresent()) {
      Optional<String> lacking = lackingLabel(later, join);
      if (lacking.isPresent()) {
        return lacking;
      }
    }
    if (question.fold().isPresent() || (later.isEmpty() && !isSplit)) {
      return Optional.empty();
    }
    List<Sample> first = samples(check, 0, check.voters().by());
    if (isSplit) {
      Question.Split split = question.inputs().get(0).split().orElseThrow();
      return first.stream()
              .filter(one -> split.values().contains(value(one, split.label())))
              .collect(Collectors.groupingBy(one -> one.labels().without(List.of(Labels.NAME))))
              .values()
              .stream()
              .anyMatch(UnpairedSamples::differ)
          ? Optional.of("its query returns several metrics with the same labels; set 'fold'")
          : Optional.empty();
    }
    List<Map<List<String>, List<Sample>>> others =
        IntStream.rangeClosed(1, later.size())
            .mapToObj(place -> by(samples(check, place, join), join))
            .toList();
    if (isJoined) {
      return others.stream().flatMap(keys -> keys.values().stream()).anyMatch(unpaired::mayDiffer)
          ? Optional.of(
              "a query other than the first has several samples for the same 'join-on' labels;"
                  + " put that query first, add a label, or set 'fold'")
          : Optional.empty();
    }
    SamplePairing pairing =
        new SamplePairing(question.inputs().stream().map(Input::alternatives).toList(), hostLabel);
    for (Map.Entry<List<String>, List<Sample>> ofKey : by(first, join).entrySet()) {
      List<List<Sample>> columns = new ArrayList<>(List.of(ofKey.getValue()));
      others.forEach(samples -> columns.add(samples.getOrDefault(ofKey.getKey(), List.of())));
      boolean areAllPaired =
          pairing
              .pair(columns, question.absent().isPresent())
              .flatMap(rows -> rows.unpaired(question.names()))
              .isEmpty();
      List<List<Sample>> ofVoter = columns.stream().skip(1).filter(one -> !one.isEmpty()).toList();
      Optional<String> problem = unpaired.problem(ofKey.getValue(), ofVoter, join, areAllPaired);
      if (problem.isPresent()) {
        return problem;
      }
    }
    return Optional.empty();
  }

  /** With {@code absent}, a sample that lacks a join label puts the missing samples in doubt. */
  private Optional<String> lackingLabel(List<Input> later, List<String> join) {
    for (Input input : later) {
      if (input.alternatives().stream().anyMatch(query -> QueryFacts.of(query.text()).isTotal())) {
        continue;
      }
      for (Query query : input.alternatives()) {
        List<Sample> samples = Answers.samples(snapshot.answer(query));
        for (String label : join) {
          if (samples.stream().anyMatch(one -> value(one, label).isEmpty())) {
            return Optional.of(
                "a sample of '%s' lacks the label '%s'; exclude it in the query, or remove 'absent'"
                    .formatted(input.name(), label));
          }
        }
      }
    }
    return Optional.empty();
  }

  /** Returns for each key the samples of the first alternative that has any. */
  private List<Sample> samples(Check check, int place, List<String> key) {
    Map<List<String>, List<Sample>> chosen = new HashMap<>();
    for (Query query : check.question().inputs().get(place).alternatives()) {
      if (snapshot.answer(query) instanceof Answer.Samples answer) {
        List<Sample> samples =
            VoterFacts.grouping(check, place, query)
                .map(labels -> maxima(answer.samples(), labels))
                .orElse(answer.samples());
        by(samples, key).forEach(chosen::putIfAbsent);
      }
    }
    return chosen.values().stream().flatMap(List::stream).toList();
  }

  private List<Sample> maxima(List<Sample> samples, List<String> labels) {
    List<String> kept =
        Stream.concat(labels.stream(), snapshot.replicas().labels().stream()).toList();
    return by(samples, labels).values().stream()
        .map(alike -> Collections.max(alike, Comparator.comparingDouble(Sample::value)))
        .map(greatest -> Sample.of(greatest.labels().only(kept), greatest.value()))
        .toList();
  }

  /**
   * Keeps the samples of each replica separate, because exported rules read at most one replica.
   */
  private Map<List<String>, List<Sample>> by(List<Sample> samples, List<String> labels) {
    List<String> key = new ArrayList<>(labels);
    key.addAll(snapshot.replicas().labels());
    return samples.stream()
        .collect(Collectors.groupingBy(one -> key.stream().map(name -> value(one, name)).toList()));
  }

  private String value(Sample sample, String label) {
    return new VoterLabels(hostLabel).value(sample, label);
  }
}
