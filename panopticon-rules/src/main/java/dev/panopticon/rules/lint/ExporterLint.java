package dev.panopticon.rules.lint;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.Check.ExporterSignal;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.internal.promql.QueryFacts;
import dev.panopticon.rules.lint.Lint.CheckLint;
import dev.panopticon.rules.problem.Code;
import java.util.regex.Pattern;

/** Finds the keys {@code exporter} and {@code undercount} where they cannot work as intended. */
final class ExporterLint implements CheckLint {
  private static final String EXPORTER = "exporter";
  private static final String UNDERCOUNT = "undercount";

  /** The metric {@code up}, also at the end of the name of a recording rule. */
  private static final Pattern UP = Pattern.compile("\\bup\\b");

  static boolean hasScrape(Component component) {
    return component.checks().stream().anyMatch(ExporterLint::isScrape);
  }

  private static boolean isScrape(Check check) {
    return check.exporter().orElse(null) == ExporterSignal.SCRAPE;
  }

  @Override
  public void inspect(LintedCheck linted) {
    Check check = linted.check();
    if (isScrape(check)
        && check.queries().stream()
            .flatMap(query -> QueryFacts.of(query.text()).metrics().stream())
            .noneMatch(UP.asPredicate())) {
      report(
          linted,
          EXPORTER,
          "`exporter: scrape` is for a check of the metric 'up'; here it would treat a real fault as a failed exporter. Remove it, or write `exporter: connection` for a metric like pg_up");
    }
    if (check.exporter().isPresent() && check.undercount().isPresent()) {
      report(
          linted, UNDERCOUNT, "'undercount' has no effect in a check with 'exporter'; remove it");
    }
    if ((check.exporter().isPresent() || check.undercount().isPresent())
        && !hasScrape(linted.component())) {
      String key = check.exporter().isPresent() ? EXPORTER : UNDERCOUNT;
      report(
          linted,
          key,
          "'%s' has no effect, because '%s' has no check with `exporter: scrape`; add `up: { exporter: scrape }` to its checks"
              .formatted(key, linted.component().id()));
    }
  }

  private static void report(LintedCheck check, String key, String message) {
    check.report(Code.INEFFECTIVE_KEY, check.map().keyPlace(key), message);
  }
}
