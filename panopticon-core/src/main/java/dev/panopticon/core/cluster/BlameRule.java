package dev.panopticon.core.cluster;

import dev.panopticon.core.check.Meaning;
import dev.panopticon.core.evidence.Kind;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The rules by which one fault is blamed for another, in the order in which they are tried.
 *
 * <p>A <i>fault</i> is a failing check. A <i>symptom</i> is a fault in what users get: failed or
 * slow requests, lost traffic or a failed probe. Each fault is explained by the first rule that has
 * a candidate which no {@link Veto} rejects, and then by all such candidates of that rule.
 * Candidates are always faults of other components. A component with a fault that no rule explains
 * is a root cause, whether or not it explains anything. A wrong query is neither explained nor a
 * candidate.
 *
 * <p>{@link Topology} says what a component <i>may need</i>: its dependencies except those with
 * {@code none}, and the guesses of its stack. A service may need the stores of its stack, and the
 * services that are no closer to users. The backends of a proxy are closest, and among equals those
 * with a name such as {@code web}. So two ordinary services of a stack may each need the other.
 */
enum BlameRule {
  /**
   * Two components report the same Kubernetes workload. The worse report explains the other. Among
   * equals, the workload's own component explains one that rates all workloads.
   */
  SAME_WORKLOAD(Certainty.KNOWN, "both report the same workload") {
    @Override
    boolean isFor(Trouble fault) {
      return true;
    }

    @Override
    Stream<Trouble> candidates(Trouble fault, Troubles all) {
      return all.repeatedBy(fault).stream();
    }

    @Override
    Set<Veto> waived() {
      // These are two views of one fault, and not a cause and its effect.
      return EnumSet.allOf(Veto.class);
    }
  },

  /**
   * kube-state-metrics does not list the workloads. That explains each check that is unknown for
   * lack of its series or scrapes.
   */
  UNLISTED_WORKLOADS(Certainty.KNOWN, "FAULT is rated by kube-state-metrics") {
    @Override
    boolean isFor(Trouble fault) {
      return fault.lacksStateMetrics();
    }

    @Override
    Stream<Trouble> candidates(Trouble fault, Troubles all) {
      return all.ofWorkloadList();
    }

    @Override
    Set<Veto> waived() {
      // These are views of one fault.
      return EnumSet.allOf(Veto.class);
    }
  },

  /**
   * Each failing backend of a proxy, or address of a probe, leads to a service that reports the
   * same failures. The faults of those services explain them, if they are at least as bad. If no
   * service behind a proxy has an instance left, that also explains its lost routes.
   */
  FAILING_BACKEND(Certainty.KNOWN, "the requests that fail at FAULT go to it") {
    @Override
    boolean isFor(Trouble fault) {
      return fault.isSymptom() || fault.isOfRouting();
    }

    @Override
    Stream<Trouble> candidates(Trouble fault, Troubles all) {
      return fault.isSymptom()
          ? all.backends().ofOwners(fault)
          : all.backends().ofDroppedBackends(fault);
    }
  },

  /**
   * A direct or indirect dependency with no {@code maybe} on the way has a fault. That explains a
   * symptom if it is at least as bad. It explains any other fault only if the rating that it passes
   * on is at least as bad: {@code hard} passes on every rating, and {@code soft} turns critical
   * into a warning and a warning into nothing.
   */
  KNOWN_DEPENDENCY(Certainty.KNOWN, "FAULT depends on it") {
    @Override
    boolean isFor(Trouble fault) {
      return true;
    }

    @Override
    Stream<Trouble> candidates(Trouble fault, Troubles all) {
      return all.related().ofKnownDependencies(fault);
    }
  },

  /**
   * A machine that the component directly depends on still runs, but has a critical fault such as a
   * full disk. That explains what stops or breaks there, whatever rating the dependency passes on.
   * Failed requests are left to the rules for dependencies, and a machine that is gone is reported
   * as a lost node.
   */
  BROKEN_MACHINE(Certainty.GUESS, "FAULT may run on the broken machine") {
    @Override
    boolean isFor(Trouble fault) {
      return fault.check() != null && (!fault.isSymptom() || fault.showsOnlyAbsence());
    }

    @Override
    Stream<Trouble> candidates(Trouble fault, Troubles all) {
      return all.related()
          .ofDirectDependencies(fault)
          .filter(one -> one.component().representsMachines() && one.check() != null)
          .filter(one -> one.isCritical() && !one.showsOnlyAbsence());
    }
  },

