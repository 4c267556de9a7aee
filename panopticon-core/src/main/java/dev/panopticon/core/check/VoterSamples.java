package dev.panopticon.core.check;

import dev.panopticon.core.internal.promql.QueryFacts;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.Snapshot;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The samples of a check's queries, grouped by voter. */
final class VoterSamples {
  /** The samples of one voter: for each group that is rated together, a list for each query. */
  record OfVoter(Map<Object, List<List<Sample>>> groups) {
    static final OfVoter NONE = new OfVoter(Map.of());

    /** Returns these samples if there are several of a query, else none. */
    OfVoter ifSeveral() {
      boolean isSeveral = groups.size() > 1;
      for (List<List<Sample>> group : groups.values()) {
        for (List<Sample> samples : group) {
          isSeveral |= samples.size() > 1;
        }
      }
      return isSeveral ? this : NONE;
    }
  }

  /**
   * The samples of a query other than the first.
   *
   * @param nameless the samples that lack a join label. A total keeps its value and applies to
   *     every voter. Other such samples are set to NaN: they could belong to any voter, so a voter
   *     without a sample of its own becomes silent instead of using the {@code absent} value
   */
  private record Others(Map<Object, List<Sample>> byKey, List<Sample> nameless) {
    static Others of(Map<Object, List<Sample>> byKey, BooleanSupplier isTotal) {
      List<Sample> nameless = new ArrayList<>();
      byKey.forEach((key, samples) -> {
        if (isNameless(key)) {
          nameless.addAll(samples);
        }
      });
      if (!nameless.isEmpty() && !isTotal.getAsBoolean()) {
        nameless.replaceAll(StaleSamples::withoutNumber);
      }
      return new Others(byKey, nameless);
    }

    List<Sample> of(Object key) {
      return byKey.getOrDefault(key, nameless);
    }
  }

  private final Question question;
  private final HostLabel hosts;
  private final StaleSamples staleSamples;
  private final Map<Object, OfVoter> byVoter = new LinkedHashMap<>();

  /** The names of the later queries whose only sample belongs to no voter. */
  private final List<String> strayed = new ArrayList<>();

  private VoterSamples(Question question, HostLabel hosts, StaleSamples staleSamples) {
    this.question = question;
    this.hosts = hosts;
    this.staleSamples = staleSamples;
  }

  static VoterSamples collect(Check check, Snapshot snapshot, HostLabel hosts) {
    VoterSamples samplesByVoter =
        new VoterSamples(check.question(), hosts, new StaleSamples(snapshot.at()));
    samplesByVoter.collect(check.voters().by(), snapshot);
    return samplesByVoter;
  }

  private void collect(List<String> by, Snapshot snapshot) {
    List<String> joinOn = question.joinOn().orElse(by);
    List<Others> others = new ArrayList<>();
    for (Question.Input input : question.inputs().subList(1, question.inputs().size())) {
      others.add(
          Others.of(gather(input, joinOn, snapshot), () -> isTotal(input, joinOn, snapshot)));
    }
    boolean onVoter = question.joinOn().isEmpty();
    gather(question.inputs().get(0), by, snapshot)
        .forEach((voter, samples) -> {
          Map<Object, List<Sample>> parts =
              onVoter ? parts(voter, samples) : group(samples, joinOn);
          Map<Object, List<List<Sample>>> groups = new LinkedHashMap<>();
          parts.forEach((key, part) -> groups.put(key, joined(part, key, others)));
          byVoter.put(voter, new OfVoter(groups));
        });
    if (onVoter) {
      for (int i = 0; i < others.size(); i++) {
        Map<Object, List<Sample>> byKey = others.get(i).byKey();
        if (byKey.size() == 1
            && byKey.values().iterator().next().size() == 1
            && others.get(i).nameless().isEmpty()
            && !byVoter.containsKey(byKey.keySet().iterator().next())) {
          strayed.add(question.names().get(i + 1));
        }
      }
    }
  }

  /** Groups the samples of a split query by their other labels, unless they are folded. */
  private Map<Object, List<Sample>> parts(Object voter, List<Sample> samples) {
    Optional<Question.Split> split = question.inputs().get(0).split();
    if (split.isEmpty() || question.fold().isPresent()) {
      return Map.of(voter, samples);
    }
    List<String> apart = List.of(Labels.NAME, split.get().label());
    return samples.stream()
        .collect(
            Collectors.groupingBy(
                sample -> sample.labels().without(apart), LinkedHashMap::new, Collectors.toList()));
  }

  /** Returns the names of the later queries whose only sample belongs to no voter. */
  List<String> strayed() {
    return strayed;
  }

  private static List<List<Sample>> joined(List<Sample> first, Object key, List<Others> others) {
    if (others.isEmpty()) {
      return List.of(first);
    }
    List<List<Sample>> joined = new ArrayList<>();
    joined.add(first);
    others.forEach(other -> joined.add(other.of(key)));
    return joined;
  }

