package dev.panopticon.core.watch;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.ComponentStatus;
import dev.panopticon.core.cluster.Fault;
import dev.panopticon.core.evidence.Signs;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.watch.TrackerState.CheckMemory;
import dev.panopticon.core.watch.TrackerState.Tracked;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Carries the {@link Fault} of each failing check from one round to the next. The rules for causes
 * compare the starts of faults, so a fault gets a new start whenever something new has happened.
 */
final class FaultHistory {
  /**
   * The maximum number of failing instances that a fault remembers by name. More are only counted.
   */
  private static final int MAX_NAMES = 1_000;

  private final TrackerState before;
  private final Instant at;
  private final Duration together;

  /** The ways in which a known fault can go on. All but the last give it a new start. */
  private enum Progress {
    /** It has reached another instance. */
    SPREAD,
    /** Its rating has got worse. */
    WORSENED,
    /** It is measured again after its causes have ended, while a hold time still kept it. */
    RETURNED,
    UNCHANGED
  }

  /** The instances that fail a check now. The count includes those whose names are not known. */
  private record Failing(Set<String> names, int count) {
    static Failing in(CheckStatus measured) {
      return measured.rating().isHealthy()
          ? new Failing(Set.of(), 0)
          : new Failing(
              Set.copyOf(Waits.failing(measured)),
              measured.votes().map(votes -> votes.expected() - votes.healthy()).orElse(0));
    }

    /** A new name is not another instance if it may be one that was missing without a name. */
    boolean goesBeyond(Fault old) {
      return count > old.maxFailing()
          || (old.instances().size() >= old.maxFailing()
              && !Set.copyOf(old.instances()).containsAll(names));
    }
  }

  private FaultHistory(TrackerState before, Instant at, Duration together) {
    this.before = before;
    this.together = together;
    this.at = at;
  }

  /** Returns the faults of a status, continuing those of the previous state. */
  static List<Fault> next(TrackerState before, ClusterStatus status) {
    FaultHistory history = new FaultHistory(before, status.at(), status.cluster().together());
    Aftermath aftermath = new Aftermath(before, status.cluster(), status.at());
    Map<Subject, Fault> known = bySubject(before.faults());
    List<Fault> faults = new ArrayList<>();
    for (ComponentStatus component : status.components()) {
      for (CheckStatus check : component.checks()) {
        Subject subject = Subject.check(component.component().id(), check.check().id());
        history
            .next(
                subject,
                check,
                Optional.ofNullable(known.get(subject)),
                () -> aftermath.causes(component.component(), check, status))
            .ifPresent(faults::add);
      }
    }
    return faults;
  }

  private Optional<Fault> next(
      Subject subject,
      CheckStatus check,
      Optional<Fault> previous,
      Supplier<List<Fault.Cause>> repaired) {
    CheckStatus measured = check.measured();
    if (!Signs.isOwn(measured)) {
      return previous; // a gap in the source neither starts nor ends a fault
    }
    Rating rating =
        Signs.isOwn(check) ? Rating.worst(check.rating(), measured.rating()) : measured.rating();
    if (rating.isHealthy()) {
      return Optional.empty();
    }
    return Optional.of(
        previous
            .map(old -> continued(old, rating, measured, repaired))
            .orElseGet(() -> begun(subject, rating, Failing.in(measured), repaired.get())));
  }

  private Fault begun(Subject subject, Rating rating, Failing failing, List<Fault.Cause> repaired) {
    Since since = start(subject, rating);
    List<String> names = listed(failing.names());
    return new Fault(
        subject.component(),
        subject.check(),
        rating,
        since.at(),
        since.isFirstSeen(),
        names,
        names,
        failing.count(),
        /* isHarmless= */ false,
        repaired);
  }

  private Fault continued(
      Fault old, Rating rating, CheckStatus measured, Supplier<List<Fault.Cause>> repaired) {
    Failing failing = Failing.in(measured);
    Progress progress = progress(old, rating, failing, measured);
    boolean keepsStart = progress == Progress.UNCHANGED;
    Set<String> names = new HashSet<>(old.instances());
    names.addAll(failing.names());
    return new Fault(
        old.component(),
        old.check(),
        rating,
        keepsStart ? old.since() : at,
        keepsStart && old.isFirstSeen(),
        listed(names),
        keepsStart ? old.recentInstances() : recent(old, rating, failing.names()),
        Math.max(failing.count(), old.maxFailing()),
        staysHarmless(old, progress),
        keepsStart ? old.causes() : afterNewStart(old, measured.check(), progress, repaired.get()));
  }

  private Progress progress(Fault old, Rating rating, Failing failing, CheckStatus measured) {
    if (failing.goesBeyond(old)) {
      return Progress.SPREAD;
    }
    if (rating.isWorseThan(old.rating())) {
      return Progress.WORSENED;
    }
    return hasReturned(Subject.check(old.component(), old.check()), measured) && hasEndedCause(old)
        ? Progress.RETURNED
        : Progress.UNCHANGED;
  }

