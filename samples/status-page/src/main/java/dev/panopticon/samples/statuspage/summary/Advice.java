package dev.panopticon.samples.statuspage.summary;

import dev.panopticon.core.check.About;
import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.cluster.Cause;
import dev.panopticon.core.cluster.ComponentStatus;
import dev.panopticon.core.internal.incident.CauseRunbooks;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The first step against a fault. Any part may be empty.
 *
 * @param command the command to type first
 * @param then the next step; without a command, the first one
 * @param consequence the effect of the fault
 * @param runbook the web address of a runbook
 */
public record Advice(String command, String then, String consequence, String runbook) {
  private static final String FIRST = "First:";

  /** A sentence ends at a full stop outside of backticks, before a capital letter or a command. */
  private static final Pattern SENTENCE =
      Pattern.compile("(?:`[^`]*+`|[^.`]++|`|\\.(?! [\\p{Lu}`]))*+\\.?");

  private static final Pattern COMMAND =
      Pattern.compile("(?:[Rr]un )?`([^`]+)`(?:[,.;:] ?(.*)|( .*))?");
  private static final Pattern PLAIN = Pattern.compile("[\\w./][\\w./:@-]*");

  /**
   * Returns the advice of a check, completed by that of its component; empty if neither has any.
   */
  public static Optional<Advice> of(About check, About component) {
    String text =
        Titles.advice(check.runbook()).isEmpty()
            ? Titles.advice(component.runbook())
            : check.runbook();
    String link =
        Titles.link(check.runbook()).isEmpty()
            ? Titles.link(component.runbook())
            : Titles.link(check.runbook());
    return text.isEmpty() && link.isEmpty() ? Optional.empty() : Optional.of(parse(text, link));
  }

  /** Returns the advice for the worst check of a component. */
  public static Optional<Advice> of(ComponentStatus component) {
    About general = component.component().about();
    return component.troubled().isEmpty()
        ? of(About.nothing(), general)
        : of(component.troubled().get(0), general);
  }

  /** Returns the advice for a component, which may be one of these causes. */
  public static Optional<Advice> of(ComponentStatus component, List<Cause> causes) {
    String runbook = component.troubled().stream().findFirst().map(CheckStatus::runbook).orElse("");
    return causes.stream()
        .filter(cause -> cause.explains().contains(component.component().id()))
        .flatMap(cause -> CauseRunbooks.insteadOf(runbook, cause).stream())
        .findFirst()
        .flatMap(step -> of(new About("", "", step, Map.of()), component.component().about()))
        .or(() -> of(component));
  }

  /** Returns the advice for a check, with the names of what fails in its commands. */
  public static Optional<Advice> of(CheckStatus check, About component) {
    return of(new About("", "", check.runbook(), Map.of()), component);
  }

  /** Splits a runbook such as {@code First: `command`, then do this. That is the consequence}. */
  static Advice parse(String runbook, String link) {
    String text = runbook.strip().replaceAll("\\s*\\n\\s*", " ");
    String consequence = "";
    if (text.startsWith(FIRST)) {
      text = text.substring(FIRST.length()).strip();
      Matcher sentence = SENTENCE.matcher(text);
      int end = sentence.lookingAt() ? sentence.end() : text.length();
      consequence = text.substring(end).strip();
      text = text.substring(0, end);
      if (consequence.startsWith("Then ")) { // a further step, and no consequence
        text = text + " " + consequence;
        consequence = "";
      }
    }
    // A command further on is not the first step, and may do harm without what comes before it.
    Matcher command = COMMAND.matcher(text);
    if (!command.matches()) {
      return new Advice("", Words.capital(text), consequence, link);
    }
    String next =
        Objects.requireNonNullElse(command.group(2), "").replaceFirst("^and (?:then )?", "then ");
    // If the sentence goes on after the command, so does the text below it.
    String then = command.group(3) == null ? Words.capital(next) : "…" + command.group(3);
    return new Advice(command.group(1), then, consequence, link);
  }

  /**
   * Returns a command with one argument. Names come from samples and the command is pasted into a
   * shell, so it is left out unless the argument is a plain word.
   */
  public static Advice run(String before, String argument, String after, String then) {
    return new Advice(
        PLAIN.matcher(argument).matches() ? before + argument + after : "", then, "", "");
  }
}
