package dev.panopticon.samples.cli.draft;

import dev.panopticon.samples.cli.output.Shell;
import dev.panopticon.samples.options.CommandException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.Model.PositionalParamSpec;
import picocli.CommandLine.ParameterException;

/**
 * The files of a folder that a command uses when its command line names none: {@code cluster.yaml},
 * and {@code client.yaml} for the server.
 */
public record FolderFiles(Shell shell) {
  private static final Set<String> GENERIC =
      Set.of(
          "rules",
          "alerts",
          "config",
          "conf",
          "etc",
          "monitoring",
          "panopticon",
          "prometheus",
          "tmp");

  private static final Set<String> TAKE_RULES =
      Set.of(
          "status", "check", "explain", "watch", "replay", "whatif", "gate", "wait", "graph",
          "export");

  private static final String SERVER = "PROMETHEUS_URL";

  /** Returns the cluster file, which may be missing. */
  Path cluster() {
    return shell.folder().resolve("cluster.yaml");
  }

  /** Returns the client file, which may be missing. */
  Path client() {
    return shell.folder().resolve("client.yaml");
  }

  /** Returns the name of the folder, unless that only says what kind of files it holds. */
  Optional<String> name() {
    return Optional.ofNullable(shell.folder().toAbsolutePath().normalize().getFileName())
        .map(Path::toString)
        .filter(name -> !GENERIC.contains(name.toLowerCase(Locale.ROOT)));
  }

  /** Returns whether a command line lacks nothing but its rule files. */
  public static boolean lacksRules(ParameterException wrong, List<String> args) {
    return wrong instanceof MissingParameterException missing
        && missing.getMissing().stream().allMatch(PositionalParamSpec.class::isInstance)
        && TAKE_RULES.contains(args.get(0));
  }

  /**
   * Returns a command line with the cluster file, and with a server if it names no samples.
   *
   * @throws CommandException if there is no cluster file
   */
  public String[] completed(List<String> args) {
    if (!Files.exists(cluster())) {
      throw CommandException.usage(
          "there is no cluster.yaml here: name a rule file, or create one with 'init'",
          "panopticon init --prometheus http://localhost:9090");
    }
    List<String> completed = withServer(args);
    completed.add(1, cluster().toString());
    return completed.toArray(String[]::new);
  }

  /** Returns a command line with the server of this folder or environment, if it needs one. */
  public List<String> withServer(List<String> args) {
    List<String> completed = new ArrayList<>(args);
    boolean hasSource =
        Set.of("explain", "export").contains(args.get(0))
            || args.stream()
                .anyMatch(arg -> arg.matches("--(samples|prometheus|client|verdicts)(=.*)?"));
    if (!hasSource && Files.exists(client())) {
      completed.addAll(List.of("--client", client().toString()));
    } else if (!hasSource && !shell.env().getOrDefault(SERVER, "").isEmpty()) {
      completed.addAll(List.of("--prometheus", shell.env().getOrDefault(SERVER, "")));
    }
    return completed;
  }
}
