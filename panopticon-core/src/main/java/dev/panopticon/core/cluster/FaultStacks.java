package dev.panopticon.core.cluster;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.check.VoterStatus;
import dev.panopticon.core.evidence.Kind;
import dev.panopticon.core.internal.text.Conventions;
import dev.panopticon.core.node.Nodes;
import dev.panopticon.core.rating.Vote;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.Snapshot;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the stacks that a fault is in, if its component has separate instances in several. */
record FaultStacks(Snapshot snapshot, Supplier<Nodes> nodes, String hostLabel) {
  /** Returns all stacks of the component unless the fault is known to be in only some of them. */
  List<String> of(Component component, CheckStatus fault, List<CheckStatus> checks) {
    List<String> all = component.stacks();
    if (all.size() < 2) {
      return all;
    }
    List<String> ofVoters = component.isServiceOfStack() ? namespaces(fault) : List.of();
    List<String> failing =
        ofVoters.isEmpty() || ofVoters.contains("") ? ofTargets(all, checks) : ofVoters;
    return !failing.isEmpty() && all.containsAll(failing) ? failing : all;
  }

  /**
   * Returns whether a trouble belongs to other stacks than the fault of a probe. A shared proxy
   * leads to all stacks, and passes on the errors of all.
   */
  static boolean isBeyondSharedProxy(Trouble cause, Trouble fault, Troubles all) {
    if (fault.isOf(Kind.SERVICE) || fault.isOf(Kind.PROXY)) {
      return false;
    }
    Topology topology = all.cluster().topology();
    List<Trouble> behind =
        cause.isSymptom() && cause.isOf(Kind.PROXY)
            ? BlameRule.KNOWN_DEPENDENCY.causes(cause, all)
            : List.of();
    Predicate<Trouble> isUnrelated =
        one -> areUnrelated(fault.component(), one.component(), topology);
    return isUnrelated.test(cause) || (!behind.isEmpty() && behind.stream().allMatch(isUnrelated));
  }

  private static boolean areUnrelated(Component one, Component other, Topology topology) {
    return !one.stacks().isEmpty()
        && !other.stacks().isEmpty()
        && !one.sharesStackWith(other)
        && !topology.mayUse(one, other)
        && !topology.mayUse(other, one);
  }

  /** One member of a family stands for the services of its name in all namespaces. */
  private static List<String> namespaces(CheckStatus fault) {
    String label =
        fault.check().voters().by().stream()
            .filter(one -> one.endsWith(Conventions.NAMESPACE_LABEL))
            .reduce("", (first, last) -> last);
    return fault.voters().stream()
        .filter(VoterStatus::provesFault)
        .map(one -> one.label(label))
        .toList();
  }

  /**
   * One job may scrape a server for each team. A store that several share has no target in each of
   * them.
   */
  private List<String> ofTargets(List<String> stacks, List<CheckStatus> checks) {
    List<Labels> targets =
        checks.stream()
            .map(CheckStatus::check)
            .filter(Check::isUp)
            .flatMap(up -> up.queries().stream())
            .map(snapshot::answer)
            .flatMap(
                one -> one instanceof Answer.Samples all ? all.samples().stream() : Stream.of())
            .map(Sample::labels)
            .toList();
    Set<String> failing =
        checks.stream()
            .filter(check -> !check.measured().rating().isHealthy())
            .flatMap(check -> check.voters().stream())
            .filter(voter -> voter.vote() != Vote.HEALTHY)
            .map(nodes.get()::of)
            .collect(Collectors.toSet());
    for (String label : targets.isEmpty() ? Set.<String>of() : targets.get(0).asMap().keySet()) {
      if (targets.stream().map(one -> one.value(label)).toList().containsAll(stacks)) {
        return targets.stream()
            .filter(one -> failing.contains(nodes.get().name(one.value(hostLabel))))
            .map(one -> one.value(label))
            .toList();
      }
    }
    return List.of();
  }
}
