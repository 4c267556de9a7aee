package dev.panopticon.rules;

import dev.panopticon.core.check.NodeMaintenance;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.rules.explain.EffectiveRules;
import dev.panopticon.rules.internal.discovery.Discoveries;
import dev.panopticon.rules.internal.loader.ClusterLoader;
import dev.panopticon.rules.internal.loader.LoadedCluster;
import dev.panopticon.rules.internal.loader.MaintenanceReader;
import dev.panopticon.rules.internal.loader.source.RootedPath;
import dev.panopticon.rules.internal.loader.source.RuleFileKind;
import dev.panopticon.rules.internal.loader.source.SourceFiles;
import dev.panopticon.rules.internal.resource.Resources;
import dev.panopticon.rules.lint.ExactBands;
import dev.panopticon.rules.lint.Lint;
import dev.panopticon.rules.problem.Problem;
import dev.panopticon.rules.problem.Problems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Loads clusters from YAML rule files, and checks the files for mistakes.
 *
 * <p>A <em>cluster file</em> describes one cluster. It defines its components itself or includes
 * <em>component files</em>, each of which holds the checks of one component. Rule files can declare
 * <em>parameters</em>, such as the number of nodes, whose values are set in the cluster file or by
 * the application.
 *
 * <p>Loading logs the likely mistakes that can hide a fault, such as a limit in the wrong unit, to
 * the {@link System.Logger} with the name of this class. It does not look for them if that logger
 * shows no warnings, and with over 2,000 checks it does so in the background. The first watch that
 * rates the rules with a Prometheus server adds those that only the server reveals, such as a
 * misspelt metric.
 */
public final class RuleFiles {
  private static final String SCHEMA = "panopticon.schema.json";

  private RuleFiles() {}

  /**
   * Loads a cluster file and the files it includes.
   *
   * @throws RuleFilesException if the files contain an error; the exception lists all problems
   */
  public static Cluster load(Path clusterFile) {
    return load(clusterFile, Map.of());
  }

  /**
   * Loads a cluster file and the files it includes, with values for their parameters.
   *
   * @param parameters parameter values by name, which override the values in the cluster file. A
   *     value is a number, a string, a collection of strings or a {@link java.time.Duration}. A
   *     string is converted to the declared type of the parameter; for a list, separate the items
   *     with commas.
   * @throws RuleFilesException if the files contain an error; the exception lists all problems
   */
  public static Cluster load(Path clusterFile, Map<String, ?> parameters) {
    return loaded(clusterFile, parameters).logged().cluster();
  }

  /**
   * Loads a cluster file and the files it includes from the file system or the class path. The
   * files can therefore be packaged in the application's jar. If the application has no such file,
   * the location names a shipped pack, such as {@code classpath:swarm-cluster.yaml}.
   *
   * @param location a file path, or a class path location such as {@code
   *     classpath:rules/cluster.yaml}
   * @throws RuleFilesException if the files contain an error; the exception lists all problems
   */
  public static Cluster load(String location) {
    return load(location, Map.of());
  }

  /**
   * Loads a cluster file and the files it includes from the file system or the class path, with
   * values for their parameters.
   *
   * @param location a file path, or a class path location such as {@code
   *     classpath:rules/cluster.yaml}
   * @param parameters values for the parameters of the rule files, as described at {@link
   *     #load(Path, Map)}
   * @throws RuleFilesException if the files contain an error; the exception lists all problems
   */
  public static Cluster load(String location, Map<String, ?> parameters) {
    return loaded(location, parameters).logged().cluster();
  }

  /**
   * Loads a cluster like {@link #load(String, Map)}, and reports the likely mistakes with which its
   * rules can be healthy during a fault, such as a limit in the wrong unit. These are some of the
   * warnings of {@link #lint}.
   *
   * @param onWarning is called for each warning that the files do not suppress, instead of the
   *     logger
   * @throws RuleFilesException if the files contain an error; the exception lists all problems
   */
  public static Cluster load(
      String location, Map<String, ?> parameters, Consumer<Problem> onWarning) {
    RuleWarnings warnings = loaded(location, parameters);
    warnings.ofFiles().forEach(onWarning);
    return warnings.cluster();
  }

  private static RuleWarnings loaded(String location, Map<String, ?> parameters) {
    return SourceFiles.isOnClassPath(location)
        ? loaded(loader -> loader.load(location, parameters))
        : loaded(Path.of(location), parameters);
  }

