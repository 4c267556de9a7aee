package dev.panopticon.core.cluster;

import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.check.VoterStatus;
import dev.panopticon.core.evidence.Signs;
import dev.panopticon.core.rating.Rating;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads from symptom checks what users get. */
final class Symptoms {
  private Symptoms() {}

  /** Returns whether all symptoms are measured as healthy, and one of them sees real traffic. */
  static boolean isSeenWorking(List<CheckStatus> checks) {
    return !hasBadSymptom(checks)
        && !hasNoTargets(checks)
        && symptoms(checks).anyMatch(Symptoms::seesTraffic);
  }

  /** The symptoms of a service that may be scaled to zero stay healthy without any instance. */
  private static boolean hasNoTargets(List<CheckStatus> checks) {
    List<CheckStatus> scrapes = checks.stream().filter(one -> one.check().isUp()).toList();
    return !scrapes.isEmpty()
        && scrapes.stream()
            .allMatch(one ->
                one.check().exporter().isEmpty()
                    && one.votes().filter(votes -> votes.expected() == 0).isPresent());
  }

  /** Returns whether a symptom is measured as not healthy, even if a hold time delays that. */
  static boolean hasBadSymptom(List<CheckStatus> checks) {
    return symptoms(checks).anyMatch(check -> !check.measured().rating().isHealthy());
  }

  static boolean seesTraffic(CheckStatus check) {
    return check.voters().stream().anyMatch(VoterStatus::provesWork);
  }

  static ServiceState ofComponent(List<CheckStatus> checks) {
    boolean isGone =
        checks.stream().anyMatch(one -> one.rating() == Rating.CRITICAL)
            && symptoms(checks).findAny().isPresent()
            && hasNoTargets(checks);
    if (isGone || has(checks, Rating.CRITICAL)) {
      return ServiceState.FAILING;
    }
    if (has(checks, Rating.WARNING)) {
      return ServiceState.DEGRADED;
    }
    return isSeenWorking(checks) && symptoms(checks).allMatch(check -> check.rating().isHealthy())
        ? ServiceState.WORKING
        : ServiceState.NOT_MEASURED;
  }

  /**
   * Returns the worst state of the components. The cluster only counts as working if no symptom is
   * in doubt, and only as failing if it is critical, which a redundancy group or a cap may prevent.
   */
  static ServiceState ofCluster(Rating rating, Collection<ComponentStatus> components) {
    List<ServiceState> states = components.stream().map(ComponentStatus::service).toList();
    if (states.contains(ServiceState.FAILING) && rating == Rating.CRITICAL) {
      return ServiceState.FAILING;
    }
    if (states.contains(ServiceState.FAILING) || states.contains(ServiceState.DEGRADED)) {
      return ServiceState.DEGRADED;
    }
    Set<String> working =
        components.stream()
            .filter(component -> component.service() == ServiceState.WORKING)
            .map(component -> component.component().id())
            .collect(Collectors.toSet());
    boolean isInDoubt =
        components.stream()
            .anyMatch(component ->
                hasBadSymptom(component.checks()) || mayKeepUsersOut(component, working));
    return !working.isEmpty() && !isInDoubt ? ServiceState.WORKING : ServiceState.NOT_MEASURED;
  }

  /** A broken proxy can keep users out while the service behind it still sees some traffic. */
  private static boolean mayKeepUsersOut(ComponentStatus component, Set<String> working) {
    return component.own() == Rating.CRITICAL
        && !working.contains(component.component().id())
        && component.component().dependencies().stream()
            .anyMatch(edge -> working.contains(edge.on()));
  }

  /** Behind a separate exporter, missing samples say nothing about what users get. */
  private static boolean has(List<CheckStatus> checks, Rating rating) {
    boolean hasExporter = checks.stream().anyMatch(check -> check.check().exporter().isPresent());
    return symptoms(checks)
        .filter(check -> check.isAnswered() && check.rating() == rating)
        .anyMatch(check -> !hasExporter || !isOnlySilent(check));
  }

  private static boolean isOnlySilent(CheckStatus check) {
    return check
        .votes()
        .filter(votes -> votes.silent() > 0 && votes.healthy() + votes.silent() == votes.expected())
        .isPresent();
  }

  private static Stream<CheckStatus> symptoms(List<CheckStatus> checks) {
    return checks.stream().filter(check -> Signs.isOfUsers(check.check()));
  }
}
