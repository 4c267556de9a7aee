package dev.panopticon.core.cluster;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.check.Meaning;
import dev.panopticon.core.check.VoterStatus;
import dev.panopticon.core.evidence.Kind;
import dev.panopticon.core.evidence.Position;
import dev.panopticon.core.evidence.Signs;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Diagnoses each backend of a proxy, and each address of a probe, on its own. Not thread-safe.
 *
 * <p>A service has a <i>copy</i> of the checks of its proxies and probes, limited to its own
 * backends and addresses. So the voters of the copies show who owns each of them.
 */
final class ProxyBackends {

  private final Cluster cluster;
  private final Map<String, List<CheckStatus>> checks;
  private final RelatedTroubles related;
  private final Predicate<Trouble> isUnreached;
  private final Map<Integer, Failing> byFault = new HashMap<>();

  /**
   * The backends that fail one check. There are none if the check is not by backend.
   *
   * @param owners the services that they lead to
   * @param unreached those of the owners that are sound
   * @param hasUnowned whether one of them leads to no known service
   */
  private record Failing(Set<Component> owners, List<Component> unreached, boolean hasUnowned) {
    static final Failing NONE = new Failing(Set.of(), List.of(), false);
  }

  ProxyBackends(
      Cluster cluster,
      Map<String, List<CheckStatus>> checks,
      RelatedTroubles related,
      Predicate<Trouble> isUnreached) {
    this.cluster = cluster;
    this.checks = checks;
    this.related = related;
    this.isUnreached = isUnreached;
  }

  /**
   * Returns a check of a proxy or probe that is a root cause, without the backends that fail for
   * reasons of their own.
   */
  static CheckStatus ownPart(CheckStatus check, ComponentStatus proxy, ClusterStatus status) {
    if (proxy.role() != Role.ROOT_CAUSE || !proxy.component().position().isEntrance()) {
      return check;
    }
    String id = proxy.component().id();
    String copy = Position.Proxy.copyId(id, check.check().id());
    Set<String> ofOthers =
        status.components().stream()
            .filter(
                one -> one.component().position().isBehind(id) && !one.explainedBy().contains(id))
            .flatMap(one -> one.troubled().stream())
            .filter(one -> one.check().id().equals(copy))
            .flatMap(one -> one.voters().stream())
            .map(VoterStatus::voter)
            .collect(Collectors.toSet());
    CheckStatus own = check.naming(voter -> !ofOthers.contains(voter.voter()));
    return !ofOthers.isEmpty() && own.voters().stream().anyMatch(VoterStatus::provesFault)
        ? own
        : check;
  }

  /**
   * Returns a clause on whose fault a symptom of a proxy is, or an empty string. A proxy that
   * answers only reports on its backends, unless it is known to fail a sound service.
   */
  static String whoFails(CheckStatus symptom, ComponentStatus proxy, ClusterStatus status) {
    Check check = symptom.check();
    String id = proxy.component().id();
    Position position = proxy.component().position();
    if (Signs.isBlackboxProbe(check)) {
      // A host that leads to no known service has only the checks of its proxy and its probe.
      return position.proxies().size() > 1
              && proxy.component().checks().stream().allMatch(position::isOfProxy)
          ? "; its proxy runs"
          : "";
    }
    if (position.kind() != Kind.PROXY
        || !(check.meaning() == Meaning.REQUESTS || Signs.isLatency(check))
        || !Signs.hasIndependentVoters(check)
        || proxy.troubled().stream().anyMatch(one -> !one.check().isSymptom())) {
      return "";
    }
    boolean failsSoundService =
        status.components().stream()
            .anyMatch(
                one -> one.component().position().isBehind(id) && one.explainedBy().contains(id));
    return failsSoundService ? "" : "; the proxy itself answers";
  }

  /** Returns the faults of the services that report all the failures of a proxy or probe. */
  Stream<Trouble> ofOwners(Trouble fault) {
    Failing failing = failing(fault);
    return failing.hasUnowned || !failing.unreached.isEmpty()
        ? Stream.empty()
        : failing.owners.stream()
            .filter(owner -> related.of(owner).anyMatch(one -> one.isCopyOf(fault)))
            .flatMap(related::of)
            .filter(one -> one.isOpen() && one.isAsBadAs(fault));
  }

  /**
   * Returns the outages of the services behind a proxy, if none has an instance left. A proxy that
   * discovers its backends then drops their routes, so its failures name no backend.
   */
  Stream<Trouble> ofDroppedBackends(Trouble fault) {
    List<List<Trouble>> outages =
        cluster.components().stream()
            .filter(one -> one.position().isBehind(fault.component().id()))
            .map(one -> related.of(one).filter(ProxyBackends::leavesNoInstance).toList())
            .toList();
    return outages.contains(List.<Trouble>of())
        ? Stream.empty()
        : outages.stream().flatMap(List::stream);
  }

  private static boolean leavesNoInstance(Trouble trouble) {
    return trouble.isCritical() && (trouble.isOfScrapes() || trouble.means(Meaning.PODS));
  }

  /** Returns the probe that a fault is a copy from, if there is one. */
  Optional<Component> probeOf(Trouble fault) {
    return fault.component().position().proxies().stream()
        .filter(fault::isReportedBy)
        .flatMap(one -> cluster.component(one.id()).stream())
        .filter(one -> one.position().kind() == Kind.PROBE)
        .findFirst();
  }

