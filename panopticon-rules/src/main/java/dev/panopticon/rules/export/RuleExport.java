package dev.panopticon.rules.export;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.rules.RuleFilesException;
import dev.panopticon.rules.export.ExportOptions.Alerts;
import dev.panopticon.rules.internal.discovery.Discoveries;
import dev.panopticon.rules.internal.loader.ClusterLoader;
import dev.panopticon.rules.internal.loader.LoadedCluster;
import dev.panopticon.rules.internal.loader.source.SourceFiles;
import dev.panopticon.rules.problem.Code;
import dev.panopticon.rules.problem.Notes;
import dev.panopticon.rules.problem.Place;
import dev.panopticon.rules.problem.Problem;
import dev.panopticon.rules.problem.Problems;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The files generated from one or more cluster files: Prometheus recording and alerting rules, an
 * Alertmanager configuration with inhibit rules, and a Grafana dashboard. The same rule files and
 * options always produce the same output, as long as the same components are {@linkplain
 * ExportOptions#withDiscovery discovered}. Instances are immutable.
 */
public final class RuleExport {
  private final ExportOptions options;
  private final Map<String, Cluster> clusters = new LinkedHashMap<>();
  private final Map<String, String> files = new LinkedHashMap<>();
  private final List<Problem> errors = new ArrayList<>();
  private final List<Problem> leftOut = new ArrayList<>();
  private final List<String> warnings = new ArrayList<>();
  private Duration delay = Duration.ZERO;
  private int groups;

  private RuleExport(ExportOptions options) {
    this.options = options;
  }

  /**
   * Loads cluster files and translates them into Prometheus rules.
   *
   * @param clusterFiles the cluster files to export
   * @param parameters values for the parameters of the rule files, keyed by name, as for {@link
   *     dev.panopticon.rules.RuleFiles#load(Path, Map)}
   * @param options the export settings
   * @throws RuleFilesException if the files have errors, two clusters have the same name, or a
   *     check cannot be expressed in PromQL and {@link ExportOptions#withLeaveOut()} is not set;
   *     the exception lists all problems. It is also thrown if the rules generate components from
   *     the labels in the data, and these cannot be {@linkplain ExportOptions#withDiscovery
   *     discovered}
   */
  public static RuleExport of(
      List<Path> clusterFiles, Map<String, ?> parameters, ExportOptions options) {
    RuleExport export = new RuleExport(options);
    ExportedFamilies families =
        new ExportedFamilies(
            options.discovery(), options.match(), export.errors::add, export.warnings::add);
    for (Path file : clusterFiles) {
      export.load(file, parameters).flatMap(families::discover).ifPresent(export::translate);
    }
    if (!export.errors.isEmpty()) {
      throw new RuleFilesException(export.errors.stream().distinct().toList());
    }
    export.warnings.addAll(EngineLimits.ofGroups(export.groups, options));
    String inhibitRules =
        options.alerts() == Alerts.ALL ? AlertmanagerConfig.inhibitRules(export.clusters) : "";
    export.files.put(
        "alertmanager.yml",
        AlertmanagerConfig.route(options.interval(), export.delay) + inhibitRules);
    export.files.put("dashboard.json", Dashboard.text());
    return export;
  }

  private Optional<LoadedCluster> load(Path file, Map<String, ?> parameters) {
    Problems problems = new Problems();
    ClusterLoader loader = Discoveries.loader(problems);
    Optional<LoadedCluster> loaded =
        SourceFiles.isOnClassPath(file.toString())
            ? loader.load(file.toString(), parameters)
            : loader.load(file, parameters);
    if (loaded.isEmpty()) {
      errors.addAll(problems.sorted());
    }
    return loaded;
  }

  private void translate(LoadedCluster loaded) {
    Cluster cluster = loaded.cluster();
    String name = options.cluster().orElse(cluster.id());
    Place place = loaded.root().keyPlace("cluster");
    if (clusters.putIfAbsent(name, cluster) != null) {
      errors.add(
          new Problem(
              Code.DUPLICATE_ID,
              place,
              "two clusters are called '%s'; give each its own id".formatted(name),
              Notes.none()));
      return;
    }
    if (!options.match().isEmpty() && options.cluster().isEmpty()) {
      warnings.add(
          "the ratings are recorded as cluster=\"%s\" whatever --match selects; if the store gets another export of these rules, give each its own --cluster, or they overwrite each other"
              .formatted(name));
    }
    cluster.components().forEach(this::warnOfIgnoredKeys);
    try {
      write(loaded, new Ruler(name, options));
    } catch (NotExportableException refusal) {
      errors.add(refusal.problem(name, place));
    }
  }

  private void warnOfIgnoredKeys(Component component) {
    if (!component.pages()) {
      warnings.add(
          "exported rules ignore `pages: false` of '%1$s'; route component=\"%1$s\" in Alertmanager instead"
              .formatted(component.id()));
    }
    if (component.checks().stream().anyMatch(one -> !one.exclusion().targets().isEmpty())) {
      warnings.add(
          "if 'except' leaves out instances of '%s', exported rules count them as silent; lower their number for the export"
              .formatted(component.id()));
    }
  }

  private void write(LoadedCluster loaded, Ruler ruler) {
    RecordingRules rules = new RecordingRules(loaded, ruler);
    RuleGroups alerts = new AlertingRules(ruler, loaded.cluster(), rules).groups();
    List<Map<String, String>> written = List.of(rules.groups().files(), alerts.files());
    boolean isTooLarge =
        written.stream()
            .flatMap(some -> some.values().stream())
            .anyMatch(text -> RuleGroups.bytes(text) > options.maxFileBytes());
    if (isTooLarge && !ruler.options().hasSeveralGroups()) {
      // Rules that read the results of other groups are different, so they are translated again.
      write(loaded, new Ruler(ruler.cluster(), options.split()));
      return;
    }
    for (Map<String, String> some : written) {
      files.putAll(some);
      warnings.addAll(EngineLimits.ofFiles(some, options));
    }
    (options.leavesOut() ? leftOut : errors).addAll(rules.refused());
    warnings.addAll(rules.warnings());
    groups += rules.groups().count() + alerts.count();
    delay = Collections.max(List.of(delay, ruler.options().delay()));
  }

  /**
   * Returns the content of each generated file, keyed by file name. The files are, in this order:
   *
   * <ul>
   *   <li>for each cluster, its recording rules and its alerting rules, such as {@code
   *       shop.rules.yml} and {@code shop.alerts.yml} for a cluster named {@code shop}. Rules that
   *       are too large for one file continue in {@code shop.part2.rules.yml} and so on
   *   <li>{@code alertmanager.yml}, the Alertmanager configuration
   *   <li>{@code dashboard.json}, the Grafana dashboard
   * </ul>
   */
  public Map<String, String> files() {
    return Collections.unmodifiableMap(files);
  }

  /**
   * Returns the checks that were left out of the export because PromQL cannot express them. Each is
   * reported as a problem that gives the reason. The list is empty unless {@link
   * ExportOptions#withLeaveOut()} is set.
   *
   * <p>The exported rules always rate such a check unknown, as if its query had failed. A check
   * that limits its rating with {@code at-most: warning} is rated warning instead.
   */
  public List<Problem> leftOut() {
    return List.copyOf(leftOut);
  }

  /**
   * Returns warnings for the user to read before deploying the generated files, for example that
   * the files exceed a limit of the server that will evaluate them. Each warning is one line that
   * says what to do.
   */
  public List<String> warnings() {
    return warnings.stream().distinct().toList();
  }
}
