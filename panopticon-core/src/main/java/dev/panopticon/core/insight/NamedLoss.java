package dev.panopticon.core.insight;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.check.Voters;
import dev.panopticon.core.cluster.Change.Scenario;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Resolves the node names that a caller gives, and removes those nodes from a scenario. */
final class NamedLoss {
  private final Scenario before;
  private final NodeLoss loss;
  private final Set<String> hosts = new LinkedHashSet<>();
  private final Set<String> machines = new LinkedHashSet<>();
  private final Set<String> unknown = new LinkedHashSet<>();

  NamedLoss(Scenario before, List<String> names) {
    this.before = before;
    names.forEach(name -> hosts.add(Voters.host(name)));
    this.loss = new NodeLoss(before.cluster(), before.snapshot(), hosts);
    for (String name : names) {
      List<String> found = find(Voters.host(name));
      machines.addAll(found);
      if (found.isEmpty() && !isExpected(Voters.host(name)) && !isLostAlready(Voters.host(name))) {
        unknown.add(name);
      }
    }
  }

  private List<String> find(String host) {
    return loss.isKnown(host)
        ? List.of(loss.machines().machine(host))
        : nodes().stream().filter(host::equalsIgnoreCase).toList();
  }

  /** Returns whether a check names this host, and so counts it as lost while it has no samples. */
  private boolean isExpected(String host) {
    return before.cluster().components().stream()
        .flatMap(component -> component.checks().stream())
        .flatMap(check -> check.voters().names().stream())
        .anyMatch(name -> Voters.host(name).equalsIgnoreCase(host));
  }

  /** Returns whether an earlier change has removed the samples of this host. */
  private boolean isLostAlready(String host) {
    Map<Query, Answer> lost = new LinkedHashMap<>(before.snapshot().answers());
    lost.replaceAll((query, answer) ->
        answer instanceof Answer.Samples samples ? Answer.of(samples.lost()) : answer);
    return new NodeLoss(before.cluster(), before.snapshot().with(lost), hosts).isKnown(host);
  }

  /** Returns the names of all nodes that have samples. */
  List<String> nodes() {
    return loss.places().nodes();
  }

  /** Returns the names that belong to no node. */
  Set<String> unknown() {
    return unknown;
  }

  /** Returns a remark for each name that may belong to several machines. */
  List<String> ambiguities() {
    return loss.machines().ambiguities(hosts);
  }

  /** Returns whether a component has samples of one of the nodes, or a number that counts it. */
  boolean touches(Component component) {
    List<Query> queries =
        component.checks().stream().flatMap(check -> check.queries().stream()).toList();
    return loss.sampleNodes().allNodes(queries).intersects(loss.places().of(machines))
        || queries.stream()
            .flatMap(query -> loss.counts(query).stream())
            .anyMatch(count -> machines.stream().anyMatch(count.counted()::contains));
  }

  /** Returns whether the voters of a check are hosts, or one is named after one of the nodes. */
  boolean hasNodesAsVoters(Check check) {
    SampleNodes samples = loss.sampleNodes();
    List<String> by = check.voters().by();
    return by.stream().anyMatch(samples::isOfHost)
        || check.queries().stream()
            .flatMap(query -> loss.samples(query).stream())
            .flatMap(sample -> by.stream().map(sample.labels()::value))
            .anyMatch(name -> machines.contains(loss.machines().machine(Voters.host(name))));
  }

  /** Returns the scenario after the loss. */
  Scenario apply() {
    List<String> remarks = new ArrayList<>();
    for (String name : unknown) {
      remarks.add(
          "no sample comes from the host %s, so the effect of losing it is unknown"
              .formatted(name));
    }
    remarks.addAll(loss.machines().remarks(hosts));
    remarks.addAll(new UndeclaredNodeCounts(before.cluster(), loss).remarks(machines));
    Scenario after =
        before
            .withSnapshot(loss.without(machines, before.snapshot().answers().keySet()))
            .withRemarks(remarks);
    return unknown.isEmpty() ? after : withoutCertainty(after, Answer.failed(remarks.get(0)));
  }

  /** Returns the scenario {@code after} the loss, assuming that undeclared totals count nodes. */
  Scenario withLowerTotals(Scenario after) {
    return after.withSnapshot(
        UndeclaredTotals.lower(before.cluster(), loss, machines, after.snapshot()));
  }

  /**
   * Makes all checks unknown unless they are critical, because any sample may come from the node
   * that was not found.
   */
  private static Scenario withoutCertainty(Scenario scenario, Answer failure) {
    Set<Query> certain = new HashSet<>();
    evaluate(scenario).components().stream()
        .flatMap(component -> component.checks().stream())
        .filter(check -> check.rating() == Rating.CRITICAL)
        .map(CheckStatus::check)
        .forEach(check -> certain.addAll(check.queries()));
    Scenario doubted = failing(scenario, certain, failure);
    return evaluate(doubted).rating().isWorseThan(Rating.WARNING)
        ? doubted
        : failing(scenario, Set.of(), failure);
  }

  private static ClusterStatus evaluate(Scenario scenario) {
    return scenario.cluster().evaluate(scenario.snapshot()).whatIf(same -> scenario);
  }

  private static Scenario failing(Scenario scenario, Set<Query> except, Answer failure) {
    Map<Query, Answer> answers = new LinkedHashMap<>(scenario.snapshot().answers());
    answers.replaceAll((query, answer) ->
        answer instanceof Answer.Samples && !except.contains(query) ? failure : answer);
    return scenario.withSnapshot(scenario.snapshot().with(answers));
  }
}
