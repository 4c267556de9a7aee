package dev.panopticon.core.watch;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.check.VoterStatus;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.ComponentStatus;
import dev.panopticon.core.cluster.Fault;
import dev.panopticon.core.evidence.Signs;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.rating.Vote;
import dev.panopticon.core.watch.TrackerState.CheckMemory;
import dev.panopticon.core.watch.TrackerState.Tracked;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Records when each fault started. */
final class FaultHistory {
  /**
   * The maximum number of failing instances that a fault remembers by name. More are only counted.
   */
  private static final int MAX_NAMES = 1_000;

  private final TrackerState before;
  private final Instant at;
  private final Duration together;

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
    Set<String> names = new TreeSet<>();
    int failing = 0;
    if (!measured.rating().isHealthy()) {
      measured.voters().stream()
          .filter(voter -> voter.vote() != Vote.HEALTHY)
          .map(VoterStatus::voter)
          .forEach(names::add);
      failing = measured.votes().map(votes -> votes.expected() - votes.healthy()).orElse(0);
    }
    Fault old = previous.orElse(null);
    boolean hasSpread = old != null && (failing > old.maxFailing() || hasOtherInstance(old, names));
    boolean isNew =
        old == null
            || hasSpread
            || rating.isWorseThan(old.rating())
            || (hasReturned(subject, measured) && hasEndedCause(old));
    List<String> recent =
        old != null && !isNew ? old.recentInstances() : recent(old, rating, names);
    if (old != null) {
      names.addAll(old.instances());
      failing = Math.max(failing, old.maxFailing());
    }
    List<String> instances = names.size() > MAX_NAMES ? List.of() : List.copyOf(names);
    // A blind check becomes critical when requests fail for any reason. That does not make it
    // harmful.
    boolean isHarmless =
        old != null
            && old.isHarmless()
            && (!isNew || (old.rating() == Rating.UNKNOWN && !hasSpread));
    Since since =
        old == null
            ? start(subject, rating)
            : isNew ? new Since(at, false) : new Since(old.since(), old.isFirstSeen());
    return Optional.of(
        new Fault(
            subject.component(),
            subject.check(),
            rating,
            since.at(),
            since.isFirstSeen(),
            instances,
            recent,
            failing,
            isHarmless,
            old == null
                ? repaired.get()
                : isNew
                    ? afterNewStart(old, measured.check(), hasSpread, repaired.get())
                    : old.causes()));
  }

  /**
   * Returns the causes of a fault that has got worse, spread or returned. A symptom keeps those
   * that still last, unless it has reached another backend or target.
   */
  private static List<Fault.Cause> afterNewStart(
      Fault old, Check check, boolean hasSpread, List<Fault.Cause> repaired) {
    if (!check.isSymptom() || (hasSpread && Signs.hasIndependentVoters(check))) {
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
  private List<String> recent(@Nullable Fault old, Rating rating, Set<String> failing) {
    Set<String> recent = new TreeSet<>(failing);
    if (old != null && !rating.isWorseThan(old.rating())) {
      old.instances().forEach(recent::remove);
      if (Duration.between(old.since(), at).compareTo(together) <= 0) {
        recent.addAll(old.recentInstances());
      }
    }
    return recent.size() > MAX_NAMES ? List.of() : List.copyOf(recent);
  }

  /** Returns whether a fault has reached an instance that it had not reached before. */
  static boolean hasSpread(Fault old, Fault now) {
    return now.maxFailing() > old.maxFailing()
        || hasOtherInstance(old, Set.copyOf(now.instances()));
  }

  /** A new name is not another instance if it may be one that was missing without a name. */
  private static boolean hasOtherInstance(Fault old, Set<String> names) {
    return old.instances().size() >= old.maxFailing()
        && !Set.copyOf(old.instances()).containsAll(names);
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
    Standing standing = tracked.standing();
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
        .map(
            fault ->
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
