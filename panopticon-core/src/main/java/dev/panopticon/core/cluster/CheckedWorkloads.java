package dev.panopticon.core.cluster;

import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.check.Meaning;
import dev.panopticon.core.check.VoterStatus;
import dev.panopticon.core.evidence.Signs;
import dev.panopticon.core.evidence.Workload;
import dev.panopticon.core.internal.promql.QueryFacts;
import dev.panopticon.core.internal.text.Conventions;
import dev.panopticon.core.node.Nodes;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.Snapshot;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads from the samples of a check which Kubernetes workloads it finds at fault. */
record CheckedWorkloads(Snapshot snapshot) {
  /** Stands for anything that is no workload. */
  static final Workload UNKNOWN = new Workload("", "", "");

  /** Returns the deployment whose pods a check selects, if it has no target. */
  Stream<Workload> vanished(CheckStatus check) {
    return queries(check)
        .filter(query -> check.check().isUp() && Nodes.unnamed(check) > 0)
        .flatMap(query -> QueryFacts.of(query.text()).selectors().stream().limit(1))
        .flatMap(selector -> Workload.selectedBy(selector).stream());
  }

  static boolean isByName(CheckStatus check) {
    return check.check().meaning() == Meaning.PODS;
  }

  private static Stream<Query> queries(CheckStatus check) {
    return check.check().question().inputs().get(0).alternatives().stream();
  }

  /** Returns the workloads of the pods that do not answer scrapes. */
  Stream<Workload> unanswered(CheckStatus check) {
    return samples(check.check().isUp() ? queries(check) : Stream.empty())
        .filter(up -> up.value() == 0)
        .map(up -> Workload.ofPod(up.labels()).orElse(UNKNOWN));
  }

  Stream<Workload> failing(CheckStatus check) {
    return voting(check, VoterStatus::provesFault);
  }

  /** Returns the workloads that belong to a component, whether or not they fail. */
  Stream<Workload> of(ComponentStatus component) {
    return component.checks().stream()
        .map(CheckStatus::measured)
        .filter(CheckedWorkloads::isByName)
        .flatMap(check -> voting(check, voter -> true));
  }

  /** On the series of a workload, the label {@code pod} is that of kube-state-metrics itself. */
  private Stream<Workload> voting(CheckStatus check, Predicate<VoterStatus> which) {
    if (!Signs.isOfWorkloads(check.check())) {
      return Stream.empty();
    }
    List<String> by = check.check().voters().by();
    Set<List<String>> voters =
        check.voters().stream()
            .filter(which)
            .map(VoterStatus::identity)
            .collect(Collectors.toSet());
    return samples(queries(check))
        .map(Sample::labels)
        .filter(labels -> voters.contains(by.stream().map(labels::value).toList()))
        .map(labels ->
            (by.contains(Conventions.POD_LABEL)
                    ? Workload.ofPod(labels)
                    : Workload.describedBy(labels).map(Workload::asNamedByPods))
                .orElse(UNKNOWN));
  }

  private Stream<Sample> samples(Stream<Query> queries) {
    return queries
        .map(snapshot::answer)
        .flatMap(one -> one instanceof Answer.Samples all ? all.samples().stream() : Stream.of());
  }
}
