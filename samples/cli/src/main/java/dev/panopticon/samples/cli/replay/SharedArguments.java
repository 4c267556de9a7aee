package dev.panopticon.samples.cli.replay;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/** The arguments of a replay with which another command reads the same rules and server. */
final class SharedArguments {
  private static final List<String> OPTIONS =
      List.of("--set", "--root", "--prometheus", "--client", "--replica-label", "--deadline");

  private SharedArguments() {}

  /** Returns them for a shell, each after a space, without the files that the folder supplies. */
  static String of(ParseResult command, Path folder) {
    List<String> words = new ArrayList<>();
    command.matchedPositionalsSet().forEach(one -> words.addAll(one.originalStringValues()));
    boolean isOfFolder = words.equals(List.of(folder.resolve("cluster.yaml").toString()));
    if (isOfFolder) {
      words.clear();
    }
    for (OptionSpec option : command.matchedOptionsSet()) {
      String name = option.longestName();
      for (String value : option.originalStringValues()) {
        boolean isDefault =
            isOfFolder
                && name.equals("--client")
                && value.equals(folder.resolve("client.yaml").toString());
        if (OPTIONS.contains(name) && !isDefault) {
          words.addAll(List.of(name, value));
        }
      }
    }
    return words.stream().map(word -> " " + quoted(word)).collect(Collectors.joining());
  }

  private static String quoted(String word) {
    return word.matches("[\\w./:=,%+@-]+") ? word : "'" + word.replace("'", "'\\''") + "'";
  }
}
