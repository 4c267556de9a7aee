package dev.panopticon.core.cluster;

import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.evidence.Signs;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.traffic.SteadyRule;
import java.util.List;
import java.util.stream.Stream;

/** The faults that come together although no dependency passes on their rating. */
final class JointFailures {
  private JointFailures() {}

  /**
   * Returns whether a critical fault of a direct dependency is a guess for another fault.
   *
   * @param siblings all troubles of the component that has the fault
   */
  static boolean mayExplain(Trouble cause, Impact impact, Trouble fault, List<Trouble> siblings) {
    CheckStatus broken = cause.check();
    CheckStatus effect = fault.check();
    if (broken == null || effect == null || impact.equals(Impact.none())) {
      return false;
    }
    boolean showsOnlyAbsence = Signs.isLiveness(effect.check()) || !Signs.provesFault(effect);
    if (cause.component().representsMachines()) {
      // A machine that still runs, but has a full disk or the like. One that is gone is a lost
      // node.
      return !Signs.isLiveness(broken.check())
          && Signs.provesFault(broken)
          && (showsOnlyAbsence || !fault.isSymptom());
    }
    // Nobody has to wait for a dependency that answers with errors, and a proxy answers scrapes
    // without its backends.
    return impact.equals(Impact.maybe())
        && fault.component().position().depth() != 0
        && showsOnlyAbsence
        && (!cause.isSymptom() || Signs.isProbe(broken.check()))
        && siblings.stream().anyMatch(own -> waitsFor(cause, own, siblings));
  }

  /** Returns whether a fault is a busy service's loss of requests, which its callers may cause. */
  static boolean isLostTraffic(Trouble fault) {
    CheckStatus status = fault.check();
    return status != null && fault.rating() == Rating.CRITICAL && ratesTraffic(status);
  }

  static boolean ratesTraffic(CheckStatus check) {
    return check.check().question().names().contains(SteadyRule.QUIETEST);
  }

  /** An application whose threads all wait for a dead store no longer answers scrapes. */
  private static boolean waitsFor(Trouble cause, Trouble scrapes, List<Trouble> siblings) {
    CheckStatus up = scrapes.check();
    Fault before = cause.history();
    Fault after = scrapes.history();
    if (up == null
        || before == null
        || after == null
        || !up.check().isUp()
        || scrapes.isSymptom()) {
      return false;
    }
    boolean wasAffected =
        siblings.stream()
            .flatMap(own -> Stream.ofNullable(own.history()))
            .anyMatch(own -> Timing.isKnownCause(before, own));
    return Timing.isKnownCause(before, after)
        || (Signs.isAllDown(up) && (wasAffected || Timing.followsAtOnce(before, after)));
  }
}
