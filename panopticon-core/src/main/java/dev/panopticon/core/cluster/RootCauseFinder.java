package dev.panopticon.core.cluster;

import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.evidence.RefillingWindows;
import dev.panopticon.core.evidence.Signs;
import dev.panopticon.core.internal.text.Text;
import dev.panopticon.core.rating.Rating;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds the root causes of a status and the components that each affects. */
final class RootCauseFinder {
  private final ClusterEvaluator evaluator;
  private final Diagnosis diagnosis;
  private final List<ComponentStatus> statuses;
  private final Topology topology;

  RootCauseFinder(ClusterEvaluator evaluator, List<ComponentStatus> statuses) {
    this.evaluator = evaluator;
    this.diagnosis = evaluator.diagnosis();
    this.statuses = statuses;
    this.topology = evaluator.scenario().cluster().topology();
  }

  /** Returns the root causes in the order that {@link ClusterStatus#rootCauses} describes. */
  List<RootCause> rootCauses() {
    List<RootCause> causes = new ArrayList<>();
    Set<String> withInvalidQueries = new HashSet<>();
    for (ComponentStatus status : statuses) {
      if (status.role() == Role.ROOT_CAUSE) {
        causes.add(rootCause(status));
        if (hasOnlyInvalidQueries(status)) {
          withInvalidQueries.add(status.component().id());
        }
      }
    }
    Map<String, Integer> ages = ageGroups(causes);
    causes.sort(
        Comparator.<RootCause, Boolean>comparing(cause -> withInvalidQueries.contains(cause.id()))
            .thenComparing(RootCause::rating, Comparator.reverseOrder())
            .thenComparing(cause -> ages.getOrDefault(cause.id(), 0))
            .thenComparing(cause -> diagnosis.hasEnded(cause.id()))
            .thenComparingInt(cause -> -harm(cause))
            .thenComparingInt(cause -> -cause.takesDown().size()));
    source(evaluator.isProved(), causes);
    return causes;
  }

  /** Returns the number of components that a cause is seen to harm, by its own symptoms too. */
  private int harm(RootCause cause) {
    boolean hasSymptom = diagnosis.decidingFaults(cause.id()).stream().anyMatch(Trouble::isSymptom);
    return diagnosis.effects(cause.id()).size() + (hasSymptom ? 1 : 0);
  }

  /**
   * Numbers the causes by age. Among those with the same rating, the newest and all that started
   * within {@code together} before it are one group, and so on for the rest. Faults that were there
   * from the beginning count as the oldest.
   */
  private Map<String, Integer> ageGroups(List<RootCause> causes) {
    record Start(RootCause cause, Instant at) {}
    List<Start> starts = new ArrayList<>();
    for (RootCause cause : causes) {
      diagnosis.decidingFaults(cause.id()).stream()
          .flatMap(fault -> fault.isFirstSeen() ? Stream.of(Instant.EPOCH) : fault.since().stream())
          .max(Comparator.naturalOrder())
          .ifPresent(at -> starts.add(new Start(cause, at)));
    }
    starts.sort(
        Comparator.<Start, Rating>comparing(start -> start.cause().rating())
            .thenComparing(Start::at)
            .reversed());
    Duration together = evaluator.scenario().cluster().together();
    Map<String, Integer> groups = new HashMap<>();
    int newest = 0;
    for (int i = 0; i < starts.size(); i++) {
      Start start = starts.get(i);
      Start first = starts.get(newest);
      if (start.cause().rating() != first.cause().rating()
          || Duration.between(start.at(), first.at()).compareTo(together) > 0) {
        newest = i;
      }
      groups.put(start.cause().id(), newest);
    }
    return groups;
  }

  /** Returns whether invalid queries are the only problem. Such causes are listed after outages. */
  private static boolean hasOnlyInvalidQueries(ComponentStatus root) {
    List<CheckStatus> troubled = root.troubled();
    return !troubled.isEmpty() && troubled.stream().allMatch(CheckStatus::isRejected);
  }

  private static Rating worst(ComponentStatus status, Predicate<CheckStatus> which) {
    return status.checks().stream()
        .filter(which)
        .map(CheckStatus::rating)
        .reduce(Rating.HEALTHY, Rating::worst);
  }

