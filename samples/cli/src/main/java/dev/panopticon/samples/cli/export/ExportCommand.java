package dev.panopticon.samples.cli.export;

import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.sample.VisibleText;
import dev.panopticon.prometheus.PrometheusSource;
import dev.panopticon.rules.export.ExportOptions;
import dev.panopticon.rules.export.ExportOptions.Alerts;
import dev.panopticon.rules.export.ExportOptions.Engine;
import dev.panopticon.rules.export.RuleExport;
import dev.panopticon.samples.cli.input.EnumConverter;
import dev.panopticon.samples.cli.input.QueryOptions;
import dev.panopticon.samples.cli.input.RuleOptions;
import dev.panopticon.samples.cli.output.ProgressLine;
import dev.panopticon.samples.cli.output.Shell;
import dev.panopticon.samples.options.CommandException;
import dev.panopticon.samples.options.DurationConverter;
import dev.panopticon.samples.options.ExitCode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code panopticon export}: writes clusters as rules for Prometheus and compatible servers. */
@Command(
    name = "export",
    description = {
      "Writes clusters as recording rules, alerts and a dashboard.",
      "Prometheus, Mimir, Thanos or VictoriaMetrics can then rate the clusters without Panopticon.",
      "Only a cluster with families needs a server, in which their members are discovered."
    },
    sortOptions = false,
    customSynopsis =
        "panopticon export RULES... --out DIR [--set NAME=VALUE]...%n"
            + "       [--cluster NAME] [--match MATCHER]... [--interval TIME]%n"
            + "       [--engine ENGINE] [--rules-per-group N] [--alerts all|causes]%n"
            + "       [--replica-label NAME]... [--prometheus-rule] [--leave-out]%n"
            + "       [--prometheus URL... | --client FILE] [--deadline TIME]",
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:the files are written",
      "64:the command line is wrong",
      "65:the rule files are wrong or cannot be exported; nothing is written",
      "70:an internal error",
      "74:the results could not be written"
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  panopticon export --out exported",
      "  panopticon export cluster.yaml --out eu-1 --engine mimir \\",
      "      --cluster eu-1 --match 'cluster=\"eu-1\"'"
    })
public final class ExportCommand implements Callable<Integer> {
  private final Shell shell;
  private final List<String> commandLine;

  @Spec private CommandSpec spec = CommandSpec.create();

  @Mixin private RuleOptions rules = new RuleOptions();

  @Option(
      names = "--out",
      paramLabel = "DIR",
      description = "The output folder. Files from an earlier export are replaced.")
  private Path folder = Path.of("");

  @Option(
      names = "--cluster",
      paramLabel = "NAME",
      description = "The value of the 'cluster' label. Default: the cluster's id.")
  private Optional<String> cluster = Optional.empty();

  @Option(
      names = "--match",
      paramLabel = "MATCHER",
      description = "Adds a matcher to every selector, for a store with many clusters; repeatable.")
  private List<String> matchers = new ArrayList<>();

  @Option(
      names = "--interval",
      paramLabel = "TIME",
      converter = DurationConverter.class,
      description = "The evaluation interval. Default: 15s.")
  private Optional<Duration> interval = Optional.empty();

  @Option(
      names = "--engine",
      paramLabel = "ENGINE",
      converter = EngineConverter.class,
      description = "prometheus (the default), mimir, thanos or victoria.")
  private Engine engine = Engine.PROMETHEUS;

  @Option(
      names = "--rules-per-group",
      paramLabel = "N",
      description =
          "The maximum number of rules in a group. Default: 20 for mimir, otherwise 0 (no limit).")
  private Optional<Integer> rulesPerGroup = Optional.empty();

  @Option(
      names = "--alerts",
      paramLabel = "all|causes",
      converter = AlertsConverter.class,
      description =
          "Alerts for all components, with inhibit rules (the default), or for root causes only.")
  private Alerts alerts = Alerts.ALL;

  @Option(
      names = "--prometheus-rule",
      description = "Writes the rules as PrometheusRule objects for prometheus-operator.")
  private boolean writesPrometheusRules;

  @Option(
      names = "--leave-out",
      description =
          "Exports checks that cannot be translated to PromQL as always unknown, instead of"
              + " failing.")
  private boolean leavesOut;

  @Mixin private QueryOptions servers = new QueryOptions();

  public ExportCommand(Shell shell, String... args) {
    this.shell = shell;
    this.commandLine = List.of(args);
  }

