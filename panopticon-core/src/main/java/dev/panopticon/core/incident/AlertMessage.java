package dev.panopticon.core.incident;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What a team reads about one {@linkplain Incident.Alert alert}. Alertmanager gets these texts as
 * annotations. A text is empty if there is nothing to say, and its wording may change in any
 * release.
 *
 * @param summary one line that can serve as a title
 * @param explanation the measurements behind the alert, one on each line
 * @param runbook the runbook from the rules
 * @param links the links from the rules, one on each line
 * @param description a line each for what broke, whom it hurts, what changed, and the first step
 */
public record AlertMessage(
    String summary, String explanation, String runbook, String links, String description) {

  private static final Pattern URL = Pattern.compile("https?://[^\\s<>\"]*[^\\s<>\".,;)]");

  /**
   * Returns the first address in the runbook that is no part of a command, or else the link named
   * runbook, or else an empty string.
   */
  public String runbookUrl() {
    return Stream.concat(
            Stream.of(runbook.replaceAll("`[^`]*`", "")),
            links.lines().filter(line -> line.startsWith("runbook: ")))
        .map(URL::matcher)
        .filter(Matcher::find)
        .map(Matcher::group)
        .findFirst()
        .orElse("");
  }
}