  /**
   * All instances stopped answering scrapes between one minute before and two minutes after a
   * direct, guessed dependency became critical, or while it was already blamed for the component.
   * Their threads probably wait for it. Instances block one after the other, so some of them are
   * enough if they stopped after the dependency, and within those two minutes. Nobody waits for a
   * dependency that only fails requests, and a proxy answers scrapes without its backends. The rule
   * does not apply if each of the two may need the other. The same holds for pods that stop being
   * ready after a store has failed, because their probes or their start often need it, and for an
   * exporter that stops answering, or can no longer connect to its system, after DNS has failed.
   */
  BLOCKED_SERVICE(Certainty.GUESS, "FAULT stopped answering when it failed") {
    @Override
    boolean isFor(Trouble fault) {
      return fault.showsOnlyAbsence() || fault.means(Meaning.PODS);
    }

    @Override
    Stream<Trouble> candidates(Trouble fault, Troubles all) {
      return Stream.concat(
          all.related()
              .ofDirectDependencies(fault)
              .filter(one -> one.isCritical() && !one.component().representsMachines())
              .filter(one -> !one.isSymptom() || one.means(Meaning.PROBE))
              .filter(one -> !fault.isOf(Kind.PROXY) && all.waitsFor(one, fault)),
          all.ofDnsThatExporterLacks(fault));
    }

    @Override
    Set<Veto> waived() {
      // A service can go on working until its last thread is taken.
      return EnumSet.of(Veto.HARMLESS);
    }
  },

  /**
   * A proxy reports failures of a service behind it, but the service has no fault of its own, and
   * either the proxy cannot connect while Prometheus can, or the service still serves other
   * callers. A symptom of the proxy that is at least as bad explains these reports. For a probe,
   * and on Kubernetes, all the other services must have begun to fail there too.
   */
  UNREACHED_BACKEND(Certainty.KNOWN, "it cannot reach FAULT, which is sound") {
    @Override
    boolean isFor(Trouble fault) {
      return !fault.component().position().proxies().isEmpty();
    }

    @Override
    Stream<Trouble> candidates(Trouble fault, Troubles all) {
      return all.isUnreached(fault)
          ? all.related().ofProxies(fault).filter(Trouble::isSymptom)
          : Stream.empty();
    }

    @Override
    Set<Veto> waived() {
      // Both checks count the same failures, whenever each crosses its threshold.
      return EnumSet.of(Veto.TIME);
    }
  },

  /**
   * The probe of a service fails, and DNS or a proxy on its way has a fault that is at least as
   * bad. The failed requests of a proxy do not count, because they may be those of any backend.
   */
  BROKEN_ENTRANCE(Certainty.GUESS, "the probe of FAULT may pass through it") {
    @Override
    boolean isFor(Trouble fault) {
      return fault.means(Meaning.PROBE);
    }

    @Override
    Stream<Trouble> candidates(Trouble fault, Troubles all) {
      return all.backends().ofEntrances(fault);
    }
  },

  /**
   * A service has lost its traffic, and something that may call it directly, such as its proxy, has
   * a critical fault. That fault may be lost traffic too, unless each of the two may call the
   * other. If the loss is only a warning, all instances of the caller must be down.
   */
  FAILING_CALLER(Certainty.GUESS, "FAULT may get its requests from it") {
    @Override
    boolean isFor(Trouble fault) {
      return fault.means(Meaning.TRAFFIC);
    }

    @Override
    Stream<Trouble> candidates(Trouble fault, Troubles all) {
      return all.related()
          .ofCallers(fault)
          .filter(one -> one.isCritical() && (fault.isCritical() || one.isAllDown()));
    }

    @Override
    Set<Veto> waived() {
      // A caller that sends nothing takes the traffic away, whatever state the service is in.
      return EnumSet.of(Veto.EFFECT, Veto.MUTUAL, Veto.OWN_CHANGE, Veto.DOWN);
    }
  },

