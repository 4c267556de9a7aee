package dev.panopticon.samples.cli.draft;

import dev.panopticon.core.check.Ids;
import dev.panopticon.core.sample.VisibleText;
import dev.panopticon.rules.alert.AlertImport;
import dev.panopticon.rules.problem.Problem;
import dev.panopticon.rules.problem.ProblemText;
import dev.panopticon.samples.cli.input.RuleOptions;
import dev.panopticon.samples.cli.output.ProgressLine;
import dev.panopticon.samples.cli.output.Shell;
import dev.panopticon.samples.options.CommandException;
import dev.panopticon.samples.options.ExitCode;
import dev.panopticon.samples.options.RuleProblems;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code panopticon import}: translates alerting rules of Prometheus into checks. */
@Command(
    name = "import",
    description = {
      "Translates Prometheus alerting rules into checks.",
      "It prints a cluster file, and reports on standard error which alerts were left out and why."
    },
    sortOptions = false,
    customSynopsis = {
      "panopticon import ALERTS... [--out DIR] [--cluster ID] [--info]",
      "                         [--severity-label LABEL]"
    },
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:all alerts were imported",
      "1:some alerts were left out",
      "64:the command line is wrong",
      "65:the alerts cannot be read",
      "70:an internal error",
      "74:the results could not be written"
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  panopticon import alerts.yml > cluster.yaml",
      "  panopticon import /etc/prometheus/rules/*.yml --out alerts",
      "  kubectl get prometheusrules -A -o yaml > all.yaml && panopticon import all.yaml"
    })
public final class ImportCommand implements Callable<Integer> {
  private static final int MAX_RULE_FILE_BYTES = 1 << 20;

  private final Shell shell;

  @Parameters(
      paramLabel = "ALERTS",
      arity = "1..*",
      description = "Prometheus rule files, Kubernetes manifests, or values of Helm charts.")
  private List<Path> files = List.of();

  @Option(
      names = "--out",
      paramLabel = "DIR",
      description =
          "Writes cluster.yaml and a file for each group of rules into this folder. Existing files"
              + " are never replaced.")
  private Optional<Path> folder = Optional.empty();

  @Option(
      names = "--cluster",
      paramLabel = "ID",
      description = "The id of the cluster. Default: alerts.")
  private String cluster = "alerts";

  @Option(
      names = "--info",
      description =
          "Also imports alerts of severity info. They become remarks, which do not change any"
              + " rating.")
  private boolean withInfo;

  @Option(
      names = "--severity-label",
      paramLabel = "LABEL",
      description =
          "The label that has the severity of an alert. Default: severity, or another common one"
              + " such as level.")
  private Optional<String> severityLabel = Optional.empty();

  public ImportCommand(Shell shell) {
    this.shell = shell;
  }

  @Override
  public Integer call() {
    RuleOptions.requireNames(files);
    if (!Ids.isId(cluster)) {
      throw CommandException.usage(
          "--cluster: must be lower-case letters, digits and hyphens, was '%s'".formatted(cluster));
    }
    AlertImport imported = ProgressLine.during(shell, "translating alerts", this::translate);
    List<Problem> problems = imported.problems();
    if (!problems.isEmpty()) {
      throw new CommandException(
          ExitCode.BAD_RULES,
          RuleProblems.count(problems) + " in the alerting rules",
          ProblemText.print(problems).lines().toList());
    }
    if (imported.isEmpty() && imported.isComplete()) {
      throw new CommandException(
          ExitCode.BAD_RULES,
          "there are no alerts: the files are empty, or have only recording rules",
          List.of());
    }
    if (!imported.isEmpty()) {
      folder.ifPresentOrElse(
          target -> write(target, imported.files(cluster)),
          () -> print(imported.clusterFile(cluster)));
    }
    shell.out().flush(); // in a terminal, the report comes last
    imported.report().forEach(line -> shell.err().println(VisibleText.of(line)));
    if (!imported.isEmpty()) {
      folder.ifPresent(target ->
          shell
              .err()
              .printf(
                  "next: panopticon check %s --prometheus URL%n", target.resolve("cluster.yaml")));
    }
    return imported.isComplete() ? ExitCode.HEALTHY.number() : ExitCode.WARNING.number();
  }

  private AlertImport translate() {
    return severityLabel
        .map(label -> AlertImport.of(files, withInfo, label))
        .orElseGet(() -> AlertImport.of(files, withInfo));
  }

  private void print(String text) {
    requireLoadable(
        "the cluster file", text, "Add --out DIR, which writes a file for each group of rules.");
    shell.out().print(text);
  }

  private static void requireLoadable(String name, String text, String advice) {
    if (text.getBytes(StandardCharsets.UTF_8).length > MAX_RULE_FILE_BYTES) {
      throw CommandException.usage(name + " would exceed the 1 MiB limit for a rule file", advice);
    }
  }

  private void write(Path target, Map<String, String> texts) {
    texts.forEach((name, text) -> requireLoadable(name, text, "Split its group of rules."));
    for (String name : texts.keySet()) {
      if (Files.exists(target.resolve(name))) {
        throw CommandException.usage(
            "--out: %s exists, and nothing was written".formatted(target.resolve(name)),
            "Name another folder, or remove the file.");
      }
    }
    try {
      Files.createDirectories(target);
      for (Map.Entry<String, String> file : texts.entrySet()) {
        Files.writeString(
            target.resolve(file.getKey()), file.getValue(), StandardOpenOption.CREATE_NEW);
      }
    } catch (IOException unwritable) {
      throw new CommandException(
          ExitCode.LOST_RESULTS,
          "--out: cannot write to %s: %s".formatted(target, unwritable.getMessage()),
          List.of());
    }
  }
}
