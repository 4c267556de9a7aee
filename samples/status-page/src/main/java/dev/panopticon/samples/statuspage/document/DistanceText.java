package dev.panopticon.samples.statuspage.document;

import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.internal.text.Text;
import dev.panopticon.core.rating.Distance;
import dev.panopticon.core.rating.Rating;
import java.util.Optional;
import java.util.OptionalInt;

/** Describes in words how many voters separate a component or a check from another rating. */
final class DistanceText {
  private DistanceText() {}

  /**
   * Describes the distance of a component from a worse rating; empty if no loss of voters leads
   * there.
   */
  static String ofComponent(Distance distance, Rating now) {
    if (now == Rating.CRITICAL) {
      return "already critical";
    }
    OptionalInt critical = distance.lossesUntilCritical();
    OptionalInt worse = distance.lossesUntilWorse();
    if (worse.isPresent() && (critical.isEmpty() || worse.getAsInt() < critical.getAsInt())) {
      return losses(worse.getAsInt(), "worse");
    }
    return critical.isPresent() ? losses(critical.getAsInt(), "critical") : "";
  }

  private static String losses(int count, String what) {
    return switch (count) {
      case 0 -> "measured as %s, in effect after the hold time".formatted(what);
      case 1 -> "one more loss is " + what;
      default -> "%d more losses are %s".formatted(count, what);
    };
  }

  /**
   * Describes how many voters must recover to improve the rating of a check, and what that takes.
   */
  static String better(CheckStatus status) {
    Optional<Rating> better = reachable(status);
    if (status.rating().isHealthy()) {
      return "already healthy";
    }
    if (!status.isAnswered()) {
      return "an answer: " + String.join("; ", status.failures());
    }
    if (better.isEmpty()) {
      return "recovered voters alone do not improve it";
    }
    int returns = status.returnsUntil(better.get()).orElseThrow();
    String word = better.get().word();
    return returns == 0
        ? "measured as %s, in effect after the hold time".formatted(word)
        : "%s healthy (%s) %s it %s"
            .formatted(
                Text.count(returns, "more voter that is", "more voters that are"),
                status.check().bands().healthy(),
                Text.plural(returns, "makes", "make"),
                word);
  }

  /** Returns the next better rating that voters can reach, which is never unknown. */
  private static Optional<Rating> reachable(CheckStatus status) {
    Optional<Rating> target = status.rating().better();
    OptionalInt least = target.map(status::returnsUntil).orElse(OptionalInt.empty());
    while (target.isPresent()) {
      Optional<Rating> next = target.get().better();
      if (next.isEmpty() || !least.equals(status.returnsUntil(next.get()))) {
        break;
      }
      target = next;
    }
    return least.isPresent() ? target : Optional.empty();
  }

  /**
   * Describes how many more voters can be lost before the rating of a check gets worse; empty if
   * losses do not tell.
   */
  static String worse(CheckStatus status) {
    if (status.rating() == Rating.CRITICAL) {
      return "already critical";
    }
    OptionalInt losses = status.distance().lossesUntilWorse();
    if (!status.check().isMeasuredInLosses() && !losses.equals(OptionalInt.of(0))) {
      return "";
    }
    if (losses.isEmpty()) {
      return "no loss of voters makes it worse";
    }
    Rating then = reached(status, losses.getAsInt());
    return switch (losses.getAsInt()) {
      case 0 -> "measured as %s, in effect after the hold time".formatted(then.word());
      default ->
          Text.count(losses.getAsInt(), "more loss makes it ", "more losses make it ")
              + then.word();
    };
  }

  /** Returns the worst rating after a number of losses. */
  private static Rating reached(CheckStatus status, int losses) {
    Rating worst = status.rating();
    for (Rating rating : Rating.values()) {
      OptionalInt needed = status.lossesUntil(rating);
      if (needed.isPresent() && needed.getAsInt() <= losses) {
        worst = Rating.worst(worst, rating);
      }
    }
    return worst;
  }
}
