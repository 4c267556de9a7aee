package dev.panopticon.samples.statuspage.days;

import static dev.panopticon.core.rating.Rating.CRITICAL;
import static dev.panopticon.core.rating.Rating.HEALTHY;

import dev.panopticon.core.rating.Rating;
import dev.panopticon.samples.statuspage.days.RecordedLane.Event;
import dev.panopticon.samples.statuspage.days.ScoredRound.Blamed;
import dev.panopticon.samples.statuspage.days.ScoredRound.CheckId;
import dev.panopticon.samples.statuspage.days.ScoredRound.View;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Judges the rounds of one event by the rules in {@code docs/contributing/game-day.md}. */
final class EventScore {
  static final int INTERVAL_SECONDS = 15;

  /** After the repair, hold times may still end for this long. */
  private static final int GRACE_SECONDS = 30;

  /** A scrape that hangs has the time of its start, so a repair may show this much earlier. */
  private static final int EARLY_SECONDS = 10;

  private static final int MAX_PASSING_SECONDS = 120;

  /** A critical check is excused in events that begin this soon after its repair. */
  private static final int LEFT_OVER_SECONDS = 420;

  enum Verdict {
    TOO_GOOD,
    FALSE_ALARM,
    WRONG_CAUSE,
    SECOND_ALARM,
    RIGHT
  }

  private record Step(ScoredRound before, ScoredRound round, Map<CheckId, Rating> leftOver) {}

  private final RecordedLane lane;
  private final List<ScoredRound> rounds;
  private final Event event;
  private final List<View> views;
  private final List<View> during = new ArrayList<>();
  private final List<View> withGrace = new ArrayList<>();

  EventScore(RecordedLane lane, List<ScoredRound> rounds, Event event) {
    this.lane = lane;
    this.rounds = rounds;
    this.event = event;
    List<Step> steps = steps(event);
    views = steps.stream().map(step -> step.round().without(step.leftOver(), event)).toList();
    views.stream().filter(one -> one.at() <= event.repair()).forEach(during::add);
    int last = during.size() - 1;
    if (last > 0
        && during.get(last).at() > event.repair() - EARLY_SECONDS
        && blame(during.get(last)) < blame(during.get(last - 1))) {
      during.remove(last--);
    }
    // A guilty part that has not recovered since the event before counts at the end.
    Map<CheckId, Rating> innocent = new HashMap<>(steps.get(last).leftOver());
    innocent.keySet().removeIf(check -> event.isGuilty(check.part()));
    View credited = steps.get(last).round().without(innocent, event);
    if (isAccepted(credited) && blame(credited) > blame(during.get(last))) {
      during.set(last, credited);
    }
    withGrace.addAll(during);
    views.stream().skip(during.size()).filter(this::isInTime).forEach(withGrace::add);
  }

  Verdict verdict() {
    List<View> passing =
        during.stream()
            .limit(during.size() - 1L)
            .filter(one -> event.passing().contains(one.rating()))
            .toList();
    boolean isBrief = passing.size() * INTERVAL_SECONDS <= MAX_PASSING_SECONDS;
    Rating worst =
        withGrace.stream()
            .filter(one -> !isBrief || !passing.contains(one))
            .map(View::rating)
            .reduce(HEALTHY, Rating::worst);
    Rating mildest = Collections.min(event.accepted());
    if (!event.accepted().contains(worst)) {
      return mildest.isWorseThan(worst) ? Verdict.TOO_GOOD : Verdict.FALSE_ALARM;
    }
    List<View> accepted = withGrace.stream().filter(this::isAccepted).toList();
    View named =
        accepted.stream().filter(one -> blame(one) > 0).findFirst().orElse(accepted.get(0));
    if (during.stream()
        .anyMatch(one -> one.at() > named.at() && mildest.isWorseThan(one.rating()))) {
      return Verdict.TOO_GOOD;
    }
    if (!event.guilty().isEmpty()
        && hasWrongCause(named.at() > event.repair() ? named : during.get(during.size() - 1))) {
      return Verdict.WRONG_CAUSE;
    }
    return hasSecondAlarm() || hasAlarmInNextEvent() ? Verdict.SECOND_ALARM : Verdict.RIGHT;
  }

  /** Returns a line for each round, with its rating and root causes. */
  String course() {
    return views.stream()
        .map(one ->
            "%+5d s %s %s%n"
                .formatted(
                    one.at() - event.start(),
                    one.rating(),
                    one.causes().stream().map(cause -> cause.id() + " " + cause.rating()).toList()))
        .collect(Collectors.joining());
  }

