package dev.panopticon.rules.internal.discovery;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.Meaning;
import dev.panopticon.core.check.Row;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.evidence.Workload;
import dev.panopticon.core.internal.text.Conventions;
import dev.panopticon.core.internal.traffic.RatedRequests;
import dev.panopticon.core.internal.traffic.Window;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.rules.internal.inventory.Backend;
import dev.panopticon.rules.internal.inventory.Linker;
import dev.panopticon.rules.internal.inventory.WorkloadName;
import dev.panopticon.rules.internal.loader.Components;
import dev.panopticon.rules.internal.loader.TestNamespaces;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Adapts the checks that rate many namespaces or backends at once, such as those of an ingress
 * controller. A test namespace is at most a warning there too, and a workload that Kubernetes no
 * longer wants, or that has just returned, is not expected to have traffic or servers.
 *
 * @param isOfMember whether a pod belongs to a workload that has such a check itself
 */
record SharedChecks(
    TestNamespaces tests,
    Linker<WorkloadName> linker,
    Map<String, List<Backend>> backends,
    Set<WorkloadName> absent,
    BiPredicate<Labels, Check> isOfMember) {

  /** Returns a written component with the adapted checks. */
  Component adapt(Component component) {
    boolean isProxy = backends.containsKey(component.id());

    boolean isInTest =
        !component.stacks().isEmpty() && component.stacks().stream().allMatch(tests::contain);
    return Components.withChecks(
        component.checks().stream()
            .map(check -> {
              if (isInTest) {
                return TestNamespaces.limited(check);
              }
              boolean isShared =
                  (isProxy && check.isSymptom())
                      || check.voters().by().contains(Conventions.NAMESPACE_LABEL);
              return isShared
                  ? adapt(check, backends.getOrDefault(component.id(), List.of()))
                  : check;
            })
            .toList(),
        component);
  }

  private Check adapt(Check check, List<Backend> ofProxy) {
    boolean isByNamespace = check.voters().by().contains(Conventions.NAMESPACE_LABEL);
    return limited(
        check,
        row -> {
          if (check.voters().by().contains(Conventions.POD_LABEL)
              && isOfMember.test(voter(check, row), check)) {
            return Rating.HEALTHY;
          }
          Optional<WorkloadName> workload =
              check.isSymptom() ? workload(check, row, ofProxy) : Optional.empty();
          if (workload.filter(absent::contains).isPresent() && !hasRequests(check, row)) {
            return Rating.HEALTHY;
          }
          String namespace =
              isByNamespace
                  ? row.label(Conventions.NAMESPACE_LABEL)
                  : workload.map(WorkloadName::namespace).orElse("");
          return tests.contain(namespace) ? Rating.WARNING : Rating.CRITICAL;
        });
  }

  /**
   * Returns a symptom of a removed workload. No request will ever succeed there, so it recovers
   * when the requests stop.
   */
  static Check whileCalled(Check check) {
    return limited(check, row -> hasRequests(check, row) ? Rating.CRITICAL : Rating.HEALTHY);
  }

  /** Returns a check in which some deployments are at most a warning. */
  static Check sparing(Set<String> deployments, Check check) {
    return limited(
        check,
        row ->
            deployments.contains(row.label(Workload.DEPLOYMENT))
                ? Rating.WARNING
                : Rating.CRITICAL);
  }

  private static boolean hasRequests(Check check, Row row) {
    List<String> names = check.question().names();
    return check.meaning() == Meaning.REQUESTS
        && check
            .requests()
            .map(RatedRequests::rule)
            .map(rule ->
                Stream.of(Window.recent(rule.window()), Window.MEDIUM)
                    .map(window -> names.indexOf(window.name(Window.REQUESTS)))
                    .anyMatch(place -> place >= 0 && row.number(place) > 0))
            .orElse(true);
  }

  private static Check limited(Check check, Function<Row, Rating> worstVote) {
    return check.toBuilder().worstVote(worstVote).build();
  }

  /**
   * Returns the only workload behind a voter, which may have fewer labels than its backend, or
   * other names for them.
   */
  private Optional<WorkloadName> workload(Check check, Row row, List<Backend> ofProxy) {
    Map<String, String> voter = voter(check, row).asMap();
    List<Optional<WorkloadName>> found =
        ofProxy.stream()
            .filter(one -> !voter.isEmpty() && voter.values().stream().allMatch(one::has))
            .map(one -> linker.ofBackend(one).only())
            .distinct()
            .toList();
    if (found.isEmpty()) {
      return linker.ofBackend(Backend.of(Labels.of(voter))).only();
    }
    return found.size() == 1 ? found.get(0) : Optional.empty();
  }

  private static Labels voter(Check check, Row row) {
    return Labels.of(
        check.voters().by().stream()
            .filter(label -> !row.label(label).isEmpty())
            .collect(Collectors.toMap(label -> label, row::label)));
  }
}
