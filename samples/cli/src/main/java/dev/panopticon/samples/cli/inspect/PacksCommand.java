package dev.panopticon.samples.cli.inspect;

import dev.panopticon.rules.draft.RulePack;
import dev.panopticon.samples.cli.output.Shell;
import dev.panopticon.samples.options.CommandException;
import dev.panopticon.samples.options.ExitCode;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code panopticon packs}: lists the rule files that come with Panopticon. */
@Command(
    name = "packs",
    description = "Lists the rule files that come with Panopticon, one per line.",
    sortOptions = false,
    customSynopsis = "panopticon packs [WORD]...",
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:packs are listed",
      "64:the command line is wrong, or no pack has these words",
      "70:an internal error",
      "74:the results could not be written"
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  panopticon packs",
      "  panopticon packs postgres exporter",
      "",
      "To use one, add 'include: classpath:NAME.yaml' to a cluster file."
    })
public final class PacksCommand implements Callable<Integer> {
  private final Shell shell;

  @Parameters(
      paramLabel = "WORD",
      description =
          "Lists only packs with all these words in their name, title, description or exporter.")
  private List<String> words = List.of();

  public PacksCommand(Shell shell) {
    this.shell = shell;
  }

  @Override
  public Integer call() {
    List<RulePack> found = RulePack.all().stream().filter(this::matches).toList();
    if (found.isEmpty()) {
      throw CommandException.usage(
          "no pack has the words '%s'".formatted(String.join(" ", words)),
          "'panopticon packs' lists all. docs/rules/writing-rules.md shows how to write one of your"
              + " own.");
    }
    int width = found.stream().mapToInt(pack -> pack.file().length()).max().orElse(0);
    for (RulePack pack : found) {
      shell
          .out()
          .println(
              "%s  %s: %s"
                  .formatted(
                      pack.file() + " ".repeat(width - pack.file().length()),
                      pack.title(),
                      firstSentence(pack.description())));
    }
    return ExitCode.HEALTHY.number();
  }

  private boolean matches(RulePack pack) {
    String texts =
        String.join("\n", pack.file(), pack.title(), pack.description(), pack.exporter())
            .toLowerCase(Locale.ROOT);
    return words.stream().allMatch(word -> texts.contains(word.toLowerCase(Locale.ROOT)));
  }

  private static String firstSentence(String text) {
    int end = text.indexOf(". ");
    return end < 0 ? text : text.substring(0, end + 1);
  }
}