  private boolean hasWrongCause(View end) {
    List<Pattern> unnamed = new ArrayList<>(event.guilty());
    for (Blamed cause : end.causes()) {
      if (!unnamed.isEmpty() && !cause.matches(event.guilty())) {
        return true;
      }
      unnamed.removeIf(pattern -> cause.matches(List.of(pattern)));
    }
    return (!unnamed.isEmpty() && isAccepted(end))
        || Stream.concat(during.stream(), Stream.of(end))
            .anyMatch(one -> one.worst(cause -> !cause.matches(event.broken())) == CRITICAL);
  }

  private boolean hasSecondAlarm() {
    for (int i = during.size(); i < views.size(); i++) {
      View now = views.get(i);
      View before = views.get(i - 1);
      List<View> earlier = views.subList(0, i);
      List<Blamed> worse = worse(before, now);
      Predicate<Blamed> isOnlyLate =
          cause ->
              isInTime(now)
                  && cause.matches(event.broken())
                  && earlier.stream()
                      .allMatch(old -> cause.rating().isWorseThan(old.ratingOf(cause.id())));
      if (worse.isEmpty()
          ? now.rating().isWorseThan(before.rating())
          : !worse.stream().allMatch(isOnlyLate)) {
        return true;
      }
    }
    return false;
  }

  /** Returns whether a hold time has put off an alarm of this event into the next. */
  private boolean hasAlarmInNextEvent() {
    return lane.events().stream()
        .filter(next -> next.start() == event.until())
        .anyMatch(next ->
            steps(next).stream()
                .anyMatch(step ->
                    worse(step.before().whole(), step.round().whole()).stream()
                        .anyMatch(
                            cause -> !next.isGuilty(cause.id()) && takesEffect(step, cause.id()))));
  }

  private static boolean takesEffect(Step step, String part) {
    return step.leftOver().entrySet().stream()
        .filter(left -> left.getKey().part().equals(part))
        .anyMatch(left -> {
          Rating now = step.round().checks().getOrDefault(left.getKey(), HEALTHY);
          return now.isWorseThan(step.before().checks().getOrDefault(left.getKey(), HEALTHY))
              && !now.isWorseThan(left.getValue());
        });
  }

  private static List<Blamed> worse(View before, View now) {
    return now.causes().stream()
        .filter(cause -> cause.rating().isWorseThan(before.ratingOf(cause.id())))
        .toList();
  }

  private boolean isAccepted(View view) {
    return event.accepted().contains(view.rating());
  }

  private boolean isInTime(View view) {
    return view.at() <= event.repair() + GRACE_SECONDS;
  }

  /** Returns a number that grows with the ratings for which the guilty parts are blamed. */
  private int blame(View view) {
    return event.guilty().stream()
        .map(pattern -> view.worst(cause -> cause.matches(List.of(pattern))))
        .mapToInt(List.of(Rating.values())::indexOf)
        .sum();
  }

  private List<Step> steps(Event of) {
    List<ScoredRound> before = rounds.stream().filter(one -> one.at() < of.start()).toList();
    Map<CheckId, Rating> left = new HashMap<>(before.get(before.size() - 1).signs());
    left.entrySet().removeIf(one -> !isLeftOver(one.getKey(), one.getValue(), before, of));
    List<Step> steps = new ArrayList<>();
    for (int i = before.size(); i < rounds.size() && rounds.get(i).at() < of.until(); i++) {
      ScoredRound round = rounds.get(i);
      left.keySet().retainAll(round.signs().keySet());
      left.replaceAll((check, rating) -> Rating.best(rating, round.signs().get(check)));
      steps.add(new Step(rounds.get(i - 1), round, Map.copyOf(left)));
    }
    return steps;
  }

  private boolean isLeftOver(CheckId check, Rating rating, List<ScoredRound> before, Event of) {
    OptionalLong lastBetter =
        before.stream()
            .filter(one -> rating.isWorseThan(one.signs().getOrDefault(check, HEALTHY)))
            .mapToLong(ScoredRound::at)
            .max();
    if (lastBetter.isEmpty()) {
      return false;
    }
    long began = lastBetter.getAsLong() + INTERVAL_SECONDS;
    List<Event> origins =
        lane.events().stream()
            .filter(one -> one.start() < of.start())
            .filter(one ->
                (one.start() <= began && began < one.until())
                    || (one.isOutage() && one.start() > lastBetter.getAsLong()))
            .toList();
    return !origins.isEmpty()
        && (rating != CRITICAL
            || origins.get(0).isLasting()
            || of.start() - origins.get(origins.size() - 1).repair() <= LEFT_OVER_SECONDS);
  }
}
