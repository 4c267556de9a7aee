package dev.panopticon.core.watch;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.check.Question.Input;
import dev.panopticon.core.check.Voters;
import dev.panopticon.core.evidence.Signs;
import dev.panopticon.core.internal.promql.QueryFacts;
import dev.panopticon.core.watch.ScrapeTargets.Scrape;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Finds the samples whose end does not change the rating of a check, so that the status can list
 * them as not measured.
 *
 * @param raw the check as it was measured
 */
record VanishedSamples(CheckStatus raw, CheckSamples samples) {
  /** Series that may rightly end are missed for this long. */
  static final Duration MISSED_FOR = Duration.ofDays(1);

  /** A target that has restarted needs a few scrapes until it has all its metrics again. */
  private static final Duration RETURNS_WITHIN = Duration.ofMinutes(5);

  /** Whether a query has an operand that stands in for another, or that only takes samples away. */
  private record Fallback(boolean exists) {}

  /**
   * Returns the names of the queries and metrics that can lose samples while the check stays
   * healthy.
   */
  Set<String> queries() {
    Set<String> results = results();
    Set<String> metrics = raw.check().lastingMetrics().keySet();
    if (metrics.isEmpty() || !samples.needsMemory() || !mayHideLoss()) {
      return results;
    }
    Set<String> all = new HashSet<>(results);
    all.addAll(metrics);
    return all;
  }

  private Set<String> results() {
    Check check = raw.check();
    boolean mayMissSilently =
        check.requests().isPresent()
            ? check.voters().expected() == 0
            : check.voters().mayBeMore() || check.question().absent().isPresent();
    String first = check.question().inputs().get(0).name();
    if (!mayMissSilently || !samples.needsMemory() || samples.facts(first).isFilter()) {
      return Set.of();
    }
    return samples.isLasting(first) ? check.lastingQueries() : Set.of(first);
  }

  /** Any other result ends with its metric, or a few minutes later. */
  private boolean mayHideLoss() {
    for (Input input : raw.check().question().inputs()) {
      QueryFacts query = samples.facts(input.name());
      if (input.alternatives().size() > 1
          || query.isFilter()
          || query.hasLongRange()
          || query
              .derived(Fallback.class, () -> new Fallback(query.uses("or", "unless")))
              .exists()) {
        return true;
      }
    }
    return false;
  }

  /** Returns the origins that have such samples now. */
  List<SampleOrigin> present() {
    List<SampleOrigin> present = new ArrayList<>();
    for (String query : queries()) {
      Set<String> instances = samples.reporting(query);
      // A series with a healthy value is not one that exists only during a fault.
      boolean isUsual = samples.isLasting(query) || Signs.votes(raw).healthy() > 0;
      if (isOfEachTarget(query)) {
        (samples.isMetric(query) ? samples.ownTargetsWith(query) : instances)
            .forEach(instance -> present.add(SampleOrigin.reporting(query, instance)));
      } else if (isUsual && !instances.isEmpty()) {
        present.add(SampleOrigin.reporting(query, ""));
      }
    }
    return present;
  }

  /** Returns whether the check lacks samples that it may once have had. */
  boolean arePossible() {
    return raw.isAnswered()
        && results().stream()
            .anyMatch(query ->
                samples.reporting(query).isEmpty()
                    || (isOfEachTarget(query) && samples.lacksTarget(query)));
  }

  /** Returns whether an origin has lost such samples, and must still be remembered. */
  boolean isMissed(SampleOrigin origin) {
    if (origin.missingSince().isEmpty() || !queries().contains(origin.query())) {
      return false;
    }
    boolean isRecent = samples.isRecentlyMissing(origin);
    if (!isOfEachTarget(origin.query())) {
      return origin.instance().isEmpty() && origin.failing().isEmpty() && isRecent;
    }
    if (samples.isMetric(origin.query())) {
      return new DroppedMetrics(raw, samples).isDropped(origin);
    }
    return samples.scrape(origin) != Scrape.REMOVED
        || (samples.reporting(origin.query()).isEmpty() && isRecent);
  }

  /** Marks a status with the origins that are missed. A target that is down has its own check. */
  CheckStatus mark(CheckStatus status, List<SampleOrigin> origins) {
    Set<String> hosts = new TreeSet<>();
    boolean isEverywhere = false;
    for (SampleOrigin origin : origins) {
      if (origin.failing().isEmpty()
          && origin.missingSince().filter(this::isLongAgo).isPresent()
          && origin.downAt().stream().allMatch(this::isLongAgo)) {
        isEverywhere |= samples.reporting(origin.query()).isEmpty();
        hosts.add(Voters.host(origin.instance()));
      }
    }
    return hosts.isEmpty() || status.isBlind()
        ? status
        : status.withVanished(isEverywhere ? List.of() : List.copyOf(hosts));
  }

  private boolean isLongAgo(Instant time) {
    return samples.hasPassed(RETURNS_WITHIN, time);
  }

  private boolean isOfEachTarget(String query) {
    return samples.isMetric(query)
        ? samples.isOnEachTarget(query)
        : samples.isLasting(query) && samples.areOfInstances();
  }
}
