package dev.panopticon.core.cluster;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.check.VoterStatus;
import dev.panopticon.core.evidence.Signs;
import dev.panopticon.core.internal.promql.QueryFacts;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Links a failing service to another one by the failed calls that it has counted itself. */
final class FailedCalls {
  private final Map<String, List<CheckStatus>> checks;
  private final RelatedTroubles related;

  FailedCalls(Map<String, List<CheckStatus>> checks, RelatedTroubles related) {
    this.checks = checks;
    this.related = related;
  }

  /** Returns whether a fault's component counts failed calls to that of a trouble. */
  boolean link(Trouble fault, Trouble callee) {
    if (!fault.countsFailures()) {
      return false;
    }
    Set<String> callers = failingCallers(callee);
    return !callers.isEmpty() && failingJobs(fault).anyMatch(callers::contains);
  }

  private Set<String> failingCallers(Trouble callee) {
    return checks.getOrDefault(callee.component().id(), List.of()).stream()
        .map(CheckStatus::measured)
        .filter(one -> isByCaller(one.check()))
        .flatMap(one -> one.voters().stream())
        .filter(VoterStatus::provesFault)
        .map(VoterStatus::voter)
        .collect(Collectors.toSet());
  }

  /**
   * Returns the jobs whose requests fail in a fault. The counts of callers name none, but repeat
   * those of the service itself if these are as bad.
   */
  private Stream<String> failingJobs(Trouble fault) {
    CheckStatus check = fault.check();
    Stream<Trouble> repeats =
        check != null && isByCaller(check.check())
            ? related
                .of(fault.component())
                .filter(one -> one.showsFailures() && one.isAsBadAs(fault))
            : Stream.empty();
    return Stream.concat(Stream.of(fault), repeats)
        .flatMap(one -> Stream.ofNullable(one.check()))
        .flatMap(one -> one.check().queries().stream())
        .flatMap(query -> QueryFacts.of(query.text()).jobs().stream());
  }

  private static boolean isByCaller(Check check) {
    return Signs.countsFailures(check) && check.voters().by().equals(List.of("job"));
  }
}