  private static RuleWarnings loaded(Path file, Map<String, ?> parameters) {
    return SourceFiles.isOnClassPath(file.toString())
        ? loaded(file.toString(), parameters)
        : loaded(loader -> loader.load(file, parameters));
  }

  private static RuleWarnings loaded(Function<ClusterLoader, Optional<LoadedCluster>> read) {
    return new RuleWarnings(
        orThrow(problems -> read.apply(Discoveries.loader(problems))),
        () -> read.apply(Discoveries.loader(new Problems())));
  }

  /**
   * Loads a cluster from the text of a cluster file or a component file. The text can include and
   * extend the ready-made rule files that come with Panopticon, such as {@code
   * classpath:postgres-exporter.yaml}, but no other files.
   *
   * @param name the name that error messages show in place of a file name
   * @param parameters values for the parameters of the rules, as described at {@link #load(Path,
   *     Map)}
   * @throws RuleFilesException if the text contains an error; the exception lists all problems
   */
  public static Cluster parse(String name, String yaml, Map<String, ?> parameters) {
    return loaded(loader -> loader.loadText(name, yaml, parameters)).logged().cluster();
  }

  /**
   * Allows a cluster file to include and extend files outside its own folder. Normally, it can only
   * use files in or below that folder. If you load it through the returned path, it can use all
   * files in or below {@code root}. Pass the result to any method that takes a rule file, a test
   * file or a folder of them.
   *
   * <p>With the root {@code rules}, for example, {@code rules/prod/cluster.yaml} can extend {@code
   * ../shop.yaml}.
   *
   * <p>The returned path points to the same file as {@code file}, but has {@code ././} after the
   * root to mark it. Do not normalize the path, because that would remove the mark.
   *
   * @throws IllegalArgumentException if the file is not in or below the root
   */
  public static Path within(Path root, Path file) {
    return RootedPath.join(root, file);
  }

  /**
   * Loads a cluster file and the files it includes, and reloads them whenever they change. The
   * files are read once a second until the returned watch is closed.
   *
   * @throws RuleFilesException if the files contain an error when this method is called. If a later
   *     change introduces an error, the last valid rules stay in effect.
   * @see RuleWatch#builder(Path) to add a listener or change the polling interval
   */
  public static RuleWatch watch(Path clusterFile) {
    return watch(clusterFile, Map.of());
  }

  /**
   * Loads a cluster file and the files it includes with values for their parameters, and reloads
   * them whenever they change. The files are read once a second until the returned watch is closed.
   *
   * @param parameters values for the parameters of the rule files, as described at {@link
   *     #load(Path, Map)}
   * @throws RuleFilesException if the files contain an error when this method is called. If a later
   *     change introduces an error, the last valid rules stay in effect.
   */
  public static RuleWatch watch(Path clusterFile, Map<String, ?> parameters) {
    return RuleWatch.builder(clusterFile).parameters(parameters).start();
  }

  /**
   * Reads a YAML file that lists planned maintenance windows of nodes. During its window, a node
   * may fail without making a check unhealthy, as long as enough other nodes keep the service
   * working. To apply the windows, pass the result to {@link Cluster#evaluate(Snapshot,
   * Collection)}.
   *
   * <p>In the file, {@code to} is the end of a window. The optional key {@code from} sets the
   * start.
   *
   * <pre>
   * maintenance:
   *   - { node: node3, to: 2026-12-21T16:00:00Z, by: anna, comment: kernel update }
   *   - { node: db1, every: day, from: "23:30", to: "00:30", zone: Europe/Berlin }
   * </pre>
   *
   * <p>A window with {@code every} recurs. The result has its times from a week ago to a week from
   * now, so a program that runs for longer must read the file again.
   *
   * @throws RuleFilesException if the file contains an error; the exception lists all problems
   */
  public static List<NodeMaintenance> maintenance(Path file) {
    Problems problems = new Problems();
    List<NodeMaintenance> maintenance = new MaintenanceReader(problems, Instant.now()).read(file);
    if (problems.hasErrors()) {
      throw new RuleFilesException(problems.sorted());
    }
    return maintenance;
  }

  /**
   * Checks a rule file or a folder of rule files, and returns all errors. Equivalent to {@link
   * #check(Path, Map)} without parameter values.
   */
  public static List<Problem> check(Path path) {
    return check(path, Map.of());
  }

