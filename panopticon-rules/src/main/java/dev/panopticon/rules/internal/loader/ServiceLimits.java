package dev.panopticon.rules.internal.loader;

import dev.panopticon.core.internal.text.Durations;
import dev.panopticon.core.internal.traffic.FailureRule;
import dev.panopticon.core.internal.traffic.LatencyRule;
import dev.panopticon.core.internal.traffic.Limits;
import dev.panopticon.core.internal.traffic.RatedRequests;
import dev.panopticon.core.internal.traffic.TrafficRule;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.rules.internal.loader.LoadedCluster.LoadedCheck;
import dev.panopticon.rules.internal.loader.LoadedCluster.LoadedComponent;
import dev.panopticon.rules.internal.loader.source.PackHeader;
import dev.panopticon.rules.internal.yaml.Node.Mapping;
import dev.panopticon.rules.internal.yaml.Node.Scalar;
import dev.panopticon.rules.problem.Place;
import java.time.Duration;
import java.util.Comparator;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Gives the checks that a proxy makes by backend the limits of a service, so that a service is
 * rated the same whether it or the proxy counts its requests.
 */
record ServiceLimits(Context ofProxy) {
  // The limits of the check `requests` in service.yaml.
  private static final double HEALTHY = 0.01;
  private static final double WARNING = 0.05;
  private static final int CRITICAL_FROM = 10;

  /** The limits in the packs of proxies: the default of a parameter, and a fixed one. */
  private static final Set<Object> LOOSE = Set.of(0.05, "50%");

  /** The time for which plain alerts on failed requests usually wait. */
  private static final Duration MAX_HOLD = Duration.ofMinutes(1);

  /** Returns the keys of a proxy's check for this service. */
  Mapping forService(Mapping keys, LoadedComponent service) {
    return withLimits(withMaxHold(keys), service);
  }

  /**
   * Returns the keys of a proxy's own check, which rates the backends that belong to no service.
   *
   * @param ofCopies the keys that differ in the copies that services get
   */
  Mapping forOtherBackends(Mapping keys, Mapping ofCopies) {
    return countsFailures(keys.overriddenBy(ofCopies))
            && !keys.has("critical-from")
            && !isWrittenByTeam(keys)
        ? withUsualLimits(withMaxHold(keys), Map.of())
        : keys;
  }

  private static boolean countsFailures(Mapping keys) {
    return keys.has(RequestReader.REQUESTS)
        && !keys.has(RequestReader.DURATIONS)
        && !keys.text("proves-health").equals("false");
  }

  /**
   * The checks of packs wait for their short window, which slow scrapes make longer than a page may
   * take.
   */
  private Mapping withMaxHold(Mapping keys) {
    boolean isTooLong =
        keys.has(RequestReader.REQUESTS)
            && keys.has("failed")
            && keys.has("for")
            && PackHeader.isDefault(keys.keyPlace("for"))
            && ofProxy.parameters(keys.keyPlace("for")).get(keys.text("for"))
                instanceof Duration hold
            && hold.compareTo(MAX_HOLD) > 0;
    return isTooLong ? set(keys, "for", Durations.print(MAX_HOLD)) : keys;
  }

  /**
   * Gives a check on errors or latency the strictest limits that the service has for them. Its own
   * counter may have milder ones, if that counts work instead of requests.
   */
  private Mapping withLimits(Mapping keys, LoadedComponent service) {
    boolean isPlainLatency =
        keys.text("unit").equals("seconds") && keys.text("healthy").startsWith("value <");
    boolean isLatency = isPlainLatency || keys.has(RequestReader.DURATIONS);
    if (!isLatency && !countsFailures(keys)) {
      return keys;
    }
    TrafficRule rule =
        service.checks().stream()
            .map(LoadedCheck::check)
            .flatMap(check -> check.requests().map(RatedRequests::rule).stream())
            .filter(one -> isLatency ? one instanceof LatencyRule : one instanceof FailureRule)
            .min(
                Comparator.comparing(
                        (TrafficRule one) -> one.limits().otherwise() != Rating.CRITICAL)
                    .thenComparingDouble(
                        one -> one.limits().warning().orElse(one.limits().healthy())))
            .orElse(null);
    if (rule == null) {
      return isLatency || isWrittenByTeam(keys)
          ? keys
          : withUsualLimits(keys, service.parameters().values());
    }
    if (isPlainLatency
        && !keys.has("else")
        && !keys.has("warning")
        && keys.has("queries")
        && rule instanceof LatencyRule latency
        && latency.criticalFrom() > 0) {
      return set(keys, "healthy", "value < " + latency.stalledFrom()); // it reports only outages
    }
    Limits limits = rule.limits();
    Mapping kept = isLatency || isWrittenByTeam(keys) ? keys : keys.without("critical-from");
    Mapping changed = set(kept.without("warning"), "else", limits.otherwise().word());
    String comparison = isPlainLatency ? "value <= " : "";
    changed = set(changed, "healthy", comparison + limits.healthy());
    if (limits.warning().isPresent()) {
      changed = set(changed, "warning", comparison + limits.warning().getAsDouble());
    }
    if (rule instanceof LatencyRule latency && !isPlainLatency) {
      return set(changed, "critical-from", latency.criticalFrom());
    }
    return rule instanceof FailureRule failures && failures.criticalFrom() > 0
        ? set(changed, "critical-from", failures.criticalFrom())
        : changed;
  }

  /** For a service whose packs count no requests, such as those of Apache and PHP-FPM. */
  private static Mapping withUsualLimits(Mapping keys, Map<String, Object> told) {
    Mapping changed = set(keys, "else", Rating.CRITICAL.word());
    changed = set(changed, "healthy", told.getOrDefault("service_errors_healthy", HEALTHY));
    changed = set(changed, "warning", told.getOrDefault("service_errors_warning", WARNING));
    return set(changed, "critical-from", CRITICAL_FROM);
  }

  /** Returns whether a limit of the proxy, or the parameter that it names, is not a default. */
  private boolean isWrittenByTeam(Mapping keys) {
    return hasEditedLimits(keys)
        || Stream.of("healthy", "warning", "else", "critical-from")
            .filter(keys::has)
            .flatMap(key ->
                Stream.concat(
                    Stream.of(keys.keyPlace(key)), ofProxy.valuePlace(keys.text(key)).stream()))
            .anyMatch(place -> !PackHeader.isDefault(place));
  }

  /** Only the loose limits give way, so that a limit which was edited in a copy has its effect. */
  private boolean hasEditedLimits(Mapping keys) {
    return !keys.has("critical-from")
        && (keys.has("else") || !isLoose(keys, "healthy") || !isLoose(keys, "warning"));
  }

  private boolean isLoose(Mapping keys, String key) {
    String text = keys.text(key);
    return text.isEmpty()
        || LOOSE.contains(ofProxy.parameters(keys.keyPlace(key)).getOrDefault(text, text));
  }

  /** Sets a key. It gets the place of the limit, which shows whether a team has written that. */
  static Mapping set(Mapping keys, String key, Object value) {
    Place place = keys.has("healthy") ? keys.keyPlace("healthy") : keys.place();
    return keys.with(Scalar.of(key, place), Scalar.of(value.toString(), place));
  }
}