  /**
   * A check with a dead exporter goes from unknown to critical when requests fail for any reason.
   * That does not show that it does harm.
   */
  private static boolean staysHarmless(Fault old, Progress progress) {
    return switch (progress) {
      case SPREAD -> false;
      case WORSENED, RETURNED -> old.isHarmless() && old.rating() == Rating.UNKNOWN;
      case UNCHANGED -> old.isHarmless();
    };
  }

  private static List<String> listed(Set<String> names) {
    return names.size() > MAX_NAMES ? List.of() : names.stream().sorted().toList();
  }

  /**
   * Returns the causes of a fault that has got worse, spread or returned. A symptom keeps those
   * that still last, unless it has reached another backend or target.
   */
  private static List<Fault.Cause> afterNewStart(
      Fault old, Check check, Progress progress, List<Fault.Cause> repaired) {
    if (!check.isSymptom() || (progress == Progress.SPREAD && Signs.hasIndependentVoters(check))) {
      return repaired;
    }
    return Stream.concat(
            old.causes().stream().filter(cause -> cause.ended().isEmpty()), repaired.stream())
        .distinct()
        .toList();
  }

  /**
   * Returns the instances that a new start applies to. Those that failed long ago are not among
   * them.
   */
  private List<String> recent(Fault old, Rating rating, Set<String> failing) {
    Set<String> recent = new HashSet<>(failing);
    if (!rating.isWorseThan(old.rating())) {
      old.instances().forEach(recent::remove);
      if (Duration.between(old.since(), at).compareTo(together) <= 0) {
        recent.addAll(old.recentInstances());
      }
    }
    return listed(recent);
  }

  /** Returns whether a fault has reached an instance that it had not reached before. */
  static boolean hasSpread(Fault old, Fault now) {
    return new Failing(Set.copyOf(now.instances()), now.maxFailing()).goesBeyond(old);
  }

  private boolean hasReturned(Subject subject, CheckStatus measured) {
    CheckMemory memory = before.checks().get(subject);
    return memory != null && memory.measured().isHealthy() && !measured.rating().isHealthy();
  }

  static boolean hasEndedCause(Fault fault) {
    return !fault.causes().isEmpty()
        && fault.causes().stream().allMatch(cause -> cause.ended().isPresent());
  }

  /** Returns the start of a fault that the previous state has no record of. */
  private Since start(Subject subject, Rating rating) {
    Tracked tracked = before.subjects().get(subject);
    if (tracked == null) {
      return new Since(at, true);
    }
    CheckMemory memory = before.checks().get(subject);
    Standing standing = tracked.inEffect();
    if (memory == null
        ? standing.rating() == Rating.UNKNOWN
        : memory.evidence() == CheckStatus.Evidence.UNANSWERED) {
      return new Since(at, tracked.before().isEmpty());
    }
    // A state that was saved without faults still knows since when its ratings are in effect.
    return rating.isWorseThan(standing.rating())
        ? new Since(at, false)
        : new Since(standing.since(), true);
  }

  /** Completes the faults that were there from the beginning with what an earlier state knows. */
  static List<Fault> precededBy(List<Fault> faults, TrackerState earlier) {
    Map<Subject, Fault> past = bySubject(earlier.faults());
    List<Fault> joined = new ArrayList<>();
    for (Fault fault : faults) {
      Subject subject = Subject.check(fault.component(), fault.check());
      Fault old = past.get(subject);
      if (!fault.isFirstSeen() || !earlier.subjects().containsKey(subject)) {
        joined.add(fault);
      } else if (old == null || fault.rating().isWorseThan(old.rating())) {
        joined.add(with(fault, fault.since(), false, List.of()));
      } else {
        joined.add(with(fault, old.since(), old.isFirstSeen(), old.causes()));
      }
    }
    return joined;
  }

  /**
   * Moves starts that lie after the given time back to it, and forgets the causes of all faults.
   */
  static List<Fault> rewound(List<Fault> faults, Instant to) {
    return faults.stream()
        .map(fault ->
            with(
                fault,
                fault.since().isAfter(to) ? to : fault.since(),
                fault.isFirstSeen(),
                List.of()))
        .toList();
  }

  private static Fault with(
      Fault fault, Instant since, boolean isFirstSeen, List<Fault.Cause> causes) {
    return new Fault(
        fault.component(),
        fault.check(),
        fault.rating(),
        since,
        isFirstSeen,
        fault.instances(),
        fault.recentInstances(),
        fault.maxFailing(),
        fault.isHarmless(),
        causes);
  }

  static Map<Subject, Fault> bySubject(List<Fault> faults) {
    Map<Subject, Fault> bySubject = new HashMap<>();
    faults.forEach(fault -> bySubject.put(Subject.check(fault.component(), fault.check()), fault));
    return bySubject;
  }
}
