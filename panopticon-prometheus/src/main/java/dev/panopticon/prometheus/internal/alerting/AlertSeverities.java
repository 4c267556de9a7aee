package dev.panopticon.prometheus.internal.alerting;

import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.cluster.ComponentStatus;
import dev.panopticon.core.cluster.Fault;
import dev.panopticon.core.cluster.Group;
import dev.panopticon.core.cluster.RootCause;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.watch.Acknowledgement;
import dev.panopticon.core.watch.Round;
import dev.panopticon.core.watch.Standing;
import dev.panopticon.core.watch.Subject;
import dev.panopticon.core.watch.TrackerState.Tracked;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides which faults call for an alert, and with which severity. Healthy stands for no alert.
 *
 * <p>A failing check calls for an alert unless the alert of its root cause reports it. That alert
 * must be at least as severe, and must not have been acknowledged before the check failed. It never
 * reports a critical symptom by a guess.
 */
final class AlertSeverities {
  private final Round round;
  private final SourceState source;
  private final Acknowledgements acknowledgements;
  private final boolean withAffected;
  private final boolean isWarmingUp;
  private final Map<String, RootCause> causes = new HashMap<>();
  private final Map<Subject, Fault> faults = new HashMap<>();
  private final Set<String> guessed = new HashSet<>();

  /** The severity with which the alert of each root cause fires. */
  private final Map<String, Rating> alerted = new HashMap<>();

  /** The status without hold times, once it is needed. */
  private @Nullable ClusterStatus measured;

  /**
   * Reads a round.
   *
   * @param firing the alerts that fired before it
   * @param isWarmingUp whether the source has yet to scrape, so that nothing calls for an alert
   */
  AlertSeverities(
      Round round,
      SourceState source,
      Acknowledgements acknowledgements,
      Collection<Alert> firing,
      boolean withAffected,
      boolean isWarmingUp) {
    this.isWarmingUp = isWarmingUp;
    this.round = round;
    this.source = source;
    this.acknowledgements = acknowledgements;
    this.withAffected = withAffected;
    round.status().rootCauses().forEach(cause -> causes.put(cause.id(), cause));
    round.state().faults().forEach(f -> faults.put(Subject.check(f.component(), f.check()), f));
    firing.forEach(one -> alerted.merge(one.name().component(), one.severity(), Rating::worst));
    alerted.remove(RootCause.SOURCE); // a failed query causes no fault that samples show
    for (ComponentStatus component : round.status().components()) {
      guessed.addAll(guessedCauses(component));
      for (CheckStatus check : component.troubled()) {
        if (component.explainedBy(check).isEmpty()) {
          alerted.merge(
              component.component().id(),
              fresh(told(component, check), check.freshFault()),
              Rating::worst);
        }
      }
    }
  }

  /**
   * Limits a reported rating to what was measured in this round. This is the only way for an alert
   * to begin or get worse, so a rating that is held or remembered can only keep one open.
   */
  private static Rating fresh(Rating told, Rating measured) {
    return measured == Rating.UNKNOWN && told == Rating.CRITICAL
        ? Rating.HEALTHY
        : Rating.best(told, measured);
  }

  /** Returns how much of an {@link #inherited} severity was measured in this round. */
  Rating freshInherited(ComponentStatus component, Rating inherited) {
    if (inherited.isHealthy()) {
      return inherited;
    }
    if (measured == null) {
      measured = round.status().withChecks((owner, check) -> check.measured());
    }
    return fresh(inherited, measured.component(component.component().id()).orElseThrow().rating());
  }

  /** Returns the severity for which a check calls. */
  Rating of(ComponentStatus component, CheckStatus check) {
    Rating told = fresh(told(component, check), check.freshFault());
    Optional<Instant> acknowledged = acknowledgements.at(component.component().id());
    if (acknowledged.isPresent()
        && component.explainedBy(check).stream()
            .filter(alerted::containsKey)
            .map(acknowledgements::at)
            .anyMatch(acknowledged::equals)) {
      return Rating.HEALTHY; // an alert that begins under a silence would notify when that ends
    }
    boolean isReported =
        !withAffected
            && !(told == Rating.CRITICAL && isGuess(component, check))
            && acknowledgements.exceeded(component.component().id()).isEmpty()
            && component.explainedBy(check).stream()
                .filter(cause -> !told.isWorseThan(alerted.getOrDefault(cause, Rating.HEALTHY)))
                .anyMatch(cause -> !isNewSinceAcknowledged(cause, subject(component, check)));
    return isReported ? Rating.HEALTHY : told;
  }

  /** Returns the severity for which a rating from dependencies or members calls. */
  Rating inherited(ComponentStatus component) {
    Rating told = told(Subject.component(component.component().id()));
    boolean isOwn = component.troubled().stream().anyMatch(one -> !told.isWorseThan(one.rating()));
    return told.isHealthy()
            || isOwn
            || isWarmingUp
            || (told != Rating.CRITICAL && source.affects(component))
            || (!withAffected && isPassedOn(component, told))
        ? Rating.HEALTHY
        : told;
  }

  /** Returns whether the source hides a rating that may be the reason for a component's alert. */
  boolean hidesInherited(ComponentStatus component) {
    boolean mayFail =
        withAffected
            || component.checks().isEmpty()
            || component.checks().stream().map(CheckStatus::measured).anyMatch(source::showsFault);
    return source.isEmpty() || (source.affects(component) && mayFail);
  }

