package dev.panopticon.samples.options;

import dev.panopticon.rules.RuleFiles;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The option that lets rule files name files outside the folder of their cluster file. */
public final class RootOption {
  @Option(
      names = "--root",
      paramLabel = "DIR",
      description = "Allows includes from anywhere below this folder.")
  private @Nullable Path root;

  /**
   * Returns the paths with the root, if one is given.
   *
   * @throws CommandException if a path is outside the root
   */
  public List<Path> apply(List<Path> paths) {
    Path folder = root;
    try {
      return folder == null
          ? paths
          : paths.stream().map(path -> RuleFiles.within(folder, path)).toList();
    } catch (IllegalArgumentException outside) {
      throw CommandException.usage(
          "--root: " + outside.getMessage(), "Name a folder that contains all rule files.");
    }
  }
}