  /** Returns whether the only sample that names no voter is a total, which holds for each. */
  private boolean isTotal(Question.Input input, List<String> joinOn, Snapshot snapshot) {
    for (Query query : input.alternatives()) {
      if (snapshot.answer(query) instanceof Answer.Samples answer
          && answer.samples().stream().anyMatch(sample -> isNameless(sample, joinOn))) {
        List<Sample> samples = answer.samples();
        return samples.size() == 1
            && samples.get(0).labels().without(List.of(Labels.NAME)).equals(Labels.none())
            && QueryFacts.of(query.text()).isTotal();
      }
    }
    return false;
  }

  private boolean isNameless(Sample sample, List<String> joinOn) {
    return isNameless(key(sample.labels(), joinOn));
  }

  private static boolean isNameless(Object key) {
    return key.equals("") || (key instanceof List<?> parts && parts.contains(""));
  }

  /** For each key the samples of the first alternative that has any, even if they are too old. */
  private Map<Object, List<Sample>> gather(
      Question.Input input, List<String> by, Snapshot snapshot) {
    Map<Object, List<Sample>> gathered = new LinkedHashMap<>();
    for (Query query : input.alternatives()) {
      if (snapshot.answer(query) instanceof Answer.Samples answer && !answer.samples().isEmpty()) {
        Map<Object, List<Sample>> own = group(staleSamples.usable(answer.samples(), input), by);
        if (gathered.isEmpty()) {
          gathered = own;
        } else {
          own.forEach(gathered::putIfAbsent);
        }
      }
    }
    return gathered;
  }

  private Map<Object, List<Sample>> group(List<Sample> samples, List<String> by) {
    Map<Object, List<Sample>> groups = new LinkedHashMap<>();
    for (Sample sample : samples) {
      groups.computeIfAbsent(key(sample.labels(), by), key -> new ArrayList<>(1)).add(sample);
    }
    return groups;
  }

  /** Returns the label value, or a list of values for several labels, so that keys are unique. */
  private Object key(Labels labels, List<String> by) {
    if (by.size() == 1) {
      return hosts.label(labels, by.get(0));
    }
    String[] values = new String[by.size()];
    for (int i = 0; i < values.length; i++) {
      values[i] = hosts.label(labels, by.get(i));
    }
    return List.of(values);
  }

  /** Returns the voters that a what-if took a sample from that was not too old. */
  Set<Object> lost(List<String> by, Snapshot snapshot) {
    return voters(by, snapshot, Answer.Samples::lost);
  }

  /** Returns the voters of whom all samples of the first query are too old. */
  Set<Object> outdated(List<String> by, Snapshot snapshot) {
    if (question.inputs().get(0).maxAge().isEmpty()) {
      return Set.of();
    }
    Set<Object> outdated = new LinkedHashSet<>(byVoter.keySet());
    outdated.removeAll(voters(by, snapshot, Answer.Samples::samples));
    return outdated;
  }

  /** Returns the voters of those samples of the first query that are not too old. */
  private Set<Object> voters(
      List<String> by, Snapshot snapshot, Function<Answer.Samples, List<Sample>> part) {
    Question.Input first = question.inputs().get(0);
    Set<Object> voters = new LinkedHashSet<>();
    for (Query query : first.alternatives()) {
      if (snapshot.answer(query) instanceof Answer.Samples answer) {
        part.apply(answer).stream()
            .filter(sample -> !staleSamples.isTooOld(sample, first))
            .forEach(sample -> voters.add(key(sample.labels(), by)));
      }
    }
    return voters;
  }

  void forEach(BiConsumer<Object, OfVoter> action) {
    byVoter.forEach(action);
  }

  /** Returns the voters that have no sample of their own in the input at this index. */
  Set<Object> withoutOwnSample(int input, List<String> by) {
    Set<Object> voters = new LinkedHashSet<>();
    byVoter.forEach((voter, ofVoter) -> {
      if (ofVoter.groups().values().stream()
          .flatMap(group -> group.get(input).stream())
          .noneMatch(sample -> key(sample.labels(), by).equals(voter))) {
        voters.add(voter);
      }
    });
    return voters;
  }

  /** Returns whether each of these voters has one series in every input. */
  boolean areOfOneSeriesEach(Collection<Object> voters) {
    return voters.stream()
        .map(voter -> Objects.requireNonNull(byVoter.get(voter)).groups().values())
        .map(groups -> groups.stream().flatMap(List::stream).toList())
        .allMatch(columns ->
            columns.size() == question.inputs().size()
                && columns.stream().allMatch(samples -> samples.size() == 1));
  }

  /** Returns a remark on samples of a split query that no listed value takes in. */
  Optional<String> unlisted() {
    Question.Input input = question.inputs().get(0);
    if (input.split().isEmpty()) {
      return Optional.empty();
    }
    Question.Split split = input.split().get();
    TreeSet<String> strange = new TreeSet<>();
    for (OfVoter ofVoter : byVoter.values()) {
      for (List<List<Sample>> group : ofVoter.groups().values()) {
        group.get(0).forEach(sample -> strange.add(sample.labels().value(split.label())));
      }
    }
    strange.removeAll(split.values());
    return strange.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "%s is also %s, which the check does not list".formatted(split.label(), strange));
  }
}
