package dev.panopticon.rules.lint;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.rules.internal.discovery.Discoveries;
import dev.panopticon.rules.internal.expression.ExpressionCompiler;
import dev.panopticon.rules.internal.loader.LoadedCluster;
import dev.panopticon.rules.internal.loader.LoadedCluster.LoadedCheck;
import dev.panopticon.rules.internal.loader.LoadedCluster.LoadedComponent;
import dev.panopticon.rules.internal.loader.source.ShippedPacks;
import dev.panopticon.rules.internal.suppress.Findings;
import dev.panopticon.rules.internal.suppress.Suppressions;
import dev.panopticon.rules.problem.Code;
import dev.panopticon.rules.problem.Place;
import dev.panopticon.rules.problem.Problem;
import dev.panopticon.rules.problem.Problems;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds likely mistakes in rule files that load without errors. Applications use it through {@link
 * dev.panopticon.rules.RuleFiles#lint} and {@link dev.panopticon.rules.RuleFiles#bands}.
 */
public final class Lint {
  /** The warnings about rules that can be healthy during a fault. */
  private static final Set<Code> HIDING_FAULTS =
      EnumSet.of(
          Code.UNREACHABLE_BAND,
          Code.NOT_MONOTONE,
          Code.ALARM_CONDITION,
          Code.UNUSED_PARAMETER,
          Code.CONSTANT_CONDITION,
          Code.UNRATED_NUMBER,
          Code.NOTHING_ASKED,
          Code.FOLDED_FIRST,
          Code.ALERT_AS_QUERY,
          Code.FOREIGN_VARIABLE,
          Code.WRONG_UNIT,
          Code.UNCOUNTED_FAILURES,
          Code.RELEASED_FORMULA,
          Code.WRONG_QUANTITY);

  private Lint() {}

  /**
   * Returns the warnings about rules that can be healthy during a fault.
   *
   * <p><b>Internal:</b> public only for the other packages of Panopticon. Use {@code
   * RuleFiles.load}.
   *
   * @hidden
   */
  @SuppressWarnings("exports") // only this module calls it
  public static List<Problem> hidingFaults(LoadedCluster loaded, LocalDate today) {
    Problems problems = new Problems();
    LintedCluster cluster = LintedCluster.of(loaded, today, problems);
    try {
      for (LintedCheck check : cluster.checks()) {
        new VariableLint().inspect(check);
        new WrongQuantityLint().inspect(check);
        if (check.loaded().isRequestCheck()) {
          new RequestLint().inspect(check);
        } else if (!check.isAsShipped()) {
          formulaLints().forEach(lint -> lint.inspect(check));
        } else if (!check.owner().source().ambiguous().isEmpty()) {
          new ReleasedFormulaLint().inspect(check);
        }
      }
      new ParameterLint(cluster).inspect();
      new ComponentLint(cluster).inspect();
    } catch (Problems.Ended limitExceeded) {
      // The warnings up to the limit are enough.
    }
    return problems.sorted().stream()
        .filter(one -> HIDING_FAULTS.contains(one.code()))
        // An override may leave a parameter of a pack unused, which hides nothing.
        .filter(one -> one.code() != Code.UNUSED_PARAMETER || !isAboutPack(one))
        .toList();
  }

  private static boolean isAboutPack(Problem problem) {
    return ShippedPacks.contain(problem.place())
        || problem.notes().related().filter(one -> ShippedPacks.contain(one.place())).isPresent();
  }

  /**
   * Reports the problems in a cluster file and the files it includes. Warnings are reported only if
   * there are no errors, and suppressed warnings are omitted.
   *
   * <p><b>Internal:</b> public only for the other packages of Panopticon. Use {@code
   * RuleFiles.lint}.
   *
   * @param parameters values for the parameters of the rule files, as described at {@link
   *     dev.panopticon.rules.RuleFiles#load(Path, Map)}
   * @param today the current date, used to decide which suppressions have expired
   * @param problems the collection to which errors or warnings are added
   * @hidden
   */
  public static void look(
      Path clusterFile, Map<String, ?> parameters, LocalDate today, Problems problems) {
    Optional<LoadedCluster> loaded = Discoveries.loader(problems).load(clusterFile, parameters);
    try {
      if (loaded.isPresent() && !problems.hasErrors()) {
        inspect(LintedCluster.of(loaded.get(), today, problems), problems);
      }
    } catch (Problems.Ended limitExceeded) {
      return; // the exceeded limit has been reported
    }
  }

  /**
   * Returns the ranges of values that each check rates as healthy, warning and so on. The map is
   * keyed by {@code component/check}, in the order of the files. It contains only checks whose
   * conditions compare a single value with constants, such as {@code value < 0.9}, and is empty if
   * the files contain errors. Applications should call {@link dev.panopticon.rules.RuleFiles#bands}
   * instead.
   *
   * @param parameters values for the parameters of the rule files, as described at {@link
   *     dev.panopticon.rules.RuleFiles#load(Path, Map)}
   * @param problems the collection to which errors are added
   */
  public static Map<String, ExactBands> bands(
      Path clusterFile, Map<String, ?> parameters, Problems problems) {
    return Discoveries.loader(problems)
        .load(clusterFile, parameters)
        .map(loaded -> bands(loaded, problems))
        .orElseGet(LinkedHashMap::new);
  }

  /**
   * Returns the bands of rules that have been loaded.
   *
   * @hidden
   */
  @SuppressWarnings("exports")
  public static Map<String, ExactBands> bands(LoadedCluster loaded, Problems problems) {
    Map<String, ExactBands> bands = new LinkedHashMap<>();
    // Nothing is reported here, so the date for suppressions does not matter.
    for (LintedCheck check : LintedCluster.of(loaded, LocalDate.EPOCH, problems).checks()) {
      check.numberLine().ifPresent(line -> bands.put(check.path(), line.bands()));
    }
    return bands;
  }

  /**
   * Returns the steps that a cluster file needs after an upgrade; none if it has errors. They are
   * no part of the other warnings, because those fail the builds of teams.
   *
   * @hidden
   */
  public static List<Problem> upgradeSteps(
      Path clusterFile, Map<String, ?> parameters, LocalDate today) {
    Problems steps = new Problems();
    try {
      Discoveries.loader(new Problems())
          .load(clusterFile, parameters)
          .ifPresent(loaded -> new UpgradeLint(LintedCluster.of(loaded, today, steps)).inspect());
    } catch (Problems.Ended limitExceeded) {
      // The steps up to the limit are enough.
    }
    return steps.sorted();
  }

  /**
   * Returns the warnings about quorums of an even size, by the id of their component.
   *
   * <p><b>Internal:</b> public only for the other packages of Panopticon.
   *
   * @hidden
   */
  @SuppressWarnings("exports") // only this module calls it
  public static Map<String, List<Problem>> evenQuorums(LoadedCluster loaded) {
    LintedCluster cluster = LintedCluster.of(loaded, LocalDate.EPOCH, new Problems());
    Findings all = cluster.findings();
    Map<String, List<Problem>> warnings = new LinkedHashMap<>();
    for (LoadedComponent component : loaded.components()) {
      Problems own = new Problems();
      new LintedCluster(
              loaded, new Findings(all.suppressions(), own, all.levels()), cluster.terms())
          .checks(component)
          .forEach(check -> new QuorumLint().inspect(check));
      warnings.put(component.component().id(), own.sorted());
    }
    return warnings;
  }

  private static void inspect(LintedCluster cluster, Problems problems) {
    List<LintedCheck> checks = cluster.checks();
    Suppressions suppressions = cluster.findings().suppressions();
    for (CheckLint lint : checkLints(cluster)) {
      checks.forEach(check -> lint.inspect(check));
    }
    for (CheckLint lint : Stream.concat(formulaLints().stream(), otherFormulaLints()).toList()) {
      checks.stream()
          .filter(check -> !check.loaded().isRequestCheck())
          .forEach(check -> lint.inspect(check));
    }
    new ParameterLint(cluster).inspect();
    new ComponentLint(cluster).inspect();
    new TrendsLint(cluster).inspect();
    new StackLint(cluster).inspect();
    suppressions.reportExpired(problems);
    suppressions.reportStale(Lint::isLookedFor, problems);
  }

  /**
   * A lint of one cluster file queries no source and searches no folder. Files may still suppress a
   * code that is no longer reported.
   */
  private static boolean isLookedFor(String code) {
    return !Code.isOfSource(code)
        && !code.equals(Code.UPGRADE_STEP.id())
        && !code.equals(Code.NOT_INCLUDED.id())
        && !code.equals(Code.REDUNDANT_EDGE.id());
  }

  private static List<CheckLint> checkLints(LintedCluster cluster) {
    return List.of(
        new IgnoredVotersLint(),
        new QuorumLint(),
        new RequestLint(),
        new WrongQuantityLint(),
        new QueryLint(cluster.cluster().hostLabel()),
        new VariableLint(),
        new ExporterLint(),
        new DocumentationLint(),
        new LabelLint());
  }

  /** Returns the lints of what a request check leaves to the engine. */
  private static List<CheckLint> formulaLints() {
    return List.of(
        new BandLint(),
        new LimitLint(),
        new DurationLint(),
        new LostSignalLint(),
        new ReleasedFormulaLint(),
        new ConstantConditionLint(),
        new AlertQueryLint(),
        new UnratedNumberLint(),
        new FoldLint());
  }

  /** Returns the lints of formulas whose findings hide no fault, so that loading skips them. */
  private static Stream<CheckLint> otherFormulaLints() {
    return Stream.of(
        new ExpressionLint(), new DivisorLint(), new QuantileLint(), new DuplicateQueryLint());
  }

  /** A lint of single checks. */
  @FunctionalInterface
  interface CheckLint {
    void inspect(LintedCheck check);
  }

  /**
   * A loaded cluster with what its lints share.
   *
   * @param loaded the cluster and its files
   * @param findings reports problems in the cluster file
   * @param terms gives the parsed expressions, whose errors were reported during loading
   */
  record LintedCluster(LoadedCluster loaded, Findings findings, ExpressionCompiler terms) {
    static LintedCluster of(LoadedCluster loaded, LocalDate today, Problems problems) {
      return new LintedCluster(
          loaded, Findings.of(loaded, today, problems), new ExpressionCompiler(new Problems()));
    }

    Cluster cluster() {
      return loaded.cluster();
    }

    List<LoadedComponent> components() {
      return loaded.components();
    }

    /** Returns whether a component is a family, or a member that the files change. */
    boolean isOfFamily(LoadedComponent component) {
      // Members are not part of the cluster before they are discovered.
      return component.source().map().has("each")
          || cluster().component(component.component().id()).isEmpty();
    }

    Findings findings(LoadedComponent component) {
      return findings.within(component.source().map());
    }

    void report(LoadedComponent component, Code code, Place place, String message) {
      findings(component).add(code, place, message);
    }

    List<LintedCheck> checks() {
      return components().stream().flatMap(component -> checks(component).stream()).toList();
    }

    List<LintedCheck> checks(LoadedComponent component) {
      return component.checks().stream().map(check -> linted(component, check)).toList();
    }

    private LintedCheck linted(LoadedComponent component, LoadedCheck check) {
      return new LintedCheck(
          loaded,
          component,
          check,
          findings(component).within(check.map()),
          terms,
          new LintedCheck.Derived());
    }
  }
}
