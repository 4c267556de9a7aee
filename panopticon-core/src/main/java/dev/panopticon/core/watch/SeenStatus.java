package dev.panopticon.core.watch;

import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.cluster.ComponentStatus;
import dev.panopticon.core.cluster.Fault;
import dev.panopticon.core.cluster.RootCause;
import dev.panopticon.core.evidence.Signs;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.watch.TrackerState.Tracked;
import java.time.Instant;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Reconstructs from the latest round the status that a person saw, which may be a little older. */
final class SeenStatus {
  private final Round round;
  private final Instant seenAt;
  private final Map<Subject, Fault> faults;

  /** The faults that were shown, and have ended with the latest round. */
  private final List<Fault> ended;

  /**
   * Prepares the reconstruction.
   *
   * @param before the state that the person saw, or the round's own if that one is not known
   */
  SeenStatus(Round round, TrackerState before, Instant seenAt) {
    this.round = round;
    this.seenAt = seenAt;
    faults = FaultHistory.bySubject(round.state().faults());
    ended = before.faults().stream().filter(one -> hasEnded(one, before)).toList();
  }

  private boolean hasEnded(Fault fault, TrackerState before) {
    Subject subject = Subject.check(fault.component(), fault.check());
    Tracked earlier = before.subjects().get(subject);
    return !faults.containsKey(subject)
        && round.state().subjects().containsKey(subject)
        && !isLater(fault.since())
        && earlier != null
        && earlier.standing().rating() == fault.rating();
  }

  Instant at() {
    return seenAt;
  }

  /** Returns one of the components that are acknowledged together. */
  SeenComponent component(String id, Collection<String> acknowledged) {
    Rating rating = id.equals(RootCause.SOURCE) ? Rating.UNKNOWN : rating(Subject.component(id));
    List<Fault> all = Stream.concat(round.state().faults().stream(), ended.stream()).toList();
    Set<String> causes = SameOutage.causes(all, id, acknowledged);
    Map<String, SeenCheck> checks = new LinkedHashMap<>();
    ended.stream()
        .filter(fault -> fault.component().equals(id))
        .forEach(fault -> checks.put(fault.check(), remembered(fault, /* isGap= */ false)));
    ComponentStatus now = round.status().component(id).orElse(null);
    if (now != null && !(causes.isEmpty() && now.troubled().isEmpty())) {
      Rating worst =
          causes.stream().map(Subject::component).map(this::rating).reduce(rating, Rating::worst);
      checks.putAll(shownChecks(now));
      // A person who has only seen failed queries knows of no fault.
      if (worst != Rating.UNKNOWN
          || now.troubled().stream().anyMatch(one -> one.measured().isAnswered())) {
        checks.putAll(waitingChecks(now, worst));
      }
    }
    return new SeenComponent(rating, causes, checks);
  }

  /** Returns the checks that were shown as failing. */
  private Map<String, SeenCheck> shownChecks(ComponentStatus component) {
    Map<String, SeenCheck> shown = new LinkedHashMap<>();
    for (CheckStatus check : component.troubled()) {
      Subject subject = Subject.check(component.component().id(), check.check().id());
      SeenCheck seen = check(subject, check, rating(subject));
      if (!seen.rating().isHealthy() && !isHiddenByGap(subject, check)) {
        shown.put(subject.check(), seen);
      }
    }
    return shown;
  }

  /**
   * Returns the checks that failed but waited for their hold time, up to the rating that was shown.
   */
  private Map<String, SeenCheck> waitingChecks(ComponentStatus component, Rating shown) {
    Map<String, SeenCheck> waiting = new LinkedHashMap<>();
    for (CheckStatus check : component.checks()) {
      Subject subject = Subject.check(component.component().id(), check.check().id());
      Fault fault = faults.get(subject);
      Rating rating = Rating.best(check.measured().rating(), shown);
      if (fault != null
          && !isLater(fault.since())
          && Signs.isOwn(check.measured())
          && rating.isWorseThan(rating(subject))) {
        waiting.put(subject.check(), check(subject, check, rating));
      }
    }
    return waiting;
  }

  /**
   * Returns whether a gap began while a fault waited for its hold time, so that it was never shown.
   */
  private boolean isHiddenByGap(Subject subject, CheckStatus check) {
    boolean isMeasuredUnknown =
        Signs.isOwn(check.measured()) && check.measured().rating() == Rating.UNKNOWN;
    Fault fault = faults.get(subject);
    if (check.rating() != Rating.UNKNOWN || isMeasuredUnknown || fault == null) {
      return false;
    }
    Tracked tracked = round.state().subjects().get(subject);
    return tracked == null
        || tracked.measured().isEmpty()
        || fault.rating().isWorseThan(tracked.inEffect().rating());
  }

  /** Returns a check without the instances that have failed since. */
  private SeenCheck check(Subject subject, CheckStatus check, Rating rating) {
    Fault fault = faults.get(subject);
    boolean isGap = !Signs.isOwn(check.measured());
    if (isGap || check.measured().rating().isHealthy()) {
      return fault == null || isLater(fault.since()) ? SeenCheck.PASSING : remembered(fault, isGap);
    }
    SeenCheck now = SeenCheck.of(check, round.status());
    Set<String> names = new TreeSet<>(now.instances());
    int failing = now.failing();
    if (fault != null && !fault.isFirstSeen() && isLater(fault.since())) {
      fault.recentInstances().forEach(names::remove);
      failing -= Math.max(1, now.instances().size() - names.size());
    }
    return new SeenCheck(rating, Math.max(0, failing), names);
  }

  /**
   * The tracker remembers all instances that have failed. If there are several, some may have
   * recovered before a gap, so none of them is covered.
   */
  private static SeenCheck remembered(Fault fault, boolean isGap) {
    return isGap && Math.max(fault.maxFailing(), fault.instances().size()) > 1
        ? new SeenCheck(fault.rating(), 0, Set.of())
        : new SeenCheck(fault.rating(), fault.maxFailing(), new TreeSet<>(fault.instances()));
  }

  /** Returns the current rating, or the previous one if that was better and still in effect. */
  private Rating rating(Subject subject) {
    Tracked tracked = round.state().subjects().get(subject);
    if (tracked == null) {
      return Rating.HEALTHY;
    }
    Standing now = tracked.standing();
    if (tracked.before().isEmpty() || !isLater(now.since())) {
      return now.rating();
    }
    Standing before = tracked.before().get();
    return isLater(before.since()) ? Rating.HEALTHY : Rating.best(before.rating(), now.rating());
  }

  /** Compares milliseconds, because times lose the rest in databases and browsers. */
  private boolean isLater(Instant time) {
    return time.toEpochMilli() > seenAt.toEpochMilli();
  }
}
