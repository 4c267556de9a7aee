package dev.panopticon.prometheus.internal.syntax;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.error.Mark;

/**
 * Something that an editor, a web page or a chat has put into a YAML or JSON file. A parser reports
 * it in the wrong place, or takes it for part of a value.
 *
 * @param problem what it is and what to do, without any text from the file
 */
public record StrayText(Mark place, String problem) {
  private static final String ODD_SPACE = "[\\p{Zs}&&[^ ]]";
  private static final String SPACE =
      "a no-break space (U+00A0 or similar) appears here: write a normal space";

  private static final Pattern QUOTED_OR_COMMENT =
      Pattern.compile("(?<![^\\s:,\\[{])(?:\"(?:[^\"\\\\]|\\\\.)*+\"|'[^']*+')|(?<!\\S)#.*");

  private record Kind(Pattern pattern, String problem) {
    Kind(String pattern, String problem) {
      this(Pattern.compile(pattern), problem);
    }
  }

  private static final List<Kind> ALWAYS_WRONG =
      List.of(
          new Kind(
              "^ *(?:```|~~~)",
              "this is a Markdown code fence: remove the line, and the other fence"),
          new Kind("(?<=:)%1$s|(?<=(?:^| )-)%1$s|%1$s(?=#)".formatted(ODD_SPACE), SPACE));

  private static final List<Kind> SUSPECT =
      List.of(
          new Kind(ODD_SPACE, SPACE),
          new Kind(
              "\\p{Cf}", "an invisible character (U+200B or similar) appears here: remove it"));

  private static final String TAB = "a tab appears here: write spaces instead";

  /** Finds what is wrong even if the file can be parsed, because it would be misread. */
  public static Optional<StrayText> in(String text) {
    return find(text, ALWAYS_WRONG);
  }

  /** Finds a likely cause for a file that was rejected. */
  public static Optional<StrayText> suspectedIn(String text) {
    return find(text, SUSPECT);
  }

  /** Finds a likely cause for a syntax error in YAML. */
  public static Optional<StrayText> explaining(String text, Mark error) {
    String line = text.lines().skip(error.getLine()).findFirst().orElse("");
    boolean isTab = line.codePoints().skip(error.getColumn()).findFirst().orElse(0) == '\t';
    return isTab ? Optional.of(new StrayText(error, TAB)) : suspectedIn(text);
  }

  private static Optional<StrayText> find(String text, List<Kind> kinds) {
    List<String> lines = text.lines().toList();
    for (int line = 0; line < lines.size(); line++) {
      String bare =
          QUOTED_OR_COMMENT
              .matcher(lines.get(line))
              .replaceAll(part -> "x".repeat(part.group().length()));
      for (Kind kind : kinds) {
        Matcher found = kind.pattern().matcher(bare);
        if (found.find()) {
          return Optional.of(
              new StrayText(new Mark("", 0, line, found.start(), new int[0], 0), kind.problem()));
        }
      }
    }
    return Optional.empty();
  }
}