  /** Returns whether a dependency or a member that was reported accounts for a rating. */
  private boolean isPassedOn(ComponentStatus status, Rating severity) {
    Component component = status.component();
    return component.dependencies().stream()
            .anyMatch(
                dependency -> {
                  Rating told = told(Subject.component(dependency.on()));
                  return !severity.isWorseThan(Rating.best(told, dependency.impact().passes(told)));
                })
        || (!severity.isWorseThan(status.own())
            && component.group().map(Group::members).orElse(List.of()).stream()
                .anyMatch(member -> !severity.isWorseThan(told(Subject.component(member)))));
  }

  /** Returns the root causes of the critical symptoms that only guesses explain. */
  List<String> guessedCauses(ComponentStatus component) {
    return component.troubled().stream()
        .filter(check -> isGuess(component, check))
        .flatMap(check -> component.explainedBy(check).stream())
        .toList();
  }

  /** Returns whether a component is among the {@link #guessedCauses} of another. */
  boolean isGuessed(String component) {
    return guessed.contains(component);
  }

  /** Returns whether a cause has no alert yet, because no check of it has passed its hold time. */
  boolean isWaiting(String cause) {
    return !alerted.containsKey(cause)
        && round.status().component(cause).filter(one -> one.troubled().isEmpty()).isPresent();
  }

  private boolean isGuess(ComponentStatus component, CheckStatus check) {
    Fault fault = faults.get(subject(component, check));
    return check.rating() == Rating.CRITICAL
        && fault != null
        && !fault.causes().isEmpty()
        && fault.causes().stream().allMatch(Fault.Cause::isGuess);
  }

  /** Returns whether a component is still blamed for a repaired fault of at least this severity. */
  boolean isRecovering(ComponentStatus component, Rating severity) {
    RootCause cause = causes.get(component.component().id());
    if (cause == null || cause.rating().isWorseThan(severity) || isSuperseded(cause)) {
      return false;
    }
    // After a partial repair, the cause keeps a rating that its checks no longer have.
    return component.isRecovering()
        || (cause.rating().isWorseThan(component.own())
            && faults.values().stream()
                .flatMap(fault -> fault.causes().stream())
                .anyMatch(one -> one.component().equals(cause.id()) && one.ended().isPresent()));
  }

  /** Returns whether a symptom has outlasted its cause, and accounts for all other symptoms. */
  private boolean isSuperseded(RootCause repaired) {
    return repaired.takesDown().stream()
        .flatMap(id -> Stream.ofNullable(causes.get(id)))
        .filter(
            heir ->
                repaired.takesDown().stream()
                    .allMatch(id -> id.equals(heir.id()) || heir.takesDown().contains(id)))
        .flatMap(heir -> round.status().component(heir.id()).stream())
        .anyMatch(
            heir ->
                heir.troubled().stream()
                    .anyMatch(
                        check ->
                            check.check().isSymptom()
                                && check.freshFault() == Rating.CRITICAL
                                && heir.explainedBy(check).isEmpty()));
  }

  /** Returns whether a fault was first shown, or spread, after its cause was acknowledged. */
  private boolean isNewSinceAcknowledged(String cause, Subject check) {
    Optional<Instant> seenAt =
        acknowledgements
            .at(cause)
            .or(
                () ->
                    tracked(Subject.component(cause))
                        .flatMap(Tracked::acknowledgement)
                        .map(Acknowledgement::at));
    Fault fault = faults.get(check);
    if (seenAt.isEmpty() || fault == null || fault.isFirstSeen()) {
      return false;
    }
    return isLater(fault.since(), seenAt.get()) || !wasShown(check, seenAt.get());
  }

  /** Returns whether a check had its rating at a time. A gap that began later changes nothing. */
  private boolean wasShown(Subject check, Instant at) {
    Tracked tracked = round.state().subjects().get(check);
    if (tracked == null || tracked.before().isEmpty() || !isLater(tracked.standing().since(), at)) {
      return true;
    }
    Standing before = tracked.before().get();
    return before.rating() == Rating.UNKNOWN && isLater(before.since(), at);
  }

  /** Compares milliseconds, because times lose the rest in databases and browsers. */
  private static boolean isLater(Instant time, Instant other) {
    return time.toEpochMilli() > other.toEpochMilli();
  }

  private Rating told(ComponentStatus component, CheckStatus check) {
    return source.showsFault(check) && !isWarmingUp
        ? told(subject(component, check))
        : Rating.HEALTHY;
  }

  /**
   * Returns the rating that was reported, which is better if maintenance silences the subject. A
   * report of unknown no longer counts once the rating is known.
   */
  private Rating told(Subject subject) {
    return tracked(subject)
        .filter(one -> one.told() != Rating.UNKNOWN || one.standing().rating() == Rating.UNKNOWN)
        .map(Tracked::told)
        .orElse(Rating.HEALTHY);
  }

  private Optional<Tracked> tracked(Subject subject) {
    return Optional.ofNullable(round.state().subjects().get(subject));
  }

  private static Subject subject(ComponentStatus component, CheckStatus check) {
    return Subject.check(component.component().id(), check.check().id());
  }
}
