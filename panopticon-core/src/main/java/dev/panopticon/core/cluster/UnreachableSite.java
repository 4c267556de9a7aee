package dev.panopticon.core.cluster;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.check.VoterStatus;
import dev.panopticon.core.evidence.Kind;
import dev.panopticon.core.evidence.Signs;
import dev.panopticon.core.node.Nodes;
import dev.panopticon.core.rating.Vote;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Snapshot;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Finds that Prometheus reaches almost none of the machines, as when its resolver fails. Its failed
 * scrapes then say nothing about a single machine or service, so they count as one failure of the
 * source. What it still measures, such as a probe, keeps its rating.
 *
 * @param checks the checks of each component, as they were measured
 */
record UnreachableSite(
    Cluster cluster, Map<String, List<CheckStatus>> checks, Supplier<Nodes> nodes) {

  /** Two machines may well fail together. */
  private static final int MIN_MACHINES = 3;

  private static final int MIN_SILENT_PER_ANSWERING = 9;

  /** Returns the snapshot without the answers about what is out of reach, if the site is. */
  Optional<Snapshot> withoutAnswers(Snapshot snapshot) {
    List<Component> machines =
        cluster.components().stream()
            .filter(one -> one.position().kind() == Kind.MACHINES)
            .toList();
    if (machines.stream().flatMap(this::downTargets).count() < MIN_MACHINES) {
      return Optional.empty();
    }
    Set<String> answering = answering();
    List<String> silent =
        machines.stream()
            .flatMap(this::downTargets)
            .map(nodes.get()::of)
            .distinct()
            .filter(node -> !answering.contains(node))
            .toList();
    answering.removeIf(node -> Nodes.isLoopback(node) || runsPrometheus(node));
    if (silent.size() < Math.max(MIN_MACHINES, MIN_SILENT_PER_ANSWERING * answering.size())) {
      return Optional.empty();
    }
    Answer failed =
        Answer.failed(
            ("Prometheus reaches no target on %d machines; either its own network or resolver has"
                    + " failed, or all of them have")
                .formatted(silent.size()));
    Map<Query, Answer> answers = new LinkedHashMap<>(snapshot.answers());
    cluster.components().stream()
        .filter(one -> downTargets(one).findAny().isPresent() || lacksListOfWorkloads(one))
        .flatMap(one -> one.checks().stream().filter(check -> !Signs.isBlackboxProbe(check)))
        .flatMap(check -> check.queries().stream())
        .forEach(query -> answers.put(query, failed));
    return Optional.of(snapshot.with(answers));
  }

  /** The scrape of a probe only shows that its exporter runs. */
  private Set<String> answering() {
    Set<String> found = new HashSet<>();
    cluster.components().stream()
        .filter(one -> one.checks().stream().noneMatch(check -> isOwnProbe(one, check)))
        .flatMap(this::targets)
        .filter(target -> target.vote() == Vote.HEALTHY)
        .forEach(target -> found.add(nodes.get().of(target)));
    return found;
  }

  private static boolean isOwnProbe(Component component, Check check) {
    return Signs.readsProbes(check) && !component.position().isOfProxy(check);
  }

  private boolean runsPrometheus(String node) {
    return cluster.components().stream()
        .filter(one -> one.checks().stream().anyMatch(Signs::isOfPrometheus))
        .flatMap(this::targets)
        .anyMatch(target -> nodes.get().of(target).equals(node));
  }

  private boolean lacksListOfWorkloads(Component component) {
    return own(component)
        .anyMatch(one ->
            Signs.readsStateMetrics(one.check())
                && !one.rating().isHealthy()
                && !Signs.provesFault(one));
  }

  private Stream<VoterStatus> downTargets(Component component) {
    return own(component)
        .filter(one -> one.check().isUp() && !one.rating().isHealthy())
        .flatMap(one -> one.voters().stream())
        .filter(VoterStatus::provesFault);
  }

  private Stream<VoterStatus> targets(Component component) {
    return own(component).filter(one -> one.check().isUp()).flatMap(one -> one.voters().stream());
  }

  private Stream<CheckStatus> own(Component component) {
    return checks.getOrDefault(component.id(), List.of()).stream();
  }
}
