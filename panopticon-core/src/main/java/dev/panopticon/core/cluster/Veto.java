package dev.panopticon.core.cluster;

import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.evidence.Kind;
import dev.panopticon.core.evidence.Signs;
import dev.panopticon.core.rating.Rating;

/**
 * The reasons to reject a candidate of a {@link BlameRule}. Each applies to all rules, or to all
 * that guess, unless a rule waives it.
 */
enum Veto {
  /**
   * The candidate is not measured: its exporter refuses scrapes and no sample shows a fault, or its
   * queries fail. An exporter that times out in a stack, or whose node is lost, does count as a
   * measured fault.
   */
  UNSEEN(/* isOnlyForGuesses= */ false) {
    @Override
    boolean rejects(Trouble cause, Trouble fault, Troubles all) {
      return !cause.isOpen() || all.isSilentExporter(cause);
    }
  },

  /**
   * The candidate began more than 2 minutes after the fault, or the failing check went on passing
   * for more than {@code together} (10 minutes) while the candidate lasted. So an old fault can
   * still explain a symptom that had no requests before, or was not measured. A component whose own
   * requests fail in this round is never too old for a symptom, unless that has just spread to
   * another backend or probed target. A cause that was accepted stays accepted, also if it pauses,
   * and unknown starts always fit. Nor is it ever too late for a backend to add to the failures of
   * its proxy, once it fails requests or has had no pod for a minute, or for a probe to join the
   * failed requests of its service.
   */
  TIME(/* isOnlyForGuesses= */ false) {
    @Override
    boolean rejects(Trouble cause, Trouble fault, Troubles all) {
      return !Timing.fits(
              cause, fault, all.cluster().together(), () -> all.failsRequests(cause, fault))
          && !cause.isCopyOf(fault)
          && !all.isLateProbe(cause, fault)
          && !all.isFurtherBackend(cause, fault);
    }
  },

  /**
   * The candidate is a fault of other machines. For a symptom, the machines of the component and of
   * all that it may need count. For any other fault, only those of the failing instances do.
   */
  PLACE(/* isOnlyForGuesses= */ false) {
    @Override
    boolean rejects(Trouble cause, Trouble fault, Troubles all) {
      return all.isElsewhere(cause, fault);
    }
  },

  /**
   * The fault is a symptom, and the candidate is a dead instance or exporter that has hurt no user:
   * a minute or more after it died, a direct user was seen working, and nothing that may need it
   * had a symptom. Other faults, such as a full disk, never become harmless.
   */
  HARMLESS(/* isOnlyForGuesses= */ false) {
    @Override
    boolean rejects(Trouble cause, Trouble fault, Troubles all) {
      return fault.isSymptom() && cause.isHarmless();
    }
  },

  /** Only the exporter of the candidate has failed, and a witness shows that the system works. */
  WITNESSED(/* isOnlyForGuesses= */ false) {
    @Override
    boolean rejects(Trouble cause, Trouble fault, Troubles all) {
      CheckStatus check = cause.check();
      return check != null
          && fault.check() != null
          && cause.rating() == Rating.UNKNOWN
          && Blindness.isBlind(cause.component(), check);
    }
  },

  /**
   * The candidate is itself only an effect: the lesser report on a workload, a backend that its
   * proxy cannot reach, or, if the fault is critical, lost traffic.
   */
  EFFECT(/* isOnlyForGuesses= */ false) {
    @Override
    boolean rejects(Trouble cause, Trouble fault, Troubles all) {
      return fault.check() != null
          && (!all.repeatedBy(cause).isEmpty()
              || all.isUnreached(cause)
              || (cause.isLostTraffic() && fault.isCritical()));
    }
  },

  /**
   * The fault is a lost instance, and both are warnings. A dependency with a warning still works,
   * so it stops no process, unless it is the machine.
   */
  ONLY_A_WARNING(/* isOnlyForGuesses= */ false) {
    @Override
    boolean rejects(Trouble cause, Trouble fault, Troubles all) {
      CheckStatus effect = fault.check();
      return cause.rating() == Rating.WARNING
          && fault.rating() == Rating.WARNING
          && cause.check() != null
          && !cause.component().representsMachines()
          && effect != null
          && Signs.isLiveness(effect.check());
    }
  },

