package dev.panopticon.samples.cli.draft;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.check.VoterStatus;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.cluster.ComponentStatus;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.core.sample.VisibleText;
import dev.panopticon.prometheus.PrometheusSource;
import dev.panopticon.rules.RuleFiles;
import dev.panopticon.rules.RuleFilesException;
import dev.panopticon.rules.draft.ClusterDraft;
import dev.panopticon.rules.draft.DraftException;
import dev.panopticon.rules.draft.FleetDraft;
import dev.panopticon.samples.cli.input.QueryOptions;
import dev.panopticon.samples.cli.input.RuleOptions;
import dev.panopticon.samples.cli.output.Colours;
import dev.panopticon.samples.cli.output.ProgressLine;
import dev.panopticon.samples.cli.output.Shell;
import dev.panopticon.samples.cli.status.StatusText;
import dev.panopticon.samples.options.CommandException;
import dev.panopticon.samples.options.ExitCode;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code panopticon init}: writes a first cluster file for a Prometheus server, and rates it. */
@Command(
    name = "init",
    description = {
      "Finds the jobs of a Prometheus server, writes cluster.yaml and client.yaml here, and rates"
          + " the cluster. After that, run 'panopticon' without arguments to rate it."
    },
    sortOptions = false,
    customSynopsis =
        "panopticon init [--prometheus URL | --client FILE] [--deadline TIME]%n"
            + "       [--cluster ID] [--where LABEL=VALUE]... [--dry-run]%n"
            + "       [--force | --update | --wait]",
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:the files are written, or there is nothing new",
      "1:the existing cluster.yaml differs from what the server scrapes",
      "3:the server did not respond",
      "64:the command line is wrong, or there is nothing to rate",
      "65:the existing cluster.yaml has errors",
      "70:an internal error",
      "74:the results could not be written"
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  panopticon init --prometheus http://localhost:9090",
      "  panopticon init --prometheus http://localhost:9090 --dry-run",
      "  panopticon init --update"
    })
public final class InitCommand implements Callable<Integer> {
  private static final int MAX_OVERRIDE_HINTS = 5;
  private static final String UNCHANGED =
      "cluster.yaml was not changed. Differences on the server:";

  private final Shell shell;

  @Mixin private QueryOptions server = new QueryOptions();

  @Option(
      names = "--cluster",
      paramLabel = "ID",
      description =
          "The id of the cluster. Default: the name of this folder, unless it is generic, such as 'rules'.")
  private @Nullable String cluster;

  @Option(
      names = "--where",
      paramLabel = "LABEL=VALUE",
      description =
          "A label that selects this cluster's series, if the server stores several clusters.")
  private Map<String, String> where = new LinkedHashMap<>();

  @Option(names = "--dry-run", description = "Prints cluster.yaml, and writes nothing.")
  private boolean isDryRun;

  @Option(
      names = "--force",
      description = "Overwrites cluster.yaml. An existing client.yaml is kept.")
  private boolean isForced;

  @Option(
      names = "--update",
      description =
          "Adds new jobs to cluster.yaml and keeps all its lines. Prints the edits that are left to you.")
  private boolean isUpdate;

  @Option(
      names = "--wait",
      description =
          "For the start of a container. Does nothing if cluster.yaml exists. Otherwise waits until"
              + " the server has five minutes of samples and answers every query, and writes only"
              + " cluster.yaml. The default --deadline is then 2m.")
  private boolean waits;

  public InitCommand(Shell shell) {
    this.shell = shell;
  }

  @Override
  public Integer call() {
    try {
      return waits ? firstStart() : init();
    } catch (InterruptedException stop) {
      Thread.currentThread().interrupt();
      return ExitCode.UNKNOWN.number();
    } catch (IOException bad) {
      throw new CommandException(
          ExitCode.LOST_RESULTS,
          "a file cannot be written: " + bad.getMessage(),
          List.of("Run the command in a writable folder."));
    }
  }

  private int firstStart() throws IOException, InterruptedException {
    if (isForced || isUpdate || isDryRun) {
      throw CommandException.usage(
          "--wait cannot be combined with --force, --update or --dry-run", "Use only one of them.");
    }
    Path file = new FolderFiles(shell).cluster();
    PrometheusSource source = open().withDeadline(server.deadline().orElse(FirstStart.DEADLINE));
    new FirstStart(shell, source).write(file, answers -> rules(answers, file));
    return ExitCode.HEALTHY.number();
  }

  private FirstStart.Rules rules(SampleSource source, Path file) throws IOException {
    Optional<FleetDraft> fleet = fleet(source, file, /* isKept= */ false);
    FirstStart.Rules rules;
    if (fleet.isPresent()) {
      rules = new FirstStart.Rules(fleet.get().text(), fleet.get().summary());
    } else {
      SampleSource once = new RememberingSource(source);
      ClusterDraft first = draft(once);
      Cluster loaded = load(first.text());
      ClusterDraft fitted = fit(first, loaded, once.fetch(loaded.plan()));
      rules = new FirstStart.Rules(fitted.text(), fitted.summary());
    }
    var _ = load(rules.text()); // reports its errors
    return rules;
  }

