package dev.panopticon.samples.cli.inspect;

import dev.panopticon.rules.explain.EffectiveRules;
import dev.panopticon.rules.explain.Setting;
import dev.panopticon.rules.problem.Suggestion;
import dev.panopticon.samples.cli.input.RuleOptions;
import dev.panopticon.samples.cli.input.SourceOptions;
import dev.panopticon.samples.cli.output.ProgressLine;
import dev.panopticon.samples.cli.output.Shell;
import dev.panopticon.samples.options.CommandException;
import dev.panopticon.samples.options.ExitCode;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code panopticon explain}: shows the effective rules and the origin of each value. */
@Command(
    name = "explain",
    description = {
      "Shows the effective rules, and where each value comes from.",
      "With a source of samples, it also shows the members of families, and who rates what."
    },
    sortOptions = false,
    customSynopsis =
        "panopticon explain RULES... [--set NAME=VALUE]... [--root DIR]%n"
            + "       [--samples DIR|FILE | --prometheus URL | --client FILE]%n"
            + "       [--deadline TIME] [--max-age TIME] [--replica-label NAME]...%n"
            + "       [--only PATH]...",
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:the rules are shown",
      "64:the command line is wrong",
      "65:the rule files are wrong",
      "70:an internal error",
      "74:the results could not be written"
    },
    footerHeading = "%nExamples, in the folder of 'panopticon init':%n",
    footer = {
      "  panopticon explain",
      "  panopticon explain --only owners --prometheus http://localhost:9090",
      "  panopticon explain --only linux-host/memory --set hosts=5"
    })
public final class ExplainCommand implements Callable<Integer> {
  private static final String OWNERS = "owners";

  private final Shell shell;

  @Mixin private RuleOptions rules = new RuleOptions();
  @Mixin private SourceOptions source = new SourceOptions();

  @Option(
      names = "--only",
      paramLabel = "PATH",
      description = "Shows only this COMPONENT or COMPONENT/CHECK, or the owners; repeatable.")
  private List<String> paths = new ArrayList<>();

  public ExplainCommand(Shell shell) {
    this.shell = shell;
  }

  @Override
  public Integer call() {
    List<EffectiveRules> all = ProgressLine.during(shell, "reading rules", this::explain);
    List<String> known = all.stream().flatMap(one -> one.paths().stream()).distinct().toList();
    boolean showsOwners = paths.contains(OWNERS) && !known.contains(OWNERS);
    if (showsOwners && !source.isGiven()) {
      throw CommandException.usage(
          "--only owners needs a source of samples",
          "Name one with --prometheus, --client or --samples.");
    }
    for (String path : paths) {
      if (!known.contains(path) && !path.equals(OWNERS)) {
        throw unknown(
            path,
            known,
            !source.isGiven() && all.stream().anyMatch(one -> hasFamily(one.settings())));
      }
    }
    List<String> texts =
        all.stream()
            .map(one -> paths.isEmpty() ? one : showsOwners ? withOwners(one) : one.only(paths))
            .map(EffectiveRules::text)
            .toList();
    shell.out().print(String.join("\n", texts));
    return ExitCode.HEALTHY.number();
  }

  /** Returns the selected components, if there are any, followed by the owners. */
  private EffectiveRules withOwners(EffectiveRules all) {
    List<Setting> shown = new ArrayList<>(all.only(paths).settings());
    shown.removeIf(one -> one.key().equals("components") && one.parts().isEmpty());
    all.settings().stream().filter(one -> one.key().equals(OWNERS)).forEach(shown::add);
    return new EffectiveRules(all.cluster(), shown);
  }

  private List<EffectiveRules> explain() {
    return source.isGiven()
        ? rules.explain(source.openFeed(shell.clock()).source())
        : rules.explain();
  }

  private static boolean hasFamily(List<Setting> settings) {
    return settings.stream()
        .filter(setting -> setting.key().equals("components"))
        .flatMap(components -> components.parts().stream())
        .flatMap(component -> component.parts().stream())
        .anyMatch(setting -> setting.key().equals("each"));
  }

  /** Reports an unknown component first, as it decides which checks exist. */
  private static CommandException unknown(String path, List<String> known, boolean lacksMembers) {
    String component = path.replaceFirst("/.*", "");
    boolean isKnown = known.contains(component);
    String prefix = isKnown ? component + "/" : "";
    List<String> names =
        known.stream()
            .filter(name -> isKnown ? name.startsWith(prefix) : !name.contains("/"))
            .map(name -> name.substring(prefix.length()))
            .toList();
    String name = isKnown ? path.substring(Math.min(path.length(), prefix.length())) : component;
    return CommandException.usage(
        "--only: there is no %s '%s'%s%s"
            .formatted(
                isKnown ? "check" : "component",
                name,
                isKnown ? " in " + component : "",
                Suggestion.of(name, names)),
        lacksMembers && !isKnown
            ? "For a workload or a member of a family, add --client client.yaml, --prometheus or --samples."
            : "For example: --only " + known.get(0));
  }
}
