package dev.panopticon.samples.statuspage;

import dev.panopticon.rules.RuleFilesException;
import dev.panopticon.rules.RuleWatch;
import dev.panopticon.samples.options.CommandException;
import dev.panopticon.samples.options.ParameterOptions;
import dev.panopticon.samples.options.RootOption;
import dev.panopticon.samples.options.RuleProblems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The arguments that select the cluster files, and the values of their parameters. */
final class RuleOptions {
  private static final Logger LOG = LoggerFactory.getLogger(RuleOptions.class);

  @Parameters(
      paramLabel = "RULES",
      description = "The cluster files, one for each cluster. Default: cluster.yaml.")
  private List<Path> files = new ArrayList<>();

  @Mixin private ParameterOptions parameters = new ParameterOptions();
  @Mixin private RootOption root = new RootOption();

  @Option(
      names = "--own-workload",
      paramLabel = "NS/NAME",
      description =
          "The namespace and workload, or the project and service, in which the page runs. It is"
              + " then at most a warning, so that a start or a rollout does not page.")
  private @Nullable String ownWorkload;

  /** Returns the files that are named, or else the one that {@code panopticon init} writes. */
  List<Path> files() {
    Path written = Path.of("cluster.yaml");
    if (files.isEmpty() && !Files.exists(written)) {
      throw CommandException.usage(
          "there is no cluster.yaml here: name a rule file, or create one with 'init'",
          "panopticon init --prometheus http://localhost:9090");
    }
    return files.isEmpty() ? List.of(written) : files;
  }

  /**
   * Loads the rules of each file, and loads them again when they change. The caller closes them.
   */
  Map<Path, RuleWatch> start() {
    RuleProblems.redirectLog(line -> LOG.warn("{}", line));
    Map<Path, RuleWatch> started = new LinkedHashMap<>();
    Map<String, Path> ids = new HashMap<>();
    try {
      for (Path file : files()) {
        String id = started.computeIfAbsent(file, this::start).cluster().id();
        Path other = ids.put(id, file);
        if (other != null) {
          throw CommandException.usage(
              "duplicate cluster '%s' in %s and %s".formatted(id, other, file),
              "Give each file its own 'cluster:'.");
        }
      }
      return started;
    } catch (CommandException bad) {
      started.values().forEach(RuleWatch::close);
      throw bad;
    }
  }

  private RuleWatch start(Path file) {
    try {
      return withOwnWorkload(RuleWatch.builder(root.apply(List.of(file)).get(0)))
          .parameters(parameters.values())
          .onReload(reload -> log(file, reload))
          .start();
    } catch (RuleFilesException bad) {
      throw RuleProblems.toException(bad.problems());
    }
  }

  private RuleWatch.Builder withOwnWorkload(RuleWatch.Builder rules) {
    if (ownWorkload == null) {
      return rules;
    }
    if (!ownWorkload.matches("[^/]+/[^/]+")) {
      throw CommandException.usage(
          "--own-workload must be NAMESPACE/NAME",
          "For example: --own-workload monitoring/panopticon");
    }
    String[] parts = ownWorkload.split("/", 2);
    return rules.ownWorkload(parts[0], parts[1]);
  }

  private static void log(Path file, RuleWatch.Reload reload) {
    if (reload instanceof RuleWatch.Reload.Taken) {
      LOG.info("{}: the changed rule files are in effect", file);
    }
  }
}
