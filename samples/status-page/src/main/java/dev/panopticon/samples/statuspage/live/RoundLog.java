package dev.panopticon.samples.statuspage.live;

import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.cluster.RootCause;
import dev.panopticon.core.internal.text.Text;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.watch.Round;
import dev.panopticon.core.watch.Standing;
import dev.panopticon.core.watch.Transition;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Writes the lines of log for the rounds of a cluster. A source that fails or returns changes most
 * ratings at once, and gets one line for all of them. Not thread-safe.
 */
final class RoundLog {

  private boolean wasSourceFailing;

  /** A line of the log. */
  record Line(boolean isWarning, String text) {}

  List<Line> lines(Round round) {
    Optional<RootCause> source =
        round.status().rootCauses().stream()
            .filter(cause -> cause.id().equals(RootCause.SOURCE))
            .findFirst();
    boolean isAboutSource = source.isPresent() || wasSourceFailing;
    List<Transition> listed =
        round.transitions().stream().filter(one -> !isAboutSource || isMeasured(one)).toList();
    int folded = round.transitions().size() - listed.size();
    List<Line> lines = new ArrayList<>();
    if (folded > 0) {
      // The source stays a root cause while hold times keep its checks unknown.
      Optional<RootCause> failing =
          source.filter(any -> checks(round).anyMatch(check -> isUnanswered(check.measured())));
      String what =
          failing
              .map(cause -> "the source fails: " + cause.reasons().get(0))
              .orElse("the source answers again");
      lines.add(
          new Line(
              failing.isPresent(),
              "%s; %s changed, and the cluster is %s"
                  .formatted(what, Text.count(folded, "rating"), round.status().rating().word())));
    }
    listed.forEach(transition -> lines.add(new Line(false, transition.toString())));
    round.remarks().forEach(remark -> lines.add(new Line(true, remark)));
    wasSourceFailing = source.isPresent();
    return lines;
  }

  private static boolean isUnanswered(CheckStatus check) {
    return !check.isAnswered() && !check.isRejected();
  }

  private static Stream<CheckStatus> checks(Round round) {
    return round.status().components().stream().flatMap(component -> component.checks().stream());
  }

  /** Returns whether samples showed the start or the end of a fault. */
  private static boolean isMeasured(Transition transition) {
    Rating before = transition.before().map(Standing::rating).orElse(Rating.HEALTHY);
    Rating now = transition.now().rating();
    return transition.isRemoval()
        || (transition.subject().isCheck()
            && now != Rating.UNKNOWN
            && !(now.isHealthy() && before == Rating.UNKNOWN));
  }
}
