package dev.panopticon.core.cluster;

import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.check.Meaning;
import dev.panopticon.core.evidence.Kind;
import dev.panopticon.core.evidence.Position;
import dev.panopticon.core.evidence.ProbeSteps;
import dev.panopticon.core.evidence.RecentChange;
import dev.panopticon.core.evidence.Signs;
import dev.panopticon.core.internal.lazy.Memoized;
import dev.panopticon.core.node.Nodes;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Snapshot;
import java.time.Instant;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The troubles of one status, and the facts about them that rules and vetoes ask for. Not
 * thread-safe.
 */
final class Troubles {
  private final Cluster cluster;
  private final Topology topology;
  private final Snapshot snapshot;
  private final Supplier<Nodes> nodes;
  private final Map<String, List<CheckStatus>> checks;
  private final FaultPlaces places;
  private final RelatedTroubles related;
  private final ChangedServices changes;

  private final List<Trouble> troubles = new ArrayList<>();
  private final Map<Fault.Cause, Trouble> endedCauses = new HashMap<>();

  /** The faults of sound services that their proxy cannot reach. */
  private final BitSet unreached = new BitSet();

  /** For each fault that only repeats others, those others. */
  private final Map<Integer, List<Trouble>> repeated = new HashMap<>();

  private final List<Trouble> ofWorkloadList;
  private final List<Trouble> ofDns;
  private final Map<String, Boolean> isSilentExporter = new HashMap<>();
  private final Map<Integer, Boolean> isDownAlone = new HashMap<>();

  private final ProxyBackends backends;
  private final FailedCalls failedCalls;
  private final Supplier<SlowServices> slowServices;
  private final Supplier<InnerStacks> innerStacks;

  /**
   * Collects the troubles.
   *
   * @param ownChange returns the change of its own component that may have caused a fault
   * @param rating returns the rating of a check: the one in effect, or the one that is about to be
   * @param ratings the ratings of the components that follow from that
   */
  Troubles(
      Change.Scenario scenario,
      Supplier<Nodes> nodes,
      Map<String, List<CheckStatus>> checks,
      Map<String, Fault> history,
      Function<Fault, Optional<RecentChange>> ownChange,
      Function<CheckStatus, Rating> rating,
      RatingTable ratings) {
    this.cluster = scenario.cluster();
    this.topology = cluster.topology();
    this.snapshot = scenario.snapshot();
    this.checks = checks;
    this.nodes = nodes;
    this.places = new FaultPlaces(cluster, nodes, checks);
    this.related =
        new RelatedTroubles(
            cluster, id -> scenario.given().containsKey(id) ? Rating.HEALTHY : ratings.own(id));
    SameWorkloads workloads = new SameWorkloads(snapshot);
    UnreachedServices services = new UnreachedServices(scenario, checks, history);
    for (Component component : cluster.components()) {
      List<Trouble> own = new ArrayList<>();
      Rating given = scenario.given().getOrDefault(component.id(), Rating.HEALTHY);
      if (!given.isHealthy()) {
        own.add(add(component, given, null, null, null));
      }
      for (CheckStatus check : checks(component.id())) {
        Fault known = history.get(Fault.key(component.id(), check.check().id()));
        if (!rating.apply(check).isHealthy()) {
          own.add(add(component, rating.apply(check), check, known, null));
        }
        if (known != null && !Signs.isOwn(check)) { // an unanswered check keeps its place
          own.add(
              add(
                  component,
                  known.rating(),
                  check,
                  known,
                  known.asCause(known.rating(), false, true)));
        }
      }
      if (!own.isEmpty()) {
        related.add(component, own);
        workloads.add(component, checks(component.id()), own);
        services.effects(component, own).forEach(one -> unreached.set(one.index()));
      }
    }

    backends = new ProxyBackends(cluster, checks, related, one -> unreached.get(one.index()));
    failedCalls = new FailedCalls(checks, related);
    slowServices = new Memoized<>(() -> new SlowServices(cluster, faults(), checks, snapshot.at()));
    innerStacks = new Memoized<>(() -> new InnerStacks(cluster, faults()));
    faults().forEach(fault -> repeated.put(fault.index(), workloads.repeatedBy(fault)));
    ofWorkloadList = faults().stream().filter(one -> one.means(Meaning.DISCOVERY)).toList();
    ofDns =
        faults().stream()
            .filter(one -> one.isCritical() && one.isOf(Kind.PLATFORM))
            .filter(one -> one.component().checks().stream().anyMatch(Signs::isOfDns))
            .toList();
    changes = new ChangedServices(topology, faults(), ownChange);
  }

