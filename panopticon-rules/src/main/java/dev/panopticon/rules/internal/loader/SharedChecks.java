package dev.panopticon.rules.internal.loader;

import dev.panopticon.core.check.Bands;
import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.Condition;
import dev.panopticon.core.check.Condition.Truth;
import dev.panopticon.core.check.Row;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.evidence.Meaning;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.text.Conventions;
import dev.panopticon.rules.internal.workload.ServiceNames;
import dev.panopticon.rules.internal.workload.WorkloadName;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Adapts the checks that rate many namespaces or backends at once, such as those of an ingress
 * controller. A test namespace is at most a warning there too, and a workload that Kubernetes no
 * longer wants is not expected to have traffic or servers.
 */
record SharedChecks(
    TestNamespaces tests,
    ServiceNames services,
    Map<String, Set<Labels>> backends,
    Set<WorkloadName> absent) {

  /** Returns a written component with the adapted checks. */
  Component adapt(Component component) {
    boolean isProxy = backends.containsKey(component.id());
    if (tests.patterns().isEmpty() && (!isProxy || absent.isEmpty())) {
      return component;
    }
    boolean isInTest =
        !component.stacks().isEmpty() && component.stacks().stream().allMatch(tests::contain);
    return Components.withChecks(
        component.checks().stream()
            .map(
                check -> {
                  if (isInTest) {
                    return TestNamespaces.limited(check);
                  }
                  boolean isShared =
                      (isProxy && check.isSymptom())
                          || check.voters().by().contains(Conventions.NAMESPACE_LABEL);
                  return isShared
                      ? adapt(check, backends.getOrDefault(component.id(), Set.of()))
                      : check;
                })
            .toList(),
        component);
  }

  private Check adapt(Check check, Set<Labels> ofProxy) {
    Bands old = check.bands();
    boolean isByNamespace = check.voters().by().contains(Conventions.NAMESPACE_LABEL);
    Condition healthy =
        check.isSymptom() && Meaning.of(check) != Meaning.REQUESTS
            ? or(
                old.healthy(),
                row -> workload(check, row, ofProxy).filter(absent::contains).isPresent())
            : old.healthy();
    Optional<Condition> warning =
        tests.patterns().isEmpty() || old.otherwise() == Rating.WARNING
            ? old.warning()
            : Optional.of(
                or(
                    old.warning().orElse(old.healthy()),
                    row ->
                        tests.contain(
                            isByNamespace
                                ? row.label(Conventions.NAMESPACE_LABEL)
                                : workload(check, row, ofProxy)
                                    .map(WorkloadName::namespace)
                                    .orElse(""))));
    return Check.builder(
            check.id(),
            check.question(),
            check.voters(),
            new Bands(old.valid(), healthy, warning, old.otherwise(), old.expect()))
        .settingsOf(check)
        .build();
  }

  private static Condition or(Condition condition, Predicate<Row> exception) {
    return condition.withTest(
        row -> {
          Truth truth = condition.of(row);
          return truth == Truth.FAILS ? Truth.of(exception.test(row)) : truth;
        });
  }

  /**
   * Returns the only workload behind a voter, which may have fewer labels than its backend, or
   * other names for them.
   */
  private Optional<WorkloadName> workload(Check check, Row row, Set<Labels> ofProxy) {
    Map<String, String> voter = new HashMap<>();
    check.voters().by().stream()
        .filter(label -> !row.label(label).isEmpty())
        .forEach(label -> voter.put(label, row.label(label)));
    List<Optional<WorkloadName>> found =
        ofProxy.stream()
            .filter(one -> !voter.isEmpty() && one.asMap().values().containsAll(voter.values()))
            .map(services::ofBackend)
            .distinct()
            .toList();
    if (found.isEmpty()) {
      return services.ofBackend(Labels.of(voter));
    }
    return found.size() == 1 ? found.get(0) : Optional.empty();
  }
}
