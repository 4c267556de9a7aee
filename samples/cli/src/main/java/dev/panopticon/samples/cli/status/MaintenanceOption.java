package dev.panopticon.samples.cli.status;

import dev.panopticon.samples.options.CommandException;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The option that names the maintenance file. */
public final class MaintenanceOption {
  @Option(
      names = "--maintenance",
      paramLabel = "FILE",
      description = "A YAML file with nodes in maintenance.")
  private @Nullable Path file;

  /**
   * Returns the file, if one is given.
   *
   * @throws CommandException if it is given together with recorded verdicts
   */
  public Optional<Path> file(VerdictSourceOptions verdicts) {
    if (file != null && verdicts.isGiven()) {
      throw CommandException.usage(
          "--maintenance needs samples, as recorded verdicts name no nodes",
          "Use --prometheus URL, or silence the alerts in Alertmanager.");
    }
    return Optional.ofNullable(file);
  }
}