  /**
   * Checks a rule file or a folder of rule files, and returns all errors, grouped by file and
   * sorted by position. The list is empty if the files are valid.
   *
   * <ul>
   *   <li>A cluster file is checked together with the files it includes. If there are no errors,
   *       {@link #load(Path, Map)} will succeed.
   *   <li>A component file is checked on its own. It may have parameters without a value, and may
   *       depend on any component.
   *   <li>In a folder and its subfolders, every {@code *.yaml} and {@code *.yml} file is checked,
   *       except hidden files and {@code client.yaml}. A component file that is included by a
   *       cluster file in the folder is checked only as part of that cluster.
   * </ul>
   *
   * <p>Test files are skipped; use {@link dev.panopticon.rules.trial.RuleTests#check} for them. Use
   * {@link #clusterFiles} to find the cluster files in a folder.
   *
   * @param parameters values for the parameters of the rule files, as described at {@link
   *     #load(Path, Map)}. Each parameter must be declared by at least one of the checked clusters
   *     or components.
   */
  public static List<Problem> check(Path path, Map<String, ?> parameters) {
    return RuleCheck.of(path, parameters, Optional.empty());
  }

  /**
   * Returns the same errors as {@link #check(Path, Map)}, plus warnings for each cluster that has
   * no errors. A warning points to rules that load, but probably do not do what their author
   * intended.
   *
   * @param parameters values for the parameters of the rule files, as described at {@link
   *     #load(Path, Map)}
   * @param today the current date, used to decide which {@code suppress} entries in the files have
   *     expired
   */
  public static List<Problem> lint(Path path, Map<String, ?> parameters, LocalDate today) {
    return RuleCheck.of(path, parameters, Optional.of(today));
  }

  /**
   * Returns the cluster files in a folder and its subfolders, sorted by path. Hidden files and
   * folders are skipped. So are base files, which have no id and only exist for other cluster files
   * to extend. If {@code path} is a file, the list contains that file if it is a cluster file, and
   * is empty otherwise.
   */
  public static List<Path> clusterFiles(Path path) {
    List<Path> files =
        Files.isDirectory(path) ? SourceFiles.filesBelow(path, new Problems()) : List.of(path);
    return files.stream()
        .filter(file -> RuleFileKind.of(file) == RuleFileKind.CLUSTER)
        .filter(file -> file.equals(path) || !RuleFileKind.isOnlyBase(file))
        .toList();
  }

  /**
   * Returns the ranges of values that each check rates as healthy, warning and so on. The map is
   * keyed by {@code component/check}, in the order of the files. It contains only checks whose
   * conditions compare a single value with constants, such as {@code value < 0.9}.
   *
   * @param parameters values for the parameters of the rule files, as described at {@link
   *     #load(Path, Map)}
   * @throws RuleFilesException if the files contain an error; the exception lists all problems
   */
  public static Map<String, ExactBands> bands(Path clusterFile, Map<String, ?> parameters) {
    Problems problems = new Problems();
    Map<String, ExactBands> bands = Lint.bands(clusterFile, parameters, problems);
    if (problems.hasErrors()) {
      throw new RuleFilesException(problems.sorted());
    }
    return bands;
  }

  /**
   * Returns the JSON Schema (draft-07) for cluster files, component files and test files. Editors
   * can use it for completion and validation. A schema cannot express every constraint, so {@link
   * #check(Path)} finds more mistakes.
   */
  public static String schema() {
    return Resources.text(RuleFiles.class, SCHEMA);
  }

  /**
   * Returns the rules of a cluster as they apply once includes, overrides and parameters have been
   * resolved. Each setting records where its value came from.
   *
   * @param parameters values for the parameters of the rule files, as described at {@link
   *     #load(Path, Map)}
   * @throws RuleFilesException if the files contain an error; the exception lists all problems
   */
  public static EffectiveRules explain(Path clusterFile, Map<String, ?> parameters) {
    return orThrow(problems -> EffectiveRules.of(clusterFile, parameters, problems));
  }

  /**
   * Returns the resolved rules of a cluster like {@link #explain(Path, Map)}, including the
   * components that the rules {@linkplain Cluster#discover(SampleSource) generate from the labels
   * in the data}. The source is queried to find out which of these components exist, and which of
   * them call each other.
   *
   * @throws RuleFilesException if the files contain an error; the exception lists all problems
   */
  public static EffectiveRules explain(
      Path clusterFile, Map<String, ?> parameters, SampleSource source) {
    return orThrow(problems -> EffectiveRules.of(clusterFile, parameters, source, problems));
  }

  private static <T> T orThrow(Function<Problems, Optional<T>> load) {
    Problems problems = new Problems();
    return load.apply(problems).orElseThrow(() -> new RuleFilesException(problems.sorted()));
  }
}
