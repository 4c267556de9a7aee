package dev.panopticon.core.cluster;

import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.check.Meaning;
import dev.panopticon.core.cluster.ClusterExplanation.ComponentReasons;
import dev.panopticon.core.evidence.RecentChange;
import dev.panopticon.core.evidence.Signs;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Snapshot;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The rating of a component, with its checks and its role in an outage. Immutable and thread-safe.
 */
public final class ComponentStatus {
  private final Component component;
  private final Rating rating;
  private final Rating own;
  private final List<CheckStatus> checks;
  private final ClusterEvaluator evaluator;

  ComponentStatus(
      Component component,
      Rating rating,
      Rating own,
      List<CheckStatus> checks,
      ClusterEvaluator evaluator) {
    this.component = component;
    this.rating = rating;
    this.own = own;
    this.checks = List.copyOf(checks);
    this.evaluator = evaluator;
  }

  Snapshot snapshot() {
    return evaluator.scenario().snapshot();
  }

  /** Returns the component that was evaluated. */
  public Component component() {
    return component;
  }

  /**
   * Returns the rating of the component, which is the worst of its {@linkplain #own() own rating}
   * and the ratings that its dependencies pass on to it.
   */
  public Rating rating() {
    return rating;
  }

  /**
   * Returns the rating of the component without regard to its dependencies. This is the worst
   * rating of its checks or, for a group, the combined rating of its members. It is healthy if
   * there are neither checks nor members.
   */
  public Rating own() {
    return own;
  }

  /** Returns the role of the component in an outage, such as root cause or affected. */
  public Role role() {
    return evaluator.diagnosis().role(component.id(), rating);
  }

  /**
   * Returns whether this component works for its users, according to its symptom checks, such as
   * failed requests or latency.
   */
  public ServiceState service() {
    return Symptoms.ofComponent(checks);
  }

  /**
   * Returns the time at which the worst fault of this component started. If the component is a root
   * cause, faults that were caused by other components are ignored.
   *
   * <p>The result is empty if the component has no fault of its own, or if the status comes from a
   * single evaluation, which does not know when faults started.
   */
  public Optional<Instant> since() {
    return evaluator.diagnosis().decidingFaults(component.id()).stream()
        .flatMap(fault -> fault.since().stream())
        .min(Comparator.naturalOrder());
  }

  /**
   * Returns the one host for which its outgoing calls have begun to fail, if that is known.
   *
   * @hidden
   */
  public Optional<String> failingHost() {
    return evaluator.failingHost(component.id());
  }

  /** Returns the instances that have failed a check since its fault began, if they are known. */
  List<String> failedInstances(CheckStatus check) {
    return evaluator.diagnosis().history().stream()
        .filter(
            one -> one.component().equals(component.id()) && one.check().equals(check.check().id()))
        .flatMap(one -> one.instances().stream())
        .toList();
  }

  /** Returns the reason for its fault, if one was looked up and applies. */
  Optional<FoundReason> reason() {
    return evaluator.reason(component.id());
  }

  /** Returns what changed just before the worst fault of this component, if that is known. */
  Optional<RecentChange> change() {
    return since()
        .flatMap(start -> evaluator.change(component.id(), start))
        .filter(change -> reason().isEmpty() || !isGuessedDependency(change.component()));
  }

  /** Once the reason of a fault is known, a change of such a component would only mislead. */
  private boolean isGuessedDependency(String id) {
    return component.dependencies().stream()
        .anyMatch(edge -> edge.on().equals(id) && edge.impact().equals(Impact.maybe()));
  }

  /**
   * Returns whether the worst fault of this component was already present when monitoring began. If
   * so, the fault may be older than the start time that {@link #since()} returns.
   */
  public boolean isFirstSeen() {
    return evaluator.diagnosis().decidingFaults(component.id()).stream()
        .anyMatch(Trouble::isFirstSeen);
  }

  /**
   * Returns whether this component has been repaired, but the failures that it caused in other
   * components still last. For example, a database works again, but the five-minute error rate of
   * its clients is still high. The component remains a root cause during that time, although its
   * {@linkplain #rating() rating} may already be healthy. The result is false while one of its own
   * checks still fails, as after a partial repair, or while a {@link Reason} still applies.
   */
  public boolean isRecovering() {
    return isBlamedForEndedFault()
        && reason().isEmpty()
        && troubled().stream()
            .filter(Signs::isOwn)
            .allMatch(check -> check.measured().rating().isHealthy());
  }