  private Trouble add(
      Component component,
      Rating rating,
      @Nullable CheckStatus check,
      @Nullable Fault history,
      Fault.@Nullable Cause remembered) {
    List<String> stacks =
        check == null
            ? component.stacks()
            : new FaultStacks(snapshot, nodes, cluster.hostLabel())
                .of(component, check, checks(component.id()));
    Trouble trouble =
        new Trouble(troubles.size(), component, stacks, rating, check, history, remembered);
    troubles.add(trouble);
    return trouble;
  }

  Cluster cluster() {
    return cluster;
  }

  RelatedTroubles related() {
    return related;
  }

  ChangedServices changes() {
    return changes;
  }

  ProxyBackends backends() {
    return backends;
  }

  FailedCalls failedCalls() {
    return failedCalls;
  }

  SlowServices slowServices() {
    return slowServices.get();
  }

  InnerStacks innerStacks() {
    return innerStacks.get();
  }

  /** Returns whether the requests to a trouble's component fail now, as badly as another fault. */
  boolean failsRequests(Trouble cause, Trouble fault) {
    return related
        .of(cause.component())
        .anyMatch(own -> own.isAsBadAs(fault) && own.showsFailures());
  }

  /**
   * Returns whether a backend fails its requests, or has had no pod for a minute, while its proxy
   * already fails requests for another reason. The start of those failures then says nothing about
   * this backend.
   */
  boolean isFurtherBackend(Trouble cause, Trouble fault) {
    Fault failures = fault.history();
    Position backend = cause.component().position();
    if (failures == null
        || failures.causes().isEmpty()
        || !fault.showsFailures()
        || !backend.isBehind(fault.component().id())) {
      return false;
    }
    return (cause.showsFailures() && backend.proxies().stream().anyMatch(cause::isReportedBy))
        || (cause.means(Meaning.PODS)
            && cause.isCritical()
            && cause
                .since()
                .filter(failures.since()::isBefore)
                .filter(since -> !snapshot.at().isBefore(since.plus(Signs.HARMLESS_AFTER)))
                .isPresent());
  }

  /** Returns whether a probe fails at a service whose other symptoms a trouble already explains. */
  boolean isLateProbe(Trouble cause, Trouble fault) {
    return backends.probeOf(fault).isPresent()
        && related
            .of(fault.component())
            .anyMatch(own -> own.showsFailures() && Timing.isKnownCause(cause, own));
  }

  /** Returns the current troubles in the order of the rule files, followed by the ended causes. */
  List<Trouble> list() {
    return troubles;
  }

  /** Returns the troubles that need an explanation. */
  List<Trouble> faults() {
    return troubles.stream().filter(Trouble::isOpen).toList();
  }

  /** Returns the fault of the discovery of workloads, if it has one. */
  Stream<Trouble> ofWorkloadList() {
    return ofWorkloadList.stream();
  }

  /** Returns the better reports on the workload that a fault is about. */
  List<Trouble> repeatedBy(Trouble fault) {
    return repeated.getOrDefault(fault.index(), List.of());
  }

  /**
   * Returns the earlier causes of a fault that have ended, while its queries may still see them.
   * Those that a test accepts become troubles of the status.
   */
  Stream<Trouble> endedCausesOf(Trouble fault, Predicate<Trouble> isAccepted) {
    Fault history = fault.history();
    CheckStatus check = fault.check();
    if (history == null || check == null || !Signs.isOwn(check.measured())) {
      return Stream.empty();
    }
    List<CheckStatus> siblings = checks(fault.component().id());
    List<Trouble> found = new ArrayList<>();
    for (Fault.Cause cause : history.causes()) {
      Instant end = cause.ended().orElse(snapshot.at());
      if (hasEnded(cause)
          && !(cause.isGuess() && changes.followsOwnRelease(fault))
          && (check.measured().rating().isHealthy()
              || snapshot
                  .at()
                  .isBefore(end.plus(Timing.aftermath(check, siblings, cluster.together()))))) {
        Fault.Cause ended = cause.with(false, Optional.of(end));
        Component repaired = cluster.component(cause.component()).orElseThrow();
        Trouble trouble =
            endedCauses.getOrDefault(
                ended,
                new Trouble(
                    troubles.size(),
                    repaired,
                    repaired.stacks(),
                    ended.rating(),
                    null,
                    null,
                    ended));
        if (isAccepted.test(trouble)) {
          if (endedCauses.putIfAbsent(ended, trouble) == null) {
            troubles.add(trouble);
          }
          found.add(trouble);
        }
      }
    }
    return found.stream();
  }

