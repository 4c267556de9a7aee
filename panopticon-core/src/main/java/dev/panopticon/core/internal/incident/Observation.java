package dev.panopticon.core.internal.incident;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.check.VoterStatus;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.cluster.ComponentStatus;
import dev.panopticon.core.cluster.Dependency;
import dev.panopticon.core.cluster.Fault;
import dev.panopticon.core.cluster.Group;
import dev.panopticon.core.cluster.RootCause;
import dev.panopticon.core.evidence.Kind;
import dev.panopticon.core.evidence.RefillingWindows;
import dev.panopticon.core.evidence.Signs;
import dev.panopticon.core.incident.Failure;
import dev.panopticon.core.incident.Failure.Place;
import dev.panopticon.core.incident.Incident;
import dev.panopticon.core.node.Nodes;
import dev.panopticon.core.rating.Combination;
import dev.panopticon.core.rating.Rating;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The ratings of one round at each place. It knows nothing of earlier rounds. */
final class Observation {

  final ClusterStatus status;
  final TrackedRatings ratings;
  final PagingOptions options;
  final Instant at;

  private final Optional<RootCause> source;
  private final Set<String> affectedBySource;
  private final boolean isSourceEmpty;
  private final boolean isSourceFilling;
  private final Map<List<String>, Fault> faults = new HashMap<>();
  private final Map<CheckStatus, Map<String, VoterStatus>> targets = new HashMap<>();
  private final QuietComponents quiet;
  private @Nullable ClusterStatus measured;

  /**
   * The ratings at one place.
   *
   * @param inEffect the rating after hold times
   * @param measured the rating of the latest samples, or the one that an idle check keeps
   * @param fresh the rating that is in effect, as far as new samples confirm it
   * @param isHidden whether the ratings say nothing about an earlier failure
   */
  record Reading(Rating inEffect, Rating measured, Rating fresh, boolean isHidden) {

    Reading atMost(Rating limit) {
      return new Reading(
          Rating.best(inEffect, limit),
          Rating.best(measured, limit),
          Rating.best(fresh, limit),
          isHidden);
    }
  }

  Observation(ClusterStatus status, TrackedRatings ratings, PagingOptions options) {
    this.status = status;
    this.ratings = ratings;
    this.options = options;
    at = status.at();
    source =
        status.rootCauses().stream().filter(one -> one.id().equals(RootCause.SOURCE)).findFirst();
    affectedBySource = Set.copyOf(source.map(RootCause::takesDown).orElse(List.of()));
    isSourceEmpty =
        source.isPresent()
            && measuredChecks().noneMatch(one -> one.evidence() == CheckStatus.Evidence.PROVED);
    isSourceFilling = source.isPresent() && areRangesFilling();
    quiet = new QuietComponents(this, status);
    status.faults().forEach(one -> faults.put(List.of(one.component(), one.check()), one));
  }

  /**
   * Returns whether the source only has yet to observe the ranges of some checks. That is a fault
   * once it takes too long, as when the polls are further apart than a range.
   */
  private boolean areRangesFilling() {
    boolean isAnyFilling = false;
    for (ComponentStatus component : status.components()) {
      for (CheckStatus check : component.checks()) {
        if (Signs.isOwn(check.measured())) {
          continue;
        }
        if (!RefillingWindows.waitsForScrapes(check.measured(), status.scenario().snapshot())
            || (check.rating() == Rating.UNKNOWN
                && !isWithin(
                    RefillingWindows.timeToFill(check.check()).plus(Times.FIRST_POLLS),
                    ratings.since(component.component().id(), check.check().id())))) {
          return false;
        }
        isAnyFilling = true;
      }
    }
    return isAnyFilling;
  }

  private Stream<CheckStatus> measuredChecks() {
    return status.components().stream()
        .flatMap(one -> one.checks().stream())
        .map(CheckStatus::measured);
  }

  /** Returns the ratings at a place; empty if its component or check is not in the rules. */
  Optional<Reading> read(Place place) {
    Rating limit = quiet.pages(place) ? Rating.CRITICAL : Rating.WARNING;
    return readUnlimited(place).map(one -> one.atMost(limit));
  }

  /** Returns whether the alert for a place may be critical. */
  boolean pages(Place place) {
    return quiet.pages(place);
  }

  private Optional<Reading> readUnlimited(Place place) {
    if (place.component().equals(RootCause.SOURCE)) {
      return Optional.of(readSource());
    }
    return place.check().isEmpty()
        ? status.component(place.component()).map(this::readComponent)
        : check(place).map(check -> readCheck(check, place));
  }

  private Reading readSource() {
    if (isSourceFilling) {
      // This opens no failure, but one that has been announced lasts until the checks are known.
      return new Reading(Rating.HEALTHY, Rating.UNKNOWN, Rating.HEALTHY, /* isHidden= */ false);
    }
    Rating rating = source.isPresent() ? Rating.UNKNOWN : Rating.HEALTHY;
    boolean failsNow =
        isSourceEmpty || (source.isPresent() && !measuredChecks().allMatch(Signs::isOwn));
    return new Reading(rating, rating, failsNow ? rating : Rating.HEALTHY, /* isHidden= */ false);
  }

