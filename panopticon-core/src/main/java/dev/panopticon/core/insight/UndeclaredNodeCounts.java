package dev.panopticon.core.insight;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.check.VoterStatus;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.SampleList;
import dev.panopticon.core.sample.SampleText;
import dev.panopticon.core.sample.Snapshot;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds numbers that seem to count nodes but are not declared with {@code counts-nodes}. */
final class UndeclaredNodeCounts {
  private static final int MIN_NODE_COUNT = 2;

  /**
   * The maximum number of nodes to try. Each try evaluates checks again, mostly for the same
   * remark.
   */
  private static final int MAX_TRIES = 20;

  private final Cluster cluster;
  private final NodeLoss loss;

  /** For each check the names of numbers that may count nodes, by what they are now. */
  private final Map<Check, List<String>> suspects = new HashMap<>();

  UndeclaredNodeCounts(Cluster cluster, NodeLoss loss) {
    this.cluster = cluster;
    this.loss = loss;
    for (Component component : cluster.components()) {
      for (Check check : component.checks()) {
        if (check.countsNodes().isEmpty()) {
          List<String> names = check.question().names();
          suspects.put(check, names.stream().filter(name -> isSuspect(check, name)).toList());
        }
      }
    }
  }

  private boolean isSuspect(Check check, String name) {
    Optional<NodeCount> number = NodeCount.of(check, name, Set.of());
    if (number.isEmpty()
        || !number.get().input().alternatives().stream().allMatch(q -> loss.counts(q).isEmpty())) {
      return false;
    }
    int hosts = hosts(number.get());
    return (number.get().isSum()
            || number.get().input().alternatives().stream().anyMatch(q -> hasSampleOf(q, hosts)))
        && values(number.get(), loss.snapshot()).stream().anyMatch(v -> isOfHosts(v, hosts));
  }

  private boolean hasSampleOf(Query query, int hosts) {
    SampleList samples = loss.samples(query);
    return IntStream.range(0, samples.size()).anyMatch(i -> isOfHosts(samples.value(i), hosts));
  }

  private Set<Double> values(NodeCount number, Snapshot of) {
    Set<Double> values = new HashSet<>();
    number.input().alternatives().forEach(q -> values.addAll(loss.values(number, q, of)));
    return values;
  }

  private int hosts(NodeCount number) {
    return loss.hosts(number.input().alternatives()).cardinality();
  }

  private static boolean isOfHosts(double value, int hosts) {
    return value >= MIN_NODE_COUNT && (value == hosts || value == hosts - 1);
  }

  /** Returns a line for each check whose votes would be worse if it counted the lost nodes. */
  List<String> remarks(Set<String> lost) {
    return counting().flatMap(component -> remarks(component, lost).stream()).toList();
  }

  private List<String> remarks(Component component, Set<String> lost) {
    List<String> remarks = new ArrayList<>();
    int fall = loss.parting(component, lost).size();
    for (Check check : fall == 0 ? List.<Check>of() : component.checks()) {
      reason(check, lost, fall)
          .map(why -> "%s/%s: not simulated: %s".formatted(component.id(), check.id(), why))
          .ifPresent(remarks::add);
    }
    return remarks;
  }

  /** Returns the remarks on the loss of single nodes: of the first few in each component. */
  List<String> remarksOnEach(List<String> nodes) {
    Set<String> all = new LinkedHashSet<>(nodes);
    return counting()
        .flatMap(component ->
            loss.parting(component, all).stream()
                .limit(MAX_TRIES)
                .flatMap(node -> remarks(component, Set.of(node)).stream()))
        .toList();
  }

  private Stream<Component> counting() {
    return cluster.components().stream()
        .filter(one -> one.checks().stream().anyMatch(this::mayCount));
  }

  private boolean mayCount(Check check) {
    return check.countsNodes().isPresent() || !suspects.getOrDefault(check, List.of()).isEmpty();
  }

  private Optional<String> reason(Check check, Set<String> lost, int fall) {
    if (check.countsNodes().isPresent()) {
      String name = check.countsNodes().get();
      return NodeCount.of(check, name, Set.of()).isPresent()
          ? Optional.empty()
          : Optional.of(
              "counts-nodes names %s, which is computed rather than read from a sample"
                  .formatted(name));
    }
    return suspects.getOrDefault(check, List.of()).stream()
        .flatMap(name -> reason(check, name, lost, fall).stream())
        .findFirst();
  }

  private Optional<String> reason(Check check, String name, Set<String> lost, int fall) {
    NodeCount number = NodeCount.of(check, name, lost).orElseThrow();
    Snapshot left = loss.without(lost, check.queries());
    Set<Double> values = values(number, left);
    Set<Double> before = values(number, loss.snapshot()); // a sum over hosts falls by itself
    return values.stream()
        .filter(value -> values.size() == 1 && before.contains(value))
        .filter(value -> isOfHosts(value, hosts(number)))
        .filter(value -> isWorse(check, left, loss.fallen(left, number, fall)))
        .findFirst()
        .map(value ->
            "%s is %s at every voter that is left; if it counts nodes, declare it with counts-nodes"
                .formatted(name, SampleText.number(value)));
  }

  private boolean isWorse(Check check, Snapshot left, Snapshot fallen) {
    Map<String, Rating> before = new HashMap<>();
    CheckStatus now = check.rate(left, cluster.hostLabel());
    now.voters().forEach(voter -> before.put(voter.voter(), voter.rating()));
    for (VoterStatus voter : check.rate(fallen, cluster.hostLabel()).voters()) {
      if (voter.rating().isWorseThan(before.getOrDefault(voter.voter(), Rating.CRITICAL))) {
        return true;
      }
    }
    return false;
  }
}