  /** Returns whether a check lacks samples only because of an outage that has just ended. */
  boolean isRefilling(CheckStatus check) {
    return isSilencedByOutage(check)
        && checks.stream().anyMatch(one -> Signs.isLiveness(one.check()))
        && checks.stream()
            .allMatch(one ->
                one.measured().rating().isHealthy()
                    || isSilencedByOutage(one)
                    || (one.measured().rating() == Rating.WARNING
                        && !Signs.isLiveness(one.check())));
  }

  private static boolean isSilencedByOutage(CheckStatus check) {
    return check.isPartOfOutage() && !Signs.provesFault(check.measured());
  }

  /** Returns whether the worst fault for which it is a root cause has ended. Others may go on. */
  boolean isBlamedForEndedFault() {
    return evaluator.diagnosis().hasEnded(component.id());
  }

  /**
   * Returns the ids of the root causes that explain failing checks of this component, in
   * alphabetical order. The list is empty if the component has no failing checks, or if nothing
   * explains them.
   */
  public List<String> explainedBy() {
    return evaluator.diagnosis().causes(component.id(), fault -> true);
  }

  /**
   * Returns the ids of the root causes that explain one check of this component.
   *
   * @hidden
   */
  public List<String> explainedBy(CheckStatus check) {
    return evaluator.diagnosis().causes(component.id(), fault -> fault.check() == check);
  }

  /**
   * Returns whether it is only a guess that the {@linkplain #explainedBy() root causes} explain
   * this component's failure. It is a guess if a failing check is connected to them only through
   * dependencies that are marked as uncertain with {@link Impact#maybe()}.
   */
  public boolean isExplainedByGuess() {
    return evaluator.diagnosis().isGuess(component.id());
  }

  /**
   * Returns how it is known that the {@linkplain #explainedBy() root causes} explain this
   * component's faults; empty if it has no such causes.
   */
  public Optional<LinkKind> link() {
    if (explainedBy().isEmpty()) {
      return Optional.empty();
    }
    if (isExplainedByGuess()) {
      return Optional.of(LinkKind.GUESSED);
    }
    return Optional.of(
        evaluator.diagnosis().followsDependency(component.id())
            ? LinkKind.WRITTEN
            : LinkKind.MEASURED);
  }

  /** Returns the status of each check, in the order of {@link Component#checks()}. */
  public List<CheckStatus> checks() {
    return checks;
  }

  /**
   * Returns the checks that are not healthy, worst first. Checks with the same rating keep their
   * order.
   */
  public List<CheckStatus> troubled() {
    return ComponentReasons.troubled(checks);
  }

  /** Returns the check with the worst rating, or empty if all checks are healthy. */
  public Optional<CheckStatus> worst() {
    return troubled().stream().findFirst();
  }

  /**
   * Returns a short description of one of this component's checks. This is its {@linkplain #fault
   * fault sentence} if there is one, or else its title and the number of healthy instances, such as
   * {@code Raft leader: 1 of 3 healthy, 2 needed}.
   */
  public String sentence(CheckStatus check) {
    String title = check.check().about().title();
    return fault(check)
        .orElseGet(() -> (title.isEmpty() ? check.check().id() : title) + ": " + check.summary());
  }

  /**
   * Returns a sentence that describes the failure of one of this component's checks, such as {@code
   * etcd has no leader}. The result is empty if the rules define no such sentence, or if no sample
   * shows the failure.
   */
  public Optional<String> fault(CheckStatus check) {
    return ComponentReasons.fault(component, check);
  }

  /**
   * Returns the reasons for the component's rating, one line each. The list is empty if the
   * component is healthy.
   */
  public List<String> because() {
    return List.copyOf(evaluator.because(component));
  }

  /**
   * Returns whether this is a workload that Kubernetes has removed, or wants no pods of.
   *
   * @hidden
   */
  public boolean isRemoved() {
    // A workload that is wanted again keeps its check on the removal while its pods start.
    return component().checks().stream().anyMatch(check -> check.meaning() == Meaning.REMOVAL)
        && component().checks().stream().noneMatch(Signs::isReadiness);
  }

  @Override
  public String toString() {
    return component.id() + " is " + rating().word();
  }
}