  /** Returns the faults of DNS and of the proxies between a probe and the service that it fails. */
  Stream<Trouble> ofEntrances(Trouble fault) {
    Topology topology = cluster.topology();
    return probeOf(fault).stream()
        .flatMap(probe ->
            topology
                .components(topology.usedBy(probe))
                .filter(used -> !used.position().isBehind(probe.id())))
        .filter(used ->
            used.sharesStackWith(fault.component())
                || fault.component().position().isBehind(used.id()))
        .flatMap(related::of)
        .filter(one -> one.isOf(Kind.PROXY) ? !one.isSymptom() : one.isOf(Kind.PLATFORM))
        .filter(one -> one.isOpen() && one.isAsBadAs(fault));
  }

  /** Returns whether a trouble of a proxy or probe passes on the failures of another service. */
  boolean isOfOtherService(Trouble cause, Trouble fault) {
    Failing failing = failing(cause);
    boolean isOwn =
        failing.unreached.contains(fault.component())
            || (isUnreached.test(fault)
                && (failing.hasUnowned
                    || failing.owners.contains(fault.component())
                    || Timing.isKnownCause(cause, fault)));
    return fault.component().position().isBehind(cause.component().id())
        && !isOwn
        && failing.owners.stream().anyMatch(owner -> !owner.equals(fault.component()));
  }

  /** Returns whether a trouble is only on the way to other backends than those that fail. */
  boolean isOffTheWay(Trouble cause, Trouble fault) {
    Failing failing = failing(fault);
    if (failing.equals(Failing.NONE)) {
      return false;
    }
    Collection<Component> ends = failing.unreached.isEmpty() ? failing.owners : failing.unreached;
    if (failing.owners.contains(cause.component()) && !ends.contains(cause.component())) {
      return true; // a sound service is not out of reach because another one fails
    }
    if (failing.hasUnowned
        && fault.isOf(Kind.PROXY)
        && cause.component().position().isBehind(fault.component().id())) {
      return true; // its own backends are known, and are not all that fail
    }
    if (!failing.hasUnowned && ends.stream().anyMatch(owner -> leadsTo(owner, cause))) {
      return false;
    }
    boolean isOfWholeProxy =
        cause.isOf(Kind.PROXY) && (!cause.isSymptom() || !failing.unreached.isEmpty());
    Topology topology = cluster.topology();
    return topology
        .components(topology.usedBy(fault.component()))
        .filter(used -> !used.position().isBehind(fault.component().id()))
        .noneMatch(used ->
            (fault.isOf(Kind.PROBE) && used.position().kind() == Kind.PROXY)
                ? isOfWholeProxy && used.equals(cause.component())
                : leadsTo(used, cause));
  }

  private boolean leadsTo(Component from, Trouble cause) {
    return from.equals(cause.component()) || cluster.topology().mayNeed(from, cause.component());
  }

  private Failing failing(Trouble fault) {
    return fault.isSymptom() && (fault.isOf(Kind.PROXY) || fault.isOf(Kind.PROBE))
        ? byFault.computeIfAbsent(fault.index(), index -> findFailing(fault))
        : Failing.NONE;
  }

  private Failing findFailing(Trouble fault) {
    Set<String> names =
        fault
            .failingVoters()
            .filter(voter -> !fault.rating().isWorseThan(voter.rating()))
            .map(VoterStatus::voter)
            .collect(Collectors.toCollection(HashSet::new));
    Set<String> unowned = new HashSet<>(names);
    Fault history = fault.history();
    if (names.isEmpty() && history != null) { // a hold time keeps the fault
      names.addAll(history.instances());
      unowned.addAll(history.causes().isEmpty() ? history.recentInstances() : List.of());
    }
    Set<Component> owners = new LinkedHashSet<>();
    boolean isByBackend = false;
    for (Component service : cluster.components()) {
      for (CheckStatus copy : copies(fault, service)) {
        isByBackend = true;
        for (VoterStatus voter : copy.voters()) {
          if (names.contains(voter.voter())) {
            owners.add(service);
            unowned.remove(voter.voter());
          }
        }
      }
    }
    return new Failing(
        owners,
        owners.stream().filter(owner -> related.of(owner).anyMatch(isUnreached)).toList(),
        isByBackend && !unowned.isEmpty());
  }

  /**
   * All checks of a probe have the same addresses, so any copy shows their owner. The same holds
   * for a check that cannot be copied, because it compares a backend with the whole proxy.
   */
  private List<CheckStatus> copies(Trouble fault, Component service) {
    Check original = Objects.requireNonNull(fault.check()).check();
    String copy = Position.Proxy.copyId(fault.component().id(), original.id());
    return service.position().proxies().stream()
        .filter(proxy -> proxy.id().equals(fault.component().id()))
        .flatMap(proxy ->
            checks.getOrDefault(service.id(), List.of()).stream()
                .filter(one -> proxy.checks().contains(one.check().id()))
                .filter(one ->
                    fault.isOf(Kind.PROBE)
                        || one.check().id().equals(copy)
                        || (original.requests().isEmpty() && !proxy.checks().contains(copy))))
        .filter(one -> one.check().voters().by().equals(original.voters().by()))
        .toList();
  }
}