  /**
   * Something that the component may need, directly or indirectly, has a fault that is at least as
   * bad as the symptom. A failed probe is also explained by a container that stopped with it,
   * although the same service runs on other machines.
   */
  GUESSED_DEPENDENCY(Certainty.GUESS, "FAULT may need it") {
    @Override
    boolean isFor(Trouble fault) {
      return fault.isSymptom();
    }

    @Override
    Stream<Trouble> candidates(Trouble fault, Troubles all) {
      return Stream.concat(
          all.related().ofPossibleDependencies(fault),
          fault.isOfProbe() ? all.related().ofStoppedContainers(fault) : Stream.empty());
    }
  },

  /**
   * Services of a stack got symptoms within two minutes of each other, and only one is known to
   * have just been restarted or changed. It explains the symptoms of the others that are no worse
   * than its own, whatever their names are. It does not explain a service that it lists as a
   * dependency, that rules it out, or whose calls are known and go elsewhere.
   */
  CHANGED_SERVICE(
      Certainty.GUESS,
      "they began to fail together, and it alone had just been restarted or changed") {
    @Override
    boolean isFor(Trouble fault) {
      return fault.isSymptom() && fault.component().isServiceOfStack();
    }

    @Override
    Stream<Trouble> candidates(Trouble fault, Troubles all) {
      return all.changes().ofOnlyChangedService(fault).filter(one -> one.isAsBadAs(fault));
    }

    @Override
    Set<Veto> waived() {
      // The change shows which of the two came first.
      return EnumSet.of(Veto.MUTUAL);
    }
  },

  /**
   * An earlier cause has ended, but the range of the fault's query, plus its hold time, still
   * covers the outage. The cause remains a root cause for that long, and is marked as recovering.
   * It is a guess if it was one before, and then yields to a new version or configuration of the
   * failing component. If instances stay down, missing samples that are rated no worse than that do
   * not prolong the time.
   */
  REPAIRED_CAUSE(
      Certainty.AS_BEFORE,
      "it has just been repaired, and the checks of FAULT still cover its outage") {
    @Override
    boolean isFor(Trouble fault) {
      return true;
    }

    @Override
    Stream<Trouble> candidates(Trouble fault, Troubles all) {
      return all.endedCausesOf(fault, cause -> !all.backends().isOffTheWay(cause, fault));
    }

    @Override
    Set<Veto> waived() {
      // They were applied while the cause lasted. Only the failing backends can have changed.
      return EnumSet.allOf(Veto.class);
    }
  },

  /**
   * Requests fail, and a service that the component may need became slow, or twice as slow as
   * before, within two minutes of that. The failures are probably timeouts, although latency alone
   * is only a warning. In a request check, the mean must be at least twice the limit, or twice that
   * of the last five minutes. If each of the two may need the other, both must have become slower,
   * and the candidate must be the slower one, because a caller that gives up answers sooner than
   * its callee. The candidate then also explains the latency of that caller. For a caller that has
   * become slower, it may be as old as any other cause.
   */
  SLOW_DEPENDENCY(Certainty.GUESS, "it is slow, and FAULT may time out while waiting for it") {
    @Override
    boolean isFor(Trouble fault) {
      return fault.countsFailures() || fault.isLatency();
    }

    @Override
    Stream<Trouble> candidates(Trouble fault, Troubles all) {
      return all.slowServices().awaitedBy(fault);
    }

    @Override
    Set<Veto> waived() {
      // The latencies show which of the two waits for the other, and since when.
      return EnumSet.of(Veto.MUTUAL, Veto.TIME);
    }
  },

  /**
   * A service that a proxy or probe reaches has failed requests, and within two minutes of that, a
   * service began to fail in a stack that no proxy or probe reaches. Somebody must call that stack,
   * so it is probably the first service, unless its calls are known. This is for sites with a
   * namespace for each service. Stacks that each have an entrance stay apart.
   */
  INNER_STACK(Certainty.GUESS, "it has no entrance of its own, and FAULT began to fail with it") {
    @Override
    boolean isFor(Trouble fault) {
      return fault.countsFailures() && fault.component().isServiceOfStack();
    }

    @Override
    Stream<Trouble> candidates(Trouble fault, Troubles all) {
      return all.innerStacks().mayExplain(fault);
    }
  },

