package dev.panopticon.rules.internal.discovery;

import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.rules.internal.inventory.Census;
import dev.panopticon.rules.internal.inventory.Questions;
import dev.panopticon.rules.internal.inventory.TargetCensus;
import dev.panopticon.rules.internal.inventory.WorkloadCensus;
import dev.panopticon.rules.internal.loader.FamilyRules;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/**
 * The discovery of the workloads of Kubernetes or Docker. A {@link WorkloadCensus} lists them,
 * {@link WorkloadFindings} choose a template and a place for each workload, and {@link
 * WorkloadComponents} are built if the findings have changed.
 *
 * @param census the memory of the rounds so far; empty until a source was asked
 * @param settled the last census that was seen to leave the findings unchanged
 */
record WorkloadDiscovery(
    FamilyRules rules,
    Optional<WorkloadCensus> census,
    WorkloadComponents components,
    AtomicReference<Census> settled) {

  private WorkloadDiscovery(
      FamilyRules rules, Optional<WorkloadCensus> census, WorkloadComponents components) {
    this(rules, census, components, new AtomicReference<>(Census.NONE));
  }

  /**
   * Returns the discovery of rules that have just been loaded, if they have templates for
   * workloads.
   */
  static Optional<WorkloadDiscovery> of(FamilyRules rules) {
    return rules
        .workloads()
        .map(any -> WorkloadFindings.of(rules, Census.NONE, Optional.empty()))
        .map(nothing ->
            new WorkloadDiscovery(
                rules,
                Optional.empty(),
                new WorkloadComponents(rules, Census.NONE, nothing, Optional.empty())));
  }

  Questions questions() {
    return rules.workloads().orElseThrow().questions();
  }

  /**
   * Returns the result of one more round, which is the previous one if nothing has changed. That
   * may belong to earlier rules.
   */
  @SuppressWarnings("ReferenceEquality") // each load of the files has its own rules
  WorkloadDiscovery refresh(TargetCensus first, SampleSource source, WorkloadDiscovery previous) {
    Optional<WorkloadCensus> running =
        previous.census.filter(one ->
            previous.questions().where().equals(questions().where())
                && !one.isAheadOf(first.snapshot().at()));
    WorkloadCensus memory = running.orElseGet(WorkloadCensus::new);
    Census now = memory.take(questions(), first, source);
    boolean isContinued = running.isPresent() && previous.rules == rules;
    if (isContinued && now.equals(previous.settled.get())) {
      return previous;
    }
    WorkloadFindings findings =
        WorkloadFindings.of(rules, now, running.map(any -> previous.components.findings()));

    if (isContinued && findings.equals(previous.components.findings())) {
      previous.settled.set(now);
      return previous;
    }
    Optional<WorkloadComponents> reusable =
        Optional.of(previous.components).filter(any -> previous.rules == rules);
    return new WorkloadDiscovery(
        rules, Optional.of(memory), new WorkloadComponents(rules, now, findings, reusable));
  }
}
