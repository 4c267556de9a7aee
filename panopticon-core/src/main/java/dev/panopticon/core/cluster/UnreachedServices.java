package dev.panopticon.core.cluster;

import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.check.Meaning;
import dev.panopticon.core.evidence.Kind;
import dev.panopticon.core.evidence.Position;
import dev.panopticon.core.evidence.Signs;
import dev.panopticon.core.internal.traffic.Window;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Snapshot;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Tells a service that fails from one that its proxy cannot reach. What a proxy measures counts
 * against the service, unless there is evidence that the service is sound.
 */
final class UnreachedServices {
  private final Cluster cluster;
  private final Map<String, List<CheckStatus>> checks;
  private final Map<String, Fault> history;
  private final Snapshot snapshot;
  private final Map<String, Boolean> failsAll = new HashMap<>();

  UnreachedServices(
      Change.Scenario scenario, Map<String, List<CheckStatus>> checks, Map<String, Fault> history) {
    this.cluster = scenario.cluster();
    this.snapshot = scenario.snapshot();
    this.checks = checks;
    this.history = history;
  }

  /**
   * Returns the faults of a service that are only effects of a fault of its proxy or probe.
   *
   * @param troubles all troubles of that service
   */
  List<Trouble> effects(Component service, List<Trouble> troubles) {
    Position position = service.position();
    List<Trouble> reported =
        troubles.stream()
            .filter(one -> position.proxies().stream().anyMatch(one::isReportedBy))
            .toList();
    if (reported.isEmpty()) {
      return reported;
    }
    List<CheckStatus> own =
        checks(service).filter(one -> !position.isOfProxy(one.check())).toList();
    boolean isUnreached =
        own.stream().noneMatch(UnreachedServices::showsOwnFault)
            && position.proxies().stream().anyMatch(proxy -> isAtFault(proxy, reported, own));
    return isUnreached ? reported : List.of();
  }

  /**
   * On Kubernetes, the Ingress and the Service belong to the workload, so its proxy is only at
   * fault if it fails all backends. Elsewhere, a route is part of the proxy's configuration.
   */
  private boolean isAtFault(Position.Proxy proxy, List<Trouble> reported, List<CheckStatus> own) {
    List<Trouble> ofProxy = reported.stream().filter(one -> one.isReportedBy(proxy)).toList();
    if (wasBlamed(proxy, ofProxy)) {
      return true;
    }
    if (cluster
        .component(proxy.id())
        .filter(one -> one.position().kind() == Kind.PROBE)
        .isPresent()) {
      return reported.stream().filter(Trouble::isCritical).allMatch(one -> one.means(Meaning.PROBE))
          && failsAll(proxy);
    }
    return (cannotConnect(proxy, snapshot) || servesOthers(ofProxy, own, snapshot.at()))
        && (own.stream().noneMatch(one -> one.check().meaning() == Meaning.PODS)
            || own.stream().anyMatch(one -> Signs.isOfContainers(one.check()))
            || failsAll(proxy));
  }

  private boolean failsAll(Position.Proxy proxy) {
    return failsAll.computeIfAbsent(proxy.id(), this::haveFailedTogether);
  }

  /**
   * Returns whether several services of a proxy or probe began to fail together, and none works.
   */
  private boolean haveFailedTogether(String proxy) {
    int failing = 0;
    List<Instant> starts = new ArrayList<>();
    for (Component service : cluster.components()) {
      List<CheckStatus> copies =
          service.position().proxies().stream()
              .filter(one -> one.id().equals(proxy))
              .flatMap(
                  one -> checks(service).filter(check -> one.checks().contains(check.check().id())))
              .filter(check -> Signs.countsFailures(check.check()))
              .toList();
      Optional<CheckStatus> failed =
          copies.stream().filter(one -> !Diagnosis.upcoming(one).isHealthy()).findFirst();
      if (failed.isPresent()) {
        failing++;
        failed
            .map(one -> history.get(Fault.key(service.id(), one.check().id())))
            .ifPresent(fault -> starts.add(fault.since()));
      } else if (copies.stream().anyMatch(UnreachedServices::getsAnswers)) {
        return false;
      }
    }
    return failing > 1
        && (starts.isEmpty()
            || Timing.followsAtOnce(Collections.min(starts), Collections.max(starts)));
  }

  private static boolean getsAnswers(CheckStatus check) {
    return Signs.isProbe(check.check())
        ? Signs.votes(check).healthy() > 0
        : Symptoms.seesTraffic(check);
  }

  private Stream<CheckStatus> checks(Component component) {
    return checks.getOrDefault(component.id(), List.of()).stream();
  }

  private static boolean showsOwnFault(CheckStatus check) {
    Rating rating = Diagnosis.upcoming(check);
    return (rating == Rating.CRITICAL && check.check().meaning() != Meaning.TRAFFIC)
        || (check.check().isUp() && Signs.provesFault(check));
  }

  /** Prometheus has reached the service all the time, and the proxy does not. */
  private static boolean cannotConnect(Position.Proxy proxy, Snapshot snapshot) {
    return proxy.unreached().stream()
            .map(snapshot::answer)
            .anyMatch(
                answer -> answer instanceof Answer.Samples found && !found.samples().isEmpty())
        && proxy.interrupted().stream()
            .map(snapshot::answer)
            .allMatch(
                answer -> answer instanceof Answer.Samples found && found.samples().isEmpty());
  }

  /** The service was dropped a while ago, has failed no request, and still serves other callers. */
  private static boolean servesOthers(List<Trouble> reported, List<CheckStatus> own, Instant at) {
    return reported.stream()
            .filter(one -> one.check() != null && Signs.isProbe(one.check().check()))
            .filter(one -> one.rating() == Rating.CRITICAL)
            .flatMap(one -> one.since().stream())
            .anyMatch(since ->
                own.stream()
                    .filter(check -> !since.plus(Signs.shortestRange(check.check())).isAfter(at))
                    .anyMatch(Symptoms::seesTraffic))
        && own.stream()
            .flatMap(check -> check.voters().stream())
            .noneMatch(
                voter -> voter.values().getOrDefault(Window.LONG.name(Window.FAILED), 0.0) > 0);
  }

  /** The evidence ends before the failed requests have left their window. */
  private static boolean wasBlamed(Position.Proxy proxy, List<Trouble> reported) {
    return reported.stream()
        .flatMap(one -> Stream.ofNullable(one.history()))
        .flatMap(fault -> fault.causes().stream())
        .anyMatch(cause -> cause.wasInEffect() && cause.component().equals(proxy.id()));
  }
}
