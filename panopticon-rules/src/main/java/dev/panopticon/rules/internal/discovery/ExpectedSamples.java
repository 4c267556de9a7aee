package dev.panopticon.rules.internal.discovery;

import static dev.panopticon.rules.internal.expression.Expression.comparison;

import dev.panopticon.core.check.About;
import dev.panopticon.core.check.Bands;
import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.Condition;
import dev.panopticon.core.check.Voters;
import dev.panopticon.core.rating.Combination;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.rules.internal.expression.Expression.Numeric.Constant;
import dev.panopticon.rules.internal.loader.LoadedCluster.LoadedCheck;
import dev.panopticon.rules.internal.loader.RequestReader;
import dev.panopticon.rules.internal.loader.WorkloadStandIns;
import dev.panopticon.rules.internal.loader.WorkloadTemplate;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A check that the entry of a workload adds can inherit a minimum of 0 voters that no file states,
 * and is then healthy with a misspelt metric. A second check reports that as unknown. Raising the
 * minimum would page instead, and lowering {@code silent} would hide unusable samples.
 */
final class ExpectedSamples {

  private static final Condition ANY_VALUE =
      new Condition("any value", "", comparison("==", new Constant(0), new Constant(0)), List.of());

  private ExpectedSamples() {}

  /** Returns the second checks. A counter of requests may be missing until the first request. */
  static List<Check> of(List<LoadedCheck> checks, WorkloadTemplate template) {
    return checks.stream()
        .filter(one -> !template.subjects().containsKey(one.check().id()))
        .filter(one -> one.check().voters().expected() == 0)
        .filter(one -> WorkloadStandIns.hasImpliedMinimum(one.map(), template.loaded().source()))
        .filter(one -> !RequestReader.isRequestCheck(one.map()))
        .map(one -> of(one.check()))
        .toList();
  }

  private static Check of(Check check) {
    Voters any = new Voters(check.voters().by(), 1, List.of(), Optional.of(Rating.UNKNOWN));
    String runbook =
        "First: correct the query of the check '%s'. If it may have no samples, give it `voters: 0`."
            .formatted(check.id());
    return Check.builder(
            check.id() + "-samples", check.question(), any.withMore(), Bands.healthy(ANY_VALUE))
        .about(new About("Samples of " + check.id(), "", runbook, Map.of()))
        .combine(Combination.best())
        .holdTimes(check.holdTimes())
        .build();
  }
}
