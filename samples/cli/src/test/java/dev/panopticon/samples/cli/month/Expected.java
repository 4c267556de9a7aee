package dev.panopticon.samples.cli.month;

import dev.panopticon.core.cluster.ServiceState;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.testing.PlainAlerts;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What is right during an event and the recovery from it. Causes are regular expressions. */
@FunctionalInterface
interface Expected {
  Expected NO_PAGE =
      never("a false page", one -> one.pages() > 0 || one.rating() == Rating.CRITICAL);

  Expected QUIET =
      NO_PAGE.and(never("a false warning", one -> one.warnings() > 0 || !one.rating().isHealthy()));

  Expected AT_MOST_A_WARNING = NO_PAGE.and(never("unknown", one -> one.rating() == Rating.UNKNOWN));

  Expected USERS_UNAFFECTED =
      never(
          "users are said to be affected",
          one ->
              one.service() == ServiceState.FAILING
                  || one.summary().contains("users are affected"));

  Expected ONE_CAUSE = never("several causes", one -> one.causes().size() > 1);

  /** Returns what is wrong with the rounds of the event. */
  Stream<String> mistakes(List<Seen> rounds);

  default Expected and(Expected other) {
    return rounds -> Stream.concat(mistakes(rounds), other.mistakes(rounds));
  }

  /** One page and no other cause, for an outage of eight minutes. */
  static Expected outage(String cause) {
    return outage(cause, 8);
  }

  static Expected outage(String cause, int minutes) {
    return pages(cause, minutes).and(onlyCause(cause));
  }

  /** One page, and the cluster is critical with this cause at the end of the outage. */
  static Expected pages(String cause, int minutes) {
    return after(minutes, "a missed outage", one -> one.rating() == Rating.CRITICAL)
        .and(names(cause, minutes))
        .and(asSoonAsPlainAlerts(cause))
        .and(pageCount(1));
  }

  /** A partial outage pages again when it becomes total. */
  static Expected growingOutage(String cause, int minutes) {
    return after(minutes, "a missed outage", one -> one.rating() == Rating.CRITICAL)
        .and(reported(cause, minutes))
        .and(asSoonAsPlainAlerts(cause))
        .and(pageCount(2));
  }

  /**
   * If plain alerts page, the team of the cause has been paged by then, or soon after. The alert
   * that kube-state-metrics is down is about an observer, and says nothing of the cause.
   */
  static Expected asSoonAsPlainAlerts(String cause) {
    return rounds -> {
      SortedMap<Instant, Set<String>> active = new TreeMap<>();
      active.put(rounds.get(0).at().minus(Scrapes.INTERVAL), rounds.get(0).earlierPlainAlerts());
      Set<String> teams = new HashSet<>();
      for (Seen one : rounds) {
        active.put(
            one.at(),
            one.plainAlerts().stream()
                .filter(alert -> !alert.contains("kube-state-metrics"))
                .collect(Collectors.toSet()));
        one.teams().entrySet().stream()
            .filter(team -> team.getKey().matches(cause))
            .forEach(team -> teams.add(team.getValue()));
      }
      return PlainAlerts.firstPage(active).stream()
          .filter(plain ->
              rounds.stream()
                  .filter(one -> !one.at().isAfter(plain.plus(PlainAlerts.ALLOWED_DELAY)))
                  .allMatch(one ->
                      teams.isEmpty()
                          ? one.pagedTeams().isEmpty()
                          : Collections.disjoint(one.pagedTeams(), teams)))
          .map(plain ->
              "plain alerts page sooner, after %d s"
                  .formatted(Duration.between(rounds.get(0).at(), plain).toSeconds()));
    };
  }

  private static Expected pageCount(int expected) {
    return rounds -> {
      int pages = rounds.stream().mapToInt(Seen::pages).sum();
      return pages == expected ? Stream.empty() : Stream.of(pages + " pages");
    };
  }

  /** The cluster is not healthy at the end of the fault, and there is no other cause. */
  static Expected reported(String cause, int minutes) {
    return after(minutes, "a missed fault", one -> !one.rating().isHealthy())
        .and(names(cause, minutes))
        .and(onlyCause(cause));
  }

  static Expected onlyCause(String cause) {
    return never("a wrong cause", one -> !one.causes().stream().allMatch(id -> id.matches(cause)))
        .and(ONE_CAUSE);
  }

  private static Expected names(String cause, int minutes) {
    return after(
        minutes,
        cause + " is no cause",
        one -> one.causes().stream().anyMatch(id -> id.matches(cause)));
  }

  /** The condition holds in the last round of the first minutes. */
  static Expected after(int minutes, String mistake, Predicate<Seen> condition) {
    int round = (int) Duration.ofMinutes(minutes).dividedBy(Scrapes.INTERVAL) - 1;
    return rounds -> condition.test(rounds.get(round)) ? Stream.empty() : Stream.of(mistake);
  }

  static Expected never(String mistake, Predicate<Seen> condition) {
    return rounds -> rounds.stream().anyMatch(condition) ? Stream.of(mistake) : Stream.empty();
  }
}