  /**
   * Like {@link #KNOWN_DEPENDENCY}, for a dependency whose exporter is down or whose queries fail.
   */
  UNSEEN_DEPENDENCY(
      Certainty.KNOWN, "it cannot be seen, FAULT depends on it, and no measured fault fits") {
    @Override
    boolean isFor(Trouble fault) {
      return true;
    }

    @Override
    Stream<Trouble> candidates(Trouble fault, Troubles all) {
      return all.related().ofKnownDependencies(fault);
    }

    @Override
    Set<Veto> waived() {
      // No measured fault has been found.
      return EnumSet.of(Veto.UNSEEN);
    }
  },

  /** Like {@link #GUESSED_DEPENDENCY}, for a dependency whose exporter is down. */
  UNSEEN_GUESS(
      Certainty.GUESS, "it cannot be seen, FAULT may need it, and no measured fault fits") {
    @Override
    boolean isFor(Trouble fault) {
      return fault.isSymptom();
    }

    @Override
    Stream<Trouble> candidates(Trouble fault, Troubles all) {
      return all.related().ofPossibleDependencies(fault);
    }

    @Override
    Set<Veto> waived() {
      // No measured fault has been found.
      return EnumSet.of(Veto.UNSEEN);
    }
  };

  /** Whether a rule guesses, so that texts do not give what it finds as a cause. */
  private enum Certainty {
    KNOWN,
    GUESS,
    AS_BEFORE
  }

  private final Certainty certainty;
  private final String reason;

  BlameRule(Certainty certainty, String reason) {
    this.certainty = certainty;
    this.reason = reason;
  }

  /** Returns whether the rule can explain this kind of fault. */
  abstract boolean isFor(Trouble fault);

  /** Returns the troubles that would explain a fault, if it were not for the vetoes. */
  abstract Stream<Trouble> candidates(Trouble fault, Troubles all);

  /** Returns the vetoes that do not apply to this rule. */
  Set<Veto> waived() {
    return EnumSet.noneOf(Veto.class);
  }

  /** Returns the troubles that explain a fault by this rule. */
  final List<Trouble> causes(Trouble fault, Troubles all) {
    return causes(fault, all, waived());
  }

  /** Returns the troubles that would explain a fault if exactly these vetoes were waived. */
  final List<Trouble> causes(Trouble fault, Troubles all, Set<Veto> waived) {
    BlameTrial trial = all.cluster().trial();
    if (!isFor(fault) || fault.isWrongQuery() || trial.omits(this)) {
      return List.of();
    }
    Set<Veto> vetoes = EnumSet.allOf(Veto.class);
    vetoes.removeIf(
        veto -> waived.contains(veto) || (veto.isOnlyForGuesses() && certainty != Certainty.GUESS));
    vetoes.removeIf(trial::omits);
    for (Veto veto : vetoes) {
      if (veto.rejectsAll(fault, all)) {
        trial.listener().accept(veto);
        return List.of();
      }
    }
    List<Trouble> causes = new ArrayList<>(candidates(fault, all).toList());
    causes.removeIf(Trouble::isWrongQuery);
    for (Veto veto : vetoes) {
      if (causes.removeIf(cause -> veto.rejects(cause, fault, all))) {
        trial.listener().accept(veto);
      }
    }
    if (!causes.isEmpty()) {
      trial.listener().accept(this);
    }
    return causes;
  }

  /** Failed calls that the caller itself has counted are measured, whichever rule finds them. */
  final boolean isGuess(Trouble cause, Trouble fault, Troubles all) {
    return (certainty == Certainty.GUESS && !all.failedCalls().link(fault, cause))
        || (certainty == Certainty.AS_BEFORE && cause.wasGuessFor(fault));
  }

  /** Returns the name under which users see the rule. */
  final String title() {
    return name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }

  /** Returns a clause on why the cause, which it calls "it", is blamed for a fault. */
  final String reason(Trouble fault) {
    return reason.replace("FAULT", fault.component().id());
  }
}
