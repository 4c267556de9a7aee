package dev.panopticon.samples.statuspage.summary;

import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.check.VoterStatus;
import dev.panopticon.core.cluster.ComponentStatus;
import dev.panopticon.core.text.Text;
import dev.panopticon.core.traffic.FailureRule;
import dev.panopticon.core.traffic.TrafficRule;
import dev.panopticon.core.traffic.Window;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Describes the requests and failures of a component, which show that it is measured. */
public final class Traffic {
  private Traffic() {}

  /**
   * Returns a string such as {@code 600 requests in 1 min, 2 failed}, preferably for the whole
   * service.
   */
  public static Optional<String> of(ComponentStatus status) {
    return status.checks().stream()
        .filter(check -> check.isAnswered() && rule(check).isPresent())
        .sorted(
            Comparator.comparing(Traffic::isIdle)
                .thenComparing(one -> !rule(one).orElseThrow().successesProveWork())
                .thenComparing(one -> one.check().voters().by().size()))
        .flatMap(check -> describe(check).stream())
        .findFirst();
  }

  private static Optional<FailureRule> rule(CheckStatus status) {
    return status
        .check()
        .question()
        .value()
        .flatMap(value -> TrafficRule.of(value.formula()))
        .filter(FailureRule.class::isInstance)
        .map(FailureRule.class::cast);
  }

  private static boolean isIdle(CheckStatus check) {
    return !check.voters().isEmpty() && check.voters().stream().allMatch(VoterStatus::isIdle);
  }

  /** Describes the shortest window that has a request. */
  private static Optional<String> describe(CheckStatus check) {
    if (isIdle(check)) {
      return Optional.of("no recent requests");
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
    double sum = 0;
    for (VoterStatus voter : check.voters()) {
      sum += Math.max(0, voter.values().getOrDefault(name, Double.NaN));
    }
    return Double.isFinite(sum) ? Optional.of(Math.round(sum)) : Optional.empty();
  }
}
