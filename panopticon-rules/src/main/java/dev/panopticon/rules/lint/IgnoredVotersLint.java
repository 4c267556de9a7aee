package dev.panopticon.rules.lint;

import dev.panopticon.rules.internal.loader.source.ShippedPacks;
import dev.panopticon.rules.internal.yaml.Node.Mapping;
import dev.panopticon.rules.lint.Lint.CheckLint;
import dev.panopticon.rules.problem.Code;

/**
 * Finds {@code voters} in a check that rates the whole cluster. Inherited voters are meant for the
 * other checks, so only the check's own keys count.
 */
final class IgnoredVotersLint implements CheckLint {

  @Override
  public void inspect(LintedCheck check) {
    Mapping own = check.owner().written().section("checks").section(check.check().id());
    if (check.check().voters().by().isEmpty()
        && own.has("by")
        && own.has("voters")
        && !own.text("voters").equals("1")
        && !ShippedPacks.contain(own.place())) {
      check.report(
          Code.INEFFECTIVE_KEY,
          own.keyPlace("voters"),
          "'voters' has no effect, because the whole cluster has one vote here; remove 'by' to count the instances, or remove 'voters'");
    }
  }
}