  /**
   * The fault is of a proxy or probe, and the candidate is only on the way to backends that work.
   * Nothing behind a known backend explains one that belongs to no component. In turn, the failures
   * of one backend do not explain the fault of another.
   */
  OTHER_BACKEND(/* isOnlyForGuesses= */ false) {
    @Override
    boolean rejects(Trouble cause, Trouble fault, Troubles all) {
      return all.backends().isOffTheWay(cause, fault)
          || all.backends().isOfOtherService(cause, fault);
    }
  },

  /**
   * A probe gets the status 404, and the candidate is a store or a symptom. Those cause errors and
   * timeouts, while this address has lost its route.
   */
  NOT_FOUND(/* isOnlyForGuesses= */ true) {
    @Override
    boolean rejects(Trouble cause, Trouble fault, Troubles all) {
      return (cause.isOf(Kind.STORE) || cause.isSymptom()) && all.isNotFound(fault);
    }
  },

  /**
   * The candidate is in another stack. A component with targets in several stacks fails only in
   * those of its failing targets, and a probe does not reach other stacks through a shared proxy.
   */
  STACK(/* isOnlyForGuesses= */ true) {
    @Override
    boolean rejects(Trouble cause, Trouble fault, Troubles all) {
      return cause.isApartFrom(fault) || FaultStacks.isBeyondSharedProxy(cause, fault, all);
    }
  },

  /**
   * Each of the two may need the other, and the candidate is only a symptom, or is known to need
   * the failing component.
   */
  MUTUAL(/* isOnlyForGuesses= */ true) {
    @Override
    boolean rejects(Trouble cause, Trouble fault, Troubles all) {
      return all.related().areOnCycle(cause, fault)
          && (cause.isSymptom() || all.related().isKnownToNeed(cause, fault));
    }
  },

  /**
   * The failing component got a new version or configuration within {@code together} before the
   * fault, and was not seen working a minute or more after that. A mere restart, in the 2 minutes
   * before the fault, only rejects the symptoms that the component itself explains by {@link
   * BlameRule#CHANGED_SERVICE}.
   */
  OWN_CHANGE(/* isOnlyForGuesses= */ true) {
    @Override
    boolean rejects(Trouble cause, Trouble fault, Troubles all) {
      return all.changes().followsOwnRelease(fault)
          || (fault.isSymptom()
              && all.changes().changeBefore(fault).isPresent()
              && BlameRule.CHANGED_SERVICE.causes(cause, all).stream()
                  .anyMatch(one -> one.component().equals(fault.component())));
    }
  },

  /**
   * The fault is a symptom, and so many instances of its own component are down that this is as
   * bad. That needs no guess, unless {@link BlameRule#KNOWN_DEPENDENCY}, {@link
   * BlameRule#BROKEN_MACHINE} or {@link BlameRule#BLOCKED_SERVICE} explains why they are down.
   */
  DOWN(/* isOnlyForGuesses= */ true) {
    @Override
    boolean rejects(Trouble cause, Trouble fault, Troubles all) {
      return rejectsAll(fault, all);
    }

    @Override
    boolean rejectsAll(Trouble fault, Troubles all) {
      return fault.isSymptom() && all.isDownAlone(fault);
    }
  };

  private final boolean isOnlyForGuesses;

  Veto(boolean isOnlyForGuesses) {
    this.isOnlyForGuesses = isOnlyForGuesses;
  }

  boolean isOnlyForGuesses() {
    return isOnlyForGuesses;
  }

  abstract boolean rejects(Trouble cause, Trouble fault, Troubles all);

  /** Returns true if it would reject any candidate, so that none needs to be searched for. */
  boolean rejectsAll(Trouble fault, Troubles all) {
    return false;
  }
}