  private int init() throws IOException {
    FolderFiles folder = new FolderFiles(shell);
    Path file = folder.cluster();
    if (isUpdate && isForced) {
      throw CommandException.usage(
          "--update keeps cluster.yaml, and --force overwrites it", "Use only one of them.");
    }
    boolean isKept = Files.exists(file) && !isForced && (isUpdate || !isDryRun);
    if (isKept) {
      ClusterDraft.whereOf(file).forEach(where::putIfAbsent);
    }
    PrometheusSource source = open();
    Optional<FleetDraft> fleet =
        ProgressLine.during(shell, "querying clusters", () -> fleet(source, file, isKept));
    if (fleet.isPresent()) {
      return isKept ? revise(fleet.get(), file) : write(fleet.get(), source, folder);
    }
    SampleSource once = new RememberingSource(source);
    ClusterDraft first = ProgressLine.during(shell, "querying jobs and targets", () -> draft(once));
    Cluster loaded = load(first.text());
    Snapshot snapshot =
        ProgressLine.during(shell, "fetching samples", () -> once.fetch(loaded.plan()));
    ClusterDraft draft =
        ProgressLine.during(
            shell, "looking for missing metrics", () -> fit(first, loaded, snapshot));
    if (isUpdate && Files.exists(file)) {
      return update(draft, file);
    }
    if (Files.exists(file) && !isForced && !isDryRun) {
      return compare(draft::comparedWith, file, UNCHANGED);
    }
    if (isDryRun) {
      shell.out().print(draft.text());
      return ExitCode.HEALTHY.number();
    }
    Cluster written = draft.text().equals(first.text()) ? loaded : load(draft.text());
    ClusterStatus status = written.evaluate(once);
    shell.out().println(VisibleText.of(source + ":"));
    draft.summary().forEach(line -> shell.out().println("  " + VisibleText.of(line)));
    Files.writeString(file, draft.text(), UTF_8);
    shell.out().println(wrote(folder));
    shell.out().println("before you connect a pager, try 'panopticon replay --from 7d --step 15s'");
    shell.out().println("");
    StringBuilder text = new StringBuilder(StatusText.brief(status, Colours.of(shell)));
    overrideHints(status).forEach(line -> text.append(line).append('\n'));
    shell.out().print(StatusText.endingWithVerdict(text.toString(), List.of(status), shell));
    return ExitCode.HEALTHY.number();
  }

  private Optional<FleetDraft> fleet(SampleSource source, Path file, boolean isKept) {
    try {
      return isKept ? FleetDraft.ofFile(file, source) : FleetDraft.of(id(source), source, where);
    } catch (DraftException none) {
      throw refusal(none);
    }
  }

  private String id(SampleSource source) {
    return Optional.ofNullable(cluster)
        .or(new FolderFiles(shell)::name)
        .orElseGet(() -> ClusterName.of(source, where, shell.env()));
  }

  private int write(FleetDraft fleet, SampleSource source, FolderFiles folder) throws IOException {
    String text = fleet.text();
    var _ = load(text); // reports its errors
    if (isDryRun) {
      shell.out().print(text);
      return ExitCode.HEALTHY.number();
    }
    shell.out().println(VisibleText.of(source + ":"));
    fleet.summary().forEach(line -> shell.out().println("  " + VisibleText.of(line)));
    Files.writeString(folder.cluster(), text, UTF_8);
    shell.out().println(wrote(folder));
    shell
        .out()
        .println("run 'panopticon' to rate all clusters, or 'panopticon serve' for their page");
    return ExitCode.HEALTHY.number();
  }

  private int revise(FleetDraft fleet, Path file) throws IOException {
    if (!isUpdate) {
      return compare(fleet::comparedWith, file, UNCHANGED);
    }
    String text;
    try {
      text = fleet.addedTo(file);
    } catch (DraftException noRoom) {
      throw refusal(noRoom);
    }
    if (isDryRun) {
      shell.out().print(text);
      return ExitCode.HEALTHY.number();
    }
    if (!text.equals(Files.readString(file))) {
      var _ = replace(file, text);
      shell.out().println("added to cluster.yaml: the new clusters and jobs, under 'clusters'");
    }
    return compare(fleet::comparedWith, file, "These edits are left to you, under 'clusters':");
  }

  private int update(ClusterDraft draft, Path file) throws IOException {
    Cluster before = RuleOptions.read(file);
    String text;
    try {
      text = draft.addedTo(file);
    } catch (DraftException noRoom) {
      throw refusal(noRoom);
    } catch (CharacterCodingException other) {
      throw CommandException.usage(
          "cluster.yaml is not in UTF-8", "Save it as UTF-8, and try again.");
    }
    if (isDryRun) {
      shell.out().print(text);
      return ExitCode.HEALTHY.number();
    }
    if (!text.equals(Files.readString(file))) {
      List<String> added =
          replace(file, text).components().stream()
              .map(Component::id)
              .filter(id -> before.component(id).isEmpty())
              .toList();
      shell
          .out()
          .println(
              "added to cluster.yaml: "
                  + (added.isEmpty()
                      ? "a template for each new kind of workload"
                      : String.join(", ", added)));
    }
    return compare(draft::comparedWith, file, "These edits are left to you:");
  }

