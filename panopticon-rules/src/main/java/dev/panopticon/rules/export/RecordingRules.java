package dev.panopticon.rules.export;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.rules.export.ExportOptions.Engine;
import dev.panopticon.rules.internal.loader.LoadedCluster;
import dev.panopticon.rules.internal.loader.LoadedCluster.LoadedComponent;
import dev.panopticon.rules.problem.Problem;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The recording rules of a cluster. Each rule comes after those that it reads. */
final class RecordingRules {
  private static final String LEGEND =
      """
      Ratings and votes: 0 healthy, 1 warning, 2 unknown, 3 critical.
      '%s' ignores old results, because a rule that fails leaves its last result visible.
      """;

  private static final String PASSED =
      "The rating of a component is the worst of its own and of what its dependencies pass on.";

  private final Ruler ruler;
  private final Cluster cluster;
  private final RuleGroups groups;
  private final UntrustedJobs untrusted;
  private final CheckSources.Finder sources;
  private final Map<String, ComponentChecks> checks = new LinkedHashMap<>();
  private final List<Problem> refused = new ArrayList<>();

  /**
   * Translates a cluster.
   *
   * @throws NotExportableException if the rule of a component or the cluster is too long
   */
  RecordingRules(LoadedCluster loaded, Ruler ruler) {
    this.ruler = ruler;
    this.cluster = loaded.cluster();
    this.groups =
        new RuleGroups(
            ruler,
            RuleGroups.Kind.RULES,
            LEGEND.formatted(
                    ruler.isInOrder() ? "last_over_time(x[1ms])" : "timestamp(x) >= time()")
                + CheckComment.LEGEND
                + HoldTimeRules.legend(ruler));
    this.untrusted = UntrustedJobs.of(ruler, cluster);
    this.sources = new CheckSources.Finder(ruler, cluster);
    if (ruler.isInOrder()) {
      addChecksTogether(loaded);
    } else {
      addLastData();
      loaded.components().forEach(this::addChecksApart);
    }
    addComponents();
    groups.add(block(new ClusterRules(ruler, cluster).rules()));
  }

  RuleGroups groups() {
    return groups;
  }

  /** Returns a problem for each check that cannot be translated and is left out. */
  List<Problem> refused() {
    return refused;
  }

  /** Returns what a user should know before relying on these rules. */
  List<String> warnings() {
    return checks.values().stream().flatMap(each -> each.warnings().stream()).toList();
  }

  /** Returns a query with a series for each voter of a check that is not healthy. */
  Optional<Promql> badVoters(Component component, Check check) {
    return Optional.ofNullable(checks.get(component.id())).flatMap(all -> all.badVoters(check));
  }

  /** Rates all checks with the same few rules, which is much shorter and cheaper. */
  private void addChecksTogether(LoadedCluster loaded) {
    groups.add(block(List.of(SharedRules.zeros(ruler), untrusted.rule())));
    List<ExportedCheck> all = new ArrayList<>();
    loaded.components().forEach(component -> all.addAll(addVotes(component)));
    CheckBatch batch = new CheckBatch(ruler, ruler.series(Series.CHECK_RATING), all);
    groups.add(block(SharedRules.unheard(batch)));
    addLastData();
    addRatings(batch);
  }

  private void addLastData() {
    StoreWithoutData.rule(ruler, cluster).ifPresent(rule -> groups.add(block(List.of(rule))));
  }

  private void addChecksApart(LoadedComponent loaded) {
    Series scope = ruler.series(Series.CHECK_RATING, loaded.component());
    List<ExportedCheck> rated = addVotes(loaded);
    if (ruler.options().engine() == Engine.VICTORIA && rated.size() > 1) {
      // A rule for several checks could be longer than VictoriaMetrics accepts.
      for (ExportedCheck one : rated) {
        addRatings(new CheckBatch(ruler, scope.with(Series.CHECK, one.id()), List.of(one)));
      }
    } else {
      addRatings(new CheckBatch(ruler, scope, rated));
    }
  }

  private List<ExportedCheck> addVotes(LoadedComponent loaded) {
    ComponentChecks translated =
        new ComponentChecks(untrusted, cluster.hostLabel(), loaded, refused::add);
    checks.put(loaded.component().id(), translated);
    translated.voteRules().forEach(rules -> groups.add(block(rules)));
    return translated.checks(sources);
  }

  private void addRatings(CheckBatch batch) {
    if (!batch.checks().isEmpty()) {
      groups.add(block(new HoldTimeRules(batch).rules()));
    }
  }

  private void addComponents() {
    PassedRatings passed = new PassedRatings(cluster);
    List<Component> checked =
        cluster.order().stream().filter(one -> !one.checks().isEmpty()).toList();
    if (ruler.isInOrder() && !checked.isEmpty()) {
      addComponents(ruler.series(Series.OWN_RATING), checked, cluster.order(), passed);
      return;
    }
    for (Component one : cluster.order()) {
      List<Component> only = List.of(one);
      Series scope = ruler.series(Series.OWN_RATING, one);
      addComponents(scope, one.checks().isEmpty() ? List.of() : only, only, passed);
    }
  }

  /** Adds the rules of some components, of which {@code checked} have checks. */
  private void addComponents(
      Series scope, List<Component> checked, List<Component> all, PassedRatings passed) {
    List<RecordingRule> rules = new ArrayList<>();
    all.forEach(one -> rules.addAll(new ComponentRules(ruler, one, passed).rules()));
    rules.set(0, rules.get(0).withComment(PASSED));
    if (!checked.isEmpty()) {
      CheckedComponents ofChecks = new CheckedComponents(ruler, scope, checked);
      rules.add(0, ofChecks.ownRatings());
      rules.add(ofChecks.rootCauses(passed));
      rules.add(ofChecks.fingerprints(cluster.hostLabel()));
    }
    groups.add(block(rules));
  }

  /** Returns rules as YAML, with an empty line before them. */
  private static List<String> block(List<RecordingRule> rules) {
    List<String> items = new ArrayList<>();
    rules.forEach(rule -> items.add((items.isEmpty() ? "\n" : "") + rule.yaml()));
    return items;
  }
}