  @Override
  public Integer call() {
    if (folder.toString().isEmpty()) {
      throw CommandException.usage(
          "--out must name a folder for the files", "For example: --out exported");
    }
    if (cluster.isPresent() && rules.count() > 1) {
      throw CommandException.usage(
          "--cluster names one cluster, and there are %d files".formatted(rules.count()),
          "Remove --cluster, or export each file separately.");
    }
    RuleExport export =
        ProgressLine.during(shell, "translating rules", () -> rules.export(options()));
    List<String> leftOut =
        export.leftOut().stream()
            .map(problem -> VisibleText.of(problem.place() + ": " + problem.message()))
            .toList();
    Map<String, String> files = new LinkedHashMap<>(export.files());
    files.put("README.txt", readme(leftOut, export.warnings()));
    ExportFolder target = new ExportFolder(folder);
    target.write(files);
    files
        .keySet()
        .forEach(name -> shell.out().println(VisibleText.of(folder.resolve(name).toString())));
    shell.out().flush();
    leftOut.forEach(line -> shell.err().println("left out, and always unknown: " + line));
    export.warnings().forEach(line -> shell.err().println("warning: " + VisibleText.of(line)));
    List<String> others = target.otherRules(files.keySet());
    if (!others.isEmpty() && alerts == Alerts.ALL) {
      shell
          .err()
          .printf(
              "warning: alertmanager.yml has no inhibit rules for %s; export all clusters in one"
                  + " command, or each to its own folder%n",
              VisibleText.of(String.join(", ", others)));
    }
    return ExitCode.HEALTHY.number();
  }

  private Optional<SampleSource> source() {
    if (servers.count() > 1) {
      throw CommandException.usage(
          "--prometheus and --client cannot be combined", "Use only one of them.");
    }
    if (servers.count() == 0) {
      return Optional.empty();
    }
    if (servers.open() instanceof PrometheusSource server) {
      return Optional.of(server);
    }
    throw CommandException.usage(
        "--client: the file names exporters, but exported rules run on a server",
        "Name servers in it, or use --prometheus.");
  }

  private ExportOptions options() {
    ExportOptions options = ExportOptions.defaults().withEngine(engine).withAlerts(alerts);
    options = given("--cluster", cluster, options::withCluster).orElse(options);
    options = given("--interval", interval, options::withInterval).orElse(options);
    options = given("--rules-per-group", rulesPerGroup, options::withRulesPerGroup).orElse(options);
    options =
        given("--replica-label", Optional.of(servers.replicaLabels()), options::withReplicaLabels)
            .orElse(options);
    for (String matcher : matchers) {
      options = given("--match", Optional.of(matcher), options::withMatch).orElse(options);
    }
    options = writesPrometheusRules ? options.withPrometheusRule() : options;
    options = source().map(options::withDiscovery).orElse(options);
    return leavesOut ? options.withLeaveOut() : options;
  }

  private static <T> Optional<ExportOptions> given(
      String option, Optional<T> value, Function<T, ExportOptions> with) {
    try {
      return value.map(with);
    } catch (IllegalArgumentException wrong) {
      throw CommandException.usage(option + ": " + wrong.getMessage());
    }
  }

  private String readme(List<String> leftOut, List<String> warnings) {
    return """
    Written by 'panopticon export'. Do not edit: change the rule files and export again.

    Version: %s
    Command: panopticon %s

    *.rules.yml       recording rules: %s
    *.alerts.yml      alerting rules: likewise
    alertmanager.yml  to be merged into the configuration of Alertmanager
    dashboard.json    to be imported into Grafana

    'panopticon status RULES --verdicts URL' reads the ratings back, and explains them.

    Never exported: 'expect', 'counts-nodes', 'flapping', maintenance and acknowledgements.
    Use silences in Alertmanager for the last two.

    Checks that are left out, and always unknown:
    %s

    Warnings:
    %s
    """
        .formatted(
            spec.root().version()[0],
            commandLine.stream().map(ExportCommand::shellWord).collect(Collectors.joining(" ")),
            writesPrometheusRules
                ? "apply with 'kubectl apply --server-side'"
                : "run 'promtool check rules' before each rollout",
            leftOut.isEmpty() ? "none" : String.join("\n", leftOut),
            warnings.isEmpty()
                ? "none"
                : warnings.stream().map(VisibleText::of).collect(Collectors.joining("\n")));
  }

  private static String shellWord(String word) {
    return word.matches("[\\w./:=,-]+") ? word : "'" + word.replace("'", "'\\''") + "'";
  }

  static final class EngineConverter extends EnumConverter<Engine> {
    EngineConverter() {
      super(List.of(Engine.values()));
    }
  }

  static final class AlertsConverter extends EnumConverter<Alerts> {
    AlertsConverter() {
      super(List.of(Alerts.values()));
    }
  }
}