  private RootCause rootCause(ComponentStatus root) {
    String id = root.component().id();
    Rating blamed = diagnosis.blamedRating(id);
    List<CheckStatus> own =
        root.checks().stream()
            .filter(check -> Signs.isOwn(check) && !check.rating().isWorseThan(blamed))
            .toList();
    List<String> reasons = new ArrayList<>();
    if (root.isRecovering()) {
      reasons.add("recovering: its fault has ended, but what failed with it has not recovered");
    } else if (root.isBlamedForEndedFault()) {
      reasons.add("what failed with its earlier fault has not recovered");
    }
    if (diagnosis.decidingFaults(id).stream().anyMatch(Trouble::isUnseen)) {
      reasons.add(
          "it was %s when it was last seen, and its queries now fail".formatted(blamed.word()));
    }
    reasons.addAll(
        root.checks().isEmpty()
            ? ClusterExplanation.ComponentReasons.ofGiven(root.own())
            : ClusterExplanation.ComponentReasons.ofChecks(root.component(), own));
    // An unanswered check of the component may hide something worse.
    Rating rating = Rating.worst(blamed, worst(root, check -> !Signs.isOwn(check)));
    List<String> affected = takesDown(id);
    // A rating that it passes on is no evidence against it. Only a fault that it explains is.
    boolean isPassedOver = diagnosis.isPassedOver(id) && diagnosis.effects(id).isEmpty();
    if (isPassedOver) {
      reasons.add(0, "only its exporter is known to be down, and the outage has another cause");
      rating = Rating.best(rating, Rating.UNKNOWN);
    }
    return new RootCause(id, rating, reasons, affected);
  }

  /** Returns the unhealthy components that a root cause reaches, or whose faults it explains. */
  private List<String> takesDown(String id) {
    // A cause that has ended passes on nothing.
    Rating passed = Rating.best(diagnosis.blamedRating(id), diagnosis.faultRating(id));
    BitSet indexes = topology.reachedBy(Map.of(id, passed), this::groupRating);
    diagnosis.effects(id).forEach(other -> indexes.set(topology.index(other)));
    indexes.clear(topology.index(id));
    return indexes.stream()
        .mapToObj(statuses::get)
        .filter(status -> !status.rating().isHealthy())
        .map(status -> status.component().id())
        .toList();
  }

  private Rating groupRating(int index) {
    ComponentStatus group = statuses.get(index);
    return evaluator.scenario().given().containsKey(group.component().id())
        ? Rating.HEALTHY
        : group.own();
  }

  private void source(boolean proved, List<RootCause> causes) {
    Map<String, Integer> failures = new LinkedHashMap<>();
    Map<String, Rating> unanswered = new LinkedHashMap<>();
    for (ComponentStatus status : statuses) {
      List<CheckStatus> failed =
          status.checks().stream().filter(check -> !Signs.isOwn(check)).toList();
      failed.forEach(check -> check.failures().forEach(f -> failures.merge(f, 1, Integer::sum)));
      if (!failed.isEmpty()) {
        unanswered.put(status.component().id(), worst(status, check -> !Signs.isOwn(check)));
      }
    }
    List<String> reasons = new ArrayList<>();
    failures.forEach((cause, checks) ->
        reasons.add(Text.count(checks, "check is", "checks are") + " not answered: " + cause));
    List<CheckStatus> checks = statuses.stream().flatMap(s -> s.checks().stream()).toList();
    boolean areRejected = !checks.isEmpty() && checks.stream().allMatch(CheckStatus::isRejected);
    if (!proved
        && failures.isEmpty()
        && !areRejected
        && !evaluator.scenario().cluster().isRetired()) {
      reasons.add(
          checks.isEmpty()
              ? "the rules have no enabled check"
              : "no query returned a usable sample");
    }
    if (!reasons.isEmpty()) {
      List<String> reached =
          topology.reachedBy(unanswered, this::groupRating).stream()
              .mapToObj(index -> statuses.get(index).component().id())
              .toList();
      // A source that is back no longer hides the outages that its new samples show.
      int place =
          RefillingWindows.areOnlyFailure(checks)
              ? (int) causes.stream().takeWhile(one -> one.rating() == Rating.CRITICAL).count()
              : 0;
      causes.add(place, new RootCause(RootCause.SOURCE, Rating.UNKNOWN, reasons, reached));
    }
  }
}
