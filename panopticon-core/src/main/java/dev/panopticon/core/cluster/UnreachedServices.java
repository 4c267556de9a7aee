package dev.panopticon.core.cluster;

import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.check.Meaning;
import dev.panopticon.core.evidence.Position;
import dev.panopticon.core.evidence.Signs;
import dev.panopticon.core.internal.traffic.Window;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Snapshot;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/**
 * Tells a service that fails from one that its proxy cannot reach. What a proxy measures counts
 * against the service, unless there is evidence that the service is sound.
 */
final class UnreachedServices {
  private UnreachedServices() {}

  /**
   * Returns the faults of a service that are only effects of a fault of its proxy.
   *
   * @param troubles all troubles of that service; at least one
   */
  static List<Trouble> effects(
      List<Trouble> troubles, List<CheckStatus> checks, Snapshot snapshot) {
    Position position = troubles.get(0).component().position();
    List<Trouble> reported =
        troubles.stream()
            .filter(one -> one.check() != null && position.isOfProxy(one.check().check()))
            .toList();
    if (reported.isEmpty()) {
      return reported;
    }
    List<CheckStatus> own =
        checks.stream().filter(one -> !position.isOfProxy(one.check())).toList();
    boolean isSound = own.stream().noneMatch(UnreachedServices::showsOwnFault);
    boolean isUnreached =
        servesOthers(reported, own, snapshot.at())
            || position.proxies().stream()
                .anyMatch(proxy -> cannotConnect(proxy, snapshot) || wasBlamed(proxy, reported));
    return isSound && isUnreached ? reported : List.of();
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
            .anyMatch(
                since ->
                    own.stream()
                        .filter(
                            check -> !since.plus(Signs.shortestRange(check.check())).isAfter(at))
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
