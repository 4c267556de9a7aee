package dev.panopticon.prometheus.internal.alerting;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.cluster.ComponentStatus;
import dev.panopticon.core.rating.Rating;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The failing checks behind an alert, as they were last seen. A check that can no longer be seen is
 * assumed to be failing still, so that the alert is neither resolved nor lowered.
 *
 * @param checks the failing checks by id; empty if the alert has none of its own
 * @param removedSince the time since which the component, or one of these checks, is missing from
 *     the rules
 */
record AlertEvidence(Map<String, Finding> checks, Optional<Instant> removedSince) {
  static final AlertEvidence NONE = new AlertEvidence(Map.of(), Optional.empty());

  /** A rule file that was cut off looks like one from which something was removed on purpose. */
  static final Duration OUTLIVES_COMPONENT = Duration.ofHours(24);

  /** Shorter, because checks are often renamed, or removed to end a false alarm. */
  static final Duration OUTLIVES_CHECK = Duration.ofHours(1);

  /**
   * The last rating of a check that samples supported.
   *
   * @param isExcused whether the maintenance of a node was already taken into account
   */
  record Finding(Rating rating, boolean isExcused) {}

  /** Returns the checks for an annotation, such as {@code disk is warning, up is critical}. */
  String text() {
    return new TreeMap<>(checks)
        .entrySet().stream()
            .map(check -> check.getKey() + " is " + check.getValue().rating().word())
            .collect(Collectors.joining(", "));
  }

  /** Parses the result of {@link #text}, and ignores any other text. */
  static AlertEvidence parse(String text) {
    Map<String, Finding> checks = new HashMap<>();
    for (String part : text.split(", ", -1)) {
      for (Rating rating : List.of(Rating.WARNING, Rating.UNKNOWN, Rating.CRITICAL)) {
        String end = " is " + rating.word();
        if (part.endsWith(end)) {
          checks.put(part.substring(0, part.length() - end.length()), new Finding(rating, false));
        }
      }
    }
    return new AlertEvidence(checks, Optional.empty());
  }

  boolean has(CheckStatus check) {
    return checks.containsKey(check.check().id());
  }

  /** Returns a copy without a check. */
  AlertEvidence without(String check) {
    Map<String, Finding> rest = new HashMap<>(checks);
    rest.remove(check);
    return new AlertEvidence(rest, removedSince);
  }

  /**
   * Returns the evidence for an alert in Alertmanager that does not name its checks. Unless the
   * samples show a fault that accounts for it, it may be about any check.
   */
  static AlertEvidence assumed(ComponentStatus component, Rating severity) {
    Map<String, Finding> checks = new HashMap<>();
    List<CheckStatus> shown =
        component.troubled().stream()
            .filter(check -> check.isAnswered() && check.rating() == severity)
            .toList();
    for (CheckStatus check : shown.isEmpty() ? component.checks() : shown) {
      checks.put(check.check().id(), new Finding(severity, false));
    }
    return new AlertEvidence(checks, Optional.empty());
  }

  /**
   * Returns the evidence after a round.
   *
   * @param failing the failing checks that belong to the alert
   * @param isOfNodes whether the alert is about lost nodes, which their maintenance never excuses
   */
  AlertEvidence next(
      ComponentStatus component,
      SourceState source,
      List<CheckStatus> failing,
      boolean isOfNodes,
      Instant now) {
    Map<String, Finding> removed = new HashMap<>(checks);
    Map<String, Finding> next = new HashMap<>();
    for (CheckStatus check : component.checks()) {
      String id = check.check().id();
      Finding last = removed.remove(id);
      if (last != null && isHidden(check, last, source)) {
        next.put(id, last);
      } else if (failing.contains(check)) {
        boolean isAsBefore = last != null && !last.isExcused() && last.rating() == check.rating();
        boolean isExcused = !isOfNodes && !isAsBefore && !check.maintenance().isEmpty();
        next.put(id, new Finding(check.rating(), isExcused));
      } else if (last != null && last.isExcused() && !check.maintenance().isEmpty()) {
        next.put(id, last); // the fault may return with the end of the maintenance
      }
    }
    if (component.isRemoved()) {
      removed.clear(); // Kubernetes no longer wants it, so its faults have ended
    }
    Optional<Instant> since =
        Optional.of(removedSince.orElse(now))
            .filter(start -> !removed.isEmpty() && now.isBefore(start.plus(OUTLIVES_CHECK)));
    since.ifPresent(start -> next.putAll(removed));
    return new AlertEvidence(next, since);
  }

  /** Returns the evidence after a round in which the whole component is missing from the rules. */
  AlertEvidence removed(Instant now) {
    return new AlertEvidence(checks, Optional.of(removedSince.orElse(now)));
  }

  /** Returns the worst rating among the checks whose recovery could not be seen. */
  Rating unseen(ComponentStatus component, SourceState source) {
    Map<String, Finding> unseen = new HashMap<>(checks);
    if (component.isRemoved()) {
      unseen.keySet().retainAll(component.component().checks().stream().map(Check::id).toList());
    }
    for (CheckStatus check : component.checks()) {
      unseen.computeIfPresent(
          check.check().id(), (id, last) -> isHidden(check, last, source) ? last : null);
    }
    return unseen.values().stream().map(Finding::rating).reduce(Rating.HEALTHY, Rating::worst);
  }

  private static boolean isHidden(CheckStatus check, Finding last, SourceState source) {
    if (check.rating().isWorseThan(last.rating()) && source.showsFault(check)) {
      return false;
    }
    // When maintenance ends, a fault that has lasted throughout waits for its hold time again.
    boolean isExcused =
        (!last.isExcused() && !check.maintenance().isEmpty())
            || check.measured().rating().isWorseThan(check.rating());
    return (isExcused && last.rating().isWorseThan(check.rating())) || source.hides(check);
  }
}
