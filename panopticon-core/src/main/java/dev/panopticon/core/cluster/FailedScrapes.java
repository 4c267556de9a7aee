package dev.panopticon.core.cluster;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.Check.ExporterSignal;
import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.check.Meaning;
import dev.panopticon.core.check.VoterStatus;
import dev.panopticon.core.evidence.Kind;
import dev.panopticon.core.evidence.Signs;
import dev.panopticon.core.internal.machine.UnreadyPods;
import dev.panopticon.core.node.Nodes;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.rating.Vote;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.Snapshot;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The rule for any component whose targets cannot be scraped: if nothing else makes it critical,
 * and a proxy, Kubernetes or another target on the same machine shows that it works, it is unknown.
 */
record FailedScrapes(
    Cluster cluster,
    Snapshot snapshot,
    Map<String, List<CheckStatus>> checks,
    Supplier<Nodes> nodes,
    Supplier<Witnesses> witnesses) {

  /** Returns the checks of a component, if the rule changes them. */
  Optional<List<CheckStatus>> lowered(Component component) {
    List<CheckStatus> own = checksOf(component);
    if (own.stream().noneMatch(one -> one.rating() == Rating.CRITICAL)) {
      return Optional.empty();
    }
    Predicate<CheckStatus> isUnseen = one -> lacksScrapes(one) || hasOnlyOldSamples(one, component);
    Rating ofDeadTargets = isAgent(component) ? Rating.UNKNOWN : Rating.CRITICAL;
    boolean isDown =
        scrapes(component).anyMatch(one -> one.isAnswered() && one.rating() == ofDeadTargets);
    if (!own.stream().filter(one -> one.rating() == Rating.CRITICAL).allMatch(isUnseen)) {
      return Optional.empty();
    }
    return (isDown ? proxy(component).or(() -> kubernetes(component)) : Optional.<String>empty())
        .or(() -> neighbours(component))
        .map(proof ->
            "cannot see %s: it does not answer scrapes, but %s"
                .formatted(Blindness.name(component), proof))
        .or(() -> blindAgents(component))
        .map(reason ->
            own.stream()
                .map(one ->
                    isUnseen.test(one) && !staysWarning(component, one) ? one.asBlind(reason) : one)
                .toList());
  }

  /** Evidence that machines work must not make any of their checks worse. */
  private static boolean staysWarning(Component component, CheckStatus check) {
    return component.representsMachines() && check.rating() == Rating.WARNING;
  }

  private Optional<String> proxy(Component component) {
    return component.position().proxies().stream()
        .filter(proxy ->
            Symptoms.isSeenWorking(
                checksOf(component).stream()
                    .filter(one -> proxy.checks().contains(one.check().id()))
                    .toList()))
        .reduce((earlier, later) -> later)
        .map(proxy -> proxy.id() + " sees it serve its requests");
  }

  private Optional<String> kubernetes(Component component) {
    boolean areReady =
        component.checks().stream().anyMatch(Signs::isReadiness)
            ? areReady(checksOf(component))
            : hasReadyTargets(component);
    return areReady && !hasFailingCaller(component)
        ? Optional.of("Kubernetes says that its pods are ready")
        : Optional.empty();
  }

  /** Returns whether a component has checks on its pods, and these show them to be ready. */
  static boolean areReady(List<CheckStatus> checks) {
    List<CheckStatus> pods = checks.stream().filter(one -> Signs.isReadiness(one.check())).toList();
    return !pods.isEmpty()
        && pods.stream()
            .allMatch(one -> one.rating().isHealthy() && Signs.votes(one).healthy() > 0);
  }

  /**
   * The pod of an exporter is ready while its system hangs. That of a proxy is ready while no user
   * can reach it, and then no caller would fail.
   */
  private boolean hasReadyTargets(Component component) {
    if (component.position().kind() == Kind.PROXY
        || scrapes(component)
            .anyMatch(one -> Signs.isScrape(one.check()) || Signs.votes(one).silent() > 0)) {
      return false;
    }
    List<Labels> down =
        scrapes(component)
            .flatMap(one -> one.check().queries().stream())
            .flatMap(query ->
                snapshot.answer(query) instanceof Answer.Samples found
                    ? found.samples().stream()
                    : Stream.<Sample>empty())
            .filter(one -> one.value() == 0)
            .map(Sample::labels)
            .toList();
    return !down.isEmpty()
        && down.stream().allMatch(UnreadyPods.in(snapshot, cluster.coverage().pods())::isReady)
        && !witnesses.get().isSuspect(component.id());
  }

  /** A pod without a readiness probe stays ready while it hangs. */
  private boolean hasFailingCaller(Component component) {
    Topology topology = cluster.topology();
    boolean hasUsers =
        component.position().kind() == Kind.STORE
            || component.checks().stream().anyMatch(Check::isSymptom);
    return hasUsers
        && topology
            .components(topology.usersOf(component))
            .filter(user -> user.position().kind() != Kind.PROXY)
            .flatMap(user -> checksOf(user).stream())
            .anyMatch(one ->
                one.check().isSymptom() && one.rating() == Rating.CRITICAL && !lacksScrapes(one));
  }

  /** If the unseen machines are a minority, they do not account for a critical rating. */
  private Optional<String> neighbours(Component component) {
    // A component that rates nothing but scrapes takes them for its measurement.
    boolean onlyReports =
        observesMachines(component) && !component.checks().stream().allMatch(Check::isUp);
    if (!onlyReports || scrapes(component).anyMatch(one -> Nodes.unnamed(one) > 0)) {
      return Optional.empty();
    }
    Set<String> unseen = down(component);
    if (unseen.isEmpty() || unseen.size() < answering(component).size()) {
      return Optional.empty();
    }
    return workingServices(unseen)
        .or(() -> component.representsMachines() ? otherTargets(unseen) : Optional.empty());
  }

  /**
   * Agents that answer, but cannot read what they watch, need no witness. If one of them can, the
   * missing samples may be of its machine.
   */
  private Optional<String> blindAgents(Component component) {
    Set<String> blind = blind(component);
    return !blind.isEmpty() && down(component).isEmpty() && blind.containsAll(answering(component))
        ? Optional.of(
            "cannot see %s: the exporter on %s reports none"
                .formatted(Blindness.name(component), String.join(", ", blind)))
        : Optional.empty();
  }

  private Set<String> blind(Component component) {
    return checksOf(component).stream()
        .filter(one -> one.check().exporter().equals(Optional.of(ExporterSignal.CONNECTION)))
        .filter(one -> isAgent(component))
        .flatMap(one -> one.voters().stream())
        .filter(VoterStatus::provesFault)
        .map(nodes.get()::of)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /**
   * Any target that answers on a machine shows that it is not lost. An exporter that cannot reach
   * its system does not, because it may run elsewhere.
   */
  private Optional<String> otherTargets(Set<String> unseen) {
    Set<String> reached = new HashSet<>();
    for (Component other : cluster.components()) {
      Set<String> own = new HashSet<>(answering(other));
      checksOf(other).stream()
          .filter(one -> Signs.isLiveness(one.check()) && !one.check().isUp())
          .flatMap(one -> one.voters().stream())
          .filter(one -> one.vote() != Vote.HEALTHY)
          .forEach(one -> own.remove(nodes.get().of(one)));
      reached.addAll(own);
    }
    return reached.containsAll(unseen) && nodes.get().answering().containsAll(unseen)
        ? Optional.of("other targets on the same machines do")
        : Optional.empty();
  }

  /** Containers need more: a service that works on each machine, and no other target down there. */
  private Optional<String> workingServices(Set<String> unseen) {
    Set<String> working = new HashSet<>();
    for (Component other : cluster.components()) {
      if (!observesMachines(other) && !Collections.disjoint(down(other), unseen)) {
        return Optional.empty();
      }
      if (Symptoms.isSeenWorking(checksOf(other))) {
        working.addAll(answering(other));
      }
    }
    return working.containsAll(unseen)
        ? Optional.of("services on the same machines serve their requests")
        : Optional.empty();
  }

  /**
   * An agent such as cAdvisor only reports on others, so its rules rate a failed scrape unknown.
   */
  private boolean isAgent(Component component) {
    return scrapes(component).anyMatch(one -> one.check().bands().otherwise() == Rating.UNKNOWN);
  }

  private boolean observesMachines(Component component) {
    return component.representsMachines() || isAgent(component);
  }

  /** Samples with a timestamp of their own outlive such an agent by five minutes. */
  private boolean hasOnlyOldSamples(CheckStatus check, Component component) {
    if (check.rating().isHealthy() || !isAgent(component)) {
      return false;
    }
    List<String> failing =
        check.voters().stream().filter(VoterStatus::provesFault).map(nodes.get()::of).toList();
    Set<String> unseen = new HashSet<>(down(component));
    unseen.addAll(blind(component));
    return !failing.isEmpty() && check.check().exporter().isEmpty() && unseen.containsAll(failing);
  }

  /** Returns whether failed scrapes alone would make a check fail as it does. */
  private static boolean lacksScrapes(CheckStatus check) {
    return !check.rating().isHealthy()
        && check.isAnswered()
        && (check.check().isUp()
            || !Signs.provesFault(check)
            || check.check().meaning() == Meaning.TRAFFIC);
  }

  private Set<String> down(Component component) {
    return machines(component, vote -> vote != Vote.HEALTHY);
  }

  private Set<String> answering(Component component) {
    return machines(component, vote -> vote == Vote.HEALTHY);
  }

  private Set<String> machines(Component component, Predicate<Vote> scrape) {
    return scrapes(component)
        .flatMap(one -> one.voters().stream())
        .filter(one -> scrape.test(one.vote()))
        .map(nodes.get()::of)
        .filter(name -> !name.isEmpty())
        .collect(Collectors.toSet());
  }

  private Stream<CheckStatus> scrapes(Component component) {
    return checksOf(component).stream().filter(one -> one.check().isUp());
  }

  private List<CheckStatus> checksOf(Component component) {
    return checks.getOrDefault(component.id(), List.of());
  }
}
