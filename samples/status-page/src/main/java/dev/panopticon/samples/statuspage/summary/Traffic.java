package dev.panopticon.samples.statuspage.summary;

import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.check.Unit;
import dev.panopticon.core.check.VoterStatus;
import dev.panopticon.core.cluster.ComponentStatus;
import dev.panopticon.core.internal.text.Text;
import dev.panopticon.core.internal.traffic.FailureRule;
import dev.panopticon.core.internal.traffic.LatencyRule;
import dev.panopticon.core.internal.traffic.RatedRequests;
import dev.panopticon.core.internal.traffic.TrafficRule;
import dev.panopticon.core.internal.traffic.Window;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Describes the requests, failures and latency of a component, which show that it is measured. */
public final class Traffic {
  private static final String IDLE = "no recent requests";
  private static final Unit SECONDS = new Unit("seconds");

  private Traffic() {}

  /**
   * Returns a string such as {@code 600 requests in 1 min, 2 failed, 45 ms on average}, preferably
   * for the whole service.
   */
  public static Optional<String> of(ComponentStatus status) {
    return Stream.concat(counts(status).stream(), latency(status).stream())
        .reduce((counts, latency) -> counts.equals(IDLE) ? counts : counts + ", " + latency);
  }

  /** Uses the numbers that a check on latency has read anyway, so it needs no query. */
  private static Optional<String> latency(ComponentStatus status) {
    return status.checks().stream()
        .filter(CheckStatus::isAnswered)
        .sorted(Comparator.comparingInt(one -> one.check().voters().by().size()))
        .flatMap(
            check -> rule(check, LatencyRule.class).flatMap(rule -> mean(check, rule)).stream())
        .findFirst();
  }

  private static Optional<String> mean(CheckStatus check, LatencyRule rule) {
    return Stream.of(Window.recent(rule.window()), Window.MEDIUM)
        .map(in -> total(check, in.name(Window.SECONDS)) / total(check, in.name(Window.REQUESTS)))
        .filter(seconds -> Double.isFinite(seconds) && seconds > 0)
        .findFirst()
        .map(seconds -> BigDecimal.valueOf(seconds).round(new MathContext(2)).doubleValue())
        .map(seconds -> SECONDS.text(seconds) + " on average");
  }

  private static Optional<String> counts(ComponentStatus status) {
    return status.checks().stream()
        .filter(check -> check.isAnswered() && rule(check).isPresent())
        .sorted(
            Comparator.comparing(Traffic::isIdle)
                .thenComparing(one -> !rule(one).orElseThrow().successesProveWork())
                .thenComparingInt(one -> one.check().voters().by().size()))
        .flatMap(check -> describe(check).stream())
        .findFirst();
  }

  private static Optional<FailureRule> rule(CheckStatus status) {
    return rule(status, FailureRule.class);
  }

  private static <T extends TrafficRule> Optional<T> rule(CheckStatus status, Class<T> kind) {
    return status
        .check()
        .requests()
        .map(RatedRequests::rule)
        .filter(kind::isInstance)
        .map(kind::cast);
  }

  private static boolean isIdle(CheckStatus check) {
    return !check.voters().isEmpty() && check.voters().stream().allMatch(VoterStatus::isIdle);
  }

  /** Describes the shortest window that has a request. */
  private static Optional<String> describe(CheckStatus check) {
    if (isIdle(check)) {
      return Optional.of(IDLE);
    }
    Window recent = Window.recent(rule(check).orElseThrow().window());
    for (Window window : List.of(recent, Window.MEDIUM, Window.LONG)) {
      long requests = sum(check, window.name(Window.REQUESTS)).orElse(0L);
      if (requests > 0) {
        long seconds = window.length().toSeconds();
        return Optional.of(
            requests
                + Text.plural(requests, " request in ", " requests in ")
                + (seconds % 60 == 0 ? Words.duration(window.length()) : seconds + " s")
                + sum(check, window.name(Window.FAILED))
                    .map(failed -> ", " + Math.min(failed, requests) + " failed")
                    .orElse(""));
      }
    }
    return Optional.empty();
  }

  /** Returns the total of all voters; empty if the value of any of them was not read. */
  private static Optional<Long> sum(CheckStatus check, String name) {
    return Optional.of(total(check, name)).filter(Double::isFinite).map(Math::round);
  }

  private static double total(CheckStatus check, String name) {
    double sum = 0;
    for (VoterStatus voter : check.voters()) {
      sum += Math.max(0, voter.values().getOrDefault(name, Double.NaN));
    }
    return sum;
  }
}
