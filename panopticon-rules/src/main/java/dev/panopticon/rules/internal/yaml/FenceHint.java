package dev.panopticon.rules.internal.yaml;

import dev.panopticon.rules.problem.Place;
import dev.panopticon.rules.problem.Source;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Finds the lines that surround a block of code in Markdown, which are often copied with it. */
final class FenceHint {
  private static final Pattern FENCE = Pattern.compile("\\s*+(```|~~~)[`~]*+[ \\w]*+");

  private FenceHint() {}

  /**
   * Returns the fences that explain a syntax error. An indented fence on another line may be part
   * of a runbook, and is left alone.
   */
  static List<YamlHint> find(Place error, String text) {
    Source source = error.source();
    return IntStream.rangeClosed(1, (int) text.lines().count())
        .filter(line -> FENCE.matcher(source.line(line)).matches())
        .filter(line -> line == error.line() || Layout.indentation(source.line(line)) == 0)
        .mapToObj(line ->
            new YamlHint(
                new Place(
                    source,
                    line,
                    Layout.indentation(source.line(line)) + 1,
                    source.line(line).strip().length()),
                "this is a code fence of Markdown, not YAML; remove the line",
                Optional.empty()))
        .toList();
  }
}
