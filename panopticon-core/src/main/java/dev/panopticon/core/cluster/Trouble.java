package dev.panopticon.core.cluster;

import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.check.Meaning;
import dev.panopticon.core.check.VoterStatus;
import dev.panopticon.core.evidence.Kind;
import dev.panopticon.core.evidence.Position;
import dev.panopticon.core.evidence.Signs;
import dev.panopticon.core.rating.Rating;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Something that is not healthy and may explain other faults: a check, an assumed rating, or a
 * cause that is remembered because it has ended or can no longer be seen.
 *
 * @param index its place among all troubles of a status
 * @param component the component that has it
 * @param stacks those stacks of the component that it is in
 * @param check the check, or null for an assumed rating or a cause that has ended
 * @param history the start and earlier causes, or null if they are not known
 * @param remembered the cause that this stands for, or null if it is a current trouble
 */
record Trouble(
    int index,
    Component component,
    List<String> stacks,
    Rating rating,
    @Nullable CheckStatus check,
    @Nullable Fault history,
    Fault.@Nullable Cause remembered) {
  /** Returns whether it is a current fault of the component, and not due to a failed source. */
  boolean isOwn() {
    return remembered == null && (check == null || Signs.isOwn(check));
  }

  /**
   * Returns the id under which it is reported as a root cause. A failed query is the source's
   * fault.
   */
  String causeId() {
    return isOwn() || remembered != null ? component.id() : RootCause.SOURCE;
  }

  boolean hasEnded() {
    return remembered != null && remembered.ended().isPresent();
  }

  /** Returns whether it is the last known fault of a check whose queries now fail. */
  boolean isUnseen() {
    return remembered != null && !hasEnded();
  }

  /** Returns whether it is a fault of the component that has not been seen to end. */
  boolean isOpen() {
    return isOwn() || isUnseen();
  }

  boolean isSymptom() {
    return check != null && check.check().isSymptom();
  }

  /**
   * Returns whether it is a mistake in the rules, which is neither a cause nor an effect. Checks
   * that wait for discovery are rejected too, but are not mistaken.
   */
  boolean isWrongQuery() {
    return check != null
        && check.isRejected()
        && rating == Rating.UNKNOWN
        && !means(Meaning.DISCOVERY)
        && !lacksStateMetrics();
  }

  /** Returns whether two components share a stack, but have these troubles in different ones. */
  boolean isApartFrom(Trouble other) {
    return component.sharesStackWith(other.component)
        && !Position.overlap(stacks(), other.stacks());
  }

  /** Returns whether it is of a check that its component got from a proxy or probe. */
  boolean isReportedBy(Position.Proxy proxy) {
    return check != null && proxy.checks().contains(check.check().id());
  }

  /** Returns whether it counts the same failures as a fault of a proxy or probe. */
  boolean isCopyOf(Trouble original) {
    CheckStatus other = original.check;
    return check != null
        && other != null
        && component.position().isOfProxy(check.check())
        && check
            .check()
            .id()
            .equals(Position.Proxy.copyId(original.component.id(), other.check().id()));
  }

  boolean means(Meaning meaning) {
    return check != null && check.check().meaning() == meaning;
  }

  /** Returns whether a busy service has lost its requests. */
  boolean isLostTraffic() {
    return isCritical() && means(Meaning.TRAFFIC);
  }

  /** Returns whether it is a fault of a proxy that shows in its traffic, but is no symptom. */
  boolean isOfRouting() {
    return isOf(Kind.PROXY) && !isSymptom() && check != null && check.check().idle().isPresent();
  }

  boolean isCritical() {
    return rating == Rating.CRITICAL;
  }

  boolean isAsBadAs(Trouble other) {
    return !other.rating.isWorseThan(rating);
  }

  boolean isOf(Kind kind) {
    return component.position().kind() == kind;
  }

  /** Returns whether it is about instances that do not answer scrapes, and is no symptom. */
  boolean isOfScrapes() {
    return check != null && check.check().isUp() && !isSymptom();
  }

  /** Returns whether it shows no more than that instances or their samples are missing. */
  boolean showsOnlyAbsence() {
    return check != null && (Signs.isLiveness(check.check()) || !Signs.provesFault(check));
  }

  /** Returns whether an exporter does not answer, or says that it cannot connect to its system. */
  boolean isOfExporter() {
    return check != null && check.check().exporter().isPresent() && Signs.provesFault(check);
  }

  /** Returns the voters whose samples show the fault in this round. */
  Stream<VoterStatus> failingVoters() {
    return check == null
        ? Stream.empty()
        : check.measured().voters().stream().filter(VoterStatus::provesFault);
  }

  /** Returns whether a service of Docker has no container on some machine in this round. */
  boolean hasStoppedContainers() {
    return check != null && !NearbyFaults.machinesWithoutContainers(check).isEmpty();
  }

  /** Returns whether requests or probes fail in this round. */
  boolean showsFailures() {
    return countsFailures() && failingVoters().findAny().isPresent();
  }

  boolean countsFailures() {
    return check != null && Signs.countsFailures(check.check());
  }

  boolean isOfProbe() {
    return check != null && Signs.isBlackboxProbe(check.check());
  }

  boolean isLatency() {
    return check != null && Signs.isLatency(check.check());
  }

  boolean isAllDown() {
    return check != null && Signs.isAllDown(check);
  }

  /** Returns whether this remembered cause was only a guess for a fault. */
  boolean wasGuessFor(Trouble fault) {
    Fault.Cause ended = remembered;
    Fault effect = fault.history();
    return ended != null
        && effect != null
        && !effect.causes().contains(ended)
        && !effect.causes().contains(ended.with(false, Optional.empty()));
  }

  boolean isHarmless() {
    return history != null && history.isHarmless();
  }

  boolean isFirstSeen() {
    return history != null && history.isFirstSeen();
  }

  Optional<Instant> since() {
    return remembered != null
        ? Optional.of(remembered.since())
        : Optional.ofNullable(history).map(Fault::since);
  }

  /**
   * Returns whether this may be due to nothing but missing series or scrapes of kube-state-metrics.
   */
  boolean lacksStateMetrics() {
    if (check == null || isCritical() || means(Meaning.DISCOVERY)) {
      return false;
    }
    boolean isItsScrape =
        Signs.readsTargets(check.check()) && check.check().bands().otherwise() == Rating.UNKNOWN;
    return (isItsScrape || showsOnlyAbsence())
        && (isItsScrape ? component.checks() : List.of(check.check()))
            .stream()
                .filter(one -> !one.isUp() && !one.isSymptom())
                .anyMatch(Signs::readsStateMetrics);
  }
}
