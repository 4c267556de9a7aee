package dev.panopticon.samples.cli.input;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.rules.RuleFiles;
import dev.panopticon.rules.RuleFilesException;
import dev.panopticon.rules.RuleWatch;
import dev.panopticon.rules.explain.EffectiveRules;
import dev.panopticon.rules.export.ExportOptions;
import dev.panopticon.rules.export.RuleExport;
import dev.panopticon.rules.problem.Code;
import dev.panopticon.rules.problem.Problem;
import dev.panopticon.rules.problem.ProblemText;
import dev.panopticon.samples.options.CommandException;
import dev.panopticon.samples.options.ExitCode;
import dev.panopticon.samples.options.ParameterOptions;
import dev.panopticon.samples.options.RootOption;
import dev.panopticon.samples.options.RuleProblems;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/**
 * The arguments that select cluster files, and the values of their parameters. Each method reports
 * the problems of all files in one {@link CommandException}.
 */
public final class RuleOptions {
  @Parameters(
      paramLabel = "RULES",
      arity = "1..*",
      description = "Cluster or component files, each rated separately.")
  private List<Path> files = new ArrayList<>();

  @Mixin private ParameterOptions parameters = new ParameterOptions();

  @Mixin private RootOption root = new RootOption();

  /** Loads all clusters. */
  public List<Cluster> load() {
    return each(RuleFiles::load);
  }

  /** Loads all clusters, and loads them again when their files change. */
  public ReloadedRules follow() {
    return new ReloadedRules(
        each((file, values) -> RuleWatch.builder(file).parameters(values).start()));
  }

  /** Loads all clusters once, with their warnings. */
  public ReloadedRules loadWithWarnings() {
    try (ReloadedRules loaded = follow()) {
      return loaded;
    }
  }

  /** Returns the effective rules of all clusters. */
  public List<EffectiveRules> explain() {
    return each(RuleFiles::explain);
  }

  /** Returns the effective rules of all clusters, with the members that a source has. */
  public List<EffectiveRules> explain(SampleSource source) {
    return each((file, values) -> RuleFiles.explain(file, values, source));
  }

  /** Translates all clusters to rules for Prometheus. */
  public RuleExport export(ExportOptions options) {
    requireNames(files);
    try {
      return RuleExport.of(root.apply(files), parameters.values(), options);
    } catch (RuleFilesException bad) {
      if (bad.problems().stream().allMatch(problem -> problem.code() == Code.NOT_EXPORTABLE)) {
        List<String> lines = new ArrayList<>(ProblemText.print(bad.problems()).lines().toList());
        // The message starts with what is refused: 'component/check', or a whole cluster.
        if (bad.problems().stream()
            .anyMatch(problem -> problem.message().matches("(?s)'[^']*/.*"))) {
          lines.add("With --leave-out, such checks are exported as always unknown.");
        }
        throw new CommandException(
            ExitCode.BAD_RULES,
            RuleProblems.count(bad.problems()) + ", and nothing was written",
            lines);
      }
      throw RuleProblems.toException(bad.problems());
    }
  }

  /** Returns the cluster files. */
  public List<Path> files() {
    return root.apply(files);
  }

  /** Returns the values of {@code --set}. */
  public Map<String, String> parameters() {
    return parameters.values();
  }

  /** Returns the number of cluster files. */
  public int count() {
    return files.size();
  }

  private <T> List<T> each(BiFunction<Path, Map<String, String>, T> load) {
    requireNames(files);
    Map<String, String> values = parameters.values();
    List<T> clusters = new ArrayList<>();
    Set<Problem> problems = new LinkedHashSet<>();
    for (Path file : root.apply(files)) {
      try {
        clusters.add(load.apply(file, values));
      } catch (RuleFilesException bad) {
        problems.addAll(bad.problems());
      }
    }
    if (!problems.isEmpty()) {
      throw RuleProblems.toException(List.copyOf(problems));
    }
    return clusters;
  }

  /**
   * Loads one cluster.
   *
   * @throws CommandException if there are errors in its files
   */
  public static Cluster read(Path file) {
    try {
      return RuleFiles.load(file);
    } catch (RuleFilesException bad) {
      throw RuleProblems.toException(bad.problems());
    }
  }

  /** Rejects empty file names, which unset shell variables leave behind. */
  public static void requireNames(List<Path> files) {
    if (files.contains(Path.of(""))) {
      throw CommandException.usage("a file name is empty", "Is a shell variable unset?");
    }
  }
}