  private boolean hasEnded(Fault.Cause cause) {
    for (CheckStatus check : checks(cause.component())) {
      if (check.check().id().equals(cause.check())) {
        return check.isAnswered()
            && (cause.ended().isPresent() || cause.rating().isWorseThan(Diagnosis.upcoming(check)));
      }
    }
    return false;
  }

  /** Returns whether all that is known of a component is that its exporter refuses scrapes. */
  boolean isSilentExporter(Trouble trouble) {
    return isSilentExporter.computeIfAbsent(
        trouble.component().id(),
        id ->
            Signs.hasOnlySilentExporters(checks(id))
                && !HangingExporters.hasAny(trouble.component(), snapshot)
                && !Blindness.hasLostExporter(checks(id), nodes.get()));
  }

  /** Returns whether a fault is of a probe that gets the status 404. */
  boolean isNotFound(Trouble fault) {
    CheckStatus check = fault.check();
    return check != null && fault.isOf(Kind.PROBE) && ProbeSteps.isNotFound(check, snapshot);
  }

  /** Returns whether a fault is of a sound service that its proxy cannot reach. */
  boolean isUnreached(Trouble fault) {
    return unreached.get(fault.index());
  }

  /**
   * Returns whether enough instances are down to account for a symptom, and nothing took them down.
   */
  boolean isDownAlone(Trouble symptom) {
    return isDownAlone.computeIfAbsent(
        symptom.index(),
        key ->
            related
                .of(symptom.component())
                .filter(own -> own.isOwn() && own.isOfScrapes() && own.isAsBadAs(symptom))
                .anyMatch(own ->
                    BlameRule.KNOWN_DEPENDENCY.causes(own, this).isEmpty()
                        && BlameRule.BROKEN_MACHINE.causes(own, this).isEmpty()
                        && BlameRule.BLOCKED_SERVICE.causes(own, this).isEmpty()));
  }

  /**
   * Returns whether the instances of a fault's component stopped answering when a guessed
   * dependency failed.
   */
  boolean waitsFor(Trouble cause, Trouble fault) {
    Component service = fault.component();
    boolean needsStore = cause.isOf(Kind.STORE) && service.position().kind() == Kind.SERVICE;
    return (needsStore || fault.showsOnlyAbsence())
        && related
            .of(service)
            .filter(own -> own.isOfScrapes() || (needsStore && own.means(Meaning.PODS)))
            .anyMatch(down -> followsFrom(cause, down))
        && topology.impact(service, cause.component()).equals(Impact.maybe());
  }

  /**
   * Returns the outages of DNS that began as an exporter fell silent or lost its connection. Any
   * other measured fault of that system shows that it has broken too.
   */
  Stream<Trouble> ofDnsThatExporterLacks(Trouble fault) {
    Component system = fault.component();
    List<Trouble> own = related.of(system).filter(Trouble::isOwn).toList();
    if (ofDns.isEmpty() || !own.stream().allMatch(Trouble::showsOnlyAbsence)) {
      return Stream.empty();
    }
    return ofDns.stream()
        .filter(dns -> !dns.component().equals(system) && dns.component().sharesStackWith(system))
        .filter(dns ->
            own.stream()
                .filter(Trouble::isOfExporter)
                .anyMatch(exporter ->
                    Timing.followsAtOnce(dns, exporter) || Timing.isKnownCause(dns, exporter)));
  }

  private boolean followsFrom(Trouble cause, Trouble down) {
    boolean isNoneLeft = down.isAllDown() || (down.means(Meaning.PODS) && down.isCritical());
    return Timing.isKnownCause(cause, down)
        || Timing.followsSoon(cause, down)
        || (down.isAllDown() && Timing.followsAtOnce(cause, down))
        || (isNoneLeft
            && related.of(down.component()).anyMatch(own -> Timing.isKnownCause(cause, own)));
  }

  /** Returns whether a trouble is on machines that a fault has nothing to do with. */
  boolean isElsewhere(Trouble cause, Trouble fault) {
    CheckStatus broken = cause.check();
    CheckStatus effect = fault.check();
    return cause.component().representsMachines()
        && broken != null
        && effect != null
        && !places.match(cause, broken, fault, effect);
  }

  private List<CheckStatus> checks(String component) {
    return checks.getOrDefault(component, List.of());
  }
}
