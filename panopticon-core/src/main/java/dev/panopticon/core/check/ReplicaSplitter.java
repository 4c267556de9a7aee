package dev.panopticon.core.check;

import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Replicas;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.Snapshot;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Splits the samples of a check by the replica that stored them, so that no series counts twice.
 *
 * <p>A replica borrows the targets that it lacks from another replica in two cases: the other has
 * all of its targets (so this one has just started), or none of them (so they scrape different
 * shards). If they overlap and each has a target that the other lacks, a member was replaced, and
 * the old and new members never ran together.
 */
final class ReplicaSplitter {
  private static final List<String> TARGET = List.of("job", "instance");

  private final List<Query> queries;
  private final List<Query> leftOut;
  private final Snapshot snapshot;
  private final Replicas replicas;

  /** For each server that answered the targets that it has. */
  private final Map<Labels, Set<Labels>> targets = new LinkedHashMap<>();

  private ReplicaSplitter(Check check, Snapshot snapshot) {
    this.queries = check.queries();
    this.leftOut = check.exclusion().targets().stream().map(Query::of).toList();
    this.snapshot = snapshot;
    this.replicas = snapshot.replicas();
  }

  /**
   * Returns a snapshot for each server, by its labels, which the samples no longer have; nothing if
   * the check has samples of one server at most, or tells the servers apart itself.
   */
  static Map<Labels, Snapshot> split(Check check, Snapshot snapshot) {
    return snapshot.replicas().areSeveral() && !isAboutReplicas(check, snapshot.replicas())
        ? new ReplicaSplitter(check, snapshot).split()
        : Map.of();
  }

  private static boolean isAboutReplicas(Check check, Replicas replicas) {
    Set<String> labels = new HashSet<>(check.voters().by());
    check.question().joinOn().ifPresent(labels::addAll);
    check.question().inputs().get(0).split().ifPresent(split -> labels.add(split.label()));
    return !Collections.disjoint(labels, replicas.labels());
  }

  private Map<Labels, Snapshot> split() {
    for (Labels replica : replicas.all()) {
      targets.put(replica, new HashSet<>());
    }
    for (Query query : queries) {
      if (snapshot.answer(query) instanceof Answer.Samples answer) {
        answer.samples().forEach(this::addTarget);
        answer.lost().forEach(this::addTarget);
      }
    }
    targets.values().removeIf(Set::isEmpty);
    Map<Labels, Snapshot> split = new LinkedHashMap<>();
    if (targets.size() > 1) {
      targets.keySet().forEach(replica -> split.put(replica, of(replica)));
    }
    return split;
  }

  private void addTarget(Sample sample) {
    Set<Labels> ofReplica = targets.get(replicas.of(sample.labels()));
    if (ofReplica != null) {
      ofReplica.add(sample.labels().only(TARGET));
    }
  }

  private Snapshot of(Labels replica) {
    Map<Labels, Labels> servers = servers(replica);
    Map<Query, Answer> answers = new LinkedHashMap<>();
    for (Query query : queries) {
      Answer answer = snapshot.answer(query);
      if (answer instanceof Answer.Samples samples) {
        answer =
            new Answer.Samples(
                    of(servers, samples.samples()),
                    samples.warnings(),
                    samples.missing(),
                    of(servers, samples.lost()))
                .withGap(samples.gap());
      }
      answers.put(query, answer);
    }
    leftOut.forEach(query -> answers.put(query, snapshot.answer(query)));
    return new Snapshot(snapshot.at(), answers);
  }

  private List<Sample> of(Map<Labels, Labels> servers, List<Sample> samples) {
    List<Sample> own = new ArrayList<>();
    for (Sample sample : samples) {
      Labels series = sample.labels();
      Labels stored = replicas.of(series);
      if (stored.equals(Labels.none())) {
        own.add(sample);
      } else if (servers.getOrDefault(series.only(TARGET), Labels.none()).equals(stored)) {
        own.add(
            new Sample(series.without(replicas.labels()), sample.value(), sample.epochMillis()));
      }
    }
    return own;
  }

  /** Returns for each target the server whose samples count: this one, or one that stands in. */
  private Map<Labels, Labels> servers(Labels replica) {
    Set<Labels> own = targets(replica);
    Map<Labels, Labels> servers = new HashMap<>();
    own.forEach(target -> servers.put(target, replica));
    List<Labels> largestFirst =
        targets.keySet().stream()
            .sorted(Comparator.comparingInt((Labels server) -> targets(server).size()).reversed())
            .toList();
    takeOver(servers, largestFirst, other -> other.containsAll(servers.keySet()));
    takeOver(servers, largestFirst, other -> Collections.disjoint(other, servers.keySet()));
    return servers;
  }

  private Set<Labels> targets(Labels replica) {
    return targets.getOrDefault(replica, Set.of());
  }

  private void takeOver(
      Map<Labels, Labels> servers, List<Labels> others, Predicate<Set<Labels>> isTrusted) {
    for (Labels other : others) {
      Set<Labels> theirs = targets(other);
      if (isTrusted.test(theirs)) {
        theirs.forEach(target -> servers.putIfAbsent(target, other));
      }
    }
  }
}
