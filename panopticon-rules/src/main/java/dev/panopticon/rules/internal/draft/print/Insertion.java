package dev.panopticon.rules.internal.draft.print;

import dev.panopticon.rules.internal.draft.site.RefusalException;
import dev.panopticon.rules.internal.yaml.Node.Mapping;
import dev.panopticon.rules.internal.yaml.YamlReader;
import dev.panopticon.rules.problem.Place;
import dev.panopticon.rules.problem.Problems;
import dev.panopticon.rules.problem.Source;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Adds components to the text of a cluster file, and changes none of its lines. */
public final class Insertion {
  private static final String KEY = "components";

  /** The spaces by which {@link DraftText} indents. */
  private static final int STEP = 2;

  private Insertion() {}

  /**
   * Returns the text with further lines after its last component, in its own indentation and with
   * its own line breaks.
   *
   * @throws RefusalException if the components are in braces
   */
  public static String into(String text, List<String> added) throws RefusalException {
    Mapping root = YamlReader.read(Source.of(KEY, text), text, new Problems()).orElseThrow();
    List<String> lines = List.of(text.split("(?<=\n)|(?<=\r)(?!\n)", -1));
    int margin = root.keyPlace("panopticon").column() - 1;
    int start = root.keyPlace(root.has(KEY) ? KEY : "panopticon").line();
    if (root.has(KEY) && !lines.get(start - 1).matches("(?s)[^:]*:\\s*(&\\S+\\s*)?(#.*)?")) {
      throw new RefusalException(
          "line %d: nothing can be added to components in braces".formatted(start),
          true,
          "Write each component on a line of its own, or paste what 'panopticon init' prints.");
    }
    int step =
        root.section(KEY).stream()
            .findFirst()
            .map(first -> first.key().place().column() - 1 - margin)
            .orElse(STEP);
    List<String> block = new ArrayList<>(root.has(KEY) ? List.of() : List.of(KEY + ":"));
    block.addAll(added);
    String lineBreak = text.contains("\r\n") ? "\r\n" : "\n";
    String before = String.join("", lines.subList(0, end(root, lines, start, margin)));
    return block.stream()
            .map(line -> indented(line, margin, step) + lineBreak)
            .collect(
                Collectors.joining("", before.endsWith("\n") ? before : before + lineBreak, ""))
        + text.substring(before.length());
  }

  /** Returns the last line of the components. A comment at the margin belongs to what follows. */
  private static int end(Mapping root, List<String> lines, int start, int margin) {
    int end =
        root.keys().stream()
                .map(root::keyPlace)
                .mapToInt(Place::line)
                .filter(line -> root.has(KEY) && line > start)
                .min()
                .orElse(lines.size() + 1)
            - 1;
    while (lines
        .get(end - 1)
        .matches("(?s)\\s*| {0,%d}#.*|(\\.{3}|---)(\\s.*)?".formatted(margin))) {
      end--;
    }
    return end;
  }

  private static String indented(String line, int margin, int step) {
    String content = line.stripLeading();
    int level = (line.length() - content.length()) / STEP;
    return content.isEmpty() ? "" : " ".repeat(margin + level * step) + content;
  }
}