  private Reading readComponent(ComponentStatus component) {
    String id = component.component().id();
    Rating rating = component.rating();
    Rating now = measured().ratingOf(id);
    boolean isHidden =
        rating != Rating.CRITICAL && (isSourceEmpty || affectedBySource.contains(id));
    return new Reading(rating, now, isHidden ? Rating.HEALTHY : confirmed(rating, now), isHidden);
  }

  private Reading readCheck(CheckStatus check, Place place) {
    String target = place.target();
    CheckStatus now = check.measured();
    Rating rating = check.rating();
    Rating inEffect = ratings.inEffect(place.component(), place.check());
    boolean isOfSource =
        !Signs.isOwn(check)
            || (rating == Rating.UNKNOWN && (isSourceEmpty || now.rating() != rating));
    Rating fresh =
        isOfSource ? Rating.HEALTHY : confirmed(Rating.best(rating, inEffect), check.freshFault());
    // A blind check is unknown because other samples show that the component works.
    boolean isHidden =
        isSourceEmpty
            || !now.isAnswered()
            || ((inEffect == Rating.UNKNOWN || (rating == Rating.UNKNOWN && now.rating() == rating))
                && !now.isBlind())
            || hasStallWithoutPast(now, target);
    if (target.isEmpty()) {
      return new Reading(inEffect, now.rating(), fresh, isHidden);
    }
    Rating ofMissing = Nodes.unnamed(check) > 0 ? Rating.UNKNOWN : Rating.HEALTHY;
    Rating own = voter(check, target).map(VoterStatus::rating).orElse(ofMissing);
    return new Reading(
        inEffect,
        Rating.best(own, now.rating()),
        confirmed(fresh, own),
        isHidden || own == Rating.UNKNOWN);
  }

  /** A stall is a warning until its past has been read, which shows no improvement. */
  private static boolean hasStallWithoutPast(CheckStatus measured, String target) {
    return measured.rating() == Rating.WARNING
        && measured.voters().stream()
            .anyMatch(one -> one.isStalled() && (target.isEmpty() || one.voter().equals(target)));
  }

  /** Missing samples do not confirm an outage. */
  private static Rating confirmed(Rating inEffect, Rating measured) {
    return inEffect == Rating.CRITICAL && measured == Rating.UNKNOWN
        ? Rating.HEALTHY
        : Rating.best(inEffect, measured);
  }

  /**
   * Returns whether the alerts of a component have all labels by which those of another are routed.
   */
  boolean hasTeamOf(String component, String other) {
    return status
        .cluster()
        .labelsOf(component)
        .entrySet()
        .containsAll(status.cluster().labelsOf(other).entrySet());
  }

  /** Returns the places whose rating in effect is not healthy. */
  List<Place> troubledPlaces() {
    List<Place> places = new ArrayList<>();
    source
        .filter(any -> !isSourceFilling)
        .ifPresent(any -> places.add(place(RootCause.SOURCE, "", "")));
    for (ComponentStatus component : status.components()) {
      String id = component.component().id();
      if (component.rating().isHealthy()) {
        continue;
      }
      for (CheckStatus check : component.troubled()) {
        for (String target : criticalTargets(component.component(), check)) {
          places.add(place(id, check.check().id(), target));
        }
      }
      if (component.troubled().stream()
              .allMatch(one -> component.rating().isWorseThan(one.rating()))
          && (options.withAffected() || !isPassedOn(component))) {
        places.add(place(id, "", ""));
      }
    }
    return places;
  }

  /** Returns whether a rating that came from dependencies now comes from a check of its own. */
  boolean isReplacedByCheck(Place place, Rating severity) {
    return place.check().isEmpty()
        && status.component(place.component()).stream()
            .flatMap(component -> component.troubled().stream())
            .anyMatch(check -> check.rating() == severity);
  }

  Place place(String component, String check, String target) {
    String family =
        status.cluster().discovery().stream()
            .flatMap(found -> found.members().entrySet().stream())
            .filter(one -> one.getValue().contains(component))
            .map(Map.Entry::getKey)
            .findFirst()
            .orElse("");
    boolean isWorkload =
        status.cluster().component(component).stream()
            .anyMatch(one -> one.checks().stream().anyMatch(Signs::isReadiness));
    return new Place(component, check, target, List.of(), family, isWorkload);
  }

  /**
   * Addresses, backends and machines fail on their own. The instances and routes of one service are
   * one place, which has an empty name.
   */
  private static List<String> criticalTargets(Component component, CheckStatus check) {
    Check rule = check.check();
    boolean isOfOneService = component.position().kind() == Kind.SERVICE && !Signs.isProbe(rule);
    boolean areSeparate =
        rule.combination().equals(Combination.worst())
            && !rule.voters().by().isEmpty()
            && (component.representsMachines()
                || (Signs.hasIndependentVoters(rule) && !isOfOneService));
    List<String> names =
        areSeparate && check.rating() == Rating.CRITICAL
            ? check.voters().stream()
                .filter(one -> one.rating() == Rating.CRITICAL)
                .map(VoterStatus::voter)
                .toList()
            : List.of();
    return names.isEmpty() ? List.of("") : names;
  }

