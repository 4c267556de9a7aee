package dev.panopticon.rules.export;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.rules.export.ExportOptions.Engine;
import dev.panopticon.rules.internal.loader.LoadedCluster.LoadedCheck;
import dev.panopticon.rules.internal.loader.LoadedCluster.LoadedComponent;
import dev.panopticon.rules.problem.Problem;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** The checks of one component in PromQL: the rules that count their votes, and their ratings. */
final class ComponentChecks {
  private final Ruler ruler;
  private final Component component;

  /** The checks that have a translation, by their id. */
  private final Map<String, CheckRules> translated = new LinkedHashMap<>();

  /**
   * Translates the checks of a component.
   *
   * @param refused receives a problem for each check that cannot be translated and is left out
   */
  ComponentChecks(
      UntrustedJobs jobs, String hostLabel, LoadedComponent loaded, Consumer<Problem> refused) {
    this.ruler = jobs.ruler();
    this.component = loaded.component();
    // If one check cannot tell the sites apart, the component is unknown whatever the others find.
    boolean isOfOneSite =
        component.checks().stream()
            .map(check -> CheckSelector.ifExported(ruler, check))
            .allMatch(own -> own.isEmpty() || CheckSelector.shareMatcher(own));
    SourceGuards guards = new SourceGuards(jobs, isOfOneSite);
    for (LoadedCheck check : loaded.checks()) {
      try {
        translated.put(check.check().id(), CheckRules.of(guards, component, check, hostLabel));
      } catch (NotExportableException refusal) {
        refused.accept(refusal.problem(path(check.check()), check.id().place()));
      }
    }
  }

  /** Returns the rules in the order of their evaluation. Each inner list belongs in one group. */
  List<List<RecordingRule>> voteRules() {
    return translated.values().stream().map(CheckRules::rules).toList();
  }

  /** Returns all checks, including those that are left out. */
  List<ExportedCheck> checks(CheckSources.Finder sources) {
    return component.checks().stream()
        .map(check -> {
          Optional<VotesRule> votes =
              Optional.ofNullable(translated.get(check.id())).map(CheckRules::votes);
          return new ExportedCheck(
              component, check, votes, votes.flatMap(any -> sources.of(component, check)));
        })
        .toList();
  }

  /** Returns a query with a series for each voter of a check that is not healthy. */
  Optional<Promql> badVoters(Check check) {
    return Optional.ofNullable(translated.get(check.id())).flatMap(CheckRules::badVoters);
  }

  /** Returns what a user should know before relying on these rules. */
  List<String> warnings() {
    List<String> warnings = new ArrayList<>();
    warn(
        warnings,
        rules -> rules.votes().rows() instanceof PairedRows,
        "the rules of %s pair only samples with the same labels, so they may be unknown or miss a bad pair;"
            + " run 'check --prometheus' to test your samples, and set 'join-on' in your own checks");
    if (ruler.options().engine() == Engine.VICTORIA) {
      warn(
          warnings,
          CheckRules::hasRecordedSteps,
          "VictoriaMetrics is experimental for %s: under load, vmalert may read recorded steps while they are"
              + " being written, and count wrong votes; 'join-on' or 'fold' and short queries need no steps");
    }
    warn(
        warnings,
        rules -> SourceGuards.mayMissHistograms(rules.votes().check()),
        "%s will be unknown if the histograms are stored with dots in their names or in milliseconds;"
            + " only the library reads those");
    return warnings;
  }

  private void warn(List<String> warnings, Predicate<CheckRules> applies, String message) {
    List<String> paths =
        translated.values().stream()
            .filter(applies)
            .map(rules -> path(rules.votes().check()))
            .toList();
    if (!paths.isEmpty()) {
      warnings.add(message.replace("%s", String.join(", ", paths)));
    }
  }

  private String path(Check check) {
    return component.id() + "/" + check.id();
  }
}
