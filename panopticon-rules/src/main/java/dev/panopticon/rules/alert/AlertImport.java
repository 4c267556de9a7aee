package dev.panopticon.rules.alert;

import dev.panopticon.rules.alert.Translation.Options;
import dev.panopticon.rules.internal.discovery.Discoveries;
import dev.panopticon.rules.problem.Code;
import dev.panopticon.rules.problem.Place;
import dev.panopticon.rules.problem.Problem;
import dev.panopticon.rules.problem.Problems;
import dev.panopticon.rules.problem.Severity;
import dev.panopticon.rules.problem.Source;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The result of converting Prometheus alerting rules into Panopticon rule files. Each rule group
 * becomes a component, and its alerts become checks.
 *
 * <p>An alert expression returns samples only while something is wrong, but a check needs samples
 * at all times. The import therefore splits each expression into a query and a condition. For
 * example, {@code queue_length > 100} becomes the query {@code queue_length} and the condition
 * {@code healthy: value <= 100}. A check is never healthy while its original alert would fire.
 */
public final class AlertImport {
  /** The name of the result in problems. */
  private static final String RESULT = "imported rules";

  private static final int MAX_COMPONENTS = 10_000;

  private final Problems problems;
  private final Translation translation;

  private AlertImport(Problems problems, Translation translation) {
    this.problems = problems;
    this.translation = translation;
  }

  /**
   * Converts the alerts in Prometheus rule files and Kubernetes manifests. Alerts are also found in
   * the values of Helm charts and in ConfigMaps. Unreadable or invalid files do not cause an
   * exception; see {@link #problems()}.
   *
   * <p>The severity of an alert is read from the label {@code severity}, or from another common one
   * such as {@code level}.
   *
   * @param files the YAML files to read
   * @param withInfo whether to import alerts of severity {@code info} or {@code none}. If false,
   *     they are skipped. If true, each becomes a check that can add a note to the status but never
   *     changes a rating.
   */
  public static AlertImport of(List<Path> files, boolean withInfo) {
    return of(files, new Options(withInfo, Optional.empty()));
  }

  /**
   * Converts alerts like {@link #of(List, boolean)}, but reads their severity from the given label.
   * For an alert without that label, the common labels apply.
   */
  public static AlertImport of(List<Path> files, boolean withInfo, String severityLabel) {
    return of(files, new Options(withInfo, Optional.of(severityLabel)));
  }

  private static AlertImport of(List<Path> paths, Options options) {
    Problems problems = new Problems();
    try {
      List<AlertFile> files = paths.stream().map(path -> AlertFile.read(path, problems)).toList();
      if (files.stream().allMatch(file -> file.groups().isEmpty() && file.unusable().isEmpty())) {
        files.stream().filter(AlertFile::isUnrelated).forEach(file -> refuse(file, problems));
      }
      return new AlertImport(problems, loadable(files, options, problems));
    } catch (Problems.Ended limitPassed) {
      return new AlertImport(problems, new Translation(List.of(), options, Map.of()));
    }
  }

  private static void refuse(AlertFile file, Problems problems) {
    problems.add(
        Code.MISSING_KEY,
        Place.whole(Source.of(file.path().toString(), "")),
        "no Prometheus rules found: expected 'groups:' at the top level or, in a PrometheusRule, under"
            + " 'spec:'");
  }

  /** Loads the result, and translates again without the alerts whose checks have errors. */
  private static Translation loadable(List<AlertFile> files, Options options, Problems problems) {
    Map<AlertRule, String> rejected = new HashMap<>();
    while (true) {
      Translation translation = new Translation(files, options, rejected);
      List<ImportedComponent> components = translation.components();
      if (components.isEmpty() || problems.hasErrors()) {
        return translation;
      }
      Place whole = Place.whole(Source.of(RESULT, ""));
      if (components.size() > MAX_COMPONENTS) {
        problems.end(
            whole,
            "there are more than %d groups; import fewer files at once".formatted(MAX_COMPONENTS));
      }
      Problems found = new Problems();
      Discoveries.loader(found)
          .checkText(RESULT, ImportedComponent.clusterFile("alerts", components));
      if (!found.hasErrors()) {
        return translation;
      }
      if (!reject(found, ImportedComponent.checksByLine("alerts", components), rejected)) {
        problems.end(whole, found.sorted().get(0).message() + "; import fewer files at once");
      }
    }
  }

  /** Adds the alerts that cause errors. Returns false if only the size of the whole is at fault. */
  private static boolean reject(
      Problems found, Map<Integer, AlertCheck> checks, Map<AlertRule, String> rejected) {
    int before = rejected.size();
    for (Problem problem : found.sorted()) {
      AlertCheck check = checks.get(problem.place().line());
      if (check != null && problem.severity() == Severity.ERROR && problem.code() != Code.LIMIT) {
        rejected.putIfAbsent(check.rule(), problem.message());
      }
    }
    return rejected.size() > before;
  }

  /**
   * Returns the problems found while reading the files. If there are any, the other results of this
   * import may be incomplete.
   */
  public List<Problem> problems() {
    return problems.sorted();
  }

  /** Returns true if the import produced no checks. */
  public boolean isEmpty() {
    return translation.components().isEmpty();
  }

  /**
   * Returns true if no alert was skipped. The {@link #report()} gives the reason for each skipped
   * alert.
   */
  public boolean isComplete() {
    return translation.isComplete();
  }

  /**
   * Returns a report for the user. It has a line for each alert that was skipped, was merged with
   * another alert or is rated in a way that may be unexpected. The last line counts the imported
   * and the skipped alerts.
   */
  public List<String> report() {
    return translation.report();
  }

  /**
   * Returns the YAML of a single cluster file that contains all imported checks.
   *
   * @param cluster the id to give the cluster
   */
  public String clusterFile(String cluster) {
    return ImportedComponent.clusterFile(cluster, translation.components());
  }

  /**
   * Returns the imported checks as several YAML files: one component file for each rule group, and
   * a {@code cluster.yaml} that includes them.
   *
   * @param cluster the id to give the cluster
   * @return the content of each file, keyed by file name
   */
  public Map<String, String> files(String cluster) {
    return ImportedComponent.files(cluster, translation.components());
  }
}