  /**
   * Returns whether a dependency or member is as bad, so that it has a failure of this severity.
   */
  boolean isPassedOn(ComponentStatus owner) {
    Component component = owner.component();
    Rating rating = owner.rating();
    for (Dependency dependency : component.dependencies()) {
      Rating reported = ratings.reported(dependency.on(), "");
      if (!rating.isWorseThan(Rating.best(reported, dependency.impact().passes(reported)))
          && quiet.alertsFor(dependency.on(), owner)) {
        return true;
      }
    }
    return rating == owner.own()
        && component.group().map(Group::members).orElse(List.of()).stream()
            .anyMatch(member ->
                !rating.isWorseThan(ratings.reported(member, ""))
                    && quiet.alertsFor(member, owner));
  }

  /**
   * Returns whether a failure may page. New samples must show it, or else it must be an outage that
   * has kept its rating for a while without any, as when users have given up.
   */
  boolean mayPage(TrackedFailure failure) {
    return failure.isFailing()
        || (failure.state == Failure.State.HELD
            && failure.isCritical()
            && failure.notice != Failure.Notice.COVERED
            && !isWithin(Times.IDLE, failure.changedAt)
            && check(failure.place)
                .filter(one -> one.rating() == Rating.CRITICAL && !one.isPartOfOutage())
                .isPresent());
  }

  /** Returns whether a person has planned maintenance for a failure. */
  boolean isMuted(TrackedFailure failure) {
    Place place = failure.place;
    if (place.component().equals(RootCause.SOURCE)) {
      return !affectedBySource.isEmpty()
          && affectedBySource.stream().allMatch(id -> ratings.reported(id, "").isHealthy());
    }
    if (NodeOwners.isOfOwner(place)) {
      return ratings.isInMaintenance(place.component())
          || ratings.nodesInMaintenance().keySet().containsAll(place.nodes());
    }
    return ratings.isInMaintenance(place.component())
        || failure.severity.isWorseThan(ratings.reported(place.component(), place.check()))
        || (!ratings.nodesInMaintenance().isEmpty()
            && check(place)
                .flatMap(check -> voter(check, place.target()))
                .map(status::nodeOf)
                .filter(ratings.nodesInMaintenance()::containsKey)
                .isPresent());
  }

  Optional<CheckStatus> check(Place place) {
    return status.component(place.component()).stream()
        .flatMap(one -> one.checks().stream())
        .filter(one -> one.check().id().equals(place.check()))
        .findFirst();
  }

  Optional<VoterStatus> voter(CheckStatus check, String name) {
    return Optional.ofNullable(
        targets
            .computeIfAbsent(
                check,
                one ->
                    one.voters().stream()
                        .collect(
                            Collectors.toMap(
                                VoterStatus::voter, voter -> voter, (first, same) -> first)))
            .get(name));
  }

  Optional<Fault> fault(Place place) {
    return Optional.ofNullable(faults.get(List.of(place.component(), place.check())));
  }

  /** Returns the {@code for} of the check at a place. */
  Duration holdTime(Place place) {
    return check(place).map(one -> one.check().holdTimes().worse()).orElse(Duration.ZERO);
  }

  /** Returns the {@code recover-for} of the check at a place. */
  Duration recoverFor(Place place) {
    return check(place).map(one -> one.check().holdTimes().better()).orElse(Duration.ZERO);
  }

  /** Returns whether the rating at a place has changed in this round. */
  boolean hasJustTakenEffect(Place place) {
    return ratings.since(place.component(), place.check()).equals(at);
  }

  /** Returns whether a failure lasts, and does not only wait for its end. */
  boolean shows(TrackedFailure failure) {
    return ShownIncident.isShown(failure.toFailure(), status);
  }

  /** Returns whether the silence of an acknowledgement covers an alert. */
  boolean isSilenced(Incident.Alert alert) {
    return isSilenced(alert.component(), alert.severity());
  }

  boolean isSilenced(String component, Rating severity) {
    PagingOptions.Acknowledged given = options.acknowledged().get(component);
    return given != null && !severity.isWorseThan(given.covers());
  }

  /** Returns the status without hold times. */
  ClusterStatus measured() {
    if (measured == null) {
      measured = status.measured();
    }
    return measured;
  }

  /** Returns the time within which the effects of one fault show. */
  Duration sameFault() {
    return Times.min(Times.SAME_FAULT, status.cluster().together());
  }

  boolean isSourceFailing() {
    return source.isPresent();
  }

  boolean isSourceEmpty() {
    return isSourceEmpty;
  }

  /** Returns whether less than the given time has passed since a start. */
  boolean isWithin(Duration time, Instant start) {
    return Duration.between(start, at).compareTo(time) < 0;
  }
}
