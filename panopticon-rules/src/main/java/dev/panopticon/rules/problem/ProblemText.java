package dev.panopticon.rules.problem;

import dev.panopticon.core.internal.text.Text;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Formats problems as human-readable text, like the messages of a compiler. Each problem is shown
 * with its position, severity, message and code, followed by the marked line of the file, any
 * related positions and the suggested fix.
 *
 * <p>Control characters and invisible formatting characters from the files are escaped as <code>
 * &#92;uXXXX</code>, so the text is safe to write to a terminal or a log.
 */
public final class ProblemText {
  private static final int MAX_SHOWN = 100;

  private ProblemText() {}

  /**
   * Formats the problems as multi-line text without a trailing newline. At most 100 problems are
   * shown; a final line gives the number of those that were omitted.
   */
  public static String print(List<Problem> problems) {
    List<String> lines = new ArrayList<>();
    shown(problems).forEach(problem -> add(problem, lines));
    int rest = problems.size() - MAX_SHOWN;
    if (rest > 0) {
      lines.add("and " + Text.count(rest, "more problem"));
    }
    return String.join("\n", lines);
  }

  /** Errors must not disappear behind warnings, nor a rare code behind a frequent one. */
  private static List<Problem> shown(List<Problem> problems) {
    Map<Code, Integer> counts = new EnumMap<>(Code.class);
    List<Integer> placesInCode = new ArrayList<>();
    problems.forEach(problem -> placesInCode.add(counts.merge(problem.code(), 1, Integer::sum)));
    return IntStream.range(0, problems.size())
        .boxed()
        .sorted(
            Comparator.comparing(
                    (Integer index) -> problems.get(index).severity() != Severity.ERROR)
                .thenComparing(placesInCode::get))
        .limit(MAX_SHOWN)
        .sorted()
        .map(problems::get)
        .toList();
  }

  private static void add(Problem problem, List<String> lines) {
    lines.add(
        Text.visible(
            "%s: %s: %s [%s]"
                .formatted(
                    problem.place(),
                    problem.severity().word(),
                    problem.message(),
                    problem.code().id())));
    lines.addAll(SourceSnippet.lines(problem.place()));
    problem.related().ifPresent(related -> add(related, lines));
    problem
        .suggestion()
        .ifPresent(fix -> lines.add("  write " + Text.visible("`" + fix.text() + "`")));
    problem
        .includedFrom()
        .forEach(place -> lines.add("  included from " + Text.visible(place.toString())));
  }

  private static void add(Related related, List<String> lines) {
    lines.add("  %s: %s".formatted(related.label(), Text.visible(related.place().toString())));
    lines.addAll(SourceSnippet.lines(related.place()));
  }
}