  /** Replaces a file in one step, if the new text loads. Its permissions and links to it stay. */
  private static Cluster replace(Path file, String text) throws IOException {
    Path real = file.toRealPath();
    Path next = real.resolveSibling(".cluster-" + UUID.randomUUID() + ".yaml");
    try {
      Files.copy(real, next, StandardCopyOption.COPY_ATTRIBUTES);
      Files.writeString(next, text, StandardOpenOption.TRUNCATE_EXISTING, StandardOpenOption.SYNC);
      Cluster cluster = RuleFiles.load(next);
      Files.move(next, real, StandardCopyOption.ATOMIC_MOVE);
      return cluster;
    } catch (RuleFilesException bad) {
      throw CommandException.usage(
          "cluster.yaml was not changed, as it would not load: "
              + VisibleText.of(bad.problems().get(0).message()),
          "Run 'panopticon init', and paste what it prints.");
    } finally {
      Files.deleteIfExists(next);
    }
  }

  private int compare(Function<Path, List<String>> differences, Path file, String heading) {
    var _ = RuleOptions.read(file); // reports its errors
    List<String> news = differences.apply(file);
    if (news.isEmpty()) {
      shell.out().println("cluster.yaml is up to date; run 'panopticon' to rate the cluster");
      return ExitCode.HEALTHY.number();
    }
    shell.out().println(heading);
    news.forEach(line -> shell.out().println(VisibleText.of(line)));
    return ExitCode.WARNING.number();
  }

  /** Loads a draft away from the folder, which gets only a file that is complete. */
  private static Cluster load(String text) throws IOException {
    Path file = Files.createTempFile("cluster", ".yaml");
    try {
      return RuleFiles.load(Files.writeString(file, text, UTF_8));
    } catch (RuleFilesException bad) {
      throw CommandException.usage(
          "no file was written, as it would not load: "
              + VisibleText.of(bad.problems().get(0).message()),
          "If there are too many jobs for one file, write several: --where namespace=NAME");
    } finally {
      Files.delete(file);
    }
  }

  private PrometheusSource open() {
    if (server.count() == 0) {
      throw CommandException.usage(
          "no server is given", "For example: panopticon init --prometheus http://localhost:9090");
    }
    return server.openPrometheus();
  }

  /** Writes the client file, unless there is one, and tells what is written. */
  private String wrote(FolderFiles folder) throws IOException {
    if (Files.exists(folder.client())) {
      return "wrote cluster.yaml; client.yaml was not changed";
    }
    if (server.addresses().isEmpty()) {
      return "wrote cluster.yaml; save your client file here as client.yaml, then run 'panopticon'"
          + " to rate the cluster";
    }
    Files.writeString(
        folder.client(), "servers:\n  - %s\n".formatted(String.join("\n  - ", server.addresses())));
    return "wrote cluster.yaml and client.yaml";
  }

  private ClusterDraft draft(SampleSource source) {
    try {
      return ClusterDraft.of(id(source), source, where);
    } catch (DraftException none) {
      throw refusal(none);
    }
  }

  private static ClusterDraft fit(ClusterDraft draft, Cluster loaded, Snapshot snapshot) {
    try {
      return draft.fittedTo(loaded, snapshot);
    } catch (DraftException none) {
      throw refusal(none);
    }
  }

  private static CommandException refusal(DraftException none) {
    return new CommandException(
        none.isAnswered() ? ExitCode.USAGE : ExitCode.UNKNOWN,
        VisibleText.of(String.valueOf(none.getMessage())),
        none.advice().stream().map(VisibleText::of).toList());
  }

  private static boolean showsFault(ComponentStatus component) {
    return component.rating() == Rating.CRITICAL
        || component.troubled().stream().anyMatch(check -> check.check().isSymptom());
  }

  /** Returns advice for checks that are a warning wherever they are answered. */
  private static List<String> overrideHints(ClusterStatus status) {
    List<String> paths = new ArrayList<>();
    for (ComponentStatus component : status.components()) {
      if (showsFault(component)) {
        continue;
      }
      for (CheckStatus check : component.checks()) {
        boolean isEverywhere =
            check.isAnswered()
                && check.rating() == Rating.WARNING
                && !check.voters().isEmpty()
                && check.voters().stream()
                    .map(VoterStatus::rating)
                    .allMatch(Rating.WARNING::equals);
        if (isEverywhere) {
          paths.add(
              "  %s/%s: { enabled: false }"
                  .formatted(component.component().id(), check.check().id()));
        }
      }
    }
    if (paths.isEmpty()) {
      return List.of();
    }
    List<String> lines = new ArrayList<>();
    lines.add("");
    lines.add("If this is intended, add it to cluster.yaml under 'override':");
    lines.addAll(paths.subList(0, Math.min(MAX_OVERRIDE_HINTS, paths.size())));
    return lines;
  }
}
