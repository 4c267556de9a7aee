package dev.panopticon.samples.cli.month;

import dev.panopticon.core.cluster.ServiceState;
import dev.panopticon.core.rating.Rating;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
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
        .and(pageCount(1));
  }

  /** A partial outage pages again when it becomes total. */
  static Expected growingOutage(String cause, int minutes) {
    return after(minutes, "a missed outage", one -> one.rating() == Rating.CRITICAL)
        .and(reported(cause, minutes))
        .and(pageCount(2));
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
